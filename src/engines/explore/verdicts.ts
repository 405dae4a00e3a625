import type { System } from '../../model/system.js';
import type { Run } from '../run-record.js';
import type { FaultRules } from '../state-space/fault-rules.js';
import type { Activity } from '../state-space/handler-activity.js';
import { Behaviour } from '../state-space/local-transitions.js';
import type { Move } from '../state-space/moves.js';
import type { Property } from '../state-space/properties.js';
import { replay } from '../state-space/replay.js';
import { Search } from './breadth-first-search.js';
import type { Constraint } from './constraint.js';
import { findLasso } from './liveness.js';
import { reconstructPath } from './path-reconstruction.js';
import type { ParallelSearch } from './workers/parallel-search.js';

/** The result for a property. */
export interface Verdict<Outcome extends string = string> {
  readonly name: string;
  readonly kind: Property['kind'];
  /**
   * 'holds' and 'never' mean that every state was visited. 'holds within' and 'never within' are true of every state
   * that can be reached within the constraint (`within`, or `copies` of `limits`) and of its direct successors; nothing
   * is known of states beyond. 'open': the search was cut off.
   */
  readonly verdict: 'holds' | 'holds within' | 'violated' | 'found' | 'never' | 'never within' | 'open';
  /** How many transitions lead to the state that is shown, or to the cycle; null where no run is shown. */
  readonly steps: number | null;
  /**
   * For a violated `eventually`: how many moves at the end of the run form a cycle that can repeat for ever; 0 where
   * the run ends in a state in which no event is due. Null for all other properties.
   */
  readonly cycle: number | null;
  /** A shortest run to a state where it is violated, or found; for `eventually`, a run in which it never holds. */
  readonly run: Run<Outcome> | null;
  /** The moves of this run, for {@link replay}. */
  readonly moves: readonly Move[] | null;
}

const NOTHING_SHOWN = { steps: null, cycle: null, run: null, moves: null } as const;

/**
 * The verdicts of a search on properties of states.
 *
 * @param before the moves after which the search begins
 */
export function buildStateVerdicts<Outcome extends string>(
  system: System<Outcome>,
  properties: readonly Property[],
  search: Search | ParallelSearch,
  before: readonly Move[],
): Verdict<Outcome>[] {
  return properties.map(({ name, kind }) => {
    const found = search.found.get(name);
    if (found === undefined || !(search instanceof Search)) {
      const all = kind === 'always' ? 'holds' : 'never';
      const visited = search.outside > 0 ? (`${all} within` as const) : all;
      return { name, kind, verdict: search.complete ? visited : 'open', ...NOTHING_SHOWN };
    }
    const moves = reconstructPath(search, found.number);
    const verdict = kind === 'always' ? 'violated' : 'found';
    return {
      name,
      kind,
      verdict,
      steps: found.depth,
      cycle: null,
      run: replay(system, [...before, ...moves]),
      moves,
    };
  });
}

/** The verdict on a property of the kind `eventually`: a run that violates it has the shape of a lasso. */
export function buildLivenessVerdict<Outcome extends string>(
  system: System<Outcome>,
  rules: FaultRules,
  property: Property,
  mostStates: number,
  constraint: Constraint | undefined,
  before: readonly Move[],
  activity: Activity,
): Verdict<Outcome> {
  const { name, kind } = property;
  const found = findLasso(new Behaviour(system, activity), rules, property, mostStates, constraint);
  if (typeof found === 'string') return { name, kind, verdict: found, ...NOTHING_SHOWN };
  const { moves, cycle } = found;
  const steps = moves.length - cycle;
  return { name, kind, verdict: 'violated', steps, cycle, run: replay(system, [...before, ...moves]), moves };
}
