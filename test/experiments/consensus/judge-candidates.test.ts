import { describe, expect, test } from 'vitest';
import { run } from '../../../src/engines/simulate/run.js';
import {
  type Claim,
  type Fault,
  judge,
  judgeSteps,
} from '../../../src/experiments/consensus/judge-candidates.js';
import { broadcast, decide, setTimer } from '../../../src/model/actions.js';
import { type AnyRole, role } from '../../../src/model/role.js';
import { system } from '../../../src/model/system.js';
import {
  alwaysZero,
  leaderDecides,
  majorityByDeadline,
  ownBit,
  waitForAll,
} from '../../../src/protocols/consensus/naive-protocols.js';
import { ProtocolError } from '../../../src/util/errors.js';

const verdicts = (candidate: AnyRole, nodes = 3) =>
  Object.fromEntries(
    judge({ it: candidate }, { nodes }).map(({ claim, fault, verdict }) => [`${claim}, ${fault}`, verdict]),
  );

const broken = (candidate: AnyRole, nodes?: number) =>
  Object.entries(verdicts(candidate, nodes)).flatMap(([what, verdict]) =>
    verdict === 'holds' ? [] : [what],
  );

const always = (claim: Claim) => ['no fault', 'one loss', 'one crash'].map((fault) => `${claim}, ${fault}`);
const WAITS = ['termination, one loss', 'termination, one crash'];

describe('each candidate of the gallery gives up one thing', () => {
  test.each<[string, AnyRole, string[]]>([
    ['always 0', alwaysZero, always('non-triviality')],
    ['own bit', ownBit, always('consistency')],
    ['wait for all', waitForAll, WAITS],
    ['vote by deadline', majorityByDeadline(2), always('consistency')],
    ['leader decides', leaderDecides, WAITS],
  ])('%s', (_, candidate, given) => {
    expect(broken(candidate)).toEqual(given);
    expect(broken(candidate, 2)).toEqual(given);
  });
});

describe('a counterexample', () => {
  const found = judge({ wait: waitForAll, vote: majorityByDeadline(2), own: ownBit, zero: alwaysZero });
  const of = (candidate: string, claim: Claim, fault: Fault) =>
    found.find((one) => one.candidate === candidate && one.claim === claim && one.fault === fault);

  test('against consistency ends with two values, of nodes with those bits', () => {
    const { run: one, bits } = of('own', 'consistency', 'no fault') ?? {};
    expect(
      one?.end.nodes.flatMap(({ decided }, id) => (decided === undefined ? [] : [decided === bits?.[id]])),
    ).toEqual([true, true]);
  });

  test('needs no loss where a message may be slow: two votes are over before any message has come', () => {
    const { run: one } = of('vote', 'consistency', 'no fault') ?? {};
    expect(one?.messages.some(({ lost }) => lost)).toBe(false);
    expect(one?.events.map(({ kind }) => kind).filter((kind) => kind === 'timer')).toHaveLength(2);
  });

  test('has the one fault that it may have', () => {
    const lossy = of('wait', 'termination', 'one loss')?.run;
    expect(lossy?.messages.filter(({ lost }) => lost)).toHaveLength(1);
    const crashed = of('wait', 'termination', 'one crash')?.run;
    expect(crashed?.end.nodes.filter((node) => node.crashed)).toHaveLength(1);
    expect(crashed?.end.nodes.some((node) => !node.crashed && node.decided === undefined)).toBe(true);
  });

  test('is not there against non-triviality, nor where a claim holds', () => {
    expect(of('zero', 'non-triviality', 'no fault')).toMatchObject({
      verdict: 'violated',
      run: null,
      bits: null,
    });
    expect(of('zero', 'consistency', 'no fault')).toMatchObject({ verdict: 'holds', run: null, bits: null });
  });
});

test('deciding nothing is trivial, and does not end', () => {
  const silent = role<object, never>({ start: () => ({}) });
  expect(broken(silent)).toEqual(
    ['no fault', 'one loss', 'one crash'].flatMap((fault) => [
      `non-triviality, ${fault}`,
      `termination, ${fault}`,
    ]),
  );
});

test('a candidate without an end gets an answer all the same: what is not known is open', () => {
  const endless = role<{ rung: number }, { type: 'Ring' }>({
    start: () => [{ rung: 0 }, setTimer('again', 1)],
    timer: { again: (me) => [{ rung: me.rung + 1 }, setTimer('again', 1), broadcast({ type: 'Ring' })] },
  });
  const found = judge({ endless }, { nodes: 2, limits: { states: 200 } });
  expect(found.map(({ verdict }) => verdict)).toEqual(found.map(() => 'open'));
});

test('states is a deprecated alias of limits.states', () => {
  const limited = judge({ waitForAll }, { nodes: 2, limits: { states: 3 } });
  expect(limited).not.toEqual(judge({ waitForAll }, { nodes: 2 }));
  expect(judge({ waitForAll }, { nodes: 2, states: 3 })).toEqual(limited);
  expect(judge({ waitForAll }, { nodes: 2, states: 3, limits: { states: 3 } })).toEqual(limited);
  expect(() => judge({ waitForAll }, { states: 3, limits: { states: 4 } })).toThrow(
    /both limits\.states and states/,
  );
  expect(() => judge({ waitForAll }, { limits: { depth: 4 } as never })).toThrow(/no option 'depth'/);
});

test('what a candidate does in a run with constant delays is one of the orders that are looked at', () => {
  for (const candidate of [waitForAll, leaderDecides]) {
    for (const inputs of [
      [0, 0, 1],
      [1, 0, 1],
    ]) {
      const { end } = run(system({ nodes: 3, role: candidate, inputs }));
      expect(new Set(end.nodes.map(({ decided }) => decided)).size).toBe(1);
    }
  }
});

test('it says how far it is: candidates times faults times rows of bits', () => {
  const steps = [...judgeSteps({ a: alwaysZero, b: ownBit }, { nodes: 2 })];
  expect(steps).toHaveLength(2 * 3 * 4);
  expect(steps.at(-1)).toEqual({ done: 24, of: 24 });
});

test('a handler that breaks a rule is named', () => {
  const clumsy = role<object, never>({ start: () => [{}, decide(Number.NaN)] });
  expect(() => judge({ clumsy })).toThrow(ProtocolError);
  expect(() => run(system({ nodes: 2, role: ownBit, inputs: [1, 'yes'] }))).toThrow(
    /Node 1, start: .*input must be 0 or 1, but is 'yes'/,
  );
  expect(() => run(system({ nodes: 2, role: waitForAll }))).toThrow(
    /must be 0 or 1.*null.*inputs: \[0, 1, 1\]/,
  );
});
