import { everyRun } from '../../engines/simulate/every-run.js';
import type { Run } from '../../engines/simulate/run.js';
import { consistencyOutcomes } from '../../experiments/byzantine/interactive-consistency.js';
import { decide, send, setTimer } from '../../model/actions.js';
import { type AnyRole, role } from '../../model/role.js';
import { system } from '../../model/system.js';
import type { OrdersMessage } from '../../protocols/byzantine/oral-messages.js';
import { COMMANDER, lieutenants } from '../../protocols/byzantine/relay-paths.js';
import { anything } from '../../protocols/byzantine/traitors.js';
import { formatValue } from '../../util/argument-checks.js';
import {
  answered,
  answerTo,
  type Feedback,
  type Finding,
  feedback,
  notAFunction,
} from '../shared/feedback.js';

type Vote = (own: 0 | 1, others: readonly (0 | 1)[]) => number;

/**
 * 9.2: how a lieutenant of OM(1) votes, from what the commander told it, and what the others say that they were told. It is put
 * into a lieutenant, and everything that one traitor can say among four and five generals is tried on it.
 */
export function orderVote(answer: Vote): Feedback {
  return feedback('9.2', 3, () => {
    const shape = notAFunction(answer, 'vote(1, [0, 1])');
    if (shape !== null) return shape;
    // A list of its own each time, here and below, as some sort it or add their own vote.
    const ask = (own: number, others: readonly number[]) =>
      answerTo('vote', answer as unknown as (...given: (number | readonly number[])[]) => unknown, own, [
        ...others,
      ]);
    for (const [own, others] of ASKED) {
      const bit = ask(own, others);
      if (bit === 0 || bit === 1) continue;
      return {
        verdict: 'wrong shape',
        message: `vote(${own}, [${others.join(', ')}]) must be 0 or 1, but is ${answered(bit)}.`,
      };
    }
    const mistake = MISTAKES.find(({ vote }) =>
      ASKED.every(([own, others]) => vote(own, others) === ask(own, others)),
    );
    const broken = brokenBy(() => answer) ?? brokenBy((id) => (id === ODD_ONE ? answer : majority));
    const other = ASKED.find(([own, others]) => majority(own, others) !== ask(own, others));
    if (broken === null && other !== undefined) {
      const [own, others] = other;
      return {
        verdict: 'wrong',
        message: `vote(${own}, [${others.join(', ')}]) is ${formatValue(ask(own, others))}, but that is not the majority of all these votes.`,
      };
    }
    if (broken === null) {
      return {
        verdict: 'right',
        message:
          'Whatever one traitor says among four or five generals, the loyal ones obey the same order, and a loyal commander’s.',
      };
    }
    const story = `Below, ${broken.outcomes.ic1 ? 'a loyal lieutenant does not obey its loyal commander' : 'two loyal lieutenants do different things'}.`;
    const shows = {
      run: broken,
      names: broken.end.nodes.map((_, id) => (id === 0 ? 'commander' : `lieutenant ${id}`)),
    };
    return mistake === undefined
      ? { verdict: 'wrong', message: `${RULE} ${story}`, ...shows }
      : ({ verdict: 'known mistake', message: `${mistake.message} ${story}`, ...shows } satisfies Finding);
  });
}

const bits = (count: number): (0 | 1)[][] =>
  count === 0 ? [[]] : bits(count - 1).flatMap((rest) => ([0, 1] as const).map((bit) => [...rest, bit]));

/** What the vote is asked with: everything that can be heard among four, five and six generals. */
const ASKED = [2, 3, 4].flatMap((count) =>
  bits(count).flatMap((others) => ([0, 1] as const).map((own) => [own, others] as const)),
);

const ones = (votes: readonly number[]): number => votes.filter((bit) => bit === 1).length;

/** The rule of OM(m): a tie is a 0. */
const majority: Vote = (own, others) => (ones([own, ...others]) > (others.length + 1) / 2 ? 1 : 0);

const RULE =
  'Count the votes for 1, that of the commander among them. Decide 1 only if they are more than half of all votes.';

/** A lieutenant that votes in its own way, while all others keep to the rule. */
const ODD_ONE = 1;

const MISTAKES: readonly { readonly vote: Vote; readonly message: string }[] = [
  { vote: (own) => own, message: 'That obeys the commander, whatever the others say. It may be a traitor.' },
  {
    vote: (_, others) => (ones(others) > others.length / 2 ? 1 : 0),
    message: 'That leaves out what the commander told the lieutenant itself. It is a vote like the others.',
  },
  {
    vote: (own, others) => (ones([own, ...others]) === others.length + 1 ? 1 : 0),
    message: 'That asks for all votes. A single traitor can always spoil one.',
  },
  {
    vote: (own, others) => (ones([own, ...others]) > 0 ? 1 : 0),
    message: 'That is content with a single vote for 1. A traitor has one, too.',
  },
  {
    vote: (own, others) => (ones([own, ...others]) >= (others.length + 1) / 2 ? 1 : 0),
    message:
      'In a tie that decides 1. By the rule of OM(m) a tie is a 0, and the other lieutenants keep to it.',
  },
  {
    vote: (own, others) => {
      const [votes, of] = [ones([own, ...others]), others.length + 1];
      return votes === of / 2 ? own : votes > of / 2 ? 1 : 0;
    },
    message:
      'In a tie that obeys the commander. But it may have told others otherwise: in a tie, all must do the same.',
  },
];

interface Lieutenant {
  readonly own: number;
  /** By their numbers, without its own. */
  readonly others: readonly number[];
}

/** OM(1), in which a lieutenant votes as it is told to. */
const voting = (vote: Vote): AnyRole =>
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

/** A run in which one traitor breaks it, with as few lies as there can be; from each lieutenant to how it votes. */
function brokenBy(voteOf: (id: number) => Vote): Run | null {
  const general = (id: number) => voting(voteOf(id));
  for (const nodes of [4, 5]) {
    for (const traitor of Array.from({ length: nodes }, (_, id) => id)) {
      for (const order of [1, 0]) {
        const plot = system({
          name: 'order-vote',
          nodes,
          role: general,
          inputs: Array.from({ length: nodes }, () => order),
          faults: { byzantine: { [traitor]: anything(general(traitor)) } },
          outcomes: consistencyOutcomes,
        });
        const { broken } = everyRun(plot).outcomes.both;
        if (broken !== null) return broken;
      }
    }
  }
  return null;
}
