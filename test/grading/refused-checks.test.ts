/** A refusal is advice for the author of a check, and no verdict on an answer. */
// @module-tag long
import { expect, test } from 'vitest';
import { rollCall } from '../../src/assignments/typescript-primer/roll-call.js';
import { isFinal } from '../../src/grading/gradebook/gradebook.js';
import { assignment, consistency, machine, system, verify } from '../../src/index.js';
import { gradeSources } from './grade-sources.js';

async function grade(answer: string, checks: string) {
  const program = `const { assignment, compare, consistency, fuzz, system, termination, tolerance, verify } = require('quorumlab');
    const build = (role, parts) => () => system({ nodes: 3, role, ...parts });
    const sizes = { nodes: [3], traitors: [0] };
    const inputs = [1, 1, 1];
    const passes = (rows) => rows[0].verdict !== 'violated';
    module.exports.default = [{ own: assignment({ name: 'own', points: 4, checks: (role) => ${checks} }) }];`;
  const cell = `check.own(machine({ state: () => ({}), ${answer} }));`;
  const [graded] = await gradeSources([cell], { course: { points: {}, program } });
  return { ...graded!, student: 'ada', notebook: 'week' };
}

const DECIDES = 'start(me, node) { node.decide(node.input); }';
const WAITS = "start(me, node) { node.setTimer('t', 1); }, timer: { t(me, node) { node.decide(1); } }";
const FIRST_NEVER_DECIDES = 'start(me, node) { if (node.id > 0) node.decide(1); }';

test.each([
  'verify(build(role, { inputs })(), { properties: [termination] })',
  'verify(build(role, { inputs })(), { properties: [termination], engine: fuzz, faults: {}, limits: { steps: 200 } })',
  'passes(tolerance(build(role, { inputs }), sizes, { properties: [termination], limits: { steps: 200 } }))',
  'compare(build(role, { inputs }), {}, { trials: 5 })[0].success.rate === 1',
])('an answer in which a node never decides is wrong: %s', async (checks) => {
  const graded = await grade(FIRST_NEVER_DECIDES, checks);
  expect([graded.verdict, isFinal(graded)]).toEqual(['wrong', true]);
  expect((await grade(DECIDES, checks)).verdict).toBe('right');
});

test.each([
  ["timing: 'synchronous'", WAITS, 'passes(tolerance(build(role), sizes, { properties: [consistency] }))'],
  ['inputs: [0, 1, 0]', DECIDES, 'verify(build(role)(), { properties: [consistency] })'],
  [
    'values: [0, 1]',
    DECIDES,
    'verify(build(role)(), { properties: [consistency], engine: fuzz, faults: {} })',
  ],
  ['values: [0, 1]', DECIDES, "compare(build(role), {}, { values: 'fixed' }).length > 0"],
  [
    'compare(protocol',
    DECIDES,
    'passes(tolerance(build(role, { network: { loss: 0.1 } }), sizes, { properties: [consistency] }))',
  ],
])('a refused check leaves the grade open, and names %s', async (fix, answer, checks) => {
  const graded = await grade(answer, checks);
  expect(isFinal(graded)).toBe(false);
  expect(graded.message).toContain(fix);
});

test("a check is refused if an answer reads an input that its system lacks, whether it is the workbook's or not", () => {
  const role = machine<object, never, number>({
    state: () => ({}),
    start: (_me, node) => node.decide(node.input),
  });
  const checks = () => verify(system({ nodes: 3, role }), { properties: [consistency] });
  const { id, name, points } = rollCall.definition;
  expect(() => assignment({ id, name, points, checks })(role)).toThrow('has no `inputs`');
  expect(() => assignment({ name: 'own', points, checks })(role)).toThrow('has no `inputs`');
});
