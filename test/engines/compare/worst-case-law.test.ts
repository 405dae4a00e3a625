/** A worst case is no better than any particular case. The protocols have slips that show in only a few cases. */
// @module-tag long
import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  type ComparisonResult,
  type Context,
  compare,
  type Grid,
  machine,
  run,
  type System,
  silent,
  stopping,
  system,
  uniform,
} from '../../../src/index.js';
import { addForRelease, chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { captureWarnings, expectRate } from './protocols.js';

const RULES = {
  least: (bits: number[]) => Math.min(...bits),
  greatest: (bits: number[]) => Math.max(...bits),
  majority: (bits: number[]) => Number(2 * bits.filter(Boolean).length > bits.length),
};

type Design = {
  nodes: number;
  rounds: number;
  rule: keyof typeof RULES;
  slip?: string;
  victim?: number;
  pattern?: number;
};
type Voter = { bit: number; round: number; heard: (number | null)[] };
type Vote = { type: 'Vote'; round: number; bit: number };

const designs = fc
  .record({
    nodes: fc.integer({ min: 3, max: 5 }),
    rounds: fc.integer({ min: 1, max: 2 }),
    rule: fc.constantFrom('least', 'greatest', 'majority'),
    slip: fc.constantFrom('overlooks a sender', 'omits a recipient', 'misreads one pattern', 'none'),
    victim: fc.nat(4),
    pattern: fc.nat(31),
  })
  .map((one) => ({ ...one, victim: one.victim % one.nodes, pattern: one.pattern % 2 ** one.nodes }));

const toBits = (code: number, nodes: number) => Array.from({ length: nodes }, (_, id) => (code >> id) & 1);

/** In each round, every node tells the others its bit, and applies the rule to what it has heard. */
function createRole({ nodes, rounds, rule, slip, victim = 0, pattern = 0 }: Design) {
  function speak(me: Voter, node: Context<Vote, number>) {
    me.heard = Array(nodes).fill(null).with(node.id, me.bit);
    for (let to = 0; to < nodes; to++) {
      const isOmitted = slip === 'omits a recipient' && node.id === victim && to === (victim + 1) % nodes;
      if (to !== node.id && !isOmitted) node.send(to, { type: 'Vote', round: me.round, bit: me.bit });
    }
    node.setTimer('end', 2);
  }
  return machine<Voter, Vote, number>({
    state: ({ input }) => ({ bit: input, round: 1, heard: [] }),
    start: speak,
    on: {
      Vote(me, { round, bit }, from) {
        if (round === me.round && (bit === 0 || bit === 1)) me.heard[from] ??= bit;
      },
    },
    timer: {
      end(me, node) {
        const isOverlooked = (from: number) =>
          slip === 'overlooks a sender' && from === victim && from !== node.id;
        me.bit = RULES[rule](
          me.heard.flatMap((bit, from) => (bit === null || isOverlooked(from) ? [] : bit)),
        );
        const isMisread =
          slip === 'misreads one pattern' && me.heard.join() === toBits(pattern, nodes).join();
        if (isMisread && node.id === victim) me.bit = 1 - me.bit;
        if (me.round === rounds) return node.decide(me.bit);
        me.round += 1;
        speak(me, node);
      },
    },
  });
}

const options = { trials: 1, workers: 1, plans: 4, limits: { steps: 2_000 } };
const findLowest = (rows: ComparisonResult[]) => Math.min(...rows.map(({ success }) => success.rate));

/** Whether the correct nodes of a plain run disagree, or decide nobody's input. */
function fails(built: System) {
  const correct = run(built).end.nodes.filter(
    ({ crashed, byzantine, state }) => !crashed && !byzantine && (state as { left?: number }).left !== 0,
  );
  return correct.some(({ decided }) => decided !== correct[0]!.decided || !built.inputs.includes(decided!));
}

/** Runs every combination of inputs. Returns how many fail, and the rate that `compare` gives to the first of them, or else to any. */
function tryAllInputs(design: Design, parts = {}) {
  const { nodes } = design;
  const role = createRole(design);
  const all = Array.from({ length: 2 ** nodes }, (_, code) =>
    system({ nodes, role, inputs: toBits(code, nodes), ...parts }),
  );
  const failing = all.filter(fails);
  return {
    lowest: findLowest(compare(failing[0] ?? all[0]!, { loss: 0 }, options)),
    failing: failing.length,
  };
}

function findWorst(design: Design, grid: Grid, seed: number) {
  const build = () => system({ nodes: design.nodes, role: createRole(design) });
  return findLowest(compare(build, grid, { ...options, seed, values: [0, 1] }));
}

const seeds = fc.integer({ min: 1, max: 1_000 });

test('the worst inputs are as bad as the worst of all given inputs', () => {
  captureWarnings();
  const met = requireCases('none fails', 'only one fails');
  fc.assert(
    fc.property(designs, seeds, (design, seed) => {
      const { lowest, failing } = tryAllInputs(design);
      met('none fails', failing === 0);
      met('only one fails', failing === 1);
      expect(findWorst(design, { loss: 0 }, seed)).toBe(lowest);
    }),
    { numRuns: chooseByTier({ ci: 12, release: 30 }) },
  );
});

test('the worst crash is no better than a given one', () => {
  captureWarnings();
  const met = requireCases('harmless', 'harmful');
  const crashes = fc.record({ node: fc.nat(2), at: fc.constantFrom(0, 1, 3), after: fc.option(fc.nat(5)) });
  fc.assert(
    fc.property(designs, seeds, crashes, (design, seed, { node, at, after }) => {
      const role = createRole(design);
      const parts =
        after === null
          ? { faults: { crash: [{ node, at }] } }
          : { role: (id: number) => (id === node ? stopping(role, { after }) : role) };
      const { lowest } = tryAllInputs(design, parts);
      met(lowest === 0 ? 'harmful' : 'harmless');
      expect(findWorst(design, { traitors: 1, strategy: 'crash' }, seed)).toBeLessThanOrEqual(lowest);
    }),
    { numRuns: chooseByTier({ ci: 3, release: 8 }) },
  );
});

test('the strongest attack is no better than silence, nor silence than that of a given node', () => {
  captureWarnings();
  const met = requireCases('harmless', 'harmful');
  const silence = { traitors: 1, strategy: 'silent' };
  fc.assert(
    fc.property(designs, seeds, fc.nat(2), (design, seed, node) => {
      const { lowest } = tryAllInputs(design, { faults: { byzantine: { [node]: silent } } });
      met(lowest === 0 ? 'harmful' : 'harmless');
      const withSilence = findWorst(design, silence, seed);
      expect(withSilence).toBeLessThanOrEqual(lowest);
      expect(findWorst(design, { traitors: 1 }, seed)).toBeLessThanOrEqual(withSilence);
    }),
    { numRuns: 6 },
  );
});

test('among nine nodes, a slip that needs one dissenting input is found', () => {
  captureWarnings();
  const design: Design = { nodes: 9, rounds: 1, rule: 'least', slip: 'overlooks a sender', victim: 5 };
  expect(findWorst(design, { loss: 0 }, 1)).toBe(0);
});

test('inputs that do harm only under loss are found', () => {
  // Every node repeats a 0, except the last. If it alone has one, all three of its messages must arrive.
  const role = machine<{ bit: number }, { type: 'Zero' }, number>({
    state: ({ input }) => ({ bit: input }),
    start(_, node) {
      for (let copy = 0; node.input === 0 && copy < (node.id === 3 ? 1 : 6); copy++)
        node.broadcast({ type: 'Zero' });
      node.setTimer('end', 2);
    },
    on: {
      Zero(me) {
        me.bit = 0;
      },
    },
    timer: { end: (me, node) => node.decide(me.bit) },
  });
  const rows = compare(() => system({ nodes: 4, role }), { loss: [0, 0.1, 0.3] }, { workers: 1 });
  for (const { loss, success } of rows) expectRate(success, (1 - loss) ** 3);
});

test.each([['least', 1] as const, ...addForRelease(['greatest', uniform(0.5, 1.5)] as const)])(
  'a chain of crashes hides the %s of the given inputs, unless there is a round to spare',
  (rule, delay) => {
    const inputs = Array.from({ length: 12 }, (_, id) => Number((id === 7) === (rule === 'greatest')));
    const build = ({ rounds }: { rounds: number }) =>
      system({ nodes: 12, role: createRole({ nodes: 12, rounds, rule }), inputs, network: { delay } });
    const grid = { rounds: [3, 4], traitors: 3, strategy: 'crash' };
    const rows = compare(build, grid, { trials: 5, workers: 1, plans: 1, values: 'fixed' });
    expect(rows.map(({ success }) => success.rate)).toEqual([0, 1]);
  },
);
