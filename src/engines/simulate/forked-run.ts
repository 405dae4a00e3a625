import type { NodeEvent } from '../../model/event.js';
import type { End, System } from '../../model/system.js';
import { evaluateMeasure } from '../../stats/histogram.js';
import { buildEnd, callPredicate } from '../end-state.js';
import type { Course, Turn } from './multilevel-splitting.js';
import { drawFrom, type StreamState } from './random-streams.js';
import { RowInterner } from './row-interner.js';
import type { resolveRunLimits } from './run-limits.js';
import { Simulation } from './simulation.js';
import type { TrialObserver } from './trial-observer.js';

/** How far the nodes have got, as somebody says who knows the protocol; null is lower than any number. */
export type Level = (end: End) => number | null;

/** So many different states of all nodes are remembered, with what was asked about them. */
const MOST_MET = 1 << 16;

/** What is asked about the states of all nodes, at any time of a run. */
interface Asked {
  level?: number;
  holds?: boolean;
}

/**
 * Runs a system again and again, each time with other turns. To copy a run that is half done, it is run again with the same
 * random numbers up to there.
 *
 * Whether a message is lost is decided when it would arrive, which comes to the same: so all that are under way where a copy
 * begins can get lost in it or not. In FIFO channels with random delays a lost one would hold up the others; there it is decided
 * when they are sent.
 */
export class ForkedRun implements TrialObserver {
  /** How many runs there were, and how many of them were cut off. */
  played = 0;
  unfinished = 0;
  private readonly system: System;
  private readonly outcome: string;
  private readonly level: Level | undefined;
  private readonly streams: (number: number, state: StreamState) => void;
  readonly simulation: Simulation;
  private readonly isLate: boolean;
  /** What was asked before, by the nodes' states. */
  private readonly met: RowInterner;
  private answers: Asked[] = [];

  // The run under way.
  private turns: readonly Turn[] = [];
  private turn = 0;
  private rises: Course['rises'][number][] = [];
  private highest = -Infinity;
  private events = 0;
  private started = 0;
  /** How many messages have met the fate that is the less likely one. */
  private oddities = 0;

  constructor(
    system: System,
    outcome: string,
    level: Level | undefined,
    limits: ReturnType<typeof resolveRunLimits>,
    streams: (number: number, state: StreamState) => void,
  ) {
    this.system = system;
    this.outcome = outcome;
    this.level = level;
    this.streams = streams;
    this.simulation = new Simulation(system, { ...limits, maxCells: 1 << 24 });
    this.isLate = !(system.network.fifo && system.network.delay.law !== 'constant');
    this.met = new RowInterner(system.nodes);
    this.simulation.beforeForgetting = () => this.forget();
  }

  private forget(): void {
    this.met.clear();
    this.answers = [];
  }

  play(turns: readonly Turn[]): Course {
    Object.assign(this, {
      turns,
      turn: 1,
      rises: [],
      highest: -Infinity,
      events: 0,
      started: 0,
      oddities: 0,
    });
    const stream: StreamState = { s0: 0, s1: 0, s2: 0, c: 1 };
    this.streams((turns[0] as Turn).stream, stream);
    this.played++;
    if (!this.simulation.trial(stream, this)) this.unfinished++;
    // What the last event has brought about leaves nothing to chance any more.
    this.rise(this.levelNow(), Infinity);
    const asked = this.asked();
    asked.holds ??= callPredicate(
      `The outcome '${this.outcome}'`,
      this.system.outcomes[this.outcome] as (end: End) => boolean,
      this.end(),
    );
    if (asked.holds) this.rise(Infinity, Infinity);
    return { turns, rises: this.rises };
  }

  happens(event: NodeEvent, node: number, stream: StreamState): boolean {
    // A node that has not started has no state that one could ask about.
    if (this.level === undefined || this.started === this.system.nodes) {
      this.rise(this.levelNow(), this.events);
    }
    const next = this.turns[this.turn];
    if (next?.at === this.events) {
      this.streams(next.stream, stream);
      this.turn++;
    }
    this.events++;
    if (event.event === 'start') this.started++;
    if (event.event !== 'message' || !this.isLate) return true;
    const loss = this.lossOf(event.from, node);
    const isLost = loss > 0 && (loss === 1 || drawFrom(stream) < loss);
    if (isLost === loss < 0.5) this.oddities++;
    return !isLost;
  }

  private lossOf(from: number, to: number): number {
    const { loss } = this.system.network;
    return typeof loss === 'number' ? loss : ((loss[from] as readonly number[])[to] as number);
  }

  private rise(level: number, at: number): void {
    if (level <= this.highest) return;
    this.highest = level;
    this.rises.push({ level, at });
  }

  private levelNow(): number {
    if (this.level === undefined) return this.oddities;
    const asked = this.asked();
    asked.level ??= evaluateMeasure('The level', this.level, this.end()) ?? -Infinity;
    return asked.level;
  }

  private asked(): Asked {
    if (!this.simulation.remembers) return {};
    if (this.met.size >= MOST_MET) this.forget();
    const number = this.met.number(this.simulation.now);
    this.answers[number] ??= {};
    return this.answers[number] as Asked;
  }

  private end(): End {
    return buildEnd(this.system, this.simulation.locals());
  }

  step(): void {}

  copy(_time: number, from: number, to: number, _event: NodeEvent, ticket: number): void {
    if (!this.isLate && (ticket === 0) === this.lossOf(from, to) < 0.5) this.oddities++;
  }

  face(): null {
    return null;
  }

  fate(): false | null {
    return this.isLate ? false : null;
  }
}
