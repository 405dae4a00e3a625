// @module-tag long
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import { always, sometimes } from '../../../src/engines/properties/properties.js';
import { run } from '../../../src/engines/simulate/run.js';
import { messagesSent } from '../../../src/engines/solve/event-counts.js';
import { solve } from '../../../src/engines/solve/solve.js';
import { benOr, benOrRounds } from '../../../src/experiments/consensus/ben-or.js';
import { exponential } from '../../../src/model/network.js';
import { type End, system } from '../../../src/model/system.js';
import { type BenOrNode, benOrNode } from '../../../src/protocols/consensus/ben-or.js';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';

type At = End<BenOrNode | null>;

const decided = ({ nodes }: At) => nodes.flatMap(({ decisions }) => decisions);
/** The bits of the nodes that have finished the first round. */
const next = ({ nodes }: At) =>
  nodes.flatMap(({ state }) =>
    state !== null && state.round === 1 && state.awaits === null ? [state.bit] : [],
  );

describe('Ben-Or’s protocol', () => {
  /*
   * Two rounds have too many states, and one is enough: if a node has decided, all nodes continue with that bit, so
   * they all report, propose and decide it in the next round.
   */
  test.each(['000', '011', '111'])(
    'makes all nodes enter the next round with the decided bit once any node decides, in every schedule with inputs %s',
    (bits) => {
      const inputs = [...bits].map(Number);
      const one = system({
        nodes: 3,
        role: benOrNode({ tolerates: 1, rounds: 1 }),
        inputs,
        symmetry: bits === '011' ? [[1, 2]] : [[0, 1, 2]],
      });
      const { properties, complete } = explore(one, {
        properties: [
          always('a decision binds', (at: At) =>
            decided(at).every((bit) => next(at).every((one) => one === bit)),
          ),
          always(
            'a bit that all have is kept',
            (at: At) => new Set(bits).size > 1 || next(at).every((bit) => bit === inputs[0]),
          ),
          sometimes(
            'somebody decides while others go on',
            (at: At) => decided(at).length > 0 && next(at).length === 3,
          ),
        ],
        reduce: { dropDead: true, symmetry: true },
      });
      expect({ complete, verdicts: properties.map(({ verdict }) => verdict) }).toEqual({
        complete: true,
        verdicts: ['holds', 'holds', 'found'],
      });
    },
  );

  test('reaches agreement and terminates with random delays if fewer than half of the nodes crash', () => {
    const meet = requireCases('a crash with mixed inputs');
    const runs = fc.record({
      bits: fc.array(fc.integer({ min: 0, max: 1 }), { minLength: 1, maxLength: 6 }),
      crashes: fc.uniqueArray(fc.record({ node: fc.nat(5), at: fc.integer({ min: 0, max: 20 }) }), {
        selector: ({ node }) => node,
        maxLength: 2,
      }),
      seed: fc.nat(),
    });
    fc.assert(
      fc.property(runs, ({ bits, crashes, seed }) => {
        const tolerates = Math.ceil(bits.length / 2) - 1;
        const crash = crashes.filter(({ node }) => node < bits.length).slice(0, tolerates);
        const one = system({
          nodes: bits.length,
          role: benOrNode({ tolerates }),
          inputs: bits,
          network: { delay: exponential(3) },
          faults: { crash },
        });
        const { end, finished } = run(one, { seed });
        const up = end.nodes.filter(({ crashed }) => !crashed).map((node) => node.decided);
        meet('a crash with mixed inputs', up.length < bits.length && new Set(bits).size > 1);
        expect(finished).toBe(true);
        expect(new Set(up).size).toBe(1);
        expect(bits).toContain(up[0]);
        expect(new Set(end.nodes.flatMap(({ decisions }) => decisions)).size).toBe(1);
      }),
      { numRuns: chooseByTier({ ci: 150, release: 300 }) },
    );
  });

  test('never decides if coin tosses are disabled and messages always arrive in the same order', () => {
    for (const rounds of [1, 2, 50]) {
      const one = system({
        nodes: 3,
        role: benOrNode({ tolerates: 1, rounds, otherwise: 'keep' }),
        inputs: [0, 1, 1],
      });
      const { end } = run(one);
      expect(end.nodes.map(({ state, decided }) => [(state as BenOrNode).bit, decided])).toEqual([
        [0, undefined],
        [1, undefined],
        [1, undefined],
      ]);
    }
  });

  test('has an expected number of rounds, computed by solve(), that matches the formula benOrRounds()', () => {
    for (const [nodes, crashed] of [
      [2, 0],
      [3, 0],
      [3, 1],
    ] as const) {
      const { expected, complete } = solve(benOr({ nodes, crashed, depth: crashed }), {
        counts: { messages: messagesSent },
      });
      const messages = expected.messages.at(0).value;
      expect(complete).toBe(true);
      // Two broadcasts of each node that is up, in each round and once more.
      expect(messages / (2 * (nodes - 1) * (nodes - crashed)) - 1).toBeCloseTo(
        benOrRounds({ nodes, crashed }),
        12,
      );
    }
  });

  test('has a formula for the expected rounds that matches an enumeration of all inputs', () => {
    for (let nodes = 1; nodes <= 9; nodes++) {
      for (let crashed = 0; crashed < nodes / 2; crashed++) {
        const up = nodes - crashed;
        const ending = Array.from(
          { length: 2 ** up },
          (_, bits) => bits.toString(2).replaceAll('0', '').length,
        ).filter((ones) => ones > nodes / 2 || up - ones > nodes / 2);
        expect(benOrRounds({ nodes, crashed })).toBeCloseTo(2 ** up / ending.length, 9);
      }
    }
  });

  test('rejects a fault tolerance of half the nodes, and inputs that are not bits', () => {
    const half = system({ nodes: 4, role: benOrNode({ tolerates: 2 }), inputs: [0, 0, 1, 1] });
    expect(() => run(half)).toThrow(/less than half of the nodes \(at most 1 of 4\), but is 2/);
    const words = system({ nodes: 1, role: benOrNode({ tolerates: 0 }), inputs: ['yes'] });
    expect(() => run(words)).toThrow(/input must be 0 or 1, but is 'yes'/);
  });
});
