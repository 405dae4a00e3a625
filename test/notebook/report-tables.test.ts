import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  compare,
  curve,
  heatMap,
  lossCurve,
  paxosRound,
  readRows,
  sweep,
  type Table,
  table,
  wilson,
} from '../../src/index.js';
import { displaySymbol, type MimeBundle } from '../../src/jupyter/display.js';

const folder = mkdtempSync(join(tmpdir(), 'quorumlab-table-'));
afterAll(() => rmSync(folder, { recursive: true }));
const save = async (shown: Table, name: string) => readFileSync(await shown.save(join(folder, name)), 'utf8');

const getText = (shown: Table) => (shown[displaySymbol]() as MimeBundle)['text/plain'] as string;
const getCells = (shown: Table) =>
  getText(shown)
    .split('\n\n')[0]!
    .split('\n')
    .map((line) => line.trim().split(/ {2,}/));

const measure = (mean: number, half: number) => ({
  trials: 300,
  mean,
  low: mean - half,
  high: mean + half,
  confidence: 0.95,
  p95: 2 * mean,
});
const rows = [
  { loss: 0.07, success: wilson(299, 300), unsafe: wilson(1, 300), time: measure(214.4321, 6) },
  { loss: 0.3, success: wilson(100, 300), unsafe: wilson(0, 300), time: measure(1292.87, 28) },
];

describe('a table of results', () => {
  test('has units, is rounded to the precision of its intervals, and states its trials', () => {
    expect(getCells(table(rows))).toEqual([
      ['Message loss (%)', 'Success (%)', 'Unsafe (%)', 'Mean time'],
      ['7', '99.7', '0.3', '214'],
      ['30', '33.3', '0.0', '1293'],
    ]);
    expect(getText(table(rows))).toContain('300 trials per row');
  });

  test.each([
    [wilson(1, 3), '33'],
    [wilson(333_333, 1_000_000), '33.33'],
    [wilson(1, 1_000_000), '0.0001'],
    [measure(0.0123456, 0.0004), '0.0123'],
    [measure(2.125, 0), '2.125'],
    [measure(-0.01, 0.5), '0.0'],
    [measure(Number.NaN, 0), '–'],
  ])('shows %j as %s', (result, text) => {
    expect(getCells(table([{ result }]))[1]).toEqual([text]);
  });

  test('shows the chosen columns, headings, digits and intervals', () => {
    const columns = { success: 'Agreed', time: 'Latency', 'time p95': 'Tail' };
    const shown = table(rows, { columns, intervals: true, digits: { 'time p95': 1 } });
    expect(getCells(shown).slice(0, 2)).toEqual([
      ['Agreed (%)', 'Latency', 'Tail'],
      ['99.7 [98.1, 99.9]', '214 [208, 220]', '428.9'],
    ]);
    expect((shown[displaySymbol]() as MimeBundle)['text/html']).toContain('[98.1,\u00a099.9]');
    expect(getText(shown)).toContain('95% confidence intervals');
  });

  test('gives simulated times their unit, also under a heading of the user', () => {
    const compared = compare(paxosRound, { nodes: 3 }, { trials: 10 });
    expect(getCells(table(compared))[0]).toContain('Mean time (ms)');
    expect(getCells(table(compared, { columns: { 'time p95': 'Tail' } }))[0]).toEqual(['Tail (ms)']);
    const swept = sweep(paxosRound, { delay: [1, 2] }, { trials: 10 });
    expect(getCells(table(swept))[0]).toContain('Message delay (ms)');
  });

  test('keeps the names, the fractions and every digit in CSV', async () => {
    expect(await save(table(rows), 'all.csv')).toContain(
      `loss,success,unsafe,time\n0.07,${299 / 300},${1 / 300},214.4321\n`,
    );
    const chosen = table(rows, { columns: { time: 'Latency' }, intervals: true });
    expect(await save(chosen, 'chosen.csv')).toContain(`time,time low,time high\n214.4321,${214.4321 - 6},`);
  });

  test("takes a user's own rows too, unless they give a rate in per cent", () => {
    expect(getCells(table([...rows, { loss: 0.1, success: 0.9325 }]))[3]).toEqual(['10', '93.25', '–', '–']);
    expect(() => table([...rows, { loss: 0.1, success: 93 }])).toThrow(
      /'success' in row 3.*For 93%, write 0.93/,
    );
  });

  test.each([[[0.005, 0.01]], [[0.01, 0.1]]])(
    'leaves the losses %j and times as the user converted them',
    (loss) => {
      const converted = compare(paxosRound, { nodes: 3, loss }, { trials: 10 }).map((row) => ({
        loss: 100 * row.loss,
        time: row.time.mean / 1000,
        success: row.success,
      }));
      const [headings, ...cells] = getCells(table(converted));
      expect(headings).toEqual(['Message loss', 'Time', 'Success (%)']);
      expect(cells.map(([first]) => Number(first))).toEqual(loss.map((share) => 100 * share));
    },
  );

  test("keeps every column of a user's rows that only resemble those of a sweep", () => {
    const own = [{ outcome: 'ok', trials: 10, time: 5, 'time low': 4, 'time high': 6, 'time p95': 9 }];
    expect(getCells(table(own))[1]?.slice(2).map(Number)).toEqual([5, 4, 6, 9]);
    expect(getText(table(own))).not.toContain('confidence');
  });

  test("does not take a user's times in seconds for rates or milliseconds", () => {
    const own = [{ time: 0.01234, 'time count': 30, 'time low': 0.01204, 'time high': 0.01264 }];
    const [headings, cells] = getCells(table(own));
    expect(headings?.join()).not.toMatch(/%|ms/);
    expect(cells).toEqual(['0.0123', '30', '0.0120', '0.0126']);
  });
});

describe("a table of a figure's rows", () => {
  test('shows each result with its interval in one column, and saves all columns as CSV', async () => {
    const figure = curve(rows, { x: 'loss', y: 'success' });
    expect(getCells(table(figure.rows))[1]).toEqual([
      '7',
      '99.7 [98.1, 99.9]',
      '0.3 [0.1, 1.9]',
      '214 [208, 220]',
    ]);
    expect(readRows(await table(figure.rows).save(join(folder, 'figure.csv')))).toEqual(figure.rows);
  });

  test("shows the means of a user's runs, whose unit it does not know", () => {
    const runs = [3, 5].flatMap((nodes) => [0.11, 0.14, 0.12].map((time) => ({ nodes, time: nodes * time })));
    const [headings, first] = getCells(table(curve(runs, { x: 'nodes', y: 'time' }).rows));
    expect(headings?.join()).not.toMatch(/%|ms/);
    expect(first?.at(-1)).toMatch(/^0\.37 \[0\.\d\d, 0\.\d\d\]$/);
  });

  test('has units for the rows of compare', () => {
    const figure = lossCurve(compare(paxosRound, { nodes: 3, loss: [0, 0.2] }, { trials: 300 }));
    expect(getCells(table(figure.rows))[0]).toEqual(['Message loss (%)', 'Success (%)', 'Exact (%)']);
    expect(getText(table(figure.rows))).not.toMatch(/\.\d{3}/);
  });
});

describe('a wide table in LaTeX', () => {
  test('wraps its headings and long cells, and takes a font that fits', async () => {
    const latex = await save(table(rows.map((row) => ({ ...row, note: 'word '.repeat(20) }))), 'wide.tex');
    expect(latex).toContain(String.raw`Message\\loss (\%)`);
    expect(latex).not.toContain('word '.repeat(6));
    expect(latex).toContain(String.raw`\ifdim\wd0>\linewidth`);
  });

  test('continues below itself, and repeats the columns that tell its rows apart', async () => {
    const results = Object.fromEntries(Array.from({ length: 12 }, (_, i) => [`result ${i}`, 1000 + i]));
    const latex = await save(
      table([3, 5].map((nodes) => ({ protocol: 'Paxos', nodes, ...results }))),
      'split.tex',
    );
    const parts = latex.match(/^Paxos & 5 & .*/gm) ?? [];
    expect(parts).toHaveLength(2);
    expect(parts.join().match(/\d{4}/g)?.map(Number)).toEqual(Object.values(results));
  });
});

test("a saved table states an unfair comparison, and the level of a user's intervals", async () => {
  const protocols = { Fast: () => paxosRound({ delay: 1 }), Slow: () => paxosRound({ delay: 5 }) };
  const unfair = compare(protocols, { nodes: 3 }, { trials: 5 });
  expect(await save(table(unfair), 'unfair.tex')).toContain('Not like for like');
  const runs = [4, 5, 9].map((time) => ({ nodes: 3, time }));
  expect(getText(table(curve(runs, { x: 'nodes', y: 'time' }).rows))).toContain('95% confidence intervals');
});

test("the table of a figure's rows states the level that they were sampled with", () => {
  const sampled = compare(paxosRound, { nodes: [3, 5], loss: [0.1, 0.3] }, { trials: 20, confidence: 0.99 });
  const costs = sampled.map(({ nodes, loss, messages }) => ({ nodes, loss, messages }));
  for (const figure of [heatMap(sampled), curve(costs, { x: 'loss', y: 'messages' })])
    expect(getText(table(figure.rows))).toContain('99% confidence intervals');
});

test.each([
  ['λ', '$\\lambda$', false],
  ['(1 − p)⁴', '(1 $-$ p)$^{4}$', false],
  ['10⁻¹² q₁', '10$^{-12}$ q$_{1}$', false],
  ['✔\ufe0f ✗', '$\\surd$ $\\times$', false],
  ['Gödel ± 5 µs', 'Gödel ± 5 µs', false],
  ['節', '節', true],
  ['🙂', '🙂', true],
])('LaTeX has %s as %s, with a warning only if pdfLaTeX lacks it', async (note, source, warns) => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  expect(await save(table([{ note }]), 'signs.tex')).toContain(source);
  expect(warn.mock.calls).toEqual(warns ? [[expect.stringContaining(`cannot typeset '${note}'`)]] : []);
});

test('a very long table is shortened in a cell, and saved whole', async () => {
  const long = table(Array.from({ length: 1200 }, (_, i) => ({ name: `run${i}` })));
  for (const shown of Object.values(long[displaySymbol]() as MimeBundle)) {
    expect(String(shown).match(/run\d/g)).toHaveLength(1000);
    expect(shown).toContain('200 more rows');
  }
  for (const name of ['long.csv', 'long.md', 'long.tex'])
    expect((await save(long, name)).match(/run\d/g)).toHaveLength(1200);
});
