import { expect, test } from 'vitest';
import { inRounds, lying, run, system } from '../../../dist/index.js';
import { listLoyalDecisions } from '../protocols/always-agree.js';

type Said = number | null;

const SAID = [0, 1, null];
const INPUTS = [0, 1].flatMap((a) => [0, 1].flatMap((b) => [0, 1].map((c) => [a, b, c])));
const ALL_LIES = SAID.flatMap((a) => SAID.flatMap((b) => SAID.map((c) => [a, b, c])));

/** Whether one round solves consensus for all inputs. A lie lists what the traitor tells each node. */
function solvesConsensus(choose: (heard: Said[]) => number, traitor: number, lies: Said[][]): boolean {
  const role = inRounds({
    rounds: 1,
    values: [0, 1],
    state: ({ input }) => ({ bit: input }),
    send: (me) => me.bit,
    receive: (_me, heard, _round, node) => node.decide(choose(heard)),
  });
  return lies.every((told) => {
    const faults = { byzantine: { [traitor]: lying(role, (_, to) => told[to] as number) } };
    return INPUTS.every((inputs) => {
      const [first, second] = listLoyalDecisions(run(system({ nodes: 3, role, inputs, faults })));
      return first === second && inputs.toSpliced(traitor, 1).includes(first as number);
    });
  });
}

test.each([0, 1, 2])('a majority vote withstands the traitor %i only if it cannot equivocate', (traitor) => {
  const takeMajority = (heard: Said[]) => Number(heard.filter((bit) => bit === 1).length >= 2);
  const sameToAll = SAID.map((said) => [said, said, said]);
  expect(solvesConsensus(takeMajority, traitor, sameToAll)).toBe(true);
  expect(solvesConsensus(takeMajority, traitor, ALL_LIES)).toBe(false);
});

test('following A solves consensus unless A is the traitor', () => {
  const followA = (heard: Said[]) => heard[0] ?? 0;
  expect([0, 1, 2].map((traitor) => solvesConsensus(followA, traitor, ALL_LIES))).toEqual([
    false,
    true,
    true,
  ]);
});
