import { expect, test } from 'vitest';
import { machine, range, scriptedRun } from '../../../src/index.js';
import { chooseByTier } from '../../support/release-tier.js';
import { evaluateCells } from '../evaluate-cells.js';

test('claim 1: duelling leaders get nothing accepted, although all their messages arrive', async () => {
  const { cluster, nodeNames } = await evaluateCells('07', ['cluster', 'nodeNames']);
  // In this notebook, each retry is a new leader with the same input.
  const rounds = range(1, 10, 1);
  const inputs = [...rounds.map((round) => (round % 2 === 1 ? 'x' : 'y')), null, null, null];
  const script = rounds.flatMap((round) => [
    `leader ${round} -> A, B, C: Collect`,
    ...(round > 1 ? [`leader ${round - 1} -> A, B, C: Begin`] : []),
    `A, B, C -> leader ${round}: Last`,
  ]);
  const { end, messages } = scriptedRun(cluster(10, 3, {}, { inputs }), script, { names: nodeNames(10, 3) });
  expect(end.nodes.slice(10).map(({ state }) => state)).toEqual(
    Array(3).fill({ promised: 10, accepted: null }),
  );
  // Each line delivers three messages, and only the last round's Begins are still in transit.
  expect(messages).toHaveLength(3 * script.length + 3);
});

type Proposal = { round: number; value: string };
type Message =
  | { type: 'Collect'; round: number }
  | { type: 'Last'; round: number; accepted: Proposal | null }
  | ({ type: 'Begin' } & Proposal)
  | ({ type: 'Accept' } & Proposal);

test.each([true, false])(
  'claim 3: answering every Collect is safe exactly if the promise never decreases (%s)',
  async (keepsPromise) => {
    const acceptor = () =>
      machine<{ promised: number; accepted: Proposal | null }, Message>({
        state: () => ({ promised: 0, accepted: null }),
        on: {
          Collect(me, { round }, from, node) {
            me.promised = keepsPromise ? Math.max(me.promised, round) : round;
            node.send(from, { type: 'Last', round, accepted: me.accepted });
          },
          Begin(me, { round, value }, from, node) {
            if (round < me.promised) return;
            me.promised = round;
            me.accepted = { round, value };
            node.send(from, { type: 'Accept', round, value });
          },
        },
      });
    const { cluster, isSafe } = await evaluateCells('07', ['cluster', 'isSafe'], { acceptor });
    expect(isSafe(cluster(chooseByTier({ ci: 2, release: 3 }), 3))).toBe(keepsPromise);
  },
);
