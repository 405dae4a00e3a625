import { expect, test } from 'vitest';
import {
  always,
  constant,
  type End,
  explore,
  lastMessage,
  machine,
  range,
  run,
  solve,
  sometimes,
  system,
} from '../../../dist/index.js';
import { evaluateCells } from '../evaluate-cells.js';

const { chain, resending, generalA, outcomes, copies, copying, reckless } = await evaluateCells('04', [
  'chain',
  'resending',
  'generalA',
  'outcomes',
  'copies',
  'copying',
  'reckless',
]);
const p = 0.3;
const q = 0.7;

test.each([1, 2, 12])(
  "the exact outcome probabilities for a chain of %i messages match the notebook's formulas",
  (messages) => {
    const { both, alone } = solve(chain({ messages, loss: p })).outcomes;
    expect(both?.at(p).value).toBeCloseTo(q ** messages, 12);
    expect(alone?.at(p).value).toBeCloseTo(p * q ** (messages - 1), 12);
  },
);

test.each([1, 4, 10])(
  "the exact outcome probabilities for retransmission with %i attempts match the notebook's formulas",
  (tries) => {
    const { both, alone } = solve(resending({ tries, loss: p })).outcomes;
    expect(both?.at(p).value).toBeCloseTo(1 - (1 - q ** 2) ** tries, 12);
    expect(alone?.at(p).value).toBeCloseTo((1 - q ** 2) ** tries - p ** tries, 12);
  },
);

test('one retransmission raises the risk that a general attacks alone only if the loss rate exceeds 38.2%', () => {
  const getRisk = (tries: number, loss: number): number =>
    solve(resending({ tries, loss })).outcomes.alone?.at(loss).value ?? Number.NaN;
  expect([0.05, 0.381, 0.383, 0.95].map((loss) => getRisk(2, loss) > getRisk(1, loss))).toEqual([
    false,
    false,
    true,
    true,
  ]);
});

test('with retransmission, only general B can attack alone, even if delays are unbounded', () => {
  const attacks = ({ nodes }: End, id: number) => nodes[id]?.decided === 'attack';
  const { properties } = explore(resending({ tries: 10, loss: p }), {
    properties: [
      always('A attacks only after B', (end) => !attacks(end, 0) || attacks(end, 1)),
      sometimes('A attacks', (end) => attacks(end, 0)),
    ],
    faults: { lose: 'any' },
  });
  expect(properties.map(({ verdict }) => verdict)).toEqual(['holds', 'found']);
});

test.each([0.05, 0.2, 0.6, 0.9])(
  'at a loss rate of %f, a longer chain succeeds less often, and more tries more often',
  (loss) => {
    const getSuccess = (generals: never) => solve(generals).outcomes.both!.at(loss).value;
    const byLength = [1, 2, 3, 5].map((messages) => getSuccess(chain({ messages, loss }) as never));
    const byTries = [1, 2, 3, 5].map((tries) => getSuccess(resending({ tries, loss }) as never));
    for (const i of [1, 2, 3]) {
      expect(byLength[i]).toBeLessThan(byLength[i - 1]!);
      expect(byTries[i]).toBeGreaterThan(byTries[i - 1]!);
    }
  },
);

test.each([1, 2, 3, 6])(
  'in a chain of %i messages, only the loss of the last one causes a lone attack',
  (messages) => {
    const numbers = range(1, messages, 1);
    const harmful = numbers.filter(
      (lost) => run(chain({ messages, loss: 0 }), { lose: [lost] }).outcomes.alone,
    );
    expect(harmful).toEqual([messages]);
  },
);

test('each drawn step of the proof leaves the view of the sender unchanged, and only the last breaks agreement', () => {
  const runs = [[], [4], [3, 4], [2, 3, 4]].map((lose) => run(copying, { lose }));
  const senders = [4, 3, 2].map((number) => runs[0]!.messages[number - 1]!.from);
  expect(senders).toEqual([1, 0, 1]);
  for (const [i, sender] of senders.entries()) {
    const [before, after] = [runs[i]!, runs[i + 1]!].map(({ events }) =>
      events.filter(({ node }) => node === sender).map(({ time, kind, message }) => [time, kind, message]),
    );
    expect(after).toEqual(before);
  }
  expect(runs.map((one) => one.outcomes.alone)).toEqual([false, false, false, true]);
});

test('the protocol with notes satisfies validity and breaks agreement, and "always attack" does the opposite', () => {
  const listAttacks = (role: never, inputs: number[]) =>
    run(system({ nodes: 2, role, inputs })).end.nodes.map(({ decided }) => decided === 'attack');
  const inputs = [
    [0, 0],
    [0, 1],
    [1, 0],
    [1, 1],
  ];
  expect(inputs.map((one) => listAttacks(copies as never, one).join())).toEqual([
    'false,false',
    'false,false',
    'false,false',
    'true,true',
  ]);
  expect(lastMessage(copies).chain.at(-1)?.attacks.filter(Boolean)).toHaveLength(1);
  const last = lastMessage(reckless).chain.at(-1);
  expect([last?.inputs, last?.attacks]).toEqual([
    [0, 0],
    [true, true],
  ]);
});

test.each([0.5, 1, 7])(
  'with unlimited tries and a delay of %f ms, both attack whichever of the first messages are lost',
  async (delay) => {
    const { generalB } = await evaluateCells('04', ['generalB']);
    const acknowledgesOnce = machine<{ heard: boolean }, { type: 'Propose' | 'Acknowledge' }>({
      state: () => ({ heard: false }),
      on: {
        Propose(me, _proposal, from, node) {
          if (!me.heard) node.send(from, { type: 'Acknowledge' });
          me.heard = true;
          node.decide('attack');
        },
      },
    });
    const patterns = range(0, 255, 1).map((bits) => range(1, 8, 1).filter((i) => (bits >> (i - 1)) & 1));
    const countFailures = (receiver: never) => {
      const role = (id: number) => (id === 0 ? generalA(Infinity) : receiver);
      const generals = system<'both' | 'alone'>({
        nodes: 2,
        role,
        network: { delay: constant(delay) },
        outcomes,
      });
      return patterns.filter((lose) => !run(generals, { lose, until: 100 }).outcomes.both).length;
    };
    expect(countFailures(generalB as never)).toBe(0);
    // The control: a fair-loss link promises nothing for an acknowledgement that is sent only once.
    expect(countFailures(acknowledgesOnce as never)).toBeGreaterThan(0);
  },
);

test('in the game, only the loss of the fourth of six messages leaves a general alone', async () => {
  const { spareMessages, bothOrNeither } = await evaluateCells('04', ['spareMessages', 'bothOrNeither']);
  expect(run(spareMessages).messages).toHaveLength(6);
  const wins = (lost: number) =>
    !bothOrNeither.holds(run(spareMessages, { lose: [lost] }).end, spareMessages);
  expect(range(1, 6, 1).filter(wins)).toEqual([4]);
});
