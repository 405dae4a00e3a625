import { expect, test } from 'vitest';
import { steadyMessages } from '../../../src/assignments/replicated-log/stable-leader-message-count.js';
import { todo } from '../../../src/assignments/shared/feedback.js';
import { run } from '../../../src/engines/simulate/run.js';
import { together } from '../../../src/model/compose-roles.js';
import { system } from '../../../src/model/system.js';
import { writing } from '../../../src/protocols/paxos/log-writer.js';
import { replicatedLog } from '../../../src/protocols/paxos/replicated-log.js';

/** Counts the messages in a simulated run of the replicated log. */
function countMessages(nodes: number, entries: number): number {
  const log = replicatedLog({ timeout: 6, steady: true });
  const member = together({ writer: writing({ entries, every: 6 }), log });
  const inputs = Array.from({ length: nodes }, (_, id) => (id === 0 ? 'entry' : null));
  return run(system({ nodes, role: member, inputs })).messages.length;
}

type Answer = (nodes: number, entries: number) => unknown;
const check = (answer: unknown) => steadyMessages(answer as never);

test.each<[string, Answer]>([
  ['counts per follower', (n, e) => (n - 1) * (3 * e + 2)],
  ['counts the first entry separately', (n, e) => 5 * (n - 1) + 3 * (n - 1) * (e - 1)],
  ['subtracts the saved messages', (n, e) => 5 * (n - 1) * e - 2 * (n - 1) * (e - 1)],
  // Simulate small clusters, for which that is quick.
  ['simulates the log', (n, e) => (n > 1 && n < 6 ? countMessages(n, e) : (n - 1) * (3 * e + 2))],
  [
    'loops over the entries',
    (n, e) => {
      let messages = 0;
      for (let entry = 0; entry < e; entry++) messages += (entry === 0 ? 5 : 3) * (n - 1);
      return messages;
    },
  ],
])('steadyMessages accepts a solution that %s', (_, answer) => {
  expect(check(answer)).toMatchObject({ verdict: 'right', points: 2, id: 'steadyMessages' });
});

test.each<[string, unknown, string, RegExp]>([
  ['a stub', () => todo(), 'not started', /Replace todo\(\)/],
  ['a string', () => '22', 'wrong shape', /must be a number of messages, but is '22'/],
  [
    'running phase 1 for every entry',
    (n: number, e: number) => 5 * (n - 1) * e,
    'known mistake',
    /sends Collect for every entry/,
  ],
  [
    'omitting phase 1',
    (n: number, e: number) => 3 * (n - 1) * e,
    'known mistake',
    /leaves out Collect and Last/,
  ],
  [
    'counting messages to the leader itself',
    (n: number, e: number) => n * (3 * e + 2),
    'known mistake',
    /sends to itself/,
  ],
  [
    'omitting Success messages',
    (n: number, e: number) => (n - 1) * (2 * e + 2),
    'known mistake',
    /leaves out Success/,
  ],
  [
    'omitting one phase 1 message',
    (n: number, e: number) => (n - 1) * (3 * e + 1),
    'known mistake',
    /two more kinds/,
  ],
  ['counting only one follower', (_: number, e: number) => 3 * e + 2, 'known mistake', /one other node/],
  ['the constant 22', () => 22, 'wrong', /no messages to others/],
  ['five messages per node and entry', (n: number, e: number) => 5 * n * e, 'wrong', /no messages to others/],
  [
    'counting only Begin messages',
    (n: number, e: number) => (n - 1) * e,
    'wrong',
    /Other nodes: 1; entries: 1/,
  ],
  [
    'half of the correct count',
    (n: number, e: number) => ((n - 1) * (3 * e + 2)) / 2,
    'known mistake',
    /must be a whole number/,
  ],
  ['all-to-all messages', (n: number, e: number) => n * (n - 1) * e, 'wrong', /Count the kinds/],
  ['ignoring the number of entries', (n: number) => 5 * (n - 1), 'wrong', /entries: 2/],
])('steadyMessages explains why an answer earns no points: %s', (_, answer, verdict, message) => {
  const found = check(answer);
  expect(found.message).toMatch(message);
  expect(found).toMatchObject({ verdict, points: 0 });
});
