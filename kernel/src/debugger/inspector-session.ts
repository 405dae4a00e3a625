/**
 * An in-process V8 inspector session from the I/O thread to the main thread. It works while a cell is running or
 * paused, and opens no port.
 */
import type { Runtime } from 'node:inspector';
import { Session } from 'node:inspector/promises';
import type { DebugAgent } from './main-thread-agent.js';

/** The expression that yields the main thread's agent. */
const AGENT = 'globalThis.__tslab__?.debug';

/** Wraps a TypeScript expression so that V8 can evaluate it in a frame. */
export function wrapUserCode(text: string): string {
  return `${AGENT}.within(${JSON.stringify(text)}, (code) => eval(code))`;
}

/** Arguments are plain data or references to values in the main thread. */
type RemoteArguments<Values> = { readonly [At in keyof Values]: Values[At] | RemoteValue };

export class Inspector {
  readonly session = new Session();
  #agentId: string | undefined;

  constructor() {
    this.session.connectToMainThread();
  }

  /**
   * Calls a method of the agent in `main-thread-agent.ts`.
   *
   * @returns undefined if the kernel has not loaded its compiler yet
   */
  async call<Name extends keyof DebugAgent>(
    name: Name,
    ...args: RemoteArguments<Parameters<DebugAgent[Name]>>
  ): Promise<Awaited<ReturnType<DebugAgent[Name]>> | undefined> {
    this.#agentId ??= (await this.session.post('Runtime.evaluate', { expression: AGENT })).result.objectId;
    if (this.#agentId === undefined) return undefined;
    const { result, exceptionDetails } = await this.session.post('Runtime.callFunctionOn', {
      objectId: this.#agentId,
      functionDeclaration: 'function (name, ...given) { return this[name](...given); }',
      arguments: [
        { value: name },
        ...args.map((value) => (value instanceof RemoteValue ? value.argument : { value })),
      ],
      returnByValue: true,
      // Promises never settle at a breakpoint.
      awaitPromise: name === 'bundle',
      silent: true,
    });
    if (exceptionDetails) throw new Error(formatException(exceptionDetails));
    return result.value;
  }

  close(): void {
    this.session.disconnect();
  }
}

/** A reference to a value in the main thread. */
export class RemoteValue {
  readonly argument: Runtime.CallArgument;
  constructor({ objectId, unserializableValue, value }: Runtime.RemoteObject) {
    this.argument = objectId ? { objectId } : unserializableValue ? { unserializableValue } : { value };
  }
}

/** Formats an exception as one line. */
export function formatException({ exception, text }: Runtime.ExceptionDetails): string {
  const { description, value } = exception ?? {};
  return (description ?? (value === undefined ? text : String(value))).split('\n')[0] as string;
}
