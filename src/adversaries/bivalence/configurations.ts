import { resolveFaults } from '../../engines/state-space/fault-rules.js';
import {
  Behaviour,
  type LocalTransition,
  type PartialStep,
} from '../../engines/state-space/local-transitions.js';
import { buildMove, decodeStep, KINDS, MOVE, type Move } from '../../engines/state-space/moves.js';
import { type GlobalState, StateSpace } from '../../engines/state-space/successors.js';
import type { Local } from '../../model/step/local-step.js';
import type { System } from '../../model/system.js';
import { deepEqual, type Value } from '../../model/values/value.js';
import type { Violation } from '../refutation.js';

/** The proof's name for a global state. */
export type Configuration = GlobalState;

/** What triggers an event: the sender of a message, a timer, or a start. */
export type Cause = number | 'timer' | 'start';

/** Thrown when a node tosses a coin, since the proof needs a deterministic protocol. */
export class CoinTossed extends Error {
  readonly node: number;
  constructor(node: number) {
    super();
    this.node = node;
  }
}

/** Rejects tosses, and tracks the age of timers: one that is cancelled and set again in the same step is a new timer. */
class DeterministicBehaviour extends Behaviour {
  protected override applyEffects(node: number, after: Local, step: PartialStep): readonly LocalTransition[] {
    const runs = new Set<number>();
    const stops = new Set<number>();
    for (const effect of step.effects) {
      if (effect.action === 'toss') throw new CoinTossed(node);
      if (effect.action === 'send') continue;
      const timer = this.pending({ node, event: { event: 'timer', name: effect.name } });
      if (effect.action === 'setTimer') runs.add(timer);
      else {
        runs.delete(timer);
        stops.add(timer);
      }
    }
    if (runs.size + stops.size === 0) return super.applyEffects(node, after, step);
    return super
      .applyEffects(node, after, step)
      .map((one) => ({ ...one, runs: [...runs], stops: [...stops] }));
  }
}

/**
 * The state space of a system as the proof sees it. There are no faults and no tosses, so an event is identified by its move code.
 * A node's start is an event too: otherwise all inputs would be in flight from the beginning, and no crash could hold one back.
 */
export class Configurations {
  readonly system: System;
  readonly space: StateSpace;
  /** The node and the cause of each pending event, in flat arrays because `pickEvent` scans long backlogs at every step. */
  private readonly nodes: number[] = [];
  private readonly causes: Cause[] = [];

  constructor(system: System) {
    this.system = system;
    this.space = new StateSpace(new DeterministicBehaviour(system), resolveFaults({}, system), {
      order: 'age',
    });
  }

  /** Returns the node at which an event happens. */
  nodeOf(event: number): number {
    return decodeStep(this.space.behaviour, event)?.node as number;
  }

  decisions(configuration: Configuration, node: number): readonly Value[] {
    return this.local(configuration, node).decisions;
  }

  /** Lists the events that must happen eventually, oldest first. Messages to a node that has not started are included. */
  due(configuration: Configuration): number[] {
    const due: number[] = [];
    for (let node = 0; node < this.system.nodes; node++) {
      if (!this.local(configuration, node).started) due.push(MOVE.start + KINDS * node);
    }
    for (const { event } of configuration.pending) due.push(MOVE.happen + KINDS * event);
    return due;
  }

  /** Returns the oldest enabled event of the lowest rank. An infinite rank excludes an event. */
  pickEvent(configuration: Configuration, rank: (node: number, cause: Cause) => number): number | undefined {
    let picked: number | undefined;
    let best = Infinity;
    for (let node = 0; node < this.system.nodes; node++) {
      if (this.local(configuration, node).started || rank(node, 'start') >= best) continue;
      picked = MOVE.start + KINDS * node;
      best = rank(node, 'start');
    }
    for (const { node, event } of this.space.behaviour.pendingEvents.slice(this.nodes.length)) {
      this.nodes.push(node);
      this.causes.push(event.event === 'message' ? event.from : 'timer');
    }
    for (const entry of configuration.pending) {
      if (best === 0) break;
      const node = this.nodes[entry.event] as number;
      const value = rank(node, this.causes[entry.event] as Cause);
      if (value >= best || !this.local(configuration, node).started) continue;
      picked = MOVE.happen + KINDS * entry.event;
      best = value;
    }
    return picked;
  }

  after(configuration: Configuration, event: number): Configuration {
    return this.space.apply(configuration, { code: event, choice: 0 });
  }

  /** Converts events to the moves that `replay` takes. */
  toMoves(events: readonly number[]): Move[] {
    return events.map((event) => buildMove(this.space.behaviour, event, undefined, 0));
  }

  private local({ locals }: Configuration, node: number): Local {
    return this.space.behaviour.locals[node]?.[locals[node] as number] as Local;
  }
}

/** Checks a configuration for a violation of agreement or validity. */
export function findViolation(all: Configurations, configuration: Configuration): Violation | null {
  const { inputs } = all.system;
  const decided = inputs.flatMap((_, node) =>
    all.decisions(configuration, node).map((value) => ({ node, value })),
  );
  const [first] = decided;
  if (first === undefined) return null;
  const text = JSON.stringify;
  const other = decided.find(({ value }) => !deepEqual(value, first.value));
  if (other) {
    const one = text(first.value);
    const two = text(other.value);
    const why =
      first.node === other.node
        ? `Node ${first.node} decides ${one}, and then ${two}.`
        : `Nodes ${first.node} and ${other.node} decide ${one} and ${two}.`;
    return { condition: 'agreement', why };
  }
  if (inputs.some((input) => deepEqual(input, first.value))) return null;
  const why = `The inputs are ${inputs.join(', ')}, and node ${first.node} decides ${text(first.value)}.`;
  return { condition: 'validity', why };
}
