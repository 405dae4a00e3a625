/** Where the main thread stands, as far as it is in code that someone typed; and what makes it go on. */
import type { Debugger, InspectorNotification, Runtime } from 'node:inspector';
import { BEFORE_MODULE, type Breakpoints, SKIPPED_SCRIPTS } from './breakpoints.js';
import type { Inspector } from './inspector-session.js';
import { beginStep, nextStep, type Step, type Stepping } from './line-stepping.js';
import type { Call } from './main-thread-agent.js';
import { type Emit, THREAD } from './protocol-types.js';
import { type Frame, findUserFrames } from './stack-frames.js';

/** Which exceptions are stopped at: all, or those that what was typed does not catch. */
export type Exceptions = 'none' | 'uncaught' | 'all';

/** How many functions back that wait for one another an exception is followed. */
const WAITING = 16;

export class Execution {
  readonly #inspector: Inspector;
  readonly #breakpoints: Breakpoints;
  readonly #emit: Emit;
  /** The last step that was asked for, while it has not come to its end. */
  #step: Stepping | undefined;
  /** What V8 says of where the thread stands, be it for the kernel or for someone. */
  #pause: Debugger.PausedEventDataType | undefined;
  #exceptions: Exceptions = 'none';
  /** Someone has asked to pause, and nothing has run since but the kernel: the next cell is meant. */
  #isPausing = false;
  /** The innermost first; empty while the thread runs. */
  frames: readonly Frame[] = [];
  isStarted = false;

  constructor(inspector: Inspector, breakpoints: Breakpoints, emit: Emit) {
    this.#inspector = inspector;
    this.#breakpoints = breakpoints;
    this.#emit = emit;
  }

  async start(): Promise<void> {
    const { session } = this.#inspector;
    this.isStarted = true;
    session.on(
      'Debugger.scriptParsed',
      ({ params }: InspectorNotification<Debugger.ScriptParsedEventDataType>) => {
        this.#breakpoints.parsed(params.scriptId, params.url);
      },
    );
    session.on('Debugger.paused', ({ params }: InspectorNotification<Debugger.PausedEventDataType>) => {
      this.#pause = params;
      // An interrupt, or the end of the session, can come at any time.
      this.#paused(params).catch(() => this.#go().catch(tooLate));
    });
    session.on('Debugger.resumed', () => this.#resumed());
    await session.post('Debugger.enable');
    await session.post('Debugger.setBlackboxPatterns', { patterns: SKIPPED_SCRIPTS });
    // A cell stops before it begins, so that it gets its breakpoints.
    const instrumentation = 'beforeScriptWithSourceMapExecution';
    await session.post('Debugger.setInstrumentationBreakpoint', { instrumentation });
  }

  async #paused(event: Debugger.PausedEventDataType): Promise<void> {
    const { callFrames, reason, data, hitBreakpoints = [] } = event;
    const scriptId = callFrames[0]?.location.scriptId ?? '';
    if (reason === 'instrumentation') {
      await this.#breakpoints.arm(scriptId);
      if (this.#isPausing) await this.#breakpoints.stopAtFirst(scriptId);
      return await this.#go();
    }
    if (this.#breakpoints.urlOf(scriptId) === BEFORE_MODULE) {
      await this.#breakpoints.arm();
      return await this.#go(this.#step?.kind);
    }
    const isThrown = reason === 'exception' || reason === 'promiseRejection';
    const hasReason = isThrown || hitBreakpoints.length > 0;
    const frames = await findUserFrames(this.#inspector, this.#breakpoints, callFrames);
    if (frames.length === 0) {
      // A step ends with its cell.
      this.#step = undefined;
      return await this.#go();
    }
    if (isThrown && this.#exceptions === 'uncaught' && (await this.#isCaught(event)))
      return await this.#go(this.#step?.kind);
    const isTyped = frames[0]?.callFrameId === callFrames[0]?.callFrameId;
    const more = this.#step && !hasReason ? nextStep(this.#step, frames, isTyped) : undefined;
    if (more) return await this.#go(more);
    const asked = this.#step ? 'step' : 'pause';
    const isBreakpoint = hitBreakpoints.length > 0 && !this.#isPausing;
    this.#step = undefined;
    this.#isPausing = false;
    await this.#breakpoints.stopped();
    await this.#inspector.ask('flush');
    // An interrupt was faster.
    if (this.#pause !== event) return;
    this.frames = frames;
    this.#emit('stopped', {
      reason: isThrown ? 'exception' : isBreakpoint ? 'breakpoint' : asked,
      ...(isThrown && { text: String((data as Runtime.RemoteObject | undefined)?.description ?? reason) }),
      threadId: THREAD,
      allThreadsStopped: true,
    });
  }

  async #go(how: Step | 'resume' = 'resume'): Promise<void> {
    await this.#inspector.session.post(`Debugger.${how}`);
  }

  /** Whether what was thrown is caught by what was typed: there, or where someone waits for it. */
  async #isCaught({ callFrames, asyncStackTrace }: Debugger.PausedEventDataType): Promise<boolean> {
    const calls: Call[] = callFrames.map(({ location: { scriptId, lineNumber, columnNumber = 0 } }) => ({
      url: this.#breakpoints.urlOf(scriptId),
      place: { line: lineNumber, column: columnNumber },
    }));
    for (let waiting = asyncStackTrace; waiting; waiting = waiting.parent) {
      for (const { url, lineNumber, columnNumber } of waiting.callFrames)
        calls.push({ url, place: { line: lineNumber, column: columnNumber } });
    }
    return (await this.#inspector.ask('isCaught', calls)) ?? true;
  }

  async stopAt(exceptions: Exceptions): Promise<void> {
    const { session } = this.#inspector;
    this.#exceptions = exceptions;
    const isOff = exceptions === 'none';
    await session.post('Debugger.setAsyncCallStackDepth', { maxDepth: isOff ? 0 : WAITING });
    await session.post('Debugger.setPauseOnExceptions', { state: isOff ? 'none' : 'all' });
  }

  #resumed(): void {
    this.#pause = undefined;
    if (this.frames.length === 0) return;
    this.frames = [];
    this.#emit('continued', { threadId: THREAD, allThreadsContinued: true });
  }

  /** The cell runs on, with nothing to stop at. */
  async end(): Promise<void> {
    if (!this.isStarted) return;
    this.letGo();
    // V8 would not say it any more, and clients wait for it.
    this.#resumed();
    await this.#inspector.session.post('Debugger.disable');
  }

  async step(kind: Step): Promise<void> {
    if (this.frames.length === 0) return;
    this.#step = beginStep(kind, this.frames);
    await this.#go(kind);
  }

  async continue(): Promise<void> {
    if (this.frames.length > 0) await this.#go();
  }

  async pause(): Promise<void> {
    this.#isPausing = true;
    await this.#inspector.session.post('Debugger.pause');
  }

  /** Lets the thread go, and stops it no more; `isEnding`: what it runs ends where it stands, but for the kernel's own. */
  letGo(isEnding = false): void {
    this.#skip(true);
    if (!this.#pause) return;
    const isCritical = this.#pause.callFrames.some(({ functionName }) => functionName === 'critical');
    const terminateOnResume = isEnding && this.frames.length > 0 && !isCritical;
    this.#inspector.session.post('Debugger.resume', { terminateOnResume }).catch(tooLate);
  }

  /** From now on it stops again. */
  watch(): void {
    this.#skip(false);
  }

  #skip(skip: boolean): void {
    this.#inspector.session.post('Debugger.setSkipAllPauses', { skip }).catch(tooLate);
  }
}

/** The thread runs already, or the session has ended: that is what was wanted. */
function tooLate(): void {}
