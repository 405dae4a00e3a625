import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import variant from '@jitl/quickjs-wasmfile-release-sync';
import { newQuickJSWASMModuleFromVariant, newVariant, type QuickJSHandle } from 'quickjs-emscripten-core';
import { todo } from '../assignments/shared/feedback.js';
import { ArgumentError } from '../util/errors.js';
import { code as INSIDE } from './guest-bundle.js';
import { HostSerializer, writeBack } from './host-serializer.js';

/** What ends an answer, and what the student is told. */
const LIMITS = {
  steps: 'Your code ran too long: is there a loop without end?',
  memory: 'Your code used more than 64 MB of memory.',
  stack: 'Your code calls itself too deeply: is there a recursion without end?',
  output: 'Your code answered with more data than any right answer has.',
} as const;
type Limit = keyof typeof LIMITS;

/** Counted in the interrupts of QuickJS, and not in seconds: the same on any machine. The most expensive right answer takes 1,200. */
const MOST_STEPS = 20_000;
const MOST_MEMORY = 64 * 2 ** 20;
const MOST_STACK = 128 * 1024;
/** In characters. */
const LONGEST = 1_000_000;

/** A call of `check.NAME(…)` in a cell. */
export interface CheckCall {
  readonly name: string;
  readonly given: readonly unknown[];
}

/** A question that an answer was asked, and what it said. */
export interface RecordedCall {
  readonly id: number;
  readonly given: string;
  readonly said: string;
}

/**
 * A box for the code of one submission: QuickJS in WebAssembly. It has no files, no network, no clock, and limits; nothing in it can
 * reach what is outside, but for functions that it was lent.
 */
export interface Sandbox {
  /** @throws Error by whatever the code throws, or a limit */
  run(code: string): void;
  handedIn(): CheckCall[];
  /** These names mean nothing from now on, since what they stand for is not to be had in here. */
  lack(names: readonly string[]): void;
  /** Such a name that was read since this was last asked, if one was. */
  lacked(): string | null;
  /** What ended it, in words for the student. A check may have caught what the box threw: this stays. */
  limit(): string | null;
  /** The questions from now on, in order. */
  readonly asked: RecordedCall[];
  /** Asks what another box was asked; the text that it says. */
  again(question: RecordedCall): string;
}

/** So many questions are kept, to be asked again. */
const MOST_KEPT = 20_000;

/** As much of the standard `WebAssembly` as is needed here: its types come with those of browsers only. */
const { Module } = (globalThis as unknown as { WebAssembly: { Module: new (code: Uint8Array) => object } })
  .WebAssembly;

/** QuickJS, compiled when the first box is opened: boxes share its code, and nothing else. */
let compiled: object | undefined;
const quickJS = newVariant(variant as never, {
  wasmModule: () => {
    compiled ??= new Module(
      readFileSync(createRequire(import.meta.url).resolve('@jitl/quickjs-wasmfile-release-sync/wasm')),
    );
    return compiled as never;
  },
});

/**
 * @param names all that a notebook has: of the library, and of Node
 * @param isLasting whether each question has the whole limit of steps, and not all of them together: for code that is asked without end
 */
export async function createSandbox(names: readonly string[], isLasting = false): Promise<Sandbox> {
  // A module of its own: who breaks the memory of one breaks nobody else's.
  const module = await newQuickJSWASMModuleFromVariant(quickJS);
  const runtime = module.newRuntime();
  runtime.setMemoryLimit(MOST_MEMORY);
  runtime.setMaxStackSize(MOST_STACK);
  let limit: Limit | null = null;
  let steps = 0;
  runtime.setInterruptHandler(() => {
    if (++steps <= MOST_STEPS) return false;
    limit ??= 'steps';
    return true;
  });
  const context = runtime.newContext();
  const values = new HostSerializer(ask);
  const asked: RecordedCall[] = [];
  /** Those functions that were handed in; others are made while they answer. */
  let handed = 0;

  const outside = context.newFunction('outside', (id, given) =>
    context.newString(values.callOutside(context.getNumber(id), context.getString(given))),
  );
  context.setProp(context.global, 'outside', outside);
  context.setProp(context.global, 'names', context.newString(JSON.stringify(names)));
  evaluate(INSIDE, 'quorumlab');
  const inside = context.getProp(context.global, 'inside');
  evaluate('delete globalThis.inside', 'quorumlab');
  const [answers, call, lack, lacked] = ['answers', 'call', 'lack', 'lacked'].map((name) =>
    context.getProp(inside, name),
  ) as [QuickJSHandle, QuickJSHandle, QuickJSHandle, QuickJSHandle];

  return {
    asked,
    run: (code) => evaluate(code, 'your code'),
    handedIn: () => {
      const told = values.fromText(textFrom(answers));
      asked.length = 0;
      handed = values.functions;
      return Array.isArray(told) ? told.filter(isHandedIn) : [];
    },
    lack: (names) => void textFrom(lack, context.newString(JSON.stringify(names))),
    lacked: () => (limit === null ? textFrom(lacked) || null : null),
    limit: () => limit && LIMITS[limit],
    again: ({ id, given }) => textFrom(call, context.newNumber(id), context.newString(given)),
  };

  function stop(by: Limit): never {
    limit ??= by;
    throw new Error(LIMITS[limit]);
  }

  function evaluate(code: string, name: string): void {
    if (limit !== null) stop(limit);
    const result = context.evalCode(code, name, { type: 'global' });
    if (result.error) fail(result.error);
    result.value.dispose();
  }

  function fail(handle: QuickJSHandle): never {
    const error = context.dump(handle) as { name?: unknown; message?: unknown } | undefined;
    handle.dispose();
    throw errorOf(String(error?.name ?? ''), String(error?.message ?? error).slice(0, 500));
  }

  /** As it would be in the notebook. */
  function errorOf(name: string, message: string): Error {
    if (limit !== null || message === 'interrupted') stop('steps');
    if (name === 'InternalError' && message.includes('out of memory')) stop('memory');
    if (/stack overflow|call stack/.test(message)) stop('stack');
    if (name === 'RangeError' && message === 'too much') stop('output');
    if (name === 'NotStarted') return notStarted();
    if (name === 'ArgumentError') return new ArgumentError(message);
    return Object.assign(new Error(message), { name: name || 'Error' });
  }

  /** Calls a function that answers with a text, and takes no longer one than a right answer is. */
  function textFrom(called: QuickJSHandle, ...given: readonly QuickJSHandle[]): string {
    if (limit !== null) stop(limit);
    let result: ReturnType<typeof context.callFunction>;
    try {
      result = context.callFunction(called, context.undefined, ...given);
    } catch (error) {
      // Our own stack ended first, and the module was left in the middle of something.
      limit ??= 'stack';
      throw error;
    }
    for (const one of given) one.dispose();
    if (result.error) fail(result.error);
    const text = result.value;
    const length = context.getProp(text, 'length').consume(context.getNumber);
    if (length > LONGEST) stop('output');
    return text.consume(context.getString);
  }

  function ask(id: number, given: readonly unknown[]): unknown {
    if (isLasting) steps = 0;
    const text = values.toText(given);
    const said = textFrom(call, context.newNumber(id), context.newString(text));
    // Functions, and what is kept inside, have other numbers in another box.
    if (
      !isLasting &&
      asked.length < MOST_KEPT &&
      id < handed &&
      !text.includes('"$"') &&
      !said.includes('"$":"function"')
    ) {
      asked.push({ id, given: text, said });
    }
    const answer = values.fromText(said) as {
      readonly value?: unknown;
      readonly given?: readonly unknown[];
      readonly error?: { readonly name: string; readonly message: string };
    };
    if (answer.error) {
      const { name, message } = answer.error;
      // What is thrown need not be an error.
      throw name === '' ? message : errorOf(name, message);
    }
    if (answer.given) writeBack(given, answer.given);
    return answer.value;
  }
}

const isHandedIn = (told: unknown): told is CheckCall => {
  const { name, given } = (told ?? {}) as { readonly name?: unknown; readonly given?: unknown };
  return typeof name === 'string' && Array.isArray(given);
};

function notStarted(): Error {
  try {
    return todo();
  } catch (error) {
    return error as Error;
  }
}
