/*
 * Measures how long a student waits for each check of the workbook with a right answer. Each notebook gets a fresh process.
 * `ONLY` is a pattern that selects checks, and `BASELINE` is another built clone to compare with.
 */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { printRow } from './print-row.ts';
import type { Timing } from './verdicts/time-checks.ts';

const ROOT = resolve(import.meta.dirname, '..');
const NOTEBOOKS = join(ROOT, 'notebooks');

function hasSelectedCheck(file: string): boolean {
  if (!/^(0|lab).*\.ipynb$/.test(file)) return false;
  const calls = readFileSync(join(NOTEBOOKS, file), 'utf8').matchAll(/"check\.(\w+)/g);
  return [...calls].some(([, check = '']) => new RegExp(process.env.ONLY ?? '').test(check));
}

function timeChecks(file: string, clone: string): Timing[] {
  const script = join(import.meta.dirname, 'verdicts', 'time-checks.ts');
  const args = ['--disable-warning=ExperimentalWarning', script, join(NOTEBOOKS, file), clone];
  return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' }));
}

export function benchVerdicts(): void {
  const { BASELINE } = process.env;
  console.log(`CPU seconds of each check with a right answer; Node ${process.version}\n`);
  printRow('check', 'verdict', 'CPU s', ...(BASELINE ? ['baseline', 'feedback'] : []));
  for (const file of readdirSync(NOTEBOOKS).filter(hasSelectedCheck)) {
    const timings = timeChecks(file, ROOT);
    const baselines = BASELINE ? timeChecks(file, resolve(BASELINE)) : [];
    for (const [i, { check, seconds, feedback }] of timings.entries()) {
      const other = baselines[i];
      const beside = other
        ? [other.seconds.toFixed(1), isDeepStrictEqual(feedback, other.feedback) ? 'same' : 'differs']
        : [];
      printRow(check, feedback.verdict, seconds.toFixed(1), ...beside);
      if (feedback.verdict !== 'right') process.exitCode = 1;
    }
  }
}
