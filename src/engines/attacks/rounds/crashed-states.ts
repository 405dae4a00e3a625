/*
 * The states of nodes that crash, at the crash points of `CrashingSimulation`. A step ends one round and broadcasts for the next.
 * It can be interrupted if it starts the node, broadcasts or decides, and then its decision does not count. A node can also crash
 * just after a step that decides.
 */
import type { Local } from '../../../model/step/local-step.js';
import type { NodeState } from './node-states.js';
import { COST, type WorkBudget } from './work-budget.js';

/** A node that has crashed, at the beginning of a round. */
export interface CrashedState {
  /** Negative, so that it differs from that of every `NodeState`. */
  readonly number: number;
  readonly id: number;
  /** Its `state` is null unless a property may read it. */
  readonly local: Local;
  /**
   * The index of its last broadcast in the round's alphabet. It is 0, for silence, if it crashed without one, and in all later rounds.
   */
  readonly said: number;
  /** Whether the crash interrupted that broadcast, so that any subset of the nodes may hear it. False if `said` is 0. */
  readonly isPartial: boolean;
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
   * Lists the ways to crash in the step that leads to a state: during it first, and then just after it.
   *
   * @param earlier the number of the node's decisions before that step
   */
  list(after: NodeState, earlier: number): readonly CrashedState[] {
    const lists = this.lists.get(after) ?? [];
    if (lists[earlier] !== undefined) return lists[earlier];
    const { id, local, said } = after;
    const state = this.keepsStates ? local.state : null;
    const create = (count: number, isPartial: boolean): CrashedState =>
      this.intern(
        id,
        { ...local, state, decisions: local.decisions.slice(0, count), up: false },
        said,
        isPartial,
      );
    const [during, justAfter] = listCrashPoints(after, earlier);
    lists[earlier] = [
      ...(during ? [create(earlier, said !== 0)] : []),
      ...(justAfter ? [create(local.decisions.length, false)] : []),
    ];
    this.lists.set(after, lists);
    return lists[earlier];
  }

  /** Returns a crashed node in the next round. */
  advance(state: CrashedState): CrashedState {
    const next = this.silent.get(state) ?? this.intern(state.id, state.local, 0, false);
    this.silent.set(state, next);
    return next;
  }

  private intern(id: number, local: Local, said: number, isPartial: boolean): CrashedState {
    const key = JSON.stringify([id, said, isPartial, local.decisions, local.state]);
    this.budget.spend(COST.entry + key.length);
    const state = this.known.get(key) ?? { number: -1 - this.known.size, id, local, said, isPartial };
    this.known.set(key, state);
    return state;
  }
}

/**
 * Says whether a node can crash during the step that leads to a state, and whether it can just after that step.
 *
 * @param earlier the number of the node's decisions before that step
 */
export function listCrashPoints({ round, said, local }: NodeState, earlier: number): [boolean, boolean] {
  const hasDecided = local.decisions.length > earlier;
  return [round === 1 || said !== 0 || hasDecided, hasDecided];
}
