/**
 * How a worker that is busy hears that it is to stop. Its loops look (`loops.ts`): into memory that it shares with the
 * page, where the page may share any; else by a request that JupyterLite's service worker hands to the page.
 */
import { InterruptedError } from '../../../../kernel/src/diagnostics/format-errors.js';

/** What the page gives a worker to listen with. */
export interface Line {
  readonly shared?: SharedArrayBuffer | undefined;
  readonly request: { readonly address: string; readonly body: unknown };
}

/** A request takes some milliseconds. */
const REQUEST_EVERY_MS = 250;
/** Where no service worker answers, one may come later. */
const TRY_AGAIN_MS = 3000;
/** Work that can go on after an interrupt is cut in the middle of a step if that takes longer. */
const LONGEST_STEP_MS = 3000;

let line: Line | undefined;
let flag: Int32Array | undefined;
let next = 0;
/** Whether the running cell is to end: each of its loops does, however often it catches the error. */
let isAsked = false;
let stepBegan: number | undefined;

export function listenThrough(given: Line): void {
  line = given;
  flag = given.shared && new Int32Array(given.shared);
}

/** Called by every loop; gives the count of rounds to begin with again. */
export function look(): number {
  if (isInterrupted() && (stepBegan === undefined || performance.now() - stepBegan > LONGEST_STEP_MS)) {
    throw new InterruptedError();
  }
  return 0;
}

export function isInterrupted(): boolean {
  isAsked ||= flag ? Atomics.exchange(flag, 0, 0) === 1 : request();
  return isAsked;
}

function request(): boolean {
  const now = performance.now();
  if (!line || now < next) return false;
  const asking = new XMLHttpRequest();
  asking.open('POST', line.request.address, false);
  let answer: { readonly stop?: boolean } | undefined;
  try {
    asking.send(JSON.stringify(line.request.body));
    if (asking.status === 200) answer = JSON.parse(asking.responseText);
  } catch {
    // No one answers.
  }
  next = performance.now() + (answer ? REQUEST_EVERY_MS : TRY_AGAIN_MS);
  return answer?.stop === true;
}

/** The cell is asked to end while it waits. */
export function ask(): void {
  isAsked = true;
}

export function nextCell(): void {
  isAsked = false;
  next = performance.now() + REQUEST_EVERY_MS;
}

export function inStep<Result>(step: () => Result): Result {
  stepBegan = performance.now();
  let done: Result;
  try {
    done = step();
  } finally {
    stepBegan = undefined;
  }
  if ((done as { readonly done?: boolean } | undefined)?.done !== true) look();
  return done;
}

/** Only loops of the user's and of the library's can be ended here. */
export const critical = <Result>(work: () => Result): Result => work();
export const stoppable = critical;
