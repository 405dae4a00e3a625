/** The real notebooks of earlier releases, answered, and graded before and after an update. */
// @module-tag long
import { appendFileSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { csvParse } from 'd3-dsv';
import { beforeAll, describe, expect, test } from 'vitest';
import { upgradeId } from '../../../src/assignments/editions/editions.js';
import { findAssignments } from '../../../src/grading/cells/find-assignments.js';
import { gradeClass } from '../../../src/grading/class/grade-class.node.js';
import { type Cell, getSource } from '../../../src/jupyter/notebook.js';
import { indexAssignments } from '../../../src/updates/match-cells.js';
import { stampRelease } from '../../../src/updates/release-stamp.js';
import { updateFolder } from '../../../src/updates/update-folder.node.js';
import { STORE_STAGES } from '../../assignments/paxos-lab/answers.js';
import { called, root } from '../../cli/run-cli.js';
import { addForRelease } from '../../support/release-tier.js';
import { readPackedFile } from '../../support/releases.js';
import { readOldNotebooks } from '../../updates/sample-notebooks.js';
import { answerCell as fillStub } from '../stub-answers.js';
import { grader } from './stand-in.js';
import { createFolder, writeFiles } from './support.js';

const SOLVED = '// solved';

function answerCell(cell: Cell): Cell {
  const source = getSource(cell);
  const number = /^\*\*Answer (\S+)\.\*\*/.exec(source)?.[1];
  if (number !== undefined) return { ...cell, source: `**Answer ${number}.**\n\nOn ${upgradeId(number)}.` };
  return cell.cell_type === 'code' && source.includes('todo(')
    ? { ...cell, source: `${source}\n${SOLVED}` }
    : cell;
}

/** Whether a check's own cell is solved, or else the cell that declares its argument. */
function isSolved(source: string, cells: readonly { source: string }[]): boolean {
  const answer = /^check\.\w+\((\w+)\);$/.exec(source)?.[1];
  const stub = answer && cells.find((cell) => cell.source.includes(`const ${answer} =`));
  return (stub ? stub.source : source).includes(SOLVED);
}

/** Lists the ids of the assignments whose answers the grader has found. */
async function listAnswered(submitted: string): Promise<string[]> {
  const { grades } = await gradeClass(submitted, {
    grader: {
      grade: async ({ cells }) =>
        cells.flatMap(({ source }, cell) =>
          findAssignments(source).map((one) => {
            const verdict = isSolved(source, cells) ? 'right' : 'not started';
            return { ...one, cell, verdict, points: verdict === 'right' ? one.of : 0, message: '' } as const;
          }),
        ),
    },
  });
  expect(grades.filter(({ verdict }) => verdict === 'missing')).toEqual([]);
  const unplaced = grades.flatMap(({ review }) => review?.unplaced ?? []);
  expect(unplaced.map(({ file, cells }) => [file, ...cells.map(({ source }) => source)])).toEqual([]);
  return grades
    .filter(
      ({ id, of, verdict, review }) =>
        of > 0 &&
        (verdict === 'right' || JSON.stringify(review?.versions[0]?.cells ?? []).includes(`On ${id}.`)),
    )
    .map(({ id }) => id)
    .sort();
}

test.each(['448cc3d1', ...addForRelease('5e66c656')])(
  'each answer in the copies of %s counts once for its assignment, also after an update',
  async (release) => {
    const notebooks = Object.entries(readOldNotebooks(release)).filter(([, { cells }]) =>
      cells.some((cell) => answerCell(cell) !== cell),
    );
    const stated = notebooks
      .flatMap(([, { cells }]) =>
        cells.flatMap((cell) => [...getSource(cell).matchAll(/^\*\*(\w+\.\d+) \(\d+ point/gm)]),
      )
      .map(([, number]) => upgradeId(number!))
      .sort();
    const copies = notebooks.map(([name, notebook]) => [
      `ada/${name}`,
      JSON.stringify({ ...stampRelease(notebook), cells: notebook.cells.map(answerCell) }),
    ]);
    const submitted = createFolder(Object.fromEntries(copies));
    expect(await listAnswered(submitted)).toEqual(stated);

    await updateFolder(join(import.meta.dirname, '../../../notebooks'), join(submitted, 'ada'), {}, () => {});
    // The new stages of lab 1 check the same `myStore`.
    expect(await listAnswered(submitted)).toEqual([...stated, ...STORE_STAGES].sort());
  },
);

test('each written answer in the copies of 1.5.0 stays with its question, though numbers have passed to others', async () => {
  const copies = Object.entries(readOldNotebooks('2e1f1040')).map(([name, notebook]) => {
    const assignments = indexAssignments(notebook.cells);
    const cells = notebook.cells.map((cell) => ({
      ...cell,
      source: getSource(cell).replace('*Write your answer here.*', `On ${assignments.get(cell)}.`),
    }));
    return [`ada/${name}`, JSON.stringify({ ...stampRelease(notebook), cells })];
  });
  const submitted = createFolder(Object.fromEntries(copies));
  const before = await listAnswered(submitted);
  expect(before).toEqual(expect.arrayContaining(['oral-messages-experiment', 'tolerance-experiment']));
  await updateFolder(join(import.meta.dirname, '../../../notebooks'), join(submitted, 'ada'), {}, () => {});
  expect(await listAnswered(submitted)).toEqual(before);
});

test('a class that 1.7.0 has updated and graded keeps its marks, until a marked answer changes', async () => {
  const stored = readPackedFile<string>('1492f71f', 'updated-class.json.gz');
  const listMarks = async (files: Record<string, string>) => {
    const { grades } = await gradeClass(join(createFolder(files), 'submitted'), { grader });
    const marked = grades.filter(({ verdict }) => verdict === 'set by teacher');
    return Object.fromEntries(marked.map(({ id, points }) => [id, points]));
  };
  const rows = csvParse(stored['results/grades.csv']!).filter(({ verdict }) => verdict === 'set by teacher');
  const marks = Object.fromEntries(rows.map(({ id, points }) => [id, Number(points)]));
  expect(await listMarks(stored)).toEqual(marks);

  // The figure belongs to the retired answer only through `quorumlab_below_question`.
  const path = 'submitted/bob/09a-three-generals.ipynb';
  const edited = { ...stored, [path]: stored[path]!.replaceAll('figure of bob', 'another figure') };
  const { 'tolerance-experiment': reopened, ...others } = marks;
  expect(reopened).toBeGreaterThan(0);
  expect(await listMarks(edited)).toEqual(others);
});

describe('a class with copies and marks of 1.5.0 and 1.6.0', () => {
  const stored = readPackedFile<string>('ebcab089', 'mixed-class.json.gz');
  const earlier = csvParse(stored['results/grades.csv']!).filter(
    ({ points, possible }) => points !== '' && possible !== '0',
  );
  const [SIX, NINE, NINE_A, NINE_B] = [
    '06-paxos-algorithm',
    '09-byzantine-failures',
    '09a-three-generals',
    '09b-signatures-and-synchrony',
  ] as const;
  const ALL = [SIX, NINE, NINE_A, NINE_B];
  const MOVED = 'oral-messages-experiment';

  function openFolder(folder: string) {
    const run = async (command: string): Promise<string> => {
      const { code, stderr } = await called(command.split(' '), folder);
      expect(code, stderr).toBe(0);
      return stderr;
    };
    const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
    const edit = (student: string, name: string, change: (cells: Cell[]) => object[]): void => {
      const path = `submitted/${student}/${name}.ipynb`;
      const notebook = JSON.parse(read(path));
      writeFileSync(join(folder, path), JSON.stringify({ ...notebook, cells: change(notebook.cells) }));
    };
    return { run, read, edit };
  }

  /** The class after Ada, Bob and Cyd have updated their copies, and Gus has joined with today's. */
  let upgraded: string;
  beforeAll(async () => {
    upgraded = mkdtempSync(join(tmpdir(), 'quorumlab-class-'));
    writeFiles(upgraded, stored);
    for (const name of ALL)
      cpSync(join(root, 'notebooks', `${name}.ipynb`), join(upgraded, 'today', `${name}.ipynb`));
    const { run, edit } = openFolder(upgraded);
    await run('course new new --from today');
    await run('course release new --to release');
    await run('update release --to submitted/bob');
    for (const student of ['ada', 'cyd', 'gus']) await run(`update today --to submitted/${student}`);
    edit('gus', NINE_B, (cells) => cells.map((cell) => fillStub(cell, 'right')));
    return () => rmSync(upgraded, { recursive: true, force: true });
  });

  /** Gives a test its own copy of the upgraded class. `replaced` lists the notebooks of a new `source`. */
  function copyClass(replaced?: readonly string[]) {
    const folder = createFolder({});
    cpSync(upgraded, folder, { recursive: true });
    if (replaced) rmSync(join(folder, 'source'), { recursive: true });
    for (const name of replaced ?? [])
      cpSync(join(folder, 'new/source', name), join(folder, 'source', name), { recursive: true });
    const grade = async (notebooks?: string[]) => {
      const results = await gradeClass(join(folder, 'submitted'), { grader, notebooks });
      const list = (student: string, id: string) =>
        results.grades.filter((one) => one.student === student && one.id === id);
      return { ...results, list };
    };
    return { ...openFolder(folder), folder, grade };
  }

  test("keeps every answer, point and mark under today's notebooks, and the command names what has changed", async () => {
    const { run, read } = copyClass(ALL);
    const output = await run('grade . --workers 1');
    const grades = csvParse(read('results/grades.csv'));
    for (const { student, id, points, possible } of earlier)
      expect(grades.filter((one) => one.student === student && one.id === id)).toMatchObject([
        { id, student, points, possible },
      ]);
    for (const student of ['ada', 'bob', 'eli']) {
      for (const page of ['class', `students/${student}`].map((name) => read(`results/${name}.html`)))
        for (const id of [MOVED, 'tolerance-experiment'])
          expect(page.includes(`${student} on answer-${id}.`)).toBe(true);
    }
    // Beside 6.3, the moved answer and the retired one.
    expect(read('results/students/bob.html').match(/figure of bob/g)).toHaveLength(3);
    expect(output).toMatch(/^Assignment 6\.4 \(resumeRound\) .* copies: eli; fox\./m);
    expect(output).toMatch(/^The possible points of 09-\S+ were 8 and are now 9 .* for ada; bob\.$/m);
    expect(output).toMatch(
      /^The possible points of 09b\S+ were 4 and are now 7 .*slowChains.* for eli; fox\.$/m,
    );
    expect(output).toMatch(/^The possible points of 09b.*'oralVotes' from 0 to 2.* for ada; bob\.$/m);
    const repeated = await run('grade . --workers 1');
    expect(repeated).not.toMatch(/are now|changed/);
    expect(repeated).toMatch(
      /^09\S+ has \d+ possible points, but other assignments count for these students: /m,
    );
    expect(csvParse(read('results/grades.csv'))).toEqual(grades);
  });

  test.each([
    ['keeps its notebooks', undefined],
    ["has today's", ALL],
  ])(
    'has each mark where that student has the answer, also with --notebook, if the course %s',
    async (_, replaced) => {
      const { grade } = copyClass(replaced);
      const [whole, first, second] = [await grade(), await grade(['09']), await grade(['09b'])];
      expect(second.changes).toContainEqual(
        expect.objectContaining({ student: 'ada', id: MOVED, cause: expect.stringContaining(NINE) }),
      );
      for (const { student, id, verdict, points } of earlier.filter(
        (one) => one.verdict === 'set by teacher',
      ))
        expect(whole.list(student!, id!)).toMatchObject([{ student, id, verdict, points: Number(points) }]);
      for (const [student, notebook] of Object.entries({
        ada: NINE_B,
        dee: NINE_B,
        eli: NINE,
        fox: NINE,
        gus: NINE_B,
      })) {
        for (const id of [MOVED, 'oralVotes']) {
          expect(whole.list(student, id)).toMatchObject([{ student, notebook }]);
          // A review has functions, which are new in each run.
          const parts = [...first.list(student, id), ...second.list(student, id)];
          expect(JSON.stringify(parts, null, 1)).toBe(JSON.stringify(whole.list(student, id), null, 1));
        }
      }
    },
  );

  test('keeps the marks for an assignment that has moved to a notebook which the course lacks', async () => {
    const { folder, read, grade } = copyClass([SIX, NINE, NINE_A]);
    writeFileSync(join(folder, 'overrides.csv'), read('overrides.csv').replace(/^.*,09b-.*\n/gm, ''));
    const { list } = await grade();
    for (const student of ['ada', 'eli'])
      expect(list(student, MOVED)).toMatchObject([{ notebook: NINE, points: 1.5 }]);
    expect(list('gus', MOVED)).toEqual([]);
  });

  test('counts a retired answer only once the student has a mark or a final grade for it', async () => {
    const { folder, edit, grade } = copyClass(ALL);
    edit('gus', NINE_B, (cells) => [...cells, { cell_type: 'code', source: 'check.repairedKing(right);' }]);
    const pasted = await grade();
    expect(pasted.list('gus', 'repairedKing')).toEqual([]);
    expect(pasted.warnings.join('\n')).toMatch(/^gus.* To count #repairedKing/m);
    appendFileSync(join(folder, 'overrides.csv'), 'gus,,#repairedKing,3\ngus,,#9a.3,1\n');
    const { list } = await grade();
    expect(list('gus', 'repairedKing')).toMatchObject([{ notebook: NINE_B, points: 3, of: 4 }]);
    expect(list('gus', 'tolerance-experiment')).toMatchObject([{ notebook: NINE_A, points: 1, of: 3 }]);
  });

  test('reopens a mark if the student changes a moved or retired answer, even beside the earlier copy', async () => {
    const { folder, edit, grade } = copyClass(ALL);
    mkdirSync(join(folder, 'submitted/bob/first'));
    writeFileSync(join(folder, 'submitted/bob/first/09.ipynb'), stored[`submitted/bob/${NINE}.ipynb`]!);
    expect((await grade()).list('bob', MOVED)).toMatchObject([{ notebook: NINE, points: 1.5 }]);
    const change = (cell: Cell) => ({
      ...cell,
      source: getSource(cell).replace(/figure of bob|traitors - 1/, '$& + 1'),
    });
    for (const name of [NINE_A, NINE_B]) edit('bob', name, (cells) => cells.map(change));
    const { list } = await grade();
    for (const id of [MOVED, 'tolerance-experiment', 'repairedKing'])
      expect(list('bob', id)).toMatchObject([{ id, verdict: 'by hand', review: { earlier: {} } }]);
  });

  test('does not take a deleted assignment for one that was added later', async () => {
    const { edit, grade } = copyClass(ALL);
    for (const student of ['bob', 'gus'])
      edit(student, SIX, (cells) =>
        cells.filter((cell) => !/\*\*6\.4 |check\.resumeRound/.test(getSource(cell))),
      );
    expect((await grade()).warnings.join('\n')).toMatch(/^Assignment 6\.4 .* copies: eli; fox\./m);
  });

  test.each(['untouched' as const, ...addForRelease('right' as const)])(
    'keeps the added cells and the marks of moved and retired answers whose own cell is %s',
    async (student) => {
      const { folder, run, edit, grade } = copyClass(ALL);
      const paste = (id: string, text: string) => ({
        ...{ cell_type: 'markdown', id, metadata: {}, source: '![](attachment:image.png)' },
        attachments: { 'image.png': { 'image/png': text } },
      });
      const work = (cell: Cell): object[] => {
        if (cell.cell_type === 'code' && cell.id?.startsWith('figure-'))
          return [
            { ...cell, id: `my-${cell.id}`, metadata: {}, source: 'myHelper();' },
            { ...cell, source: 'myFigure();' },
          ];
        if (!getSource(cell).startsWith('**Answer')) return [cell];
        return [fillStub(cell, student), paste(`${cell.id}-1`, 'myFirst'), paste(`${cell.id}-2`, 'mySecond')];
      };
      for (const name of [NINE, NINE_A]) edit('fox', name, (cells) => cells.flatMap(work));
      const ids = [MOVED, 'broadcast-ring', 'tolerance-experiment'];
      appendFileSync(join(folder, 'overrides.csv'), ids.map((id) => `fox,,#${id},2\n`).join(''));
      // Without the record, the marks are for the present answers.
      rmSync(join(folder, 'overrides.marked.json'));
      await (await grade()).recordAnswers(() => {});
      await run('update today --to submitted/fox');
      const { list } = await grade();
      for (const id of ids) {
        expect(list('fox', id)).toMatchObject([{ id, verdict: 'set by teacher', points: 2 }]);
        expect(JSON.stringify(list('fox', id)[0]?.review?.versions[0]?.cells).match(/my[A-Z]\w+/g)).toEqual([
          ...(id === 'broadcast-ring' ? [] : ['myHelper', 'myFigure']),
          'myFirst',
          'mySecond',
        ]);
      }
      expect(list('fox', 'spare-nodes-experiment')).toMatchObject([{ verdict: 'not started' }]);
    },
  );

  test.each([
    ['above the cell for the figure', -1, ['My reason.']],
    ['below an empty cell', 1, ['', 'My reason.']],
    ['under the number of the question', 1, ['**9.3 (a)** My reason.']],
    ['in a copy of the placeholder', 1, ['**Answer 9.3.** My reason.']],
  ])('moves an answer that was written %s, once', async (_, offset, texts) => {
    const [first, second] = [NINE, NINE_B].map((name) => `${name}.ipynb`) as [string, string];
    const copy = JSON.parse(stored[`submitted/fox/${first}`]!);
    const added = texts.map((source, i) => ({
      cell_type: 'markdown',
      id: `mine-${i}`,
      metadata: {},
      source,
    }));
    copy.cells.splice(copy.cells.findIndex(({ id }: Cell) => id === `answer-${MOVED}`) + offset, 0, ...added);
    const work = createFolder({
      [first]: JSON.stringify(copy),
      [second]: stored[`submitted/fox/${second}`]!,
    });
    const release = createFolder(
      Object.fromEntries([first, second].map((file) => [file, readFileSync(join(root, 'notebooks', file))])),
    );
    await updateFolder(release, work, {}, () => {});
    const count = (file: string): number =>
      readFileSync(join(work, file), 'utf8').split('My reason.').length - 1;
    expect([first, second].map(count)).toEqual([0, 1]);
  });

  test('exports the answers of each copy without a warning about its untouched cells, and without the notes of an update', async () => {
    const { run, read } = copyClass();
    for (const name of ALL) {
      expect(await run(`report submitted/fox/${name}.ipynb --answers --out answers.html`)).toBe('');
      expect(await run(`report submitted/ada/${name}.ipynb --answers --out answers.html`)).not.toContain(
        'folded',
      );
      expect(read('answers.html').match(/⚠ Update|Added by an update/)).toBeNull();
    }
  });
});
