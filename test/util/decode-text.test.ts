import fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeFile, decodeLeniently, decodeUnicode } from '../../src/util/text/decode-text.js';

const WITH_MARK = [
  (text: string) => Buffer.from(`\ufeff${text}`),
  (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
];

const NAMES = ['Hélène Lefèvre', 'Søren Næss', 'Þór', 'Turing', 'Paweł Woźniak', 'Иван', '王小明'];

test('a table in UTF-8, or in UTF-16 with a byte order mark, is read exactly', () => {
  const rosters = fc.array(fc.constantFrom(...NAMES)).map((names) => ['name', ...names].join('\r\n'));
  const encoders = fc.constantFrom(...WITH_MARK, (text: string) => Buffer.from(text));
  fc.assert(
    fc.property(rosters, encoders, (text, encode) => {
      expect(decodeFile('roster.csv', encode(text))).toBe(text);
    }),
  );
});

const toBytes = (text: string): Buffer => Buffer.from(text, 'latin1');

test.each([
  ['Windows-1252', toBytes('name\r\nAda\r\nG\xf6del\r\n'), 3],
  ['Windows-1250', toBytes('name\r\nPawe\xb3 Wo\x9fniak\r\n'), 2],
  ['Mac Roman, with its line endings', toBytes('name\rAda\rAnna Kr\x9fger\r'), 3],
  ["a code page, with Python's line endings on Windows", toBytes('name\r\r\nJos\xe9\r\r\n'), 2],
  [
    'UTF-8 with a row in a code page',
    Buffer.concat([Buffer.from('\ufeffname\nGödel\n'), toBytes('Jos\xe9')]),
    3,
  ],
  ['a code page, with one accent in its last row', toBytes(`name\n${'Ada\n'.repeat(50_000)}Jos\xe9`), 50_002],
  ['UTF-16 without a byte order mark', Buffer.from('name\nAda\n', 'utf16le'), 1],
  ['UTF-16 that is cut off within a character', Buffer.from('\ufeffname\nAda', 'utf16le').subarray(0, -1), 2],
  ['UTF-32', toBytes('\xff\xfe\0\0n\0\0\0'), 1],
])('a table in %s is refused with its line, and the format to choose in Excel', (_, bytes, line) => {
  expect(() => decodeFile('roster.csv', bytes)).toThrow(
    new RegExp(`^roster\\.csv, line ${line}: .*"CSV UTF-8"`),
  );
});

test('lenient decoding keeps the text of a file that is cut off within a character', () => {
  for (const encode of WITH_MARK) expect(decodeLeniently(encode('Zoë').subarray(0, -1))).toBe('Zo\ufffd');
});

test('a notebook is decoded as its byte order mark says, and refused if it is not Unicode', () => {
  for (const encode of WITH_MARK) expect(decodeUnicode(encode('"Gödel"'))).toBe('"Gödel"');
  expect(() => decodeUnicode(Buffer.from('"Gödel"', 'latin1'))).toThrow(TypeError);
});
