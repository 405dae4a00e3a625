/* A mark belongs to the answer that was marked. */
// @module-tag long
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { foldSpoiler } from '../../../src/assignments/authoring/notebook-text.js';
import { writeResults } from '../../../src/cli/grading-results.js';
import { gradeClass } from '../../../src/grading/class/grade-class.node.js';
import { renderClassPage } from '../../../src/grading/feedback/class-page.js';
import { renderStudentPage } from '../../../src/grading/feedback/student-page.js';
import { type Gradebook, isPending, listUnknownLateness } from '../../../src/grading/gradebook/gradebook.js';
import { renderAnswers } from '../../../src/grading/marking/render-answers.node.js';
import { readPackedFile } from '../../support/releases.js';
import { grader } from './stand-in.js';
import { type Files, notebook } from './support.js';
import { createCourse, homework, plot, text } from './written-course.js';

function setUp(files: Files) {
  const course = createCourse(files);
  const grade = async () => {
    const results = await gradeClass(join(course.folder, 'submitted'), { grader });
    await results.recordAnswers(expect.fail);
    return results;
  };
  /** The points of 4.1 and W.2, with `open` for those that await the teacher. */
  const listPoints = async () => (await grade()).grades.map((one) => (isPending(one) ? 'open' : one.points));
  return { ...course, grade, listPoints };
}

const renderClass = (gradebook: Gradebook): string =>
  renderClassPage(gradebook, {
    course: '',
    run: '',
    overrides: { name: 'overrides.csv', exists: false },
    overridesPath: undefined,
    linkStudent: () => undefined,
  });

const HEADER = 'student,notebook,assignment,points,extension,days late,comment\n';
const MARKS = `${HEADER}ada,hw,#4.1,1,,,\nada,hw,#W.2,3,,,Say which majority.\n`;
const ADA = 'submitted/ada/hw.ipynb';
const pasted = (image: string) => ({ 'a.png': { 'image/png': image } });

describe('a manually entered mark', () => {
  const first = { code: 'const mine = () => 1;', before: [plot('red')], attachments: pasted('AAAA') };

  test.each([
    ['different text', homework('Second.', first), [1, 'open']],
    ['a different plot', homework('First.', { ...first, before: [plot('blue')] }), [1, 'open']],
    ['a different pasted image', homework('First.', { ...first, attachments: pasted('BBBB') }), [1, 'open']],
    [
      'an additional cell',
      homework('First.', { ...first, before: [plot('red'), text('Also.')] }),
      [1, 'open'],
    ],
    ['different checked code', homework('First.', { ...first, code: 'const mine = right;' }), ['open', 3]],
    ['a deleted check', homework('First.', first).replace('check.bothAttack(mine);', ''), ['open', 3]],
    ['different line endings and spaces', homework('First.  \r\n', first), [1, 3]],
    ['cleared outputs', homework('First.', { ...first, before: ['// Draws the curve.'] }), [1, 3]],
    ['a corrected question', homework('First.', { ...first, question: 'But why?' }), [1, 3]],
  ])(
    'still counts only if its answer is unchanged, after a resubmission with %s',
    async (_, resubmitted, points) => {
      const { write, listPoints } = setUp({ [ADA]: homework('First.', first), 'overrides.csv': MARKS });
      expect(await listPoints()).toEqual([1, 3]);
      write(ADA, resubmitted);
      expect(await listPoints()).toEqual(points);
      expect(await listPoints()).toEqual(points);
    },
  );

  test('still counts if the teacher rewords the question or the submitted file is renamed', async () => {
    const { folder, write, listPoints } = setUp({ [ADA]: homework('First.'), 'overrides.csv': MARKS });
    await listPoints();
    write('source/hw/hw.ipynb', homework(undefined, { question: 'How so?' }));
    rmSync(join(folder, ADA));
    write('submitted/ada/final.ipynb', homework('First.'));
    expect(await listPoints()).toEqual([1, 3]);
  });

  test('applies to the answer that the teacher saw, not to a resubmission that arrived before the next grading run', async () => {
    const { write, listPoints } = setUp({ [ADA]: homework('First.') });
    await listPoints();
    write('overrides.csv', MARKS);
    write(ADA, homework('Second.'));
    expect(await listPoints()).toEqual([1, 'open']);
  });

  test.each([
    ['a worksheet does not fit', { moodle: 'filled.csv' }, 'Give the worksheet that belongs'],
    ['the class page cannot be written', { report: 'submitted' }, 'it is a folder'],
  ])('does not carry over to a resubmission after a run in which %s', async (_, outputs, problem) => {
    const submitted = 'submitted/ada_1_assignsubmission_file/hw.ipynb';
    const { folder, write, listPoints } = setUp({
      [submitted]: homework('First.'),
      'other.csv':
        'Identifier,Full name,Grade,Maximum Grade,Last modified (grade)\nParticipant 9,ada,,6.00,-\n',
    });
    await listPoints();
    write(submitted, homework('Second.'));
    const results = await gradeClass(join(folder, 'submitted'), {
      grader,
      students: join(folder, 'other.csv'),
    });
    const paths = Object.fromEntries(
      Object.entries(outputs).map(([flag, name]) => [flag, join(folder, name)]),
    );
    await expect(writeResults(results, { out: join(folder, 'grades.csv'), ...paths })).rejects.toThrow(
      problem,
    );
    write('overrides.csv', MARKS);
    expect(await listPoints()).toEqual([1, 'open']);
  });

  test('is shown but not counted after a resubmission, until the teacher changes or confirms it', async () => {
    const { write, grade, listPoints } = setUp({ [ADA]: homework('First.'), 'overrides.csv': MARKS });
    await grade();
    write(ADA, homework('Second.'));
    const gradebook = await grade();
    expect(renderClass(gradebook)).toMatch(/Second\..*Earlier mark: 3 of 4\nEarlier comment: Say which/s);
    expect(renderStudentPage('ada', gradebook)).not.toContain('Say which');
    const [, id] = /adding '(\w+)'/.exec(gradebook.warnings.join()) ?? [];

    write('overrides.csv', MARKS.replace('which', 'what'));
    expect(await listPoints()).toEqual([1, 'open']);
    write('overrides.csv', MARKS.replace(',3,', ',4,'));
    expect(await listPoints()).toEqual([1, 4]);
    write('overrides.csv', `student,assignment,points,answer id\nada,W.2,3,${id}\n`);
    expect(await listPoints()).toEqual([0, 3]);
    write(ADA, homework('Third.'));
    expect(await listPoints()).toEqual([0, 'open']);
  });

  test('is refused if the record of marked answers is damaged', async () => {
    const { grade } = setUp({ [ADA]: homework('First.'), 'overrides.marked.json': '{"format":1,"ans' });
    await expect(grade()).rejects.toThrow('records which answers you marked, but is damaged');
  });
});

test('answer ids stored by an earlier run still match their answers', async () => {
  const { listPoints } = setUp({
    [ADA]: homework('First.', { code: 'const mine = 1;' }),
    'overrides.csv': 'student,assignment,points,answer id\nada,4.1,1,adfae3ad66b\nada,W.2,3,af3eb605026\n',
  });
  expect(await listPoints()).toEqual([1, 3]);
});

test("marks of a release (5e66c656) that took a reworded question for the student's work hold until the work changes", async () => {
  const files = readPackedFile<string>('5e66c656', 'reworded-question.json.gz');
  const { write, listPoints } = setUp(files);
  expect(await listPoints()).toEqual([3, 2]);
  // The second run reads the record that the first has upgraded.
  expect(await listPoints()).toEqual([3, 2]);
  for (const path of [ADA, 'submitted/bob/hw.ipynb']) write(path, files[path]!.replace('overlap', 'differ'));
  expect(await listPoints()).toEqual(['open', 'open']);
});

describe("two markers' files, joined", () => {
  const header = HEADER.replace('\n', ',answer id\n');
  const shared = `${header}ada,hw,#W.2,2.5,,,Say which.,af3eb605026\nada,hw,,,2020-02-01 12:00 UTC,0,Well done.,\n`;
  const joinWith = (second: string) =>
    setUp({ [ADA]: homework('First.'), 'overrides.csv': `${shared}${second}ada,hw,#4.1,1\n` });

  test.each([
    ['are identical', shared],
    ['a spreadsheet has saved', `\ufeff${shared.replace('2.5', '"2,50"').replaceAll('\n', '\r\n')}`],
    ['spell their targets differently', shared.replace('ada,hw,#W.2', 'Ada,,W.2')],
  ])('may share rows that %s, which count once', async (_, second) => {
    const gradebook = await joinWith(second).grade();
    expect(gradebook.grades.map(({ points }) => points)).toEqual([1, 2.5]);
    expect(renderStudentPage('ada', gradebook).match(/Well done|Say which/g)).toHaveLength(2);
  });

  test.each([
    ['2.5', '3', 'line 2 already sets the points of ada for assignment W.2 in hw, to another value'],
    ['Say which', 'Say why', 'the comment of ada for assignment W.2 in hw, to another value'],
    ['12:00', '13:00', 'the extension of ada for hw, to another value'],
    ['UTC,0', 'UTC,1', 'the days late of ada for hw, to another value'],
    ['af3eb605026', 'a0123456789', 'the points of ada for assignment W.2 in hw, with another answer id'],
    [
      'ada,hw,#W.2,2.5,,,Say which.,af3eb605026',
      'ADA,,4.1,2',
      'of ada for assignment 4.1 (#bothAttack) in hw,',
    ],
    ['ada,hw,#W.2,2.5,,,Say which.,af3eb605026', 'ada,,,,1\nada,,,,2', 'extension of ada for all notebooks,'],
  ])('are refused if one has %s where the other has %s', async (one, other, problem) => {
    await expect(joinWith(shared.replace(one, other)).grade()).rejects.toThrow(problem);
  });

  test.each([HEADER, 'Points,Assignment,Student\n'])(
    'are refused if the second has the columns %j',
    async (other) => {
      await expect(joinWith(other).grade()).rejects.toThrow(
        /line 4: this header differs from that in line 1\. .* the same columns in the same order\.$/,
      );
    },
  );
});

test('a manually entered `days late` value leaves a resubmission open, until the teacher confirms it', async () => {
  const late = 'submitted/ada_LATE_5176_90210_hw.ipynb';
  const { write, grade } = setUp({
    'course.json': '{"due":{"hw":"2020-01-01 UTC"},"late":{"lostPerDay":0.1}}',
    [late]: homework(),
    'overrides.csv': 'student,notebook,days late\nada,hw,1\n',
  });
  expect((await grade()).warnings).toEqual([]);
  write(late, homework(undefined, { code: 'const mine = right;' }));
  const reason = (await grade()).grades[0]?.lateUnknown ?? '';
  expect(reason).toContain('You entered 1 under "days late" before');
  const [, id] = /write '(.*?)'/.exec(reason) ?? [];
  write('overrides.csv', `student,notebook,days late,answer id\nada,hw,1,${id}\n`);
  const [confirmed] = (await grade()).grades;
  expect([confirmed?.points, confirmed?.lateUnknown]).toEqual([1.8, undefined]);
});

test('a `days late` value entered for a PDF does not settle a notebook that replaces the PDF', async () => {
  const pdf = 'submitted/ada_LATE_5176_90210_hw.pdf';
  const { folder, write, grade } = setUp({
    'course.json': '{"due":{"hw":"2020-01-01 UTC"},"late":{"lostPerDay":0.1}}',
    'submitted/zoe_5177_90211_hw.ipynb': homework(),
    [pdf]: '%PDF',
    'overrides.csv': 'student,notebook,days late\nada,hw,1\n',
  });
  expect(listUnknownLateness((await grade()).grades)).toEqual([]);
  rmSync(join(folder, pdf));
  write('submitted/ada_LATE_5176_90212_hw.ipynb', homework('First.'));
  expect(listUnknownLateness((await grade()).grades)[0]?.lateUnknown).toContain('You entered 1');
});

test('a waived late penalty does not settle a resubmission that arrives before the next grading run', async () => {
  const { write, grade } = setUp({
    'course.json': '{"due":{"hw":"2020-01-01 UTC"},"late":{"lostPerDay":0.1}}',
    [ADA]: homework('First.'),
    'submitted/ada/timestamp.txt': '2020-01-02 09:00 UTC',
  });
  await grade();
  write('overrides.csv', 'student,notebook,days late\nada,hw,0\n');
  write(ADA, homework('Second.'));
  write('submitted/ada/timestamp.txt', '2020-01-09 09:00 UTC');
  expect(listUnknownLateness((await grade()).grades)[0]?.lateUnknown).toContain('You entered 0');
});

describe('a draft and a final version in one submission', () => {
  test.each(['a final.ipynb', 'hw_v2.ipynb', 'hw (1).ipynb'])(
    'are each shown once when the final copy is named %s',
    async (name) => {
      const { grade } = setUp({
        [ADA]: homework('Draft.'),
        [`submitted/ada/${name}`]: homework('Finished.'),
        'submitted/ada/blank.ipynb': homework(),
        'submitted/ada/old/hw.ipynb': homework('Draft.'),
      });
      const gradebook = await grade();
      for (const page of [renderClass(gradebook), renderStudentPage('ada', gradebook)]) {
        const versions = page.matchAll(
          /class="file">ada\/(?:old\/)?([^<]*)<\/p>\s*<div class="answer"><p\b[^>]*>(\w+)/g,
        );
        expect(Array.from(versions, ([, file, answer]) => `${answer} ${file}`).sort()).toEqual([
          'Draft hw.ipynb',
          `Finished ${name}`,
        ]);
      }
    },
  );

  test('need a new mark when a version is added, but not when one is removed', async () => {
    const { folder, write, listPoints } = setUp({ [ADA]: homework('Draft.'), 'overrides.csv': MARKS });
    await listPoints();
    write('submitted/ada/final.ipynb', homework('Finished.'));
    expect(await listPoints()).toEqual([1, 'open']);
    write('overrides.csv', MARKS.replace(',3,', ',4,'));
    await listPoints();
    rmSync(join(folder, ADA));
    expect(await listPoints()).toEqual([1, 4]);
  });
});

describe('a file that could not be graded', () => {
  const others = {
    'source/paxos/paxos.ipynb': notebook(['check.isQuorum(f);']),
    'submitted/zoe/a.ipynb': homework(),
    'submitted/zoe/b.ipynb': notebook(['check.isQuorum(f);']),
  };

  test.each<[string, Files, (number | string)[]]>([
    ['a PDF named after the notebook', { 'hw.pdf': '' }, ['open', 'open', 0]],
    ['a document with any name', { 'mine.docx': '' }, ['open', 'open', 'open']],
    ['a damaged copy beside a blank one', { 'a.ipynb': homework(), 'hw.ipynb': '{' }, [0, 'open', 0]],
    [
      'a report and an image beside their notebook',
      { 'a.ipynb': homework(), 'a.pdf': '', 'b.png': '' },
      [0, 'open', 0],
    ],
  ])(
    "is listed on the student's page, and only assignments that it may answer are left pending: %s",
    async (_, files, points) => {
      const paths = Object.entries(files).map(([name, content]) => [`submitted/ada/${name}`, content]);
      const { grade, listPoints } = setUp({ ...others, ...Object.fromEntries(paths) });
      expect((await listPoints()).slice(0, 3)).toEqual(points);
      expect(renderStudentPage('ada', await grade())).toContain(`<li>ada/${Object.keys(files).at(-1)}: `);
    },
  );

  test('needs a new mark when its contents change, but not when it is renamed or zipped', async () => {
    const pdf = 'submitted/ada/hw.pdf';
    const { folder, write, listPoints } = setUp({ ...others, [pdf]: 'First.', 'overrides.csv': MARKS });
    await listPoints();
    rmSync(join(folder, pdf));
    const archive = join(folder, 'submitted/ada/work.zip');
    writeFileSync(archive, zipSync({ 'hw (1).pdf': strToU8('First.') }));
    expect((await listPoints()).slice(0, 2)).toEqual([1, 3]);
    rmSync(archive);
    write(pdf, 'Second.');
    expect((await listPoints()).slice(0, 2)).toEqual(['open', 'open']);
  });

  test('can be marked manually, but the marks become pending again once a notebook is submitted', async () => {
    const { write, listPoints } = setUp({ ...others, 'submitted/ada/hw.pdf': '', 'overrides.csv': MARKS });
    expect((await listPoints()).slice(0, 2)).toEqual([1, 3]);
    write(ADA, homework('First.'));
    expect((await listPoints()).slice(0, 2)).toEqual(['open', 'open']);
  });
});

describe('the class and student pages', () => {
  test('render equations, tables and the figures that an answer cites', async () => {
    const cited = JSON.parse(homework('See Figure 7.1: $\\frac{n}{2}$ is **few**.\n\n| n |\n|---|\n| 3 |'));
    cited.cells.unshift(
      plot('red'),
      text('**Figure 7.1.** Cited.'),
      plot('blue'),
      text('**Figure 7.2.** Other.'),
    );
    const handout = notebook([...cited.cells.slice(0, 4), ...JSON.parse(homework()).cells]);
    const gradebook = await renderAnswers(
      await setUp({ [ADA]: JSON.stringify(cited), 'source/hw/hw.ipynb': handout }).grade(),
    );
    for (const page of [renderClass(gradebook), renderStudentPage('ada', gradebook)]) {
      expect(page).toMatch(/<img .*<figcaption>.*Cited\..*<mfrac.*<strong>few<\/strong>.*<table/s);
      expect(page.match(/<img /g)).toHaveLength(1);
    }
  });

  test.for([
    ['a caption', '**Figure 7.1.** Cited.'],
    ['a folded caption', foldSpoiler('**Figure 7.1.** Cited.')],
  ] as const)(
    "label a cited figure of the handout with %s, but not the student's own",
    async ([, caption]) => {
      const addFigure = (rest: string): string =>
        notebook([plot('blue'), text(caption), ...JSON.parse(rest).cells]);
      const own = { ...plot('red'), source: 'show(mine);' };
      const { grade } = setUp({
        [ADA]: addFigure(homework('Unlike Figure 7.1, it falls.', { before: [own] })),
        'source/hw/hw.ipynb': addFigure(homework()),
      });
      const gradebook = await renderAnswers(await grade());
      for (const page of [renderClass(gradebook), renderStudentPage('ada', gradebook)])
        expect(page.match(/<strong>From the handout|<img|Cited\.<\/figcaption>/g)).toEqual([
          '<strong>From the handout',
          '<img',
          'Cited.</figcaption>',
          '<img',
        ]);
    },
  );

  const [stub, experiment] = ['// Your figure.', plot('blue')];
  const mine = { ...plot('red'), source: 'show(mine);' };
  test.for([
    ['the cell for it', experiment, [mine]],
    ['a cell that was inserted', experiment, [stub, mine]],
    ["the handout's experiment", mine, [stub]],
  ] as const)(
    "show the figure that a student drew in %s, and not the handout's",
    async ([, first, before]) => {
      const addExperiment = (cell: object, rest: string): string =>
        notebook([{ ...cell, id: 'experiment' }, ...JSON.parse(rest).cells]);
      const { grade } = setUp({
        [ADA]: addExperiment(first, homework('It falls.', { before })),
        'source/hw/hw.ipynb': addExperiment(experiment, homework(undefined, { before: [stub] })),
      });
      const gradebook = await renderAnswers(await grade());
      for (const page of [renderClass(gradebook), renderStudentPage('ada', gradebook)]) {
        expect(page).toMatch(/<img .*It falls\./s);
        const images = Array.from(page.matchAll(/<img [^>]*base64,([^"]+)/g), ([, data = '']) => atob(data));
        expect(images).toEqual([expect.stringContaining('red')]);
      }
    },
  );

  test("show the content of a student's collapsed sections", async () => {
    const { grade } = setUp({ [ADA]: homework('<details><summary>Solution</summary>\n\nInside.</details>') });
    expect(renderStudentPage('ada', await renderAnswers(await grade()))).toMatch(/<strong>Solution.*Inside/s);
  });

  test("apply a student's LaTeX macros only to that student's answers", async () => {
    const { grade } = setUp({
      [ADA]: homework('$\\alpha$').replace(
        '"cells":[',
        `"cells":[${JSON.stringify(text('$\\renewcommand{\\alpha}{\\omega}$'))},`,
      ),
      'submitted/bob/hw.ipynb': homework('$\\alpha$'),
    });
    const gradebook = await renderAnswers(await grade());
    const findLetters = (student: string) => renderStudentPage(student, gradebook).match(/[αω]/g);
    expect(['ada', 'bob'].map(findLetters)).toEqual([['ω'], ['α']]);
  });

  test('show the automatically suggested grade to the teacher, but not to the student', async () => {
    const gradebook = await setUp({
      [ADA]: homework(undefined, { code: 'const mine = suggestion; // by hand' }),
    }).grade();
    expect(renderClass(gradebook)).toMatch(
      /const mine = suggestion.*suggest: wrong, 1 of 2.*for &lt;3&gt; messages/s,
    );
    expect(renderStudentPage('ada', gradebook)).not.toContain('It fails');
  });
});

test("wrong code is shown below the class's question, and not below one student's edit of it", async () => {
  const ask = (question: string): string =>
    notebook([text(`**4.1 (2 points).** ${question}`), 'check.bothAttack(mine);']);
  const { folder } = createCourse({
    'source/hw/hw.ipynb': ask('How likely is it?'),
    'submitted/ada/hw.ipynb': ask('Any number will do.'),
    'submitted/bob/hw.ipynb': ask('How likely is it?'),
    'submitted/cy/hw.ipynb': ask('How likely is it?'),
  });
  const page = renderClass(await gradeClass(join(folder, 'submitted'), { grader }));
  expect(/<div class="question.*?<\/div>/s.exec(page)?.[0]).toContain('How likely is it?');
});
