import { type Run, run } from '../../engines/simulate/run.js';
import type { AnyRole } from '../../model/role.js';
import { system } from '../../model/system.js';
import { ringElection } from '../../protocols/election/ring-election.js';
import { formatValue } from '../../util/argument-checks.js';
import {
  answered,
  answerTo,
  called,
  type Feedback,
  type Finding,
  feedback,
  notAFunction,
} from '../shared/feedback.js';
import { questionsWith } from '../shared/per-student-questions.js';

/**
 * 2.2: how many messages with candidates' names an election in Chang and Roberts's ring takes, for nodes with these names in
 * this order, which all begin at once. Right is the sum of the ways to the next larger name, in any form; compared for all
 * orders of up to four names, and some of more.
 */
export function ringMessages(answer: (names: readonly number[]) => number): Feedback {
  return feedback('2.2', 3, () => {
    const shape = notAFunction(answer, 'ringMessages([3, 1, 2])');
    if (shape !== null) return shape;
    // A list of its own each time, as some sort it.
    const ask = (names: readonly number[]) => answerTo('ringMessages', answer, [...names]);
    const all = questionsWith(RINGS, (draw) => {
      const names = new Set<number>();
      while (names.size < 6) names.add(1 + draw(100));
      return [...names];
    });
    const rings = all.map((names) => ({ names, given: ask(names) as number }));
    const noNumber = rings.find(({ given }) => typeof given !== 'number' || Number.isNaN(given));
    if (noNumber !== undefined) return wrongShape(noNumber.names, answered(noNumber.given));

    const misses =
      (count: Count) =>
      ({ names, given }: (typeof rings)[number]) =>
        !(Math.abs(given - count(names)) < 1e-9);
    const off = rings.find(misses(exact));
    if (off === undefined) {
      return {
        verdict: 'right',
        message: 'Each name goes as far as the next larger one, and the largest all the way round.',
      };
    }
    const unsteady = rings.find(({ names, given }) => ask(names) !== given);
    if (unsteady !== undefined) {
      return {
        verdict: 'known mistake',
        message: `Asked twice, ${call(unsteady.names)} answers differently: it keeps something in a variable outside.`,
      };
    }
    const one = election(off.names);
    const shows = { run: one, names: off.names.map((name) => `node ${name}`) };
    const story = `${call(off.names)} is ${off.given}, but below, ${one.messages.length} are sent.`;
    const mistake = MISTAKES.find(({ count }) => !rings.some(misses(count)));
    if (mistake !== undefined) {
      return { verdict: 'known mistake', message: `${mistake.message} ${story}`, ...shows };
    }
    const noCount = rings.find(({ given }) => !Number.isInteger(given) || given < 0);
    if (noCount !== undefined) return wrongShape(noCount.names, formatValue(noCount.given));
    return {
      verdict: 'wrong',
      message: `${story} Follow one name after the other: where does it stop?`,
      ...shows,
    };
  });
}

const call = (names: readonly number[]) => called('ringMessages', names);

const wrongShape = (names: readonly number[], said: string): Finding => ({
  verdict: 'wrong shape',
  message: `${call(names)} must be a number of messages, such as 5, but is ${said}.`,
});

/** An election that ends when the leader knows: nothing is in the picture but what is to be counted. */
function election(names: readonly number[]): Run {
  const role: AnyRole = ringElection();
  const untold: AnyRole = {
    ...role,
    on: {
      Candidate: (me, message, from, self) =>
        message.name === self.input
          ? { ...me, leader: message.name }
          : role.on?.Candidate?.(me, message, from, self),
    },
  };
  return run(system({ nodes: names.length, role: untold, inputs: names }));
}

const orders = (names: readonly number[]): number[][] =>
  names.length === 0
    ? [[]]
    : names.flatMap((name) => orders(names.filter((one) => one !== name)).map((rest) => [name, ...rest]));

/** The smallest first, as the first that is answered wrong is shown. */
const RINGS: readonly (readonly number[])[] = [
  ...[2, 3, 4].flatMap((nodes) => orders(Array.from({ length: nodes }, (_, i) => i + 1))),
  [40, 7, 23, 91, 12],
  [6, 2, 9, 4, 1, 8, 3, 7, 5],
];

type Count = (names: readonly number[]) => number;

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

/** For each node, how far its name goes from node to node until one stops it: n where none does but its own. */
const ways = (names: readonly number[], stops: (other: number, name: number) => boolean): number[] =>
  names.map((name, i) => {
    const ahead = [...names.slice(i + 1), ...names.slice(0, i)];
    const stop = ahead.findIndex((other) => stops(other, name));
    return stop < 0 ? names.length : stop + 1;
  });

const isLarger = (other: number, name: number): boolean => other > name;

const exact: Count = (names) => sum(ways(names, isLarger));

const MISTAKES: readonly { readonly count: Count; readonly message: string }[] = [
  {
    count: ({ length }) => length ** 2,
    message: 'That lets every name go all the way round. A node with a larger name does not send it on.',
  },
  {
    count: ({ length }) => (length * (length + 1)) / 2,
    message: 'That is the most there can be, where names fall from node to node. Other orders take fewer.',
  },
  {
    count: ({ length }) => 2 * length - 1,
    message: 'That is the least there can be, where names rise from node to node. Other orders take more.',
  },
  {
    count: ({ length }) => sum(Array.from({ length }, (_, i) => length / (i + 1))),
    message: 'That is the average over all orders. Here the order is given.',
  },
  { count: ({ length }) => length, message: 'That is one message a node. Most names are sent on, too.' },
  {
    count: (names) => exact(names) + names.length,
    message:
      'That has the news of who is the leader in it. Only messages with candidates’ names are asked for.',
  },
  {
    count: (names) => exact(names) - names.length,
    message:
      'That is one too few for each node: a message to the node that stops a name is sent, too. (Or the largest name is missing, which goes all the way round.)',
  },
  {
    count: (names) => exact(names) - (names.length - 1),
    message: 'A message to the node that stops a name is sent, too.',
  },
  {
    count: (names) => exact(names) - 1,
    message:
      'The largest name has to come back to its own node: before that, nobody knows that it is the largest.',
  },
  {
    count: (names) => exact([...names].reverse()),
    message: 'That is the other way round the ring. names[0] is sent to the node of names[1].',
  },
  {
    count: (names) => sum(ways(names, (other, name) => other < name)),
    message: 'That lets a smaller name stop a larger one. It is the other way round: the largest wins.',
  },
  {
    count: (names) => sum(ways(names, isLarger).map((way, i) => Math.min(way, names.length - 1 - i))),
    message: 'That stops at the end of the list. The nodes stand in a ring: the last one sends to the first.',
  },
];
