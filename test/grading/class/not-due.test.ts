import { describe, expect, test } from 'vitest';
import { renderStudentPage } from '../../../src/grading/feedback/student-page.js';
import {
  formatCanvasCsv,
  formatGradesCsv,
  formatGradesJson,
} from '../../../src/grading/gradebook/gradebook-csv.js';
import { createCourse, DUE, generals, grade, HEADER, paxos, regrade, solved, wrong } from './grade-class.js';
import { notebook } from './support.js';

const untouched = notebook(['check.isQuorum(f); // not started']);
const DEADLINES = {
  'course.json': '{"timeZone":"UTC","due":{"generals":"2020-02-01","paxos":"2999-01-01"}}',
};
const CLASS = { 'ida/a.ipynb': solved, 'ole/a.ipynb': generals };

test.each([
  ['is due later', DEADLINES],
  ['has no deadline', {}],
])('a notebook that no student has started and that %s is omitted from every total', async (_, settings) => {
  const gradebook = await grade({ ...CLASS, 'ole/b.ipynb': untouched }, settings);
  expect(gradebook.totals).toEqual(['ida,5,5', 'ole,2,2']);
  expect(formatCanvasCsv(gradebook)).not.toContain('paxos');
  expect(formatGradesCsv(gradebook.grades).match(/paxos,6\.1,,2,/g)).toHaveLength(2);
  expect(JSON.parse(formatGradesJson(gradebook.grades))[2]).toMatchObject({ points: null, notDue: true });
  const page = renderStudentPage('ida', gradebook);
  expect(page).toContain('5 of 5 points.');
  expect(page).toContain('Not due yet');
  expect(gradebook.warningText).toContain('left out of the totals');
});

test('a notebook that no student has started gets zero points once its deadline has passed', async () => {
  const settings = { 'course.json': '{"due":{"paxos":"2020-01-01 UTC"}}' };
  expect((await grade({ ...CLASS, 'ole/b.ipynb': untouched }, settings)).totals).toEqual([
    'ida,5,0,5',
    'ole,2,0,2',
  ]);
});

test('before the deadline, a correct submission gets its points, and no other student gets a zero', async () => {
  const early = { ...CLASS, 'ida/b.ipynb': paxos, 'zoe/b.ipynb': notebook(['check.isQuorum(f);']) };
  const { totals, warningText } = await grade(early, DEADLINES);
  expect(totals).toEqual(['ida,5,2,7', 'ole,2,-,-', 'zoe,0,-,-']);
  expect(warningText).toContain('paxos is not due yet for ole and zoe');
});

test.each(['generals,,,2999-01-01', ',,,1000'])(
  'a student with the deadline extension "%s" gets a pending grade instead of zero',
  async (row) => {
    const yesterday = new Date(Date.now() - 86_400_000).toISOString();
    const gradebook = await grade(
      { 'ida/a.ipynb': wrong, 'ole/a.ipynb': wrong },
      {
        'course.json': JSON.stringify({ due: { generals: yesterday } }),
        'roster.csv': 'Name\nida\nole\nzoe\nmax\n',
        'overrides.csv': `${HEADER}ole,${row}\nzoe,${row}\n`,
      },
    );
    expect(gradebook.totals).toEqual(['ida,0,0', 'ole,-,-', 'zoe,-,-', 'max,0,0']);
    expect(renderStudentPage('zoe', gradebook)).not.toMatch(/\b0 of/);
  },
);

test('only the notebooks named in the `notebooks` option are graded and exported', async () => {
  const submitted = { ...CLASS, 'ida/b.ipynb': paxos };
  const overrides = { 'overrides.csv': `${HEADER}ole,paxos,6.1,1\n` };
  const { totals, grades, files } = await grade(submitted, overrides, { notebooks: ['Generals.ipynb'] });
  expect(totals).toEqual(['ida,5,5', 'ole,2,2']);
  expect(grades.filter((one) => one.notebook !== 'generals')).toEqual([]);
  expect(files.find(({ path }) => path === 'ida/b.ipynb')?.status).toBe('ignored');
  await expect(grade(submitted, {}, { notebooks: ['raft'] })).rejects.toThrow(
    'The notebooks are generals and paxos.',
  );
});

test.each([
  ['is due later', DEADLINES, 'hw.pdf'],
  ['has no deadline', {}, 'hw.pdf'],
  ['has no deadline', {}, 'hw.ipynb'],
])(
  'a notebook that no student has started and that %s is omitted from the totals, even if someone submits an unreadable file',
  async (_, settings, name) => {
    const { totals } = await grade({ ...CLASS, 'ole/b.ipynb': untouched, [`pat/${name}`]: '%PDF' }, settings);
    expect(totals).toEqual(['ida,5,5,', 'ole,2,2,', 'pat,-,-,#4.1 #4.2']);
  },
);

describe('if one student works ahead on a notebook without a deadline', () => {
  const AHEAD = { ...CLASS, 'ida/b.ipynb': paxos, 'ole/b.ipynb': untouched, 'zoe/a.ipynb': wrong };

  test('those who have not started it get no 0', async () => {
    const { totals, warnings } = await grade(AHEAD);
    expect(totals).toEqual(['ida,5,2,7', 'ole,2,-,-', 'zoe,0,-,-']);
    expect(warnings).toEqual([expect.stringMatching(/started by ole and zoe.* --notebook paxos /)]);
  });

  test('naming it gives them 0, also in later runs', async () => {
    const course = createCourse(AHEAD);
    expect((await regrade(course, {}, { notebooks: ['paxos'] })).totals).toEqual([
      'ida,2,2',
      'ole,0,0',
      'zoe,0,0',
    ]);
    const { totals, warnings } = await regrade(course);
    expect({ totals, warnings }).toEqual({ totals: ['ida,5,2,7', 'ole,2,0,2', 'zoe,0,0,0'], warnings: [] });
  });
});

test.each([
  ['paxos.pdf', 'ole,2,-,-,#6.1'],
  ['generals.pdf', 'ole,2,0,2'],
])(
  "a notebook that a student has not started gets zero only if the student's file %s cannot contain the answers",
  async (name, total) => {
    const files = { ...CLASS, 'ida/b.ipynb': paxos, 'ole/b.ipynb': untouched, [`ole/${name}`]: '%PDF' };
    expect((await grade(files, DUE)).totals[1]).toBe(total);
  },
);
