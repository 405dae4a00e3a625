import { formatValue } from '../../util/argument-checks.js';
import { answered, type Feedback, type Finding, notAFunction } from '../shared/feedback.js';
import { inOwnCase } from '../shared/per-student-cases.js';

type Votes = readonly number[];

/** What lieutenant 1 heard about the orders of 2, 3, 4 and 5, the first of each from themselves. Two of them are ties. */
const USUAL: readonly Votes[] = [
  [1, 0, 0, 1],
  [1, 1, 0, 1],
  [0, 1, 1, 0],
  [0, 1, 1, 1],
];

const ones = (heard: Votes): number => heard.filter((bit) => bit === 1).length;
const majority = (heard: Votes): number => (ones(heard) > 2 ? 1 : 0);

/**
 * 9.1: one level of a tree of orders, folded by hand: a majority for each of four lieutenants.
 *
 * @param name of the student, for a case of their own
 */
export function folded(given: () => readonly number[], name?: string): Feedback {
  return inOwnCase<readonly Votes[]>('9.1', 1, name, {
    usual: USUAL,
    own: (draw) => {
      for (;;) {
        const all = USUAL.map(() => heardFor(draw(2), draw));
        // A wrong rule must show, and so must the answer to the usual case.
        const isTold = (answer: Votes) => all.some((heard, i) => majority(heard) !== answer[i]);
        if (isTold(USUAL.map(majority)) && MISTAKES.every(({ rule }) => isTold(all.map(rule)))) return all;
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
      const shape = notAFunction(given, 'folded()');
      if (shape !== null) return shape;
      const answer: unknown = given();
      return shapeOf(answer) ?? findingOn(answer as Votes, all);
    },
  });
}

/** Four votes with this majority, so that both are as likely. */
function heardFor(bit: number, draw: (below: number) => number): Votes {
  for (;;) {
    const heard = [draw(2), draw(2), draw(2), draw(2)];
    if (majority(heard) === bit) return heard;
  }
}

function shapeOf(answer: unknown): Finding | null {
  const isBit = (bit: unknown) => bit === 0 || bit === 1;
  if (Array.isArray(answer) && answer.length === USUAL.length && answer.every(isBit)) return null;
  const said = Array.isArray(answer)
    ? `[${answer.map((bit) => formatValue(bit)).join(', ')}]`
    : answered(answer);
  return {
    verdict: 'wrong shape',
    message: `Four majorities are asked for, 0 or 1 each, such as [0, 0, 0, 0], but there is ${said}.`,
  };
}

function findingOn(answer: Votes, all: readonly Votes[]): Finding {
  const off = all.findIndex((heard, i) => majority(heard) !== answer[i]);
  if (off === -1) {
    const votes = [1, ...answer];
    return {
      verdict: 'right',
      message: `With the commander’s own 1, lieutenant 1 has the votes ${votes.slice(0, -1).join(', ')} and ${votes.at(-1)} on the next level: it ${ones(votes) > 2 ? 'attacks' : 'retreats'}.`,
    };
  }
  const mistake = MISTAKES.find(({ rule }) => all.every((heard, i) => rule(heard) === answer[i]));
  if (mistake !== undefined) return { verdict: 'known mistake', message: mistake.message };
  return {
    verdict: 'wrong',
    message: `About ${off + 2}’s order, lieutenant 1 heard ${all[off]?.join(', ')}. Is more than half of that 1?`,
  };
}

const MISTAKES: readonly { readonly rule: (heard: Votes) => number; readonly message: string }[] = [
  {
    rule: (heard) => (ones(heard) >= 2 ? 1 : 0),
    message:
      'Two of four are no majority. A tie is a 0: who is not sure retreats, and all lieutenants do it alike.',
  },
  {
    rule: (heard) => heard[0] as number,
    message:
      'That is what each said itself. It may be a traitor: what the others heard from it counts as much.',
  },
  {
    rule: (heard) => (ones(heard.slice(1)) > 1.5 ? 1 : 0),
    message: 'That leaves out what each said itself. It is one of the four votes.',
  },
];
