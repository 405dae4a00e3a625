import type { NodeEvent } from '../../model/event.js';
import { formatKeyOrderWarning } from '../../model/key-order-check.js';
import { type Local, type LocalStep, localStep } from '../../model/local-step.js';
import { checkSystem, type System } from '../../model/system.js';
import type { Value } from '../../model/value.js';
import { checkInteger, checkOptionNames } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { resolveAliases } from '../../util/option-aliases.js';
import { buildEnd, evaluateOutcomes } from '../end-state.js';
import {
  describeRunSystem,
  type Run,
  type RunEvent,
  type RunMessage,
  toRunEvent,
  type Writable,
} from '../run-record.js';
import { warnInCell } from '../warn-in-cell.js';
import { isMemoryNearlyFull } from './heap-usage.node.js';
import { type Seed, trialStreams } from './random-streams.js';
import { RUN_OPTION_ALIASES, type RunLimits, resolveRunLimits } from './run-limits.js';
import { forcedChoices } from './sample-origin.js';
import { Simulation } from './simulation.js';
import type { TrialObserver } from './trial-observer.js';

export type { Run, RunEvent, RunMessage };

export interface RunOptions extends RunLimits {
  /** Default 1. */
  readonly seed?: Seed;
  /** The point of the sweep that the trial belongs to. Default 0. */
  readonly point?: number;
  /** Which trial of the sample. Default 0. */
  readonly trial?: number;
  /** The numbers of the messages to lose (see {@link RunMessage}); all others arrive. Default: chance decides. */
  readonly lose?: readonly number[];
  /** What the first tosses show, from 0, in the order in which they are made; chance decides the others. Default: all. */
  readonly faces?: readonly number[];
  /** How long the first timers with a random delay run, in ms, in the order in which they are set; chance decides the others. */
  readonly timers?: readonly number[];
}

/**
 * Runs a system once and keeps all that happened. With the seed, point and trial of a sample it is
 * exactly the run that was counted there. Times are in ms.
 *
 * @throws ArgumentError for an option that is unknown or out of range; in Node also where the events would fill the memory
 * @throws ProtocolError where a handler breaks a rule
 * @example
 * run(twoGenerals({ messages: 3, loss: 0.2 }), { lose: [3] }).outcomes.alone   // true
 *
 * // A round takes 4 ms. Its Begins are under way after 2.5, and nobody has accepted yet.
 * const half = run(paxosRound({ nodes: 3, loss: 0 }), { until: 2.5 });
 * [half.stoppedAt, half.outcomes.success]   // [2.5, false]
 */
export function run<Outcome extends string>(system: System<Outcome>, options: RunOptions = {}): Run<Outcome> {
  checkSystem('run', system);
  const given = resolveAliases('run', options, RUN_OPTION_ALIASES);
  checkOptionNames('run', given, ['seed', 'point', 'trial', 'lose', 'faces', 'timers', 'until', 'maxEvents']);
  const { lose } = given;
  const { maxEvents, until } = resolveRunLimits(system, given);
  checkInteger('trial', given.trial ?? 0, 0);
  if (
    lose !== undefined &&
    !(Array.isArray(lose) && lose.every((number) => Number.isInteger(number) && number >= 1))
  ) {
    throw new ArgumentError('lose must be an array of message numbers, counted from 1, such as [2, 5].');
  }
  const { faces } = given;
  if (
    faces !== undefined &&
    !(Array.isArray(faces) && faces.every((face) => Number.isInteger(face) && face >= 0))
  ) {
    throw new ArgumentError('faces must be an array of what tosses show, counted from 0, such as [1, 0].');
  }
  const { timers } = given;
  if (
    timers !== undefined &&
    !(Array.isArray(timers) && timers.every((delay) => Number.isFinite(delay) && delay >= 0))
  ) {
    throw new ArgumentError('timers must be an array of how long timers run, in ms, such as [150, 220.5].');
  }
  return createRunner(system, maxEvents, { until, isAloud: true })(given);
}

interface RunnerOptions extends Pick<TrialObserver, 'randomTimer'> {
  readonly until?: number;
  /** Whether a handler that prints is called again although its answer is known, so that it prints for each event. */
  readonly isAloud?: boolean;
}

/**
 * Prepares a system to be run many times: the answers of its handlers are remembered from run to run. This is for
 * callers that try thousands of runs, such as an adversary; the options are not checked.
 */
export function createRunner<Outcome extends string>(
  system: System<Outcome>,
  maxEvents: number,
  { until = system.until ?? Infinity, randomTimer, isAloud = false }: RunnerOptions = {},
): (options: Omit<RunOptions, keyof RunLimits>) => Run<Outcome> {
  // The simulation gives the same local state, and the same event, as the same object each time that it remembers them.
  const known = new WeakMap<Local, Map<NodeEvent, LocalStep>>();
  let last: { readonly before: Local; readonly event: NodeEvent; readonly step: LocalStep } | undefined;
  /** Takes a step before the simulation does, which then finds the answer and need not call the handler. */
  const steps = (node: number, before: Local, event: NodeEvent): LocalStep => {
    const answers = known.get(before) ?? new Map<NodeEvent, LocalStep>();
    const met = answers.get(event);
    const isHeard = met === undefined || (isAloud && met.calls.some(({ prints }) => prints));
    const step = isHeard ? localStep(system, node, before, event) : met;
    last = { before, event, step };
    // Steps that do not recur would fill the memory: each leads to the state that the next one begins with.
    if (isHeard && simulation.remembers) known.set(before, answers.set(event, step));
    return step;
  };
  const simulation = new Simulation(
    system,
    { maxEvents, until, maxCells: 1 << 24 },
    (_, node, before, event) =>
      last?.before === before && last.event === event ? last.step : localStep(system, node, before, event),
  );
  return ({ seed = 1, point = 0, trial = 0, lose, faces = [], timers = [] }) => {
    let timersSet = 0;
    const trace = new Trace(
      steps,
      lose === undefined ? null : new Set(lose),
      faces,
      randomTimer ?? (() => timers[timersSet++] ?? null),
    );
    const stream = { s0: 0, s1: 0, s2: 0, c: 1 };
    trialStreams(seed, point)(trial, stream);
    const finished = simulation.trial(stream, trace);
    const end = buildEnd(system, simulation.locals());
    const warning = trace.keyOrder && warnInCell(formatKeyOrderWarning(trace.keyOrder));
    if (lose || randomTimer || faces.length + timers.length > 0) {
      forcedChoices.set(trace.events, {
        ...(lose && { lose: `[${lose.join(', ')}]` }),
        ...(faces.length > 0 && { faces: `[${faces.join(', ')}]` }),
        ...(timers.length > 0 && { timers: `[${timers.join(', ')}]` }),
        ...(randomTimer && { timers: 'chosen by a search' }),
      });
    }
    const result = {
      ...describeRunSystem(system),
      seed,
      point,
      trial,
      events: trace.events,
      messages: trace.messages,
      end,
      outcomes: evaluateOutcomes(system, end),
      finished,
      ...(simulation.stopped ? { stoppedAt: until } : {}),
    };
    return warning === null ? result : { warning, ...result };
  };
}

/** After so many steps a run looks whether there is memory for more. */
const STEPS_BETWEEN_LOOKS = 1024;

/** Records the events and messages of a run. */
class Trace implements TrialObserver {
  readonly events: RunEvent[] = [];
  readonly messages: Writable<RunMessage>[] = [];
  /** The handlers that depend on key order; null as long as there are none. */
  keyOrder: Set<string> | null = null;
  readonly randomTimer: NonNullable<TrialObserver['randomTimer']>;
  private readonly steps: (node: number, before: Local, event: NodeEvent) => LocalStep;
  private readonly lose: ReadonlySet<number> | null;
  private readonly faces: readonly number[];
  private tosses = 0;
  private taken = 0;
  private readonly underWay = new Map<number, Writable<RunMessage>>();
  /** For each effect of the step under way, the index of the event that caused it. */
  private sentBy: number[] = [];

  constructor(
    steps: (node: number, before: Local, event: NodeEvent) => LocalStep,
    lose: ReadonlySet<number> | null,
    faces: readonly number[],
    randomTimer: NonNullable<TrialObserver['randomTimer']>,
  ) {
    this.randomTimer = randomTimer;
    this.steps = steps;
    this.faces = faces;
    this.lose = lose;
  }

  step(time: number, node: number, event: NodeEvent, before: Local, ticket: number): void {
    const arrived = event.event === 'message' ? this.underWay.get(ticket) : undefined;
    if (arrived !== undefined) {
      this.underWay.delete(ticket);
      arrived.arrived = time;
    }
    if (before.up === (event.event === 'recover')) return;
    if (++this.taken % STEPS_BETWEEN_LOOKS === 0 && isMemoryNearlyFull()) this.refuseMore(time);
    if (arrived !== undefined) arrived.receivedBy = this.events.length;
    this.sentBy = [];
    for (const [i, call] of this.steps(node, before, event).calls.entries()) {
      for (const effect of call.effects)
        if (effect.action !== 'send' || effect.to !== node) this.sentBy.push(this.events.length);
      if (call.dependsOnKeyOrder) this.keyOrder = new Set(this.keyOrder).add(call.handler as string);
      const number = i === 0 ? arrived?.number : undefined;
      this.events.push(toRunEvent(call, this.events.length, time, node, number));
    }
  }

  /** An error of ours, before V8 ends the process. */
  private refuseMore(time: number): never {
    const count = this.events.length.toLocaleString('en-US');
    throw new ArgumentError(
      `The memory is nearly full: this run has kept ${count} events, up to ${Math.floor(time)} ms. End it earlier, with until or maxEvents, ` +
        'or count with sample, which keeps no events.',
    );
  }

  face(sides: number): number | null {
    const face = this.faces[this.tosses++] ?? null;
    if (face === null || face < sides) return face;
    throw new ArgumentError(
      `faces[${this.tosses - 1}] is ${face}, but that toss has ${sides} sides: it can show 0 to ${sides - 1}.`,
    );
  }

  fate(): boolean | null {
    return this.lose === null ? null : this.lose.has(this.messages.length + 1);
  }

  copy(time: number, from: number, to: number, event: NodeEvent, ticket: number, effect: number): void {
    const message: Writable<RunMessage> = {
      number: this.messages.length + 1,
      from,
      to,
      message: (event as { message: Value }).message,
      sent: time,
      sentBy: this.sentBy[effect] as number,
      lost: ticket === 0,
      arrived: null,
      receivedBy: null,
    };
    this.messages.push(message);
    if (ticket !== 0) this.underWay.set(ticket, message);
  }
}
