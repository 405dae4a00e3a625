import { reportActivity } from '../../util/algorithms/drain-generator.js';
import type { Violation } from '../refutation.js';
import { type Cause, type Configuration, type Configurations, findViolation } from './configurations.js';

/**
 * A simple scheduling policy: the node `silent` takes no steps, and events that involve the node `first` have
 * priority.
 */
interface Policy {
  readonly silent: number | null;
  readonly first: number;
}

/** Continuations from a configuration. */
export interface DecisionPaths {
  /** Events that lead to deciding 0, and to deciding 1. Null if none were found, which proves nothing. */
  readonly to: readonly [readonly number[] | null, readonly number[] | null];
  /** A violation found along the way, possibly with a silent node counted as crashed. */
  readonly violation:
    | (Violation & { readonly events: readonly number[]; readonly crashed: number | null })
    | null;
}

/**
 * Searches heuristically for paths to both decisions. Policies that worked are tried first next time, since
 * successive configurations are similar.
 */
export class DecisionSearch {
  readonly all: Configurations;
  /** The paths from the initial configuration. */
  readonly first: DecisionPaths;
  private policies: readonly Policy[];

  constructor(all: Configurations) {
    this.all = all;
    const nodes = [...all.system.inputs.keys()];
    this.policies = [null, ...nodes].flatMap((silent) =>
      nodes.filter((first) => first !== silent).map((first) => ({ silent, first })),
    );
    this.first = this.from(all.space.initial());
  }

  /** @param wanted the decision to look for. Default: both */
  from(start: Configuration, wanted?: 0 | 1): DecisionPaths {
    const to: [readonly number[] | null, readonly number[] | null] = [null, null];
    // Longer paths are abandoned. A node that was silent for long has a backlog to handle first.
    const maxLength = 50 * start.locals.length + 3 * this.all.due(start).length;
    for (const policy of this.policies) {
      reportActivity();
      const { events, end, decided } = this.follow(policy, start, maxLength);
      const violation = findViolation(this.all, end);
      if (violation !== null) return { to, violation: { ...violation, events, crashed: null } };
      if (decided === undefined) {
        if (events.length === maxLength) continue;
        const { silent } = policy;
        const who = silent === null ? 'No node has crashed' : `Only node ${silent} has crashed`;
        const why = `${who}, no message and no timer is left, and no node has decided.`;
        return { to, violation: { condition: 'termination', why, events, crashed: silent } };
      }
      if (to[decided] !== null) continue;
      to[decided] = events;
      this.policies = [policy, ...this.policies.filter((one) => one !== policy)];
      if (decided === wanted || to[1 - decided] !== null) break;
    }
    return { to, violation: null };
  }

  /** Follows a policy until some node decides or nothing can happen. */
  private follow({ silent, first }: Policy, start: Configuration, maxLength: number) {
    const { all } = this;
    const events: number[] = [];
    let end = start;
    // Timers fire only when nothing else can happen, which keeps the path short.
    const rank = (node: number, cause: Cause): number =>
      node === silent ? Infinity : (cause === 'timer' ? 2 : 0) + (node === first || cause === first ? 0 : 1);
    for (;;) {
      const decider = end.locals.findIndex((_, node) => all.decisions(end, node).length > 0);
      const decided = (decider < 0 ? undefined : all.decisions(end, decider)[0]) as 0 | 1 | undefined;
      if (decided !== undefined || events.length === maxLength) return { events, end, decided };
      const next = all.pickEvent(end, rank);
      if (next === undefined) return { events, end, decided };
      events.push(next);
      end = all.after(end, next);
    }
  }
}
