import type { Violation } from '../refutation.js';
import type { Cause, Configuration, Configurations } from './configurations.js';
import { findViolation } from './safety-conditions.js';

/** A schedule that is easy to follow: one node takes no steps, and what concerns another one comes first. */
interface Habit {
  readonly silent: number | null;
  readonly first: number;
}

/** Ways on from a configuration. */
export interface DecisionPaths {
  /** Events after which 0 is decided, and after which 1 is; null where none were found, which proves nothing. */
  readonly to: readonly [readonly number[] | null, readonly number[] | null];
  /** On the way, something was found that breaks a condition: with a node that has taken no steps, if need be. */
  readonly violation:
    | (Violation & { readonly events: readonly number[]; readonly crashed: number | null })
    | null;
}

/** A way with more events is given up. Who was silent for long has a lot to read first, and to answer. */
const maxPathLength = (nodes: number, due: number): number => 50 * nodes + 3 * due;

/**
 * Looks for ways to both decisions. The habits that led to one are tried first the next time, since the next configuration is much
 * like the last.
 */
export class DecisionSearch {
  readonly all: Configurations;
  /** From the first configuration. */
  readonly first: DecisionPaths;
  private habits: readonly Habit[];

  constructor(all: Configurations) {
    this.all = all;
    const nodes = [...all.system.inputs.keys()];
    this.habits = [null, ...nodes].flatMap((silent) =>
      nodes.filter((first) => first !== silent).map((first) => ({ silent, first })),
    );
    this.first = this.from(all.space.initial());
  }

  /** @param wanted the decision to look for. Default: both */
  from(start: Configuration, wanted?: 0 | 1): DecisionPaths {
    const to: [readonly number[] | null, readonly number[] | null] = [null, null];
    const longest = maxPathLength(start.locals.length, this.all.due(start).length);
    for (const habit of this.habits) {
      const { events, end, decided } = this.follow(habit, start, longest);
      const violation = findViolation(this.all, end);
      if (violation !== null) return { to, violation: { ...violation, events, crashed: null } };
      if (decided === undefined) {
        if (events.length === longest) continue;
        const { silent } = habit;
        const who = silent === null ? 'Nobody has crashed' : `Only node ${silent} has crashed`;
        const why = `${who}, no message and no timer is left, and no node has decided.`;
        return { to, violation: { condition: 'termination', why, events, crashed: silent } };
      }
      if (to[decided] !== null) continue;
      to[decided] = events;
      this.habits = [habit, ...this.habits.filter((one) => one !== habit)];
      if (decided === wanted || to[1 - decided] !== null) break;
    }
    return { to, violation: null };
  }

  /** Until somebody decides, or nothing is left to happen. */
  private follow({ silent, first }: Habit, start: Configuration, longest: number) {
    const { all } = this;
    const events: number[] = [];
    let end = start;
    // Timers run out only where nothing else can happen: so the way is short.
    const rank = (node: number, cause: Cause): number =>
      node === silent ? Infinity : (cause === 'timer' ? 2 : 0) + (node === first || cause === first ? 0 : 1);
    for (;;) {
      const decider = end.locals.findIndex((_, node) => all.decisions(end, node).length > 0);
      const decided = (decider < 0 ? undefined : all.decisions(end, decider)[0]) as 0 | 1 | undefined;
      if (decided !== undefined || events.length === longest) return { events, end, decided };
      const next = all.pickEvent(end, rank);
      if (next === undefined) return { events, end, decided };
      events.push(next);
      end = all.after(end, next);
    }
  }
}
