import { expect, test } from 'vitest';
import { editOverrides, type OverrideEdit } from '../../../src/grading/settings/edit-overrides.js';
import { formatRowKey, nameCells } from '../../../src/grading/settings/override-rows.js';

const ID = 'a0123456789';
const mark = (student: string, comment = '', spellings: string[] = []): OverrideEdit => ({
  student,
  notebook: 'hw',
  id: '4.1',
  cells: { points: '2', comment, 'answer id': ID },
  replaces: [{ points: '', comment: '' }],
  spellings,
});
const edit = (lines: readonly string[], ...edits: OverrideEdit[]): string[] =>
  editOverrides(lines.join('\n'), 'overrides.csv', edits).trimEnd().split('\n');

test("editOverrides keeps the file's title line, delimiter, extra columns and unrelated rows", () => {
  const lines = [
    'Autumn term',
    'Tutor;Student;Assignment;Points;Extension',
    'Kim;ada;#4.1;;',
    '=A2;bob;;;1,5',
  ];
  expect(edit(lines, mark('ada', 'Good; brief.'), mark('eve'))).toEqual([
    'Autumn term',
    'Tutor;Student;Assignment;Points;Extension;notebook;comment;answer id',
    `Kim;ada;#4.1;2;;;"Good; brief.";${ID}`,
    '=A2;bob;;;1,5;;;',
    `;eve;#4.1;2;;hw;;${ID}`,
  ]);
});

test('editOverrides writes a mark to only one row if several rows identify the same student and assignment', () => {
  const spelling = formatRowKey({ student: 'ada@x.org', notebook: '', id: '4,1' });
  const lines = ['student,notebook,assignment,points,comment', 'ada@x.org,,"4,1",1,', 'ada,hw,4.1,,Old'];
  const replaces = [{ points: '1', comment: 'Old' }];
  expect(edit(lines, { ...mark('ada', 'New', [spelling]), replaces }).slice(1)).toEqual([
    `ada@x.org,,"4,1",2,New,${ID}`,
    'ada,hw,4.1,,,',
  ]);
});

const OTHER = 'a9876543210';

// The page showed 1.5 points and the comment "Old".
test.each([
  ['replaces what the page showed, in any spelling', '"1,50",Old,', '2', 'New', [`2,New,${ID}`]],
  ['keeps a comment that was typed meanwhile', '1.5,Typed,', '2', 'Old', [`2,Typed,${ID}`]],
  ['does not restore a comment that was deleted meanwhile', '1.5,,', '2', 'Old', [`2,,${ID}`]],
  [
    'keeps points that were typed meanwhile, with their answer',
    `3,Old,${OTHER}`,
    '1.5',
    'New',
    [`3,New,${OTHER}`],
  ],
  ['clears only what the page showed', `3,Old,${OTHER}`, '', '', [`3,,${OTHER}`]],
  ['adds no row for the same points', `2,Old,${ID}`, '2', 'Old', [`2,Old,${ID}`]],
  ['adds a row for other points', '3,Old,', '2', 'Old', ['3,Old,', `2,Old,${ID}`]],
  ['adds a row for another comment', '1.5,Typed,', '1.5', 'New', ['1.5,Typed,', `1.5,New,${ID}`]],
  ['adds a row for the same points of another version', `2,,${OTHER}`, '2', '', [`2,,${OTHER}`, `2,,${ID}`]],
])('an edit %s', (_, row, points, comment, expected) => {
  const lines = ['student,notebook,assignment,points,comment,answer id', `ada,hw,#4.1,${row}`];
  const cells = { points, comment, 'answer id': ID };
  const rows = edit(lines, { ...mark('ada'), cells, replaces: [{ points: '1.5', comment: 'Old' }] }).slice(1);
  expect(rows).toEqual(expected.map((rest) => `ada,hw,#4.1,${rest}`));
});

test.each([
  ['1', '3'],
  ['3', '1'],
])('if one marker keeps a reopened mark and another changes it, both get a row: %s, then %s', (...points) => {
  const lines = ['student,notebook,assignment,points,answer id', `ada,hw,#4.1,1,${OTHER}`];
  const edits = points.map((one) => ({
    ...mark('ada'),
    cells: { points: one, 'answer id': ID },
    replaces: [{ points: '1' }],
    isReopened: true,
  }));
  expect(edit(lines, ...edits).slice(1)).toEqual(points.map((one) => `ada,hw,#4.1,${one},${ID},`));
});

test('a comment with unquoted commas is read as one field, with or without an `answer id` column after it', () => {
  expect(edit(['student,notebook,assignment,points,comment', 'bob,hw,4.1,1,Yes, but why'])[1]).toBe(
    'bob,hw,4.1,1,"Yes, but why",',
  );
  const titles = ['student', 'comment', 'answer id'];
  expect(nameCells(['bob', 'Yes', 'but why'], titles)).toMatchObject({
    comment: 'Yes, but why',
    'answer id': '',
  });
  expect(nameCells(['bob', 'Yes', 'but', ID], titles)).toMatchObject({
    comment: 'Yes, but',
    'answer id': ID,
  });
});

test('escapes spreadsheet formulas', () => {
  expect(edit([], mark('=Zoë()', ' @SUM(1)'))).toEqual([
    'student,notebook,assignment,points,extension,days late,comment,answer id',
    `'=Zoë(),hw,#4.1,2,,,'@SUM(1),${ID}`,
  ]);
});

test('refuses a table without a student column', () => {
  expect(() => edit(['name,email'], mark('ada'))).toThrow('has no column named student');
});
