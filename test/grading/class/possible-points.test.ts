/* Students may have different possible points for one notebook. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { fillWorksheet } from '../../../src/grading/feedback/fill-worksheet.node.js';
import { renderStudentPage } from '../../../src/grading/feedback/student-page.js';
import { renderClassTable } from '../../../src/grading/gradebook/class-table.js';
import { formatCanvasCsv } from '../../../src/grading/gradebook/gradebook-csv.js';
import { createCourse, generals, moodle, regrade } from './grade-class.js';
import { downloadWorksheet } from './moodle-double.js';
import type { Files } from './support.js';

const remove = (course: string, path: string): void =>
  rmSync(join(course, 'submitted', path), { recursive: true });

describe('points that change while some files are gone', () => {
  /** Ada's file is there, and has 4 of 7 points. Bob and Cy keep 2 of 5. */
  async function changePoints() {
    const names = ['ada', 'bob', 'cy'];
    const participants = names.map((name, i) => ({ id: 11 + i, name, submitted: '2021-02-01T15:00Z' }));
    const course = createCourse(
      Object.fromEntries(participants.map(({ name, id }) => [`${moodle(name, id)}/hw.ipynb`, generals])),
      { 'worksheet.csv': downloadWorksheet({ participants, maximum: 5 }) },
    );
    const grade = (files: Files = {}) => regrade(course, files, { students: join(course, 'worksheet.csv') });
    await grade();
    for (const { name, id } of participants.slice(1)) remove(course, moodle(name, id));
    await grade({ 'course.json': '{ "points": { "4.1": 4 } }' });
    return { course, grade };
  }

  test("give Canvas and Moodle the share on each student's page", async () => {
    const results = await (await changePoints()).grade();
    expect(renderStudentPage('ada', results)).toContain('4 of 7 points');
    expect(formatCanvasCsv(results)).toMatch(/^Points Possible,+5\nbob,.*,2\ncy,.*,2\nada,.*,2\.86\n/m);
    const warnings: string[] = [];
    expect(fillWorksheet(results, (warning) => warnings.push(warning)).text).toMatch(/ada.*,2\.86,/);
    expect(warnings).toEqual([expect.stringMatching(/^The 7 points .* maximum of 5 in .* for ada\.$/)]);
  });

  test("show each student's own maximum in the class table", async () => {
    const table = renderClassTable(await (await changePoints()).grade(), () => undefined);
    expect(table).toMatch(/>ada<.*>4<small>of 7<.*>4<small>of 7</);
    expect(table).toMatch(/>bob<.*>2<small>of 5<.*>2<small>of 5</);
    expect(table).not.toMatch(/<thead>.*of \d/);
  });

  test('are reported in each run, until the files are back', async () => {
    const { course, grade } = await changePoints();
    expect((await grade()).warningText).toMatch(/now has 7 .*: bob \(5\); cy \(5\)\. .*put the files back/);
    remove(course, moodle('ada', 11));
    const files = [moodle('bob', 12), moodle('cy', 13)].map((one) => [`submitted/${one}/hw.ipynb`, generals]);
    await grade(Object.fromEntries(files));
    expect((await grade()).warningText).not.toContain('possible points');
    expect((await grade({ 'course.json': '{}' })).warningText).toMatch(/now has 5 .*: ada \(7\)\./);
  });
});
