/* Uploads with the same name that may be from one student or two. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createCourse, DUE, generals, grade, HEADER, moodle, paxos, regrade, solved } from './grade-class.js';

const SETTINGS = {
  timeZone: 'UTC',
  due: { generals: '2021-02-01', paxos: '2021-02-08' },
  late: { lostPerDay: 0.1 },
};
const WORKSHEET = `Identifier,Full name,Status,Grade,Maximum Grade,Last modified (submission),Last modified (grade)
Participant 11,ada,Submitted for grading,,5.00,"Monday, 1 February 2021, 9:00 AM",-
Participant 12,eve,Submitted for grading,,5.00,"Monday, 1 February 2021, 9:00 AM",-
`;
const [ADA, EVE] = [moodle('ada', 11), moodle('eve', 12)];

test('a second upload with the same name opens the grades that it may change, until the worksheet is listed', async () => {
  const course = createCourse(
    {
      [`week 1/${ADA}/a.ipynb`]: solved,
      [`week 1/${ADA}/b.ipynb`]: paxos,
      [`week 1/${EVE}/a.ipynb`]: solved,
    },
    {
      'course.json': JSON.stringify(SETTINGS),
      'week-1.csv': WORKSHEET,
      'overrides.csv': `${HEADER}eve,generals,4.1,2\n`,
    },
  );
  const first = await regrade(course, {}, { notebooks: ['generals'], students: join(course, 'week-1.csv') });
  expect(first.totals).toEqual(['ada,5,5', 'eve,5,5']);

  const { totals, changes, warningText } = await regrade(course, {
    'submitted/ada/b.ipynb': paxos,
    'submitted/ada/timestamp.txt': '2021-02-07 12:00',
    'submitted/eve/a.ipynb': solved,
    'submitted/eve/b.ipynb': paxos,
    'submitted/eve/timestamp.txt': '2021-02-07 12:00',
  });
  expect(totals.toSorted()).toEqual(['ada,-,-,-', `${ADA},5,-,-`, 'eve,-,2,-', `${EVE},-,-,-`]);
  expect(changes.map(({ student, after }) => `${student} ${after}`)).toEqual([
    ...['ada open', 'ada open'],
    ...['eve open', 'eve open'],
  ]);
  for (const { cause } of changes) expect(cause).toContain('Another upload with a similar name');

  const setting = /"students": \[.*?\]/.exec(warningText)?.[0];
  const settled = await regrade(course, {
    'course.json': JSON.stringify({ ...SETTINGS, ...JSON.parse(`{${setting}}`) }),
  });
  expect(settled.totals).toEqual(['ada,5,2,7', 'eve,5,2,7']);
});

test('a final 0 opens when an upload arrives that may have the missing work', async () => {
  const course = createCourse({ 'ada/a.ipynb': solved, 'bob/b.ipynb': paxos }, DUE);
  expect((await regrade(course)).totals[0]).toBe('ada,5,0,5');
  const { totals } = await regrade(course, {
    [`submitted/${ADA}/a.ipynb`]: solved,
    [`submitted/${ADA}/b.ipynb`]: paxos,
  });
  expect(totals).toContain('ada,-,-,-');
});

test('the final grades that an earlier release gave to both uploads stay', async () => {
  const course = createCourse({ 'ada/a.ipynb': generals, [`${ADA}/a.ipynb`]: solved }, DUE);
  const out = join(course, 'grades.csv');
  const rows = ['ada,generals,4.1,2', 'ada,generals,4.2,0', `${ADA},generals,4.1,2`, `${ADA},generals,4.2,3`];
  writeFileSync(out, ['student,notebook,assignment,points', ...rows].join('\n'));
  for (const _ of ['first run', 'second run']) {
    const { totals, changes, kept } = await regrade(course, {}, { out });
    expect({ totals, changes }).toEqual({ totals: ['ada,2,2', `${ADA},5,5`], changes: [] });
    expect(kept.map(({ cause }) => cause)).toEqual(rows.map(() => expect.stringContaining('Another upload')));
  }
});

test('namesakes in one download get their grades', async () => {
  const other = moodle('ada', 13);
  const { totals } = await grade({
    [`week 1/${ADA}/a.ipynb`]: solved,
    [`week 1/${other}/a.ipynb`]: generals,
  });
  expect(totals).toEqual([`${ADA},5,5`, `${other},2,2`]);
});

test('an upload that matches several students of the roster opens their grades for its notebook', async () => {
  const { totals } = await grade(
    { 'a@x.org/a.ipynb': generals, 'a@x.org/b.ipynb': paxos, 'Wei Chen/a.ipynb': solved },
    { ...DUE, 'roster.csv': 'Name,Email\nWei Chen,a@x.org\nWei Chen,b@x.org\n' },
  );
  expect(totals).toContain('Wei Chen (a@x.org),a@x.org,-,2,-');
});

test('an answer that is no longer among the files is not announced as changed', async () => {
  const course = createCourse({ 'ada/a.ipynb': solved }, DUE);
  await regrade(course);
  const { changes } = await regrade(course, { 'submitted/ada/a.ipynb': generals });
  expect(changes.map(({ cause }) => cause)).toEqual([
    "The answer that was in ada/a.ipynb is not in this student's files now.",
  ]);
});
