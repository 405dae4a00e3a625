import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import variant from '@jitl/quickjs-wasmfile-release-sync';
import { newQuickJSWASMModuleFromVariant, newVariant, type QuickJSHandle } from 'quickjs-emscripten-core';
import { NOT_STARTED, NotStarted } from '../assignments/shared/feedback.js';
import { ArgumentError } from '../util/errors.js';
import { code as GUEST_CODE } from './guest-bundle.js';
import { HostSerializer, writeBack } from './host-serializer.js';

/** The message for each resource limit. */
const LIMITS = {
  steps: 'Your code ran too long. Check it for an infinite loop.',
  memory: 'Your code used more than 64 MB of memory. Check it for data that keeps growing.',
  stack: 'Your code overflowed the stack. Check it for infinite recursion.',
  output: 'Your code returned too much data. Check it for a value that keeps growing.',
} as const;
type Limit = keyof typeof LIMITS;

/**
 * Counted in QuickJS interrupts, which unlike seconds are the same on every machine. The most expensive correct answer
 * takes 1,200.
 */
const MAX_STEPS = 20_000;
const MAX_MEMORY_BYTES = 64 * 2 ** 20;
const MAX_STACK_BYTES = 128 * 1024;
const MAX_OUTPUT_CHARS = 1_000_000;

/** A call of `check.NAME(…)` in a cell. */
export interface CheckCall {
  readonly name: string;
  readonly given: readonly unknown[];
}

/** A call into the sandbox, with its serialized arguments and result. */
export interface RecordedCall {
  readonly id: number;
  readonly given: string;
  readonly reply: string;
}

/**
 * A sandbox for untrusted code: QuickJS in WebAssembly, with resource limits and no files, network or clock. The code
 * can reach the host only through functions that were passed to it.
 */
export interface Sandbox {
  /** Runs a script. Throws if the script throws or exceeds a limit. */
  run(code: string): void;
  /** Returns the calls of `check.NAME(…)` made so far. */
  checkCalls(): CheckCall[];
  /** Marks global names as unavailable in the sandbox. */
  markUnavailable(names: readonly string[]): void;
  /** Returns the first unavailable name read since the last call, if any. */
  takeUnavailable(): string | null;
  /** Describes the limit that was exceeded, if any. This persists even if a check caught the error. */
  limit(): string | null;
  /** The calls made into the sandbox, in order. */
  readonly calls: RecordedCall[];
  /** Repeats a call that was recorded in another sandbox, and returns the serialized result. */
  replay(call: RecordedCall): string;
}

const MAX_RECORDED_CALLS = 20_000;

/** TypeScript declares `WebAssembly` only in its DOM library. */
const { Module } = (globalThis as unknown as { WebAssembly: { Module: new (code: Uint8Array) => object } })
  .WebAssembly;

/** Compiled on first use. Sandboxes share this code and nothing else. */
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
 * Creates a sandbox.
 *
 * @param names the globals that exist outside the sandbox; reading one that is missing inside is recorded
 * @param limitPerCall whether the step limit applies to each call instead of all together, for long simulations
 */
export async function createSandbox(names: readonly string[], limitPerCall = false): Promise<Sandbox> {
  // A separate instance, so that memory corruption in one sandbox cannot affect another.
  const module = await newQuickJSWASMModuleFromVariant(quickJS);
  const runtime = module.newRuntime();
  runtime.setMemoryLimit(MAX_MEMORY_BYTES);
  runtime.setMaxStackSize(MAX_STACK_BYTES);
  let limit: Limit | null = null;
  let steps = 0;
  runtime.setInterruptHandler(() => {
    if (++steps <= MAX_STEPS) return false;
    limit ??= 'steps';
    return true;
  });
  const context = runtime.newContext();
  const serializer = new HostSerializer(callGuest);
  const calls: RecordedCall[] = [];
  /** The number of functions passed to checks. Those with higher ids were created during later calls. */
  let submittedFunctions = 0;

  const callHost = context.newFunction('callHost', (id, args) =>
    context.newString(serializer.callHost(context.getNumber(id), context.getString(args))),
  );
  context.setProp(context.global, 'callHost', callHost);
  context.setProp(context.global, 'names', context.newString(JSON.stringify(names)));
  evaluate(GUEST_CODE, 'quorumlab');
  const guest = context.getProp(context.global, 'guest');
  evaluate('delete globalThis.guest', 'quorumlab');
  const checkCalls = context.getProp(guest, 'checkCalls');
  const call = context.getProp(guest, 'call');
  const markUnavailable = context.getProp(guest, 'markUnavailable');
  const takeUnavailable = context.getProp(guest, 'takeUnavailable');

  return {
    calls,
    run: (code) => evaluate(code, 'your code'),
    checkCalls: () => {
      const value = serializer.deserialize(callForString(checkCalls));
      calls.length = 0;
      submittedFunctions = serializer.functions;
      return Array.isArray(value) ? value.filter(isCheckCall) : [];
    },
    markUnavailable: (names) => void callForString(markUnavailable, context.newString(JSON.stringify(names))),
    takeUnavailable: () => (limit === null ? callForString(takeUnavailable) || null : null),
    limit: () => limit && LIMITS[limit],
    replay: ({ id, given: args }) => callForString(call, context.newNumber(id), context.newString(args)),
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
    throw toHostError(String(error?.name ?? ''), String(error?.message ?? error).slice(0, 500));
  }

  /** Rebuilds the error that the code would have thrown in a notebook, or records the limit that caused it. */
  function toHostError(name: string, message: string): Error {
    if (limit !== null || message === 'interrupted') stop('steps');
    if (name === 'InternalError' && message.includes('out of memory')) stop('memory');
    if (/stack overflow|call stack/.test(message)) stop('stack');
    if (name === 'RangeError' && message === 'too much') stop('output');
    if (name === 'NotStarted') return new NotStarted(NOT_STARTED);
    if (name === 'ArgumentError') return new ArgumentError(message);
    return Object.assign(new Error(message), { name: name || 'Error' });
  }

  /** Calls a guest function that returns a string, and enforces the output limit. */
  function callForString(fn: QuickJSHandle, ...args: readonly QuickJSHandle[]): string {
    if (limit !== null) stop(limit);
    let result: ReturnType<typeof context.callFunction>;
    try {
      result = context.callFunction(fn, context.undefined, ...args);
    } catch (error) {
      // The host's stack overflowed first, which leaves the instance unusable.
      limit ??= 'stack';
      throw error;
    }
    for (const one of args) one.dispose();
    if (result.error) fail(result.error);
    const text = result.value;
    const length = context.getProp(text, 'length').consume(context.getNumber);
    if (length > MAX_OUTPUT_CHARS) stop('output');
    return text.consume(context.getString);
  }

  function callGuest(id: number, args: readonly unknown[]): unknown {
    if (limitPerCall) steps = 0;
    const text = serializer.serialize(args);
    const reply = callForString(call, context.newNumber(id), context.newString(text));
    // Functions and cached values have different ids in another sandbox, so calls with them cannot be replayed.
    if (
      !limitPerCall &&
      calls.length < MAX_RECORDED_CALLS &&
      id < submittedFunctions &&
      !text.includes('"$"') &&
      !reply.includes('"$":"function"')
    ) {
      calls.push({ id, given: text, reply });
    }
    const answer = serializer.deserialize(reply) as {
      readonly value?: unknown;
      readonly given?: readonly unknown[];
      readonly error?: { readonly name: string; readonly message: string };
    };
    if (answer.error) {
      const { name, message } = answer.error;
      // The code may have thrown something other than an Error.
      throw name === '' ? message : toHostError(name, message);
    }
    if (answer.given) writeBack(args, answer.given);
    return answer.value;
  }
}

const isCheckCall = (value: unknown): value is CheckCall => {
  const { name, given: args } = (value ?? {}) as { readonly name?: unknown; readonly given?: unknown };
  return typeof name === 'string' && Array.isArray(args);
};
