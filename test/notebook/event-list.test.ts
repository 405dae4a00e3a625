import { describe, expect, test } from 'vitest';
import { run } from '../../src/engines/simulate/run.js';
import { paxosRound } from '../../src/experiments/paxos/paxos.js';
import { twoGenerals, twoGeneralsResend } from '../../src/experiments/two-generals.js';
import { displaySymbol } from '../../src/jupyter/display.js';
import { broadcast } from '../../src/model/actions.js';
import { role } from '../../src/model/role.js';
import { system } from '../../src/model/system.js';
import { eventList } from '../../src/notebook/event-list.js';
import { ArgumentError } from '../../src/util/arguments/errors.js';

const names = ['General A', 'General B'];

describe('the event list of a run', () => {
  const list = eventList(run(twoGenerals({ messages: 2, loss: 0 }), { lose: [2] }), { names });
  const sentences = list.text.split('\n');

  test('has a numbered, timestamped line for each event', () => {
    expect(sentences).toHaveLength(3);
    expect(sentences.every((sentence, i) => sentence.startsWith(`${i + 1}. t = `))).toBe(true);
  });

  test('lists the messages sent, and marks the lost ones', () => {
    expect(sentences[0]).toMatch(/^1\. t = 0 ms: General A starts, sends Propose\(number 1\) to General B/);
    expect(sentences[2]).toMatch(
      /General B receives Propose\(number 1\) from General A, sends Acknowledge\(number 2\) to General A \(lost\)/,
    );
  });

  test('lists decisions and state changes', () => {
    expect(sentences[2]).toMatch(/decides attack; state: arrived 0 → 1$/);
  });
});

test('lists only the state fields that changed', () => {
  const list = eventList(run(paxosRound({ nodes: 3, loss: 0 })));
  const collected = list.events.find(
    ({ node, what }) => node === 'node 1' && what.startsWith('receives Collect'),
  );
  expect(collected?.state).toEqual(['promised 0 → 1']);
});

test('describes a node\'s message to itself as "from itself"', () => {
  expect(eventList(run(paxosRound({ nodes: 3, loss: 0 }))).text).toMatch(
    /node 0 receives Collect\(round 1\) from itself/,
  );
});

test('a timeout event is listed with the name of its timer', () => {
  expect(eventList(run(twoGeneralsResend({ tries: 2, loss: 1 })), { names }).text).toMatch(
    /General A handles timeout resend/,
  );
});

test('a truncated list ends with the number of omitted events', () => {
  const list = eventList(run(paxosRound({ nodes: 5, loss: 0 })), { most: 4 });
  expect(list.events).toHaveLength(4);
  expect(list.text).toMatch(/… and \d+ more events$/);
  expect(list.html).toMatch(/… and \d+ more events/);
});

describe('an event list in a notebook cell', () => {
  const htmlSender = role<{ said: string }, { type: 'Say'; text: string }>({
    start: (self) =>
      self.id === 0
        ? [{ said: '' }, broadcast({ type: 'Say', text: '<script>alert(1)</script>' })]
        : { said: '' },
    on: { Say: (_, { text }) => ({ said: text }) },
  });
  const list = eventList(run(system({ nodes: 2, role: htmlSender })), { names: ['<b>A</b>', 'B'] });
  const bundle = list[displaySymbol]() as Record<string, string>;

  test('is displayed as an HTML table with a plain-text fallback', () => {
    expect(Object.keys(bundle).sort()).toEqual(['text/html', 'text/plain']);
    expect(bundle['text/html']?.match(/<tr>/g)).toHaveLength(1 + 3);
    expect(bundle['text/plain']).toBe(list.text);
  });

  test('escapes HTML in names and messages', () => {
    expect(bundle['text/html']).not.toMatch(/<script|<b>/);
    expect(bundle['text/html']).toContain('&lt;script&gt;alert(1)&lt;/script&gt;');
  });
});

test.each([
  ['an unknown option', { size: 1 }, /no option 'size'/],
  ['too few names', { names: ['A'] }, /array of 2 strings/],
  ['a limit of zero events', { most: 0 }, /`most` must be a whole number of at least 1/],
])('eventList() throws an ArgumentError when given %s', (_, options, message) => {
  const draw = () => eventList(run(twoGenerals({ messages: 2 })), options as never);
  expect(draw).toThrow(ArgumentError);
  expect(draw).toThrow(message);
});
