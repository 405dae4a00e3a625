/** Protocols as students write them, and a check of sampled rates. */
import { expect, onTestFinished, vi } from 'vitest';
import { type Estimate, machine, type SystemOptions, system } from '../../../src/index.js';

/** Node 0 announces its input, and every node decides what it hears. */
export const listener = machine<object, { type: 'Announce'; bit: number }, number>({
  state: () => ({}),
  start(_, node) {
    if (node.id === 0) node.toEveryone({ type: 'Announce', bit: node.input });
  },
  on: {
    Announce(_, { bit }, from, node) {
      if (from === 0) node.decide(bit);
    },
  },
});

/** Like `listener`, but it repeats the announcement every 2 ms, for ever. */
export const beacon = machine<object, { type: 'Announce' }, number>({
  state: () => ({}),
  start(_, node) {
    if (node.id === 0) node.setTimer('repeat', 0);
  },
  on: { Announce: (_me, _message, _from, node) => node.decide(1) },
  timer: {
    repeat(_, node) {
      node.toEveryone({ type: 'Announce' });
      node.setTimer('repeat', 2);
    },
  },
});

export const announce =
  (options: Partial<SystemOptions<string, unknown>> = {}) =>
  ({ nodes }: { nodes: number }) =>
    system({ nodes, role: listener, inputs: Array(nodes).fill(1), ...options });

/** Allows four standard errors, and none for a certain result. */
export function expectRate({ rate, trials }: Estimate, probability: number) {
  const allowed = 4 * Math.sqrt((probability * (1 - probability)) / trials) + 1e-12;
  expect(Math.abs(rate - probability), `${rate} against ${probability}`).toBeLessThanOrEqual(allowed);
}

export function captureWarnings() {
  const spy = vi.spyOn(console, 'warn').mockImplementation(() => {});
  onTestFinished(() => spy.mockRestore());
  return () => spy.mock.calls.join('\n');
}
