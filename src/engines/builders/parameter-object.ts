/* `compare`, `sweep` and `tolerance` pass a builder one object, which a function such as `chain(loss)` takes for a number. */
import { ArgumentError } from '../../util/arguments/errors.js';
import { runMuted } from '../../util/side-effects/mute-console.js';

interface BuilderCall {
  readonly caller: 'compare' | 'sweep' | 'tolerance';
  readonly build: (parameters: never) => unknown;
  readonly parameters: object;
  /** The parameters that the advice lists. */
  readonly names: readonly string[];
}

/** Adds advice to the error of a builder that has taken its parameters for one value, and returns whether it has done so. */
export function explainParameterObject(error: unknown, call: BuilderCall): boolean {
  // After any other error, such as an interrupt on the site, the builder must not be called again.
  const isWrongValue =
    error instanceof ArgumentError || error instanceof TypeError || error instanceof RangeError;
  if (!isWrongValue || !usesAsOneValue(call)) return false;
  const { caller, names } = call;
  const choice = names.length > 1 ? ', with the names that your function needs' : '';
  error.message += ` ${caller}() passes the parameters as one object. Write ({ ${names.join(', ')} }) => system({ … })${choice}.`;
  return true;
}

/** Calls the builder once more, to see whether it reads only what a number or a string has. */
function usesAsOneValue({ build, parameters }: BuilderCall): boolean {
  const read: (string | symbol)[] = [];
  const get = (target: object, name: string | symbol): unknown => {
    read.push(name);
    return Reflect.get(target, name);
  };
  try {
    runMuted(() => build(new Proxy(parameters, { get }) as never));
  } catch {
    // The caller already has this error.
  }
  // Arithmetic reads symbols to convert the object, and a check that rejects it reads its `constructor` to describe it. That of a
  // delay asks for its `law`.
  const belongsToValue = (name: string | symbol): boolean =>
    !Object.hasOwn(parameters, name) &&
    (typeof name === 'symbol' || name === 'law' || name in Number.prototype || name in String.prototype);
  return read.length > 0 && read.every(belongsToValue);
}
