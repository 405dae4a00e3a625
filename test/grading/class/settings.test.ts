import { expect, test } from 'vitest';
import { readCourseSettings } from '../../../src/grading/settings/course-settings.node.js';
import { parseDeadline, parseTime } from '../../../src/grading/settings/parse-time.node.js';
import { collectProblem } from '../../../src/grading/text/read-text.node.js';
import { createFolder } from './support.js';

function parse(text: string, timeZone?: string): string {
  const warnings: string[] = [];
  const time = parseTime(text, 'The time', { timeZone, warn: (warning) => warnings.push(warning) });
  return [time.toISOString(), ...warnings].join(' ');
}

test.each([
  '2027-02-01 23:59 +01:00',
  '2027-02-01T22:59:00.000Z',
  '2027-02-01T22:59:00,000Z',
  '2027-02-01T23:59:00+0100',
  '2027-02-01T23:59+01:00[Europe/Oslo]',
  '2027-02-01 23:59:00.123456 CET',
  '2027-02-01 23:59 Europe/Berlin',
  '2027-02-01 17:59 EST',
  '2027-02-01 10:59 AoE',
  '2027-02-02 04:29 UTC+5:30',
  '1.2.2027, 23:59 MEZ',
  'Monday, 1 February 2027, 5:59 PM America/New_York',
  'Feb 1,2027 at 5:59pm -05',
  'Mon Feb  1 23:59:00 CET 2027',
  'Mon Feb 1 23:59:00 2027 +0100',
])('parseTime reads "%s" as the correct instant', (text) =>
  expect(parse(text)).toBe('2027-02-01T22:59:00.000Z'),
);

test("a missing or ambiguous time zone is resolved by the course's zone, and one out of season causes a warning", () => {
  expect(parse('2027-07-01 12:00', 'Europe/Oslo')).toBe('2027-07-01T10:00:00.000Z');
  expect(parse('2027-02-01 12:00 CST', 'Asia/Taipei')).toBe('2027-02-01T04:00:00.000Z');
  expect(parse('2027-07-01 12:00 CET')).toMatch(/^2027-07-01T11:00:00.000Z .* does not use CET on that day/);
});

test.each([
  ['2027-02-30 12:00 UTC', 'does not exist'],
  ['2027-02-01 25:00 UTC', 'impossible time of day'],
  ['2027-02-01', 'must be a date and a time'],
  ['01/02/2027 12:00 UTC', 'day or the month first'],
  ['2027-02-01 12:00 CST', 'ambiguous time zone'],
  ['2027-02-01 12:00 Mars/Olympus', 'unknown time zone'],
  ['2027-03-28 02:30 Europe/Berlin', 'when the clocks change'],
  ['2027-10-31 02:30 Europe/Berlin', 'when the clocks change'],
])('parseTime rejects "%s" with an explanation', (text, problem) =>
  expect(() => parse(text)).toThrow(problem),
);

test.each([
  ['2027-02-04', '22:59:59'],
  ['4.2.2027', '22:59:59'],
  ['4 February 2027', '22:59:59'],
  ['4-Feb-27', '22:59:59'],
  ['4 Feb 27 UTC', '23:59:59'],
  ['Feb 4, 2027 UTC', '23:59:59'],
  ['2027-02-04 +02:00', '21:59:59'],
  ['2027-02-04 Europe/Athens', '21:59:59'],
  ['2027-02-04 12:00', '11:00:00'],
])('the deadline %s is at %s UTC', (text, clock) => {
  const deadline = parseDeadline(text, 'It', { timeZone: 'Europe/Berlin', warn: expect.fail });
  expect(deadline).toEqual(new Date(`2027-02-04T${clock}Z`));
});

test.each(['12/4/2026 11:59 PM', '12/4/26 11:59 PM', 'soon'])(
  "the form that is advised for '%s' is a time in the course's zone",
  (text) => {
    const problems: string[] = [];
    collectProblem(problems, () => parse(text, 'America/New_York'));
    const advised = /2027-02-01 23:59[^,.]*/.exec(problems.join())?.[0] ?? '';
    expect(parse(advised, 'America/New_York')).toBe('2027-02-02T04:59:00.000Z');
  },
);

test("the zone or offset that a message advises is the course's", () => {
  expect(() => parse('2027-02-01 12:00 ET', 'America/New_York')).toThrow('such as America/New_York');
  expect(() => parse('2027-11-07 01:30', 'America/New_York')).toThrow(/such as -0[45]:00/);
});

test('the message about an ambiguous deadline quotes it as it was written', () => {
  expect(() =>
    parseDeadline('2/4/2027', 'It, unless a number,', { timeZone: 'UTC', warn: expect.fail }),
  ).toThrow("It, unless a number, '2/4/2027', could have");
});

test.each([
  ['', 1],
  ['\ufeff\r\n', 1],
  ['{}', 0],
])('course.json causes a warning only if it is empty: %j', (content, count) => {
  const warnings: string[] = [];
  readCourseSettings(createFolder({ 'course.json': content }), (warning) => warnings.push(warning));
  expect(warnings).toHaveLength(count);
});

const read = (content: string | Uint8Array) => readCourseSettings(createFolder({ 'course.json': content }));

test('course.json in a code page is refused, with advice for a text editor', () => {
  expect(() => read(Buffer.from('{\n"students": "élèves.csv" }', 'latin1'))).toThrow(
    /course\.json, line 2: .* in a text editor/,
  );
});

test('course.json may have a byte order mark, UTF-16, comments and trailing commas', () => {
  const text =
    '\ufeff{ // spring\r\n"timeZone": "Europe/Oslo", "_note": 1, "due": { "a": "2027-02-01 23:59", }, }';
  for (const encoding of ['utf8', 'utf16le'] as const)
    expect(read(Buffer.from(text, encoding)).deadlines?.due.get('a')).toEqual(new Date('2027-02-01T22:59Z'));
});

test.each([
  ['{"due":{"a":"soon"},"extensions":{}}', /"extensions" is not a setting.*\n.*The deadline of a/],
  ['{"late":{"lostperday":0.1}}', '"late.lostperday" is not a setting'],
  ['{"late":{"lostPerDay":10}}', 'must be a fraction from 0 to 1'],
  ['{"due":["2027-02-01 23:59Z"]}', 'due must be an object'],
  ['{"due":{},\n"due":{}}', 'line 2 sets "due" again'],
  ['{\n“due”: {}}', 'line 2 is not JSON'],
  ['{"onTime":true}', 'onTime must be a list of notebooks'],
  ['{"timeZone":"BST"}', 'timeZone must be a name such as Europe/Berlin'],
])('readCourseSettings rejects a course.json that contains %s', (text, problem) =>
  expect(() => read(text)).toThrow(problem),
);
