import { explore } from '../../engines/explore/explore.js';
import { consistency } from '../../engines/properties/properties.js';
import { referencePaxos } from '../../experiments/paxos/reference-paxos.js';
import { assignment } from '../authoring/assignment.js';
import {
  type Evidence,
  ignoreRejection,
  type Mistake,
  requireFunction,
  wrongResult,
} from '../shared/feedback.js';
import { addStudentQuestions } from '../shared/per-student-questions.js';

/** The value that an acceptor last accepted and its round (`attempt`), or null if there is none. */
export type Opinion = { readonly attempt: number; readonly value: string } | null;

type Answer = (opinions: readonly Opinion[], own: string) => string;

/** The value that a leader proposes after hearing from a majority. */
export const proposal = assignment({
  name: 'proposal',
  points: 4,
  checks: (answer: Answer) => {
    requireFunction(answer, "proposal(opinions, 'tea')");
    const cases = addStudentQuestions(CASES, drawOpinions);
    const given = cases.map((opinions) =>
      ignoreRejection(answer(structuredClone(opinions) as Opinion[], OWN)),
    );
    const formatCase = (i: number) => `proposal(${JSON.stringify(cases[i])}, '${OWN}')`;
    const malformed = given.findIndex((value) => typeof value !== 'string');
    if (malformed >= 0) throw wrongResult(formatCase(malformed), 'a string', given[malformed]);
    const mismatch = cases.findIndex((opinions, i) => given[i] !== newest(opinions, OWN));
    if (mismatch < 0) {
      return {
        verdict: 'right',
        message:
          'If a value is chosen, the quorum reports its round or a higher one, and every higher round has proposed the same value.',
      };
    }
    const mistake = MISTAKES.find(({ rule }) =>
      cases.every((opinions, i) => given[i] === rule(opinions, OWN)),
    );
    if (mistake !== undefined)
      return { verdict: 'known mistake', message: mistake.message, ...mistake.findEvidence?.() };
    return {
      verdict: 'wrong',
      message: `${formatCase(mismatch)} is '${given[mismatch]}'. ${WHY[newest(cases[mismatch] as Opinion[], OWN) === OWN ? 'free' : 'bound']}`,
    };
  },
});

const OWN = 'tea';

const withoutNulls = (opinions: readonly Opinion[]) => opinions.filter((one) => one !== null);

const newest: Answer = (opinions, own) =>
  withoutNulls(opinions).reduce((best, one) => (one.attempt > best.attempt ? one : best), {
    attempt: 0,
    value: own,
  }).value;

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

/** Draws consistent opinions: the same attempt always has the same value. */
const drawOpinions = (draw: (below: number) => number): readonly Opinion[] =>
  Array.from({ length: 2 + draw(4) }, () => {
    const attempt = draw(40);
    return attempt < 10 ? null : at(attempt, `drink ${(7 * attempt) % 5}`);
  });

const WHY = {
  free: 'No acceptor reports a value, so the leader must propose its own value.',
  bound:
    'The value of the highest round may already be chosen. If the leader proposes another, two values may be chosen.',
} as const;

const mostFrequent: Answer = (opinions, own) => {
  const values = withoutNulls(opinions).map(({ value }) => value);
  const count = (value: string) => values.filter((one) => one === value).length;
  return values.reduce((best, value) => (count(value) > count(best) ? value : best), values[0] ?? own);
};

/** Finds a shortest run that decides two values when leaders adopt the first opinion that they receive. */
const findFirstOpinionRun = (): Evidence => {
  const hasty = referencePaxos({ leaders: 3, mutant: 'first-last' });
  const reduce = { dropDead: true, symmetry: true };
  const [found] = explore(hasty, { properties: [consistency], reduce }).properties;
  return {
    run: found?.run ?? null,
    names: ['leader 1', 'leader 2', 'leader 3', 'node A', 'node B', 'node C'],
  };
};

const MISTAKES: readonly Mistake<Answer>[] = [
  {
    rule: (_, own) => own,
    message:
      'Your function ignores the replies. A reported value may already be chosen, and then the leader must not propose its own.',
  },
  {
    rule: (opinions, own) => withoutNulls(opinions)[0]?.value ?? own,
    message:
      'The first value in the list may come from a round that failed, while a higher round has succeeded. This run shows what can happen.',
    findEvidence: findFirstOpinionRun,
  },
  {
    rule: (opinions, own) => withoutNulls(opinions).at(-1)?.value ?? own,
    message:
      'That is the last value in the list. The order of arrival means nothing, so compare the rounds in `attempt`.',
  },
  {
    rule: mostFrequent,
    message:
      'That is the most frequent value, but this is not a vote. A single acceptor of the quorum may be the only one that reports the chosen value.',
  },
  {
    rule: (opinions, own) => withoutNulls(opinions).sort((a, b) => a.attempt - b.attempt)[0]?.value ?? own,
    message:
      'That is the oldest proposal. Its round may have failed, and a higher one may have chosen another value.',
  },
  {
    rule: (opinions, own) => (opinions.includes(null) ? own : newest(opinions, own)),
    message:
      'An acceptor that has accepted nothing tells you nothing about the others. A value that another one reports may already be chosen.',
  },
];
