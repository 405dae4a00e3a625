import { expect, test } from 'vitest';
import type { Problem } from '../../src/assignments/problems/problem.js';
import { writeRepairCell } from '../../src/grading/individual/homework-notebook.js';
import { gradeSources } from './grade-sources.js';

/** Its only handler throws, so the feedback shows whether a search has started. */
const problem: Problem = {
  title: 'a protocol',
  source: `import { machine } from 'quorumlab';
const voter = machine({ state: () => ({}), start() { throw new Error('was searched'); } });`,
  program: '',
  model: '',
  nodes: [{ name: 'A', role: 'voter' }],
  values: [0],
  features: [],
  tests: [],
};
const course = { program: '', points: {}, problems: { hw: problem } };
const issued = writeRepairCell('hw', problem);

test.each([
  ['LF', issued],
  ['CRLF', issued.replaceAll('\n', '\r\n')],
])('the grader does not search an untouched repair with %s line ends', async (_, cell) => {
  expect(await gradeSources([cell], { course })).toMatchObject([
    { id: 'hw.b', verdict: 'not started', points: 0, message: 'The protocol is unchanged.' },
  ]);
});

test.each([
  ['an edited repair', [issued.replace('({})', '({ round: 0 })')]],
  ['a later repair that uses the roles of the untouched cell', [issued, 'check.hwRepair({ voter });']],
])('the grader searches %s', async (_, cells) => {
  expect(await gradeSources(cells, { course })).toMatchObject([
    { id: 'hw.b', message: expect.stringContaining('was searched') },
  ]);
});
