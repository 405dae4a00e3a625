/** Speaks V8's protocol with the main thread, from a thread beside it, so that it works while a cell runs or stands. No port is opened. */
import type { Runtime } from 'node:inspector';
import { Session } from 'node:inspector/promises';
import type { DebugAgent } from './main-thread-agent.js';

/** Where the main thread has its part. */
const INSIDE = 'globalThis.__tslab__?.debug';

/** What someone typed, as code that V8 evaluates in a place. */
export function wrapUserCode(text: string): string {
  return `${INSIDE}.within(${JSON.stringify(text)}, (code) => eval(code))`;
}

/** Arguments: plain data, or what is in the main thread already. */
type Given<Values> = { readonly [At in keyof Values]: Values[At] | RemoteValue };

export class Inspector {
  readonly session = new Session();
  #inside: string | undefined;

  constructor() {
    this.session.connectToMainThread();
  }

  /**
   * Calls a function of `inside.ts`.
   *
   * @returns undefined where no cell has run: the kernel has not loaded its compiler then
   */
  async ask<Name extends keyof DebugAgent>(
    name: Name,
    ...given: Given<Parameters<DebugAgent[Name]>>
  ): Promise<Awaited<ReturnType<DebugAgent[Name]>> | undefined> {
    const inside = await this.#find();
    if (inside === undefined) return undefined;
    const { result, exceptionDetails } = await this.session.post('Runtime.callFunctionOn', {
      objectId: inside,
      functionDeclaration: 'function (name, ...given) { return this[name](...given); }',
      arguments: [{ value: name }, ...given.map(argument)],
      returnByValue: true,
      // At a breakpoint, no promise would ever be kept.
      awaitPromise: name === 'bundle',
      silent: true,
    });
    if (exceptionDetails) throw new Error(formatException(exceptionDetails));
    return result.value;
  }

  async #find(): Promise<string | undefined> {
    this.#inside ??= (await this.session.post('Runtime.evaluate', { expression: INSIDE })).result.objectId;
    return this.#inside;
  }

  close(): void {
    this.session.disconnect();
  }
}

/** A value in the main thread, as an argument. */
export class RemoteValue {
  readonly argument: Runtime.CallArgument;
  constructor({ objectId, unserializableValue, value }: Runtime.RemoteObject) {
    this.argument = objectId ? { objectId } : unserializableValue ? { unserializableValue } : { value };
  }
}

function argument(given: unknown): Runtime.CallArgument {
  return given instanceof RemoteValue ? given.argument : { value: given };
}

/** What was thrown, in a line. */
export function formatException({ exception, text }: Runtime.ExceptionDetails): string {
  const { description, value } = exception ?? {};
  return (description ?? (value === undefined ? text : String(value))).split('\n')[0] as string;
}
