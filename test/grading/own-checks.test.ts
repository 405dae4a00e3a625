/** A teacher's check may use an answer in ways that no built-in one does. Each verdict is compared with a direct call. */
// @module-tag long
import { expect, test } from 'vitest';
import { findCheck } from '../../src/grading/cells/find-assignments.js';
import { gradeSources } from './grade-sources.js';

const CLOCK = 'class { t = [0]; get time() { return this.t[0]; } tick() { this.t[0]++; } }';

test.for<[what: string, check: string, right: string, wrong: string]>([
  ['a class', '(C) => { const c = new C(); c.tick(); return c.time === 1; }', CLOCK, 'class { tick() {} }'],
  [
    'a field that a method changes',
    '(make) => { const c = make(); c.tick(); return c.time === 1; }',
    '() => ({ time: 0, tick() { this.time++; } })',
    '() => ({ time: 1, tick() { this.time++; } })',
  ],
  [
    'a method that throws',
    '(make) => { const c = make(); try { c.set(-1); } catch (e) { return e instanceof RangeError && c.n === 0; } return false; }',
    '() => ({ n: 0, set() { throw new RangeError(); } })',
    '() => ({ n: 0, set(n) { this.n = n; throw new RangeError(); } })',
  ],
  [
    'a generator',
    "(f) => [...f()].join() === '1,2'",
    'function* () { yield 1; yield 2; }',
    '() => [1].values()',
  ],
  [
    "the identity of an argument's element",
    '(f) => { const all = [{}, {}]; return f(all) === all[1]; }',
    '(all) => all[1]',
    '(all) => ({ ...all[1] })',
  ],
  ['a copy of an argument', '(f) => { const a = [1]; return f(a) !== a; }', '(a) => [...a]', '(a) => a'],
  [
    'a map and a set that are changed in place',
    '(f) => { const [m, s] = [new Map([[1, 1]]), new Set([1])]; f(m, s); return m.get(1) === 2 && s.size === 0; }',
    '(m, s) => { m.set(1, 2); s.clear(); }',
    '(m, s) => { m.set(1, 2); }',
  ],
])(
  "a teacher's check that involves %s gives the same verdict in the sandbox as when called directly",
  async ([, check, right, wrong]) => {
    const definition = `require('quorumlab').assignment({ name: 'own', points: 1, checks: ${check} })`;
    const course = { program: `module.exports.default = [{ own: ${definition} }];`, points: {} };
    for (const [verdict, answer] of Object.entries({ right, wrong })) {
      expect(findCheck('own', course)?.(new Function(`return ${answer}`)()).verdict).toBe(verdict);
      expect(await gradeSources([`check.own(${answer});`], { course })).toMatchObject([{ verdict }]);
    }
  },
);

test('an answer whose check cannot finish goes to the teacher, with the points that are certain', async () => {
  const checks = `{
    small: { points: 1, run: (f) => f(1) === 1 },
    large: () => ({ verdict: 'not checked', message: 'The search is too large.' }),
  }`;
  const definition = `require('quorumlab').assignment({ name: 'own', points: 3, checks: ${checks} })`;
  const course = { program: `module.exports.default = [{ own: ${definition} }];`, points: {} };
  expect(await gradeSources(['check.own((n) => n);'], { course })).toMatchObject([
    { verdict: 'by hand', points: 1, message: expect.stringMatching(/too large.*graded by hand/) },
  ]);
  expect(await gradeSources(['check.own((n) => -n);'], { course })).toMatchObject([
    { verdict: 'wrong', points: 0 },
  ]);
});

test('a check that calls fuzz without a budget leaves the answer to the teacher, and the budget that it names works', async () => {
  const grade = (option: string) => {
    const checks = `(role) => verify(system({ nodes: 2, role }), { engine: fuzz, properties: [termination], limits: { steps: 200 }, ${option} })`;
    const program = `const { assignment, fuzz, system, termination, verify } = require('quorumlab');
      module.exports.default = [{ own: assignment({ name: 'own', points: 1, checks: ${checks} }) }];`;
    const sendsOnce = `machine({ state: () => ({}), start: (_, node) => node.send(1 - node.id, { type: 'Hello' }),
      on: { Hello: (_me, _hello, _from, node) => node.decide(1) } })`;
    return gradeSources([`check.own(${sendsOnce});`], { course: { program, points: {} } });
  };
  const [open] = await grade('');
  expect(open?.verdict).toBe('by hand');
  const [, budget = ''] = /`(faults: .*?)`/.exec(open?.message ?? '') ?? [];
  expect(await grade(budget)).toMatchObject([{ verdict: 'wrong' }]);
  expect(await grade('faults: {}')).toMatchObject([{ verdict: 'right' }]);
  expect(await grade("timing: 'synchronous'")).toMatchObject([{ verdict: 'right' }]);
});
