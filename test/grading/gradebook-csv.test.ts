import { csvParseRows } from 'd3-dsv';
import { expect, test } from 'vitest';
import { parseEmailAddresses } from '../../src/grading/email-addresses.js';
import type { CourseGrade } from '../../src/grading/grade-course.node.js';
import { formatCanvasCsv, formatTotalsCsv } from '../../src/grading/gradebook-csv.js';

const grade = (student: string, notebook: string, points: number): CourseGrade => ({
  student,
  notebook,
  assignment: `${notebook}.1`,
  verdict: 'right',
  points,
  of: 5,
  message: '',
});

const grades = [
  grade('ada@example.org', '10', 5),
  grade('ada@example.org', '9, again', 2.5),
  grade('+49123', '10', 0),
  grade('=HYPERLINK("x")', '10', 1),
];

/*
 * What the platforms' own importers ask for: lib/gradebook_importer.rb of Canvas, and lib/csvlib.class.php and
 * grade/import/csv/classes/load_data.php of Moodle.
 */

test('Canvas finds its columns in their places, the points, and students by their logins', () => {
  const [header, possible, ...students] = csvParseRows(formatCanvasCsv(grades));
  expect(header?.slice(0, 5)).toEqual(['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section']);
  expect(header?.slice(5)).toEqual(['10', '9, again']);
  expect(possible).toEqual(['Points Possible', '', '', '', '', '5', '5']);
  expect(students.map((row) => row.slice(3))).toEqual([
    ['ada@example.org', '', '5', '2.5'],
    ['+49123', '', '0', '0'],
    // Nobody has such a login, and a spreadsheet would follow it.
    [`'=HYPERLINK("x")`, '', '1', '0'],
  ]);
});

test('Canvas gets the numbers of students whose notebooks came from there', () => {
  const [, , ada, other] = csvParseRows(formatCanvasCsv(grades, new Map([['ada@example.org', '5176']])));
  expect(ada?.slice(0, 5)).toEqual(['ada@example.org', '5176', '', '', '']);
  expect(other?.slice(0, 5)).toEqual(['+49123', '', '', '+49123', '']);
});

test('Moodle gets as many cells in each row, the names as they are, and numbers alone', () => {
  const text = formatTotalsCsv(grades);
  const [header, ...students] = csvParseRows(text);
  expect(header).toEqual(['student', '10', '9, again', 'total']);
  expect(students.map(([student]) => student).slice(0, 2)).toEqual(['ada@example.org', '+49123']);
  for (const [, ...points] of students) {
    expect(points).toHaveLength(3);
    for (const one of points) expect(one).toMatch(/^\d+(\.\d+)?$/);
  }
  expect(text.startsWith('student,')).toBe(true);
});

test('Moodle gets the e-mail addresses of those who are in its list of the class', () => {
  const list = `\ufeffVorname,Nachname,ID-Nummer,E-Mail-Adresse
Ada,Lovelace,17,ada@example.org
Zoë,"O'Hara, B.",18,zoe@example.org
Bob,Smith,19,bob@example.org
Bob,Smith,20,other-bob@example.org
`;
  const addressOf = parseEmailAddresses(list, "'class.csv'");
  for (const name of ['Ada Lovelace', 'Lovelace ada', '17', 'ADA@example.org']) {
    expect(addressOf(name), name).toBe('ada@example.org');
  }
  expect(addressOf("Zoe\u0308 O'Hara, B.")).toBe('zoe@example.org');
  expect(addressOf('Bob Smith')).toBeNull();
  expect(addressOf('Eve')).toBeNull();
  const all = [grade('Ada Lovelace', 'a', 4), grade('Bob Smith', 'a', 5)];
  expect(formatTotalsCsv(all, addressOf)).toBe('student,email,a,total\nAda Lovelace,ada@example.org,4,4\n');
  expect(() => parseEmailAddresses('name\nada\n', "'class.csv'")).toThrow(
    /'class.csv' must be a .csv file with one row/,
  );
});
