import { expect, test } from 'vitest';
import { editOverrides, type OverrideEdit } from '../../../src/grading/settings/edit-overrides.js';
import { formatRowKey, nameCells } from '../../../src/grading/settings/override-rows.js';

const ID = 'a0123456789';
const mark = (student: string, comment = '', spellings: string[] = []): OverrideEdit => ({
  student,
  notebook: 'hw',
  id: '4.1',
  cells: { points: '2', comment, 'answer id': ID },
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
  expect(edit(lines, mark('ada', 'New', [spelling])).slice(1)).toEqual([
    `ada@x.org,,"4,1",2,New,${ID}`,
    'ada,hw,4.1,,,',
  ]);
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
