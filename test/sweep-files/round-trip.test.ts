// @module-tag long
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { csvParse, csvParseRows, dsvFormat } from 'd3-dsv';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  curve,
  duel,
  type End,
  lossCurve,
  type RecordedSweep,
  recorded,
  role,
  type Sweep,
  saveSweep,
  sweep,
  system,
  toss,
} from '../../src/index.js';
import { parseRecorded } from '../../src/sweep-files/load-sweep.node.js';
import { folderWith } from '../support/temp-folder.js';

const stored = (name: string): string => join(import.meta.dirname, '..', 'stored', 'd3982ea', name);
const csv = readFileSync(stored('sweep.csv'), 'utf8');
const metadata = readFileSync(stored('sweep.csv-metadata.json'), 'utf8');
const original = recorded(stored('sweep.csv'));

type Die = { face: number };
const die = role<Die, never>({
  start: () => [{ face: 0 }, toss('die', 6)],
  toss: { die: (_, face) => ({ face }) },
});
const readFace = ({ nodes }: End<Die>): number => nodes[0]?.state.face as number;

/** What a file must keep, with results to twelve digits. */
function summarize<Outcome extends string>({ points }: Sweep<Outcome> | RecordedSweep): unknown[] {
  return points.map(({ parameters, sample: { outcomes, measured, trials, unfinished } }) => [
    parameters,
    JSON.parse(
      JSON.stringify({ outcomes, measured, trials, unfinished }, (_, value) =>
        typeof value === 'number' ? value.toPrecision(12) : value,
      ),
    ),
  ]);
}

describe('saving and loading a sweep', () => {
  const name = fc.oneof(
    fc.constantFrom(
      'rate',
      'Rate',
      'count',
      'outcome',
      'exact',
      'a',
      'a mean',
      'rate (parameter)',
      'confidence level',
    ),
    fc.constantFrom(
      '=1+1',
      "'=a",
      'a;b',
      'a,"b"\nc',
      ' low',
      'größe',
      '7',
      'NA',
      'a.b',
      'constructor',
      'toString',
    ),
    fc.string({ minLength: 1, maxLength: 4 }),
  );
  const number = fc.double({ noNaN: true, noDefaultInfinity: true }).map((value) => value + 0);
  const value = fc.oneof(number, name);
  const grid = fc.dictionary(
    fc.oneof(name, fc.constantFrom('trials', 'unfinished', 'seed')),
    fc.oneof(value, fc.uniqueArray(value, { minLength: 1, maxLength: 3, selector: String })),
    { maxKeys: 3, noNullPrototype: true },
  );
  const names = fc.uniqueArray(name, { maxLength: 3 });

  test.each(['csv', 'json', 'parquet'])(
    'as .%s preserves arbitrary parameter, outcome and measure names',
    async (format) => {
      const path = join(folderWith({}), `sweep.${format}`);
      const property = fc.asyncProperty(
        grid,
        names,
        names,
        fc.constantFrom(0.95, 0.9),
        async (values, outcomes, measures, confidence) => {
          const dice = system({
            nodes: 1,
            role: die,
            outcomes: Object.fromEntries(
              outcomes.map((one, i) => [one, (end: End<Die>) => readFace(end) > 2 * i]),
            ),
            measures: Object.fromEntries(
              measures.map((one, i) => [
                one,
                (end: End<Die>) => (readFace(end) < 3 * i ? null : readFace(end) / 7 - 0.3),
              ]),
            ),
          });
          const swept = sweep(() => dice, values, { trials: 7, seed: 'dice', confidence, until: 5 });
          const loaded = recorded(await saveSweep(swept, path));
          expect(summarize(loaded)).toEqual(summarize(swept));
          expect(loaded).toMatchObject({
            varied: swept.varied,
            outcomes: swept.outcomes,
            seed: 'dice',
            until: 5,
          });
          expect(loaded.warning).toBeUndefined();
        },
      );
      await fc.assert(property, { numRuns: 100 });
    },
  );

  const duels = sweep(
    duel,
    // A file records the grid, and not the defaults that a caption would otherwise add.
    { nodes: 5, rounds: 5, backoff: ['none', 'random'], leaders: [1, 2, 3] },
    { trials: 20, limits: { events: 60 } },
  );

  test('keeps measures and unfinished trials in a CSV without metadata, and in a CSV saved from a figure', async () => {
    const path = await saveSweep(duels, join(folderWith({}), 'duel.csv'));
    rmSync(`${path}-metadata.json`);
    expect(recorded(path)).toMatchObject({ name: 'duel', seed: 'unknown', varied: ['backoff', 'leaders'] });
    expect(summarize(recorded(path))).toEqual(summarize(duels));
    expect(summarize(recorded(await lossCurve(duels, { x: 'leaders' }).save(path)))).toEqual(
      summarize(duels),
    );
  });

  test.each([{}, { measure: 'rounds' }])(
    'preserves the caption and alt text of its figure with the options %o',
    async (options) => {
      const loaded = recorded(await saveSweep(duels, join(folderWith({}), 'duel.json')));
      const { alt, caption } = lossCurve(duels, { x: 'leaders', exact: false, ...options });
      expect(lossCurve(loaded, { x: 'leaders', exact: false, ...options })).toMatchObject({ alt, caption });
    },
  );

  test('preserves outcomes whose names differ between grid points', async () => {
    const build = ({ n }: { n: number }) =>
      system({ nodes: 1, role: die, outcomes: { [`has ${n}`]: () => true } });
    const swept = sweep(build, { n: [1, 2] }, { trials: 3 });
    const loaded = recorded(await saveSweep(swept, join(folderWith({}), 'uneven.csv')));
    expect(summarize(loaded)).toEqual(summarize(swept));
    expect(lossCurve(loaded, { x: 'n' }).rows).toHaveLength(2);
  });

  test("keeps every column of a curve's data, by numbering headings that collide", () => {
    const rows = duels.points
      .slice(0, 2)
      .map(({ sample }, x) => ({ x, 'decided count': -1, rounds: 5, ...sample }));
    expect(curve(rows, { x: 'x', y: 'decided' }).rows[0]).toMatchObject({
      'decided count': -1,
      'decided count (2)': 20,
      rounds: 5,
      'rounds (2)': 1,
    });
  });
});

test('sweep files from an earlier release (d3982ea) load and are saved again unchanged', async () => {
  const folder = folderWith({});
  expect(readFileSync(await saveSweep(original, join(folder, 'again.csv')), 'utf8')).toBe(csv);
  const again = await saveSweep(recorded(stored('sweep.json')), join(folder, 'again.json'));
  expect(JSON.parse(readFileSync(again, 'utf8'))).toEqual(
    JSON.parse(readFileSync(stored('sweep.json'), 'utf8')),
  );
});

test('a CSV loads after a spreadsheet has sorted and formatted it', () => {
  const [header, ...rows] = csvParseRows(csv) as [string[], ...string[][]];
  const folder = folderWith({ 'described.csv-metadata.json': metadata });
  const spreadsheet = fc.record({
    order: fc.shuffledSubarray(rows, { minLength: rows.length }),
    locale: fc.constantFrom('en-US', 'de-DE', 'fr-FR', 'de-CH'),
    style: fc.constantFrom('decimal', 'percent'),
    digits: fc.integer({ min: 2, max: 12 }),
    delimiter: fc.constantFrom(',', ';', '\t'),
    title: fc.constantFrom('', 'My results\n\n'),
    encoding: fc.constantFrom('utf8', 'utf16le'),
    file: fc.constantFrom('described.csv', 'bare.csv'),
  });
  fc.assert(
    fc.property(spreadsheet, ({ order, locale, style, digits, delimiter, title, encoding, file }) => {
      const integer = new Intl.NumberFormat(locale);
      const share = new Intl.NumberFormat(locale, { style, maximumFractionDigits: digits });
      const formats = [integer, share, null, integer, integer, share, share, share, share];
      const formatted = order.map((row) => row.map((cell, i) => formats[i]?.format(Number(cell)) ?? cell));
      const text = `\uFEFF${title}${dsvFormat(delimiter).formatRows([header, ...formatted])}\n`;
      writeFileSync(join(folder, file), text.replaceAll('\n', '\r\n'), encoding);
      expect(summarize(recorded(join(folder, file)))).toEqual(summarize(original));
    }),
  );
});

describe('an edited sweep file', () => {
  test.each([
    [csv.replace('1515', '1551'), /line 5: rate must be 0\.7755 .*'0\.7575'\. Correct/],
    [csv.replace('1515', '2515'), /line 5: count must be at most 2000, but is '2515'/],
    [
      csv.replace('1,0.25,both', '1,25-Jan,both'),
      /line 5: loss must be one of .*'25-Jan'.*remove a\.csv-metadata/,
    ],
    [
      csv.replaceAll(/^1,0\.25,/gm, '1,0,'),
      /line 5: messages 1, loss 0, outcome 'both' is already in line 2/,
    ],
    [csv.replace('0.7575', '0,7575'), /line 5: expected 9 fields/],
    [csv.slice(0, csv.indexOf('1515') + 2), /line 5: expected 9 fields/],
    [
      csv.replace(/^1,0\.25,alone.*\n/m, ''),
      /44 rows instead of 45: messages 1, loss 0\.25, outcome 'alone' is missing/,
    ],
    [csv.replace('low', 'rate'), /line 1: the column 'rate' appears twice/],
    ['\n', /a\.csv is empty/],
  ])('is refused, with an explanation, if it is inconsistent (case %#)', (text, message) => {
    expect(() => parseRecorded('a.csv', text, metadata)).toThrow(message);
  });

  test('is refused if a comma in a number could be a decimal or a thousands separator', () => {
    expect(() => parseRecorded('a.csv', 'delay;outcome;count;trials\n1,500;ok;1;2')).toThrow(
      /line 2: delay .*'1,500'.*1500 or 1\.5/,
    );
  });

  test.each([metadata, undefined])(
    "loads despite stray spaces around an outcome's name (case %#)",
    (given) => {
      const loaded = parseRecorded(
        'a.csv',
        csv.replace('alone', ' alone ').replace('both', 'both\u00a0'),
        given,
      );
      expect(loaded.outcomes).toEqual(original.outcomes);
      expect(summarize(loaded)).toEqual(summarize(parseRecorded('a.csv', csv, given)));
    },
  );

  test('is refused if it is not Unicode', () => {
    const path = join(folderWith({}), 'code-page.csv');
    writeFileSync(path, 'protocol,outcome,count,trials\nRäft,ok,1,2\n', 'latin1');
    expect(() => recorded(path)).toThrow(/code-page\.csv, line 2: .*"CSV UTF-8"/);
  });

  test('is refused if an outcome is misspelt', () => {
    expect(() => parseRecorded('a.csv', csv.replace('alone', 'Alone '))).toThrow(
      /line 3: outcome must be 'alone'/,
    );
  });

  test('has its rounded parameters restored from the metadata, with a warning', () => {
    const loaded = parseRecorded('a.csv', csv.replaceAll(/^(\d),0\.25,/gm, '$1,0.3,'), metadata);
    expect(loaded.points).toEqual(original.points);
    expect(lossCurve(loaded).caption).toContain('Rounded values of loss');
  });

  test('loads with a warning if grid points are missing and there is no metadata file', () => {
    const filtered = csv.replaceAll(/^2,0\.5,.*\n/gm, '');
    const { points, warning } = parseRecorded('a.csv', filtered);
    expect(points).toHaveLength(csvParse(filtered).length / 3);
    expect(warning).toContain('messages 2, loss 0.5 is missing');
  });

  test('is refused if it is missing or is not a sweep', () => {
    const folder = folderWith({
      'a.parquet': 'PAR1 truncated',
      'a.json': '{"data": []}',
      'a.xlsx': 'PK\x03\x04',
    });
    expect(() => recorded(join(folder, 'a.parquet'))).toThrow(/cannot be read as Parquet/);
    expect(() => recorded(join(folder, 'a.json'))).toThrow(/is not a sweep/);
    expect(() => recorded(join(folder, 'a.xlsx'))).toThrow(/Save the sheet as CSV/);
    expect(() => recorded(join(folder, 'a.csv'))).toThrow(/no such file/);
  });
});
