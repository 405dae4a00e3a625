import { expect, test } from 'vitest';
import { steadyMessages } from '../../../src/assignments/paxos-leaders/stable-leader-message-count.js';
import { todo } from '../../../src/assignments/shared/feedback.js';
import { run } from '../../../src/engines/simulate/run.js';
import { together } from '../../../src/model/compose-roles.js';
import { system } from '../../../src/model/system.js';
import { writing } from '../../../src/protocols/paxos/log-writer.js';
import { replicatedLog } from '../../../src/protocols/paxos/replicated-log.js';

/** What the log does. */
function sent(nodes: number, entries: number): number {
  const log = replicatedLog({ timeout: 6, steady: true });
  const member = together({ writer: writing({ entries, every: 6 }), log });
  const inputs = Array.from({ length: nodes }, (_, id) => (id === 0 ? 'entry' : null));
  return run(system({ nodes, role: member, inputs })).messages.length;
}

type Answer = (nodes: number, entries: number) => unknown;
const check = (answer: unknown) => steadyMessages(answer as never);

test.each<[string, Answer]>([
  ['by each other node', (n, e) => (n - 1) * (3 * e + 2)],
  ['the first, and the others', (n, e) => 5 * (n - 1) + 3 * (n - 1) * (e - 1)],
  ['what is saved', (n, e) => 5 * (n - 1) * e - 2 * (n - 1) * (e - 1)],
  // The log is asked itself where that is quick.
  ['sent', (n, e) => (n > 1 && n < 6 ? sent(n, e) : (n - 1) * (3 * e + 2))],
  [
    'counted',
    (n, e) => {
      let messages = 0;
      for (let entry = 0; entry < e; entry++) messages += (entry === 0 ? 5 : 3) * (n - 1);
      return messages;
    },
  ],
])('7b.3: right: %s', (_, answer) => {
  expect(check(answer)).toMatchObject({ verdict: 'right', points: 2, assignment: '7b.3' });
});

test.each<[string, unknown, string, RegExp]>([
  ['a stub', () => todo(), 'not started', /Replace todo\(\)/],
  ['a text', () => '22', 'wrong shape', /must be a number of messages, but is '22'/],
  [
    'asking each time',
    (n: number, e: number) => 5 * (n - 1) * e,
    'known mistake',
    /sends Collect for every entry/,
  ],
  ['never asking', (n: number, e: number) => 3 * (n - 1) * e, 'known mistake', /leaves out Collect and Last/],
  ['itself, too', (n: number, e: number) => n * (3 * e + 2), 'known mistake', /sends to itself/],
  ['without Success', (n: number, e: number) => (n - 1) * (2 * e + 2), 'known mistake', /leaves out Success/],
  ['one kind more', (n: number, e: number) => (n - 1) * (3 * e + 1), 'known mistake', /two more kinds/],
  ['one other node', (_: number, e: number) => 3 * e + 2, 'known mistake', /one other node/],
  ['the figure', () => 22, 'wrong', /no messages to others/],
  ['all kinds for all', (n: number, e: number) => 5 * n * e, 'wrong', /no messages to others/],
  ['Begin only', (n: number, e: number) => (n - 1) * e, 'wrong', /Other nodes: 1; entries: 1/],
  [
    'half of them',
    (n: number, e: number) => ((n - 1) * (3 * e + 2)) / 2,
    'known mistake',
    /must be a whole number/,
  ],
  ['each with each', (n: number, e: number) => n * (n - 1) * e, 'wrong', /Count the kinds/],
  ['once for all entries', (n: number) => 5 * (n - 1), 'wrong', /entries: 2/],
])('7b.3: %s', (_, answer, verdict, message) => {
  const found = check(answer);
  expect(found.message).toMatch(message);
  expect(found).toMatchObject({ verdict, points: 0 });
});
