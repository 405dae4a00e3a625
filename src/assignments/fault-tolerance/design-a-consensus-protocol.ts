import { run } from '../../engines/simulate/run.js';
import {
  type Claim,
  type Fault,
  type Judgement,
  judge,
} from '../../experiments/consensus/judge-candidates.js';
import { type AnyRole, checkRole } from '../../model/role.js';
import { system } from '../../model/system.js';
import { formatValue } from '../../util/argument-checks.js';
import { type Feedback, type Finding, feedback } from '../shared/feedback.js';

const YOURS = 'yours';

/**
 * 3.3: a candidate of one's own, for three nodes. It is right with eight of the nine signs that a candidate can have in
 * the matrix: all but termination with one crash, which no candidate has beside the others (Fischer, Lynch and Paterson
 * 1985). None of the five in the gallery gets so far.
 *
 * @param others what was judged before, to stand above it in the matrix
 */
export function candidate(answer: AnyRole, others: readonly Judgement[] = []): Feedback {
  return feedback('3.3', 5, () => {
    const role = checkRole('Your candidate', answer);
    const noBit = decidesNoBit(role);
    if (noBit !== null) return noBit;
    const judged = judge({ [YOURS]: role });
    return {
      ...findingOn(judged),
      judged: [...others.filter(({ candidate }) => candidate !== YOURS), ...judged],
    };
  });
}

function findingOn(judged: readonly Judgement[]): Finding {
  const of = (claim: Claim, fault: Fault) =>
    judged.find((one) => one.claim === claim && one.fault === fault) as Judgement;
  const asked = judged.filter(({ claim, fault }) => claim !== 'termination' || fault !== 'one crash');
  const broken = ORDER.find(({ claim, fault }) => of(claim, fault).verdict === 'violated');
  if (broken !== undefined) {
    return { verdict: broken.verdict, message: broken.message, ...shownBy(of(broken.claim, broken.fault)) };
  }
  if (asked.some(({ verdict }) => verdict === 'open')) {
    return {
      verdict: 'wrong',
      message:
        'It can come to too many states to look at them all. Let it send fewer messages, and only so many in any run.',
    };
  }
  return {
    verdict: 'right',
    message:
      'Eight of nine: more than any of the five candidates. No candidate can have all nine, because a node that seems to have crashed may only be slow. In this run a node waits forever.',
    ...shownBy(of('termination', 'one crash')),
  };
}

/** A run, with the bits that its nodes have for names. */
const shownBy = ({ run, bits }: Judgement): Pick<Finding, 'run' | 'names'> =>
  run === null || bits === null ? {} : { run, names: bits.map((bit, id) => `${'ABC'[id]}, bit ${bit}`) };

/** What can be wrong, the simplest first. */
const ORDER: readonly {
  readonly claim: Claim;
  readonly fault: Fault;
  readonly verdict: 'known mistake' | 'wrong';
  readonly message: string;
}[] = [
  {
    claim: 'non-triviality',
    fault: 'no fault',
    verdict: 'known mistake',
    message:
      'It gives up non-triviality: whatever bits the nodes have, 0 and 1 do not both come out. So it is no better than "always 0".',
  },
  {
    claim: 'consistency',
    fault: 'no fault',
    verdict: 'known mistake',
    message:
      'It gives up consistency, though nothing is lost and nobody crashes. A node decides before it knows what the others will decide. A message may be slow, and a timer cannot tell.',
  },
  {
    claim: 'termination',
    fault: 'no fault',
    verdict: 'wrong',
    message: 'Nothing goes wrong, and still somebody never decides. What does that node wait for?',
  },
  {
    claim: 'consistency',
    fault: 'one loss',
    verdict: 'wrong',
    message: 'One message is lost, and two values are decided. Who decides without knowing enough?',
  },
  {
    claim: 'consistency',
    fault: 'one crash',
    verdict: 'wrong',
    message: 'One node crashes, and two values are decided. Who decides without knowing enough?',
  },
  {
    claim: 'termination',
    fault: 'one loss',
    verdict: 'known mistake',
    message:
      'It gives up termination as soon as one message is lost, as "wait for all" and "leader decides" do. A message that is sent only once can be lost.',
  },
];

/** What all nodes decide by themselves has to be a bit. */
function decidesNoBit(role: AnyRole): Finding | null {
  for (const bits of [
    [0, 0, 0],
    [1, 0, 1],
    [1, 1, 1],
  ]) {
    const one = run(system({ nodes: 3, role, inputs: bits }), { mostEvents: 1000 });
    const other = one.end.nodes
      .flatMap(({ decisions }) => decisions)
      .find((value) => value !== 0 && value !== 1);
    if (other === undefined) continue;
    return {
      verdict: 'wrong shape',
      message: `A node decides ${formatValue(other)}; a decision is a bit: decide(0) or decide(1).`,
    };
  }
  return null;
}
