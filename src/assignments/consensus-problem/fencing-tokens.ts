import { createRunner, type Run } from '../../engines/simulate/run.js';
import { lockedCounter } from '../../experiments/locked-counter.js';
import { exponential } from '../../model/network.js';
import { fenced } from '../../protocols/services/lock-client-and-store.js';
import {
  answered,
  answerTo,
  type Feedback,
  type Finding,
  feedback,
  notAFunction,
} from '../shared/feedback.js';
import { questionsWith } from '../shared/per-student-questions.js';

/**
 * 2.3: which tokens a store should serve, that it be used by one at a time though a lock with a timeout lets in two. Right
 * is whoever comes with a token at least as new as the newest one seen; told by every pair of small tokens.
 */
export function accepts(answer: (token: number, newest: number) => boolean): Feedback {
  return feedback('2.3', 3, () => {
    const shape = notAFunction(answer, 'accepts(token, newest)');
    if (shape !== null) return shape;
    const ask = (token: number, newest: number): unknown =>
      answerTo('accepts', answer as (...given: number[]) => unknown, token, newest);
    const pairs = questionsWith(PAIRS, (draw) => {
      const newest = 6 + draw(100);
      return [newest - 2 + draw(5), newest] as const;
    });
    const given = pairs.map(([token, newest]) => ({ token, newest, said: ask(token, newest) }));
    const shapeless = given.find(({ said }) => typeof said !== 'boolean');
    if (shapeless !== undefined) {
      const { token, newest, said } = shapeless;
      return {
        verdict: 'wrong shape',
        message: `accepts(${token}, ${newest}) must be true or false, but is ${answered(said)}.`,
      };
    }
    const unsteady = given.find(({ token, newest, said }) => ask(token, newest) !== said);
    if (unsteady !== undefined) {
      return {
        verdict: 'known mistake',
        message: `Asked twice, accepts(${unsteady.token}, ${unsteady.newest}) answers differently. It may look at its two numbers only.`,
      };
    }
    const does = (rule: Rule) => given.every(({ token, newest, said }) => said === rule(token, newest));
    if (does(fenced)) {
      return {
        verdict: 'right',
        message:
          'A node with an older token has lost the lock, even if it does not know that. So two nodes may think that they have the lock, but the store serves only the newer one.',
      };
    }
    // A table of what it said: a function that keeps something in a variable outside cannot do so in the runs below.
    const said = new Map(given.map((one) => [`${one.token} ${one.newest}`, one.said as boolean]));
    const shown = harm((token, newest) => said.get(`${token} ${newest}`) ?? fenced(token, newest));
    const mistake = MISTAKES.find(({ rule }) => does(rule));
    if (mistake !== undefined) return { verdict: 'known mistake', message: mistake.message, ...shown };
    const off = given.find(
      ({ token, newest, said }) => said !== fenced(token, newest),
    ) as (typeof given)[number];
    return {
      verdict: 'wrong',
      message: `accepts(${off.token}, ${off.newest}) is ${off.said}: the store has seen token ${off.newest}, and token ${off.token} comes. Who of the two has the lock now?`,
      ...shown,
    };
  });
}

type Rule = (token: number, newest: number) => boolean;

/** Tokens begin at 1; a store that has seen none has seen 0. */
const PAIRS = [1, 2, 3, 4, 5].flatMap((token) =>
  [0, 1, 2, 3, 4, 5].map((newest) => [token, newest] as const),
);

const MISTAKES: readonly { readonly rule: Rule; readonly message: string }[] = [
  {
    rule: () => true,
    message:
      'That serves everybody. A holder whose lock was taken away writes over what the next one has written.',
  },
  {
    rule: () => false,
    message: 'That serves nobody, not even who has the lock.',
  },
  {
    rule: (token, newest) => token > newest,
    message:
      'That serves each token once. But a node reads first, and then writes with the same token. The store would refuse the write.',
  },
  {
    rule: (token, newest) => token <= newest,
    message: 'That is the wrong way round: the newest token is that of who has the lock now.',
  },
  {
    rule: (token, newest) => token < newest,
    message: 'That is the wrong way round: it serves only those who have lost the lock.',
  },
  {
    rule: (token, newest) => token === newest,
    message: 'That serves whoever has been here last, and so nobody who comes for the first time.',
  },
  {
    rule: (token, newest) => token === newest || token === newest + 1,
    message:
      'Nearly. A node may crash before it comes to the store. Then the store never sees its token, and one number is missing.',
  },
  {
    rule: (token, newest) => token === newest + 1,
    message:
      'A node reads first, and then writes with the same token. And if a node crashes before it comes to the store, one number is missing.',
  },
];

const NAMES = ['lock', 'A', 'B', 'store'];
/** A picture of more shows nothing. */
const MOST_EVENTS = 60;

/** A run in which one of the additions is lost, the shortest of some; nothing where there is none among them. */
function harm(rule: Rule): Pick<Finding, 'run' | 'names'> {
  const runOnce = createRunner(lockedCounter({ accepts: rule, delay: exponential(2) }), MOST_EVENTS);
  const runs = Array.from({ length: 200 }, (_, trial) => runOnce({ trial }));
  const harmed = runs.filter(({ outcomes }) => outcomes.lost);
  const shortest = harmed.reduce<Run | null>(
    (best, one) => (best === null || one.events.length < best.events.length ? one : best),
    null,
  );
  return shortest === null ? {} : { run: shortest, names: NAMES };
}
