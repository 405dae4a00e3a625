/* On an assignment sheet, the experiment is no part of the written answer above it. */
// @module-tag long
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { createAssignmentSheet } from '../../../src/grading/cells/assignment-sheet.js';
import { createStudentCopy } from '../../../src/grading/cells/student-copy.js';
import { findWrittenAnswers } from '../../../src/grading/cells/written-answers.js';
import { gradeClass } from '../../../src/grading/class/grade-class.node.js';
import { isDependencyFingerprint } from '../../../src/grading/gradebook/marked-figures.js';
import { createAnswerId, joinAnswerIds } from '../../../src/grading/gradebook/review.js';
import { selectAround } from '../../../src/grading/marking/student-work.js';
import { type Cell, getSource, type Notebook } from '../../../src/jupyter/notebook.js';
import { toFileCells } from '../../../src/jupyter/parse-ipynb.js';
import { called, root } from '../../cli/run-cli.js';
import { addForRelease } from '../../support/release-tier.js';
import { readPackedFile } from '../../support/releases.js';
import { grader } from './stand-in.js';
import { createFolder } from './support.js';
import { plot, text } from './written-course.js';

const readChapter = (file: string): string => readFileSync(join(root, 'notebooks', file), 'utf8');

test('on every sheet, a written answer ends with its own cell, even if the student has edited all the code', () => {
  const files = readdirSync(join(root, 'notebooks')).filter((file) => /^\d.*\.ipynb$/.test(file));
  const labelled = files.filter((file) => {
    const sheet = createAssignmentSheet(createStudentCopy(JSON.parse(readChapter(file)) as Notebook));
    if (sheet === null) return false;
    const cells = toFileCells(sheet);
    for (const { cell } of findWrittenAnswers(cells))
      expect(selectAround(cells, cell, ({ isCode }) => isCode).at(-1), file).toBe(cells[cell]);
    // A course of sheets may be released with --sheets.
    expect(
      createAssignmentSheet(sheet)?.cells.map(({ id }) => id),
      file,
    ).toEqual(cells.map(({ id }) => id));
    return cells.some(({ id }) => id === 'sheet-experiment');
  });
  expect(labelled).toContain('03-fault-tolerance.ipynb');
});

describe('the marks on sheets of 1.8.0', () => {
  const NAMES = ['03-fault-tolerance', '06-paxos-algorithm'];
  const STUDENTS = ['ada', 'bob', 'cyd', 'dee'];
  const stored = readPackedFile<string>('83156bf6', 'marked-sheets.json.gz');

  function setUp(files = stored) {
    const today = NAMES.map((name) => [`today/${name}.ipynb`, readChapter(`${name}.ipynb`)]);
    const folder = createFolder({ ...files, ...Object.fromEntries(today) });
    async function run(command: string): Promise<void> {
      const { code, stderr } = await called(command.split(' '), folder);
      expect(code, stderr).toBe(0);
    }
    /** Lists the written answers that have no mark. */
    async function listOpen(): Promise<string[]> {
      const { grades, recordAnswers } = await gradeClass(join(folder, 'submitted'), { grader });
      await recordAnswers(expect.fail);
      const written = grades.filter(({ review }) => review?.rubric !== undefined);
      expect(written).toHaveLength(2 * NAMES.length * STUDENTS.length);
      return written.flatMap((one) =>
        one.verdict === 'set by teacher' ? [] : `${one.student} ${one.assignment}`,
      );
    }
    async function replaceSource(): Promise<void> {
      await run('course new new --sheets --from today');
      rmSync(join(folder, 'source'), { recursive: true });
      cpSync(join(folder, 'new/source'), join(folder, 'source'), { recursive: true });
    }
    async function updateCopies(): Promise<void> {
      await run('course release new --to release');
      for (const student of STUDENTS) await run(`update release --to submitted/${student}`);
    }
    function editSheet(student: string, change: (cell: Cell) => object | object[]): void {
      const path = join(folder, `submitted/${student}/${NAMES[0]}.ipynb`);
      const notebook = JSON.parse(readFileSync(path, 'utf8'));
      expect(notebook.cells.map(({ id }: Cell) => id)).toContain('sheet-experiment');
      writeFileSync(path, JSON.stringify({ ...notebook, cells: notebook.cells.flatMap(change) }));
    }
    return { folder, run, listOpen, replaceSource, updateCopies, editSheet };
  }

  test('hold unchanged, under a new source, and after an update', async () => {
    const { listOpen, replaceSource, updateCopies } = setUp();
    expect(await listOpen()).toEqual([]);
    await replaceSource();
    expect(await listOpen()).toEqual([]);
    await updateCopies();
    expect(await listOpen()).toEqual([]);
  });

  const partlyUpdated = readPackedFile<string>('766dd7e3', 'updated-sheets.json.gz');

  test('reopen if the code of a figure has changed since 1.9.0 recorded it', async () => {
    const path = `submitted/ada/${NAMES[0]}.ipynb`;
    const edited = {
      ...partlyUpdated,
      [path]: partlyUpdated[path]!.replace('if (!me.done) lead(', 'if (me.done) lead('),
    };
    expect(await setUp(edited).listOpen()).toEqual(['ada 3.3']);
    const unrecorded = partlyUpdated['overrides.marked.json']!.replaceAll('firstDependencies', 'unknownKey');
    expect(await setUp({ ...edited, 'overrides.marked.json': unrecorded }).listOpen()).toEqual([]);
  });

  test('hold in a course that was partly updated with 1.9.0, also after the remaining update', async () => {
    const { listOpen, replaceSource, updateCopies } = setUp(partlyUpdated);
    expect(await listOpen()).toEqual([]);
    await replaceSource();
    await updateCopies();
    expect(await listOpen()).toEqual([]);
  });

  test.each([
    ['one after the other', [['b'], ['a']]],
    ...addForRelease<[string, string[][]]>(['together', [['a', 'b']]]),
  ])(
    'keep their version and penalty if the answer is below its placeholder, and the versions are updated %s',
    async (_, updates) => {
      const name = `${NAMES[0]}.ipynb`;
      const first: Notebook = JSON.parse(stored[`submitted/cyd/${name}`]!);
      const cells = first.cells.map((cell) =>
        cell.id === 'added-11' ? { ...cell, source: `${getSource(cell)} Corrected.` } : cell,
      );
      const { folder, run, replaceSource } = setUp({
        ...Object.fromEntries(
          Object.entries(stored).filter(([path]) => !/submitted\/|overrides|results/.test(path)),
        ),
        'course.json': JSON.stringify({
          due: { [NAMES[0]!]: '2020-01-01 12:00 UTC' },
          late: { lostPerDay: 0.25 },
        }),
        [`submitted/cyd/a/${name}`]: JSON.stringify(first),
        'submitted/cyd/a/timestamp.txt': '2020-01-01 09:00 UTC',
        [`submitted/cyd/b/${name}`]: JSON.stringify({ ...first, cells }),
        'submitted/cyd/b/timestamp.txt': '2020-01-03 09:00 UTC',
      });
      async function grade() {
        const { grades, recordAnswers } = await gradeClass(join(folder, 'submitted'), { grader });
        await recordAnswers(expect.fail);
        return grades.find(({ id }) => id === 'classify-properties')!;
      }
      // The ids of 1.8.0 have no dependencies.
      const ids = (await grade()).review!.versions.map((one) =>
        createAnswerId([one]).filter((part) => !isDependencyFingerprint(part)),
      );
      writeFileSync(
        join(folder, 'overrides.csv'),
        `student,assignment,points,answer id\ncyd,classify-properties,1,${joinAnswerIds(ids, 1).join(' ')}\n`,
      );
      await replaceSource();
      await run('course release new --to release');
      for (const versions of updates) {
        for (const version of versions) await run(`update release --to submitted/cyd/${version}`);
        expect(await grade()).toMatchObject({ points: 0.5, file: `cyd/b/${name}` });
      }
      const updated: Notebook = JSON.parse(readFileSync(join(folder, 'submitted/cyd/a', name), 'utf8'));
      expect(updated.cells.map(({ id }) => id).join(' ')).toContain(
        'classify-answer added-11 sheet-experiment often-loss',
      );
    },
  );

  test('hold if the update comes before the first grading, and a corrected experiment then reopens only its own', async () => {
    const { listOpen, replaceSource, updateCopies, editSheet } = setUp();
    await replaceSource();
    await updateCopies();
    expect(await listOpen()).toEqual([]);
    const correct = (cell: Cell): object =>
      getSource(cell).includes('first try')
        ? { ...cell, ...plot('blue'), source: getSource(cell).replace('first try', 'second try') }
        : cell;
    for (const student of ['ada', 'bob', 'cyd']) editSheet(student, correct);
    expect(await listOpen()).toEqual(['ada 3.3', 'bob 3.3', 'cyd 3.3']);

    // A text below the experiment is now unplaced work, which may belong to either answer.
    editSheet('dee', (cell) => (getSource(cell).includes('first try') ? [cell, text('A remark.')] : cell));
    expect((await listOpen()).slice(3)).toEqual(['dee 3.2', 'dee 3.3']);
  });
});
