/** The rules of docs/grading-reference.md. differential/ compares the ordinary cases with the kernel. */
// @module-tag long
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { fingerprint } from '../../export/src/report/select-answers.js';
import {
  compareWithHandouts,
  fingerprintCell,
  recordCells,
  recordHandout,
} from '../../src/grading/cells/handout-cells.node.js';
import { fingerprintGrader } from '../../src/grading/grader/grader-fingerprint.node.js';
import type { GradingJob } from '../../src/grading/runner/grade.js';
import { pickBestGrade } from '../../src/grading/runner/grade.js';
import { runNotebook } from '../../src/grading/runner/run-notebook.node.js';
import { parseNotebookCells } from '../../src/jupyter/parse-ipynb.js';
import { createConflictNote } from '../../src/updates/update-notes.js';
import { gradeSources, type TestCell, toCells } from './grade-sources.js';

const FORMULA = '(m: number, l: number) => (1 - l) ** (m * m - m)';
const RIGHT = `check.allRecorded(${FORMULA});`;
const WRONG = 'check.allRecorded(() => 0.5);';
/** Right if `extra` is 0. */
const USES_EXTRA = 'check.allRecorded((m: number, l: number) => (1 - l) ** (m * m - m + extra.value));';
const EXTRA = 'const extra = { value: 0 };';
const NODE = "import { hostname } from 'node:os';";
const refused = (source: string): TestCell => ({ source, outputs: [{ ename: 'TypeScriptError' }] });

type Case = readonly [what: string, cells: readonly TestCell[], verdict: string, message?: string];

const cases: readonly Case[] = [
  // Failures in other cells.
  ['an infinite loop in an unrelated cell', ['for (;;);', RIGHT], 'right'],
  [
    'an endless promise chain in an unrelated cell',
    ['const on = (): any => { Promise.resolve().then(on); }; on();', RIGHT],
    'right',
  ],
  ['a promise that never settles', ['await new Promise(() => {});', RIGHT], 'right'],
  [
    'an unrelated cell that fills the memory',
    [`${EXTRA} const all = []; for (;;) all.push(new ArrayBuffer(1e7));`, USES_EXTRA],
    'right',
  ],
  ['a helper before an infinite loop', [`${EXTRA} for (;;);`, USES_EXTRA], 'right'],
  ['a helper after an infinite loop', [`for (;;); ${EXTRA}`, USES_EXTRA], 'by hand', 'cell 1'],
  [
    'a helper that exceeds the lower step limit for cells that no answer seems to need',
    ['const extra = { value: 3e5 }; while (extra.value > 0) extra.value--;', USES_EXTRA],
    'right',
  ],
  [
    'a mutation after a call to an unavailable module',
    [EXTRA, `${NODE} hostname(); extra.value++;`, USES_EXTRA],
    'by hand',
    'node:os',
  ],
  [
    'a caught access to an unavailable global',
    [EXTRA, 'try { process.pid; extra.value++; } catch {}', USES_EXTRA],
    'by hand',
    'process',
  ],
  [
    'a mutation in a cell that fails because an earlier value is unavailable',
    [EXTRA, `${NODE} const host = hostname();`, 'host.length; extra.value++;', USES_EXTRA],
    'by hand',
  ],
  [
    'syntax that only the kernel supports',
    ['const id = (c: any) => c; @id class A {}; const extra = { value: 0 };', USES_EXTRA],
    'by hand',
    'parsed',
  ],
  [
    'a built-in that only Node has',
    ['const extra = { value: (await Array.fromAsync([0]))[0] };', USES_EXTRA],
    'by hand',
    'Array.fromAsync',
  ],
  ['% commands', ['%npm install lodash\n%who\nconst extra = { value: 0 };', USES_EXTRA], 'right'],
  [
    'a call to explore on the answer before the answer is checked',
    [
      'const step = (state: any) => { state.n++; }; const PEERS = [0, 1];',
      'const mine = role({ start: () => { const state = { n: PEERS.length }; step(state); return state; } });',
      'explore(system({ nodes: 2, role: mine }));',
      'check.allRecorded((m: number, l: number) => (mine ? (1 - l) ** (m * m - m) : 0));',
    ],
    'right',
  ],

  // The order of cells.
  [
    'a helper in a later cell',
    ['check.allRecorded((m: number, l: number) => all(m, l));', `const all = ${FORMULA};`],
    'by hand',
    'later cell',
  ],
  [
    'an answer in a later cell',
    ['check.allRecorded(all);', `const all = ${FORMULA};`],
    'by hand',
    'later cell',
  ],
  ['a mutation after the check', [EXTRA, `${USES_EXTRA} extra.value++;`], 'right'],

  // Type errors.
  ['a type error without a saved error', [`const n: string = 1; ${RIGHT}`], 'right'],
  ['a right answer that the kernel refused', [refused(RIGHT)], 'by hand', 'type error'],
  ['a wrong answer that the kernel refused', [refused(WRONG)], 'wrong'],
  [
    'a mutation that the kernel refused',
    [EXTRA, refused('extra.value++;'), USES_EXTRA],
    'by hand',
    'type error',
  ],
  ['an unrelated cell that the kernel refused', [refused('const n: string = 1;'), RIGHT], 'right'],

  // Several attempts.
  ['a wrong attempt after a right one', [RIGHT, WRONG], 'right'],
  ['an attempt that needs Node after a wrong one', [WRONG, `${NODE} hostname(); ${RIGHT}`], 'by hand'],
  [
    'a brute-force search for the answer',
    ['for (let k = -20; k < 20; k++) check.allRecorded((m, l) => (1 - l) ** (m * m - m + k));'],
    'by hand',
    '10 times',
  ],
  [
    'an attempt that loops forever before a correct attempt',
    [`check.allRecorded(() => { for (;;); }); ${RIGHT}`],
    'right',
  ],

  // Answers that no check sees.
  [
    'a check call that is commented out',
    [`const mine = ${FORMULA};\n// check.allRecorded(mine);`],
    'by hand',
    'never calls',
  ],
  ['an answer whose check call was deleted', [`const allRecorded = ${FORMULA};`], 'by hand', 'removed'],
  [
    'a check call in the cell after the answer',
    ['const allRecorded = () => 0.5;', 'check.allRecorded(allRecorded);'],
    'wrong',
  ],
  ['an answer in a Markdown cell', [{ source: RIGHT, isCode: false }], 'by hand', 'not in a code cell'],
  [
    'a wrong answer whose saved output says "right"',
    [{ source: WRONG, printed: '✓ right (assignment 1.2, 2 of 2 points).' }],
    'by hand',
    'disagrees',
  ],

  // Limits.
  [
    'a right answer whose calls together exhaust the steps',
    ['check.allRecorded((m, l) => { for (let i = 0; i < 5e5; i++); return (1 - l) ** (m * m - m); });'],
    'by hand',
    'could not finish',
  ],
  [
    '600 MB of data',
    [`const all = Array.from({ length: 600 }, () => new Uint8Array(1e6)); ${RIGHT}`],
    'stopped',
    '64 MB',
  ],
  ['48 MB of data', [`const all = Array.from({ length: 48 }, () => new Uint8Array(1e6)); ${RIGHT}`], 'right'],
  [
    'a caught out-of-memory error',
    [
      'check.allRecorded((m, l) => { try { new ArrayBuffer(1e8); } catch {} return (1 - l) ** (m * m - m); });',
    ],
    'stopped',
    '64 MB',
  ],
  [
    'a long simulation',
    [`sample(twoGenerals({ messages: 3, loss: 0.5 }), { trials: 1e7 }); ${RIGHT}`],
    'by hand',
    'sample()',
  ],
  [
    "an answer that calls the library's own exact formula",
    ['check.allRecorded((n, loss) => twoGenerals.exact({ messages: n, loss }).both ** (n - 1));'],
    'right',
  ],
];

test.for(cases)(
  'the grader gives the expected verdict to a notebook with %s',
  async ([, cells, verdict, message = '']) => {
    expect(await gradeSources(cells)).toMatchObject([{ verdict, message: expect.stringContaining(message) }]);
  },
);

describe('an answer that needs manual grading because of other code', () => {
  const ASSERT = "import assert from 'node:assert';";
  const SEARCH = 'explore(twoGenerals({ messages: 3 }))';
  const SIMULATION = 'sample(twoGenerals({ messages: 3, loss: 0.5 }), { trials: 1e7 });';
  const right = { verdict: 'right', points: 2 };
  const wrong = { verdict: 'wrong', points: 0 };

  test.for<[what: string, cells: TestCell[], suggestion: object]>([
    ['an assertion', [`${ASSERT} assert.equal(1, 1); ${RIGHT}`], right],
    ['an assertion before a wrong answer', [`${ASSERT} assert.equal(1, 1); ${WRONG}`], wrong],
    ['many assertions without semicolons', [`${ASSERT}\n${'assert(true)\n'.repeat(12)}${RIGHT}`], right],
    [
      'a search whose result is printed',
      [`export const { states } = ${SEARCH}; states.toFixed(); ${RIGHT}`],
      right,
    ],
    ['a search and a long simulation', [`${SEARCH}; ${SIMULATION} ${RIGHT}`], right],
    ['an assertion above a helper in another cell', [`${ASSERT} assert(true); ${EXTRA}`, USES_EXTRA], right],
    ['a type error in a helper', [refused('const extra = { value: 1 };'), USES_EXTRA], wrong],
    ['a type error in a right answer', [refused(RIGHT)], right],
    [
      'a refused comparison',
      [`const rows = compare(paxosRound, { crashed: 1, traitors: 1 }); ${RIGHT}`],
      right,
    ],
    ['a refused option before a wrong answer', [`run(paxosRound(), { maxEvents: 9 }); ${WRONG}`], wrong],
    [
      'a refused figure',
      [`curve([10, 20].map((loss) => ({ loss, y: 1 })), { x: 'loss', y: 'y' }); ${RIGHT}`],
      right,
    ],
    [
      'a refused search above a helper in another cell',
      [`fuzz(paxosRound({ loss: 0.2 })); ${EXTRA}`, USES_EXTRA],
      right,
    ],
    [
      'a name that the library lacks',
      [`import { attackUnderLoss } from 'quorumlab'; attackUnderLoss(); ${RIGHT}`],
      right,
    ],
  ])(
    'gets the result of its check as a suggested grade if the notebook contains %s',
    async ([, cells, suggestion]) => {
      expect(await gradeSources(cells)).toEqual([
        {
          id: 'allRecorded',
          assignment: '1.2',
          verdict: 'by hand',
          points: 0,
          of: 2,
          cell: cells.length - 1,
          message: expect.stringContaining('graded by hand'),
          suggestion: { ...suggestion, feedback: expect.stringMatching(/\w/) },
        },
      ]);
    },
  );

  test.for([
    ['a declaration that the sandbox skips', `const extra = ${SEARCH}; ${USES_EXTRA}`],
    ['an argument that the sandbox skips', `check.allRecorded(${SEARCH});`],
    ['a Node module', `${ASSERT} assert(true); check.allRecorded(() => assert(true));`],
  ] as const)('gets no suggested grade if the answer itself depends on %s', async ([, cell]) => {
    const [grade] = await gradeSources([cell]);
    expect([grade?.verdict, grade?.suggestion]).toEqual(['by hand', undefined]);
  });

  test('is not left to the teacher if the library refuses a role that the student has written', async () => {
    expect(await gradeSources([`const mine = machine({}); ${RIGHT}`])).toMatchObject([
      { verdict: 'wrong shape' },
    ]);
  });
});

test('pickBestGrade flags the answer if any attempt needs manual grading, but keeps the points of the best attempt', () => {
  const attempts = [
    { verdict: 'wrong', points: 2 },
    { verdict: 'by hand', points: 0 },
  ];
  expect(pickBestGrade(attempts)).toEqual({ verdict: 'by hand', points: 2 });
});

const plotted = (source: string): TestCell => ({
  source,
  outputs: [{ data: { 'application/vnd.plotly.v1+json': {} } }],
});
const PRACTICE = "check.survives('last-message', todo());";

test.each<[string, TestCell[], number[]]>([
  ['a cell between the last answer and an exercise without points', [RIGHT, 'draw();', PRACTICE], [0, 2]],
  ['a cell with a saved plot', [plotted('draw();'), 'other();', RIGHT], [1, 2]],
  ["an assignment's cell for a figure", [{ id: 'figure-mine', source: 'draw(;' }, RIGHT], [1]],
  ['only the figure that no answer uses', [plotted(EXTRA), plotted('draw();'), USES_EXTRA], [0, 2]],
])('the grader skips %s', async (_, cells, expected) => {
  const ran: number[] = [];
  const grade = (job: GradingJob) => runNotebook(job, { onCell: async (cell) => void ran.push(cell) });
  expect((await gradeSources(cells, {}, { grade }))[0]).toMatchObject({ verdict: 'right' });
  expect(ran).toEqual(expected);
});

describe('when the grader knows the notebook that was handed out,', () => {
  const STUB = { source: 'const mine = () => todo();\ncheck.allRecorded(mine);', id: 'first' };
  const HANDOUT = [EXTRA, 'const unused = 1;', 'extra.value--;', 'console.log(extra);', STUB];
  const handouts = [`handout ${recordCells(toCells(HANDOUT)).join(' ')}`];

  test('it runs only the cells that an answer may depend on', async () => {
    const ran: number[] = [];
    const grade = (job: GradingJob) => runNotebook(job, { onCell: async (cell) => void ran.push(cell) });
    const cells = [...HANDOUT.slice(0, -1), 'extra.value++;', USES_EXTRA, 'for (;;);'];
    expect(await gradeSources(cells, { handouts }, { grade })).toMatchObject([{ verdict: 'right' }]);
    expect(ran).toEqual([0, 2, 4, 5]);
  });

  test.each([
    ['variable', { source: `const mine = ${FORMULA};` }],
    ['id', { source: `const renamed = ${FORMULA};`, id: 'first' }],
  ])('it finds an answer whose check call was deleted by its %s', async (_, cell) => {
    expect(await gradeSources([EXTRA, cell], { handouts })).toMatchObject([
      { id: 'allRecorded', assignment: '1.2', verdict: 'by hand' },
    ]);
  });

  test('it finds an answer even if the separate cell with its check call was deleted', async () => {
    const cells = toCells([
      EXTRA,
      { source: 'const mine = () => todo();', id: 'a' },
      'check.allRecorded(mine);',
    ]);
    const own = { handouts: [recordHandout({ name: 'h', cells, released: cells })] };
    const answer = { source: `const renamed = ${FORMULA};`, id: 'a' };
    expect(await gradeSources([EXTRA, answer], own)).toMatchObject([{ verdict: 'by hand' }]);
  });

  test('it treats a merge-conflict note as an answer only if the student has written in the note', async () => {
    const { id = '', source } = createConflictNote({ cell_type: 'code', ...STUB });
    const grade = (text: string) => gradeSources([WRONG, { id, isCode: false, source: source + text }]);
    expect(await grade('')).toMatchObject([{ verdict: 'wrong' }]);
    expect(await grade(RIGHT)).toMatchObject([{ verdict: 'by hand' }]);
  });

  test('it recognizes a notebook from an earlier release (d3982ea) without a course folder', () => {
    const path = '../stored/d3982ea/course/submitted/ilse/04-two-generals/04-two-generals.ipynb';
    const { stubs } = compareWithHandouts(
      parseNotebookCells(readFileSync(new URL(path, import.meta.url))),
      [],
    );
    expect(stubs).toContainEqual({ name: 'acknowledge', variable: 'onPropose', id: 'assignment-2' });
  });

  test('it computes the same cell fingerprints as the report exporter', () => {
    expect(fingerprintCell(' Zoe\u0308\r\n a ')).toBe(fingerprint('Zoë a'));
  });

  test('its own fingerprint changes if the checks, the points or the handouts change', () => {
    const course = { program: '', points: {} };
    const variants = [
      { course },
      { course, handouts },
      { course: { ...course, program: '1' } },
      { course: { ...course, points: { '4.1': 3 } } },
    ];
    expect(new Set(variants.map(fingerprintGrader)).size).toBe(4);
  });
});
