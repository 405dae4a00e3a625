import { assignment } from '../authoring/assignment.js';
import {
  type Finding,
  type Mistake,
  requireFields,
  requireFunction,
  type Task,
  wrongField,
} from '../shared/feedback.js';
import { callWithOpenParts, reportOpenParts, selectAnswered } from '../shared/open-parts.js';
import { checkStudentCase } from '../shared/per-student-cases.js';
import { createRandom } from '../shared/per-student-questions.js';
import { listRelays, listVotes, type Receive, relayOrders, takeMajority } from './oral-messages-model.js';

const NODES = 7;
const OTHERS = [2, 3, 4, 5, 6];

/** Lieutenant 1's results for the other lieutenants, and its decision. */
export interface OralTrace {
  readonly results: readonly number[];
  readonly decision: number;
}

const listResults = (receive: Receive): number[] => listVotes(NODES, receive, 1).slice(1);

const RESULT_MISTAKES: readonly Mistake<(receive: Receive) => number[]>[] = [
  {
    rule: (receive) => OTHERS.map((other) => receive([0, other], 1)),
    message:
      'Your results equal the orders of round 2, as in OM(1). In OM(2), each is only one of five votes on what that lieutenant said.',
  },
  {
    rule: (receive) =>
      OTHERS.map((sender) => {
        const relayed = listRelays(NODES, [0, sender], 1).map((other) => receive([0, other, sender], 1));
        return takeMajority([receive([0, sender], 1), ...relayed]);
      }),
    message:
      'Your results equal the majorities of what each lieutenant sent, but those orders are about different lieutenants. The votes for one result are the orders whose paths start in the same way.',
  },
];

function exposesMistakes(receive: Receive): boolean {
  // A lie is drawn when it is first read, so the released cases depend on reading the results first.
  const results = listResults(receive).join();
  return RESULT_MISTAKES.every(({ rule }) => rule(receive).join() !== results);
}

/** Draws a run in which the commander and one lieutenant send random bits. */
function drawRun(draw: (below: number) => number, isWanted = exposesMistakes): Receive {
  for (;;) {
    const traitors = [0, OTHERS[draw(OTHERS.length)]];
    const lies = new Map<string, number>();
    const receive = relayOrders(1, (path, to, bit) => {
      if (!traitors.includes(path.at(-1))) return bit;
      const key = `${path} to ${to}`;
      if (!lies.has(key)) lies.set(key, draw(2));
      return lies.get(key) as number;
    });
    if (isWanted(receive)) return receive;
  }
}

function drawDefaultRun(seed: string, isWanted = exposesMistakes): Receive {
  const random = createRandom(seed);
  return drawRun((below) => Math.floor(below * random()), isWanted);
}

const describeRun = (receive: Receive): Task => ({
  text: `the commander sent lieutenant 1 the order ${receive([0], 1)}. Each row has what a lieutenant s then sent to lieutenant 1, by path.`,
  given: OTHERS.map((sender) => ({
    s: sender,
    '[0, s]': receive([0, sender], 1),
    ...Object.fromEntries(
      OTHERS.map((other) => [`[0, ${other}, s]`, other === sender ? '–' : receive([0, other, sender], 1)]),
    ),
  })),
});

/** A trace whose decision may be open. */
type Trace = Pick<OralTrace, 'results'> & { readonly decision: unknown };

const isBit = (bit: unknown): boolean => bit === 0 || bit === 1;
const isDecision = (decision: unknown): boolean => decision === undefined || isBit(decision);

/** Returns the list under `key`, and the decision unless it is open. A decision alone earns nothing. */
function readAnswer(answer: unknown, key: string): [list: unknown, decision: unknown] {
  const [list] = selectAnswered(answer, [key]) ?? [];
  return [list, selectAnswered(answer, [key, 'decision'])?.[1]];
}

function requireTrace(answer: unknown): Trace {
  const [results, decision] = readAnswer(answer, 'results');
  requireFields(
    answer,
    'five results and a decision, each 0 or 1, such as { results: [0, 0, 0, 0, 0], decision: 0 }',
  );
  const isList = Array.isArray(results) && results.length === OTHERS.length;
  if (!isList || ![...results].every(isBit)) throw wrongField('results', 'a list of five bits', results);
  if (!isDecision(decision)) throw wrongField('decision', '0 or 1', decision);
  return { results, decision };
}

const listOpenParts = (decision: unknown): string[] => (decision === undefined ? ['decision'] : []);

function checkTrace({ results, decision }: Trace, receive: Receive): Finding {
  const open = listOpenParts(decision);
  if (results.join() !== listResults(receive).join()) {
    const mistake = RESULT_MISTAKES.find(({ rule }) => rule(receive).join() === results.join());
    if (mistake !== undefined)
      return reportOpenParts(open, { verdict: 'known mistake', message: mistake.message });
    return reportOpenParts(open, {
      verdict: 'wrong',
      message:
        'At least one result is wrong. The result for a lieutenant is the majority of five votes: what it sent in round 2, and what the four others say that it sent.',
    });
  }
  if (open.length > 0) return { ...reportOpenParts(open, undefined), share: 0.5 };
  const votes = listVotes(NODES, receive, 1);
  if (decision === takeMajority(votes))
    return { verdict: 'right', message: `Lieutenant 1 decides by the votes ${votes.join(', ')}.` };
  return {
    verdict: 'wrong',
    share: 0.5,
    message:
      "The results are right, but the decision is not. The commander's own order is a sixth vote, and a tie counts as retreat.",
  };
}

/**
 * The results and the decision of one lieutenant in a run of OM(2) with seven generals.
 *
 * @param name the student's name, which selects the case
 */
export const oralTrace = assignment({
  name: 'oralTrace',
  points: 2,
  checks: (answer: () => OralTrace, name?: string) =>
    checkStudentCase<Receive>('9.7', name, {
      usual: drawDefaultRun('9.7'),
      own: drawRun,
      task: describeRun,
      finding: (receive) => {
        requireFunction(answer, 'myTrace()');
        return checkTrace(requireTrace(callWithOpenParts(answer)), receive);
      },
    }),
});

/** The number of votes to attack behind each of lieutenant 1's results, and its decision. */
export interface OralVotes {
  readonly attackVotes: readonly number[];
  readonly decision: number;
}

const countAttackVotes = (receive: Receive): number[] =>
  OTHERS.map((other) => listVotes(NODES, receive, 1, [0, other]).filter((vote) => vote === 1).length);

/** Whether a direct vote to attack breaks a tie, so that leaving it out changes a result. */
const needsDirectVote = (receive: Receive): boolean =>
  countAttackVotes(receive).some((count, i) => count === 3 && receive([0, OTHERS[i] as number], 1) === 1);

function checkVotes(answer: unknown, receive: Receive): Finding {
  const [attackVotes, decision] = readAnswer(answer, 'attackVotes');
  requireFields(
    answer,
    'five counts and a decision of 0 or 1, such as { attackVotes: [2, 2, 2, 2, 2], decision: 0 }',
  );
  const isList = Array.isArray(attackVotes) && attackVotes.length === OTHERS.length;
  if (!isList || ![...attackVotes].every(Number.isInteger))
    throw wrongField('attackVotes', 'a list of five whole numbers', attackVotes);
  if (!isDecision(decision)) throw wrongField('decision', '0 or 1', decision);
  if (attackVotes.join() === countAttackVotes(receive).join())
    return checkTrace({ results: listResults(receive), decision }, receive);
  return reportOpenParts(listOpenParts(decision), {
    verdict: 'wrong',
    message:
      'At least one count is wrong. Each result has five votes: the orders whose paths start in the same way, from rounds 2 and 3.',
  });
}

/**
 * Like the retired {@link oralTrace}, but asks for the votes, since five bits can be guessed.
 *
 * @param name the student's name, which selects the case
 */
export const oralVotes = assignment({
  name: 'oralVotes',
  points: 2,
  checks: (answer: () => OralVotes, name?: string) =>
    checkStudentCase<Receive>('oralVotes', name, {
      usual: drawDefaultRun('oralVotes', needsDirectVote),
      own: (draw) => drawRun(draw, needsDirectVote),
      task: describeRun,
      finding: (receive) => {
        requireFunction(answer, 'myVotes()');
        return checkVotes(callWithOpenParts(answer), receive);
      },
    }),
});
