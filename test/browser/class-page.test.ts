// @module-tag browser
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { called } from '../cli/run-cli.js';
import { type Files, notebook } from '../grading/class/support.js';
import { createCourse, plot, text } from '../grading/class/written-course.js';
import { PATIENCE } from '../patience.js';
import { downloadOverrides, enterMark, findCard, findPoints, openPage } from './class-page.js';
import { openBrowser } from './launch-browser.js';

let browser: Browser;
beforeAll(async () => {
  browser = await openBrowser();
});
afterAll(() => browser?.close());

/** A notebook without code, which is quick to grade. */
const essay = (answer: string): string =>
  notebook([text('**W.2 (4 points).** Why?'), text(`**Answer W.2.**\n\n${answer}`)]);

async function setUp(files: Files) {
  const course = createCourse({
    'source/hw/hw.ipynb': essay(''),
    'submitted/ada/hw.ipynb': essay('Because.'),
    'submitted/bob/hw.ipynb': essay('Since.'),
    ...files,
  });
  const context = await browser.newContext({ offline: true });
  onTestFinished(() => context.close());
  context.setDefaultTimeout(PATIENCE);
  const page = await context.newPage();
  const locate = (path: string): string => join(course.folder, path);
  const read = (path: string): string => readFileSync(locate(path), 'utf8');
  const gradeAndOpen = async (): Promise<void> => {
    expect(await called(['grade', '.', '--workers', '1'], course.folder)).toMatchObject({ code: 0 });
    await openPage(page, locate('results/class.html'));
  };
  return { ...course, page, locate, read, gradeAndOpen };
}

test('the grading page keeps entered marks across a reload and a regrade, and downloads them merged into overrides.csv', async () => {
  const { page, locate, read, write, gradeAndOpen } = await setUp({
    'overrides.csv': 'Student;Assignment;Points;Extension;Tutor\nbob;;;2;Zoë\n',
  });
  await page.addInitScript('delete window.showOpenFilePicker');
  await gradeAndOpen();
  await enterMark(page, 'ada', '2,5', '=1+1; "nearly"');
  await findPoints(page, 'ada').press('Enter');
  await page.keyboard.type('5');
  expect(await findCard(page, 'bob').getByRole('alert').textContent()).toBe('Enter a number from 0 to 4.');
  await page.getByText('Download overrides.csv').click();
  expect(await page.getByRole('status').textContent()).toContain('Nothing was saved');

  await findPoints(page, 'bob').fill('1');
  await page.reload();
  expect(await findPoints(page, 'ada').inputValue()).toBe('2,5');
  write('submitted/bob/hw.ipynb', essay('Something else.'));
  await gradeAndOpen();
  expect(await findPoints(page, 'ada').inputValue()).toBe('2,5');
  expect(await findPoints(page, 'bob').inputValue()).toBe('');
  expect(await findCard(page, 'bob').getByRole('alert').textContent()).toMatch(/has changed.*: 1$/);

  appendFileSync(locate('overrides.csv'), 'ada;;;1;Kim\n');
  await page.locator('input[type=file]').setInputFiles(locate('overrides.csv'));
  await page.getByText('The next download').waitFor();
  await downloadOverrides(page, locate('overrides.csv'));
  expect(read('overrides.csv')).toMatch(
    /\nbob;;;2;Zoë;;;\nada;;;1;Kim;;;\nada;#W\.2;2\.5;;;hw;"'=1\+1; ""nearly""";a\w+\n$/,
  );
  await gradeAndOpen();
  expect(read('results/totals.csv')).toContain('\nada,2.5,2.5,\nbob,-,-,#W.2\n');
  expect(read('results/students/ada.html')).toContain('</strong> =1+1; &quot;nearly&quot;');

  // The file outranks what the browser remembers of a saved mark.
  write('overrides.csv', read('overrides.csv').replace('2.5', '3'));
  await gradeAndOpen();
  expect(await findPoints(page, 'ada').inputValue()).toBe('3');
});

test('the grading page saves marks directly to overrides.csv, keeping edits made to the file in the meantime', async () => {
  const { page, locate, read, write, gradeAndOpen } = await setUp({});
  // No test can operate the browser's own file picker.
  await page.exposeFunction('readOverrides', () => read('overrides.csv'));
  await page.exposeFunction('writeOverrides', (content: string) =>
    writeFileSync(locate('overrides.csv'), content),
  );
  await page.addInitScript(`window.showOpenFilePicker = async () => [{
    getFile: async () => new File([await readOverrides()], 'overrides.csv'),
    createWritable: async () => ({ write: writeOverrides, close() {} }),
  }]`);
  const save = async (): Promise<void> => {
    await page.getByText('Save to overrides.csv').click();
    await page.getByText('Saved overrides.csv').waitFor();
  };
  await gradeAndOpen();
  await enterMark(page, 'ada', '1');
  await save();
  write('overrides.csv', `${read('overrides.csv').replace('#W.2,1', '#W.2,2')}bob,hw,,,3,,\n`);
  await enterMark(page, 'bob', '4');
  await save();
  expect(read('overrides.csv')).toMatch(/\nada,hw,#W\.2,2,,,,a\w+\nbob,hw,#W\.2,4,,,,a\w+\nbob,hw,,,3,,,\n$/);
});

test('a figure that is corrected elsewhere in the notebook empties the saved mark, until the teacher keeps it', async () => {
  const draw = (colour: string): string =>
    notebook([plot(colour), text('**W.2 (4 points).** Why?'), text('**Answer W.2.**\n\nIt rises.')]);
  const { page, locate, read, write, gradeAndOpen } = await setUp({ 'submitted/ada/hw.ipynb': draw('red') });
  await gradeAndOpen();
  await enterMark(page, 'ada', '1', 'Wrong outcome.');
  await downloadOverrides(page, locate('overrides.csv'));
  write('submitted/ada/hw.ipynb', draw('blue'));
  await gradeAndOpen();
  expect(await findPoints(page, 'ada').inputValue()).toBe('');
  expect(read('results/students/ada.html')).not.toContain('Wrong outcome.');
  await page.getByText('Keep this mark').click();
  await downloadOverrides(page, locate('overrides.csv'));
  await gradeAndOpen();
  expect(read('results/totals.csv')).toContain('\nada,1,1,\n');
});

test('the late penalty follows the submitted version that the teacher selects on the grading page', async () => {
  const { page, locate, read, gradeAndOpen } = await setUp({
    'course.json': '{ "due": { "hw": "2020-02-01 12:00 UTC" }, "late": { "lostPerDay": 0.25 } }',
    'submitted/ada/later/hw.ipynb': essay('Finished.'),
    'submitted/ada/later/timestamp.txt': '2020-02-03 11:00 UTC',
  });
  await gradeAndOpen();
  await enterMark(page, 'ada', '4');
  await findCard(page, 'ada').locator('select').selectOption('2 days late: ada/later/hw.ipynb');
  await downloadOverrides(page, locate('overrides.csv'));
  await gradeAndOpen();
  expect(read('results/totals.csv')).toContain('\nada,2,2,\n');
});

test("markup in a student's answer cannot run scripts, load resources, or add controls or styles to the page", async () => {
  const markup = [
    '</script><script>document.title = "ran"</script>',
    '<img src="x" onerror="document.title = \'ran\'">',
    '![remote](https://example.invalid/a.png) [link](javascript:document.title="ran")',
    '<style>nav { display: none }</style>',
    '<div style="position: fixed; inset: 0; background: red" class="card" id="problems">Cover</div>',
    '</div></article><article class="card"><form><input name="amount" value="4"></form></article>',
    '$\\style{position:fixed;inset:0}{x} \\class{card}{y} \\href{javascript:1}{z}$',
  ].join('\n\n');
  const { page, locate, gradeAndOpen } = await setUp({ 'submitted/ada/hw.ipynb': essay(markup) });
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  const expectInert = async (): Promise<void> => {
    expect(await page.title()).not.toBe('ran');
    const active =
      ':is(script, style, form, input, .card, #problems, [onerror], [href^=javascript], [style*=fixed])';
    expect(await page.locator(`.answer ${active}`).count()).toBe(0);
    expect(await page.locator('.answer', { hasText: 'Cover' }).count()).toBe(1);
  };
  await gradeAndOpen();
  await expectInert();
  await enterMark(page, 'bob', '4');
  expect(await page.locator('nav').textContent()).toContain('1 of 2 marked');
  await openPage(page, locate('results/students/ada.html'));
  await expectInert();
  expect(requests.filter((url) => !/^(data:|file:.*\.html$)/.test(url))).toEqual([]);
});
