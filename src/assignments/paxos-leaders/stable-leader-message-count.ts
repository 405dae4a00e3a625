import { wholeFinding } from '../shared/check-integer-formula.js';
import { type Feedback, feedback } from '../shared/feedback.js';

/**
 * 7b.3: how many messages it takes to write `entries` entries to a log of `nodes` nodes, if nothing is lost and one node writes all of
 * them. For the first it sends Collect, Begin and Success to each other node, and gets Last and Accept; for each later one there is no
 * Collect and no Last. Right is (nodes − 1)(3 · entries + 2).
 */
export function steadyMessages(answer: (nodes: number, entries: number) => number): Feedback {
  return feedback('7b.3', 2, () =>
    wholeFinding(answer, {
      call: 'steadyMessages(nodes, entries)',
      counts: 'a number of messages',
      points: [1, 2, 3, 5, 9, 20].flatMap((nodes) => [1, 2, 3, 10].map((entries) => [nodes, entries])),
      exact: (nodes = 1, entries = 1) => (nodes - 1) * (3 * entries + 2),
      mistakes: [
        {
          formula: (nodes = 1, entries = 1) => 5 * (nodes - 1) * entries,
          message: 'That is for a leader that asks each time. A steady leader asks only for the first entry.',
        },
        {
          formula: (nodes = 1, entries = 1) => 3 * (nodes - 1) * entries,
          message: 'It leaves out Collect and Last of the first entry. Before that entry nobody leads.',
        },
        {
          formula: (nodes = 1, entries = 1) => nodes * (3 * entries + 2),
          message: 'It counts the messages that the leader sends to itself. They do not travel.',
        },
        {
          formula: (nodes = 1, entries = 1) => (nodes - 1) * (2 * entries + 2),
          message: 'It leaves out Success, by which the leader tells the others what is decided.',
        },
        {
          formula: (nodes = 1, entries = 1) => (nodes - 1) * (3 * entries + 1),
          message: 'The first entry needs two kinds of messages more: Collect, and the answer Last.',
        },
        {
          formula: (_, entries = 1) => 3 * entries + 2,
          message: 'That is for one other node. Each of the others gets and sends as many.',
        },
      ],
      right:
        'Each other node takes part in 3 messages for each entry, and in 2 more for the first one: (nodes - 1) * (3 * entries + 2). With many ' +
        'entries a steady leader saves two messages of five.',
      story: ([nodes = 1, entries = 1]) =>
        nodes === 1
          ? 'A node alone sends nothing to others.'
          : `Other nodes: ${nodes - 1}; entries: ${entries}. Count the kinds of messages in the figure, for the first entry and for a later one.`,
    }),
  );
}
