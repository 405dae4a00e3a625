import { bivalence } from '../../adversaries/bivalence.js';
import { covering } from '../../adversaries/covering.js';
import { lastMessage, neverAttacks } from '../../adversaries/last-message.js';
import { createRefutation, type Refutation, type Roles } from '../../adversaries/refutation.js';
import { fuzz } from '../../engines/fuzz/fuzz.js';
import { consistency, decisionsIn } from '../../engines/properties/properties.js';
import { type Run, run } from '../../engines/simulate/run.js';
import { exponential } from '../../model/network.js';
import { checkRole } from '../../model/role.js';
import { system } from '../../model/system.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { assignment } from '../authoring/assignment.js';
import type { Assignment } from '../authoring/definition.js';
import { verify } from '../authoring/verify.js';
import { AnswerError, type Feedback, type Finding } from './feedback.js';

/** An impossibility theorem, and the adversary that applies it to a protocol. */
interface Challenge {
  readonly names: readonly string[];
  readonly refute: (protocol: Roles) => Refutation & {
    /** Whether the protocol makes a common mistake. */
    readonly isKnown?: boolean;
  };
}

const challenges: { readonly [theorem in 'last-message' | 'bivalence' | 'covering']: Challenge } = {
  'last-message': {
    names: ['A', 'B'],
    refute: (plan) => {
      const found = lastMessage(plan);
      // The diagram calls the generals A and B.
      const why = found.why.replace(/(?<=[Gg]eneral )[01]\b/g, (node) => (node === '0' ? 'A' : 'B'));
      return { ...found, why, isKnown: neverAttacks(found) };
    },
  },
  bivalence: {
    names: ['A', 'B', 'C'],
    refute: (protocol) => {
      // Long enough to show that the run never decides, and short enough to draw.
      const found = bivalence(protocol, { nodes: 3, steps: 24 });
      return found.assumption === 'deterministic' ? testRandomized(protocol, found) : found;
    },
  },
  covering: {
    names: ['A', 'B', 'C'],
    refute: (protocol) => covering(protocol, { nodes: 3, traitors: 1 }),
  },
};

/** The number of runs for each combination of inputs and crashed node. */
const TRIALS = 10;
/** About fifty rounds of Ben-Or's protocol. */
const MAX_EVENTS = 1000;
const FUZZ_STEPS = 3000;
const MIXED_INPUTS = [
  [0, 1, 1],
  [1, 0, 0],
];

/**
 * Samples runs of a randomized protocol, to which the theorem does not apply.
 *
 * @param outside the adversary's result, which stands if every run decides without a violation
 */
function testRandomized(protocol: Roles, outside: Refutation): Refutation {
  let runs = 0;
  let undecided = 0;
  for (const inputs of [[0, 0, 0], [1, 1, 1], ...MIXED_INPUTS]) {
    for (const down of [null, 0, 1, 2]) {
      const faults = { crash: down === null ? [] : [{ node: down, at: 0 }] };
      const network = { delay: exponential(1) };
      const three = system({ name: 'protocol', nodes: 3, role: protocol, inputs, network, faults });
      for (let trial = 0; trial < TRIALS; trial++) {
        const one = run(three, { trial, limits: { events: MAX_EVENTS } });
        const broken = findViolation(one, inputs);
        if (broken !== null)
          return createRefutation({ verdict: 'defeated', ...broken, steps: trial + 1, run: one });
        runs += 1;
        if (findWaiting(one) >= 0) undecided += 1;
      }
    }
  }
  const disagreement = fuzzAgreement(protocol);
  if (disagreement !== null) return disagreement;
  if (undecided > 0) {
    const why = `It tosses a coin, and ${undecided} of ${runs} random runs are still undecided after ${MAX_EVENTS.toLocaleString('en')} events.`;
    return createRefutation({ verdict: 'open', why, steps: runs });
  }
  const sampled = `No violation occurred in ${runs} random runs of three nodes, with at most one down from the start, or in a short search for disagreement. These tests miss bugs that need a rare schedule, a later crash or more nodes.`;
  return { ...outside, why: `${outside.why} ${sampled}` };
}

/** Searches schedules that random delays rarely produce. Returns a violation of agreement, or null. */
function fuzzAgreement(protocol: Roles): Refutation | null {
  for (const inputs of MIXED_INPUTS) {
    const { run: failed } = verify(system({ name: 'protocol', nodes: 3, role: protocol, inputs }), {
      engine: fuzz,
      properties: [consistency],
      faults: {},
      limits: { steps: FUZZ_STEPS },
    });
    const broken = failed && findViolation(failed, inputs);
    if (broken)
      return createRefutation({ verdict: 'defeated', ...broken, steps: failed.events.length, run: failed });
  }
  return null;
}

const findWaiting = ({ end }: Run): number =>
  end.nodes.findIndex(({ crashed, decided }) => !crashed && decided === undefined);

function findViolation(one: Run, inputs: readonly number[]): Pick<Refutation, 'condition' | 'why'> | null {
  const [first, second] = decisionsIn(one.end);
  if (second !== undefined) {
    const why = `It tosses a coin, but it can decide two values: ${formatValue(first)} and ${formatValue(second)}.`;
    return { condition: 'agreement', why };
  }
  if (first !== undefined && !inputs.includes(first as number)) {
    return {
      condition: 'validity',
      why: `The inputs are ${inputs.join(', ')}, but a node decides ${formatValue(first)}.`,
    };
  }
  const waiting = findWaiting(one);
  if (waiting < 0 || !one.finished) return null;
  return {
    condition: 'termination',
    why: `It tosses a coin, but ${'ABC'[waiting]} is up and never decides.`,
  };
}

/**
 * Tries to defeat a student's protocol with an impossibility theorem. The answer is a plan for two
 * generals, an asynchronous protocol for three nodes, or a protocol for three nodes with a traitor. It is right if it
 * gives up one of the theorem's assumptions.
 */
export function survives(theorem: keyof typeof challenges, protocol: Roles): Feedback {
  return selectChallenge(theorem)(theorem, protocol);
}

type ChallengeAssignment = Assignment<unknown, [protocol: Roles]>;

/** Returns the assignment that the first argument of `check.survives` selects. */
export const selectChallenge = (theorem: unknown): ChallengeAssignment =>
  CHALLENGE_ASSIGNMENTS.get(theorem) ?? unknownTheorem;

export const CHALLENGE_ASSIGNMENTS: ReadonlyMap<unknown, ChallengeAssignment> = new Map(
  Object.entries(challenges).map(([theorem, { names, refute }]) => [
    theorem,
    assignment({
      name: 'survives',
      id: `survives-${theorem}`,
      points: 0,
      checks: (_: unknown, protocol: Roles) => {
        if (typeof protocol !== 'function') checkRole('Your protocol', protocol);
        return toFinding(refute(protocol), names);
      },
    }),
  ]),
);

const unknownTheorem: ChallengeAssignment = assignment({
  name: 'survives',
  points: 0,
  checks: (theorem: unknown, _: Roles) => {
    const names = Object.keys(challenges).join(', ');
    throw new AnswerError(`The theorem must be one of ${names}, but is ${formatValue(theorem)}.`);
  },
});

function toFinding(
  { verdict, condition, assumption, why, run, isKnown = false }: ReturnType<Challenge['refute']>,
  names: readonly string[],
): Finding {
  const evidence = { run, names };
  switch (verdict) {
    case 'defeated':
      return {
        verdict: isKnown ? 'known mistake' : 'wrong',
        message: `${why} That violates ${condition}, as the run below shows.`,
        ...evidence,
      };
    case 'undecided':
      return {
        verdict: 'wrong',
        message: `${why} The run below shows the beginning, and could continue in the same way.`,
        ...evidence,
      };
    case 'outside':
      return {
        verdict: 'right',
        message: `The theorem does not apply to your protocol. The check has not established that the protocol is correct. The theorem assumes: ${assumption}. ${why}`,
      };
    case 'open':
      return { verdict: 'not checked', message: `${why} Write a protocol that finishes in fewer steps.` };
  }
}
