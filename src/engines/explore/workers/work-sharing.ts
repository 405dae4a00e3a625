/*
 * What every thread, including the main one, does in a round of `parallel-search.ts`. The main thread puts a range of
 * state numbers into `next` and `end` of a shared control array. Each thread then claims chunks of that range by adding
 * to `next` atomically, and either expands their states or enters them into a new hash index.
 */
import type { WasmInstance } from '../packed-states/wasm-instance.js';

/** Indexes into the control array that all threads share. */
export const CONTROL = {
  round: 0,
  done: 1,
  next: 2,
  end: 3,
  index: 4,
  buckets: 5,
  room: 6,
  ready: 7,
  /** 1 in a round that reindexes states, and 0 in one that expands them. */
  reindexing: 8,
} as const;
/** The value of `end` that tells the workers to exit. */
export const SHUTDOWN = -1;

const CHUNK = 512;

export interface RoundResult {
  /**
   * Flattened [from, until) ranges of states that the thread could not expand, because of a missing entry or an
   * overflow.
   */
  readonly deferred: readonly number[];
  /** The thread's running totals of states and transitions. */
  readonly found: number;
  readonly transitions: number;
  /** Whether it has buffered states that did not fit in the memory. */
  readonly isFull: boolean;
}

export interface WorkerReport extends RoundResult {
  /** New states on which the properties must be evaluated. */
  readonly toCheck: readonly number[];
}

/** Claims and processes chunks of states until none is left. */
export function processChunks(wasm: WasmInstance, control: Int32Array): RoundResult {
  const { deferred, isFull } = control[CONTROL.reindexing]
    ? reindexChunks(wasm, control)
    : expandChunks(wasm, control);
  return { deferred, isFull, found: wasm.get('found'), transitions: wasm.transitions };
}

function reindexChunks(
  { loop }: WasmInstance,
  control: Int32Array,
): Pick<RoundResult, 'deferred' | 'isFull'> {
  const end = control[CONTROL.end] as number;
  for (;;) {
    const from = Atomics.add(control, CONTROL.next, CHUNK);
    if (from >= end) return { deferred: [], isFull: false };
    loop.reindex(from, Math.min(from + CHUNK, end));
  }
}

function expandChunks(wasm: WasmInstance, control: Int32Array): Pick<RoundResult, 'deferred' | 'isFull'> {
  const { loop } = wasm;
  const end = control[CONTROL.end] as number;
  const deferred: number[] = [];
  let isFull = !loop.finish();
  while (!isFull) {
    const from = Atomics.add(control, CONTROL.next, CHUNK);
    if (from >= end) break;
    const until = Math.min(from + CHUNK, end);
    for (let at = from; at < until; ) {
      at += loop.expand(wasm.addressOf(at), until - at);
      if (at === until) break;
      isFull = !loop.finish();
      deferred.push(at, isFull ? until : at + 1);
      at = isFull ? until : at + 1;
    }
  }
  isFull = !loop.finish();
  loop.endRound();
  return { deferred, isFull };
}
