/* The three rules of docs/grading.md, on generated classes that are graded, marked, changed and graded again. */
// @module-tag long
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { append, createCopy, createEssayCourse, MISPLACEMENTS, reword, solve } from './essay-course.js';

/** Moodle's time of a submission, that of a resubmission on the same day, and the share of the points that they leave. */
const TIMES = [
  { text: 'Monday, 1 February 2021, 11:30 PM', later: 'Monday, 1 February 2021, 11:45 PM', share: 1 },
  { text: 'Dienstag, 2. Februar 2021, 09:30', later: 'Dienstag, 2. Februar 2021, 09:45', share: 0.5 },
  { text: '01/02/21, 09:30', later: '01/02/21, 09:45', share: undefined },
];
const PLACES = { ...MISPLACEMENTS, 'in its cell': (answer: string) => append('answer-3', answer) };

const submission = fc.record({
  isSolved: fc.boolean(),
  place: fc.option(fc.constantFrom(...Object.entries(PLACES)), { freq: 2 }),
  extra: fc.option(fc.constantFrom('answers.pdf', 'hw.pdf', 'photo.jpg', 'notes.txt'), { freq: 2 }),
  time: fc.constantFrom(...TIMES),
});
const plans = fc.record({
  uploads: fc.array(fc.record({ first: submission, second: fc.option(submission, { freq: 2 }) }), {
    minLength: 3,
    maxLength: 5,
  }),
  hasGroups: fc.boolean(),
  /** Whether `--students` names a class list, besides the worksheet in course.json. */
  hasClassList: fc.boolean(),
  isReworded: fc.boolean(),
  /** The points of the checked assignment in the last run. */
  newPoints: fc.constantFrom(4, 6),
});
type Plan = typeof plans extends fc.Arbitrary<infer Value> ? Value : never;

type Work = Plan['uploads'][number]['first'];

const hasSameNotebook = (first: Work, second: Work): boolean =>
  first.isSolved === second.isSolved && first.place === null && second.place === null;

/** A resubmission comes after the first upload, and a notebook that has not changed keeps a time that was understood. */
function resubmit(first: Work, second: Work): Work {
  const { later, share } = first.time.share === 0.5 && second.time.share === 1 ? first.time : second.time;
  const isUnchanged = hasSameNotebook(first, second);
  return { ...second, time: { text: later, later, share: (isUnchanged && first.time.share) || share } };
}

const NAMES = ['Able', 'Baker', 'Cole', 'Dunn', 'Eads'];

/** Grades a class three times: as handed in, with 3 points for each answer to E.3, and after the changes. */
async function runCourse({ uploads, hasGroups, hasClassList, isReworded, newPoints }: Plan) {
  const { folder, write, grade } = createEssayCourse({});
  const runs = [];
  for (const stage of ['handed in', 'marked', 'changed']) {
    rmSync(join(folder, 'submitted'), { recursive: true, force: true });
    const possible = stage === 'changed' ? newPoints : 4;
    const students = uploads.flatMap(({ first, second }, i) => {
      const isResubmitted = stage === 'changed' && second !== null;
      const work = isResubmitted ? resubmit(first, second) : first;
      const owner = `${hasGroups ? 'Team' : 'Ann'} ${NAMES[i]}`;
      const answer = `The ${isResubmitted ? 'second' : 'first'} thoughts of ${owner}.`;
      const upload = `${owner}_${(hasGroups ? 1 : 100) + i}_assignsubmission_file`;
      const edits = [...(work.isSolved ? [solve] : []), ...(work.place ? [work.place[1](answer)] : [])];
      write(`submitted/${upload}/hw.ipynb`, createCopy(...edits));
      if (work.extra) write(`submitted/${upload}/${work.extra}`, answer);
      // A removed file counts until a new version of its notebook arrives.
      const removed = hasSameNotebook(first, work) ? first.extra : null;
      const handedIn = new Set(['hw.ipynb', removed, work.extra].filter((file) => file !== null));
      const hasMark = stage !== 'handed in' && (first.place ?? first.extra) !== null;
      return (hasGroups ? ['Ann', 'Bo'] : ['Ann']).map((given, member) => ({
        ...{ ...work, owner, answer, upload, handedIn, hasMark, isResubmitted },
        name: `${given} ${NAMES[i]}`,
        id: 100 * (member + 1) + i,
      }));
    });
    const writeTable = (path: string, header: string, rows: string[]): void =>
      write(path, [header, ...new Set(rows)].join('\n'));
    writeTable(
      'worksheet.csv',
      `Identifier,Full name,Email address,Status,${hasGroups ? 'Group,' : ''}Grade,Maximum Grade,Grade can be changed,Last modified (submission),Last modified (grade)`,
      students.map(
        ({ id, name, owner, time }) =>
          `Participant ${id},${name},s${id}@x.org,Submitted for grading,${hasGroups ? `${owner},` : ''},12.00,Yes,"${time.text}",-`,
      ),
    );
    writeTable(
      'class.csv',
      'Full name,Email address',
      students.map(({ id, name }) => `${name},s${id}@x.org`),
    );
    writeTable(
      'overrides.csv',
      'student,assignment,points',
      students.flatMap(({ owner, hasMark }) => (hasMark ? `${owner},E.3,3` : [])),
    );
    const deadline = { timeZone: 'UTC', due: { hw: '2021-02-01 23:59' }, late: { lostPerDay: 0.5 } };
    write(
      'course.json',
      JSON.stringify({ ...deadline, students: 'worksheet.csv', points: { 'E.1': possible } }),
    );
    if (stage === 'changed' && isReworded) write('source/hw/hw.ipynb', createCopy(reword));
    const results = await grade(hasClassList ? { students: join(folder, 'class.csv') } : {});
    const getPoints = (name: string, id: string) =>
      results.points[results.grades.findIndex((one) => one.student === name && one.id === id)];
    runs.push({ ...results, students, possible, getPoints });
  }
  return runs;
}

const PLANS = fc.sample(plans, {
  seed: 7,
  numRuns: Number(process.env.CLASSES ?? chooseByTier({ ci: 4, release: 12 })),
});

test('the generated classes have the cases that the rules are about', () => {
  const meet = requireCases(
    'misplaced work',
    'a file',
    'a blank',
    'a new version',
    'late',
    'no time',
    'new points',
    'groups',
  );
  for (const { uploads, newPoints, hasGroups } of PLANS) {
    meet('groups', hasGroups);
    for (const { first, second } of uploads) {
      const { isSolved, place, extra, time } = first;
      meet('misplaced work', place !== null && place[0] in MISPLACEMENTS);
      meet('a file', extra !== null);
      meet('a blank', place === null && extra === null);
      meet('a new version', place !== null && time.share !== undefined && second !== null);
      meet('late', isSolved && time.share === 0.5);
      meet('no time', isSolved && time.share === undefined);
      meet('new points', isSolved && time.share !== undefined && newPoints !== 4);
    }
  }
});

describe.each(PLANS)('generated class %#', (plan) => {
  let graded: ReturnType<typeof runCourse> | undefined;
  const listRuns = () => (graded ??= runCourse(plan));

  test('everything that was handed in is accounted for', async () => {
    for (const { students, files, getPoints, readCard } of await listRuns()) {
      for (const { name, place, extra, answer, upload, handedIn, time, hasMark, isResubmitted } of students) {
        const listed = files.filter(
          ({ path, status, reason }) => path.startsWith(upload) && (status === 'graded' || reason),
        );
        expect(listed.map(({ path }) => path).sort()).toEqual(
          [...handedIn].map((file) => `${upload}/${file}`).sort(),
        );
        if (place) expect(readCard(name, 'E.3'), place[0]).toContain(answer);
        if (extra) expect(readCard(name, 'E.3')).toContain(extra);
        if (place || extra)
          expect(getPoints(name, 'E.3')).toBe(
            hasMark && !isResubmitted && time.share ? 3 * time.share : 'open',
          );
        else expect(getPoints(name, 'E.3')).toBe(hasMark ? 'open' : 0);
      }
    }
  });

  test('exactly the final grades that change are announced', async () => {
    const returned = new Map<string, number>();
    for (const { grades, points, render } of await listRuns()) {
      const expected = grades.flatMap(({ student, id }, i) => {
        const key = `${student}, hw, ${id}`;
        const [before, after] = [returned.get(key), points[i]];
        if (typeof after === 'number') returned.set(key, after);
        return before === undefined || before === after ? [] : `${key}: was ${before}, now ${after}`;
      });
      // The pattern would take minutes on the page's script.
      const markup = render().replace(/<script.*?<\/script>/gs, '');
      expect(markup.match(/[^>]+: was [^<]+?(?=\. \w)/g) ?? []).toEqual(expected);
    }
  });

  test('a time is applied if it is certain, and otherwise leaves the points open and is quoted', async () => {
    for (const { students, grades, possible, getPoints } of await listRuns()) {
      for (const { name, time } of students.filter(({ isSolved }) => isSolved)) {
        expect(getPoints(name, 'E.1')).toBe(time.share ? possible * time.share : 'open');
        if (!time.share)
          expect(grades.find(({ student }) => student === name)?.lateUnknown).toContain(time.text);
      }
    }
  });
});
