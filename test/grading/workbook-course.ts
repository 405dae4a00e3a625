/** Follows the copies that students receive: answered, run, exported, updated, and graded and marked in a course. */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseHTML } from 'linkedom';
import { afterAll, beforeAll, expect } from 'vitest';
import { parseNotebook } from '../../export/src/report/parse-notebook.js';
import { findOwnCells } from '../../export/src/report/select-answers.js';
import { executeNotebook } from '../../src/cli/notebook-runner.js';
import { isWarmUp } from '../../src/grading/cells/find-assignments.js';
import type { CourseGrade } from '../../src/grading/class/grade-course.node.js';
import { getSource, type Notebook } from '../../src/jupyter/notebook.js';
import { joinLines, toFileCells, toRecord } from '../../src/jupyter/parse-ipynb.js';
import { VERDICT_TYPE } from '../../src/notebook/display-feedback.js';
import { called, quorumlab, root } from '../cli/run-cli.js';
import { notebooks } from '../notebooks/load-notebooks.js';
import { shareGrader } from '../support/shared-grader.js';
import { confirm } from './release/edited-course.js';
import { answerCell, STUDENTS, type Student, WRITTEN_ANSWER } from './stub-answers.js';

/** Where a copy comes from: `npm start`, or `course release` without and with `--sheets`. */
export type Origin = 'start' | 'whole' | 'sheets';

const HAND_OUT: Record<Origin, string[]> = {
  start: ['update', 'notebooks'],
  whole: ['course', 'release', 'course'],
  sheets: ['course', 'release', 'course', '--sheets'],
};

const CORRECTION = 'Corrected: ';

const findHeadings = (files: readonly string[], pattern: RegExp): RegExpMatchArray[] =>
  notebooks
    .flatMap(({ file, cells }) => (files.includes(file) ? cells : []))
    .flatMap(({ source }) => [...source.matchAll(pattern)]);

/** Returns the points that the workbook's own text states for each assignment of these notebooks. */
export function listStatedPoints(files: readonly string[]): Record<string, number> {
  const headings = findHeadings(files, /^\*\*(\w+\.\d+) \((\d+) points?\)/gm);
  return Object.fromEntries(headings.map(([, id, points]) => [id, Number(points)]));
}

const readJson = (...path: string[]) => JSON.parse(readFileSync(join(...path), 'utf8'));

/** Lists the descriptions of the pictures in some feedback. */
const listPictures = (html: string): string[] =>
  Array.from(
    parseHTML(`<html><body>${html}</body></html>`).document.querySelectorAll('img'),
    ({ alt }) => alt,
  );

/** Hands out notebooks in each of the given ways before the calling file's tests, and then a correction of them. */
export function setUpWorkbookCourse(
  origins: readonly Origin[],
  workbook = notebooks.map(({ file }) => file),
) {
  shareGrader();
  // Created by beforeAll, which does not run if the tests are skipped.
  let folder: string;
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  async function succeed(...args: string[]): Promise<string> {
    const { stdout, ...ending } = await called(args, folder);
    expect(ending, args.join(' ')).toEqual({ code: 0, stderr: '' });
    return stdout;
  }

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'quorumlab-course-'));
    mkdirSync(join(folder, 'notebooks'));
    for (const file of workbook) cpSync(join(root, 'notebooks', file), join(folder, 'notebooks', file));
    cpSync(join(root, 'data'), join(folder, 'data'), { recursive: true });
    await succeed('course', 'new', 'course', '--from', 'notebooks');
    for (const origin of origins) await succeed(...HAND_OUT[origin], '--to', origin);
    for (const source of [join(folder, 'notebooks'), join(folder, 'course', 'source')]) {
      const files = readdirSync(source, { recursive: true, encoding: 'utf8' });
      for (const path of files.filter((file) => file.endsWith('.ipynb')).map((file) => join(source, file)))
        writeFileSync(path, readFileSync(path, 'utf8').replace(/"# (Lab \d: )?/, `$&${CORRECTION}`));
    }
    for (const origin of origins.filter((one) => one !== 'start')) {
      await confirm(
        (await called(['course', 'confirm', ...HAND_OUT[origin].slice(2)], folder)).stderr,
        folder,
      );
      await succeed(...HAND_OUT[origin], '--to', `corrected-${origin}`);
    }
  });

  const readRelease = (origin: Origin, file: string): Notebook => readJson(folder, origin, file);

  /** Gives three students their copies. One leaves them untouched, one answers wrongly, and one correctly. */
  function answerCopies(origin: Origin, files: readonly string[]) {
    // Only a course's own `submitted` has a cache, without which the run after marking would check every answer again.
    const course = mkdtempSync(join(folder, 'course-'));
    cpSync(join(folder, 'course'), course, { recursive: true });
    const submitted = join(course, 'submitted');
    const copies = STUDENTS.flatMap((student) =>
      files.map((file) => ({ student, file, path: join(submitted, student, file) })),
    );
    for (const student of STUDENTS) mkdirSync(join(submitted, student));
    for (const { student, file, path } of copies) {
      const notebook = readRelease(origin, file);
      for (const source of notebook.cells.map(getSource))
        expect(source, file).not.toMatch(/<details>(?:(?!<\/details>).)*\*\*(Answer |\w+\.\d+ \()/s);
      writeFileSync(
        path,
        JSON.stringify({ ...notebook, cells: notebook.cells.map((cell) => answerCell(cell, student)) }),
      );
    }
    let hasRun = false;

    /** Runs the copies in the kernel, and saves their outputs. The cells above the first stub run once for all students. */
    async function run(): Promise<void> {
      for (const file of files) {
        const released = readRelease(origin, file);
        const shared = released.cells.findIndex(
          (cell) => getSource(answerCell(cell, 'wrong')) !== getSource(cell),
        );
        const tails = STUDENTS.flatMap((student) => readJson(submitted, student, file).cells.slice(shared));
        const joined = [...released.cells.slice(0, shared), ...tails].map((cell, i) => ({
          ...cell,
          id: `cell-${i}`,
        }));
        const path = join(mkdtempSync(join(folder, 'run-')), file);
        writeFileSync(path, JSON.stringify({ ...released, cells: joined }));
        const { notebook, failed } = await executeNotebook(path);
        expect(failed?.message, file).toBeUndefined();
        for (const [turn, student] of STUDENTS.entries()) {
          const offset = turn * (released.cells.length - shared);
          const cells = released.cells.map(({ id }, i) => ({
            ...notebook.cells[i < shared ? i : i + offset],
            id,
          }));
          writeFileSync(join(submitted, student, file), JSON.stringify({ ...released, cells }));
        }
      }
      hasRun = true;
    }

    async function exportAnswers(): Promise<void> {
      for (const { student, file, path } of copies) {
        const edited = readRelease(origin, file).cells.filter(
          (cell) => getSource(answerCell(cell, student)) !== getSource(cell),
        );
        const own = findOwnCells(
          parseNotebook(readJson(path), () => {}),
          undefined,
        )!;
        expect(
          Array.from(own, ({ id }) => id),
          path,
        ).toEqual(edited.map(({ id }) => id));
        // An answer that has not been run is rightly warned of.
        if (student !== 'untouched' && !hasRun) continue;
        await succeed('report', path, '--answers', '--out', 'answers.html');
        expect(readFileSync(join(folder, 'answers.html'), 'utf8').split(WRITTEN_ANSWER).length - 1).toBe(
          edited.filter(({ cell_type }) => cell_type === 'markdown').length,
        );
      }
    }

    async function update(): Promise<void> {
      for (const { file, path } of copies) {
        const [, ...before] = readJson(path).cells.map(getSource);
        await succeed(
          'update',
          join(origin === 'start' ? 'notebooks' : `corrected-${origin}`, file),
          '--to',
          path,
        );
        expect(readJson(path).cells.map(getSource), path).toEqual([
          expect.stringContaining(CORRECTION),
          ...before,
        ]);
      }
    }

    const readPage = (student: Student): string =>
      readFileSync(join(`${submitted}-pages`, `${student}.html`), 'utf8');

    /** Runs the command in a process of its own, whose error output includes that of the grading processes. */
    async function runGrader(): Promise<{ grades: CourseGrade[]; messages: string }> {
      const { code, stderr } = await quorumlab([
        ...[
          'grade',
          course,
          '--workers',
          '1',
          '--out',
          `${submitted}.json`,
          '--overrides',
          `${submitted}.csv`,
        ],
        ...files.flatMap((file) => ['--notebook', file]),
        ...['--feedback', `${submitted}-pages`, '--report', `${submitted}.html`],
      ]);
      expect(code, stderr).toBe(0);
      return { grades: readJson(`${submitted}.json`), messages: stderr };
    }

    function expectFeedbackOfNotebooks(grades: readonly CourseGrade[]): void {
      const drawn = new Map(STUDENTS.map((student) => [student, listPictures(readPage(student))]));
      for (const { student, file, path } of copies) {
        const bundles = toFileCells(readJson(path))
          .flatMap(({ outputs = [] }) => outputs.map(({ data }) => toRecord(data)))
          .filter((bundle) => VERDICT_TYPE in bundle && !isWarmUp(bundle[VERDICT_TYPE] as never));
        const graded = grades.filter((one) => one.student === student && `${one.notebook}.ipynb` === file);
        expect(bundles, path).toHaveLength(graded.length);
        for (const bundle of bundles) {
          const { id, verdict, points } = toRecord(bundle[VERDICT_TYPE]);
          expect(graded.find((one) => one.id === id)).toMatchObject({ verdict, points });
          // The grader's matrix has only the student's row, because the others take the notebook's longest search.
          const diagrams = listPictures(joinLines(bundle['text/html'])).filter(
            (alt) => !alt.startsWith('Matrix'),
          );
          for (const picture of diagrams) expect(drawn.get(student), `${id}`).toContain(picture);
        }
      }
    }

    /** Grades the copies with their pages, marks the written answers, and expects the stated points. */
    async function grade(): Promise<void> {
      const header = 'student,notebook,assignment,points\n';
      writeFileSync(`${submitted}.csv`, header);
      const { grades, messages } = await runGrader();
      expect(messages).toMatch(
        /^(Answers that need manual grading: .*\nThe students below .*\n( {2}\S.*\n)+)?$/,
      );
      const questions = findHeadings(files, /^\*\*Answer (\w+\.\d+)/g).map(([, number]) => number);
      const isWritten = ({ assignment }: CourseGrade): boolean => questions.includes(assignment);
      for (const one of grades) {
        const isBlank =
          one.student === 'untouched' || (one.student === 'right' && one.id.startsWith('survives'));
        const checked = one.student === 'right' ? ['right'] : ['wrong', 'known mistake'];
        const expected = isBlank ? ['not started'] : isWritten(one) ? ['by hand'] : checked;
        expect.soft(expected, `${one.student}, ${one.id}: ${one.message}`).toContain(one.verdict);
      }
      for (const student of STUDENTS)
        expect(readPage(student).match(/.{20} could not be shown.{200}/)?.[0]).toBeUndefined();
      if (hasRun) expectFeedbackOfNotebooks(grades.filter((one) => !isWritten(one)));

      const open = grades.filter(({ verdict }) => verdict === 'by hand');
      const rows = open.map(({ student, notebook, id, of }) => `${student},${notebook},#${id},${of}\n`);
      writeFileSync(`${submitted}.csv`, header + rows.join(''));
      const marked = await runGrader();
      expect(marked.messages).toBe('');
      const earned = marked.grades.filter(({ student, of }) => student === 'right' && of > 0);
      expect(Object.fromEntries(earned.map(({ assignment, points }) => [assignment, points]))).toEqual(
        listStatedPoints(files),
      );
    }

    return { run, exportAnswers, update, grade, readPage };
  }

  return { listReleased: (origin: Origin) => readdirSync(join(folder, origin)), readRelease, answerCopies };
}
