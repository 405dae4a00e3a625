import { formatValue } from '../../util/arguments/argument-checks.js';
import { formatList } from '../../util/text/format-text.js';
import { assignment } from '../authoring/assignment.js';
import {
  AnswerError,
  describeResult,
  type Finding,
  type Mistake,
  requireFunction,
} from '../shared/feedback.js';
import { checkStudentCase } from '../shared/per-student-cases.js';

type Votes = readonly number[];

/** What lieutenant 1 heard about the orders of lieutenants 2 to 5, the direct report first. Two rows are ties. */
const DEFAULT_CASE: readonly Votes[] = [
  [1, 0, 0, 1],
  [1, 1, 0, 1],
  [0, 1, 1, 0],
  [0, 1, 1, 1],
];

const countOnes = (heard: Votes): number => heard.filter((bit) => bit === 1).length;
const majority = (heard: Votes): number => (countOnes(heard) > 2 ? 1 : 0);

/**
 * The majorities at one level of an OM(2) order tree, computed by hand for four lieutenants.
 *
 * @param name the student's name, which selects the case
 */
export const folded = assignment({
  name: 'folded',
  points: 1,
  checks: (given: () => readonly number[], name?: string) =>
    checkStudentCase<readonly Votes[]>('9.1', name, {
      usual: DEFAULT_CASE,
      own: (draw) => {
        for (;;) {
          const all = DEFAULT_CASE.map(() => drawVotes(draw(2), draw));
          // Redraw until every known mistake, and the answer to the default case, gives a wrong result.
          const refutes = (answer: Votes) => all.some((heard, i) => majority(heard) !== answer[i]);
          if (refutes(DEFAULT_CASE.map(majority)) && MISTAKES.every(({ rule }) => refutes(all.map(rule))))
            return all;
        }
      },
      task: (all) => ({
        text: 'lieutenant 1 heard this about the orders of the others.',
        given: all.map(([own = 0, ...others], i) => ({
          'order of': `lieutenant ${i + 2}`,
          'from itself': own,
          'from the three others': others.join(', '),
        })),
      }),
      finding: (all) => {
        requireFunction(given, 'folded()');
        return checkMajorities(requireMajorities(given()), all);
      },
    }),
});

/** Draws four votes with the given majority, so that both majorities are equally likely. */
function drawVotes(bit: number, draw: (below: number) => number): Votes {
  for (;;) {
    const heard = [draw(2), draw(2), draw(2), draw(2)];
    if (majority(heard) === bit) return heard;
  }
}

function requireMajorities(answer: unknown): Votes {
  const isBit = (bit: unknown) => bit === 0 || bit === 1;
  if (Array.isArray(answer) && answer.length === DEFAULT_CASE.length && answer.every(isBit)) return answer;
  const description = Array.isArray(answer)
    ? `[${answer.map((bit) => formatValue(bit)).join(', ')}]`
    : describeResult(answer);
  throw new AnswerError(
    `The check needs four majorities, each 0 or 1, such as [0, 0, 0, 0], but got ${description}.`,
  );
}

function checkMajorities(answer: Votes, all: readonly Votes[]): Finding {
  const mismatch = all.findIndex((heard, i) => majority(heard) !== answer[i]);
  if (mismatch === -1) {
    const votes = [1, ...answer];
    return {
      verdict: 'right',
      message: `With the commander’s own 1, lieutenant 1 has the votes ${formatList(votes.map(String))} on the next level: it ${countOnes(votes) > 2 ? 'attacks' : 'retreats'}.`,
    };
  }
  const mistake = MISTAKES.find(({ rule }) => all.every((heard, i) => rule(heard) === answer[i]));
  if (mistake !== undefined) return { verdict: 'known mistake', message: mistake.message };
  return {
    verdict: 'wrong',
    message: `About ${mismatch + 2}’s order, lieutenant 1 heard ${all[mismatch]?.join(', ')}. Are more than half of those votes 1?`,
  };
}

const MISTAKES: readonly Mistake<(heard: Votes) => number>[] = [
  {
    rule: (heard) => (countOnes(heard) >= 2 ? 1 : 0),
    message:
      'Two of four votes are not a majority. A tie counts as 0, so that all lieutenants retreat in the same way.',
  },
  {
    rule: (heard) => heard[0] as number,
    message:
      'Your answer uses only what each lieutenant said directly. It may be a traitor, so what the others heard from it counts equally.',
  },
  {
    rule: (heard) => (countOnes(heard.slice(1)) > 1.5 ? 1 : 0),
    message: 'Your answer leaves out what each lieutenant said directly, which is one of the four votes.',
  },
];
