/*
 * Spot-checks that a user's *predicate*, which is a property or the constraint `within`, is a pure function of the
 * state. `explore` and `fuzz` search with a wrapper that records some of its calls, and repeat those afterwards.
 *
 * Comparing answers is not enough: a predicate that has latched onto "true" repeats it for ever. But a pure function
 * also reads the same fields of the same state each time. For example, `({ nodes }) => (seen ||= nodes[0].crashed)`
 * reads `crashed` at first, and no longer does once the outer variable `seen` is true.
 *
 * The records also tell `vacuity.ts` and fuzz's `caveats.ts` whether a predicate was ever true, and what it has read.
 */
import type { End, System } from '../../../model/system.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import { runMuted } from '../../../util/side-effects/mute-console.js';
import { formatList } from '../../../util/text/format-text.js';
import { describePredicate, type Predicate } from '../../properties/properties.js';
import { findOuterState } from './source-analysis.js';

/** A property or a constraint behaved differently on the same state. */
export class ImpurePredicateError extends ArgumentError {}

/** A call that is repeated after the search. */
interface Probe {
  readonly at: End;
  readonly system: System;
  readonly answer: boolean;
  /** The fields that the predicate read, in order, and its answer to that traced call. */
  readonly reads: string;
}

/** The first calls are all probed; after them, the gaps grow by a factor. */
const FIRST_PROBES = 16;
const GROWTH = 1.5;

const ADVICE =
  'It must be a pure function of the state, because explore visits the states of many runs in turn. Keep ' +
  "the history in a node's state instead.";

export class PurityMonitor<Given extends Predicate = Predicate> {
  readonly predicate: Given;
  /** The wrapper that the search evaluates in place of the predicate. */
  readonly monitored: Given;
  wasTrue = false;
  private wasFalse = false;
  private readonly probes: Probe[] = [];
  private calls = 0;
  private nextProbe = 0;

  constructor(predicate: Given) {
    this.predicate = predicate;
    this.monitored = { ...predicate, holds: (at: End, system: System) => this.ask(at, system) };
  }

  /** The call on the initial state. */
  get first(): Probe | undefined {
    return this.probes[0];
  }

  /** Whether the predicate was seen to read a node's decision. */
  get readsDecisions(): boolean {
    return this.probes.some(({ reads }) => /\.(decided|decisions)\b/.test(reads));
  }

  /** @throws ArgumentError if the predicate no longer behaves as it did during the search */
  verify(): void {
    for (const { at, system, answer, reads } of this.probes) {
      if (
        this.repeat({ nodes: at.nodes.slice() }, system) === answer &&
        this.traceReads(at, system) === reads
      )
        continue;
      throw new ImpurePredicateError(
        `${describePredicate(this.predicate)} keeps state between calls or uses random numbers: it behaved differently when ` +
          `called again on the same state. ${ADVICE}`,
      );
    }
  }

  /** A warning if the source shows state that the probes may have missed; else null. */
  findWarning(): string | null {
    const variables = findOuterState(String(this.predicate.holds)).map((name) => `'${name}'`);
    if (variables.length === 0) return null;
    return `${describePredicate(this.predicate)} keeps state between calls, in ${formatList(variables)}. ${ADVICE} Declare temporary variables inside the function.`;
  }

  private ask(at: End, system: System): boolean {
    const { holds } = this.predicate;
    const isDue = this.calls++ >= this.nextProbe;
    // The predicate may sort or shorten the array that it is given.
    const nodes = at.nodes.slice();
    const answer = holds(at, system);
    // The first call with either answer may settle the verdict.
    if (typeof answer === 'boolean' && (isDue || !(answer ? this.wasTrue : this.wasFalse))) {
      this.probes.push({ at: { nodes }, system, answer, reads: this.traceReads({ nodes }, system) });
      this.nextProbe = this.calls < FIRST_PROBES ? 0 : this.calls * GROWTH;
      this.wasTrue ||= answer;
      this.wasFalse ||= !answer;
    }
    return answer;
  }

  /** Always follows a call on the same state, so a predicate that merely caches its answers takes the same path each time. */
  private traceReads({ nodes }: End, system: System): string {
    const reads: string[] = [];
    // Getters rather than a Proxy, which structuredClone would reject.
    const watch = <Fields extends object>(fields: Fields, label: number | string): Fields => {
      const watched = {} as Fields;
      for (const [key, value] of Object.entries(fields)) {
        const get = (): unknown => {
          reads.push(`${label}.${key}`);
          return value;
        };
        Object.defineProperty(watched, key, { get, enumerable: true });
      }
      return watched;
    };
    const answer = this.repeat(watch({ nodes: nodes.map(watch) }, 'end'), system);
    return `${reads.join()}: ${answer}`;
  }

  /** Calls the predicate without letting it print; undefined if it throws. */
  private repeat(at: End, system: System): boolean | undefined {
    const { holds } = this.predicate;
    try {
      return runMuted(() => holds(at, system));
    } catch {
      return undefined;
    }
  }
}
