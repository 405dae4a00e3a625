import { dsvFormat } from 'd3-dsv';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { findSeparator, splitCsv } from '../../src/util/text/split-csv.js';

const split = (text: string): (readonly string[])[] => splitCsv('a.csv', text, ',').map(({ cells }) => cells);

test('the separator and the cells of a table that another library wrote are found again', () => {
  const cell = fc.string({ unit: fc.constantFrom('a', '1', ' ', ',', ';', '"', '\n', '\r\n') });
  const body = fc.array(fc.tuple(cell, cell), { maxLength: 6 });
  fc.assert(
    fc.property(body, fc.constantFrom(',', ';', '\t', '|'), (body, separator) => {
      const rows = [['name', 'note'], ...body];
      const text = dsvFormat(separator).formatRows(rows);
      expect(findSeparator(text)).toBe(separator);
      expect(splitCsv('a.csv', text, separator, { keepSpaces: true }).map(({ cells }) => cells)).toEqual(
        rows,
      );
    }),
  );
});

test.each([
  ['sep=;\na,b;c', ';'],
  ['By Ada, Ben\nMonday, noon\na;b\n1,5;2,5\n3,5;4', ';'],
  ['# By Ada, Ben\n# Monday, noon\n# In ms, rounded\na;b\n1,5;2,5', ';'],
  ['name,email;;\nAda,ada@x.org;;', ','],
  ['name\nAda', undefined],
])('the separator of %j is %j', (text, separator) => expect(findSeparator(text)).toBe(separator));

test('known titles decide the separator, however many rows were pasted with another', () => {
  expect(findSeparator('Student;Points\nada,1\nbob,2', ['student', 'points'])).toBe(';');
});

test.each([
  ['ada,"Good" idea', '"Good" idea'],
  ['ada,He said "no"', 'He said "no"'],
  ['ada, "Good, but short" ', 'Good, but short'],
  ['ada,"""Good""\nidea"', '"Good"\nidea'],
  ['ada,"Good,\nbut short" ', 'Good,\nbut short'],
])('the comment in %j is %j', (text, comment) => expect(split(text)).toEqual([['ada', comment]]));

test.each(['bob,Ill', 'bob,"Ill, see mail"', 'bob,He said "no"', 'bob," Ill" ', '"bob","Ill"', 'bob,""'])(
  'a quote that is left open above %j is refused with its line',
  (row) => expect(() => split(`name,note\n\n"a\nb",c\nada,"Good\n${row}\n`)).toThrow('a.csv, line 5: a cell'),
);
