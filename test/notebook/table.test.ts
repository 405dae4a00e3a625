import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { always, explore, fuzz, machine, sometimes, system } from '../../src/index.js';
import { displaySymbol, type MimeBundle } from '../../src/jupyter/display.js';
import { percent, table } from '../../src/notebook/table.js';

const bundle = (rows: unknown): MimeBundle => table(rows as never)[displaySymbol]() as MimeBundle;
const text = (rows: unknown): string[] => (bundle(rows)['text/plain'] as string).split('\n');
const html = (rows: unknown): string => bundle(rows)['text/html'] as string;

describe('a plain-text table', () => {
  test('aligns text left and numbers right, under their headers', () => {
    expect(
      text([
        { name: 'A', nodes: 3, share: '7.5%' },
        { name: 'longer', nodes: 101, share: '100%' },
      ]),
    ).toEqual([
      'name    nodes  share', //
      'A           3   7.5%',
      'longer    101   100%',
    ]);
  });

  test('treats a column as numeric only if every cell is a number', () => {
    expect(
      text([
        { lost: '3, 4', more: 1 },
        { lost: '12', more: 'none' },
      ]),
    ).toEqual(['lost  more', '3, 4  1', '12    none']);
  });

  test('has the columns of all rows, and a dash for each missing value', () => {
    expect(
      text([
        { a: 1, b: null },
        { a: Number.NaN, b: 2, c: 3 },
      ]),
    ).toEqual(['a  b  c', '1  –  –', '–  2  3']);
  });

  test('shows fractions to six significant digits, integers in full, and booleans as words', () => {
    expect(text([{ third: 1 / 3, whole: 12345678, small: 1e-9, is: true }])[1]).toBe(
      '0.333333  12345678   1e-9  true',
    );
    expect(text([{ sum: 0.1 + 0.2, below: -2.5 }])[1]).toBe('0.3   -2.5');
  });
});

describe('an HTML table', () => {
  test('aligns text left and numbers right', () => {
    expect(html([{ name: 'A', nodes: 3 }])).toContain(
      '<table><thead><tr><th style="text-align:left">name</th><th style="text-align:right">nodes</th></tr></thead>' +
        '<tbody><tr><td style="text-align:left">A</td><td style="text-align:right">3</td></tr></tbody></table>',
    );
  });

  test('aligns a column of numbers right, even if a dash stands for a missing one', () => {
    const shown = html([
      { vote: '–', note: '–' },
      { vote: 1, note: 'late' },
    ]);
    expect(shown.match(/right|left/g)?.join()).toBe('right,left,right,left,right,left');
  });

  test('escapes HTML in cells and headers', () => {
    const shown = html([{ '<b>': '<script>alert("&")</script>' }]);
    expect(shown).not.toMatch(/<script|<b>/);
    expect(shown).toContain('&lt;script&gt;alert(&#34;&amp;&#34;)&lt;/script&gt;');
    expect(shown).toContain('&lt;b&gt;');
  });
});

describe('table()', () => {
  test.each<[string, unknown, RegExp]>([
    ['an empty array', [], /at least one row, but was given an array of length 0/],
    ['a row that is not in an array', { nodes: 3 }, /array of at least one row, but was given an object/],
    ['undefined', undefined, /was given undefined/],
    [
      'a row that is not an object',
      [{ nodes: 3 }, 4],
      /Row 2 of a table must be an object such as \{ nodes: 3 \}, but is 4/,
    ],
    ['a row that is a list', [[3]], /Row 1 .* is an array of length 1/],
    ['a cell that is a list', [{ lost: [3] }], /The column 'lost' of a table holds an array of length 1/],
    ['a misspelt field', [{ nodes: 3, loss: undefined }], /The column 'loss' of a table holds undefined/],
  ])('refuses %s', (_, rows, message) => {
    expect(() => table(rows as never)).toThrow(message);
  });
});

describe('percent()', () => {
  test('shows one decimal place by default, or the requested number', () => {
    expect(percent(0.7461)).toBe('74.6%');
    expect(percent(1)).toBe('100.0%');
    expect(percent(0.7461, 0)).toBe('75%');
    expect(percent(0.000012, 4)).toBe('0.0012%');
  });

  test('refuses a value that is not a finite number, and invalid `digits`', () => {
    expect(() => percent('0.5' as never)).toThrow(
      /takes a finite number, such as 0.746, but was given '0.5'/,
    );
    expect(() => percent(Number.NaN)).toThrow(/was given NaN/);
    expect(() => percent({ rate: 0.5 } as never)).toThrow(/was given an object/);
    expect(() => percent(0.5, -1)).toThrow(/`digits` of percent\(\) must be a whole number from 0 to 20/);
  });
});

describe('saving a table', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorumlab-table-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  const results = table([
    { my_name: '=a|b\n<i>', rate: 1 / 3 },
    { my_name: '[\\x{y}] 5% & $2 --', rate: 2 },
  ]);
  const save = async (name: string) => readFileSync(await results.save(join(folder, name)), 'utf8');

  test('CSV has full precision and escapes spreadsheet formulas', async () => {
    expect(await save('new/a.csv')).toBe(`my_name,rate\n"'=a|b\n<i>",${1 / 3}\n[\\x{y}] 5% & $2 --,2\n`);
  });

  test('Markdown escapes special characters', async () => {
    expect(await save('a.MD')).toBe(String.raw`| my\_name | rate |
| :--- | ---: |
| =a\|b<br>\<i\> | 0.333333 |
| \[\\x{y}\] 5% \& \$2 -- | 2 |
`);
  });

  test('LaTeX escapes special characters', async () => {
    expect(await save('a.tex')).toBe(String.raw`\begin{tabular}{lr}
\hline
my\_name & rate \\
\hline
=a\textbar{}b \textless{}i\textgreater{} & 0.333333 \\
{[}\textbackslash{}x\{y\}] 5\% \& \$2 -{}- & 2 \\
\hline
\end{tabular}
`);
  });

  test('an unsupported extension is refused', async () => {
    await expect(save('a.xlsx')).rejects.toThrow('a table can be saved as .csv, .md, .tex only');
  });
});

describe('a table of searches', () => {
  // One node that decides at once has two states: before its start, and after.
  const deciding = (value: number) =>
    system({ nodes: 1, role: machine({ state: () => ({}), start: (_, node) => node.decide(value) }) });
  const neverOne = always('never 1', ({ nodes }) => nodes[0]?.decided !== 1);
  const two = sometimes('decides 2', ({ nodes }) => nodes[0]?.decided === 2);
  const split = (lines: string[]) => lines.map((line) => line.trim().split(/ {2,}/));

  test('has a row for each label, with the verdicts and the number of states', () => {
    const searches = {
      zero: explore(deciding(0), { properties: [neverOne] }),
      one: explore(deciding(1), { properties: [neverOne] }),
    };
    const shown = table(searches, { label: 'decision' })[displaySymbol]() as MimeBundle;
    expect(split((shown['text/plain'] as string).split('\n'))).toEqual([
      ['decision', 'never 1', 'states'],
      ['zero', 'holds', '2'],
      ['one', 'violated', '2'],
    ]);
  });

  test('does not present an unfinished or random search as a proof', () => {
    const properties = [neverOne, two];
    const [, cutOff, random] = split(
      text({
        short: explore(deciding(0), { properties, limits: { states: 1 } }),
        random: fuzz(deciding(0), { properties, limits: { steps: 10 } }),
      }),
    );
    expect(cutOff?.slice(0, 3)).toEqual(['short', 'open (search cut off)', 'open (search cut off)']);
    expect(random?.slice(0, 3)).toEqual(['random', 'no violation found', 'not found']);
  });

  test('refuses a row that is no search, and two columns with one name', () => {
    const search = explore(deciding(0), { properties: [neverOne] });
    expect(() => text({ good: search, bad: search.properties[0] })).toThrow(
      /row 'bad'.*explore\(\) or fuzz\(\)/,
    );
    expect(() => table({ search }, { label: 'never 1' })).toThrow(/two columns called 'never 1'/);
  });
});
