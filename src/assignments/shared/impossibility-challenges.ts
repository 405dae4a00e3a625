import { bivalence } from '../../adversaries/bivalence.js';
import { covering } from '../../adversaries/covering.js';
import { lastMessage, neverAttacks } from '../../adversaries/last-message.js';
import { createRefutation, type Refutation, type Roles } from '../../adversaries/refutation.js';
import { type Run, run } from '../../engines/simulate/run.js';
import { decisionsIn } from '../../engines/state-space/properties.js';
import { exponential } from '../../model/network.js';
import { checkRole } from '../../model/role.js';
import { system } from '../../model/system.js';
import { formatValue } from '../../util/argument-checks.js';
import { type Feedback, type Finding, feedback } from './feedback.js';

/** What cannot be done, and who tries it. */
interface Challenge {
  readonly assignment: string;
  readonly names: readonly string[];
  readonly refute: (protocol: Roles) => Refutation & {
    /** Whether it is a mistake that many make. */
    readonly isKnown?: boolean;
  };
}

const tried: Challenge['refute'] = (plan) => {
  const found = lastMessage(plan);
  return { ...found, isKnown: neverAttacks(found) };
};

const challenges: { readonly [theorem in 'last-message' | 'bivalence' | 'covering']: Challenge } = {
  'last-message': { assignment: '4.4', names: ['A', 'B'], refute: tried },
  bivalence: {
    assignment: '8.5',
    names: ['A', 'B', 'C'],
    refute: (protocol) => {
      // Long enough to see that it goes on, and short enough to be drawn.
      const found = bivalence(protocol, { nodes: 3, steps: 24 });
      return found.assumption === 'deterministic' ? (brokenByChance(protocol) ?? found) : found;
    },
  },
  covering: {
    assignment: '9.6',
    names: ['A', 'B', 'C'],
    refute: (protocol) => covering(protocol, { nodes: 3, traitors: 1 }),
  },
};

/** So many runs for each row of bits, and each node that is down. */
const TRIALS = 10;

/**
 * The theorem says nothing of a protocol that tosses coins, and it may be wrong all the same: a run that breaks what is asked for;
 * null where none is found.
 */
function brokenByChance(protocol: Roles): Refutation | null {
  for (const inputs of [
    [0, 0, 0],
    [1, 1, 1],
    [0, 1, 1],
    [1, 0, 0],
  ]) {
    for (const down of [null, 0, 1, 2]) {
      const faults = { crash: down === null ? [] : [{ node: down, at: 0 }] };
      const network = { delay: exponential(1) };
      const three = system({ name: 'protocol', nodes: 3, role: protocol, inputs, network, faults });
      for (let trial = 0; trial < TRIALS; trial++) {
        const one = run(three, { trial });
        const broken = brokenIn(one, inputs);
        if (broken !== null)
          return createRefutation({ verdict: 'defeated', ...broken, steps: trial + 1, run: one });
      }
    }
  }
  return null;
}

function brokenIn({ end }: Run, inputs: readonly number[]): Pick<Refutation, 'condition' | 'why'> | null {
  const [first, second] = decisionsIn(end);
  if (second !== undefined) {
    const why = `It tosses a coin, but it can decide two values: ${formatValue(first)} and ${formatValue(second)}.`;
    return { condition: 'agreement', why };
  }
  if (first !== undefined && !inputs.includes(first as number)) {
    return {
      condition: 'validity',
      why: `All nodes begin with ${inputs[0]}, and they decide ${formatValue(first)}.`,
    };
  }
  const waiting = end.nodes.findIndex(({ crashed, decided }) => !crashed && decided === undefined);
  if (waiting < 0) return null;
  return { condition: 'termination', why: `It tosses a coin, but node ${waiting} is up and never decides.` };
}

/**
 * 4.4, 8.5 and 9.6: write one that survives. The answer is a plan for two generals, a protocol for three nodes without a clock, or one
 * for three nodes with a traitor; the feedback is the run that defeats it. Right is who has seen which assumption to give up.
 */
export function survives(theorem: keyof typeof challenges, protocol: Roles): Feedback {
  const challenge = Object.hasOwn(challenges, theorem) ? challenges[theorem] : undefined;
  return feedback(challenge?.assignment ?? 'survives', 0, () => {
    if (challenge === undefined) {
      const names = Object.keys(challenges).join(', ');
      return {
        verdict: 'wrong shape',
        message: `The theorem must be one of ${names}, but is ${formatValue(theorem)}.`,
      };
    }
    if (typeof protocol !== 'function') checkRole('Your protocol', protocol);
    return findingOn(challenge.refute(protocol), challenge.names);
  });
}

function findingOn(
  { verdict, condition, assumption, why, run, isKnown = false }: ReturnType<Challenge['refute']>,
  names: readonly string[],
): Finding {
  const shows = { run, names };
  switch (verdict) {
    case 'defeated':
      return {
        verdict: isKnown ? 'known mistake' : 'wrong',
        message: `${why} That breaks ${condition}, as you see below.`,
        ...shows,
      };
    case 'undecided':
      return {
        verdict: 'wrong',
        message: `${why} Below is how it begins; it could go on like this.`,
        ...shows,
      };
    case 'outside':
      return {
        verdict: 'right',
        message: `${why} The theorem assumes: ${assumption}. Yours gives that up, and so it survives.`,
      };
    case 'open':
      return { verdict: 'wrong shape', message: `${why} Write one that comes to its end sooner.` };
  }
}
