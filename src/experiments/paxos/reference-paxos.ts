import { findOriginal } from '../../engines/built-ins/changed-copies.js';
import { decisionsIn } from '../../engines/properties/properties.js';
import type { End, System } from '../../model/system.js';
import {
  type Mutant,
  mutants,
  referenceAcceptor,
  referenceLeader,
} from '../../protocols/paxos/reference-paxos.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { experiment, LOSS } from '../define-experiment.js';
import { REFERENCE_PAXOS } from '../specifications.js';
import { replyProbability } from './paxos.js';

const NAME = 'reference-paxos';

/** `success`: some leader has Accepts from a quorum. `consistency`: no two different values were decided. */
const outcomes = {
  success: (end: End) => decisionsIn(end).length > 0,
  consistency: (end: End) => decisionsIn(end).length < 2,
};

/** Returns the probability that a quorum of acceptors replies. */
function quorumProbability(acceptors: number, mutant: Mutant, loss: number): number {
  const quorum = mutant === 'half-quorum' ? Math.ceil(acceptors / 2) : Math.floor(acceptors / 2) + 1;
  return replyProbability(quorum, acceptors, loss);
}

/**
 * The reference model of Paxos (slide "Paxos Algorithm"): L leaders (nodes 0 to L − 1) with one round each, and N
 * acceptors. It is meant for `explore` and for comparison with other model checkers. A `mutant` breaks one of its
 * rules. Unless you give their numbers, a mutant gets enough leaders and acceptors to do harm.
 *
 * With one leader, `success` has probability S², where S = P(Binomial(N, q²) > N/2) and q = 1 − loss (≥ for
 * `half-quorum`). With several leaders it depends on their race and has no closed form, but `consistency` is guaranteed
 * unless a rule is broken.
 *
 * @throws ArgumentError if `leaders` is outside 1 to 10, `acceptors` is outside 1 to 100, `loss` is outside 0 to 1, or
 *   the mutant is unknown
 * @example
 * referencePaxos({ leaders: 2, acceptors: 3 }).nodes                         // 5
 * referencePaxos({ leaders: 1, acceptors: 3, loss: 0.5 }).exact.success      // 0.0244140625
 * run(referencePaxos({ leaders: 2, loss: 0 })).outcomes                      // { success: true, consistency: true }
 */
export const referencePaxos = experiment({
  name: NAME,
  about: 'several leaders in one round of Paxos each, and acceptors; a mutant breaks a rule of it',
  slide: 'Paxos Algorithm',
  specification: REFERENCE_PAXOS,
  parameters: {
    leaders: {
      kind: 'whole',
      least: 1,
      most: 10,
      default: 2,
      about: 'leaders, each with a round of its own',
    },
    acceptors: { kind: 'whole', least: 1, most: 100, default: 3, about: 'acceptors' },
    mutant: { kind: 'word', choices: mutants, default: 'none', about: 'the rule that is broken' },
    loss: LOSS,
  },
  system: ({ leaders, acceptors, mutant, loss }, delay) => {
    const leader = referenceLeader(leaders, mutant);
    const acceptor = referenceAcceptor(mutant);
    return {
      nodes: leaders + acceptors,
      role: (id: number) => (id < leaders ? leader : acceptor),
      // Each leader proposes its id + 1. Acceptors propose nothing.
      inputs: Array.from({ length: leaders + acceptors }, (_, id) => (id < leaders ? id + 1 : null)),
      network: { loss, delay },
      outcomes,
      // Acceptors are interchangeable.
      symmetry: acceptors > 1 ? [Array.from({ length: acceptors }, (_, i) => leaders + i)] : [],
    };
  },
  exact: ({ leaders, acceptors, mutant, loss }): { success?: number; consistency?: number } => {
    if (leaders === 1) return { success: quorumProbability(acceptors, mutant, loss) ** 2, consistency: 1 };
    // No node crashes here, so `forget-promise` has no effect.
    return mutant === 'none' || mutant === 'forget-promise' ? { consistency: 1 } : {};
  },
  unproven: ({ leaders, acceptors, mutant }) => {
    const isHarmless =
      mutant === 'none' ||
      leaders === 1 ||
      // Half of an odd number is rounded up to a majority.
      (mutant === 'half-quorum' && acceptors % 2 === 1) ||
      // The Lasts can only conflict if two earlier rounds reached different parts of a quorum.
      (mutant === 'first-last' && (leaders < 3 || acceptors < 3));
    return isHarmless ? null : { range: "mutant 'none'", expected: { consistency: true } };
  },
});

/** Fault options for `explore`: which nodes may crash, how many at most, and how many may recover. */
export interface ReferenceFaults {
  readonly crash?: { readonly nodes: readonly number[]; readonly atMost: number };
  readonly recover?: number;
}

/**
 * Returns the faults to explore a reference model with. For the mutant `forget-promise`, one acceptor may crash and
 * recover once. The other mutants need no faults.
 *
 * @param system a system created by `referencePaxos`
 * @throws ArgumentError for any other system
 * @example
 * referencePaxosFaults(referencePaxos({ mutant: 'half-quorum' }))      // {}
 * referencePaxosFaults(referencePaxos({ mutant: 'forget-promise' }))   // { crash: { nodes: [2, 3, 4], atMost: 1 }, recover: 1 }
 */
export function referencePaxosFaults(system: System): ReferenceFaults {
  const { name, nodes, parameters } = (findOriginal(system ?? {}) ?? system ?? {}) as Partial<System>;
  if (name !== NAME || nodes === undefined || parameters === undefined) {
    throw new ArgumentError(
      `referencePaxosFaults takes a system created by referencePaxos, but was given ${formatValue(name ?? system)}.`,
    );
  }
  if (parameters.mutant !== 'forget-promise') return {};
  const leaders = parameters.leaders as number;
  const acceptors = Array.from({ length: nodes - leaders }, (_, i) => leaders + i);
  return { crash: { nodes: acceptors, atMost: 1 }, recover: 1 };
}
