import { answered, answerTo, type Feedback, feedback, notAFunction } from '../shared/feedback.js';

type Rule = (lasts: number, accepts: number, nodes: number) => boolean;

/**
 * 7.3: whether rounds never accept different values, if leaders wait for `lasts` Last messages and for `accepts` Accept messages of
 * `nodes` acceptors. Right is lasts + accepts > nodes.
 *
 * Source: H. Howard, D. Malkhi and A. Spiegelman, "Flexible Paxos: quorum intersection revisited" (2016).
 */
export function safeQuorums(answer: Rule): Feedback {
  return feedback('7.3', 3, () => {
    const shape = notAFunction(answer, 'safeQuorums(lasts, accepts, nodes)');
    if (shape !== null) return shape;
    const answers = POINTS.map((at) => ({
      at,
      given: answerTo('safeQuorums', answer as (...given: number[]) => unknown, ...at),
    }));
    const shapeless = answers.find(({ given }) => typeof given !== 'boolean');
    if (shapeless !== undefined) {
      return {
        verdict: 'wrong shape',
        message: `safeQuorums(${shapeless.at.join(', ')}) must be true or false, but is ${answered(shapeless.given)}.`,
      };
    }
    const off = answers.filter(({ at, given }) => given !== share(...at));
    // What is not safe is the worse mistake, and few acceptors show it best.
    const first = off.find(({ given }) => given === true) ?? off[0];
    if (first === undefined) {
      return {
        verdict: 'right',
        message:
          'Any group that answers with Last shares an acceptor with any group that has accepted. That is all that Paxos needs: ' +
          'lasts + accepts > nodes. Majorities are the usual choice, but not the only one.',
      };
    }
    const mistake = MISTAKES.find(({ rule }) => answers.every(({ at, given }) => given === rule(...at)));
    const story = storyOf(first.at);
    return mistake === undefined
      ? { verdict: 'wrong', message: story }
      : { verdict: 'known mistake', message: `${mistake.message} ${story}` };
  });
}

const share: Rule = (lasts, accepts, nodes) => lasts + accepts > nodes;

const upTo = (most: number): number[] => Array.from({ length: most }, (_, i) => i + 1);

const POINTS = upTo(7).flatMap((nodes) =>
  upTo(nodes).flatMap((lasts) => upTo(nodes).map((accepts) => [lasts, accepts, nodes] as const)),
);

/** Some acceptors by their letters, from one on. */
const lettersOf = (first: number, count: number): string =>
  [...'ABCDEFG'].slice(first, first + count).join(', ');

/** Why an answer is wrong, told of one case. */
function storyOf([lasts, accepts, nodes]: readonly [number, number, number]): string {
  const call = `safeQuorums(${lasts}, ${accepts}, ${nodes})`;
  if (share(lasts, accepts, nodes)) {
    return (
      `${call} should be true: any ${lasts} and any ${accepts} of ${nodes} acceptors share one. ` +
      'It has accepted the older value, and tells the next leader.'
    );
  }
  return (
    `${call} should be false. Round 1 can be accepted by ${lettersOf(0, accepts)}. ` +
    `The leader of round 2 can hear only from ${lettersOf(accepts, lasts)}. That group does not know the value.`
  );
}

const MISTAKES: readonly { readonly rule: Rule; readonly message: string }[] = [
  {
    rule: (lasts, accepts, nodes) => lasts > nodes / 2 && accepts > nodes / 2,
    message: 'Two majorities are safe, but other numbers are safe, too.',
  },
  {
    rule: (lasts, accepts, nodes) => lasts + accepts >= nodes,
    message: 'If the two numbers add up to exactly all acceptors, the two groups need not share one.',
  },
  {
    rule: (_, accepts, nodes) => accepts > nodes / 2,
    message: 'It does not look at the number of Last messages.',
  },
  {
    rule: (lasts, _, nodes) => lasts > nodes / 2,
    message: 'It does not look at the number of Accept messages.',
  },
  {
    rule: (lasts, accepts, nodes) => lasts > nodes / 2 || accepts > nodes / 2,
    message: 'One majority alone is not enough.',
  },
  {
    rule: (lasts, accepts, nodes) => lasts >= nodes / 2 && accepts >= nodes / 2,
    message: 'Two halves need not share an acceptor.',
  },
  {
    rule: (lasts, accepts, nodes) => lasts + accepts <= nodes,
    message: 'It is the other way round.',
  },
];
