import { decisionsIn } from '../../engines/properties/properties.js';
import type { Delay } from '../../model/network.js';
import type { End } from '../../model/system.js';
import {
  alwaysZero,
  type Bit,
  leaderDecides,
  majorityByDeadline,
  ownBit,
  waitForAll,
} from '../../protocols/consensus/naive-protocols.js';
import { haveDecided } from '../correct-nodes.js';
import { CRASHED, experiment, LOSS } from '../define-experiment.js';
import { checkNodeCount, requireDelayBound } from '../parameter-checks.js';
import { CANDIDATES } from '../specifications.js';

const NAME = 'candidates';

const ROLES = {
  'always-zero': () => alwaysZero,
  'own-bit': () => ownBit,
  'wait-for-all': () => waitForAll,
  // By this deadline, every vote that was not lost has arrived.
  'majority-by-deadline': (delay: Delay) =>
    majorityByDeadline(requireDelayBound(delay, `${NAME} (majority-by-deadline)`) + 1),
  'leader-decides': () => leaderDecides,
};
const choices = Object.keys(ROLES) as readonly (keyof typeof ROLES)[];

const listInputs = (nodes: number): Bit[] => Array.from({ length: nodes }, (_, id) => (id % 2) as Bit);

/** No two values are decided; and every node that is up has decided. */
const outcomes = {
  consistent: (end: End) => decisionsIn(end).length < 2,
  terminated: haveDecided,
};

/**
 * Naive protocols for binary consensus under message loss and initial crashes (slide "Fault Tolerance"). Node i has the
 * bit i mod 2, and the first k = `crashed` of the n nodes are down. With q = 1 − loss:
 *
 * - `always-zero` is always `consistent` and `terminated`.
 * - `own-bit` is always `terminated`, but `consistent` only if fewer than two nodes are up.
 * - `wait-for-all` and `leader-decides` are always `consistent`. With all nodes up, they are `terminated` if every
 *   message arrives, with probability q^(n(n − 1)) and q^(n − 1). With k > 0 nobody decides, so they are `terminated`
 *   only if all nodes are down.
 * - `majority-by-deadline` is always `terminated`. Each live node hears each other one independently with probability
 *   q. If a node decides 1 with probability s, then P(`consistent`) is the product of all s plus the product of all 1 −
 *   s. With Z other nodes holding 0 and O holding 1, s is P(1 + Bin(O, q) > Bin(Z, q)) for a node with a 1, and
 *   P(Bin(O, q) > 1 + Bin(Z, q)) for a node with a 0.
 *
 * @throws ArgumentError if a parameter is out of range, `crashed` exceeds `nodes`, or `majority-by-deadline` gets an
 *   unbounded delay
 * @example
 * candidates({ candidate: 'wait-for-all', nodes: 3, loss: 0.5 }).exact            // { consistent: 1, terminated: 0.015625 }
 * const vote = candidates({ candidate: 'majority-by-deadline', nodes: 3, loss: 0.5 });
 * vote.exact                                                                      // { consistent: 0.75, terminated: 1 }
 * sample(vote).consistent.rate                                                    // about 0.75
 */
export const candidates = experiment({
  name: NAME,
  about: 'small candidates for consensus on a bit: do they agree, and does everyone decide?',
  slide: 'Fault Tolerance',
  specification: CANDIDATES,
  parameters: {
    candidate: { kind: 'word', choices, default: 'wait-for-all', about: 'how the nodes decide' },
    nodes: {
      kind: 'whole',
      least: 1,
      most: 100,
      default: 3,
      about: 'nodes; those with odd ids have the bit 1',
    },
    loss: LOSS,
    crashed: CRASHED,
  },
  system: ({ candidate, nodes, loss, crashed }, delay) => {
    checkNodeCount(`crashed of ${NAME}`, crashed, nodes);
    return {
      nodes,
      role: ROLES[candidate](delay),
      inputs: listInputs(nodes),
      network: { loss, delay },
      faults: { crash: Array.from({ length: crashed }, (_, node) => ({ node, at: 0 })) },
      outcomes,
    };
  },
  exact: ({ candidate, nodes, loss, crashed }) => {
    const up = listInputs(nodes).slice(crashed);
    const ifAllArrive = (messages: number): number =>
      crashed > 0 ? Number(up.length === 0) : (1 - loss) ** messages;
    switch (candidate) {
      case 'always-zero':
        return { consistent: 1, terminated: 1 };
      case 'own-bit':
        return { consistent: Number(up.length < 2), terminated: 1 };
      case 'wait-for-all':
        return { consistent: 1, terminated: ifAllArrive(nodes * (nodes - 1)) };
      case 'majority-by-deadline':
        return { consistent: agreementProbability(up, 1 - loss), terminated: 1 };
      case 'leader-decides':
        return { consistent: 1, terminated: ifAllArrive(nodes - 1) };
    }
  },
  unproven: ({ candidate, nodes, loss, crashed }) => {
    if (candidate === 'always-zero')
      return { range: 'none: it is not consensus', expected: { consistent: true, terminated: true } };
    const waits = candidate === 'wait-for-all' || candidate === 'leader-decides';
    const terminatesVacuously = waits && crashed === nodes && nodes > 1;
    if (!terminatesVacuously && (nodes - crashed < 2 || (loss === 0 && crashed === 0))) return null;
    return { range: 'no loss, no crash', expected: waits ? { terminated: true } : { consistent: true } };
  },
});

/**
 * Returns the probability that all nodes decide the same, when each takes the majority of its own bit and the votes it
 * receives.
 */
function agreementProbability(bits: readonly Bit[], delivery: number): number {
  if (bits.length === 0) return 1;
  const chanceOfOne = ([0, 1] as const).map((own) => {
    const others = bits.toSpliced(bits.indexOf(own), 1);
    return bits.includes(own) ? probabilityOfOne(own, others, delivery) : 0;
  });
  const product = (chance: (one: number) => number): number =>
    bits.reduce<number>((all, bit) => all * chance(chanceOfOne[bit] as number), 1);
  return product((one) => one) + product((one) => 1 - one);
}

/** Returns the probability that a node counts more ones than zeros, including its own bit. */
function probabilityOfOne(own: Bit, others: readonly Bit[], delivery: number): number {
  // The distribution of ones minus zeros.
  let leads = new Map([[own === 1 ? 1 : -1, 1]]);
  for (const bit of others) {
    const next = new Map<number, number>();
    const add = (lead: number, chance: number) => next.set(lead, (next.get(lead) ?? 0) + chance);
    for (const [lead, chance] of leads) {
      add(lead, chance * (1 - delivery));
      add(lead + (bit === 1 ? 1 : -1), chance * delivery);
    }
    leads = next;
  }
  return [...leads].reduce((sum, [lead, chance]) => (lead > 0 ? sum + chance : sum), 0);
}
