import { wholeFinding } from '../shared/check-integer-formula.js';
import { type Feedback, feedback } from '../shared/feedback.js';

/** 5.1: how many of `nodes` nodes may stop, so that a majority of all is still up. Right is ⌈n/2⌉ − 1. */
export function mayStop(answer: (nodes: number) => number): Feedback {
  return feedback('5.1', 2, () =>
    wholeFinding(answer, {
      call: 'mayStop(nodes)',
      counts: 'a number of nodes',
      points: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 99, 100].map((nodes) => [nodes]),
      exact: (nodes) => Math.ceil(nodes / 2) - 1,
      mistakes: [
        {
          formula: (nodes) => Math.floor(nodes / 2),
          message:
            'Right for odd numbers. But if two of four stop, the other two are just half of all, and half is no majority.',
        },
        {
          formula: (nodes) => nodes / 2,
          message: 'Half of them may not stop: what is left is half, and no majority.',
        },
        {
          formula: (nodes) => Math.floor(nodes / 2) + 1,
          message: 'That is how many must be up. How many may be missing then?',
        },
        {
          formula: (nodes) => Math.floor((nodes - 1) / 3),
          message: 'That is for nodes that lie. Here they only stop.',
        },
        {
          formula: (nodes) => nodes - 1,
          message:
            'Then one node is left, and decides alone. But another node may not have stopped: it may only be out of reach, and decide alone, too.',
        },
      ],
      right: 'Fewer than half may stop. So a fourth node, or a sixth, adds nothing to what may go wrong.',
      story: ([nodes = 0], given) => {
        if (given < 0) return 'Fewer than none cannot stop.';
        const left = nodes - given;
        return 2 * left > nodes
          ? `With one more down, ${left - 1} of ${nodes} would be left, a majority still.`
          : `Then ${left} of ${nodes} are left: no majority.`;
      },
    }),
  );
}
