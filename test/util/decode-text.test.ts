import fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeText, decodeUnicode } from '../../src/util/decode-text.js';
import { loadDetector } from '../../src/util/load-detector.node.js';

function decode(bytes: Uint8Array): { text: string; warning: string } {
  const warnings: string[] = [];
  const text = decodeText(bytes, loadDetector(), (problem) => warnings.push(problem));
  return { text, warning: warnings.join() };
}

const WITH_MARK = [
  (text: string) => Buffer.from(`\ufeff${text}`),
  (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
];

/** A detector that is free to choose takes several of these for Central European. */
const WESTERN = ['Hélène Lefèvre', 'Iñaki Peña', 'Søren Næss', 'Niccolò Cantù', 'Þór', 'Gödel', 'José'];

const createRosters = (names: readonly string[]) =>
  fc
    .array(fc.constantFrom(...names), { minLength: 1, maxLength: 5 })
    .map((chosen) => ['name', 'Ada Lovelace', ...chosen].join('\r\n'));

test('a short table in any form of Unicode is read exactly, without a warning', () => {
  const encoders = fc.constantFrom(
    ...WITH_MARK,
    (text: string) => Buffer.from(text),
    (text: string) => Buffer.from(text, 'utf16le'),
    (text: string) => Buffer.from(text, 'utf16le').swap16(),
  );
  fc.assert(
    fc.property(
      createRosters([...WESTERN, 'Turing', 'Dvořák', 'Иван', '王小明']),
      encoders,
      (text, encode) => {
        expect(decode(encode(text))).toEqual({ text, warning: '' });
      },
    ),
  );
});

test('ASCII is Unicode', () => expect(decode(Buffer.from('name\nAda')).warning).toBe(''));

test('a short table in Windows-1252 is read exactly, and the encoding is named', () => {
  fc.assert(
    fc.property(createRosters(WESTERN), (text) => {
      const warning = expect.stringContaining('Windows-1252');
      expect(decode(Buffer.from(text, 'latin1'))).toEqual({ text, warning });
    }),
  );
  expect(decode(Buffer.from('name\n\x8aimon O\x92Brien \x80', 'latin1')).text).toBe('name\nŠimon O’Brien €');
});

test.each(['utf8', 'latin1'] as const)(
  'an accent in the last row of a long table in %s is read',
  (encoding) => {
    const text = `name,time\n${'Paxos,12\n'.repeat(50_000)}Räft,14\n`;
    expect(decode(Buffer.from(text, encoding)).text.slice(-8)).toBe('Räft,14\n');
  },
);

test.each(['BMI', 'MZ', 'ID3', 'OTTO'])(
  'a table that starts with %s is not taken for a binary file',
  (title) => {
    const text = `${title},name\n22,Gödel\n`;
    expect(decode(Buffer.from(text, 'latin1'))).toEqual({
      text,
      warning: expect.stringContaining('Windows-1252'),
    });
    expect(decode(Buffer.from(text))).toEqual({ text, warning: '' });
  },
);

test('a row in Windows-1252 that was appended to UTF-8 causes a warning', () => {
  const bytes = Buffer.concat([Buffer.from('name\nGödel\n'), Buffer.from('José\n', 'latin1')]);
  expect(decode(bytes).warning).toContain('not Unicode');
});

test('a notebook is decoded as its byte order mark says, and refused if it is not Unicode', () => {
  for (const encode of WITH_MARK) expect(decodeUnicode(encode('"Gödel"'))).toBe('"Gödel"');
  expect(() => decodeUnicode(Buffer.from('"Gödel"', 'latin1'))).toThrow(TypeError);
});
