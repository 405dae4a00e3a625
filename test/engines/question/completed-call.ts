/** Follows a refusal as a user does, by pasting the call with which it ends. */
import * as library from '../../../src/index.js';

/** Returns the message of the refusal that `call` throws. */
export function readRefusal(call: () => unknown): string {
  try {
    call();
  } catch (error) {
    if (error instanceof library.ArgumentError) return error.message;
    throw error;
  }
  throw new Error('The call was not refused.');
}

/** @param yours the arguments of the refused call, under the names that the refusal uses */
export function paste<Result>(refusal: string, yours: { protocol: unknown; options?: object }): Result {
  const source = /, write:\n {2}(.*)$/.exec(refusal)?.[1];
  if (source === undefined) throw new Error(`The refusal names no call: ${refusal}`);
  const scope = { ...library, ...yours };
  return new Function(...Object.keys(scope), `return ${source};`)(...Object.values(scope));
}
