/* Students and notebooks have the same names in every week, and wherever the teacher types them. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { formatCanvasCsv } from '../../../src/grading/gradebook/gradebook-csv.js';
import {
  createCourse,
  DUE,
  flagged,
  generals,
  grade,
  HEADER,
  moodle,
  paxos,
  regrade,
  solved,
} from './grade-class.js';
import { notebook } from './support.js';

const WITH_ROSTER = { 'course.json': '{"students":"class.csv"}' };
const REVERSED = 'First name,Last name,Email\nWei,Li,a@x.org\nLi,Wei,b@x.org\n';

test("a student has the roster's name whatever the uploads are called, and keeps marks under any of them", async () => {
  const course = createCourse(
    { 'hopper/a.ipynb': flagged },
    { 'overrides.csv': `${HEADER}hopper,generals,bothAttack,1\n` },
  );
  expect((await regrade(course)).totals).toEqual(['hopper,1,1']);
  const roster = { ...WITH_ROSTER, 'class.csv': 'First name,Last name,Email\nGrace,Hopper,g@x.org\n' };
  const listed = await regrade(course, roster);
  expect(listed).toMatchObject({ totals: ['Grace Hopper,g@x.org,1,1'], changes: [] });
  expect(formatCanvasCsv(listed)).toContain('Grace Hopper,,,hopper,');
  rmSync(join(course, 'submitted/hopper'), { recursive: true });
  const later = await regrade(course, { [`submitted/${moodle('HOPPER, Grace', 7)}/a.ipynb`]: flagged });
  expect(later).toMatchObject({ totals: ['Grace Hopper,g@x.org,1,1'], changes: [] });
});

test("an upload stays with the student whom an earlier week's worksheet gave it to", async () => {
  const worksheet = `Identifier,Full name,Email address,Status,Grade,Maximum Grade,Last modified (submission),Last modified (grade)
Participant 11,Wei Li,a@x.org,Submitted for grading,,5.00,"Monday, 1 February 2021, 9:00 AM",-
`;
  const course = createCourse(
    { [`${moodle('Wei Li', 11)}/a.ipynb`]: flagged },
    {
      ...WITH_ROSTER,
      'class.csv': REVERSED,
      'w.csv': worksheet,
      'overrides.csv': `${HEADER}Wei Li,generals,bothAttack,1\n`,
    },
  );
  const { totals } = await regrade(course, {}, { students: join(course, 'w.csv'), notebooks: ['generals'] });
  expect(totals).toEqual(['Wei Li,a@x.org,1,1', 'Li Wei,b@x.org,0,0']);
  expect(await regrade(course)).toMatchObject({ totals, changes: [] });
});

test('a name that fits two students is settled by adding it to the right row', async () => {
  const submitted = { 'Li Wei/a.ipynb': solved };
  const open = await grade(submitted, { ...DUE, 'roster.csv': REVERSED });
  expect(open.totals).toEqual(['Li Wei (2),,5,5', 'Wei Li,a@x.org,-,-', 'Li Wei,b@x.org,-,-']);
  const { totals } = await grade(submitted, {
    ...DUE,
    'roster.csv': REVERSED.replace('b@x.org', 'b@x.org,Li Wei'),
  });
  expect(totals).toEqual(['Li Wei,b@x.org,5,5', 'Wei Li,a@x.org,0,0']);
});

test.each([
  ['Wei Li', 'Li Wei', ['Li Wei,-,2,-', 'Wei Li,2,-,-']],
  ['Zoë Müller', 'MULLER, Zoe', ['"MULLER, Zoe",2,2,4']],
  ['Zoë Müller', 'zoe_mueller', ['Zoë Müller,2,2,4']],
])(
  'without a roster, %s and %s share a total only if the order of their names agrees',
  async (one, other, totals) => {
    const results = await grade({ [`${one}/a.ipynb`]: generals, [`${other}/b.ipynb`]: paxos }, DUE);
    expect(results.totals).toEqual(totals);
  },
);

const QUORUM = notebook(['check.isQuorum(f);']);
const NUMBERED = { 'source/paxos/paxos.ipynb': notebook([]), 'source/06-paxos/06-paxos.ipynb': QUORUM };
const configure = (more: object) => ({
  ...NUMBERED,
  'course.json': JSON.stringify({ timeZone: 'UTC', late: { lostPerDay: 0.1 }, ...more }),
});

test.each(['06', '6', '06-Paxos.ipynb'])('a notebook can be called %s wherever it is typed', async (name) => {
  const { totals } = await grade(
    { 'ada/a.ipynb': paxos, 'bob/a.ipynb': paxos },
    {
      ...configure({ due: { [name]: '2021-02-01' }, onTime: [name] }),
      'overrides.csv': `${HEADER}bob,${name},,,,5\n`,
    },
    { notebooks: [name] },
  );
  expect(totals).toEqual(['ada,2,2', 'bob,1,1']);
});

test('two deadlines for one notebook are refused', async () => {
  const settings = configure({ due: { '06': '2021-02-01', '06-paxos': '2021-02-02' } });
  await expect(grade({ 'ada/a.ipynb': paxos }, settings)).rejects.toThrow('two deadlines for 06-paxos');
});
