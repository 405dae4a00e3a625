// @module-tag long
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
import { ProtocolError } from '../../../src/util/arguments/errors.js';

const verdicts = (candidate: AnyRole, nodes = 3) =>
  Object.fromEntries(
    judge({ it: candidate }, { nodes }).map(({ claim, fault, verdict }) => [`${claim}, ${fault}`, verdict]),
  );

const listFailedClaims = (candidate: AnyRole, nodes?: number) =>
  Object.entries(verdicts(candidate, nodes)).flatMap(([what, verdict]) =>
    verdict === 'holds' ? [] : [what],
  );

const always = (claim: Claim) => ['no fault', 'one loss', 'one crash'].map((fault) => `${claim}, ${fault}`);
const WAITS = ['termination, one loss', 'termination, one crash'];

describe('judge() reports exactly the expected violations of consensus properties', () => {
  test.each<[string, AnyRole, string[]]>([
    ['every node decides 0', alwaysZero, always('non-triviality')],
    ['every node decides its own input', ownBit, always('consistency')],
    ['every node waits for all votes', waitForAll, WAITS],
    [
      'every node decides the majority of the votes received by a deadline',
      majorityByDeadline(2),
      always('consistency'),
    ],
    ['a fixed leader decides for all nodes', leaderDecides, WAITS],
  ])('for a protocol in which %s', (_, candidate, given) => {
    expect(listFailedClaims(candidate)).toEqual(given);
    expect(listFailedClaims(candidate, 2)).toEqual(given);
  });
});

describe('the counterexample that judge() returns', () => {
  const found = judge({ wait: waitForAll, vote: majorityByDeadline(2), own: ownBit, zero: alwaysZero });
  const of = (candidate: string, claim: Claim, fault: Fault) =>
    found.find((one) => one.candidate === candidate && one.claim === claim && one.fault === fault);

  test('for a consistency violation ends with two nodes that have each decided their own input', () => {
    const { run: one, bits } = of('own', 'consistency', 'no fault') ?? {};
    expect(
      one?.end.nodes.flatMap(({ decided }, id) => (decided === undefined ? [] : [decided === bits?.[id]])),
    ).toEqual([true, true]);
  });

  test('for majorityByDeadline loses no message, because timers can fire before messages arrive', () => {
    const { run: one } = of('vote', 'consistency', 'no fault') ?? {};
    expect(one?.messages.some(({ lost }) => lost)).toBe(false);
    expect(one?.events.map(({ kind }) => kind).filter((kind) => kind === 'timer')).toHaveLength(2);
  });

  test('for a termination violation contains exactly the single loss or crash that was allowed', () => {
    const lossy = of('wait', 'termination', 'one loss')?.run;
    expect(lossy?.messages.filter(({ lost }) => lost)).toHaveLength(1);
    const crashed = of('wait', 'termination', 'one crash')?.run;
    expect(crashed?.end.nodes.filter((node) => node.crashed)).toHaveLength(1);
    expect(crashed?.end.nodes.some((node) => !node.crashed && node.decided === undefined)).toBe(true);
  });

  test('is null for a non-triviality violation and for properties that hold', () => {
    expect(of('zero', 'non-triviality', 'no fault')).toMatchObject({
      verdict: 'violated',
      run: null,
      bits: null,
    });
    expect(of('zero', 'consistency', 'no fault')).toMatchObject({ verdict: 'holds', run: null, bits: null });
  });
});

test('a protocol that never decides violates non-triviality and termination', () => {
  const silent = role<object, never>({ start: () => ({}) });
  expect(listFailedClaims(silent)).toEqual(
    ['no fault', 'one loss', 'one crash'].flatMap((fault) => [
      `non-triviality, ${fault}`,
      `termination, ${fault}`,
    ]),
  );
});

test('all verdicts are inconclusive (`open`) for a protocol with infinitely many states', () => {
  const endless = role<{ rung: number }, { type: 'Ring' }>({
    start: () => [{ rung: 0 }, setTimer('again', 1)],
    timer: { again: (me) => [{ rung: me.rung + 1 }, setTimer('again', 1), broadcast({ type: 'Ring' })] },
  });
  const found = judge({ endless }, { nodes: 2, limits: { states: 200 } });
  expect(found.map(({ verdict }) => verdict)).toEqual(found.map(() => 'open'));
});

test('`limits.states` ends the search early, and is the only limit', () => {
  const limited = judge({ waitForAll }, { nodes: 2, limits: { states: 3 } });
  expect(limited).not.toEqual(judge({ waitForAll }, { nodes: 2 }));
  expect(() => judge({ waitForAll }, { limits: { depth: 4 } as never })).toThrow(/no option 'depth'/);
});

test('waitForAll and leaderDecides reach agreement in a fault-free run', () => {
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

test('judgeSteps() yields one progress step per combination of protocol, fault and input vector', () => {
  const steps = [...judgeSteps({ a: alwaysZero, b: ownBit }, { nodes: 2 })];
  expect(steps).toHaveLength(2 * 3 * 4);
  expect(steps.at(-1)).toEqual({ done: 24, of: 24 });
});

test('reports an invalid decision or input with a descriptive error', () => {
  const clumsy = role<object, never>({ start: () => [{}, decide(Number.NaN)] });
  expect(() => judge({ clumsy })).toThrow(ProtocolError);
  expect(() => run(system({ nodes: 2, role: ownBit, inputs: [1, 'yes'] }))).toThrow(
    /Node 1, start: .*input must be 0 or 1, but is 'yes'/,
  );
  expect(() => run(system({ nodes: 2, role: waitForAll }))).toThrow(
    /must be 0 or 1.*null.*inputs: \[0, 1, 1\]/,
  );
});

test('judge() checks the claims that it is given, and validity refutes a protocol that is merely non-trivial', () => {
  const oppositeBit = role<object, never, number>({ start: ({ input }) => [{}, decide(1 - input)] });
  const listViolated = (candidate: AnyRole) =>
    judge({ it: candidate }, { claims: ['agreement', 'validity', 'non-triviality'] })
      .filter(({ fault, verdict }) => fault === 'one crash' && verdict === 'violated')
      .map(({ claim }) => claim);
  expect(listViolated(oppositeBit)).toEqual(['agreement', 'validity']);
  expect(listViolated(alwaysZero)).toEqual(['validity', 'non-triviality']);
  expect(listViolated(ownBit)).toEqual(['agreement']);
  expect(listViolated(waitForAll)).toEqual([]);
});
