// @module-tag long
import { describe, expect, test } from 'vitest';
import {
  bracha,
  compare,
  lossCurve,
  majorityVote,
  oralMessages,
  phaseKing,
  run,
  sample,
  signedMessages,
  solve,
  sweep,
} from '../../../dist/index.js';
import { quorumlab } from '../../cli/run-cli.js';
import { captureWarnings, expectRate } from '../../engines/compare/protocols.js';

const worst = { strategy: 'worst' } as const;
const STRATEGY_WARNING =
  /'worst' chooses the traitors' strategy for no loss.*not the worst case.*compare\(\)/;

/**
 * Enumerates OM(1) with four generals and a loyal commander, whose order is a random bit. The traitor relays any bits to the two loyal
 * lieutenants, depending on the order that it got. A lost message counts as 0.
 */
function findLowestSuccess(loss: number): number {
  const bitOf = (code: number, place: number): number => (code >> place) & 1;
  const rates = Array.from({ length: 16 }, (_, lies) => {
    let total = 0;
    for (const order of [0, 1])
      for (let arrived = 0; arrived < 2 ** 7; arrived++) {
        const arrivals = Array.from({ length: 7 }, (_, message) => bitOf(arrived, message));
        const heard = (message: number, bit: number): number => arrivals[message]! * bit;
        const obeys = (me: number): boolean => {
          const lie = bitOf(lies, 2 * heard(2, order) + me);
          const ones = heard(me, order) + heard(3 + me, heard(1 - me, order)) + heard(5 + me, lie);
          return Number(ones >= 2) === order;
        };
        if (obeys(0) && obeys(1))
          total += arrivals.reduce((chance, bit) => chance * (bit ? 1 - loss : loss), 0.5);
      }
    return total;
  });
  return Math.min(...rates);
}

describe("with a loyal commander, the strategy 'worst' of oralMessages", () => {
  test('is the worst at every loss rate, and needs no warning', () => {
    const warnings = captureWarnings();
    const { both } = solve(oralMessages(worst)).outcomes;
    for (const loss of [0, 0.01, 0.1, 0.5, 0.9]) {
      expect(both.at(loss).value).toBeCloseTo(findLowestSuccess(loss), 12);
      expectRate(sample(oralMessages({ ...worst, loss })).both, findLowestSuccess(loss));
    }
    expect(warnings()).toBe('');
  });

  test('makes the worst order succeed only if all four loyal messages arrive', () => {
    const warnings = captureWarnings();
    const build = () => oralMessages({ nodes: 4, traitors: 1, commander: 'loyal', ...worst });
    const rows = compare(build, { loss: [0, 0.01, 0.05, 0.1] });
    for (const { loss, success } of rows) expectRate(success, (1 - Number(loss)) ** 4);
    // 1 − 0.99^(1/4)
    expect(lossCurve(rows, { level: 0.99 }).caption).toContain('0.251%');
    expect(warnings()).toBe('');
  });
});

describe("the strategy 'worst' ignores loss", () => {
  const traitor = { ...worst, traitors: 1, commander: 'traitor' } as const;
  const loss = 0.1;
  const trials = 20;
  test.each<[string, () => unknown]>([
    ['sample', () => sample(oralMessages({ ...traitor, loss }), { trials })],
    [
      'sweep',
      () => sweep(oralMessages, { strategy: ['worst'], commander: ['traitor'], loss: [0, loss] }, { trials }),
    ],
    ['compare', () => compare(() => oralMessages(traitor), { loss: [0, loss] }, { trials })],
    ['the worst positions', () => sample(oralMessages({ ...worst, commander: 'worst', loss }), { trials })],
    ['too few generals', () => sample(oralMessages({ ...worst, nodes: 3, loss }), { trials })],
    [
      'a copy of the phase king with another network',
      () => {
        const king = phaseKing({ ...worst, nodes: 3 });
        sample({ ...king, network: { ...king.network, loss } }, { trials });
      },
    ],
  ])('so it is refused in %s', (_, measure) => {
    expect(measure).toThrow(STRATEGY_WARNING);
  });

  test.each<[string, () => unknown]>([
    ['a single run', () => run(oralMessages({ ...traitor, loss }))],
    ['solve', () => solve(oralMessages(traitor))],
    ['solve of signed messages', () => solve(signedMessages({ ...worst, nodes: 3, signatures: 'symbolic' }))],
    ['solve of the majority vote', () => solve(majorityVote(worst))],
    ["solve of Bracha's broadcast", () => solve(bracha({ ...worst, nodes: 3 }))],
  ])('so %s warns', (_, measure) => {
    const warnings = captureWarnings();
    measure();
    expect(
      warnings()
        .split('\n')
        .filter((line) => STRATEGY_WARNING.test(line)),
    ).toHaveLength(1);
  });

  test('but its formula is right without loss: three generals cannot obey a loyal commander', () => {
    captureWarnings();
    const three = oralMessages({ ...worst, nodes: 3, traitors: 1, commander: 'loyal' });
    // The traitor defeats the order 1, and cannot defeat the default 0.
    expect(solve(three).outcomes.both.at(0).value).toBe(0.5);
  });

  test.each(['sample', 'sweep', 'solve'])('so the command %s refuses --loss', async (command) => {
    const flags = ['--strategy', 'worst', '--commander', 'traitor', '--loss', '0.1'];
    const { code, stderr } = await quorumlab([command, 'oral-messages', ...flags]);
    expect(code).not.toBe(0);
    expect(stderr).toMatch(STRATEGY_WARNING);
  });

  test('only under loss', () => {
    const warnings = captureWarnings();
    sample(oralMessages(traitor), { trials });
    solve(oralMessages(traitor), { unknowns: [] });
    expect(warnings()).toBe('');
  });
});

test('the worst positions are not measured at another loss than they were chosen for', () => {
  const warnings = captureWarnings();
  const grid = { commander: ['worst'], strategy: ['targeted'], loss: [0, 0.1, 0.2] } as const;
  lossCurve(sweep(oralMessages, grid, { trials: 200 }));
  expect(warnings()).not.toContain('chooses');

  solve(oralMessages({ commander: 'worst', strategy: 'targeted', loss: 0.1 }));
  expect(warnings()).toContain(
    "In oral-messages, 'worst' chooses the traitors' positions for a loss of 0.1.",
  );
  // Without loss, no position does harm here, so none is searched for.
  const king = phaseKing({ king: 'worst', strategy: 'targeted' });
  expect(() => sample({ ...king, network: { ...king.network, loss: 0.1 } })).toThrow(
    "In phase-king, 'worst' chooses the traitors' positions for no loss.",
  );
});
