// @module-tag long
import { afterEach, expect, test, vi } from 'vitest';
import { checkSystemSize } from '../../../src/engines/simulate/check-size.js';
import { ArgumentError, machine, range, sample, sweep, system } from '../../../src/index.js';

afterEach(() => vi.restoreAllMocks());

/** The first `senders` nodes send to everyone. */
function buildVote({ nodes = 1000, senders = Infinity, loss = 0 }) {
  const voter = machine<Record<string, never>, { type: 'Vote' }>({
    state: () => ({}),
    start(_, node) {
      if (node.id < senders) node.toEveryone({ type: 'Vote' });
    },
    on: { Vote() {} },
  });
  return system({ nodes, role: voter, network: { loss } });
}

test('sample and sweep refuse a system whose first messages exceed the event limit, and say what it needs', () => {
  expect(() => sample(buildVote({ nodes: 5000 }))).toThrow(
    /5,000 nodes.*limit of 100,000 events.*raise the option `limits.events`.*25,000,000 events/,
  );
  expect(() => sweep(buildVote, { nodes: [3, 1000] })).toThrow(ArgumentError);
});

test.each([
  ['few nodes send', { senders: 2 }, {}],
  ['most messages are lost', { nodes: 400, loss: 0.5 }, {}],
  ['the trial stops before they arrive', { nodes: 400 }, { until: 0.5 }],
  ['the limit is raised', { nodes: 400 }, { limits: { events: 200_000 } }],
  ['a low limit cuts trials off on purpose', { senders: 2 }, { limits: { events: 10 } }],
])('a large system is accepted if %s', (_, parameters, options) => {
  const warn = vi.spyOn(console, 'warn');
  checkSystemSize(buildVote(parameters), options);
  expect(warn).not.toHaveBeenCalled();
});

test('a huge system that the limit allows gets a warning of its size', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  checkSystemSize(buildVote({}), { limits: { events: 2e6 } });
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/up to 1,000,000 messages/)]]);
});

test('a grid of a billion points is refused before it is listed', () => {
  const thousand = range(1, 1000, 1);
  expect(() => sweep(buildVote, { nodes: thousand, senders: thousand, repeat: thousand, loss: 0 })).toThrow(
    "The grid has 1,000,000,000 points, but the maximum is 1,000,000. Give fewer values: it has 1,000 of 'nodes', 1,000 of 'senders' and 1,000 of 'repeat'.",
  );
});
