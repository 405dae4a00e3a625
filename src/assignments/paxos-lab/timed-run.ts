import { linearizable } from '../../engines/linearizability/instrument-system.js';
import type { Property } from '../../engines/properties/properties.js';
import type { Random } from '../../engines/random/random.js';
import { isUserError } from '../../engines/shrink/goals.js';
import { addTrace } from '../../engines/state-space/error-trace.js';
import { type Driver, Execution, type Pending, toMoves } from '../../engines/state-space/execution.js';
import { replay } from '../../engines/state-space/replay.js';
import type { TransitionCache } from '../../engines/state-space/transition-cache.js';
import type { Toss } from '../../model/event.js';
import type { Finding } from '../shared/feedback.js';
import { addHistory, CLIENTS, countAnswers, DELAY, RESTARTS } from './store-system.js';

/** The longest time without any answer that the notebook allows. */
const DEADLINE_MS = 10_000;
/** Losses pause after this long without an answer, so that bad luck cannot cause a stall. */
const LOSSY_MS = 500;
/** A wait gives up after this many steps, or with this many events outstanding, because the answer floods the network. */
const MAX_STEPS = 20_000;
const MAX_QUEUE = 5000;
/** The diagram of a longer run is unreadable. */
const MAX_DRAWN_MOVES = 40;

const FLOODED: Finding = {
  verdict: 'not checked',
  message: `A run could not be finished: it took ${MAX_STEPS.toLocaleString('en')} steps without an answer, or had ${MAX_QUEUE.toLocaleString('en')} events outstanding. Possible causes are a very short timer, and handlers that answer each other forever.`,
};

/**
 * A run of the store in which timers keep their lengths and messages are prompt. Unlike in the simulator, a script can
 * inject faults according to the clients' progress, which takes each design a different time.
 */
export class TimedRun implements Driver {
  readonly execution: Execution;
  /** The probability that a message is lost, and that a copy of it is held back until `releaseCopies`. */
  private readonly disorder: number;
  private readonly random: Random;
  /** The events to come, latest first. */
  private readonly queue: { readonly time: number; readonly pending: Pending }[] = [];
  private readonly copies: Pending[] = [];
  private isCopying = false;
  private now = 0;
  private answers = 0;
  /** The time of the last answer, and the length of the trace then. */
  private answerTime = 0;
  private movesAtAnswer = 0;
  private readonly faults: string[] = [];

  constructor(cache: TransitionCache, random: Random, disorder = 0) {
    this.disorder = disorder;
    this.random = random;
    this.execution = new Execution(cache, this);
  }

  /**
   * Starts the nodes, and returns the failure that a script finds.
   *
   * @throws ProtocolError if a handler breaks a rule
   */
  play(script: () => Finding | null): Finding | null {
    const { execution } = this;
    try {
      for (const node of execution.locals.keys())
        if (execution.mustStart(node)) execution.control('start', node);
      return script();
    } catch (error) {
      if (!isUserError(error)) throw error;
      throw addTrace(error, execution.cache.system, toMoves(execution.trace, false));
    }
  }

  crash(server: number): void {
    this.execution.control('crash', server);
    this.faults.push(`server ${server} crashed ${this.describeMoment()}`);
  }

  recover(server: number): void {
    this.execution.control('recover', server);
    this.faults.push(`server ${server} restarted ${this.describeMoment()}`);
  }

  /** Lets about half of the delayed copies arrive now. */
  releaseCopies(): void {
    for (const copy of this.copies.splice(0))
      if (this.random.chance(0.5)) this.copies.push(copy);
      else this.enqueue(copy, this.random.delay(DELAY) * this.random.pick([1, 10]));
  }

  /** Runs until the clients have `count` answers in all, and checks the invariants after each. A stall violates `goal`. */
  serve(count: number, goal: Property, invariants: readonly Property[] = [linearizable]): Finding | null {
    for (;;) {
      const violated = invariants.find((property) => !this.satisfies(property));
      if (violated !== undefined) return this.report(violated);
      if (this.answers >= count) return null;
      const outcome = this.awaitAnswer(DEADLINE_MS);
      if (outcome === 'flooded') return FLOODED;
      if (outcome === 'silent') {
        const reason = `: no client gets an answer for ${DEADLINE_MS / 1000} s. The run below ends early in that wait`;
        return this.report(goal, reason, this.movesAtAnswer + MAX_DRAWN_MOVES);
      }
    }
  }

  /** Runs for some time, in which an answer violates `property`. */
  expectSilence(ms: number, property: Property): Finding | null {
    const outcome = this.awaitAnswer(ms);
    if (outcome === 'flooded') return FLOODED;
    return outcome === 'silent'
      ? null
      : this.report(property, ': a server answers while both others are down');
  }

  /** Lets the next event happen, if there is one. */
  step(): void {
    const { execution, random } = this;
    const next = this.queue.pop();
    if (next === undefined || !next.pending.isLive) return;
    const { pending } = next;
    const { node } = pending.event.kind;
    const isMessage = pending.delay === null;
    this.now = next.time;
    const isLossy = this.now < this.answerTime + LOSSY_MS;
    if (isMessage && random.chance(this.disorder)) {
      this.isCopying = true;
      execution.duplicate(pending);
      this.isCopying = false;
    }
    if (isMessage && (!execution.isUp(node) || (isLossy && random.chance(this.disorder))))
      execution.lose(pending);
    else execution.happen(pending);
    if (node === CLIENTS && isMessage && countAnswers(execution.end()) > this.answers) {
      this.answers += 1;
      this.answerTime = this.now;
      this.movesAtAnswer = execution.trace.length;
    }
  }

  chooseFace(toss: Toss): number {
    return this.random.face(toss);
  }

  schedule(pending: Pending): void {
    if (this.isCopying) this.copies.push(pending);
    else this.enqueue(pending, this.random.delay(pending.delay ?? DELAY));
  }

  private enqueue(pending: Pending, delay: number): void {
    const time = this.now + delay;
    this.queue.splice(this.queue.findLastIndex((other) => other.time > time) + 1, 0, { time, pending });
  }

  private awaitAnswer(ms: number): 'answered' | 'silent' | 'flooded' {
    const { answers, now, queue } = this;
    for (let steps = 0; this.answers === answers; steps++) {
      if ((queue.at(-1)?.time ?? Infinity) > now + ms) return 'silent';
      if (steps === MAX_STEPS || queue.length >= MAX_QUEUE) return 'flooded';
      this.step();
    }
    return 'answered';
  }

  private satisfies({ holds }: Property): boolean {
    return holds(this.execution.end(), this.execution.cache.system);
  }

  private describeMoment(): string {
    return this.answers === 0 ? 'before the first answer' : `after answer ${this.answers}`;
  }

  /** The run is not shrunk, because deleting moves would break its timing. */
  private report(property: Property, reason = '', length = Infinity): Finding {
    const { system } = this.execution.cache;
    const moves = toMoves(this.execution.trace.slice(0, length), false);
    const faults =
      this.faults.length === 0 ? 'No server crashed.' : `Most recently, ${this.faults.slice(-3).join('; ')}.`;
    const from = moves.length - MAX_DRAWN_MOVES;
    const excerpt = from > 0 ? ' The diagram shows the last steps.' : '';
    return addHistory({
      verdict: 'wrong',
      message: `A run violates '${property.name}' ${this.describeMoment()}${reason}. ${faults}${excerpt}`,
      property: property.name,
      run: replay(system, moves),
      witness: { system, faults: RESTARTS, property, moves },
      ...(from > 0 && { diagram: { from } }),
    });
  }
}
