import { expect, test } from 'vitest';
import {
  type AnyRole,
  compare,
  consistency,
  type End,
  explore,
  run,
  solve,
  system,
  termination,
  totality,
  validity,
} from '../../../dist/index.js';
import { addForRelease } from '../../support/release-tier.js';
import { evaluateCells } from '../evaluate-cells.js';

const { sendCopies, sendTwice, relaying, relayBy, upwards, allOrNone } = await evaluateCells('03', [
  'sendCopies',
  'sendTwice',
  'relaying',
  'relayBy',
  'upwards',
  'allOrNone',
]);

const LOSSES = [0.1, 0.2, 0.5, 0.8];

const success = ({ nodes }: End): boolean =>
  nodes.every(({ decided }) => decided !== undefined && decided === nodes[0]?.decided);

const connect = (role: AnyRole, nodes: number) =>
  system({ nodes, role, inputs: Array(nodes).fill(1), outcomes: { success } });

/** The probability that relaying reaches all nodes: that the complete graph stays connected if each edge fails with p. */
const RELAYING: Record<number, (p: number, q: number) => number> = {
  3: (p, q) => q ** 2 * (1 + 2 * p),
  4: (p, q) => q ** 3 * (1 + 3 * p + 6 * p ** 2 + 6 * p ** 3),
  5: (p, q) => q ** 4 * (1 + 4 * p + 10 * p ** 2 + 20 * p ** 3 + 30 * p ** 4 + 36 * p ** 5 + 24 * p ** 6),
};

test.each([3, 4, ...addForRelease(5)])(
  'among %d nodes, two copies beat relaying only if there are three, and n - 1 copies always do',
  (nodes) => {
    const [relayed, twice, many] = [relaying, sendTwice, sendCopies(nodes - 1)].map((role) => {
      const spreading = connect(role, nodes);
      return { messages: run(spreading).messages.length, exact: solve(spreading).outcomes.success };
    });
    expect(relayed!.messages).toBe(nodes * (nodes - 1));
    expect(twice!.messages).toBe(2 * (nodes - 1));
    expect(many!.messages).toBe((nodes - 1) ** 2);

    for (const loss of LOSSES) {
      const [byRelay, byTwo, byMany] = [relayed, twice, many].map((one) => one!.exact.at(loss).value);
      expect(byRelay).toBeCloseTo(RELAYING[nodes]!(loss, 1 - loss), 12);
      expect(byTwo).toBeCloseTo((1 - loss ** 2) ** (nodes - 1), 12);
      expect(byMany).toBeCloseTo((1 - loss ** (nodes - 1)) ** (nodes - 1), 12);
      expect(byTwo! > byRelay!).toBe(nodes === 3);
      expect(byMany).toBeGreaterThan(byRelay!);
    }
  },
);

test('with the plotted inputs, sending twice copes best at every loss rate', async () => {
  const { candidates } = await evaluateCells('03', ['candidates']);
  const { 'send twice': best, ...rivals } = candidates;
  const solveSuccess = (candidate: typeof best) =>
    solve({ ...candidate, outcomes: { success } }).outcomes.success!;
  const exact = solveSuccess(best);
  for (const rival of Object.values(rivals).map(solveSuccess)) {
    for (const loss of [0.01, ...LOSSES, 0.99])
      expect(exact.at(loss).value).toBeGreaterThan(rival.at(loss).value);
  }
});

test('with a fourth node, the experiment puts relaying between two copies and three', async () => {
  const { candidates, connect } = await evaluateCells('03', ['candidates', 'connect'], {
    INPUTS: [1, 0, 1, 1],
  });
  const rivals = { two: candidates['send twice'], relay: candidates.relaying, three: connect(sendCopies(3)) };
  const [two, relay, three] = compare(rivals, { loss: 0.5 }).map((row) => row.success.rate);
  expect(relay).toBeGreaterThan(two!);
  expect(three).toBeGreaterThan(relay!);
});

test.each([
  { name: 'sending twice', role: sendTwice, decided: undefined },
  { name: 'relaying', role: relaying, decided: 1 },
])('if A reaches only B and crashes, C decides $decided by $name', ({ role, decided }) => {
  const faults = { crash: [{ node: 0, at: 1.5 }] };
  const { end } = run(system({ ...connect(role, 3), faults }), { lose: [2] });
  expect(end.nodes.map((node) => node.decided)).toEqual([1, 1, decided]);
});

test("the notebook's search refutes sending twice only if A may crash, and never refutes relaying", () => {
  expect(allOrNone).toEqual([
    { protocol: 'send twice', 'one loss': 'holds', 'A may crash': 'violated' },
    { protocol: 'relaying', 'one loss': 'holds', 'A may crash': 'holds' },
  ]);
});

test('if A may crash, only all or none tells relaying from sending twice', () => {
  const listVerdicts = (role: AnyRole) =>
    explore(system({ nodes: 3, role, inputs: [1, 0, 1] }), {
      properties: [consistency, validity, termination, totality],
      faults: { crash: { nodes: [0], atMost: 1 } },
    }).properties.map(({ verdict }) => verdict);
  expect(listVerdicts(sendTwice)).toEqual(['holds', 'holds', 'violated', 'violated']);
  expect(listVerdicts(relaying)).toEqual(['holds', 'holds', 'violated', 'holds']);
});

test.each([
  { name: 'to all', role: relaying, holds: true },
  { name: 'upwards', role: relayBy(upwards), holds: false },
  // This rule passes the repair, so the theorem does need its own assumption.
  {
    name: 'twice to the next node',
    role: relayBy((id: number) => Array(2).fill(1 + (id % 3))),
    holds: false,
  },
])(
  'relaying $name among four nodes: all or none is $holds if only crashing nodes lose messages',
  ({ role, holds }) => {
    // Relaying ignores the order of arrivals, so a run is determined by who crashes and which messages arrive.
    const violatesTotality = (faulty: number[], lose: number[]): boolean => {
      const crash = faulty.map((node) => ({ node, at: 100 }));
      const { end, messages } = run(system({ ...connect(role, 4), faults: { crash } }), { lose });
      const correct = end.nodes.filter((_, id) => !faulty.includes(id));
      if (new Set(correct.map(({ decided }) => decided)).size > 1) return true;
      return messages
        .filter(({ number }) => number > (lose.at(-1) ?? 0))
        .filter(({ from }) => faulty.includes(from))
        .some(({ number }) => violatesTotality(faulty, [...lose, number]));
    };
    // With fewer than two correct nodes, there is nothing to violate.
    const groups = [[0], [1], [2], [3], [0, 1], [0, 2], [0, 3], [1, 2], [1, 3], [2, 3]];
    expect(groups.some((faulty) => violatesTotality(faulty, []))).toBe(!holds);
  },
);

test('relaying to all is not all or none if messages between correct nodes are lost', () => {
  const { properties } = explore(connect(relaying, 3), { properties: [totality], faults: { lose: 2 } });
  expect(properties[0]?.verdict).toBe('violated');
});
