/*
 * Judges the trials of `stored-runs.ts` by their last states. Evaluating the properties costs as much as hundreds of look-ups, and most
 * trials end like an earlier one, so there are two caches:
 *
 * 1. **By node.** The key is the traitors and the inputs, and what each loyal node has decided. Once a property has been seen to read a
 *    node's state, the key has the whole states instead of the decisions.
 * 2. **By tally.** The key is only how many loyal nodes have each input and each decision. This cache has far fewer entries, but it is
 *    wrong for a property that tells the nodes apart. So it is used only after it has predicted many verdicts, and never after a wrong
 *    prediction.
 *
 * For example, let three loyal nodes have the inputs 1, 1, 0. The decisions 1, 0, 0 violate agreement. A second trial with those decisions
 * is found in the first cache. One with the decisions 0, 1, 0 has the same tally, but is judged anew, and confirms the second cache.
 */
import type { NodeEnd } from '../../../model/system.js';
import { mix, PairTable } from '../../../util/algorithms/pair-table.js';
import { markStoppedNodes } from '../../faults/faulty-nodes.js';
import type { Cast } from '../../fuzz/timed/arena.js';
import { judgeEnd } from '../../question/criterion.js';
import type { Criterion } from '../../question/record.js';
import type { Lockstep } from './lockstep.js';
import type { NodeState } from './round-stepper.js';

/** Whether a trial has succeeded, and whether it has violated safety. It is a set of the bits below, so that it fits into typed arrays. */
export type Verdict = number;

/** Every verdict has this bit, so that none equals `NO_VERDICT`. */
const JUDGED = 1;
const SUCCESS = 2;
const UNSAFE = 4;

/** What a `PairTable` returns for a missing entry. */
export const NO_VERDICT = 0;
/** Every verdict is below this. */
export const VERDICT_LIMIT = 8;

export const isSuccess = (verdict: Verdict): boolean => (verdict & SUCCESS) !== 0;
export const isUnsafe = (verdict: Verdict): boolean => (verdict & UNSAFE) !== 0;

/** The right predictions after which the cache by tally is trusted. */
const CONFIRMATIONS = 300;

/** The multiplier of the hash FNV. */
const HASH_PRIME = 0x01000193;

/** A *cast* is a choice of traitors and inputs. This is one with what all its trials share. */
export interface PreparedCast {
  readonly cast: Cast;
  readonly loyal: readonly number[];
  /** By node, the id of its state before round 0. */
  readonly firstStates: readonly number[];
  /** A hash of `firstStates`. */
  readonly hash: number;
  /** The sum of the hashes of the loyal nodes' inputs, which is the same in any order. */
  readonly inputTally: number;
}

export function prepareCast(model: Lockstep, cast: Cast): PreparedCast {
  const loyal = model.arena.nodes.filter((node) => !cast.traitors.includes(node));
  const firstStates = model.listFirstStates(cast);
  const inputTally = loyal.reduce((sum, node) => (sum + model.hashInput(cast.inputs[node])) | 0, 0);
  return { cast, loyal, firstStates, hash: firstStates.reduce(mix, 0), inputTally };
}

export class VerdictCache {
  /** How often the properties have been evaluated. */
  misses = 0;
  private readonly model: Lockstep;
  private readonly byNode = new PairTable();
  private readonly byTally = new PairTable();
  /** Until `byTally` is trusted. Infinity if it never will be. */
  private confirmationsLeft = CONFIRMATIONS;
  /** Whether a property has read the state of a node, and not only its decisions. */
  private readsStates = false;

  constructor(model: Lockstep) {
    this.model = model;
  }

  /**
   * Returns the verdict of a trial.
   *
   * @param criterion the properties that define success and safety
   * @param states has the model's id of each loyal node's last state at `offset + node`
   */
  find(criterion: Criterion, prepared: PreparedCast, states: Int32Array, offset: number): Verdict {
    const { loyal, inputTally } = prepared;
    const { decisionHashes } = this.model;
    // `endHash` depends on the order of the nodes, and `endTally` does not. `| 0` makes a sum overflow like a 32-bit integer.
    let endHash = 0;
    let endTally = 0;
    for (let i = 0; i < loyal.length; i++) {
      const state = states[offset + (loyal[i] as number)] as number;
      const nodeHash = this.readsStates ? mix(state, 0) : (decisionHashes[state] as number);
      endHash = (Math.imul(endHash, HASH_PRIME) + nodeHash) | 0;
      endTally = (endTally + nodeHash) | 0;
    }

    const predicted = this.byTally.get(inputTally, endTally);
    if (predicted !== NO_VERDICT && this.confirmationsLeft <= 0) return predicted;
    const known = this.byNode.get(prepared.hash, endHash);
    if (known !== NO_VERDICT) return known;

    const hasHashedStates = this.readsStates;
    const verdict = this.judge(criterion, prepared, states, offset);
    // If a property has just read a state for the first time, `endHash` covers too little to be this verdict's key.
    if (hasHashedStates === this.readsStates) this.byNode.add(prepared.hash, endHash, verdict);

    if (predicted === NO_VERDICT) this.byTally.add(inputTally, endTally, verdict);
    else if (predicted === verdict) this.confirmationsLeft--;
    else this.confirmationsLeft = Infinity;
    if (this.readsStates) this.confirmationsLeft = Infinity;
    return verdict;
  }

  /** Evaluates the properties. */
  private judge(criterion: Criterion, prepared: PreparedCast, states: Int32Array, offset: number): Verdict {
    const { cast, firstStates } = prepared;
    const nodes = firstStates.map((firstState, node): NodeEnd => {
      // A traitor does not run the protocol, so it stays in its first state.
      const id = cast.traitors.includes(node) ? firstState : (states[offset + node] as number);
      const { end } = (this.model.states[id] as NodeState).local;
      return this.readsStates ? end : this.watchForStateReads(end);
    });
    const system = this.model.arena.buildSystem(cast);
    const { success, unsafe } = judgeEnd(criterion, system, markStoppedNodes(system, { nodes }));
    this.misses++;
    return JUDGED | (success ? SUCCESS : 0) | (unsafe ? UNSAFE : 0);
  }

  /** Returns a view of a node that sets `readsStates` when its `state` is read. */
  private watchForStateReads(end: NodeEnd): NodeEnd {
    const get = (target: NodeEnd, key: keyof NodeEnd): unknown => {
      this.readsStates ||= key === 'state';
      return target[key];
    };
    return new Proxy(end, { get });
  }
}
