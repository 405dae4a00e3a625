import { explore } from '../../engines/explore/explore.js';
import type { Run } from '../../engines/simulate/run.js';
import { consistency } from '../../engines/state-space/properties.js';
import { referencePaxos } from '../../experiments/paxos/reference-paxos.js';
import { answered, type Feedback, type Finding, feedback, notAFunction } from '../shared/feedback.js';
import { questionsWith } from '../shared/per-student-questions.js';

/** What a node tells a leader: what it agreed to last, and in which attempt; null: nothing yet. */
export type Opinion = { readonly attempt: number; readonly value: string } | null;

type Answer = (opinions: readonly Opinion[], own: string) => string;

/** 5.3: what a leader proposes that has heard the opinions of a majority. Right is the newest one, or its own. */
export function proposal(answer: Answer): Feedback {
  return feedback('5.3', 4, () => {
    const shape = notAFunction(answer, "proposal(opinions, 'tea')");
    if (shape !== null) return shape;
    const cases = questionsWith(CASES, drawnOpinions);
    const given = cases.map((opinions): unknown => answer(structuredClone(opinions) as Opinion[], OWN));
    const asked = (i: number) => `proposal(${JSON.stringify(cases[i])}, '${OWN}')`;
    const shapeless = given.findIndex((value) => typeof value !== 'string');
    if (shapeless >= 0) {
      // A promise's failure is not the news: unhandled, it would end the process.
      Promise.resolve(given[shapeless]).catch(() => {});
      return {
        verdict: 'wrong shape',
        message: `${asked(shapeless)} must be a value, a text, but is ${answered(given[shapeless])}.`,
      };
    }
    const off = cases.findIndex((opinions, i) => given[i] !== newest(opinions, OWN));
    if (off < 0) {
      return {
        verdict: 'right',
        message:
          'Whatever a majority has agreed to, one of those asked knows it, and nobody has agreed to anything else since.',
      };
    }
    const mistake = MISTAKES.find(({ rule }) =>
      cases.every((opinions, i) => given[i] === rule(opinions, OWN)),
    );
    if (mistake !== undefined)
      return { verdict: 'known mistake', message: mistake.message, ...mistake.shows?.() };
    return {
      verdict: 'wrong',
      message: `${asked(off)} is '${given[off]}'. ${WHY[newest(cases[off] as Opinion[], OWN) === OWN ? 'free' : 'bound']}`,
    };
  });
}

const OWN = 'tea';

const told = (opinions: readonly Opinion[]) => opinions.filter((one) => one !== null);

const newest: Answer = (opinions, own) =>
  told(opinions).reduce((best, one) => (one.attempt > best.attempt ? one : best), { attempt: 0, value: own })
    .value;

const at = (attempt: number, value: string): Opinion => ({ attempt, value });

const CASES: readonly (readonly Opinion[])[] = [
  [null, null],
  [null, null, null],
  [at(1, 'coffee'), null],
  [null, at(2, 'water')],
  [at(1, 'coffee'), at(2, 'water')],
  [at(2, 'water'), at(1, 'coffee')],
  [at(1, 'coffee'), at(1, 'coffee'), at(3, 'water')],
  [at(4, 'water'), at(1, 'coffee'), at(1, 'coffee')],
  [null, at(1, 'milk'), at(12, 'coffee'), at(9, 'water')],
  [at(2, 'apple juice'), null, at(5, 'coffee'), at(5, 'coffee'), at(3, 'water')],
  [null, null, at(7, 'tea'), at(8, 'beer')],
];

/** What a majority may tell: whoever agreed in the same attempt agreed to the same. */
const drawnOpinions = (draw: (below: number) => number): readonly Opinion[] =>
  Array.from({ length: 2 + draw(4) }, () => {
    const attempt = draw(40);
    return attempt < 10 ? null : at(attempt, `drink ${(7 * attempt) % 5}`);
  });

const WHY = {
  free: 'Nobody has agreed to anything yet, so it may propose its own value.',
  bound:
    'A majority may have agreed to the value of the newest attempt already. If the leader proposes another value, two values may be decided.',
} as const;

const mostFrequent: Answer = (opinions, own) => {
  const values = told(opinions).map(({ value }) => value);
  const count = (value: string) => values.filter((one) => one === value).length;
  return values.reduce((best, value) => (count(value) > count(best) ? value : best), values[0] ?? own);
};

/** A shortest run of Paxos whose leaders take the first opinion that they hear, with two decided values. */
const firstHeard = (): Pick<Finding, 'run' | 'names'> => {
  const hasty = referencePaxos({ leaders: 3, mutant: 'first-last' });
  const reduce = { dropDead: true, symmetry: true };
  const [found] = explore(hasty, { properties: [consistency], reduce }).properties;
  return {
    run: (found?.run ?? null) as Run | null,
    names: ['leader 1', 'leader 2', 'leader 3', 'node A', 'node B', 'node C'],
  };
};

const MISTAKES: readonly {
  readonly rule: Answer;
  readonly message: string;
  readonly shows?: () => Pick<Finding, 'run' | 'names'>;
}[] = [
  {
    rule: (_, own) => own,
    message:
      'Then why ask? A majority may have agreed to a value already. If the leader proposes its own value, a second value may be decided.',
  },
  {
    rule: (opinions, own) => told(opinions)[0]?.value ?? own,
    message:
      'The first value in the list may come from an attempt that failed, while a newer attempt has succeeded. This run shows what can happen.',
    shows: firstHeard,
  },
  {
    rule: (opinions, own) => told(opinions).at(-1)?.value ?? own,
    message: 'That is the last in the list. In which order opinions arrive says nothing; their attempts do.',
  },
  {
    rule: mostFrequent,
    message:
      'The opinions of a majority, not the most frequent opinion! It is no vote: one node may be the only one here that knows what the newest attempt has settled.',
  },
  {
    rule: (opinions, own) =>
      told(opinions).reduce<{ attempt: number; value: string } | null>(
        (best, one) => (best === null || one.attempt < best.attempt ? one : best),
        null,
      )?.value ?? own,
    message:
      'That is the oldest. An old attempt may have failed, and a newer one may have succeeded with another value.',
  },
  {
    rule: (opinions, own) => (opinions.includes(null) ? own : newest(opinions, own)),
    message:
      'A node that has agreed to nothing tells you nothing about the others. The value of one other node may be decided already.',
  },
];
