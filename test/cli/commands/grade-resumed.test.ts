// @module-tag main
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CHECK_REMOVED } from '../../../src/assignments/retired/removed-checks.js';
import { BY_HAND_NOTICE } from '../../../src/grading/runner/grade.js';
import { setDateAfterStoredCourse } from '../../support/stored-course-clock.js';
import { folderWith } from '../../support/temp-folder.js';
import { called, root } from '../run-cli.js';

const stored = join(root, 'test', 'stored', 'd3982ea');
const expected = readFileSync(join(stored, 'grades.expected.csv'), 'utf8');

/** Resumes grading a copy of the stored course, and returns its grades. */
async function resume(editJournal: (text: string) => string): Promise<string> {
  const course = folderWith({});
  cpSync(join(stored, 'course'), course, { recursive: true });
  const journal = join(course, 'results', 'grades.csv.unfinished');
  writeFileSync(journal, editJournal(readFileSync(journal, 'utf8')));
  setDateAfterStoredCourse();
  expect(await called(['grade', course, '--workers', '1'])).toMatchObject({
    code: 0,
    stderr: expect.not.stringContaining('unfinished'),
  });
  expect(existsSync(journal)).toBe(false);
  return readFileSync(join(course, 'results', 'grades.csv'), 'utf8');
}

test('resuming a grading run that an earlier release (d3982ea) left unfinished recomputes the points that it had recorded', async () => {
  // The check of 4.1 has been removed, and an unfinished run has no final grades.
  const reworded = expected
    .replaceAll(
      'This is yours to write: put your answer in the place of todo().',
      'Replace todo() with your answer.',
    )
    .replace(/(?<=,4\.1,).*(?=,\d+$)/gm, `,2,by hand,"${CHECK_REMOVED} ${BY_HAND_NOTICE}"`);
  expect(await resume((text) => text.replace('"points":2', '"points":1'))).toBe(reworded);
});
