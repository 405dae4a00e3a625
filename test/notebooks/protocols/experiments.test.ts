/** The findings of the sections "Your experiment" and of their rubrics, against formulas derived on paper. */
import { describe, expect, test } from 'vitest';
import {
  type AnyRole,
  compare,
  decisionsIn,
  type End,
  exponential,
  run,
  type System,
  sample,
  solve,
  system,
} from '../../../dist/index.js';
import { evaluateCells } from '../evaluate-cells.js';

const LOSSES = [0.1, 0.2, 0.5, 0.8];

const disagree = (end: End): boolean => decisionsIn(end).length > 1;
const isBlocked = (end: End): boolean => end.nodes.some(({ decided }) => decided === undefined);
const isAgreed = (end: End): boolean => !disagree(end) && !isBlocked(end);

/** Returns the exact probability of a condition on the end of a run, as a function of the loss rate. */
function solveFor(protocol: System, holds: (end: End) => boolean): (loss: number) => number {
  const { outcomes } = solve<'holds'>({ ...protocol, outcomes: { holds } });
  return (loss) => outcomes.holds.at(loss).value;
}

function expectCurve(curve: (loss: number) => number, formula: (p: number, q: number) => number): void {
  for (const loss of LOSSES) expect(curve(loss), `loss ${loss}`).toBeCloseTo(formula(loss, 1 - loss), 10);
}

describe('01: snapshots', async () => {
  const { bank, ring, complete, isFinished, isWrong } = await evaluateCells('01', ['record-code', 'bank']);

  test.each([
    ['a pair', complete(2), 2],
    ['a complete network of three', complete(3), 6],
    ['a ring of four', ring(4), 4],
  ])('in %s, finishing needs every marker, and a right total every transfer too', (_, graph, channels) => {
    expectCurve(solveFor(bank(graph), isFinished), (_, q) => q ** channels);
    expectCurve(solveFor(bank(graph), isWrong), (_, q) => q ** channels * (1 - q ** graph.length));
  });

  test.each([true, false])('random delays spoil the total only without FIFO order (fifo: %s)', (fifo) => {
    const delayed = system({ ...bank(complete(3)), network: { fifo, delay: exponential(2) } });
    const { outcomes } = sample(delayed as System, { trials: 200, seed: 7 });
    expect(outcomes.finished?.rate).toBe(1);
    expect(outcomes.wrong?.count === 0).toBe(fifo);
  });

  test('the complete network of four, which is too large to solve, follows the same formulas', () => {
    const { outcomes } = sample(bank(complete(4), { loss: 0.1 }), { trials: 1000, seed: 7 });
    expect(outcomes.finished?.rate).toBeCloseTo(0.9 ** 12, 1);
    expect(outcomes.wrong?.rate).toBeCloseTo(0.9 ** 12 * (1 - 0.9 ** 4), 1);
  });
});

describe('02: ordering updates and choosing a leader', () => {
  test.each([
    ['Double', [(100 + 50) * 2, 100 * 2 + 50]],
    ['Deposit', [200, 200]],
  ])('copies differ only if their updates do not commute (Deposit and %s)', async (type, balances) => {
    const { database } = await evaluateCells('02', ['database'], {
      UPDATES: [{ type: 'Deposit' }, { type }],
    });
    expect(run(database).end.nodes.map(({ state }) => state)).toEqual(
      balances.map((balance) => ({ balance })),
    );
  });

  test('every node elects itself once the delay exceeds the timeout', async () => {
    const { electLeaders } = await evaluateCells('02', ['electLeaders']);
    expect(electLeaders(2.9)).toEqual([0, 0, 0]);
    expect(electLeaders(3.1)).toEqual([0, 1, 2]);
  });
});

describe('02: two-phase commit', async () => {
  const names = ['transaction', 'participant', 'impatient', 'voteYes', 'voteNo'];
  const { transaction, participant, impatient, voteYes, voteNo } = await evaluateCells('02', names);
  const listVotes = (banks: number): string[] => Array(banks).fill('yes');

  test.each([1, 2, 3])('with %i banks, aborting after a timeout trades blocking for disagreement', (n) => {
    const [waiting, hasty] = [participant, impatient].map((bank) => transaction(listVotes(n), { bank }));
    for (const banks of [waiting, hasty])
      expectCurve(solveFor(banks, banks.outcomes.success), (_, q) => q ** (3 * n));
    expectCurve(solveFor(waiting, isBlocked), (p, q) => 1 - (1 - p * q) ** n);
    expectCurve(solveFor(waiting, disagree), () => 0);
    expectCurve(solveFor(hasty, isBlocked), () => 0);
    expectCurve(solveFor(hasty, disagree), (_, q) => q ** (2 * n) * (1 - q ** n));
  });

  test('if a bank votes no, the impatient banks never disagree', () => {
    for (const votes of [['no'], ['yes', 'no'], ['no', 'yes', 'yes']])
      expectCurve(solveFor(transaction(votes, { bank: impatient }), disagree), () => 0);
  });

  test.each([2, 3])('%i banks that vote again commit if the first votes arrive, and never block', (n) => {
    const timeout = (me: { status: string }, node: unknown): void =>
      me.status === 'working' ? voteNo(me, node) : voteYes(me, node);
    const asking = transaction(listVotes(n), { bank: { ...participant, timer: { timeout } } });
    for (const row of compare(asking, { loss: [0.1, 0.5] }, { seed: n })) {
      expect([row.unsafe.rate, row.undecided.rate]).toEqual([0, 0]);
      expect(row.success.rate).toBeCloseTo((1 - row.loss) ** (2 * n), 1);
    }
  });
});

describe('03: the deputy', async () => {
  const { withDeputy } = await evaluateCells('03', ['withDeputy']);
  const connect = (inputs: number[]): System => system({ nodes: inputs.length, role: withDeputy, inputs });

  test.each([[[1, 0, 1]], [[1, 0, 1, 1]]])('with the inputs %j, it only adds disagreement', (inputs) => {
    expectCurve(solveFor(connect(inputs), isAgreed), (_, q) => q ** (inputs.length - 1));
    expectCurve(solveFor(connect(inputs), disagree), (p) => p);
  });

  test('equal inputs hide the harm', () => {
    expectCurve(solveFor(connect([1, 1, 1]), isAgreed), (p, q) => q * q + p * (1 - p * p));
    expectCurve(solveFor(connect([1, 1, 1]), disagree), () => 0);
  });
});

describe('04: retransmission', async () => {
  const { resending } = await evaluateCells('04', ['resending']);
  const solveRisk = (tries: number) => solve(resending({ tries, loss: 0.5 })).outcomes.alone;

  test.each([
    [0.5, 2, 11],
    [0.7, 5, 32],
  ])('at a loss of %f, the risk peaks at %i tries, and is below 0.05 from %i', (loss, worst, enough) => {
    const getRisk = (tries: number): number => solveRisk(tries)?.at(loss).value ?? Number.NaN;
    expect(getRisk(worst)).toBeGreaterThan(Math.max(getRisk(worst - 1), getRisk(worst + 1)));
    expect([enough - 1, enough].map((tries) => getRisk(tries) < 0.05)).toEqual([false, true]);
  });

  test.each([
    [1, 2],
    [2, 5],
    [5, 20],
  ])(
    'going from %i to %i tries lowers the risk at low loss, and raises it at high loss',
    async (...TRIES) => {
      const { results } = await evaluateCells('04', ['results'], { TRIES, LOSS: [0.3, 0.9] });
      const getRow = (tries: number, loss: number) =>
        results.find((row: { tries: number; loss: number }) => row.tries === tries && row.loss === loss);
      const [few, many] = TRIES;
      expect(getRow(many, 0.3).alone.high).toBeLessThan(getRow(few, 0.3).alone.rate);
      expect(getRow(many, 0.9).alone.low).toBeGreaterThan(getRow(few, 0.9).alone.high);
      for (const loss of [0.3, 0.9])
        expect(getRow(many, loss).both.rate).toBeGreaterThan(getRow(few, loss).both.rate);
    },
  );
});

describe('08: silence under delay and loss', async () => {
  const { floodSet, repeatedVoting } = await evaluateCells('08', ['floodSet', 'repeatedVoting']);
  const connect = (role: AnyRole, inputs: number[]): System => system({ nodes: inputs.length, role, inputs });

  test.each([[[0, 1, 1, 1]], [[0, 0, 1, 1]], [[1, 1, 1, 0]]])(
    'with the inputs %j, FloodSet succeeds more often but disagrees, and repeated voting only blocks',
    (inputs) => {
      const [flooding, voting] = [floodSet(2), repeatedVoting].map(
        (role) => compare(connect(role, inputs), { loss: 0.4 }, { trials: 400, seed: 9 })[0]!,
      );
      expect(flooding!.success.low).toBeGreaterThan(voting!.success.high);
      expect([flooding!.unsafe.rate > 0, flooding!.undecided.rate > 0]).toEqual([true, false]);
      expect([voting!.unsafe.rate > 0, voting!.undecided.rate > 0]).toEqual([false, true]);
    },
  );

  async function compareUnderDelay(INPUTS: number[], ROUNDS: number) {
    const { slow } = await evaluateCells('08', ['slow'], { INPUTS, ROUNDS });
    const [flooding, voting] = [slow.FloodSet, slow['repeated voting']].map(
      (protocol) => compare(protocol, { mean: 8 }, { trials: 300, seed: 9 })[0]!,
    );
    return { flooding: flooding!, voting: voting! };
  }

  test.each([
    [[0, 1, 1, 1], 1],
    [[0, 1, 1, 1], 4],
    [[0, 0, 1, 1], 2],
    [[0, 0, 0, 1], 2],
    [[0, 0, 1, 1, 1], 2],
    [[0, 0, 0, 1, 1, 1], 1],
  ])(
    'with the inputs %j and %i rounds, delay makes FloodSet disagree, and spares the voters',
    async (...setting) => {
      const { flooding, voting } = await compareUnderDelay(...setting);
      expect([flooding.unsafe.count > 0, flooding.undecided.count]).toEqual([true, 0]);
      expect(voting.success.rate).toBe(1);
    },
  );

  test('more rounds or more zeros make FloodSet disagree less often, under delay and under loss', async () => {
    const { flooding } = await compareUnderDelay([0, 1, 1, 1], 2);
    const measureRisk = (inputs: number[], rounds: number) =>
      compare(connect(floodSet(rounds), inputs), { loss: 0.5 })[0]!.unsafe;
    for (const [inputs, rounds] of [
      [[0, 1, 1, 1], 3],
      [[0, 0, 1, 1], 2],
    ] as [number[], number][]) {
      expect((await compareUnderDelay(inputs, rounds)).flooding.unsafe.high).toBeLessThan(
        flooding.unsafe.low,
      );
      expect(measureRisk(inputs, rounds).high).toBeLessThan(measureRisk([0, 1, 1, 1], 2).low);
    }
  });

  test('with one round and one 0, the voters beat FloodSet at low loss only', () => {
    const [low, high] = compare(connect(repeatedVoting, [0, 1, 1, 1]), { loss: [0.05, 0.3] });
    expect(low!.success.low).toBeGreaterThan(0.95 ** 3);
    expect(high!.success.high).toBeLessThan(0.7 ** 3);
  });

  test('three voters can disagree, because two votes can tie', async () => {
    expect((await compareUnderDelay([0, 1, 1], 2)).voting.unsafe.count).toBeGreaterThan(0);
  });

  test('more nodes hurt with one round, and with two they help only at low loss', () => {
    // If k of the others hear the 0 in round 1, each of the rest has k + 1 chances in round 2.
    const riskOfTwo = (ways: number[]) => (p: number) =>
      1 -
      ways.reduce(
        (sum, count, k) => sum + count * (1 - p) ** k * (p * (1 - p ** (k + 1))) ** (ways.length - 1 - k),
        0,
      );
    const [three, six] = [riskOfTwo([1, 2, 1]), riskOfTwo([1, 5, 10, 10, 5, 1])];
    expect([0.1, 0.3, 0.45, 0.55, 0.8].map((loss) => six(loss) < three(loss))).toEqual([
      true,
      true,
      true,
      false,
      false,
    ]);

    const cases: [nodes: number, rounds: number, risk: (loss: number) => number][] = [
      [3, 1, (loss) => 1 - (1 - loss) ** 2],
      [6, 1, (loss) => 1 - (1 - loss) ** 5],
      [3, 2, three],
      [6, 2, six],
    ];
    for (const [nodes, rounds, risk] of cases) {
      const flooders = connect(floodSet(rounds), [0, ...Array(nodes - 1).fill(1)]);
      for (const { loss, unsafe } of compare(flooders, { loss: [0.1, 0.3, 0.55] }, { trials: 10_000 }))
        expect(Math.abs(unsafe.rate - risk(loss))).toBeLessThan(0.02);
    }
  });
});
