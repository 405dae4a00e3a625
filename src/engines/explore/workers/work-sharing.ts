import type { WasmInstance } from '../packed-states/wasm-instance.js';

/** Places in the numbers that all threads of a search share. */
export const CONTROL = {
  round: 0,
  done: 1,
  next: 2,
  end: 3,
  index: 4,
  buckets: 5,
  room: 6,
  ready: 7,
  /** 1 where states are entered into a new index, 0 where they are expanded. */
  entering: 8,
} as const;
/** The `end` of a round that ends the threads. */
export const SHUTDOWN = -1;

/** How many states a thread takes at a time. */
const PART = 512;

/** What a thread has done in a round. */
export interface RoundResult {
  /** Ranges of states that it could not expand, as a step was unknown or had no room: first number, number after the last. */
  readonly later: readonly number[];
  /** How many states and transitions it has found in all. */
  readonly found: number;
  readonly transitions: number;
  /** Whether it has noted states for which there was no room. */
  readonly isFull: boolean;
}

/** What a thread reports to the first one. */
export interface WorkerReport extends RoundResult {
  /** New states about which there are questions. */
  readonly toAsk: readonly number[];
}

/** Takes one part of the states after another, as long as there are some that no other thread has taken. */
export function processChunks(machine: WasmInstance, control: Int32Array): RoundResult {
  const { later, isFull } = control[CONTROL.entering]
    ? enterParts(machine, control)
    : expandParts(machine, control);
  return { later, isFull, found: machine.get('found'), transitions: machine.transitions };
}

function enterParts({ loop }: WasmInstance, control: Int32Array): Pick<RoundResult, 'later' | 'isFull'> {
  const end = control[CONTROL.end] as number;
  for (;;) {
    const from = Atomics.add(control, CONTROL.next, PART);
    if (from >= end) return { later: [], isFull: false };
    loop.enter(from, Math.min(from + PART, end));
  }
}

function expandParts(machine: WasmInstance, control: Int32Array): Pick<RoundResult, 'later' | 'isFull'> {
  const { loop } = machine;
  const end = control[CONTROL.end] as number;
  const later: number[] = [];
  let isFull = !loop.finish();
  while (!isFull) {
    const from = Atomics.add(control, CONTROL.next, PART);
    if (from >= end) break;
    const until = Math.min(from + PART, end);
    for (let at = from; at < until; ) {
      at += loop.expand(machine.addressOf(at), until - at);
      if (at === until) break;
      isFull = !loop.finish();
      later.push(at, isFull ? until : at + 1);
      at = isFull ? until : at + 1;
    }
  }
  isFull = !loop.finish();
  loop.leave();
  return { later, isFull };
}
