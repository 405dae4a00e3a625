// @module-tag long
import { expect, test } from 'vitest';
import {
  type AnyRole,
  brachaNode,
  broadcast,
  consistency,
  fuzz,
  machine,
  majorityVoter,
  obedience,
  oralGeneral,
  type Property,
  phaseKingNode,
  role,
  run,
  send,
  signedGeneral,
  signingWith,
  system,
  termination,
  totality,
  unanimity,
} from '../../../src/index.js';
import { evaluateCells } from '../../notebooks/evaluate-cells.js';

const ORDER = [1, null, null, null];
const BROADCAST = [consistency, obedience, termination];

test.each<[string, AnyRole, (number | null)[], Property[]]>([
  ['the majority vote', majorityVoter(2), [0, 1, 1], [unanimity, termination]],
  ['oral messages', oralGeneral(1, 2), ORDER, BROADCAST],
  ['signed messages', signedGeneral(1, 2, 'symbolic'), ORDER, BROADCAST],
  ['the phase king', phaseKingNode(1, 2), [0, 1, 0, 1, 1], [consistency, unanimity, termination]],
  ["Bracha's broadcast", brachaNode(1), ORDER, [consistency, obedience, totality]],
])('malformed messages neither break %s nor make a handler fail', (_, loyal, inputs, properties) => {
  const { stopped, warning } = fuzz(system({ nodes: inputs.length, role: loyal, inputs }), {
    properties,
    faults: { byzantine: 1 },
    timing: 'synchronous',
    values: [0, 1],
    malformed: true,
    failFast: true,
    limits: { steps: 20_000 },
  });
  expect({ stopped, warning }).toEqual({ stopped: 'steps', warning: undefined });
});

test("the commander's signature of the order 1 does not cover the order '1'", () => {
  const { sign } = signingWith('symbolic');
  const order = { type: 'Order', bit: '1', signers: [0, 2], signatures: [sign(0, '1:0'), sign(2, '1:0:2')] };
  const traitor = role({ start: () => [{}, send(1, order)] });
  const three = system({
    nodes: 3,
    role: signedGeneral(1, 2, 'symbolic'),
    inputs: [1, null, null],
    faults: { byzantine: { 2: traitor } },
  });
  expect(run(three).end.nodes[1]?.decided).toBe(1);
});

test("the notebook's Tendermint prevotes only for a bit, in the right round", async () => {
  const { tendermint } = await evaluateCells('09d', ['tendermint']);
  const countPrevotes = (round: unknown, value: unknown): number => {
    const proposer = role({ start: () => [{}, broadcast({ type: 'Propose', round, value })] });
    const faults = { byzantine: { 0: proposer } };
    const four = system({ nodes: 4, role: machine(tendermint()), inputs: [0, 1, 0, 1], faults });
    return run(four, { until: 5 }).messages.filter(
      ({ message }) => (message as { type: string }).type === 'Prevote',
    ).length;
  };
  // Each of the three loyal nodes tells the three other nodes.
  expect(countPrevotes(0, 1)).toBe(9);
  for (const value of [0.5, -1, 2, '1', null, {}]) expect(countPrevotes(0, value)).toBe(0);
  for (const round of [0.5, -4, 4, '0', null]) expect(countPrevotes(round, 1)).toBe(0);
});
