import { assignment } from '../authoring/assignment.js';
import {
  AnswerError,
  describeResult,
  type Finding,
  type Mistake,
  reportWrong,
  requireFunction,
} from '../shared/feedback.js';
import { findRepeated } from '../shared/find-repeated.js';
import { checkStudentCase } from '../shared/per-student-cases.js';
import { shuffle } from '../shared/shuffle.js';

interface Report {
  readonly round: number;
  readonly value: string;
}

/** A leader's input, and the Last messages that it has received from five acceptors, in order of arrival. */
interface Situation {
  readonly own: string;
  readonly replies: readonly (Report | null)[];
}

type Rule = (reports: readonly Report[], own: string) => string;
type Draw = (below: number) => number;

/** How a leader departs from Paxos. */
interface Leader {
  readonly pick?: Rule;
  readonly quorum?: number;
}

const QUORUM = 3;
const WAIT = 'wait';
const DRINKS = ['tea', 'coffee', 'water', 'juice', 'milk', 'cocoa'];

const report = (round: number, value: string): Report => ({ round, value });

const DEFAULT_CASE: readonly Situation[] = [
  { own: 'milk', replies: [report(2, 'tea'), report(5, 'juice'), report(2, 'tea')] },
  { own: 'coffee', replies: [null, null, report(1, 'water')] },
  { own: 'tea', replies: [report(4, 'cocoa'), report(4, 'cocoa')] },
  { own: 'water', replies: [null, null, null] },
  { own: 'juice', replies: [report(3, 'milk'), report(6, 'coffee'), report(4, 'tea')] },
];

const pickHighest: Rule = (reports, own) => reports.toSorted((a, b) => b.round - a.round)[0]?.value ?? own;

function propose({ own, replies }: Situation, { pick = pickHighest, quorum = QUORUM }: Leader): string {
  const reports = replies.filter((reply) => reply !== null);
  return replies.length < quorum ? WAIT : pick(reports, own);
}

/**
 * What a leader proposes in each of five situations.
 *
 * @param name the student's name, which selects the situations
 */
export const mustPropose = assignment({
  name: 'mustPropose',
  points: 3,
  checks: (answer: () => readonly string[], name?: string) =>
    checkStudentCase<readonly Situation[]>('5.5', name, {
      usual: DEFAULT_CASE,
      own: (draw) => shuffle(DEFAULT_CASE, draw).map((situation) => disguise(situation, draw)),
      task: (situations) => ({
        text: 'the leader has received these Last messages, from different acceptors.',
        given: situations.map(({ own, replies }, i) => ({
          situation: i + 1,
          'own input': own,
          'reports, in order of arrival': replies
            .map((reply) => (reply === null ? 'none' : `(${reply.round}, ${reply.value})`))
            .join(', '),
        })),
      }),
      finding: (situations) => {
        requireFunction(answer, 'proposals()');
        return checkProposals(requireProposals(answer()), situations);
      },
    }),
  hints: [
    'First count the replies. A reply that reports nothing counts too.',
    'If the reports conflict, ask what the leader of each reported round had heard before it proposed.',
  ],
});

/** Renames the values and shifts the rounds, so that the situation still tests the same mistake. */
function disguise({ own, replies }: Situation, draw: Draw): Situation {
  const drinks = shuffle(DRINKS, draw);
  const rename = (value: string): string => drinks[DRINKS.indexOf(value)] as string;
  const shift = draw(3);
  return {
    own: rename(own),
    replies: replies.map((reply) => reply && report(reply.round + shift, rename(reply.value))),
  };
}

function requireProposals(answer: unknown): readonly string[] {
  const isComplete = Array.isArray(answer) && answer.length === DEFAULT_CASE.length;
  if (isComplete && answer.every((value) => typeof value === 'string')) return answer;
  throw new AnswerError(
    `The check needs an array of five strings, each a value or '${WAIT}', but got ${describeResult(answer)}.`,
  );
}

/** The feedback names no situation, because a few tries would then reveal each answer. */
function checkProposals(answer: readonly string[], situations: readonly Situation[]): Finding {
  const follows = (leader: Leader): boolean =>
    situations.every((situation, i) => propose(situation, leader) === answer[i]);
  if (follows({})) return { verdict: 'right', message: 'All five are what a Paxos leader does.' };
  return reportWrong(
    MISTAKES.find(({ rule }) => follows(rule)),
    'At least one of the five is not what a Paxos leader does.',
  );
}

const MISTAKES: readonly Mistake<Leader>[] = [
  {
    rule: { quorum: 0 },
    message:
      'Without a majority, the leader may miss every acceptor of a value that has already been chosen.',
  },
  {
    rule: { pick: (reports, own) => (reports.length > 1 ? pickHighest(reports, own) : own) },
    message:
      'Even a single report may be the only trace of a chosen value, since two acceptors have not replied.',
  },
  {
    rule: {
      pick: (reports, own) => findRepeated(reports.map(({ value }) => value)) ?? pickHighest(reports, own),
    },
    message: 'The number of reports does not say which value may have been chosen.',
  },
  {
    rule: { pick: (reports, own) => reports[0]?.value ?? own },
    message: 'The first report to arrive may be of a proposal that failed.',
  },
  {
    rule: { pick: (reports, own) => reports.at(-1)?.value ?? own },
    message: 'The last report to arrive need not be of the latest round.',
  },
  {
    rule: { pick: (reports, own) => (reports.length < QUORUM ? WAIT : pickHighest(reports, own)) },
    message: 'A reply that reports nothing also counts towards the majority.',
  },
];
