/* What a card says that a mark is worth, and which version the pages say has counted. */
// @module-tag long
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { renderStudentPage } from '../../../src/grading/feedback/student-page.js';
import { collapseGroups, isFinal } from '../../../src/grading/gradebook/gradebook.js';
import { computeWorth, describeWorth } from '../../../src/grading/gradebook/mark-worth.js';
import { joinAnswerIds } from '../../../src/grading/gradebook/review.js';
import { AnswerCards } from '../../../src/grading/marking/answer-cards.js';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { append, createCopy, createEssayCourse, type Edit, replace, solve } from './essay-course.js';

const HEADER = 'student,notebook,assignment,points,extension,days late,answer id';

function setUp(settings = {}) {
  const deadline = { timeZone: 'UTC', due: { hw: '2020-01-10 12:00' }, late: { lostPerDay: 0.1 } };
  const course = createEssayCourse({ 'course.json': JSON.stringify({ ...deadline, ...settings }) });
  const handIn = (folder: string, late: number | 'unknown', ...edits: Edit[]): void => {
    course.write(`submitted/${folder}/hw.ipynb`, createCopy(...edits));
    course.write(
      `submitted/${folder}/timestamp.txt`,
      late === 'unknown' ? 'soon' : `2020-01-${10 + late} 11:00 UTC`,
    );
  };
  const writeRows = (...rows: string[]): void => course.write('overrides.csv', [HEADER, ...rows].join('\n'));
  async function grade(id = 'E.2') {
    const results = await course.grade();
    const cards = new AnswerCards({ ...results, grades: collapseGroups(results) }, () => undefined);
    cards.render();
    const items = cards.items.filter((item) => item.id === id);
    const readNotes = (points: number, version: number): string[] =>
      describeWorth(items[0]!.stakes, points, version).map(({ text }) => text);
    return { ...results, items, readNotes };
  }
  /** Saves a mark for E.2 on the first card, as the class page does. */
  async function mark(points: number, version: number): Promise<void> {
    const { student, versions } = (await grade()).items[0]!;
    writeRows(`${student},hw,E.2,${points},,,${joinAnswerIds(versions, version).join(' ')}`);
  }
  return { ...course, handIn, writeRows, grade, mark };
}

const answer = (text: string): Edit => append('answer-2', text);

test('the worth on a card is what the next grading gives, for each version and each member of a group', async () => {
  const meet = requireCases('three versions', 'a penalty', 'unknown', 'members who differ', 'days late');
  const days = fc.constantFrom(0, 1, 2, 4);
  const teams = fc.record({
    versions: fc.array(fc.tuple(fc.oneof(days, days, fc.constant('unknown' as const)), fc.nat(3)), {
      minLength: 3,
      maxLength: 3,
    }),
    extensions: fc.tuple(days, days),
    daysLate: fc.constantFrom(null, null, null, null, 0, 3),
    points: fc.constantFrom(0.25, 2.5, 4),
  });
  for (const freeDays of [0, 1]) {
    const plans = fc.sample(teams, chooseByTier({ ci: 12, release: 30 }));
    const { write, handIn, writeRows, grade } = setUp({
      students: 'class.csv',
      late: { freeDays, lostPerDay: 0.15 },
    });
    const roster = plans.flatMap((_, i) => [0, 1].map((member) => `s${i}m${member},team${i}`));
    write('class.csv', ['Name,Group', ...roster].join('\n'));
    const decisions = plans.flatMap(({ versions, extensions, daysLate }, i) => {
      for (const [j, [late, text]] of versions.slice(i % 3).entries())
        handIn(`team${i}/v${j}`, late, answer(`No. ${text}`));
      return [
        ...extensions.flatMap((extension, member) =>
          extension ? `s${i}m${member},hw,,,${extension},,` : [],
        ),
        ...(daysLate === null ? [] : [`team${i},hw,,,,${daysLate},`]),
      ];
    });
    writeRows(...decisions);
    let { items } = await grade();
    expect(items).toHaveLength(plans.length);
    for (const turn of [0, 1, 2]) {
      const marks = items.map((item) => ({
        ...item,
        ...{ plan: plans[Number(item.student.slice(4))]!, chosen: turn % item.versions.length },
      }));
      writeRows(
        ...decisions,
        ...marks.map(
          ({ student, plan, versions, chosen }) =>
            `${student},hw,E.2,${plan.points},,,${joinAnswerIds(versions, chosen).join(' ')}`,
        ),
      );
      const next = await grade();
      for (const { student: team, plan, versions, chosen, stakes } of marks) {
        const given = next.grades.filter(({ group, id }) => group === team && id === 'E.2');
        // A card without stakes shows no worth, so the points must count as they are.
        const shown = given.map(({ student }) => {
          const stake = stakes.find((one) => one.student === student);
          return stake
            ? computeWorth(stake.penalty, stake.lateness[chosen]!, plan.points)
            : { points: plan.points, isUpperBound: false };
        });
        expect(shown, JSON.stringify(plan)).toEqual(
          given.map((one) => ({ points: one.points, isUpperBound: !isFinal(one) })),
        );
        meet('three versions', versions.length === 3);
        meet('a penalty', shown[0]!.points < plan.points);
        meet('unknown', shown[0]!.isUpperBound);
        meet('members who differ', shown[0]!.points !== shown[1]!.points);
        meet('days late', plan.daysLate !== null);
      }
      items = next.items;
    }
  }
});

describe('a mark for which no version was chosen', () => {
  test.each(['saved', 'typed', 'confirmed'])(
    'gets the smallest penalty once there is a deadline, if it was %s',
    async (how) => {
      const { write, handIn, writeRows, grade } = setUp();
      const settings = (due: object): string =>
        JSON.stringify({ timeZone: 'UTC', due, late: { lostPerDay: 0.1 } });
      write('course.json', '{}');
      handIn('ada/a', 0, answer('First.'));
      writeRows('ada,hw,E.2,1,,,');
      await grade();
      handIn('ada/b', 2, answer('Second.'));
      const { items, warnings, readCard } = await grade();
      expect(readCard('ada', 'E.2')).not.toContain('The points are for');
      const ids: Record<string, string | undefined> = {
        saved: joinAnswerIds(items[0]!.versions, undefined).join(' '),
        typed: '',
        confirmed: /adding '(.*?)'/.exec(warnings.join())?.[1],
      };
      writeRows(`ada,hw,E.2,4,,,${ids[how]}`);
      await grade();
      write('course.json', settings({ hw: '2020-01-10 12:00' }));
      const after = await grade();
      expect(after.grades.find(({ id }) => id === 'E.2')).toMatchObject({ points: 4, late: 0 });
      expect(after.readCard('ada', 'E.2')).toContain('The points are for');
      expect(after.items[0]?.filedVersion).toBeUndefined();
      expect(/so ada\/a\/hw.ipynb counts/.test(after.warnings.join())).toBe(how !== 'typed');
    },
  );
});

describe('a card', () => {
  test('compares a third version with the late one that was marked', async () => {
    const { handIn, mark, grade } = setUp();
    handIn('ada/a', 0, answer('First.'));
    handIn('ada/b', 2, answer('Second.'));
    await mark(4, 1);
    handIn('ada/c', 5, answer('Third.'));
    const { items, readNotes } = await grade();
    expect(items[0]).toMatchObject({ filedVersion: undefined, earlierVersion: 1 });
    expect(readNotes(4, 2)).toEqual([
      "Your points are worth 2 after the late penalty. The earlier mark is worth 3.2. This would lower the student's grade from 3.2 to 2.",
    ]);
  });

  test.each([
    ['was graded', true, /earlier mark is worth 2\. This would lower .* from 2 to 1\.5\.$/],
    ['was never graded', false, /earlier mark is worth at most 2\.5\. This may lower/],
  ])('values the mark of a replaced file that %s', async (_, isGraded, expected) => {
    const { handIn, mark, grade } = setUp();
    handIn('ada', 2, answer('First.'));
    await mark(2.5, 0);
    if (isGraded) await grade();
    handIn('ada', 5, answer('Second.'));
    await grade();
    const { readNotes, readCard } = await grade();
    expect(readNotes(3, 0)).toEqual([expect.stringMatching(expected)]);
    expect(readCard('ada', 'E.2')).toContain('no longer among the submissions');
  });

  test('offers a choice between versions whose days late are unknown, and promises no worth', async () => {
    const { folder, handIn, mark, grade } = setUp();
    handIn('ada/a', 'unknown', answer('First.'));
    handIn('ada/b', 'unknown', answer('Second.'));
    expect((await grade()).readCard('ada', 'E.2')).toContain('The points are for');
    handIn('ada/a', 0, answer('First.'));
    rmSync(join(folder, 'submitted/ada/b'), { recursive: true });
    await mark(2, 0);
    handIn('ada/b', 'unknown', answer('Third.'));
    expect((await grade()).readNotes(4, 1)).toEqual([
      "Your points are worth at most 4, but the days late are still unknown. The earlier mark is worth 2. This may lower the student's grade, which is 2.",
    ]);
  });

  test("offers a group the choice although its first member has an extension, and gives each member's worth", async () => {
    const { write, handIn, writeRows, grade } = setUp({ students: 'class.csv' });
    write('class.csv', 'Name,Group\nada,owls\nbob,owls');
    writeRows('ada,hw,,,3,,');
    handIn('owls/a', 0, answer('First.'));
    handIn('owls/b', 3, answer('Second.'));
    const { render, readNotes } = await grade();
    expect(render()).toContain('3 days late: owls/b/hw.ipynb</option>');
    expect(readNotes(3, 1)).toEqual([
      'ada: Your points are worth 3, with no late penalty.',
      'bob: Your points are worth 2.1 after the late penalty.',
    ]);
  });
});

describe('the pages name the version that counted', () => {
  const listCounted = (page: string) => page.match(/(?<=<p>)Versions? that .*(?=\.<\/p>)/g) ?? [];

  test('for checked and written answers, once they are graded', async () => {
    const { handIn, mark, grade } = setUp();
    handIn('ada/a', 0, solve, answer('First.'));
    handIn('ada/b', 3, replace('size(f)', 'size(right, 2)'), answer('Second.'));
    handIn('bob', 0, solve);
    const open = await grade();
    expect(listCounted(renderStudentPage('ada', open))).toEqual(['Version that counted: ada/a/hw.ipynb']);
    expect(listCounted(renderStudentPage('bob', open))).toEqual([]);
    await mark(4, 1);
    const marked = await grade();
    expect(renderStudentPage('ada', marked)).toMatch(
      /E\.1.*counted: ada\/a\/.*E\.2.*counted: ada\/b\/.*2\.8 points after.*>Counted<.*Second\..*Not counted.*First\./s,
    );
    expect(marked.render()).toMatch(/ada\/a\/hw\.ipynb<\/td><td>E\.1<.*ada\/b\/hw\.ipynb<\/td><td>E\.2</s);
  });

  test('and name all versions if the teacher had none to choose', async () => {
    const { handIn, mark, grade } = setUp();
    handIn('ada/a', 0, answer('First.'));
    handIn('ada/b', 0, answer('Second.'));
    await mark(4, 0);
    expect(listCounted(renderStudentPage('ada', await grade())).at(-1)).toMatch(
      /counted together.*: ada\/[ab]\/hw\.ipynb, ada\/[ab]\/hw\.ipynb/,
    );
  });
});
