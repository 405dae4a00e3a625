import { answered, type Feedback, type Finding, feedback, notAFunction } from '../shared/feedback.js';
import { questionsWith } from '../shared/per-student-questions.js';

/** For each row of bits that the nodes may have, the values that are decided in some run. */
export type MayDecide = readonly (readonly number[])[];

/** 3.2: whether a candidate is non-trivial, by what may be decided with each row of bits. Asked about twelve candidates. */
export function nonTrivial(answer: (mayDecide: MayDecide) => boolean): Feedback {
  return feedback('3.2', 3, () => {
    const shape = notAFunction(answer, 'isNonTrivial([[0], [0, 1], [0, 1], [1]])');
    if (shape !== null) return shape;
    const cases = questionsWith(CASES, drawnCandidate);
    const given = cases.map(({ mayDecide }): unknown => {
      // A list of its own, as some sort it or take things out.
      const said: unknown = answer(mayDecide.map((values) => [...values]));
      // A promise's failure is not the news: unhandled, it would end the process.
      if (typeof said !== 'boolean') Promise.resolve(said).catch(() => {});
      return said;
    });
    const shapeless = given.findIndex((said) => typeof said !== 'boolean');
    if (shapeless >= 0) {
      const asked = JSON.stringify(cases[shapeless]?.mayDecide);
      return {
        verdict: 'wrong shape',
        message: `isNonTrivial(${asked}) must be true or false, but is ${answered(given[shapeless])}.`,
      };
    }
    const off = cases.findIndex(({ mayDecide }, i) => given[i] !== isNonTrivial(mayDecide));
    if (off < 0) {
      return {
        verdict: 'right',
        message: 'Each bit comes out somewhere, maybe with other bits to begin with. More is not asked.',
      };
    }
    const mistake = MISTAKES.find(({ holds }) =>
      cases.every(({ mayDecide }, i) => given[i] === holds(mayDecide)),
    );
    return mistake === undefined
      ? wrong(cases[off] as Case, given[off])
      : { verdict: 'known mistake', message: mistake.message };
  });
}

function wrong({ candidate, mayDecide }: Case, said: unknown): Finding {
  return {
    verdict: 'wrong',
    message:
      `A candidate of two nodes: ${candidate}. With the bits 00, 10, 01 and 11 may be decided: ` +
      `${mayDecide.map((values) => values.join(' or ') || 'nothing').join('; ')}. You say ${said}, and it is ${!said}.`,
  };
}

const isNonTrivial = (mayDecide: MayDecide): boolean =>
  [0, 1].every((bit) => mayDecide.some((values) => values.includes(bit)));

interface Case {
  readonly candidate: string;
  readonly mayDecide: MayDecide;
}

const drawnCandidate = (draw: (below: number) => number): Case => ({
  candidate: 'one that was drawn by lot',
  mayDecide: Array.from({ length: 4 }, () => [[], [0], [1], [0, 1]][draw(4)] as number[]),
});

const CASES: readonly Case[] = [
  { candidate: 'always 0', mayDecide: [[0], [0], [0], [0]] },
  { candidate: 'always 1', mayDecide: [[1], [1], [1], [1]] },
  { candidate: 'everyone its own bit', mayDecide: [[0], [0, 1], [0, 1], [1]] },
  { candidate: '1 if both have a 1, else 0', mayDecide: [[0], [0], [0], [1]] },
  { candidate: '1 if anyone has a 1, else 0', mayDecide: [[0], [1], [1], [1]] },
  { candidate: 'nobody ever decides', mayDecide: [[], [], [], []] },
  { candidate: '0 if both have a 0, else nothing', mayDecide: [[0], [], [], []] },
  { candidate: '1 if both have a 1, else nothing', mayDecide: [[], [], [], [1]] },
  { candidate: 'the bit that both have, else nothing', mayDecide: [[0], [], [], [1]] },
  { candidate: '1 if the bits differ, else 0', mayDecide: [[0], [1], [1], [0]] },
  { candidate: 'the opposite of the bit that both have, else nothing', mayDecide: [[1], [], [], [0]] },
  {
    candidate: 'whatever one of them tosses',
    mayDecide: [
      [0, 1],
      [0, 1],
      [0, 1],
      [0, 1],
    ],
  },
];

const has = (bit: number) => (values: readonly number[]) => values.includes(bit);
const hasBoth = (values: readonly number[]): boolean => has(0)(values) && has(1)(values);

const MISTAKES: readonly { readonly holds: (mayDecide: MayDecide) => boolean; readonly message: string }[] = [
  {
    holds: (all) => all.every(hasBoth),
    message: 'That asks for both with every row of bits. Where all have a 0, no 1 need ever come out.',
  },
  {
    holds: (all) => all.some(hasBoth),
    message:
      'That asks for both with the same bits. A candidate that settles everything by its bits has none such, and is not trivial for that.',
  },
  {
    holds: (all) => has(0)(all[0] ?? []) && has(1)(all.at(-1) ?? []),
    message:
      'That asks for a 0 where all have a 0, and for a 1 where all have a 1. It is a stronger claim, called validity. Non-triviality does not say with which bits each value comes out.',
  },
  {
    holds: (all) => all.some(has(1)),
    message: 'That asks for the 1 only. Always 1 is as trivial as always 0.',
  },
  {
    holds: (all) => all.some(has(0)),
    message: 'That asks for the 0 only. Always 0 is what is to be ruled out.',
  },
  {
    holds: (all) => all.some((values) => values.length > 0),
    message: 'That asks whether anything is ever decided. Always 0 decides, too.',
  },
  {
    holds: (all) => new Set(all.map((values) => values.join())).size > 1,
    message:
      'That asks whether the bits make a difference. They do where a 0 or nothing is decided, and there a 1 never comes out.',
  },
  {
    holds: (all) => !isNonTrivial(all),
    message: 'That is the other way round: it is true of the trivial ones.',
  },
  { holds: () => true, message: 'It is true of every candidate, of always 0 as well.' },
  { holds: () => false, message: 'It is true of no candidate, not even of everyone its own bit.' },
];
