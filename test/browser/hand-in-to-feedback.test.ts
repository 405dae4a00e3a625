// @module-tag browser
/* Two students' way from a lab's report to the marks and feedback in Moodle. They leave the stages with checks unanswered. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { csvParseRows } from 'd3-dsv';
import { expect, onTestFinished, test } from 'vitest';
import { called, root } from '../cli/run-cli.js';
import { inferAssignment, uploadFeedback, uploadWorksheet } from '../grading/class/moodle-double.js';
import { PATIENCE } from '../patience.js';
import { shareGrader } from '../support/shared-grader.js';
import { folderWith } from '../support/temp-folder.js';
import { downloadMarks, enterMark, findCard, findPoints, openPage } from './class-page.js';
import { openBrowser } from './launch-browser.js';

shareGrader();

interface Notebook {
  cells: { id: string; source: string | string[]; outputs?: unknown[]; execution_count?: number | null }[];
}

const LAB = join(root, 'notebooks', 'lab-1-paxos.ipynb');
const WORKSHEET = `Identifier,Full name,Email address,Status,Grade,Maximum Grade,Grade can be changed,Last modified (submission),Last modified (grade),Feedback comments
Participant 11,Ada Lovelace,ada@example.org,Submitted for grading,,25.00,Yes,"Monday, 3 February 2020, 9:30 AM",-,
Participant 12,Bob Kahn,bob@example.org,Submitted for grading,,25.00,Yes,"Monday, 3 February 2020, 9:45 AM",-,
`;
const ADA = 'course/submitted/Ada Lovelace_11_assignsubmission_file/lab-1-paxos.ipynb';
const BOB = 'course/submitted/Bob Kahn_12_assignsubmission_file/lab-1-paxos.ipynb';

test('a lab is submitted, marked, resubmitted and marked again, and the Moodle export has the final marks and feedback', async () => {
  const folder = folderWith({ 'worksheet.csv': WORKSHEET });
  const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
  const run = async (...args: string[]): Promise<string> => {
    const ended = await called(args, folder);
    expect(ended).toMatchObject({ code: 0 });
    return ended.stderr;
  };
  /** Answers the released lab. The plots are those that the workbook has stored, which saves starting a kernel. */
  const handIn = (path: string, answer: string): void => {
    const stored: Notebook = JSON.parse(readFileSync(LAB, 'utf8'));
    const copy: Notebook = JSON.parse(read('release/lab-1-paxos.ipynb'));
    for (const cell of copy.cells) {
      cell.source = [cell.source]
        .flat()
        .join('')
        .replace('*Write your answer here.*', () => answer);
      const outputs = stored.cells.find(({ id }) => id === cell.id && id.endsWith('-plot'))?.outputs;
      if (outputs) Object.assign(cell, { outputs, execution_count: 1 });
    }
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), JSON.stringify(copy));
  };
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ offline: true });
  page.setDefaultTimeout(PATIENCE);
  const grade = async (): Promise<string> => {
    const exports = ['--moodle', 'filled.csv', '--moodle-feedback', 'feedback.zip'];
    const told = await run('grade', 'course', '--workers', '1', '--students', 'worksheet.csv', ...exports);
    await openPage(page, join(folder, 'course/results/class.html'));
    return told;
  };
  const [header = [], ...rows] = csvParseRows(WORKSHEET);
  const moodle = inferAssignment(header, rows);
  const listGrades = () => uploadWorksheet(moodle, read('filled.csv')).map((grade) => String(grade ?? ''));
  const saveMarks = () => downloadMarks(page, join(folder, 'course'));

  await run('course', 'new', 'course', '--from', LAB);
  writeFileSync(
    join(folder, 'course/course.json'),
    JSON.stringify({
      timeZone: 'UTC',
      due: { 'lab-1-paxos': '2020-02-03 23:59' },
      late: { lostPerDay: 0.25 },
    }),
  );
  await run('course', 'release', 'course', '--to', 'release');
  handIn(ADA, 'A quorum has more than $\\frac{n}{2}$ nodes, so **retries** dominate.');
  handIn(BOB, 'No idea.');

  await run('report', ADA, '--answers', '--author', 'Ada Lovelace', '--out', 'report.html');
  await openPage(page, join(folder, 'report.html'));
  expect(await page.locator('p', { hasText: 'A quorum has' }).locator('mfrac').count()).toBe(1);
  expect(await page.locator('figure img').count()).toBe(2);

  await grade();
  expect(listGrades()).toEqual(['', '']);
  const ada = findCard(page, 'Ada Lovelace');
  expect(await ada.locator('.answer mfrac').count()).toBe(1);
  expect(await ada.locator('.answer img').count()).toBe(2);
  expect(await ada.locator('form').textContent()).toContain('Rubric');
  await enterMark(page, 'Ada Lovelace', '3.5', 'Quote a value.');
  await enterMark(page, 'Bob Kahn', '0', 'Try again.');
  await saveMarks();
  await grade();
  expect(listGrades()).toEqual(['3.5', '0']);

  // Bob resubmits on the next day, which costs a quarter of his points.
  handIn(BOB, 'Each phase costs $2(n-1)$ messages.');
  writeFileSync(
    join(folder, 'worksheet.csv'),
    WORKSHEET.replace('Monday, 3 February 2020, 9:45', 'Tuesday, 4 February 2020, 9:45'),
  );
  expect(await grade()).toContain('Bob Kahn to L1.5 (store-experiment) in lab-1-paxos has changed');
  expect(listGrades()).toEqual(['3.5', '']);
  expect(await findPoints(page, 'Bob Kahn').inputValue()).toBe('');
  expect(await findCard(page, 'Bob Kahn').textContent()).toMatch(
    /Each phase.*Earlier mark: 0 of 6.*Try again/s,
  );
  await enterMark(page, 'Bob Kahn', '4', 'Much better.');
  await saveMarks();
  await grade();
  expect(listGrades()).toEqual(['3.5', '3']);
  expect(await page.getByText('No answer awaits you.').count()).toBe(1);

  const pages = uploadFeedback(moodle, readFileSync(join(folder, 'feedback.zip')));
  const readFeedback = async (student: string): Promise<string> => {
    await page.goto('about:blank');
    await page.setContent(pages[moodle.participants.findIndex(({ name }) => name === student)] ?? '');
    expect(await page.locator('.answer math').count()).toBe(1);
    return (await page.locator('body').textContent()) ?? '';
  };
  expect(await readFeedback('Ada Lovelace')).toMatch(
    /3\.5 of 25 points\..*Quote a value\..*retries dominate/s,
  );
  const feedback = await readFeedback('Bob Kahn');
  expect(feedback).toMatch(/3 of 25 points\..*Much better\..*Each phase/s);
  expect(feedback).not.toMatch(/Try again|No idea|\bAda\b/);
});
