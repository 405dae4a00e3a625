// @module-tag browser

import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { called } from '../cli/run-cli.js';
import { type Files, notebook } from '../grading/class/support.js';
import { createCourse, plot, text } from '../grading/class/written-course.js';
import { PATIENCE } from '../patience.js';
import { shareGrader } from '../support/shared-grader.js';
import { folderWith } from '../support/temp-folder.js';
import { downloadMarks, enterMark, findCard, findPoints, openPage } from './class-page.js';
import { openBrowser } from './launch-browser.js';

shareGrader();

let browser: Browser;
beforeAll(async () => {
  browser = await openBrowser();
});
afterAll(() => browser?.close());

/** A notebook without code, which is quick to grade. */
const essay = (answer: string): string =>
  notebook([text('**W.2 (4 points).** Why?'), text(`**Answer W.2.**\n\n${answer}`)]);

const LATE_COURSE =
  '{ "due": { "hw": "2020-02-01 12:00 UTC" }, "late": { "lostPerDay": 0.1 }, "onTime": ["hw"] }';
const THREE_DAYS_LATE = '2020-02-04 11:00 UTC';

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
  const grade = async (): Promise<void> => {
    expect(await called(['grade', '.', '--workers', '1'], course.folder)).toMatchObject({ code: 0 });
  };
  const gradeAndOpen = async (): Promise<void> => {
    await grade();
    await openPage(page, locate('results/class.html'));
  };
  const allowWriting = async (): Promise<void> => {
    // No test can operate the browser's own file picker.
    await page.exposeFunction('readOverrides', () => [...readFileSync(locate('overrides.csv'))]);
    await page.exposeFunction('writeOverrides', (content: string) =>
      writeFileSync(locate('overrides.csv'), content),
    );
    await page.addInitScript(`window.showOpenFilePicker = async () => [{
      getFile: async () => new File([new Uint8Array(await readOverrides())], 'overrides.csv'),
      createWritable: async () => ({ write: writeOverrides, close() {} }),
    }]`);
  };
  return { ...course, page, locate, read, grade, gradeAndOpen, allowWriting };
}

const save = async (page: Page, message: string | RegExp = 'Saved overrides.csv'): Promise<void> => {
  await page.getByText('Save to overrides.csv').click();
  await page.getByRole('status').getByText(message).waitFor();
};

test('the grading page keeps entered marks across a reload and a regrade, and its download keeps an extension that was typed meanwhile', async () => {
  const { page, folder, read, write, gradeAndOpen } = await setUp({
    'overrides.csv': 'Student;Assignment;Points;Extension;Tutor\nbob;;;2;Zoë\n',
  });
  await page.addInitScript('delete window.showOpenFilePicker');
  await gradeAndOpen();
  await enterMark(page, 'ada', '2,5', '=1+1; "nearly"');
  await findPoints(page, 'ada').press('Enter');
  await page.keyboard.type('5');
  expect(await findCard(page, 'bob').getByRole('alert').textContent()).toBe('Enter a number from 0 to 4.');
  await page.getByText('Download new marks').click();
  expect(await page.getByRole('status').textContent()).toContain('Nothing was saved');

  await findPoints(page, 'bob').fill('1');
  await page.reload();
  expect(await findPoints(page, 'ada').inputValue()).toBe('2,5');
  write('submitted/bob/hw.ipynb', essay('Something else.'));
  await gradeAndOpen();
  expect(await findPoints(page, 'ada').inputValue()).toBe('2,5');
  expect(await findPoints(page, 'bob').inputValue()).toBe('');
  expect(await findCard(page, 'bob').getByRole('alert').textContent()).toMatch(/has changed.*: 1$/);

  write('overrides.csv', `${read('overrides.csv')}ada;;;1;Kim\r\n`);
  await downloadMarks(page, folder);
  await gradeAndOpen();
  expect(read('overrides.csv')).toMatch(
    /\nbob;;;2;Zoë;;;\nada;;;1;Kim;;;\nada;#W\.2;2\.5;;;hw;"'=1\+1; ""nearly""";a\w+\n$/,
  );
  expect(read('results/totals.csv')).toContain('\nada,2.5,2.5,\nbob,-,-,#W.2\n');
  expect(read('results/students/ada.html')).toContain('</strong> =1+1; &quot;nearly&quot;');

  // The file outranks what the browser remembers of a saved mark.
  write('overrides.csv', read('overrides.csv').replace('2.5', '3'));
  await gradeAndOpen();
  expect(await findPoints(page, 'ada').inputValue()).toBe('3');
});

test('the grading page saves marks directly to overrides.csv, keeping edits made to the file in the meantime', async () => {
  const { page, read, write, gradeAndOpen, allowWriting } = await setUp({});
  await allowWriting();
  await gradeAndOpen();
  await enterMark(page, 'ada', '1');
  await save(page);
  write('overrides.csv', `${read('overrides.csv').replace('#W.2,1', '#W.2,2')}bob,hw,,,3,,\n`);
  await enterMark(page, 'bob', '4');
  await save(page);
  expect(read('overrides.csv')).toMatch(
    /^\ufeffstudent,.*\nada,hw,#W\.2,2,,,,a\w+\nbob,hw,#W\.2,4,,,,a\w+\nbob,hw,,,3,,,\n$/,
  );
});

test('the grading page never rewrites an overrides file that is not Unicode', async () => {
  const { page, locate, gradeAndOpen, allowWriting } = await setUp({});
  await allowWriting();
  await gradeAndOpen();
  const polish = Buffer.from('student;comment\r\nbob;B\xb3\xb9d\r\n', 'latin1');
  writeFileSync(locate('overrides.csv'), polish);
  await enterMark(page, 'ada', '1');
  await page.getByText('Save to overrides.csv').click();
  await page.getByText(/^Nothing was saved\. overrides\.csv, line 2: .*"CSV UTF-8"/).waitFor();
  expect(readFileSync(locate('overrides.csv'))).toEqual(polish);
  expect(await page.locator('nav').textContent()).toContain('1 not saved');
});

test.each(['downloads', 'saves'])(
  "a second marker who %s keeps the first one's corrected marks",
  async (how) => {
    const { page, folder, read, write, gradeAndOpen, allowWriting } = await setUp({
      'overrides.csv': 'student,assignment,points\nada,W.2,1\nbob,W.2,1\n',
    });
    await allowWriting();
    await gradeAndOpen();
    for (const student of ['ada', 'bob']) write(`submitted/${student}/hw.ipynb`, essay('Corrected.'));
    await gradeAndOpen();
    await enterMark(page, 'ada', '2');
    await downloadMarks(page, folder);

    // The second marker has the same page in another browser.
    await page.evaluate('localStorage.clear()');
    await page.reload();
    await enterMark(page, 'bob', '3');
    if (how === 'downloads') await downloadMarks(page, folder);
    else {
      await page.getByText('Save to overrides.csv').click();
      await page.getByText('Saved overrides.csv').waitFor();
    }
    await gradeAndOpen();
    expect(read('results/totals.csv')).toContain('\nada,2,2\nbob,3,3\n');
  },
);

test('a page that stays open corrects and clears its downloaded marks, and undoes no later edit', async () => {
  const { page, folder, locate, read, write, grade, gradeAndOpen } = await setUp({
    'submitted/eve/hw.ipynb': essay('Hence.'),
  });
  const readTotals = () => read('results/totals.csv').match(/^\w+,[-\d.]+/gm);
  await gradeAndOpen();
  for (const student of ['ada', 'bob', 'eve']) await enterMark(page, student, '1');
  const first = readFileSync(await downloadMarks(page, folder));
  await grade();
  expect(readTotals()).toEqual(['ada,1', 'bob,1', 'eve,1']);

  write('overrides.csv', read('overrides.csv').replace('eve,hw,#W.2,1', 'eve,hw,#W.2,'));
  await enterMark(page, 'ada', '3');
  await enterMark(page, 'bob', '');
  await downloadMarks(page, folder);
  await grade();
  expect(readTotals()).toEqual(['ada,3', 'bob,-', 'eve,-']);

  writeFileSync(locate('first (1).marks'), first);
  await gradeAndOpen();
  expect(readTotals()).toEqual(['ada,3', 'bob,-', 'eve,-']);
  expect(await findPoints(page, 'eve').inputValue()).toBe('');
  await page.getByText('Download new marks').click();
  expect(await page.getByRole('status').textContent()).toBe('There are no new marks to download.');
});

test('a download that never reached the grader shows as not saved, and can be repeated', async () => {
  const { page, folder, locate, read, gradeAndOpen } = await setUp({});
  await gradeAndOpen();
  await enterMark(page, 'ada', '1');
  await downloadMarks(page, locate('Downloads'));
  await gradeAndOpen();
  expect(await page.locator('nav').textContent()).toContain('1 not saved');
  await downloadMarks(page, folder);
  await gradeAndOpen();
  expect(read('results/totals.csv')).toContain('\nada,1,1,\n');
});

test('a figure that is corrected elsewhere in the notebook empties the saved mark, until the teacher keeps it', async () => {
  const draw = (colour: string): string =>
    notebook([plot(colour), text('**W.2 (4 points).** Why?'), text('**Answer W.2.**\n\nIt rises.')]);
  const { page, folder, read, write, gradeAndOpen } = await setUp({ 'submitted/ada/hw.ipynb': draw('red') });
  await gradeAndOpen();
  await enterMark(page, 'ada', '1', 'Wrong outcome.');
  await downloadMarks(page, folder);
  write('submitted/ada/hw.ipynb', draw('blue'));
  await gradeAndOpen();
  expect(await findPoints(page, 'ada').inputValue()).toBe('');
  expect(read('results/students/ada.html')).not.toContain('Wrong outcome.');
  await page.getByText('Keep this mark').click();
  await downloadMarks(page, folder);
  await gradeAndOpen();
  expect(read('results/totals.csv')).toContain('\nada,1,1,\n');
});

test('a late correction needs a choice of version, shows its worth beside the earlier mark, and holds back no other mark', async () => {
  const { page, folder, locate, read, write, gradeAndOpen, allowWriting } = await setUp({
    'course.json': LATE_COURSE,
    'submitted/eve/hw.ipynb': essay('Hence.'),
    'submitted/zoe/hw.ipynb': essay('Thus.'),
  });
  await allowWriting();
  const findMenu = (student: string) => findCard(page, student).getByLabel('The points are for');
  const readWorth = (student: string) => findCard(page, student).locator('.worth').textContent();
  const readMessage = () => page.getByRole('status').textContent();
  const isFocused = (field: Locator) => field.evaluate((element) => element.matches(':focus'));
  const readTotals = () => read('results/totals.csv').match(/^\w+,[-\d.]+/gm);
  await gradeAndOpen();
  await enterMark(page, 'ada', '1');
  for (const student of ['bob', 'eve', 'zoe']) await enterMark(page, student, '2.5');
  await downloadMarks(page, folder);
  await gradeAndOpen();

  // Eve's correction replaces the file that was marked.
  for (const folder of ['ada/later', 'bob/later', 'eve', 'zoe/later']) {
    write(`submitted/${folder}/hw.ipynb`, essay('Corrected.'));
    write(`submitted/${folder}/timestamp.txt`, THREE_DAYS_LATE);
  }
  await gradeAndOpen();
  expect(await findMenu('ada').inputValue()).toBe('');
  expect(await readWorth('ada')).toBe('The earlier mark is worth 1.');
  await findPoints(page, 'ada').fill('3');
  await page.keyboard.press('Enter');
  expect(await isFocused(findMenu('ada'))).toBe(true);
  expect(await findCard(page, 'ada').getByRole('alert').textContent()).toContain('Choose the version');
  await findPoints(page, 'ada').press('Control+s');
  expect(await readMessage()).toMatch(/^Nothing was saved.* for ada\.$/);

  await findCard(page, 'bob').getByRole('button', { name: '3' }).click();
  await findMenu('bob').selectOption('3 days late: bob/later/hw.ipynb');
  const loss =
    "Your points are worth 2.1 after the late penalty. The earlier mark is worth 2.5. This would lower the student's grade from 2.5 to 2.1.";
  expect(await readWorth('bob')).toBe(loss);
  await findCard(page, 'bob').getByText('Keep this mark').click();
  expect(await readWorth('bob')).toBe(
    'Your points are worth 2.5, with no late penalty. The earlier mark is worth 2.5.',
  );
  await findPoints(page, 'eve').fill('3');
  expect(await readWorth('eve')).toBe(loss);
  await findCard(page, 'zoe').locator('textarea').fill('See me.');
  expect(await readWorth('zoe')).toContain('Saving without points removes the earlier mark');
  await page.getByText('Save to overrides.csv').click();
  await page.getByText('Saved overrides.csv').waitFor();
  expect(await readMessage()).toMatch(/^1 mark was left out: .* for ada,/);
  const written = read('overrides.csv');
  await page.reload();
  await findCard(page, 'zoe').locator('textarea').fill('See me.');
  await downloadMarks(page, folder);
  await gradeAndOpen();
  expect(read('overrides.csv')).toBe(written);
  expect(readTotals()).toEqual(['ada,-', 'bob,2.5', 'eve,2.1', 'zoe,-']);
  expect(read('results/students/zoe.html')).toContain('See me.');
  expect([await findPoints(page, 'ada').inputValue(), await findMenu('ada').inputValue()]).toEqual(['3', '']);
  await findMenu('ada').selectOption('3 days late: ada/later/hw.ipynb');
  await findMenu('ada').press('Enter');
  expect(await isFocused(findPoints(page, 'ada'))).toBe(true);
  await page.reload();
  expect(await readWorth('ada')).toBe(
    'Your points are worth 2.1 after the late penalty. The earlier mark is worth 1.',
  );
  // The comment has replaced Zoe's mark, but the grade that she had is remembered.
  await findPoints(page, 'zoe').fill('2');
  await findMenu('zoe').selectOption('On time: zoe/hw.ipynb');
  expect(await readWorth('zoe')).toContain("would lower the student's grade from 2.5 to 2.");
  await downloadMarks(page, folder);
  await gradeAndOpen();
  expect(readTotals()).toEqual(['ada,2.1', 'bob,2.5', 'eve,2.1', 'zoe,2']);
  expect(await page.locator('nav').textContent()).not.toContain('not saved');
  expect(await findCard(page, 'ada').locator('option:checked').textContent()).toMatch(/^3 days late/);
  await openPage(page, locate('results/students/ada.html'));
  expect(await page.locator('.file').allTextContents()).toEqual([
    'Counted: ada/later/hw.ipynb (3 days late)',
    'Not counted: ada/hw.ipynb',
  ]);
});

test('a mark that was saved before the deadline was set chooses no version', async () => {
  const { page, folder, read, write, gradeAndOpen } = await setUp({
    'submitted/ada/later/hw.ipynb': essay('Finished.'),
    'submitted/ada/later/timestamp.txt': THREE_DAYS_LATE,
  });
  await gradeAndOpen();
  await enterMark(page, 'ada', '4');
  await downloadMarks(page, folder);
  write('course.json', LATE_COURSE);
  await gradeAndOpen();
  expect(read('results/totals.csv')).toContain('\nada,4,');
  expect(await findCard(page, 'ada').locator('select').inputValue()).toBe('');
});

test('a draft of 1.8.0 keeps its points, but not the version that its page chose by default', async () => {
  const { page, gradeAndOpen } = await setUp({
    'course.json': LATE_COURSE,
    'submitted/ada/later/hw.ipynb': essay('Finished.'),
    'submitted/ada/later/timestamp.txt': THREE_DAYS_LATE,
  });
  await gradeAndOpen();
  const menu = findCard(page, 'ada').locator('select');
  await enterMark(page, 'ada', '4');
  await menu.selectOption('On time: ada/hw.ipynb');
  await page.evaluate(`for (const [key, draft] of Object.entries(localStorage))
    localStorage.setItem(key, JSON.stringify({ ...JSON.parse(draft), isChosen: undefined }))`);
  await page.reload();
  expect([await findPoints(page, 'ada').inputValue(), await menu.inputValue()]).toEqual(['4', '']);
  expect(await page.locator('nav').textContent()).toContain('0 of 2 marked');
});

test('a draft of 2.0.0 is downloaded, and replaces the mark that its card had', async () => {
  const { page, folder, read, gradeAndOpen } = await setUp({
    'overrides.csv': 'student,assignment,points\nada,W.2,1\n',
  });
  await gradeAndOpen();
  await findPoints(page, 'ada').evaluate((input) => input.closest('details')?.setAttribute('open', ''));
  await enterMark(page, 'ada', '4');
  await page.evaluate(`for (const [key, draft] of Object.entries(localStorage))
    localStorage.setItem(key, JSON.stringify({ ...JSON.parse(draft), id: undefined, replaces: undefined }))`);
  await page.reload();
  await downloadMarks(page, folder);
  await gradeAndOpen();
  expect(read('results/totals.csv')).toContain('\nada,4,4,\n');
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

test("the table has each student's total, and leads by keyboard to wrong code, which can get partial credit", async () => {
  const broken =
    'const mine = role({\n  start: (me: object) => {\n    send(1, { type: 1 ;\n  },\n});\ncheck.allRecorded(mine);';
  const write = (code: string, answer: string): string =>
    notebook([
      text('**1.2 (2 points).** Record.'),
      code,
      text('**W.2 (4 points).** Why?'),
      text(`**Answer W.2.**\n\n${answer}`),
    ]);
  const { page, folder, locate, gradeAndOpen } = await setUp({
    'course.json': LATE_COURSE,
    'source/hw/hw.ipynb': write('check.allRecorded(todo());', ''),
    'submitted/ada/hw.ipynb': write('check.allRecorded(todo());', 'Because.'),
    'submitted/bob/hw.ipynb': write(broken, ''),
    'submitted/bob/timestamp.txt': THREE_DAYS_LATE,
  });
  const readRow = (student: string) =>
    page.locator('.class-table tr', { hasText: student }).locator('td').allTextContents();
  await gradeAndOpen();
  expect([await readRow('ada'), await readRow('bob')]).toEqual([
    ['open', 'open', '', 'your mark for W.2'],
    ['0', '0', '3', ''],
  ]);
  await page.locator('.class-table a').first().focus();
  for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
  expect(await findCard(page, 'ada').isVisible()).toBe(false);
  expect(await findCard(page, 'bob').textContent()).toContain('type: 1 ;');
  await enterMark(page, 'bob', '1');
  await page.getByText('Show all students').click();
  expect(await findCard(page, 'ada').isVisible()).toBe(true);
  await downloadMarks(page, folder);
  await gradeAndOpen();
  expect(await readRow('bob')).toEqual(['0.7', '0.7', '3', '']);

  await openPage(page, locate('results/students/bob.html'));
  expect(await page.locator('body').textContent()).toMatch(/Record\..*in line 3\./s);
  expect(await page.locator('.numbered > span').nth(2).textContent()).toContain('type: 1 ;');
  expect(await page.locator('.subtotal').textContent()).toMatch(
    /^0\.7 of 6 points\. .*2020-02-01 12:00.*10%/,
  );
});

test('the status does not say that all is marked while a total is open', async () => {
  const { page, write, gradeAndOpen } = await setUp({
    'course.json': '{ "due": { "hw": "2020-02-01 12:00 UTC" }, "late": { "lostPerDay": 0.1 } }',
    'overrides.csv': 'student,assignment,points\nada,W.2,1\nbob,W.2,1\n',
  });
  await gradeAndOpen();
  expect(await page.locator('nav strong').textContent()).toBe('Open totals: 2');
  write('course.json', LATE_COURSE);
  await gradeAndOpen();
  expect(await page.locator('nav strong').textContent()).toBe('All marked');
});

test("saving refuses another course's file, and restores marks that went into a copy", async () => {
  const { page, folder, read, write, gradeAndOpen, allowWriting } = await setUp({});
  await allowWriting();
  await gradeAndOpen();
  const own = read('overrides.csv');
  await enterMark(page, 'ada', '1');
  for (const row of ['ada,other,#A.1,', 'kim,hw,#W.2,']) {
    const other = `student,notebook,assignment,points\n${row}\n`;
    write('overrides.csv', other);
    await save(page, /^Nothing was saved. That is not this course's/);
    expect(read('overrides.csv')).toBe(other);
    await enterMark(page, 'ada', '1');
  }
  for (const _ of ['the copy', 'the course']) {
    write('overrides.csv', own);
    await save(page);
    await expect.poll(() => read('overrides.csv')).toContain('ada,hw,#W.2,1');
  }
  write('overrides.csv', read('overrides.csv').replace('#W.2,1', '#W.2,2'));
  await enterMark(page, 'bob', '3');
  await save(page);
  expect(await findPoints(page, 'ada').inputValue()).toBe('2');

  write('overrides.csv', own);
  await downloadMarks(page, folder);
  await gradeAndOpen();
  expect(read('results/totals.csv')).toContain('\nbob,3,3');
});

test('an earlier tab keeps showing its marks, and takes no more, once a later page is open', async () => {
  const { page, locate, grade, gradeAndOpen, allowWriting } = await setUp({});
  await allowWriting();
  await gradeAndOpen();
  await enterMark(page, 'ada', '1');
  await save(page);
  await grade();
  await openPage(await page.context().newPage(), locate('results/class.html'));
  await page.getByText('The class has been graded again').waitFor();
  expect([await findPoints(page, 'ada').inputValue(), await findPoints(page, 'ada').isDisabled()]).toEqual([
    '1',
    true,
  ]);
});

test("unsaved marks of 3.0.0 are taken over, and outlast a new name of the course's folder", async () => {
  const { page, folder, locate, gradeAndOpen } = await setUp({});
  await gradeAndOpen();
  await enterMark(page, 'ada', '1');
  await page.evaluate(`for (const [key, draft] of Object.entries(localStorage)) {
    localStorage.removeItem(key);
    localStorage.setItem(key.replace(/ \\S+/, () => ${JSON.stringify(` ${locate('overrides.csv')}`)}), draft);
  }`);
  await page.reload();
  const renamed = join(folderWith({}), 'renamed');
  renameSync(folder, renamed);
  await called(['grade', '.', '--workers', '1'], renamed);
  await openPage(page, join(renamed, 'results/class.html'));
  expect(await findPoints(page, 'ada').inputValue()).toBe('1');
});

test("a draft shows another marker's saved mark, and is saved only after a choice", async () => {
  const { page, read, write, gradeAndOpen, allowWriting } = await setUp({});
  await allowWriting();
  await gradeAndOpen();
  for (const student of ['ada', 'bob']) await enterMark(page, student, '1');
  write('overrides.csv', read('overrides.csv').replaceAll('#W.2,', '#W.2,3'));
  await gradeAndOpen();
  await save(page, /^Nothing was saved.*two marks for ada/);
  expect(await findCard(page, 'ada').locator('.conflict').textContent()).toContain('yours: 3');
  await findCard(page, 'ada').getByText('Keep mine').click();
  await findCard(page, 'bob').getByText('Use that mark').click();
  await save(page);
  await gradeAndOpen();
  expect(read('results/totals.csv')).toContain('\nada,1,1\nbob,3,3\n');
});
