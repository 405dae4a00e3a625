import { explore } from '../../engines/explore/explore.js';
import type { Run } from '../../engines/simulate/run.js';
import type { ExploreFaults } from '../../engines/state-space/fault-rules.js';
import { consistency, decides, termination } from '../../engines/state-space/properties.js';
import { type AnyRole, checkRole } from '../../model/role.js';
import { system } from '../../model/system.js';
import type { Bit } from '../../protocols/consensus/candidates.js';
import { checkInteger, checkOptionNames } from '../../util/argument-checks.js';
import { drain } from '../../util/drain.js';
import { ArgumentError } from '../../util/errors.js';

/** What is asked of consensus on a bit. */
export const claims = ['consistency', 'non-triviality', 'termination'] as const;
export type Claim = (typeof claims)[number];

/** What may go wrong in a run. */
export const faults = ['no fault', 'one loss', 'one crash'] as const;
export type Fault = (typeof faults)[number];

const ALLOWED: { readonly [fault in Fault]: ExploreFaults } = {
  'no fault': {},
  'one loss': { lose: 1 },
  'one crash': { crash: 1 },
};

/** Whether a claim is true of a candidate, whatever its nodes have for bits, in whatever order things happen. */
export interface Judgement {
  readonly candidate: string;
  readonly claim: Claim;
  readonly fault: Fault;
  /** 'open' where there were too many states to visit them all. */
  readonly verdict: 'holds' | 'violated' | 'open';
  /** A shortest run against it, and the bits that its nodes have. None against non-triviality: what never happens has no run. */
  readonly run: Run | null;
  readonly bits: readonly Bit[] | null;
}

export interface JudgeOptions {
  /** How many nodes, 2 to 5. Default 3. */
  readonly nodes?: number;
  /** How many states are visited for each candidate, at most. Default 100,000; then what is left is open. */
  readonly states?: number;
}

/**
 * Judges candidates for consensus on a bit by the definitions of the slide "Fault Tolerance": each candidate by each
 * claim, while nothing goes wrong, one message is lost, or one node crashes. It looks at every row of bits that the
 * nodes may have, and at every order in which things can happen, each after any time.
 *
 * Consistency: no two values are decided. Non-triviality: 0 is decided in some run, and 1 in some run, maybe with other
 * bits. Termination: in every run each node decides, or crashes.
 *
 * Source: partial correctness in M. J. Fischer, N. A. Lynch and M. S. Paterson, "Impossibility of distributed consensus
 * with one faulty process", Journal of the ACM 32 (1985), section 2.
 *
 * @param candidates roles by name, each for all nodes; a node's bit is its input
 * @param options `nodes`: 2 to 5; `states`: where it stops
 * @returns for each candidate nine judgements
 * @throws ArgumentError for what is no role, or an option out of range
 * @throws ProtocolError where a handler breaks a rule
 * @example
 * const [first] = judge({ 'own bit': ownBit });
 * [first.claim, first.fault, first.verdict]   // ['consistency', 'no fault', 'violated']
 * first.bits                                  // [1, 0, 0]
 */
export function judge(
  candidates: { readonly [name: string]: AnyRole },
  options: JudgeOptions = {},
): Judgement[] {
  return drain(judgeSteps(candidates, options));
}

/**
 * {@link judge} in pieces, for `withProgress`.
 *
 * @throws as {@link judge}, at the first step
 * @example
 * judgeSteps({ 'always 0': alwaysZero }).next().value   // { done: 1, of: 24 }
 */
export function* judgeSteps(
  candidates: { readonly [name: string]: AnyRole },
  options: JudgeOptions = {},
): Generator<{ readonly done: number; readonly of: number }, Judgement[], void> {
  checkOptionNames('judge', options, ['nodes', 'states']);
  const nodes = checkInteger('nodes of judge', options.nodes ?? 3, 2, 5);
  const states = checkInteger('states of judge', options.states ?? 100_000, 1);
  const names = namesOf(candidates);
  const rows = rowsOfBits(nodes);
  const of = names.length * faults.length * rows.length;
  const judgements: Judgement[] = [];
  let done = 0;
  for (const candidate of names) {
    let left = states;
    for (const fault of faults) {
      const found: Found[] = [];
      for (const bits of rows) {
        const one = lookedAt(candidates[candidate] as AnyRole, bits, fault, Math.max(1, left));
        found.push(one);
        left -= one.states;
        done++;
        yield { done, of };
      }
      judgements.push(...claims.map((claim) => ({ candidate, claim, fault, ...verdictOn(claim, found) })));
    }
  }
  return judgements;
}

function namesOf(candidates: unknown): string[] {
  const names = Object.keys(candidates ?? {});
  checkOptionNames('judge', candidates, names);
  if (names.length === 0) {
    throw new ArgumentError(
      "judge takes candidates by name, such as { 'always 0': alwaysZero }, but there are none.",
    );
  }
  for (const name of names)
    checkRole(`The candidate '${name}'`, (candidates as { [name: string]: unknown })[name]);
  return names;
}

/** All bits that so many nodes can have: 000, 100, 010, 110, … */
const rowsOfBits = (nodes: number): Bit[][] =>
  Array.from({ length: 2 ** nodes }, (_, row) =>
    Array.from({ length: nodes }, (_, node) => ((row >> node) & 1) as Bit),
  );

const PROPERTIES = [consistency, decides(0), decides(1), termination];

/** What `explore` says of a candidate whose nodes have these bits. */
interface Found {
  readonly bits: readonly Bit[];
  readonly states: number;
  readonly verdicts: ReturnType<typeof explore>['properties'];
}

function lookedAt(role: AnyRole, bits: readonly Bit[], fault: Fault, most: number): Found {
  const some = system({ name: 'candidate', nodes: bits.length, role, inputs: bits });
  const { states, properties } = explore(some, {
    properties: PROPERTIES,
    faults: ALLOWED[fault],
    limits: { states: most },
  });
  return { bits, states, verdicts: properties };
}

function verdictOn(claim: Claim, found: readonly Found[]): Pick<Judgement, 'verdict' | 'run' | 'bits'> {
  const nothingShown = { run: null, bits: null };
  const allOf = (name: string) =>
    found.map(({ bits, verdicts }) => {
      const { verdict, steps, run } = verdicts.find((one) => one.name === name) as Found['verdicts'][number];
      return { bits, verdict, steps: steps ?? 0, run };
    });
  if (claim === 'non-triviality') {
    // It is about all rows of bits together: each bit has to come out somewhere.
    const bits = [decides(0), decides(1)].map(({ name }) => allOf(name).map(({ verdict }) => verdict));
    if (bits.every((verdicts) => verdicts.includes('found'))) return { verdict: 'holds', ...nothingShown };
    const isOpen = bits.some((verdicts) => !verdicts.includes('found') && verdicts.includes('open'));
    return { verdict: isOpen ? 'open' : 'violated', ...nothingShown };
  }
  const all = allOf(claim);
  const [shortest] = all.filter(({ verdict }) => verdict === 'violated').sort((a, b) => a.steps - b.steps);
  if (shortest !== undefined) return { verdict: 'violated', run: shortest.run, bits: shortest.bits };
  return { verdict: all.some(({ verdict }) => verdict === 'open') ? 'open' : 'holds', ...nothingShown };
}
