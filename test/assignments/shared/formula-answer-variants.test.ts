// @module-tag long
import { allAgree } from '../../../src/assignments/retired/agreement-probability.js';
import { bothAttack } from '../../../src/assignments/retired/attack-probability.js';
import { harmsFrom } from '../../../src/assignments/retired/break-even-loss-rate.js';
import { proposal } from '../../../src/assignments/retired/choose-proposal.js';
import { accepts } from '../../../src/assignments/retired/fencing-tokens.js';
import { isQuorum } from '../../../src/assignments/retired/majority-quorum.js';
import { neverArrives } from '../../../src/assignments/retired/message-loss-probability.js';
import { nonTrivial } from '../../../src/assignments/retired/non-triviality.js';
import { roundsFor } from '../../../src/assignments/retired/rounds-needed.js';
import { mayStop } from '../../../src/assignments/retired/tolerated-crashes.js';
import { allRecorded } from '../../../src/assignments/snapshots/completion-probability.js';
import { type Answers, tryAnswers } from './try-answers.js';

type Numbers = (...given: number[]) => unknown;
type Report = { readonly attempt: number; readonly value: string } | null;
type Choice = (reports: readonly Report[], own: string) => unknown;
type Rows = (rows: readonly (readonly number[])[]) => unknown;

const { ceil, exp, floor, log, max, min, round, sqrt, trunc } = Math;
const listReported = (reports: readonly Report[]) => reports.filter((one) => one !== null);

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
  '2.3 (fencing tokens)': {
    check: accepts,
    right: [
      (token, newest) => token >= newest,
      (token, newest) => !(token < newest),
      (token, newest) => max(token, newest) === token,
      (token, newest) => token - newest >= 0,
      (token, newest) => (token === newest ? true : token > newest),
    ],
    wrong: [
      (token, newest) => token > newest,
      (token, newest) => token <= newest,
      (token, newest) => token < newest,
      (token, newest) => token === newest,
      (token, newest) => token === newest + 1,
      (token, newest) => token !== newest,
      (token, newest) => token >= newest - 1,
      (token, newest) => token > newest + 1,
      (token) => token > 0,
      (_, newest) => newest === 0,
      () => true,
      () => false,
    ],
  },
  '3.1 (probability of agreement)': {
    check: allAgree,
    right: [
      (loss) => 1 - loss ** 2,
      (loss) => (1 - loss) * (1 + loss),
      (loss) => (1 - loss) ** 2 + 2 * loss * (1 - loss),
      (loss) => 1 - loss * loss,
      (loss) => 1 - loss + loss * (1 - loss),
    ],
    wrong: [
      (loss) => 1 - loss,
      (loss) => (1 - loss) ** 2,
      (loss) => (1 - loss) ** 3,
      (loss) => (1 - loss) ** 4,
      (loss) => (1 - loss) ** 6,
      (loss) => 1 - loss ** 3,
      (loss) => 1 - loss ** 6,
      (loss) => loss ** 2,
      (loss) => (1 - loss ** 2) ** 2,
      (loss) => (1 - loss ** 2) ** 3,
      (loss) => 2 * loss * (1 - loss),
      () => 1,
    ],
  },
  '4.1 (probability that both generals attack)': {
    check: bothAttack,
    right: [
      (m = 0, loss = 0) => (1 - loss) ** m,
      (m = 0, loss = 0) => ((1 - loss) ** (m / 2)) ** 2,
      (m = 0, loss = 0) => exp(m * log(1 - loss)),
      (m = 0, loss = 0) => Array.from({ length: m }, () => 1 - loss).reduce((a, b) => a * b, 1),
      (m = 0, loss = 0) => {
        let both = 1;
        for (let message = 1; message <= m; message++) both -= both * loss;
        return both;
      },
    ],
    wrong: [
      (_, loss = 0) => 1 - loss,
      (m = 0, loss = 0) => 1 - loss ** m,
      (m = 0, loss = 0) => loss ** m,
      (m = 0, loss = 0) => 1 - (1 - loss) ** m,
      (m = 0, loss = 0) => 1 - m * loss,
      (m = 0, loss = 0) => (1 - loss) / m,
      (m = 0, loss = 0) => (1 - loss) ** (m - 1),
      (m = 0, loss = 0) => (1 - loss) ** (m + 1),
      (m = 0, loss = 0) => (1 - loss) ** 2 * (m > 1 ? 1 : 0),
      (m = 0, loss = 0) => loss * (1 - loss) ** (m - 1),
      (m = 0, loss = 0) => (1 - loss) ** floor(m / 2),
      () => 0.32768,
    ],
  },
  '5.1 (tolerated crashes)': {
    check: mayStop,
    right: [
      (n = 0) => floor((n - 1) / 2),
      (n = 0) => ceil(n / 2) - 1,
      (n = 0) => n - (floor(n / 2) + 1),
      (n = 0) => (n - 1) >> 1,
      (n = 0) => (n % 2 === 0 ? n / 2 - 1 : (n - 1) / 2),
    ],
    wrong: [
      (n = 0) => n / 2,
      (n = 0) => floor(n / 2),
      (n = 0) => ceil(n / 2),
      (n = 0) => floor(n / 2) + 1,
      (n = 0) => (n - 1) / 2,
      (n = 0) => n - 1,
      (n = 0) => n,
      (n = 0) => max(0, floor(n / 2) - 1),
      (n = 0) => floor(n / 3),
      (n = 0) => floor((n - 1) / 3),
      () => 1,
      () => 0,
    ],
  },
  '5.2 (probability that a message never arrives)': {
    check: neverArrives,
    right: [
      (loss = 0, mean = 1, life = 0) => loss + (1 - loss) * exp(-life / mean),
      (loss = 0, mean = 1, life = 0) => 1 - (1 - loss) * (1 - exp(-life / mean)),
      (loss = 0, mean = 1, life = 0) => exp(-life / mean) + loss * (1 - exp(-life / mean)),
      (loss = 0, mean = 1, life = 0) => loss + exp(-life / mean) - loss * exp(-life / mean),
      (loss = 0, mean = 1, life = 0) => 1 + (loss - 1) * (1 - Math.E ** (-life / mean)),
    ],
    wrong: [
      (loss) => loss,
      (loss = 0, mean = 1, life = 0) => min(1, loss + exp(-life / mean)),
      (loss = 0, mean = 1, life = 0) => loss * exp(-life / mean),
      (_, mean = 1, life = 0) => exp(-life / mean),
      (_, mean = 1, life = 0) => 1 - exp(-life / mean),
      (loss = 0, mean = 1, life = 0) => (1 - loss) * exp(-life / mean),
      (loss = 0, mean = 1, life = 0) => (1 - loss) * (1 - exp(-life / mean)),
      (loss = 0, mean = 1, life = 0) => loss + (1 - loss) * (1 - exp(-life / mean)),
      (loss = 0, mean = 1, life = 0) => loss + (1 - loss) * exp(-mean / life),
      (loss = 0, mean = 1, life = 0) => loss + (1 - loss) * exp(-life * mean),
      (loss = 0, mean = 1, life = 0) => (life < mean ? 1 : loss),
      () => 0,
    ],
  },
  '6.1 (majority quorum)': {
    check: isQuorum,
    right: [
      (voices = 0, nodes = 0) => voices > nodes / 2,
      (voices = 0, nodes = 0) => 2 * voices > nodes,
      (voices = 0, nodes = 0) => voices >= floor(nodes / 2) + 1,
      (voices = 0, nodes = 0) => nodes - voices < voices,
      (voices = 0, nodes = 0) => voices >= ceil((nodes + 1) / 2),
    ],
    wrong: [
      (voices = 0, nodes = 0) => voices >= nodes / 2,
      (voices = 0, nodes = 0) => voices >= ceil(nodes / 2),
      (voices = 0, nodes = 0) => voices >= floor(nodes / 2),
      (voices = 0, nodes = 0) => voices > ceil(nodes / 2),
      (voices = 0, nodes = 0) => voices > round(nodes / 2),
      (voices = 0, nodes = 0) => voices === floor(nodes / 2) + 1,
      (voices, nodes) => voices === nodes,
      (voices = 0, nodes = 0) => voices >= nodes - 1,
      (voices = 0, nodes = 0) => 3 * voices > 2 * nodes,
      (voices = 0, nodes = 0) => voices < nodes / 2,
      (voices = 0) => voices >= 1,
      (voices = 0) => voices >= 3,
    ],
  },
  '6.3 (break-even loss rate)': {
    check: harmsFrom,
    right: [
      (n = 0) => 1 - sqrt((n + 1) / (2 * n)),
      (n = 0) => 1 - sqrt((floor(n / 2) + 1) / n),
      (n = 0) => 1 - sqrt(0.5 + 0.5 / n),
      (n = 0) => 1 - ((n + 1) / 2 / n) ** 0.5,
      (n = 0) => 1 - exp(log((n + 1) / (2 * n)) / 2),
    ],
    wrong: [
      (n = 0) => (n + 1) / (2 * n),
      (n = 0) => 1 - (n + 1) / (2 * n),
      (n = 0) => sqrt((n + 1) / (2 * n)),
      (n = 0) => 1 - sqrt((n - 1) / (2 * n)),
      (n = 0) => 1 - sqrt((n + 3) / (2 * (n + 2))),
      (n = 0) => 1 - ((n + 1) / (2 * n)) ** 2,
      (n = 0) => trunc(100 * (1 - sqrt((n + 1) / (2 * n)))) / 100,
      (n = 0) => 100 * (1 - sqrt((n + 1) / (2 * n))),
      (n = 0) => 1 / n,
      () => 1 - sqrt(1 / 2),
      () => 0.1835,
      () => 0.5,
    ],
  },
  '6.4 (rounds needed)': {
    check: roundsFor,
    right: [
      (success = 0, sure = 0) => ceil(log(1 - sure) / log(1 - success)),
      (success = 0, sure = 0) => ceil(Math.log2(1 - sure) / Math.log2(1 - success)),
      (success = 0, sure = 0) => ceil(Math.log1p(-sure) / Math.log1p(-success)),
      (success = 0, sure = 0) => {
        let rounds = 1;
        while (1 - (1 - success) ** rounds < sure) rounds++;
        return rounds;
      },
      (success = 0, sure = 0) => {
        let rounds = 0;
        let failed = 1;
        for (; failed > 1 - sure; rounds++) failed *= 1 - success;
        return rounds;
      },
    ],
    wrong: [
      (success = 0, sure = 0) => log(1 - sure) / log(1 - success),
      (success = 0, sure = 0) => floor(log(1 - sure) / log(1 - success)),
      (success = 0, sure = 0) => round(log(1 - sure) / log(1 - success)),
      (success = 0, sure = 0) => ceil(log(1 - sure) / log(1 - success)) + 1,
      (success = 0, sure = 0) => ceil(log(sure) / log(success)),
      (success = 0, sure = 0) => ceil(sure / success),
      (success = 0) => ceil(1 / success),
      (_, sure = 0) => ceil(1 / (1 - sure)),
      (success = 0, sure = 0) => ceil(log(1 - success) / log(1 - sure)),
      () => 1,
      () => 100,
      () => 0,
    ],
  },
};

const sortByAttempt = (reports: readonly Report[]) =>
  listReported(reports).toSorted((a, b) => b.attempt - a.attempt);
const choices: Answers<Choice> = {
  check: proposal,
  right: [
    (reports, own) => sortByAttempt(reports)[0]?.value ?? own,
    (reports, own) =>
      listReported(reports).reduce((a, b) => (b.attempt > a.attempt ? b : a), { attempt: 0, value: own })
        .value,
    (reports, own) => {
      const newest = max(...listReported(reports).map(({ attempt }) => attempt));
      return listReported(reports).find(({ attempt }) => attempt === newest)?.value ?? own;
    },
    (reports, own) => (reports.every((one) => one === null) ? own : sortByAttempt(reports)[0]?.value),
    (reports, own) =>
      listReported(reports)
        .toSorted((a, b) => a.attempt - b.attempt)
        .pop()?.value ?? own,
  ],
  wrong: [
    (_, own) => own,
    (reports) => sortByAttempt(reports)[0]?.value,
    (reports, own) => sortByAttempt(reports).at(-1)?.value ?? own,
    (reports, own) => listReported(reports)[0]?.value ?? own,
    (reports, own) => listReported(reports).at(-1)?.value ?? own,
    (reports, own) => reports[0]?.value ?? own,
    (reports, own) => (reports.includes(null) ? own : (sortByAttempt(reports)[0]?.value ?? own)),
    (reports, own) =>
      listReported(reports).length > reports.length / 2 ? sortByAttempt(reports)[0]?.value : own,
    (reports, own) =>
      listReported(reports)
        .map(({ value }) => value)
        .toSorted()[0] ?? own,
    (reports, own) => sortByAttempt(reports)[0] ?? own,
    (reports, own) => sortByAttempt(reports)[1]?.value ?? own,
    () => 'tea',
  ],
};

const claims: Answers<Rows> = {
  check: nonTrivial,
  right: [
    (rows) => rows.flat().includes(0) && rows.flat().includes(1),
    (rows) => new Set(rows.flat()).size === 2,
    (rows) => [0, 1].every((bit) => rows.some((row) => row.includes(bit))),
    (rows) => min(...rows.flat()) === 0 && max(...rows.flat()) === 1,
    (rows) => rows.some((row) => row.includes(0)) && rows.some((row) => row.includes(1)),
  ],
  wrong: [
    (rows) => rows.every((row) => row.length === 2),
    (rows) => rows.some((row) => row.length === 2),
    (rows) => rows.every((row) => row.length > 0),
    (rows) => rows[0]?.includes(0) && rows.at(-1)?.includes(1),
    (rows) => rows[0]?.[0] !== rows.at(-1)?.[0],
    (rows) => rows.flat().includes(1),
    (rows) => rows.flat().includes(0),
    (rows) => rows.flat().length > 0,
    (rows) => new Set(rows.map(String)).size > 1,
    (rows) => new Set(rows.flat()).size === 1,
    () => true,
    () => false,
  ],
};

const all: { readonly [assignment: string]: Answers<never> } = {
  ...(numbers as { readonly [assignment: string]: Answers<never> }),
  '5.3 (choosing a proposal)': choices as Answers<never>,
  '3.2 (non-triviality)': claims as Answers<never>,
};

tryAnswers(all);
