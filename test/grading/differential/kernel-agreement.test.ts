/** Compares the grader with the real kernel on generated notebooks. test/README.md says how to try more. */
// @module-tag long
import { expect, test } from 'vitest';
import { Client } from '../../../kernel/test/support/kernel-client.js';
import { fingerprintCell } from '../../../src/grading/cells/handout-cells.node.js';
import { gradeNotebook } from '../../../src/grading/grader/grade-notebook.node.js';
import type { CellGrade } from '../../../src/grading/runner/grade.js';
import { runNotebook } from '../../../src/grading/runner/run-notebook.node.js';
import { VERDICT_TYPE } from '../../../src/notebook/display-feedback.js';
import { chooseByTier } from '../../support/release-tier.js';
import { SEED } from '../../support/seed.js';
import { toCells } from '../grade-sources.js';
import { ANSWERS, HEADER } from './answers.js';
import { generateNotebook, REWRITES } from './generate.js';

const LONG_RUN = Number(process.env.QUORUMLAB_TEST_NOTEBOOKS ?? 0);
/** The release tier has a notebook for each rewrite. */
const NOTEBOOKS = LONG_RUN || chooseByTier({ ci: 8, release: Object.keys(REWRITES).length });
/** The checks that search state spaces take most of the time. */
const answers = LONG_RUN ? ANSWERS : ANSWERS.filter(({ check }) => !/oneValue|candidate/.test(check));

const NOTEBOOKS_PER_KERNEL = 32;

async function startKernel(): Promise<Client> {
  const kernel = await Client.start();
  await kernel.run(HEADER);
  return kernel;
}

/** Runs every cell, also after an error, and returns the verdicts that the checks store. */
async function runInKernel(kernel: Client, cells: readonly string[]): Promise<string[]> {
  const verdicts: string[] = [];
  for (const [cell, source] of cells.entries()) {
    if (source === HEADER) continue;
    const { outputs } = await kernel.run(source);
    for (const { content } of outputs) {
      const { verdict, assignment, points } = content.data?.[VERDICT_TYPE] ?? {};
      const line = `cell ${cell}, ${assignment}: ${verdict}, ${points}`;
      if (verdict !== undefined && verdicts.at(-1) !== line) verdicts.push(line);
    }
  }
  return verdicts;
}

const format = ({ cell, assignment, verdict, points }: CellGrade): string =>
  `cell ${cell}, ${assignment}: ${verdict}, ${points}`;

test(`the grader agrees with the kernel on ${NOTEBOOKS} generated notebooks`, {
  timeout: NOTEBOOKS * 30_000,
}, async () => {
  // Every notebook declares all that it uses besides the header, so they can share a kernel.
  let kernel = await startKernel();
  const counts = { right: 0, wrong: 0, flagged: 0 };
  try {
    for (let index = 0; index < NOTEBOOKS; index++) {
      // The compiler slows down as redeclarations pile up.
      if (index > 0 && index % NOTEBOOKS_PER_KERNEL === 0) kernel = await kernel.close().then(startKernel);
      const answer = answers[index % answers.length] as (typeof ANSWERS)[number];
      const { cells, handout, rewrites } = generateNotebook(String(SEED), index, answer);
      const expected = await runInKernel(kernel, cells);
      // The grader sees no saved outputs, from which it could learn the kernel's verdict.
      const options = {
        student: `student ${index}`,
        handouts: [`handout ${handout.map(fingerprintCell).join(' ')}`],
      };
      const grades = await gradeNotebook(toCells(cells), { grade: runNotebook }, options);
      const context = `Notebook ${index}, with ${rewrites.join(' and ')}:\n${cells.join('\n// ----\n')}\n${JSON.stringify(grades)}`;
      expect.soft(expected, context).not.toEqual([]);
      if (grades.some(({ verdict }) => verdict === 'by hand')) counts.flagged++;
      else {
        expect.soft(grades.map(format), context).toEqual(expected);
        counts[grades.at(-1)?.verdict === 'right' ? 'right' : 'wrong']++;
      }
      if (LONG_RUN && (index + 1) % 25 === 0) console.log(`${index + 1} notebooks`, counts);
    }
  } finally {
    await kernel.close();
  }
  expect(counts.flagged / NOTEBOOKS).toBeLessThan(0.02);
  expect(Math.min(counts.right, counts.wrong) / NOTEBOOKS).toBeGreaterThan(0.1);
});
