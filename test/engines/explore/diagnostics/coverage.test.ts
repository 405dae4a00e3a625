// @module-tag long
import { expect, test } from 'vitest';
import { type AnyRole, explore, type System, send, setTimer, system, toss } from '../../../../src/index.js';
import { requireCases } from '../../../support/require-cases.js';
import { plainSearch } from '../oracles/plain-search.js';
import { randomCase } from '../random-protocols.js';
import { randomSymmetricCase } from '../symmetry/random-symmetric-protocols.js';

const CASES = Number(process.env.CASES ?? 25);

const chain: AnyRole = {
  start: () => [{ step: 0 }, setTimer('first', 1)],
  timer: { first: () => [{ step: 1 }, setTimer('second', 1)], second: () => [{ step: 2 }, toss('coin', 2)] },
  toss: { coin: (me, face) => (face === 1 ? [me, send(0, { type: 'Note' })] : me) },
  on: { Note: (me: object) => me },
  recover: () => ({ step: 0 }),
};
const single = system({ nodes: 1, role: chain });

test('handler coverage includes the handlers for coin tosses, self-addressed messages and recovery', () => {
  expect(explore(single).coverage.neverRan).toEqual(['recover']);
  expect(explore(single, { faults: { crash: 1, recover: 1 } }).coverage.neverRan).toEqual([]);
});

test('handler coverage excludes handlers that are reachable only beyond a limit or a constraint', () => {
  expect(explore(single, { limits: { depth: 2 } }).coverage.ran).toEqual(['start', 'timer first']);
  expect(explore(single, { within: ({ nodes }) => !nodes[0]?.state?.step }).coverage.ran).toEqual([
    'start',
    'timer first',
  ]);
});

test('handler coverage distinguishes handlers of the same name in different roles', () => {
  const { ran, neverRan } = explore(system({ nodes: 2, role: () => ({ ...chain }) })).coverage;
  expect(ran).toContain('on Note of node 0');
  expect(neverRan).toEqual(['recover', 'on Note of node 1']);
});

/** The same system, in which honest nodes log the names of their message, timer and toss handlers. */
function instrument(plain: System, called: Set<string>): System {
  const wrap = (role: AnyRole, kind: 'on' | 'timer' | 'toss') =>
    Object.fromEntries(
      Object.entries(role[kind] ?? {}).map(([name, handler]) => [
        name,
        (...given: unknown[]) => {
          called.add(`${kind} ${name}`);
          return (handler as (...given: unknown[]) => unknown)(...given);
        },
      ]),
    );
  const roles = plain.roles.map((role, node) =>
    node in plain.faults.byzantine
      ? role
      : {
          ...role,
          on: wrap(role, 'on'),
          timer: wrap(role, 'timer'),
          toss: wrap(role, 'toss'),
        },
  );
  return { ...plain, roles };
}

test('handler coverage lists the handlers that the reference search calls, with and without reductions', () => {
  const meet = requireCases('a handler that ran', 'a handler that never ran');
  for (let seed = 1; seed <= CASES; seed++) {
    const { system, faults } = randomCase(seed);
    const called = new Set<string>();
    plainSearch(instrument(system, called), faults);
    const { coverage, warning } = explore(system, { faults });
    const names = coverage.ran
      .map((name) => name.replace(/ of node.*/, ''))
      .filter((name) => name.includes(' '));
    meet('a handler that ran', called.size > 0);
    meet('a handler that never ran', coverage.neverRan.length > 0);
    expect(new Set(names), `seed ${seed}`).toEqual(called);
    const reduced = explore(system, { faults, reduce: { dropDead: true, partialOrder: true } });
    const otherWarnings = reduced.warning?.replace(/ ?The search could not apply .*/, '') || undefined;
    expect([reduced.coverage, otherWarnings], `seed ${seed}`).toEqual([coverage, warning]);
  }
});

test('symmetry reduction does not change the coverage', () => {
  const meet = requireCases('fewer states');
  for (let seed = 1; seed <= CASES / 2; seed++) {
    const { system, faults } = randomSymmetricCase(seed);
    const [full, reduced] = [false, true].map((symmetry) =>
      explore(system, { faults, reduce: { symmetry } }),
    );
    meet('fewer states', Number(reduced?.states) < Number(full?.states));
    expect([reduced?.coverage, reduced?.warning], `seed ${seed}`).toEqual([full?.coverage, full?.warning]);
  }
});
