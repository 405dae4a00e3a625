/*
 * Measures the CPU time of grading an answered copy of each chapter and lab in a course, with its feedback page.
 * `ONLY` is a pattern that selects rows, and `ANSWERS=wrong` hands in wrong answers. It needs a POSIX shell.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import type { Notebook } from '../src/jupyter/notebook.js';
import { printRow } from './print-row.ts';
import { answerCell } from './stub-answers.ts';

const NOTEBOOKS = join(import.meta.dirname, '..', 'notebooks');
const MAIN = join(import.meta.dirname, '..', 'dist', 'cli', 'main.js');

interface Case {
  readonly name: string;
  readonly file: string;
  /** A cell of the student's own, which is added above the assignments. */
  readonly addedCode?: string;
}

/** The grader runs an added cell and the handout's cells that it depends on, with their simulations. */
const WITH_ADDED_CELL: Case = {
  name: '04, with an added cell',
  file: '04-two-generals.ipynb',
  addedCode: 'console.log(resending({ tries: 3, loss: 0.1 }).name);',
};

/** Runs the command line, and returns its CPU seconds. Unlike Node, the shell also counts the grading processes. */
function timeCommand(folder: string, ...args: string[]): number {
  const command = ['-c', '"$@" >&2 && times', 'sh', process.execPath, MAIN, ...args];
  const times = execFileSync('sh', command, { cwd: folder, encoding: 'utf8', stdio: 'pipe' });
  return [...times.replaceAll(',', '.').matchAll(/(\d+)m([\d.]+)s/g)].reduce(
    (sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds),
    0,
  );
}

function handIn(folder: string, { file, addedCode }: Case): void {
  const notebook: Notebook = JSON.parse(readFileSync(join(folder, 'released', file), 'utf8'));
  const student = process.env.ANSWERS === 'wrong' ? 'wrong' : 'right';
  const cells = notebook.cells.map((cell) => answerCell(cell, student));
  if (addedCode !== undefined) {
    const added = { id: 'added', cell_type: 'code', metadata: {}, source: addedCode, outputs: [] };
    const assignments = cells.findIndex(({ source }) => String(source).startsWith('## Assignments'));
    if (assignments < 0) throw new Error(`${file} has no section "Assignments". Adapt bench/grade.ts.`);
    cells.splice(assignments, 0, added);
  }
  const submitted = join(folder, 'course', 'submitted', 'ada');
  mkdirSync(submitted, { recursive: true });
  writeFileSync(join(submitted, file), JSON.stringify({ ...notebook, cells }));
}

async function measure(one: Case): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'quorumlab-class-'));
  try {
    timeCommand(folder, 'course', 'new', 'course', '--from', join(NOTEBOOKS, one.file));
    timeCommand(folder, 'course', 'release', 'course', '--to', 'released');
    handIn(folder, one);
    const grade = (): string => timeCommand(folder, 'grade', 'course', '--workers', '1').toFixed(1);
    const [first, again] = [grade(), grade()];
    const grades = readFileSync(join(folder, 'course', 'results', 'grades.csv'), 'utf8');
    printRow(one.name, grades.match(/,right,/g)?.length ?? 0, first, again);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

export async function benchGrade(): Promise<void> {
  const copies = readdirSync(NOTEBOOKS)
    .filter((file) => /^(0|lab).*\.ipynb$/.test(file))
    .map((file) => ({ name: basename(file, '.ipynb'), file }));
  const only = new RegExp(process.env.ONLY ?? '');
  printRow('one copy of', 'right answers', 'CPU s', 'graded again');
  for (const one of [WITH_ADDED_CELL, ...copies]) if (only.test(one.name)) await measure(one);
}
