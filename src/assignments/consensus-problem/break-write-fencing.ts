import { formatValue } from '../../util/arguments/argument-checks.js';
import { assignment } from '../authoring/assignment.js';
import {
  AnswerError,
  type Finding,
  ignoreRejection,
  requireFunction,
  wrongResult,
} from '../shared/feedback.js';

/** In the order of their tokens, which start at 1. */
const CLIENTS = ['A', 'B', 'C'];
const REQUESTS = CLIENTS.flatMap((client) => [`${client} reads`, `${client} writes`]);
const TARGET = 2;

function requireSchedule(given: unknown): readonly string[] {
  if (!Array.isArray(given))
    throw wrongResult('arrivalOrder()', "an array of requests such as 'A reads'", given);
  for (const request of given) {
    if (!REQUESTS.includes(request))
      throw new AnswerError(
        `${formatValue(request)} is not a request. Use ${REQUESTS.map(formatValue).join(', ')}.`,
      );
  }
  for (const request of REQUESTS) {
    if (given.filter((one) => one === request).length !== 1)
      throw new AnswerError(`The schedule must contain '${request}' exactly once.`);
  }
  const early = CLIENTS.find(
    (client) => given.indexOf(`${client} writes`) < given.indexOf(`${client} reads`),
  );
  if (early !== undefined) throw new AnswerError(`${early} writes before it reads. Each client reads first.`);
  return given;
}

/** Runs a store that looks at tokens only in writes. */
function runStore(schedule: readonly string[]) {
  const valuesRead = new Map<string, number>();
  const steps: string[] = [];
  let counter = 0;
  let newestToken = 0;
  let refused = 0;
  for (const request of schedule) {
    const client = request.charAt(0);
    const token = CLIENTS.indexOf(client) + 1;
    if (request.endsWith('reads')) {
      valuesRead.set(client, counter);
      steps.push(`${request} ${counter}`);
    } else if (token < newestToken) {
      refused += 1;
      steps.push(`${request} with token ${token}, and is refused: the store has seen token ${newestToken}`);
    } else {
      newestToken = token;
      counter = (valuesRead.get(client) as number) + 1;
      steps.push(`${request} ${counter} with token ${token}`);
    }
  }
  return { counter, refused, steps };
}

/** A schedule that loses an update at a store that fences only writes. */
export const arrivalOrder = assignment({
  name: 'arrivalOrder',
  points: 3,
  checks: (answer: () => readonly string[]): Finding => {
    requireFunction(answer, 'arrivalOrder()');
    const { counter, refused, steps } = runStore(requireSchedule(ignoreRejection(answer())));
    const withSteps = (headline: string): string => [headline, ...steps].join('\n');
    if (refused > 0) {
      const headline =
        'The store refuses a write. That client knows that it failed, so its update is not silently lost.';
      return { verdict: 'known mistake', message: withSteps(headline) };
    }
    if (counter === CLIENTS.length)
      return {
        verdict: 'wrong',
        message: withSteps('Each client reads the latest write, so nothing is lost.'),
      };
    if (counter !== TARGET) {
      const headline = `You broke the store, but the counter ends at ${counter}. Make it end at ${TARGET}.`;
      return { verdict: 'wrong', message: withSteps(headline), share: 2 / 3 };
    }
    return {
      verdict: 'right',
      message: withSteps(
        'The store accepts three increments and counts two. The store must remember the token of a read too, so that no older client can write after it.',
      ),
    };
  },
  hints: [
    'If no write is refused, the order of the three writes is fixed. What remains is to place the reads.',
    'A client can be paused for any time between its read and its write. When is the value that it read out of date?',
  ],
});
