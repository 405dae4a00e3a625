import { everyRun } from '../../engines/simulate/enumerate-runs.js';
import type { Run } from '../../engines/simulate/run.js';
import { consistencyOutcomes } from '../../experiments/byzantine/interactive-consistency.js';
import { decide, send, setTimer } from '../../model/actions.js';
import { type AnyRole, role } from '../../model/role.js';
import { system } from '../../model/system.js';
import type { OrdersMessage } from '../../protocols/byzantine/oral-messages.js';
import { COMMANDER, lieutenants } from '../../protocols/byzantine/relay-paths.js';
import { anything } from '../../protocols/byzantine/traitors.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { assignment } from '../authoring/assignment.js';
import {
  callAnswer,
  describeReturn,
  formatCall,
  type Mistake,
  reportWrong,
  requireFunction,
  wrongResult,
} from '../shared/feedback.js';

type Vote = (own: 0 | 1, others: readonly (0 | 1)[]) => number;

/**
 * The vote of a lieutenant in OM(1). Runs it against every behaviour of one traitor among four and five generals.
 */
export const orderVote = assignment({
  name: 'orderVote',
  points: 3,
  checks: (answer: Vote) => {
    requireFunction(answer, 'vote(1, [0, 1])');
    // Always pass a copy, since some answers sort the array or append to it.
    const ask = (own: number, others: readonly number[]) => callAnswer('vote', answer, own, [...others]);
    for (const [own, others] of VOTE_CASES) {
      const bit = ask(own, others);
      if (bit !== 0 && bit !== 1) throw wrongResult(formatCall('vote', own, others), '0 or 1', bit);
    }
    const mistake = MISTAKES.find(({ rule }) =>
      VOTE_CASES.every(([own, others]) => rule(own, others) === ask(own, others)),
    );
    const broken = findViolation(() => answer) ?? findViolation((id) => (id === ODD_ONE ? answer : majority));
    const other = VOTE_CASES.find(([own, others]) => majority(own, others) !== ask(own, others));
    if (broken === null && other !== undefined) {
      const [own, others] = other;
      return {
        verdict: 'wrong',
        message: `${describeReturn(formatCall('vote', own, others), formatValue(ask(own, others)))}, but that is not the majority of all these votes.`,
      };
    }
    if (broken === null) {
      return {
        verdict: 'right',
        message:
          'Whatever one traitor says among four or five generals, the loyal lieutenants obey the same order. If the commander is loyal, they obey its order.',
      };
    }
    const explanation = `Below, ${broken.outcomes.ic1 ? 'a loyal lieutenant does not obey its loyal commander' : 'two loyal lieutenants do different things'}.`;
    const names = broken.end.nodes.map((_, id) => (id === 0 ? 'commander' : `lieutenant ${id}`));
    return { ...reportWrong(mistake, mistake ? explanation : `${RULE} ${explanation}`), run: broken, names };
  },
});

const listBitRows = (count: number): (0 | 1)[][] =>
  count === 0
    ? [[]]
    : listBitRows(count - 1).flatMap((rest) => ([0, 1] as const).map((bit) => [...rest, bit]));

/** Every combination of votes among four, five and six generals. */
const VOTE_CASES = [2, 3, 4].flatMap((count) =>
  listBitRows(count).flatMap((others) => ([0, 1] as const).map((own) => [own, others] as const)),
);

const countOnes = (votes: readonly number[]): number => votes.filter((bit) => bit === 1).length;

/** The rule of OM(m): a tie is a 0. */
const majority: Vote = (own, others) => (countOnes([own, ...others]) > (others.length + 1) / 2 ? 1 : 0);

const RULE =
  'Count the votes for 1, including the commander’s. Decide 1 only if they are more than half of all votes.';

/** The lieutenant that uses the student's vote while the others use the correct one. */
const ODD_ONE = 1;

const MISTAKES: readonly Mistake<Vote>[] = [
  {
    rule: (own) => own,
    message:
      'Your function obeys the commander, whatever the others say. But the commander may be a traitor.',
  },
  {
    rule: (_, others) => (countOnes(others) > others.length / 2 ? 1 : 0),
    message:
      'Your function leaves out what the commander told the lieutenant itself. It is a vote like the others.',
  },
  {
    rule: (own, others) => (countOnes([own, ...others]) === others.length + 1 ? 1 : 0),
    message:
      'Your function requires all votes to be 1. A single traitor can always prevent a unanimous vote.',
  },
  {
    rule: (own, others) => (countOnes([own, ...others]) > 0 ? 1 : 0),
    message: 'Your function accepts a single vote for 1, which may be the traitor’s.',
  },
  {
    rule: (own, others) => (countOnes([own, ...others]) >= (others.length + 1) / 2 ? 1 : 0),
    message:
      'Your function decides 1 in a tie. In OM(m) a tie counts as 0, and the other lieutenants follow that rule.',
  },
  {
    rule: (own, others) => {
      const votes = countOnes([own, ...others]);
      const of = others.length + 1;
      return votes === of / 2 ? own : votes > of / 2 ? 1 : 0;
    },
    message:
      'Your function obeys the commander in a tie. But the commander may have given others a different order, and all must resolve a tie in the same way.',
  },
];

interface Lieutenant {
  readonly own: number;
  /** The orders relayed by the other lieutenants, in the order of their ids. */
  readonly others: readonly number[];
}

/** Creates an OM(1) general that uses the given vote. */
const createGeneral = (vote: Vote): AnyRole =>
  role<Lieutenant, OrdersMessage, 0 | 1>({
    start: ({ id, nodes, input }) =>
      id === COMMANDER
        ? [
            { own: input, others: [] },
            ...lieutenants(nodes).map((to) => send(to, { type: 'Orders', orders: `${input}` } as const)),
            decide(input),
          ]
        : [{ own: 0, others: lieutenants(nodes, id).map(() => 0) }, setTimer('pass on', 2)],
    on: {
      Orders: (me, { orders }, from, { id, nodes }) =>
        from === COMMANDER
          ? { ...me, own: Number(orders) }
          : {
              ...me,
              others: me.others.map((bit, i) => (lieutenants(nodes, id)[i] === from ? Number(orders) : bit)),
            },
    },
    timer: {
      'pass on': (me, { id, nodes }) => [
        me,
        ...lieutenants(nodes, id).map((to) => send(to, { type: 'Orders', orders: `${me.own}` } as const)),
        setTimer('vote', 2),
      ],
      vote: (me) => [me, decide(vote(me.own as 0 | 1, [...me.others] as (0 | 1)[]))],
    },
  });

/** Returns a run in which one traitor breaks agreement with the fewest lies, or null. */
function findViolation(voteOf: (id: number) => Vote): Run | null {
  const general = (id: number) => createGeneral(voteOf(id));
  for (const nodes of [4, 5]) {
    for (let traitor = 0; traitor < nodes; traitor++) {
      for (const order of [1, 0]) {
        const scenario = system({
          name: 'order-vote',
          nodes,
          role: general,
          inputs: Array.from({ length: nodes }, () => order),
          faults: { byzantine: { [traitor]: anything(general(traitor)) } },
          outcomes: consistencyOutcomes,
        });
        const { broken } = everyRun(scenario).outcomes.both;
        if (broken !== null) return broken;
      }
    }
  }
  return null;
}
