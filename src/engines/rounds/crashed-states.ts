/*
 * The states of nodes that crash, at the crash points of `CrashingSimulation`. A step ends one round, perhaps with a decision, and
 * then broadcasts for the next. A node can crash just before that decision, or after it, when its broadcast reaches any subset.
 */
import type { Local } from '../../model/step/local-step.js';
import type { NodeState } from './node-states.js';
import { COST, type WorkBudget } from './work-budget.js';

/** A node that has crashed, at the beginning of a round. */
export interface CrashedState {
  readonly isCrashed: true;
  /** Negative, so that it differs from that of every `NodeState`. */
  readonly number: number;
  readonly id: number;
  /** Its `state` is null unless a property may read it. */
  readonly local: Local;
  /**
   * The index in the round's alphabet of the broadcast that the crash interrupts. It is 0, for silence, if it crashed without one, and
   * in all later rounds.
   */
  readonly said: number;
}

export type State = NodeState | CrashedState;

export const isCrashed = (state: State): state is CrashedState => state.number < 0;

export class CrashedStates {
  private readonly budget: WorkBudget;
  private readonly keepsStates: boolean;
  private readonly known = new Map<string, CrashedState>();
  /** By a step's state, and then by the number of decisions before it. */
  private readonly lists = new Map<NodeState, CrashedState[][]>();
  private readonly silent = new Map<CrashedState, CrashedState>();

  /** @param keepsStates without it, nodes that crash with the same decisions count as one */
  constructor(budget: WorkBudget, keepsStates: boolean) {
    this.budget = budget;
    this.keepsStates = keepsStates;
  }

  /**
   * Lists the ways to crash in the step that leads to a state, in their order of time.
   *
   * @param earlier the number of the node's decisions before that step
   */
  list(after: NodeState, earlier: number): readonly CrashedState[] {
    const lists = this.lists.get(after) ?? [];
    if (lists[earlier] !== undefined) return lists[earlier];
    const { id, local } = after;
    const state = this.keepsStates ? local.state : null;
    lists[earlier] = listCrashPoints(after, earlier).map(({ decisions, said }) =>
      this.intern(id, { ...local, state, decisions, up: false }, said),
    );
    this.lists.set(after, lists);
    return lists[earlier];
  }

  /** Returns a crashed node in the next round. */
  advance(state: CrashedState): CrashedState {
    const next = this.silent.get(state) ?? this.intern(state.id, state.local, 0);
    this.silent.set(state, next);
    return next;
  }

  private intern(id: number, local: Local, said: number): CrashedState {
    const key = JSON.stringify([id, said, local.decisions, local.state]);
    this.budget.spend(COST.entry + key.length);
    const state = this.known.get(key) ?? { isCrashed: true, number: -1 - this.known.size, id, local, said };
    this.known.set(key, state);
    return state;
  }
}

/**
 * Lists the crash points of the step that leads to a state, each with what the node has decided and is sending.
 *
 * @param earlier the number of the node's decisions before that step
 */
export function listCrashPoints({ round, said, local: { decisions } }: NodeState, earlier: number) {
  if (decisions.length > earlier)
    return [
      { decisions: decisions.slice(0, earlier), said: 0 },
      { decisions, said },
    ];
  return round === 1 || said !== 0 ? [{ decisions, said }] : [];
}
