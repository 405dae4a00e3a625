/** A proof is not empty, and a caption calls proved only what its figure plots. */
// @module-tag long
import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  always,
  atEnd,
  compare,
  consistency,
  curve,
  decisionsIn,
  type End,
  eventually,
  inRounds,
  system,
  table,
  termination,
  tolerance,
  toleranceMap,
  totality,
} from '../../../src/index.js';
import { displaySymbol } from '../../../src/jupyter/display.js';
import { requireCases } from '../../support/require-cases.js';
import { relay, vote } from '../../support/round-protocols.js';
import { captureWarnings } from '../compare/protocols.js';
import { createProtocol, define, designs } from './generated-protocols.js';

const agreement = atEnd('agreement', (end) => decisionsIn(end).length <= 1);
const FEW_STEPS = { limits: { steps: 500 } };

test('properties that hold only because the inputs are ignored, or nobody decides, are not proved', () => {
  const met = requireCases('none', 'always 0', 'ignores its input', 'never decides');
  const slips = designs(['none', 'always 0', 'ignores its input', 'never decides']);
  fc.assert(
    fc.property(slips, fc.constantFrom(consistency, totality, agreement), (design, property) => {
      const protocol = createProtocol(design, 'inRounds');
      // Without traitors, all these protocols agree.
      const [row] = tolerance(protocol, { nodes: [design.nodes], traitors: [0] }, { properties: [property] });
      const caveat = design.slip === 'never decides' ? 'no decisions' : 'inputs ignored';
      expect(row?.verdict).toBe(row?.proved ? 'holds' : 'open');
      expect(row?.proved ?? row?.caveats).toEqual(design.slip === 'none' || [caveat]);
      expect(toleranceMap([row!]).caption.includes('Proved')).toBe(design.slip === 'none');
      met(design.slip);
    }),
    { numRuns: 40 },
  );
});

test('compare without options proves no protocol whose inputs make no difference', () => {
  const warnings = captureWarnings();
  const met = requireCases('consensus', 'an outcome');
  const outcomes = { success: (end: End) => decisionsIn(end).length === 1 };
  fc.assert(
    fc.property(designs(['ignores its input']), fc.boolean(), (design, hasOutcome) => {
      const role = inRounds({
        ...define(design),
        receive: (_me: unknown, _heard: unknown, _round: number, node: { decide(bit: number): void }) =>
          node.decide(0),
      } as never);
      const inputs = Array.from({ length: design.nodes }, (_, id) => id % 2);
      const build = () => system({ nodes: design.nodes, role, inputs, ...(hasOutcome && { outcomes }) });
      const rows = compare(build, { traitors: [0, 1] });
      // Consensus varies the inputs, and so finds that 0 is not valid. The outcome holds, but only because nothing can vary.
      expect(rows.map(({ success }) => success.rate)).toEqual(hasOutcome ? [1, 1] : [0, 0]);
      expect(curve(rows, { x: 'traitors', y: 'success' }).caption).not.toContain('proved');
      if (hasOutcome) expect(warnings()).toContain('seem to ignore the inputs');
      met(hasOutcome ? 'an outcome' : 'consensus');
    }),
    { numRuns: 6 },
  );
});

test('a caption calls proved only the rate that it plots', () => {
  captureWarnings();
  const met = requireCases('success', 'unsafe');
  const outcomes = {
    success: ({ nodes }: End) => nodes.every(({ byzantine, decided }) => byzantine || decided !== undefined),
    unsafe: (end: End) => decisionsIn(end).length > 1,
  };
  fc.assert(
    fc.property(designs(['none']), fc.constantFrom('success', 'unsafe', 'messages'), (design, y) => {
      const protocol = createProtocol({ ...design, hasInputs: true }, 'inRounds', outcomes);
      const rows = compare(protocol, { nodes: design.nodes, traitors: [0, 1] });
      // Every node decides whatever it hears, but one traitor can split the others.
      expect(rows.map(({ success, unsafe }) => [success.rate, unsafe.rate])).toEqual([
        [1, 0],
        [1, 1],
      ]);
      expect(curve(rows, { x: 'traitors', y }).caption.includes('proved')).toBe(y === 'success');
      if (y !== 'messages') met(y);
    }),
    { numRuns: 8 },
  );
});

test('safety can be proved where success cannot, and both where both hold', () => {
  captureWarnings();
  const role = inRounds({
    rounds: 1,
    values: [0, 1],
    send: (_me, _round, node) => node.input,
    receive(_me, heard, _round, node) {
      if (heard.every((bit) => bit === node.input)) node.decide(node.input);
    },
  });
  const cautious = compare(({ nodes }) => system({ nodes, role }), { nodes: [3, 4], traitors: 1 });
  expect(curve(cautious, { x: 'nodes', y: 'unsafe' }).caption).toContain('Safety is proved');
  expect(curve(cautious, { x: 'nodes', y: 'success' }).caption).not.toContain('proved');
  const relayed = compare(relay, { nodes: [4, 5], traitors: 1 });
  expect((table(relayed)[displaySymbol]() as Record<string, unknown>)['text/plain']).toContain(
    'Success and safety are proved',
  );
});

test('whatever the random search warns of stops a proof', () => {
  const twice = inRounds({
    rounds: 1,
    values: [0, 1],
    send: (_me, _round, node) => node.input,
    receive(_me, _heard, _round, node) {
      node.decide(node.input);
      node.decide(2);
    },
  });
  let hasSeenOne = false;
  const remembers = always('remembers', (end) => {
    hasSeenOne = hasSeenOne || decisionsIn(end).includes(1);
    return hasSeenOne || decisionsIn(end).length < 2;
  });
  const trivial = eventually('agreed', (end) => decisionsIn(end).length < 2);
  const cases = [
    [({ nodes }: { nodes: number }) => system({ nodes, role: twice }), termination, 'two different values'],
    [vote, remembers, 'keeps state between calls'],
    [vote, trivial, 'true before any node has started'],
  ] as const;
  for (const [protocol, property, reason] of cases) {
    const [row] = tolerance(
      protocol,
      { nodes: [3], traitors: [0] },
      { properties: [property], ...FEW_STEPS },
    );
    expect(row?.proved).toBeUndefined();
    expect(row?.whyNoProof).toContain(reason);
    expect(row?.warning).toContain(reason);
  }
});
