// @module-tag long
import { describe, expect, onTestFinished, test } from 'vitest';
import { GraderPool } from '../../src/grading/runner/grader-pool.node.js';
import { buildCell } from '../assignments/paxos-lab/answers.js';
import { PER_SLOT } from '../assignments/paxos-lab/compacting-designs.js';
import { PATIENCE } from '../patience.js';
import { runsReleaseTier } from '../support/release-tier.js';
import { gradeSources } from './grade-sources.js';
import { setUpWorkbookCourse } from './workbook-course.js';

const getFeedback = (page: string, number: string): string | undefined =>
  page.split('<h3>Assignment ').find((section) => section.startsWith(number));

/** Lab 1 takes minutes of CPU time in the sandbox on a slow machine, which may also be busy. */
const LAB = { timeout: 6 * PATIENCE };

// The release tier grades all stages instead.
if (!runsReleaseTier)
  test('the solution to the first stage of lab 1 passes within the sandbox limits', LAB, async () => {
    const pool = new GraderPool();
    onTestFinished(() => pool.end());
    const cells = [buildCell('per-slot-store', PER_SLOT), 'check.storeFailover(myStore);'];
    const grades = await gradeSources(cells, {}, pool);
    expect(grades.find(({ id }) => id === 'storeFailover')).toMatchObject({ verdict: 'right' });
  });

// CI checks the other stages without the sandbox, in store-stages.test.ts and byzantine-lab.test.ts.
describe('in a course', { ...LAB, tags: ['release'] }, () => {
  const { answerCopies } = setUpWorkbookCourse(['whole'], ['lab-1-paxos.ipynb', 'lab-2-byzantine.ipynb']);

  /** Takes a lab through the course, and returns the feedback page of its solution. */
  async function gradeLab(file: string): Promise<string> {
    const copies = answerCopies('whole', [file]);
    await copies.run();
    await copies.exportAnswers();
    await copies.grade();
    return copies.readPage('right');
  }

  test('the solution to lab 1 earns full points within the sandbox limits, and the feedback says that its runs are a sample', async () => {
    const page = await gradeLab('lab-1-paxos.ipynb');
    for (const id of ['L1.1', 'L1.2', 'L1.3', 'L1.4'])
      expect(getFeedback(page, id)).toContain('not exhaustive');
  });

  test('the solution to lab 2 earns full points within the sandbox limits, and the feedback says what was searched', async () => {
    const page = await gradeLab('lab-2-byzantine.ipynb');
    for (const id of ['L2.2', 'L2.3', 'L2.4']) expect(getFeedback(page, id)).toContain('exhaustive search');
  });
});
