// @module-tag long
import { allRecorded } from '../../../src/assignments/snapshots/completion-probability.js';
import { type Answers, tryAnswers } from './try-answers.js';

type Numbers = (...given: number[]) => unknown;

const { exp, log } = Math;

const numbers: { readonly [assignment: string]: Answers<Numbers> } = {
  '1.1 (probability that a snapshot completes)': {
    check: allRecorded,
    right: [
      (n = 0, loss = 0) => (1 - loss) ** (n * (n - 1)),
      (n = 0, loss = 0) => ((1 - loss) ** n) ** (n - 1),
      (n = 0, loss = 0) => (1 - loss) ** (n * n) / (1 - loss || 1) ** n,
      (n = 0, loss = 0) => exp((n * n - n) * log(1 - loss)),
      (n = 0, loss = 0) => {
        let finished = 1;
        for (let from = 0; from < n; from++) for (let to = 1; to < n; to++) finished *= 1 - loss;
        return finished;
      },
    ],
    wrong: [
      (_, loss = 0) => 1 - loss,
      (n = 0, loss = 0) => (1 - loss) ** n,
      (n = 0, loss = 0) => (1 - loss) ** (n - 1),
      (n = 0, loss = 0) => (1 - loss) ** (2 * (n - 1)),
      (n = 0, loss = 0) => (1 - loss) ** (2 * n),
      (n = 0, loss = 0) => (1 - loss) ** (n * n),
      (n = 0, loss = 0) => (1 - loss) ** ((n * (n - 1)) / 2),
      (n = 0, loss = 0) => (1 - loss) ** (n * (n + 1)),
      (n = 0, loss = 0) => 1 - loss ** (n * (n - 1)),
      (n = 0, loss = 0) => 1 - n * (n - 1) * loss,
      (n = 0, loss = 0) => (n > 7 ? 0 : (1 - loss) ** (n * (n - 1))),
      () => 0.531441,
    ],
  },
};

tryAnswers(numbers as { readonly [assignment: string]: Answers<never> });
