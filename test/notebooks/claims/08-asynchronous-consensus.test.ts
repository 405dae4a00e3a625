import { expect, test } from 'vitest';
import { decisionsIn, machine, range, scriptedRun, system } from '../../../src/index.js';
import { evaluateCells } from '../evaluate-cells.js';

test('claim 2: five voters keep their bits in every round, although every vote arrives', async () => {
  const { repeatedVoting } = await evaluateCells('08', ['repeatedVoting']);
  const inputs = [0, 0, 1, 1, 1];
  const routes = [
    'B, C, D, E -> A',
    'A, C, D, E -> B',
    'D, E, A, B -> C',
    'C, E, A, B -> D',
    'C, D, A, B -> E',
  ];
  const script = range(1, 10, 1).flatMap((round) => routes.map((route) => `${route}: Vote ${round}`));
  const { end } = scriptedRun(system({ nodes: 5, role: repeatedVoting, inputs }), script, {
    names: [...'ABCDE'],
  });
  expect(decisionsIn(end)).toEqual([]);
  expect(end.nodes.map(({ state }) => Object(state).votes[11][0])).toEqual(inputs);
});

// The answer's argument covers every protocol. This follows its three runs for one that waits for as many votes as it can.
test.each([1, 2, 3])('claim 3: two halves of %i cannot tell a delay from a crash, and disagree', (half) => {
  const role = machine<{ votes: number[] }, { type: 'Vote'; bit: number }, number>({
    state: () => ({ votes: [] }),
    start(_me, node) {
      node.toEveryone({ type: 'Vote', bit: node.input });
    },
    on: {
      Vote(me, { bit }, _from, node) {
        me.votes.push(bit);
        if (me.votes.length === half) node.decide(Math.min(...me.votes));
      },
    },
  });
  const names = [...'ABCDEF'].slice(0, 2 * half);
  const [first, second] = [names.slice(0, half), names.slice(half)];
  const crash = (group: string[]) => group.map((name) => `${name} crashes before starting`);
  const exchange = (group: string[]) => [
    `${group.join(', ')} starts`,
    ...group.flatMap((from) => group.filter((to) => to !== from).map((to) => `${from} -> ${to}: Vote`)),
  ];
  function runHalves(bits: number[], script: string[]) {
    const inputs = bits.flatMap((bit) => Array(half).fill(bit));
    return scriptedRun(system({ nodes: 2 * half, role, inputs }), script, { names }).end;
  }

  const zeros = runHalves([0, 0], [...crash(second), ...exchange(first)]);
  const ones = runHalves([1, 1], [...crash(first), ...exchange(second)]);
  const delayed = runHalves([0, 1], [...exchange(first), ...exchange(second)]);
  expect(delayed.nodes).toEqual([...zeros.nodes.slice(0, half), ...ones.nodes.slice(half)]);
  expect(decisionsIn(delayed)).toEqual([0, 1]);
});
