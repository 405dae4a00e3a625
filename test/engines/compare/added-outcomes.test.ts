import { expect, test } from 'vitest';
import {
  bracha,
  compare,
  duel,
  type End,
  generals,
  gossip,
  oralMessages,
  paxosRound,
  phaseKing,
  type System,
  silent,
  system,
} from '../../../src/index.js';
import { captureWarnings } from './protocols.js';

const OPTIONS = { trials: 40, workers: 1, plans: 5, limits: { steps: 2000 } };
const up = ({ nodes }: End) => !nodes[0]?.crashed;
const addOutcome = (old: System): System => system({ ...old, outcomes: { ...old.outcomes, up } });

test.each<[string, System, Record<string, number | string>]>([
  ['traitors', paxosRound(), { nodes: 3, traitors: 1 }],
  ['silent traitors', paxosRound(), { nodes: 3, traitors: 1, strategy: 'silent' }],
  ['another size', gossip(), { nodes: 5, loss: 0.5, down: 1 }],
  [
    'given inputs',
    system({ ...bracha(), inputs: [1, null, null, null] }),
    { traitors: 1, strategy: 'silent' },
  ],
  ['a given order', system({ ...oralMessages(), inputs: [0, null, null, null] }), { loss: 0.5 }],
  ['given votes', system({ ...phaseKing({ nodes: 5 }), inputs: [1, 1, 1, 1, 1] }), { loss: 0.5 }],
  ['traitors of your own', generals({ nodes: 3, depth: 1, traitors: { 2: silent } }), {}],
])('an added outcome changes no column with %s', (_, old, grid) => {
  captureWarnings();
  const [row] = compare(addOutcome(old), grid, OPTIONS);
  expect(row).toMatchObject({ ...compare(old, grid, OPTIONS)[0], up: { rate: 1 } });
});

test('duelling leaders fail in every copy that keeps their outcomes', () => {
  const old: System = duel({ nodes: 3, rounds: 2 });
  const first = addOutcome(old);
  const copies = [
    first,
    { ...old, outcomes: { ...old.outcomes, up } },
    system({ ...first, outcomes: { ...first.outcomes, up: () => false, more: up } }),
  ];
  for (const copy of copies) expect(compare(copy, {}, OPTIONS)[0]?.success.rate).toBe(0);
});

test('an outcome `success` still replaces the definition', () => {
  const old = duel({ nodes: 3, rounds: 2 });
  expect(
    compare(system({ ...old, outcomes: { ...old.outcomes, success: up } }), {}, OPTIONS)[0]?.success.rate,
  ).toBe(1);
});
