import type { Move } from '../../engines/state-space/moves.js';
import { replay } from '../../engines/state-space/replay.js';
import { referencePaxos } from '../../experiments/paxos/reference-paxos.js';
import type { Value } from '../../model/values/value.js';
import {
  Accept,
  type Accepted,
  Begin,
  Collect,
  Last,
  type PaxosMessage,
} from '../../protocols/paxos/paxos.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { assignment } from '../authoring/assignment.js';
import {
  AnswerError,
  describeResult,
  type Evidence,
  ignoreRejection,
  type Mistake,
  requireFunction,
} from '../shared/feedback.js';

// The ids of the acceptors, which follow the four leaders.
const A = 4;
const B = 5;
const C = 6;

const deliver = (from: number, to: number, message: PaxosMessage): Move => ({
  move: 'deliver',
  from,
  to,
  message: message as unknown as Value,
});

/** Returns the moves of a round in which the acceptors in `replies` answer Collect, and those in `accepting` accept. */
function playRound(
  number: number,
  value: number,
  replies: { readonly [acceptor: number]: Accepted | null },
  accepting: readonly number[],
): readonly Move[] {
  const leader = number - 1;
  return [
    { move: 'start', node: leader },
    ...Object.entries(replies).flatMap(([acceptor, accepted]) => [
      deliver(leader, Number(acceptor), Collect(number)),
      deliver(Number(acceptor), leader, Last(number, accepted)),
    ]),
    ...accepting.map((acceptor) => deliver(leader, acceptor, Begin(number, value))),
  ];
}

/** Builds a run in which two of three acceptors accept the value 1 in different rounds, and yet 2 is decided. */
function buildCrossRoundRun(): Evidence {
  const [one, two] = [1, 2].map((number) => ({ round: number, value: number })) as [Accepted, Accepted];
  const moves = [
    ...playRound(1, 1, { [A]: null, [B]: null }, [A]),
    ...playRound(2, 2, { [B]: null, [C]: null }, [C]),
    ...playRound(3, 1, { [A]: one, [B]: null }, [B]),
    ...playRound(4, 2, { [A]: one, [C]: two }, [A, C]),
    ...[A, C].map((acceptor) => deliver(acceptor, 3, Accept(4, 2))),
  ];
  return {
    run: replay(referencePaxos({ leaders: 4, acceptors: 3 }), moves),
    names: ['leader 1', 'leader 2', 'leader 3', 'leader 4', 'acceptor A', 'acceptor B', 'acceptor C'],
  };
}

/** An Accept message as a learner receives it. */
export interface HeardAccept {
  readonly acceptor: string;
  readonly round: number;
  readonly value: string;
}

type Rule = (accepts: readonly HeardAccept[], nodes: number) => string | null;

/**
 * The chosen value, given all Accept messages so far.
 */
export const decidedValue = assignment({
  name: 'decidedValue',
  points: 4,
  checks: (answer: Rule) => {
    requireFunction(answer, 'decidedValue(accepts, nodes)');
    const given = CASES.map(({ accepts, nodes }) => ignoreRejection(answer(structuredClone(accepts), nodes)));
    const malformed = given.findIndex((value) => typeof value !== 'string' && value !== null);
    if (malformed >= 0) {
      throw new AnswerError(
        `${describeCase(malformed)} your function must return a string or null, but it returns ${describeResult(given[malformed])}.`,
      );
    }
    const matches = (rule: Rule) => CASES.every(({ accepts, nodes }, i) => given[i] === rule(accepts, nodes));
    if (matches(inOneRound))
      return {
        verdict: 'right',
        message: `Your function is right in all ${CASES.length} cases, with up to seven acceptors. ${RIGHT}`,
      };
    const mistake = MISTAKES.find(({ rule }) => matches(rule));
    if (mistake !== undefined)
      return { verdict: 'known mistake', message: mistake.message, ...mistake.findEvidence?.() };
    const mismatch = CASES.findIndex(({ accepts, nodes }, i) => given[i] !== inOneRound(accepts, nodes));
    const { accepts, nodes } = CASES[mismatch] as Case;
    const expected = inOneRound(accepts, nodes);
    const why =
      expected === null
        ? 'In no round have more than half of the acceptors accepted a value.'
        : 'In one round more than half of the acceptors have accepted this value.';
    return {
      verdict: 'wrong',
      message: `${describeCase(mismatch)} your function returns ${formatValue(given[mismatch])}, and should return ${formatValue(expected)}. ${why}`,
    };
  },
});

const RIGHT =
  'A value is chosen when more than half of the acceptors have accepted it in the same round. One way to write it: take the ' +
  'acceptors of each round into a Set, and look for a Set with more than nodes / 2 members.';

interface Case {
  readonly accepts: readonly HeardAccept[];
  readonly nodes: number;
}

/** Parses a list such as 'A1 tea, B1 tea': acceptor, round and value. */
const parseCase = (text: string, nodes: number): Case => ({
  nodes,
  accepts: [...text.matchAll(/(\w)(\d+) (\w+)/g)].map(([, acceptor = '', round, value = '']) => ({
    acceptor,
    round: Number(round),
    value,
  })),
});

/** Lists a case for each number of acceptors that may accept in one round. */
function listSingleRounds(nodes: number): Case[] {
  const accepts = [...'ABCDEFG'].slice(0, nodes).map((acceptor) => ({ acceptor, round: 1, value: 'tea' }));
  return accepts.map((_, last) => ({ nodes, accepts: accepts.slice(0, last + 1) }));
}

/** Each case can occur in Paxos, where messages may arrive twice and in any order. */
const CASES: readonly Case[] = [
  parseCase('', 3),
  parseCase('A1 tea', 3),
  parseCase('A1 tea, B1 tea', 3),
  parseCase('A1 tea, A1 tea', 3),
  parseCase('A1 tea, B1 tea', 4),
  parseCase('A1 tea, C1 tea, D1 tea', 4),
  parseCase('A1 tea, C2 coffee', 3),
  parseCase('A1 tea, B2 coffee, C2 coffee', 3),
  parseCase('B2 coffee, A1 tea, C2 coffee', 3),
  parseCase('C2 coffee, B2 coffee, A1 tea', 3),
  parseCase('A1 tea, C2 coffee, B3 tea', 3),
  parseCase('A1 tea, B1 tea, A2 tea', 3),
  parseCase('A1 tea, B1 tea, C2 tea', 3),
  parseCase('A1 tea, B1 tea, C2 tea, A2 tea, B2 tea', 3),
  parseCase('A1 tea, B1 tea, D2 coffee, C3 tea', 5),
  parseCase('A1 tea, B1 tea, C12 coffee, D12 coffee, E12 coffee', 5),
  parseCase('A1 tea', 1),
  parseCase('A1 tea, A2 coffee, B2 coffee', 3),
  parseCase('A2 coffee, A1 tea, B2 coffee', 3),
  parseCase('A1 tea, B1 tea, A1 tea', 5),
  parseCase('A1 tea, C2 tea, B1 tea', 3),
  parseCase('A2 tea, A1 tea, B1 tea', 3),
  parseCase('A1 tea, B1 tea, C1 tea', 3),
  parseCase('A1 tea, A1 tea, B1 tea', 3),
  parseCase('A1 tea, A1 tea, A1 tea, B2 coffee, C2 coffee', 3),
  parseCase('A1 tea, A2 tea, A3 tea, B4 coffee, C4 coffee', 3),
  parseCase('A1 tea, B2 water, C2 water, A3 water', 3),
  parseCase('A1 tea, B3 tea', 3),
  parseCase('A1 tea, B2 tea', 3),
  parseCase('A1 tea, B3 tea, C5 tea', 3),
  parseCase('A1 tea, B1 tea, C2 tea, C3 tea', 3),
  ...[2, 4, 5, 6, 7].flatMap(listSingleRounds),
];

const describeCase = (at: number): string => {
  const { accepts, nodes } = CASES[at] as Case;
  const list = accepts.map(({ acceptor, round, value }) => `${acceptor} accepts ${value} in round ${round}`);
  return `With ${nodes} ${nodes === 1 ? 'acceptor' : 'acceptors'}, and ${list.length === 0 ? 'no Accept yet' : list.join(', ')}:`;
};

/** Builds a rule that groups the Accepts and returns the first value whose group has enough acceptors. */
const buildRule =
  (
    groupOf: (accept: HeardAccept) => unknown,
    isEnough: (acceptors: number, nodes: number) => boolean = (acceptors, nodes) => acceptors > nodes / 2,
    countVotes: (accepts: readonly HeardAccept[]) => number = (accepts) =>
      new Set(accepts.map(({ acceptor }) => acceptor)).size,
  ): Rule =>
  (accepts, nodes) =>
    accepts.find((one) =>
      isEnough(countVotes(accepts.filter((other) => groupOf(other) === groupOf(one))), nodes),
    )?.value ?? null;

const byRound = ({ round }: HeardAccept) => round;
const byValue = ({ value }: HeardAccept) => value;
const inOneRound = buildRule(byRound);

/** The newest Accept of each acceptor. */
const newestOfEach = (accepts: readonly HeardAccept[]): readonly HeardAccept[] =>
  accepts.filter((one) =>
    accepts.every((other) => other.acceptor !== one.acceptor || other.round <= one.round),
  );

const newest = (accepts: readonly HeardAccept[]): HeardAccept | undefined =>
  accepts.toSorted((a, b) => b.round - a.round)[0];

const SAME_VALUE =
  'Your function adds up the acceptors of a value across different rounds. That is not enough: a later round may still choose another ' +
  'value. In this run A accepts 1 in round 1, and B accepts 1 in round 3. C accepts 2 in round 2. Then leader 4 hears from A and ' +
  'C, adopts the value of the higher round, and gets 2 chosen.';

const MISTAKES: readonly Mistake<Rule>[] = [
  { rule: buildRule(byValue), message: SAME_VALUE, findEvidence: buildCrossRoundRun },
  {
    rule: (accepts, nodes) => buildRule(byValue)(newestOfEach(accepts), nodes),
    message: SAME_VALUE,
    findEvidence: buildCrossRoundRun,
  },
  {
    rule: buildRule(byRound, undefined, (accepts) => accepts.length),
    message: 'Your function counts messages. A message may arrive twice: count each acceptor once.',
  },
  {
    rule: buildRule(byValue, undefined, (accepts) => accepts.length),
    message:
      'Your function counts the messages with a value. They may come from different rounds, and a message may arrive twice: count the acceptors of one round.',
  },
  {
    rule: buildRule(byRound, (acceptors, nodes) => acceptors >= nodes / 2),
    message: 'Half of the acceptors are not enough. The other half may accept another value.',
  },
  {
    rule: buildRule(byRound, (acceptors, nodes) => acceptors === nodes),
    message:
      'Your function waits for all acceptors. One that has crashed never answers, and more than half are enough.',
  },
  {
    rule: (accepts, nodes) => inOneRound(newestOfEach(accepts), nodes),
    message:
      'Your function looks only at the newest Accept of each acceptor. A value stays chosen when an acceptor accepts it again in a later round.',
  },
  {
    rule: (accepts, nodes) =>
      inOneRound(
        accepts.filter(({ round }) => round === newest(accepts)?.round),
        nodes,
      ),
    message:
      'Your function looks only at the newest round. That round may not be finished, while an older one has already chosen the value.',
  },
  {
    rule: (accepts) => newest(accepts)?.value ?? null,
    message:
      'That is the newest value that anybody has accepted. It is not chosen until a majority accepts it in one round.',
  },
  {
    rule: (accepts) => accepts[0]?.value ?? null,
    message:
      'That is the first value that anybody has accepted. It is not chosen until a majority accepts it in one round.',
  },
];
