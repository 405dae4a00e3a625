import type { QuickJSHandle } from 'quickjs-emscripten-core';
import { NOT_STARTED, NotStarted } from '../assignments/shared/feedback.js';
import { getStandIns } from '../assignments/shared/stand-ins.js';
import { NodeInRounds } from '../model/in-rounds.js';
import { deepEqual, type Value } from '../model/values/value.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { noteSourceUse } from '../util/side-effects/nondeterminism.js';
import { CallSample } from './call-sample.js';
import { type SandboxCell, wrapCell } from './cell-format.js';
import { Activity } from './cpu-watchdog.node.js';
import {
  type CallOptions,
  containsFrozen,
  HostSerializer,
  type Receiver,
  resolveArgument,
  restoreReused,
  writeBack,
} from './host-serializer.js';
import {
  CALL_OVERHEAD_STEPS,
  JOBS_PER_STEP,
  LIMITS,
  type Limit,
  MAX_OUTPUT_CHARS,
  MAX_STEPS,
  STEPS_PER_CALL,
  STEPS_PER_REQUEST,
} from './limits.js';
import { createInstance, type Instance } from './quickjs-instance.node.js';
import { relaySignature } from './relay-signature.js';
import { type NodeReply, WITHHELD } from './round-format.js';

export interface SandboxHost {
  /** Handles `check.NAME(…)`. The guest receives the result. */
  readonly onCheck: (name: string, given: readonly unknown[]) => unknown;
  /** Called before each top-level statement. Returns whether it may run. */
  readonly onStatement?: (index: number) => boolean;
}

const GUEST_FUNCTIONS = [
  'call',
  'readFields',
  'startCell',
  'pollCell',
  'bindImports',
  'releaseReferences',
] as const;
type GuestFunction = (typeof GUEST_FUNCTIONS)[number];

/** A check may test what an answer throws with `instanceof`. */
const ERROR_TYPES = [RangeError, ReferenceError, SyntaxError, TypeError];

/** What the sandboxes of this thread are doing, for a watchdog. */
export const activity = new Activity();

/** Attributes the CPU time of `run` to the guest or to the host. */
function runAs<Result>(side: 'guest' | 'host', run: () => Result): Result {
  const { isInGuest } = activity;
  activity.isInGuest = side === 'guest';
  try {
    return run();
  } finally {
    activity.isInGuest = isInGuest;
  }
}

/** Reused, because allocating them would take longer than most checks. */
let spareCheckpoint: Uint8Array | undefined;
let spareUndo: Uint8Array | undefined;

/**
 * A sandbox for untrusted code: QuickJS in WebAssembly, with resource limits and no files, network or clock. The code
 * can reach the host only through `check` and the functions that were passed to it.
 */
export class Sandbox {
  /** The limit that was exceeded, even if the error was caught. No code runs until {@link refill}. */
  limit: Limit | null = null;
  /** The first thing that the code used and the sandbox lacks, since {@link refill}. */
  unavailable: string | null = null;
  /** Whether the sandbox must be discarded: it has crashed, or is full of a failed cell's data or tasks. */
  isBroken = false;
  /** The number of calls from the host since {@link refill}. */
  calls = 0;
  /** Whether the host has called a handler of a protocol in rounds since {@link refill}. */
  hasRunRounds = false;
  /** Whether all functions in the arguments of the last check were the library's own. */
  gotOnlyLibraryFunctions = false;
  /** The number of steps left, and the most that there can be. */
  private steps = 0;
  private capacity = 0;
  /** The number of calls from the host that are in progress. */
  private depth = 0;
  private sample = new CallSample(0);
  private instance!: Instance;
  private readonly functions = new Map<GuestFunction, QuickJSHandle>();
  private readonly serializer = new HostSerializer({
    call: this.callFunction.bind(this),
    readFields: this.readFields.bind(this),
  });
  private readonly host: SandboxHost;

  private constructor(host: SandboxHost) {
    this.host = host;
  }

  static async create(host: SandboxHost): Promise<Sandbox> {
    const sandbox = new Sandbox(host);
    sandbox.instance = await createInstance((kind, text) => runAs('host', () => sandbox.respond(kind, text)));
    const { context, guest } = sandbox.instance;
    for (const name of GUEST_FUNCTIONS) sandbox.functions.set(name, context.getProp(guest, name));
    context.runtime.setInterruptHandler(() => {
      activity.steps++;
      return --sandbox.steps < 0;
    });
    sandbox.refill(MAX_STEPS);
    return sandbox;
  }

  /** Starts a new budget of steps, and clears `limit` and `unavailable`. */
  refill(steps: number): void {
    [this.steps, this.capacity, this.calls, this.limit, this.unavailable] = [steps, steps, 0, null, null];
    this.hasRunRounds = false;
    this.instance.memory.isExhausted = false;
    activity.budgets++;
  }

  /** Makes a cell's imports visible to later cells, without running it. */
  bindImports({ imports }: SandboxCell): void {
    if (imports.length > 0) this.invoke('bindImports', JSON.stringify(imports));
  }

  /**
   * Runs a cell to its end, including what it awaits.
   *
   * @throws what the cell throws, or an Error if it exceeds a limit
   */
  runCell(cell: SandboxCell): void {
    const { context } = this.instance;
    const { runtime } = context;
    try {
      const compiled = this.guard(() => context.evalCode(wrapCell(cell), 'cell', { type: 'global' }));
      if (compiled.error) {
        this.bindImports(cell);
        this.unavailable ??= 'syntax that QuickJS cannot compile';
        throw this.takeError(compiled.error);
      }
      this.invoke('startCell', compiled.value, JSON.stringify(cell.imports));
      let state = 'waiting';
      for (; state === 'waiting'; this.steps--) {
        while (runtime.hasPendingJob()) {
          const jobs = this.guard(() => runtime.executePendingJobs(JOBS_PER_STEP));
          this.steps -= jobs.error ? 1 : jobs.value / JOBS_PER_STEP;
          jobs.dispose();
        }
        state = this.invoke('pollCell');
      }
      if (state === 'stuck') this.stop('steps');
      if (state !== 'done') throw this.toHostError(JSON.parse(state));
    } finally {
      this.isBroken ||= this.limit === 'memory' || !this.settle();
    }
  }

  /** Lets the promises of a stopped cell reject. Returns false if its code keeps running. */
  private settle(): boolean {
    const { runtime } = this.instance.context;
    this.steps = 1;
    try {
      runAs('guest', () => runtime.executePendingJobs(JOBS_PER_STEP)).dispose();
      return !runtime.hasPendingJob();
    } catch {
      return false;
    }
  }

  /** Saves the guest's state, and starts to sample calls. Returns a function that restores the state. */
  checkpoint(): () => void {
    const saved = this.instance.memory.save(spareCheckpoint);
    spareCheckpoint = saved;
    this.sample = new CallSample(this.serializer.references);
    return () => {
      this.instance.memory.restore(saved);
      this.serializer.forget();
    };
  }

  /** Runs `work` with a budget of its own, and then undoes what it has done to the guest. A crash still sets `isBroken`. */
  runAndUndo<Result>(steps: number, work: () => Result): Result {
    const { sample, serializer } = this;
    const { references } = serializer;
    const saved = this.instance.memory.save(spareUndo);
    // `work` may call this method again.
    spareUndo = undefined;
    this.sample = new CallSample(0);
    this.refill(steps);
    try {
      return work();
    } finally {
      this.instance.memory.restore(saved);
      spareUndo = saved;
      serializer.forget();
      serializer.references = references;
      this.sample = sample;
    }
  }

  /** Whether a sample of the calls since the checkpoint gives the same results in reverse order. */
  replayCalls(): boolean {
    try {
      // A machine that has learned of a constant in its state returns that, with its keys in their own order.
      return this.sample.calls
        .toReversed()
        .every(({ request, reply }) => deepEqual(JSON.parse(this.send(request)), JSON.parse(reply)));
    } catch {
      return false;
    }
  }

  /**
   * Runs a check, which may refill the budget. Afterwards the cell continues with its own budget, and the guest frees the
   * functions that it has passed to the host.
   */
  withOwnBudget<Result>(check: () => Result): Result {
    const { steps, capacity } = this;
    try {
      return check();
    } finally {
      if (!this.isBroken) {
        this.refill(capacity);
        this.invoke('releaseReferences');
        this.serializer.forget();
        this.serializer.references = 0;
        this.steps = steps;
      }
    }
  }

  private respond(kind: string, text: string): string {
    this.steps -= STEPS_PER_REQUEST;
    if (kind === 'statement')
      return this.limit !== null || this.steps < 0 || this.host.onStatement?.(Number(text)) === false
        ? 'stop'
        : '';
    if (kind === 'unavailable') {
      this.unavailable ??= text.slice(0, 100);
      return '';
    }
    if (kind === 'source') {
      noteSourceUse(text);
      return '';
    }
    if (kind === 'signature') return relaySignature(text);
    const { serializer } = this;
    try {
      if (text.length > MAX_OUTPUT_CHARS) this.stop('output');
      this.checkLimits();
      Object.assign(serializer.received, { library: 0, own: 0 });
      const [target, given] = serializer.deserialize(text) as [unknown, unknown[]];
      if (kind === 'call')
        return serializer.serialize({ value: serializer.hostFunctions[Number(target)]?.(...given) });
      if (this.depth > 0) {
        this.unavailable ??= 'a check inside an answer';
        throw new Error('An answer cannot call a check.');
      }
      this.gotOnlyLibraryFunctions = serializer.received.library > 0 && serializer.received.own === 0;
      return serializer.serialize({ value: this.host.onCheck(String(target), [...given]) });
    } catch (error) {
      const { name = 'Error', message = String(error) } = Object(error) as Partial<Error>;
      return serializer.serialize({ error: { name, message } });
    }
  }

  private callFunction(id: number, receiver: Receiver, args: readonly unknown[]): unknown {
    const node = args.find((one) => one instanceof NodeInRounds);
    if (node === undefined) return this.exchange(id, receiver, args, node, {});
    this.hasRunRounds = true;
    const { result, decisions } = this.exchange(id, receiver, args, node, {}) as NodeReply;
    for (const decision of decisions) node.decide(decision as Value);
    return result;
  }

  /** Sends a call and decodes its reply. It repeats the call if the function turns out to need other options. */
  private exchange(
    id: number,
    receiver: Receiver,
    args: readonly unknown[],
    node: NodeInRounds | undefined,
    options: CallOptions,
  ): unknown {
    const standIns = getStandIns();
    const call = this.serializer.serializeCall(id, receiver, args, node, options);
    const request = standIns === null ? call : JSON.stringify(standIns) + call;
    const reply = this.send(request);
    const decoded = this.serializer.deserialize(reply);
    const mutated = Array.isArray(decoded) ? (decoded[1] as unknown[] | undefined) : undefined;
    // Freezing is slow, and matters only to a function that writes to its arguments.
    if (mutated && !options.freeze && containsFrozen(args))
      return this.exchange(id, receiver, args, node, { ...options, freeze: true });
    if (!options.reveal && (decoded as Partial<Error> | null)?.name === WITHHELD)
      return this.exchange(id, receiver, args, node, { ...options, reveal: true });
    if (this.depth === 0) this.sample.add(id, request, reply);
    if (!Array.isArray(decoded)) throw this.toHostError(decoded);
    if (mutated)
      writeBack(
        args.map((one) => (one === node ? null : one)),
        mutated,
      );
    else if (decoded[2]) restoreReused(decoded[0], args[0], decoded[2]);
    return Array.isArray(decoded[3]) ? resolveArgument(args, decoded[3]) : decoded[0];
  }

  private readFields(id: number): unknown {
    const decoded = this.serializer.deserialize(this.send(String(id), 'readFields'));
    if (!Array.isArray(decoded)) throw this.toHostError(decoded);
    return Object.fromEntries(decoded[0]);
  }

  private send(request: string, name: GuestFunction = 'call'): string {
    this.checkLimits();
    this.calls++;
    if (this.depth++ === 0) {
      this.steps = Math.min(this.capacity, this.steps + STEPS_PER_CALL);
      activity.steps += CALL_OVERHEAD_STEPS;
    }
    try {
      return this.invoke(name, request);
    } finally {
      this.depth--;
    }
  }

  /** Calls one of the guest's entry points, and returns its result if that is a string. */
  private invoke(name: GuestFunction, ...args: readonly (string | QuickJSHandle)[]): string {
    const { context } = this.instance;
    const result = this.guard(() => {
      const handles = args.map((one) => (typeof one === 'string' ? context.newString(one) : one));
      const called = context.callFunction(
        this.functions.get(name) as QuickJSHandle,
        context.undefined,
        handles,
      );
      for (const handle of handles) handle.dispose();
      return called;
    });
    if (result.error) throw this.takeError(result.error);
    const text = result.value.consume(context.getString);
    if (text.length > MAX_OUTPUT_CHARS) this.stop('output');
    return text;
  }

  /** Runs guest code between two checks of the limits. */
  private guard<Result>(run: () => Result): Result {
    this.checkLimits();
    let result: Result;
    try {
      result = runAs('guest', run);
    } catch {
      // The engine has crashed, usually because the host's stack overflowed before its own.
      this.isBroken = true;
      this.stop(this.instance.memory.isExhausted ? 'memory' : 'stack');
    }
    this.checkLimits();
    return result;
  }

  private checkLimits(): void {
    if (this.limit !== null || this.isBroken) this.stop('stack');
    if (this.instance.memory.isExhausted) this.stop('memory');
    if (this.steps < 0) this.stop('steps');
  }

  private stop(by: Limit): never {
    this.limit ??= by;
    throw new Error(LIMITS[this.limit]);
  }

  private takeError(handle: QuickJSHandle): unknown {
    return this.toHostError(this.guard(() => handle.consume(this.instance.context.dump)));
  }

  /** Rebuilds what the code would have thrown in a notebook, or records the limit that caused it. */
  private toHostError(error: unknown): unknown {
    const fields = Object(error) as Partial<Error>;
    const [name, message] = [String(fields.name ?? ''), String(fields.message ?? error).slice(0, 500)];
    if (name === 'InternalError' && message.includes('out of memory')) this.stop('memory');
    if (message.endsWith('stack overflow')) this.stop('stack');
    if (name === 'RangeError' && message === 'too much') this.stop('output');
    if (name === 'NotStarted') return new NotStarted(NOT_STARTED);
    if (name === 'ArgumentError') return new ArgumentError(message);
    const Type = ERROR_TYPES.find((one) => one.name === name) ?? Error;
    return name === '' ? message : Object.assign(new Type(message), { name });
  }
}
