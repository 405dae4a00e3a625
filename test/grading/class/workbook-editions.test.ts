/** Classes whose copies, handouts and overrides are of different editions of the workbook. */
// @module-tag isolated
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { NOTEBOOK_EDITIONS } from '../../../src/assignments/editions/read-assignments.js';
import { listAssignments } from '../../../src/grading/cells/find-assignments.js';
import { addNbgraderMetadata } from '../../../src/grading/cells/nbgrader-metadata.js';
import { findWrittenAnswers } from '../../../src/grading/cells/written-answers.js';
import { gradeClass } from '../../../src/grading/class/grade-class.node.js';
import { formatGradesCsv } from '../../../src/grading/gradebook/gradebook-csv.js';
import { createRelease } from '../../../src/grading/release/create-release.node.js';
import { getNbgrader, getSource } from '../../../src/jupyter/notebook.js';
import { tallyPoints } from '../../../src/notebook/my-points.js';
import { flattenCells, mergeCells } from '../../../src/updates/merge-cells.js';
import { getBaseOf } from '../../../src/updates/release-stamp.js';
import { requireCases } from '../../support/require-cases.js';
import { grader } from './stand-in.js';
import { createFolder, type Files, notebook } from './support.js';

/** A made-up edition: 04 is renumbered, 8.3 has moved twice, and two written answers of lab 2 take the numbers of others. */
vi.mock('../../../src/assignments/editions/current-edition.js', () => ({
  CURRENT_EDITION: {
    '04-two-generals': { plan: '4.1', indistinguishableRuns: '4.2', 'bounded-losses': '4.3' },
    '08-asynchronous-consensus': { chain: '8.1', valencesOf: '8.2', 'crash-argument': '8.3' },
    '08b-circumventing-flp': { roundOutcomes: '8b.1', 'coin-argument': '8b.2', learning: '8b.3' },
    'lab-2-byzantine': {
      splitVote: 'L2.1',
      oralOne: 'L2.2',
      oralMany: 'L2.3',
      reliableBroadcast: 'L2.4',
      'broadcast-tolerance': 'L2.5',
      'broadcast-under-loss': 'L2.6',
    },
  },
}));

/** The made-up edition follows `5e66c656`. It has assignments that later releases retired, so it cannot follow those. */
vi.mock('../../../src/assignments/editions/released-editions.js', async (importOriginal) => {
  const original =
    await importOriginal<typeof import('../../../src/assignments/editions/released-editions.js')>();
  const releases = Object.entries(original.RELEASED_EDITIONS);
  const last = releases.findIndex(([commit]) => commit === '5e66c656');
  return { ...original, RELEASED_EDITIONS: Object.fromEntries(releases.slice(0, last + 1)) };
});

const [FOUR, EIGHT, EIGHT_B, LAB] = [
  '04-two-generals',
  '08-asynchronous-consensus',
  '08b-circumventing-flp',
  'lab-2-byzantine',
];

const listNumberings = (name: string) =>
  NOTEBOOK_EDITIONS.filter((one) => one.notebook === name).map((one) => one.numbering);
const getFirst = (name: string) => listNumberings(name)[0]!;
const getPrevious = (name: string) => listNumberings(name).at(-2)!;
const getCurrent = (name: string) => listNumberings(name).at(-1)!;
type Numbering = ReturnType<typeof getFirst>;

const findEntry = (id: string) => listAssignments().find((one) => one.id === id)!;
const listGraded = (numbering: Numbering) => Object.keys(numbering).filter((id) => findEntry(id).of > 0);
const text = (id: string, source: string, metadata = {}) => ({ cell_type: 'markdown', id, source, metadata });

/** Creates the cells of an edition, in which the assignments in `solved` have right answers. */
const createCells = (numbering: Numbering, solved: readonly string[] = []) =>
  listGraded(numbering).flatMap((id) => {
    const { name, of } = findEntry(id);
    const [number, isSolved] = [numbering[id], solved.includes(id)];
    const question = text(`question-${id}`, `**${number} (${of} points).** Solve ${id}.`);
    const source = `check.${name}(${name}); // ${isSolved ? 'right' : 'not started'}`;
    if (name !== undefined) return [question, { cell_type: 'code', id, source, metadata: {} }];
    const metadata = numbering === getCurrent(LAB) ? { quorumlab: { id } } : {};
    return [
      question,
      text(id, `**Answer ${number}.**\n\n${isSolved ? `On ${id}.` : '*Write your answer here.*'}`, metadata),
    ];
  });

const copy = (numbering: Numbering, solved = Object.keys(numbering)): string =>
  notebook(createCells(numbering, solved));

/** Answers an edition, and merges the current one into the copy. */
function update(name: string, from: Numbering, solved = Object.keys(from)) {
  const [base, release] = [createCells(from), createCells(getCurrent(name))];
  return flattenCells(mergeCells(createCells(from, solved), release, getBaseOf([{ cells: base }])), release);
}

async function grade(files: Files) {
  const folder = createFolder({ 'course.json': '{}', ...files });
  const results = await gradeClass(join(folder, 'submitted'), { grader });
  const list = (id: string): string[] =>
    results.grades.flatMap((one) =>
      one.id === id
        ? `${one.student} ${one.notebook.split('-')[0]} ${one.assignment} ${one.points}/${one.of}`
        : [],
    );
  return { ...results, folder, list, warningText: results.warnings.join('\n') };
}

const overrides = (...rows: string[]): Files => ({
  'overrides.csv': ['student,notebook,assignment,points', ...rows].join('\n'),
});
const setPoints = (points: object): Files => ({ 'course.json': JSON.stringify({ points }) });
const handout = (name: string, numbering: Numbering): Files => ({
  [`source/${name}.ipynb`]: copy(numbering, []),
});
const OLD = { 'submitted/ida/a.ipynb': copy(getPrevious(FOUR)) };
const NEW = { 'submitted/ole/a.ipynb': copy(getCurrent(FOUR)) };

test('in a class with any mix of editions and updated copies, each student is graded on their own, under its numbers', async () => {
  const meet = requireCases('an answer in an updated copy', 'an answer that left the notebook');
  const student = (name: string) =>
    fc.record({
      numbering: fc.constantFrom(...listNumberings(name)),
      solved: fc.subarray([...new Set(listNumberings(name).flatMap(listGraded))]),
      isUpdated: fc.boolean(),
    });
  const classes = fc
    .constantFrom(FOUR, EIGHT, LAB)
    .chain((name) => fc.tuple(fc.constant(name), fc.array(student(name), { minLength: 1, maxLength: 4 })));
  const names = ['ada', 'bob', 'eve', 'ida'];
  const property = fc.asyncProperty(classes, async ([name, students]) => {
    const files = students.map(({ numbering, solved, isUpdated }, i) => [
      `submitted/${names[i]}/work.ipynb`,
      isUpdated ? notebook(update(name, numbering, solved)) : copy(numbering, solved),
    ]);
    const { grades } = await grade(Object.fromEntries(files));
    for (const [i, { numbering, solved, isUpdated }] of students.entries()) {
      const shown = isUpdated ? getCurrent(name) : numbering;
      const answered = solved.filter((id) => id in numbering);
      meet('an answer in an updated copy', isUpdated && answered.length > 0);
      meet(
        'an answer that left the notebook',
        answered.some((id) => !(id in shown)),
      );
      const rows = grades.filter((one) => one.student === names[i]);
      const isAnswered = ({ id, verdict, review }: (typeof rows)[number]): boolean =>
        verdict === 'right' || JSON.stringify(review?.versions[0]?.cells ?? []).includes(`On ${id}.`);
      expect(rows.filter((row) => row.notebook !== name || row.verdict === 'missing')).toEqual([]);
      expect(rows.map((row) => `${row.id} ${isAnswered(row)}`).sort()).toEqual(
        [...new Set([...listGraded(shown), ...answered])]
          .map((id) => `${id} ${answered.includes(id)}`)
          .sort(),
      );
      for (const { id, assignment } of rows) if (id in shown) expect(assignment).toBe(shown[id]);
      expect(new Set(rows.map(({ assignment }) => assignment)).size).toBe(rows.length);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 25 });
});

test('grading warns only of editions with different assignments, and adds ids to grades.csv only if a number is reused', async () => {
  const old = await grade(OLD);
  expect(old.warnings).toEqual([]);
  expect(formatGradesCsv(old.grades)).toMatch(/^student,.*,mistake\n/);
  const renumbered = await grade({ ...OLD, ...NEW });
  expect(renumbered.warnings).toEqual([]);
  expect(formatGradesCsv(renumbered.grades)).toMatch(
    /,mistake,id\n.*\nole,04-two-generals,4\.1,5,5,right,,plan\n/s,
  );
  const mixed = await grade({ ...NEW, 'submitted/ida/a.ipynb': copy(getFirst(FOUR)) });
  expect(mixed.warningText).toMatch(/editions of 04-two-generals.*ida\/a\.ipynb/);
});

test.each([
  ['without handouts', {}],
  ['in a course', { ...handout(EIGHT, getCurrent(EIGHT)), ...handout(EIGHT_B, getCurrent(EIGHT_B)) }],
])(
  'a moved assignment counts once, with the deadline and overrides of the notebook that it was submitted in, %s',
  async (_, source) => {
    const files = {
      ...source,
      'course.json': JSON.stringify({
        due: { [EIGHT]: '2021-02-01 UTC', [EIGHT_B]: '2021-03-01 UTC' },
        late: { lostPerDay: 0.5 },
      }),
      'submitted/ida/a.ipynb': copy(getFirst(EIGHT)),
      'submitted/ida/timestamp.txt': '2021-02-02 10:00 UTC',
      'submitted/ole/b.ipynb': copy(getCurrent(EIGHT_B)),
    };
    const list = async (more: Files) => (await grade({ ...files, ...more })).list('learning');
    expect(await list({})).toEqual(['ida 08 8.3 2/4', 'ole 08b 8b.3 4/4']);
    expect(await list(overrides(`ida,${EIGHT},#learning,0`))).toEqual(['ida 08 8.3 0/4', 'ole 08b 8b.3 4/4']);
    expect(await list({ 'submitted/ida/b.ipynb': copy(getCurrent(EIGHT_B)) })).toEqual([
      'ida 08b 8b.3 4/4',
      'ole 08b 8b.3 4/4',
    ]);
  },
);

describe.each([
  ['an override', (name: string, student: string) => overrides(`${student},,#${name},1`), '1/5'],
  ['a key of `points`', (name: string) => setPoints({ [name]: 1 }), '1/1'],
])('%s', (_, write, score) => {
  const [oldCourse, newCourse] = [handout(FOUR, getPrevious(FOUR)), handout(FOUR, getCurrent(FOUR))];

  test.each([
    ['old copies', OLD, 'ida'],
    ['old copies in a mixed class', { ...OLD, ...NEW }, 'ida'],
    ['an old handout', { ...oldCourse, ...OLD }, 'ida'],
    ['an old handout and updated copies', { ...oldCourse, ...NEW }, 'ole'],
  ])('with an old number keeps its meaning for %s', async (_, files, student) => {
    const { list } = await grade({ ...files, ...write('4.3', student) });
    expect(list('plan')[0]).toBe(`${student} 04 4.3 ${score}`);
  });

  test.each(['4.1', 'plan'])("means what the course's notebook means by %s", async (name) => {
    const { list, warnings } = await grade({ ...newCourse, ...NEW, ...write(name, 'ole') });
    expect([list('plan'), warnings]).toEqual([[`ole 04 4.1 ${score}`], []]);
  });

  test("follows the course's notebook, and not an old copy", async () => {
    const { list } = await grade({ ...newCourse, ...OLD, ...write('4.1', 'ida') });
    expect(list('plan')).toEqual([`ida 04 4.1 ${score}`]);
  });

  test('with a number that the notebook no longer has means the assignment that had it', async () => {
    const { list } = await grade({ ...newCourse, ...NEW, ...write('4.5', 'ole') });
    expect(list('indistinguishableRuns')[0]).toMatch(/4\.2 1\//);
  });
});

test("without a course's notebooks, a number in the overrides is that of the student's edition", async () => {
  const { list } = await grade({ ...OLD, ...NEW, ...overrides('ole,,#4.1,1\nida,,#4.3,2') });
  expect(list('plan')).toEqual(['ida 04 4.3 2/5', 'ole 04 4.1 1/5']);
});

test("without a course's notebooks, `points` refuses a number that has passed to another assignment", async () => {
  await expect(grade({ ...NEW, ...setPoints({ '4.3': 1 }) })).rejects.toThrow(
    /4\.3 in .* is ambiguous.*'bounded-losses'.*'plan'/,
  );
});

test("a number in the overrides keeps the meaning that it had in an earlier run, after the course's notebook is replaced", async () => {
  const first = await grade({
    ...handout(FOUR, getFirst(FOUR)),
    'submitted/ida/a.ipynb': copy(getFirst(FOUR)),
    ...overrides('ida,,#4.1,1'),
  });
  await first.recordAnswers(() => {});
  writeFileSync(join(first.folder, `source/${FOUR}.ipynb`), copy(getCurrent(FOUR), []));
  const { grades } = await gradeClass(join(first.folder, 'submitted'), { grader });
  expect(grades.filter(({ verdict }) => verdict === 'set by teacher')).toMatchObject([
    { id: 'bothAttack', points: 1 },
  ]);
});

test('a mark that an earlier release recorded under a number survives an update of the copy, but not a new answer', async () => {
  const first = await grade({ ...OLD, ...overrides('ida,,#4.6,1') });
  await first.recordAnswers(() => {});
  const path = join(first.folder, 'overrides.marked.json');
  const record = readFileSync(path, 'utf8')
    .replaceAll('bounded-losses', '4.6')
    .replace('"format":2', '"format":1');
  const regrade = async (submission: string) => {
    writeFileSync(path, record.replace('#4.6', 'another spelling'));
    writeFileSync(join(first.folder, 'submitted/ida/a.ipynb'), submission);
    const { grades } = await gradeClass(join(first.folder, 'submitted'), { grader });
    return grades.find(({ id }) => id === 'bounded-losses');
  };
  const updated = notebook(update(FOUR, getPrevious(FOUR)));
  expect(await regrade(updated)).toMatchObject({ assignment: '4.3', verdict: 'set by teacher', points: 1 });
  expect(await regrade(updated.replace('On bounded', 'More on bounded'))).toMatchObject({
    verdict: 'by hand',
  });
});

test("a course's own assignment keeps an id that the workbook has since taken as a number", async () => {
  const own = (answer: string) =>
    notebook([text('q', '**8b.3 (7 points).** Why?'), text('a', `**Answer 8b.3.**\n\n${answer}`)]);
  const { list, warningText } = await grade({
    'assignments/own.ts':
      "import { writtenAnswer } from 'quorumlab';\nexport const why = writtenAnswer({ id: '8b.3', points: 7, rubric: 'Says why.' });",
    'source/own.ipynb': own(''),
    ...handout(EIGHT_B, getCurrent(EIGHT_B)),
    'submitted/ida/a.ipynb': own('Because.'),
    'submitted/ida/b.ipynb': copy(getCurrent(EIGHT_B)),
    ...overrides('ida,,#8b.3,6'),
  });
  expect([...list('8b.3'), ...list('learning')]).toEqual(['ida own 8b.3 6/7', 'ida 08b 8b.3 4/4']);
  expect(warningText).toMatch(/your own assignment.*write 'learning'/);
});

describe('written answers whose numbers have passed to others', () => {
  const read = (cells: ReturnType<typeof update>) =>
    findWrittenAnswers(
      cells.map((cell) => ({ ...cell, isCode: cell.cell_type === 'code', source: getSource(cell) })),
    );
  const pairs = (cells: ReturnType<typeof update>) => read(cells).map(({ id, text }) => text === `On ${id}.`);
  const strip = (cells: ReturnType<typeof update>) =>
    cells.map(({ id: _, ...cell }) => ({ ...cell, metadata: {} }));

  test('get their new headings from an update, and stay apart from the retired one', () => {
    const cells = update(LAB, getFirst(LAB));
    expect(cells.map(getSource)).toContain('**Answer L2.5.**\n\nOn broadcast-tolerance.');
    expect(cells.map(getSource).join()).not.toContain('your version of the cell above was kept');
    expect(pairs(cells)).toEqual([true, true, true]);
  });

  test.each([getFirst, getCurrent])(
    'are told apart by the edition if the metadata is lost (%#)',
    (select) => {
      const numbering = select(LAB);
      const cells = strip(createCells(numbering, Object.keys(numbering)));
      expect(pairs(cells)).toEqual(
        Object.keys(numbering)
          .slice(4)
          .map(() => true),
      );
    },
  );

  test('are all shown to the teacher, with the doubt, if an updated copy has lost its metadata', async () => {
    const { grades } = await grade({ 'submitted/ida/a.ipynb': notebook(strip(update(LAB, getFirst(LAB)))) });
    const written = grades.filter(({ verdict }) => verdict === 'by hand');
    for (const id of Object.keys(getFirst(LAB)).slice(4))
      expect(JSON.stringify(written)).toContain(`On ${id}.`);
    expect(written.map(({ message }) => message).join()).toMatch(
      /its number is also used for 'broadcast-thresholds'/,
    );
  });
});

test.each([
  ['an old', getPrevious(FOUR), '4.3', 'assignment-4-3'],
  ['a new', getCurrent(FOUR), '4.1', 'assignment-plan'],
])(
  'a release of %s notebook keeps its numbers, and changes the points of the right one',
  async (_, numbering, number, gradeId) => {
    const folder = createFolder(setPoints({ plan: 9 }));
    const release = await createRelease(join(folder, 'source', 'a.ipynb'), JSON.parse(copy(numbering, [])));
    const sources = release!.notebook.cells.map(getSource);
    expect(sources.filter((source) => source.includes('(9 points)'))).toEqual([
      `**${number} (9 points).** Solve plan.`,
    ]);
    expect(release!.visible.points).toEqual({ plan: 9 });
    const { cells } = addNbgraderMetadata(release!.notebook, 'a');
    expect(cells.flatMap((cell) => getNbgrader(cell)?.grade_id ?? [])[0]).toBe(gradeId);
  },
);

test('a release gives the points of a number to the assignment that has it in the notebook', async () => {
  const source = copy(getCurrent(FOUR), []);
  const folder = createFolder({ ...setPoints({ '4.1': 9 }), 'source/a.ipynb': source });
  const { notebook } = await createRelease(join(folder, 'source', 'a.ipynb'), JSON.parse(source));
  expect(notebook.cells.map(getSource).join()).toContain('"points":{"plan":9}');
});

test.each([
  [
    'an old copy that the new library has run',
    getPrevious(FOUR),
    { id: 'plan', assignment: '4.1' },
    '4.5, 4.6',
  ],
  ['an updated copy with an old output', getCurrent(FOUR), { assignment: '4.3' }, '4.2, 4.3'],
])('myPoints() counts a verdict for the right assignment in %s', (_, numbering, verdict, open) => {
  const outputs = [{ data: { 'application/vnd.quorumlab.verdict+json': { ...verdict, points: 5, of: 5 } } }];
  const cells = createCells(numbering).map((cell) => (cell.id === 'plan' ? { ...cell, outputs } : cell));
  expect(tallyPoints([{ file: '04.ipynb', bytes: Buffer.from(notebook(cells)) }])[0]).toEqual({
    notebook: '04',
    points: '5 of 8, and 2 graded by hand',
    'still to do': open,
  });
});
