/* Times the generated problems, and counts how often a copied answer passes. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findDeviation } from '../dist/assignments/problems/check-answers.js';
import { BUILT_IN_FAMILIES } from '../dist/assignments/problems/families/index.js';
import { compileSource } from '../dist/assignments/problems/generate.js';
import { loadRoles, type Problem, type SolvedProblem } from '../dist/assignments/problems/problem.js';
import { passes } from '../dist/assignments/shared/feedback.js';
import { createPicker } from '../dist/assignments/shared/per-student-questions.js';
import { readIssuedCopies } from '../dist/grading/individual/issue-store.node.js';
import { type ProblemFamily, practiceProblem } from '../dist/index.js';
import { isBreak, renameKey, writeTextbook } from '../test/assignments/problems/copied-answers.ts';
import { median } from './median.ts';
import { printRow } from './print-row.ts';

const COMMAND = fileURLToPath(new URL('../dist/cli/main.js', import.meta.url));
const PRACTICE_PROBLEMS = 15;
const PAIRS = 1_000;

export async function benchProblems(): Promise<void> {
  const students = Number(process.env.STUDENTS ?? 200);
  printRow(
    'family',
    'practice ms',
    'slowest ms',
    `${students} copies s`,
    'copied break',
    'copied repair',
    'textbook',
  );
  for (const family of BUILT_IN_FAMILIES.filter(({ name }) => name === (process.env.ONLY ?? name))) {
    const times: number[] = [];
    for (let number = 1; number <= PRACTICE_PROBLEMS; number++) {
      const start = performance.now();
      await practiceProblem(family.name, number);
      times.push(performance.now() - start);
    }
    const { seconds, issued } = await releaseHomework(family, students);
    printRow(
      family.name,
      median(times),
      Math.max(...times),
      seconds,
      ...(await measureCopying(family, issued)),
    );
  }
}

async function releaseHomework(
  { name }: ProblemFamily,
  students: number,
): Promise<{ seconds: number; issued: SolvedProblem[] }> {
  const cwd = mkdtempSync(join(tmpdir(), 'quorumlab-problems-'));
  try {
    const rows = Array.from({ length: students }, (_, i) => `Student ${i},s${i}@example.org`);
    writeFileSync(join(cwd, 'roster.csv'), ['Name,Email', ...rows].join('\n'));
    writeFileSync(
      join(cwd, 'course.json'),
      JSON.stringify({ students: 'roster.csv', problems: { homework: name } }),
    );
    mkdirSync(join(cwd, 'issued'));
    writeFileSync(join(cwd, 'issued', 'secret.txt'), 'benchmark');
    const start = performance.now();
    execFileSync(process.execPath, [COMMAND, 'course', 'release', '.', '--to', 'students'], {
      cwd,
      stdio: 'pipe',
    });
    const seconds = (performance.now() - start) / 1000;
    return { seconds, issued: readIssuedCopies(cwd, 'homework').flatMap(({ solved }) => solved ?? []) };
  } finally {
    await rm(cwd, { recursive: true });
  }
}

/** A repair must also pass the searches, so counting this gives an upper bound. */
async function hasFeatures(problem: Problem, source: string): Promise<boolean> {
  const roles = loadRoles({ ...problem, program: await compileSource(source) });
  return passes(() => findDeviation(problem, roles) === undefined);
}

/** Returns the shares of classmates' breaks and repairs that pass after renaming, and that of textbook protocols. */
async function measureCopying(family: ProblemFamily, issued: readonly SolvedProblem[]): Promise<string[]> {
  const pick = createPicker('pairs');
  let breaks = 0;
  let repairs = 0;
  for (let pair = 0; pair < PAIRS; pair++) {
    const own = pick(issued);
    const { script, repair } = renameKey(family, pick(issued.filter((other) => other !== own)), own.problem);
    if (isBreak(own.problem, script)) breaks += 1;
    if (await hasFeatures(own.problem, repair)) repairs += 1;
  }
  let textbooks = 0;
  for (const { problem } of issued)
    if (await hasFeatures(problem, writeTextbook(family, problem))) textbooks += 1;
  return [breaks / PAIRS, repairs / PAIRS, textbooks / issued.length].map(
    (share) => `${(100 * share).toFixed(1)}%`,
  );
}
