/*
 * Decides what becomes of console output while an engine runs. A handler's output is recorded with its step, and reaches the
 * console only in a single run that the user asked for. Other code, such as a property, prints as usual.
 *
 * This temporarily replaces the global console, which works in Node, in browsers and in notebook cells (they share the
 * library's global object). Every handler runs in one of these scopes, so they also wrap the sources of nondeterminism
 * and keep the cell's progress bar moving.
 */
import { reportActivity } from '../algorithms/drain-generator.js';
import { escapeControls, formatPrinted } from '../text/format-printed.js';
import { restoreSources, wrapSources } from './nondeterminism.js';

interface Scope {
  /** The real console. */
  readonly console: unknown;
  /** Stands for the outermost scope. */
  readonly engineCall: object;
  /** Whether the work repeats earlier work, so that nothing in it may print. */
  readonly isMuted: boolean;
  readonly isSearching: boolean;
  readonly isEchoing: boolean;
  /** Collects the output of a handler call. */
  readonly recording: Recording | null;
  isInFastPath: boolean;
}

let current: Scope | undefined;

const getConsole = (): unknown => (globalThis as { readonly console?: unknown }).console;

/** An interrupted cell skips `finally` blocks. Our kernel then restores the console, which ends every scope. */
const getScope = (): Scope | undefined => (getConsole() === consoleProxy ? current : undefined);

const consoleProxy = new Proxy(
  {},
  {
    get:
      (_, method) =>
      (...args: unknown[]) =>
        print(method, args),
  },
);

function print(method: string | symbol, args: readonly unknown[]): void {
  const scope = getScope();
  if (method === 'assert' && args[0]) return;
  scope?.recording?.add(method === 'assert' ? ['Assertion failed', ...args.slice(1)] : args);
  const isHandler = scope !== undefined && (scope.recording !== null || scope.isInFastPath);
  if (isHandler && (scope.isSearching || !scope.isEchoing)) return;
  // Code that has kept the proxy may call it after its scope has ended.
  const console = scope === undefined ? getConsole() : scope.console;
  if (!scope?.isMuted && console !== consoleProxy) Reflect.get(Object(console), method)?.apply(console, args);
}

type Mode = 'mute' | 'search' | 'echo' | Recording;

function runInScope<Result>(work: () => Result, mode: Mode): Result {
  reportActivity();
  const before = current;
  const outer = getScope();
  const console = outer === undefined ? getConsole() : outer.console;
  current = {
    console,
    engineCall: outer?.engineCall ?? {},
    isMuted: mode === 'mute' || outer?.isMuted === true,
    isSearching: mode === 'search' || outer?.isSearching === true,
    isEchoing: mode === 'echo' || outer?.isEchoing === true,
    recording: typeof mode === 'string' ? null : mode,
    isInFastPath: false,
  };
  try {
    // Swapping globals takes longer than most handlers, so only the outermost scope does it.
    return outer === undefined ? runWithGlobals(work, console) : work();
  } finally {
    current = before;
  }
}

let isCleanUpScheduled = false;

function runWithGlobals<Result>(work: () => Result, console: unknown): Result {
  // A timeout of `node:vm` and Ctrl-C in the REPL skip `finally` blocks. Scopes are synchronous, so one that is still open
  // in a microtask has ended that way.
  if (!isCleanUpScheduled) void Promise.resolve().then(restoreGlobals);
  isCleanUpScheduled = true;
  const mark = wrapSources();
  // A read-only console stays in place and prints.
  Reflect.set(globalThis, 'console', consoleProxy);
  try {
    return work();
  } finally {
    Reflect.set(globalThis, 'console', console);
    restoreSources(mark);
  }
}

/** Ends the scopes of code that was terminated. No engine may be running. */
export function restoreGlobals(): void {
  const scope = getScope();
  if (scope !== undefined) Reflect.set(globalThis, 'console', scope.console);
  restoreSources(0);
  current = undefined;
  isCleanUpScheduled = false;
}

/** Runs `work` without any console output. Handlers' output is still recorded with their steps. */
export const runMuted = <Result>(work: () => Result): Result => runInScope(work, 'mute');

/** Mutes `work` if an engine is running. The grader's sandbox calls handlers outside any scope, and discards their output. */
export const runMutedInEngine = <Result>(work: () => Result): Result =>
  getScope() === undefined ? work() : runMuted(work);

/** Calls a handler, and adds what it prints to `recording`. */
export const recordOutput = <Result>(call: () => Result, recording: Recording): Result =>
  runInScope(call, recording);

/**
 * Lets handlers print during `work`, unless it is part of a search. Output is not buffered, so it appears even if a
 * handler never returns.
 */
export const echoHandlers = <Result>(work: () => Result): Result => runInScope(work, 'echo');

/** Keeps handlers silent during `work`, on the fast path and in the single runs that it makes. */
export const silenceHandlers = <Result>(work: () => Result): Result => runInScope(work, 'search');

export const isMuted = (): boolean => getScope()?.isMuted === true;

/** Identifies the outermost call of an engine that is running, if any. */
export const getEngineCall = (): object | undefined => getScope()?.engineCall;

/** Marks the start or the end of a step on the fast path, whose output is not recorded. It needs {@link silenceHandlers}. */
export function setInFastPath(isInside: boolean): void {
  if (current !== undefined) current.isInFastPath = isInside;
}

export const isInFastPath = (): boolean => current?.isInFastPath === true;

/** The limits on the recorded output of one handler call. */
const MAX_LINES = 40;
const MAX_CHARACTERS = 2_000;

/** The output of one handler call. It is formatted at once, because the handler may go on to change what it printed. */
export class Recording {
  readonly lines: string[] = [];
  private room = MAX_CHARACTERS;

  add(args: readonly unknown[]): void {
    if (this.room < 0) return;
    for (const line of formatSafely(args).split(/\r?\n/, MAX_LINES + 1)) {
      const text = escapeControls(line.slice(0, MAX_CHARACTERS + 1));
      const fitting = this.lines.length < MAX_LINES ? this.room : 0;
      if (text.length > fitting || fitting === 0) {
        this.lines.push(`${text.slice(0, fitting)}… (the rest of this step's output is omitted)`);
        this.room = -1;
        return;
      }
      this.lines.push(text);
      this.room -= text.length;
    }
  }
}

/** Printing must not change a handler's result, even if a getter throws. */
function formatSafely(args: readonly unknown[]): string {
  try {
    return formatPrinted(args, MAX_CHARACTERS);
  } catch {
    return '(a value that cannot be shown)';
  }
}
