import { NodeCompiler } from '@myriaddreamin/typst-ts-node-compiler';
import { describe, expect, it } from 'vitest';
import { compare, paxosRound, table } from '../../../src/index.js';
import { displaySymbol } from '../../../src/jupyter/display.js';
import { buildDocument } from '../../src/report/build-document.js';
import { renderExcerpt } from '../../src/report/excerpt.js';
import { parseNotebook } from '../../src/report/parse-notebook.js';
import { PREAMBLE } from '../../src/report/pdf.js';
import { writeTypst } from '../../src/report/typst.js';
import { createWebPage } from '../../src/report/web-page/index.js';
import { code, display, markdown, openReport, plot, stream } from './notebooks.js';

const show = async (...given: Parameters<typeof table>) => display(await table(...given)[displaySymbol]());
const rows = compare(paxosRound, { nodes: [3, 5], loss: 0.2 }, { trials: 20, seed: 71 });
/** The outputs of tables with a built-in caption, whose first headings are "a", "b" and "c". */
const [a, b, c] = (await Promise.all(
  ['a', 'b', 'c'].map((nodes) => show(rows, { columns: { nodes, success: 'success' } })),
)) as [object, object, object];
const ownNumbers = await show([{ own: 1 }]);
const run = (...outputs: object[]) => code(`show(${JSON.stringify(outputs).length})`, ...outputs);
const text = (...paragraphs: string[]) => markdown(paragraphs.join('\n\n'));
const pipes = (heading: string): string => `| ${heading} |\n|-|\n| 1 |`;
const tag = (cell: object, name: string) => ({ ...cell, metadata: { tags: [name] } });
const drawn = plot({ caption: 'Built in.' });
const [one, two, three] = ['Table 1. One.', 'Table 2. Two.', 'Table 3. Three.'] as const;

/** Describes each captioned table as "its first heading: its caption", with … for a built-in caption. */
async function openTables(...given: Parameters<typeof openReport>) {
  const report = await openReport(...given);
  const found = report.source.matchAll(/<figcaption>(.*?)<\/figcaption><table>.*?<t[hd] .*?>(.*?)<\/t[hd]>/g);
  const tables = [...found].map(([, caption, heading]) =>
    `${heading}: ${caption}`.replace(/<.*?>/g, '').replace(/Simulated results.*/, '…'),
  );
  return { ...report, tables };
}

describe('the caption of a table', () => {
  it.each([
    ['below displayed tables', [run(a), text(one), run(b), text(two, 'Prose.')]],
    ['above displayed tables', [text(one), run(a), text(two), run(b)]],
    ['above, at the end of a text', [text('Prose.', one), run(a), text('Prose.', two), run(b)]],
    ['below, after a discussion', [run(a), text('Prose.', one), run(b), text('Prose.', two)]],
    ['below, after a cell that saves', [run(a), run(stream('a.csv')), text(one), run(b), text(two)]],
    ['above one table and below the next', [text(one), run(a), run(b), text(two)]],
    ['below one table and above the next', [run(a), text(one, 'Prose.', two), run(b)]],
    ['below a cell with two tables', [run(a, b), text(one, two)]],
    ['above a cell with two tables', [text('Prose.', one, two), run(a, b)]],
    ['above Markdown tables', [text(one, pipes('a'), two, pipes('b'))]],
    ['below Markdown tables', [text(pipes('a'), one, pipes('b'), two)]],
    ['above Markdown tables, without a blank line', [text(`${one}\n${pipes('a')}`, `${two}\n${pipes('b')}`)]],
    ['in the cells above Markdown tables', [text(one), text(pipes('a')), text(two), text(pipes('b'))]],
    ['in the cells below Markdown tables', [text(pipes('a')), text(one), text(pipes('b')), text(two)]],
    ['above a displayed and a Markdown table', [text(one), run(a), text(two, pipes('b'))]],
    ['above a Markdown and a displayed table', [text(one, pipes('a'), two), run(b)]],
    ['below a displayed and a Markdown table', [run(a), text(one, pipes('b'), two)]],
    [
      'after a table without a caption',
      [text(pipes('x'), 'Prose.'), text(one, pipes('a')), run(b), text(two)],
    ],
    [
      'before a table without a caption',
      [run(a), text('Prose.', one), text('Prose.', pipes('x'), 'Prose.'), text(two, pipes('b'))],
    ],
    [
      'displayed by the cell',
      [run(display({ 'text/markdown': one }), a, display({ 'text/markdown': two }), b)],
    ],
    [
      'in and below HTML tables',
      [
        text(`<table><caption>${one}</caption><tr><td>a</table>`),
        run(display({ 'text/html': '<table><tr><td>b</table><p>and 5 more</p>' })),
        text(two),
      ],
    ],
  ])('may stand %s', async (_, cells) => {
    for (const showsCode of [true, false]) {
      const { tables, text, warnings } = await openTables(cells, { code: showsCode });
      expect([tables, warnings]).toEqual([[`a: ${one}`, `b: ${two}`], []]);
      expect(text.split('Appendix')[0]?.match(/Table \d|Simulated results/g)).toEqual(['Table 1', 'Table 2']);
    }
  });

  it.each([
    ['Table 3. Rates', 'Table 3.'],
    ['Table 3: Rates', 'Table 3:'],
    ['Table 3 Rates', 'Table 3'],
    ['Table 3 – rates', 'Table 3'],
    ['Table 4.2. Rates', 'Table 4.2.'],
    ['Table L1.2 Rates', 'Table L1.2'],
    ['Tab. 3: Rates', 'Tab. 3:'],
    ['TABLE IV. Rates', 'TABLE IV.'],
    ['**Table 3.** Rates', 'Table 3.'],
    ['*Table 3. Rates*', 'Table 3.'],
    ['**Table** 3. Rates', 'Table 3.'],
  ])('may be %j, and has the bold label %j', async (caption, label) => {
    const { tables, texts } = await openTables([run(a), text(caption)]);
    expect(tables).toEqual([`a: ${caption.replaceAll('*', '')}`]);
    expect(
      texts('strong')
        .join('')
        .split(/a(?=success)/)[0],
    ).toBe(label);
  });

  it.each(['Table 2 shows more.', 'Tables 2 and 3 agree.', 'Table entries: rates.', 'Table 2.5 is next.'])(
    'is not the prose %j',
    async (prose) => {
      const { tables, source, warnings } = await openTables([run(a), text(prose)]);
      expect([tables, warnings]).toEqual([['a: Table 1. …'], []]);
      expect(source).toContain(`>${prose}</p>`);
    },
  );

  it.each([
    ['below, in their order', [run(a, drawn), text(one, 'Figure 1. Mine.')]],
    ['below, in the other order', [run(a, drawn), text('Figure 1. Mine.', one)]],
    ['below, after a discussion', [run(a, drawn), text('Prose.', one, 'Figure 1. Mine.')]],
    ['above', [text(one, 'Figure 1. Mine.'), run(drawn, a)]],
    ['between them', [run(a), text(one, 'Figure 1. Mine.'), run(drawn)]],
    ['between them, crosswise', [run(drawn), text('Figure 1. Mine.', one), run(a)]],
  ])('and that of a figure may stand %s', async (_, cells) => {
    const { texts, warnings } = await openReport(cells);
    expect([texts('figcaption').sort(), warnings]).toEqual([['Figure 1. Mine.', one], []]);
  });

  it.each([
    [
      'between two displayed tables',
      [run(a), text('Prose.', one), run(b)],
      /^cell 2\b.*: .*to the next table/,
    ],
    ['between two Markdown tables', [text(pipes('a'), one, pipes('b'))], /^cell 1\b.*: .*between two tables/],
    [
      'between a displayed and a Markdown table',
      [run(a), text(two, pipes('b'))],
      /^cell 2\b.*: .*between two/,
    ],
    [
      'that skips a number between two tables',
      [run(a), text(two), run(b)],
      /^cell 3\b.*: .*"Table 2" above it/,
    ],
    [
      'after one that skips a number',
      [run(a), text(two), run(b), text(three), run(c)],
      /^cell 5\b.*: .*"Table 3" above it/,
    ],
    [
      'after prose and a table',
      [text(pipes('x'), 'Prose.'), text(one), run(a)],
      /^cell 2\b.*: .*to the next table/,
    ],
    ['after a table in text', [run(stream('n\n1')), text(one), run(a)], /^cell 2\b.*: .*to the next table/],
    [
      'that leaves its table to the next caption',
      [text(one, 'Prose.'), run(a), text(two), run(ownNumbers)],
      /^cell 1\b.*: .*"Table 1" is given to no table/,
    ],
    [
      'within the text above a table of own numbers',
      [text(one, 'Prose.'), run(ownNumbers)],
      /^cell 1\b.*: .*"Table 1" is given to no table/,
    ],
    [
      'within the text below',
      [run(a), text('Prose.', one, 'Prose.')],
      /^cell 2\b.*: .*"Table 1" is given to no table/,
    ],
    ['within the text above', [text(one, 'Prose.'), run(a)], /^cell 1\b.*: .*"Table 1" is given to no table/],
    ['for too many tables', [text(one), run(a, b)], /^cell 1\b.*: the tables after it \(2\)/],
    ['with a repeated number', [run(a), text(one, pipes('b'), one)], /^cell 2\b.*: .*second.*"Table 1"/],
  ])('gets a warning if it is one %s', async (_, cells, warning) => {
    expect((await openReport(cells)).warnings).toEqual([expect.stringMatching(warning)]);
  });

  it.each([
    ['after', text(two, 'Prose.', pipes('b')), [`a: ${two}`]],
    ['before', text('Prose.', two, pipes('b')), ['a: Table 1. …', `b: ${two}`]],
  ])('between two tables is clear with a line of text %s it', async (_, cell, expected) => {
    const { tables, warnings } = await openTables([run(a), cell]);
    expect([tables, warnings]).toEqual([expected, []]);
  });

  it.each([
    ['a removed cell', [tag(run(a), 'remove-cell'), text(one)]],
    ['a removed output', [text(one), tag(run(a), 'remove-output')]],
    ['a removed Markdown table', [tag(text(pipes('a')), 'remove-cell'), text(one)]],
  ])('of %s stays a paragraph, and goes to no other table', async (_, cells) => {
    const { tables, texts, warnings } = await openTables([...cells, run(b), text(two)]);
    expect([tables, warnings]).toEqual([[`b: ${two}`], []]);
    expect(texts('p')).toContain(one);
    expect(texts('th')).not.toContain('a');
  });

  it('is not taken by a removed table that has its own', async () => {
    const cells = [tag(text(one, pipes('a')), 'remove-cell'), text(two), run(b)];
    expect((await openTables(cells)).tables).toEqual([`b: ${two}`]);
  });

  it('belongs to the first part of a wide table, also when it is written below the last', async () => {
    const columns = Array.from({ length: 12 }, (_, index) => `a_wide_column_${index}`);
    const wide = `|${columns.join('|')}|\n${'|-'.repeat(12)}|\n${'|1'.repeat(12)}|`;
    const report = await openTables([text(wide, one)]);
    expect(report.tables).toEqual([`a_wide_column_0: ${one}`]);
    expect(report.text).toMatch(/Table continued.*a_wide_column_11/s);
  });

  it("of a student replaces the library's, but not its other notes", async () => {
    const long = await show(Array.from({ length: 1002 }, () => ({ success: rows[0]!.success })));
    const html = (long.data as Record<string, string>)['text/html']!.replace(/(<tr><td.*?<\/tr>)+/, '$1');
    const notice = '<p style="white-space:pre-wrap">† Not proved.</p></div>';
    const cell = run(display({ 'text/html': html.replace('</div>', notice) }));
    expect((await openReport([cell])).texts('figcaption')).toEqual([
      expect.stringMatching(/20 trials per row/),
    ]);
    const report = await openReport([cell, text('Prose.', one)]);
    expect(report.texts('figcaption')).toEqual([one]);
    expect(report.text).toMatch(/2 more rows\. save\(\) writes them all\.\s*† Not proved\./);
    expect(report.text.split('Appendix')[0]).not.toContain('per row');
  });
});

describe('the number of a table', () => {
  it.each([
    [[run(a, drawn, b)], ['a: Table 1. …', 'b: Table 2. …']],
    [
      [run(a), text(one, 'Table 2 has more loss.'), run(b)],
      [`a: ${one}`, 'b: Table 2. …'],
    ],
    [
      [text('Table 4.2. Mine.', pipes('a')), run(b)],
      ['a: Table 4.2. Mine.', 'b: Table 4.3. …'],
    ],
    [
      [run(a), run(b), text(one)],
      ['a: Table A1. …', `b: ${one}`],
    ],
    [[tag(run(a), 'remove-cell'), run(b)], ['b: Table 1. …']],
    [[text(pipes('x')), run(ownNumbers), run(a)], ['a: Table 1. …']],
    [
      [run(ownNumbers), text(three), run(a)],
      [`own: ${three}`, 'a: Table 4. …'],
    ],
    [
      [run(a), text(one), run(b)],
      [`a: ${one}`, 'b: Table 2. …'],
    ],
    [
      [text(one), run(a), run(b)],
      [`a: ${one}`, 'b: Table 2. …'],
    ],
    [
      [text(pipes('a'), 'Prose.'), text(one), run(stream('42')), text('# Next'), run(b)],
      [`a: ${one}`, 'b: Table 2. …'],
    ],
  ])('follows the previous one (%#)', async (cells, expected) => {
    const { tables, warnings } = await openTables(cells);
    expect([tables, warnings]).toEqual([expected, []]);
  });

  it('is not given to the conditions below a plot, or to the table of points', async () => {
    const conditions = display({ 'text/html': '<div class="ql-evidence"><table><tr><td>x</table></div>' });
    const cells = [text('**4.2 (3 points).** Why?'), run(drawn, conditions), text('Prose.')];
    const { texts } = await openReport(cells, { answers: true, handout: { cells: cells.slice(0, 1) } });
    expect([texts('figcaption'), texts('th')[0]]).toEqual([['Figure 1. Built in.'], 'Assignment']);
  });

  it('names it in the appendix', async () => {
    const { texts } = await openReport([run(a), text('Table 4.2. Mine.'), run(b)]);
    expect(texts('th').slice(-5)).toEqual(['Table', 'System', 'Parameters', 'Seed', 'Trials']);
    expect(texts('tr').slice(-2)).toEqual([
      expect.stringMatching(/^4\.2paxos-round.*7120$/),
      expect.stringMatching(/^4\.3paxos-round.*7120$/),
    ]);
  });

  it.each([
    ['See Table 2.', ['b: Table 2. …']],
    ['See tables 1 and **3**.', ['a: Table 1. …', 'c: Table 3. …']],
    ['See Tables 2–4.', ['b: Table 2. …', 'c: Table 3. …', 'd: Table 4. Given.']],
    ['See Table IV.', ['e: Table IV. Roman.']],
    ['See Figure 2, a stable 3 and the table a row.', []],
    ['Table 3. Mine.', ['c: Table 3. Mine.']],
  ])('lets the answer %j keep it in an answers-only report', async (answer, expected) => {
    const given = [code('a', a), code('b', b), code('c', c)];
    const rest = text(
      'Prose.',
      'Table 4. Given.',
      pipes('d'),
      'Table IV. Roman.',
      pipes('e'),
      'Prose.',
      pipes('x'),
    );
    const options = { answers: true, handout: { cells: [...given, rest] } };
    const { tables, texts } = await openTables([...given, text(answer), rest], options);
    expect([tables, texts('pre')]).toEqual([expected, []]);
    expect(texts('p')).not.toContain('Prose.');
    expect(texts('th')).not.toContain('x');
  });
});

it('the label of an outdated table stands above its caption, and does not separate the two', async () => {
  const { tables, source } = await openTables([text(one), run(a)], { outdated: [2] });
  expect(tables).toEqual([`a: ${one}`]);
  expect(source).toMatch(/Out of date.*<\/p>\s*<figure class="table">/);
});

it("a chapter on the site and a teacher's card keep a table's caption", async () => {
  const cells = [run(a), text(one), run(b)];
  const page = await createWebPage({ cells }, { resolveLink: () => undefined, saveFile: () => '' });
  for (const html of [page.content.html, (await renderExcerpt(cells)).content])
    expect(html).toMatch(/<figcaption><strong>Table 1\.<\/strong> One\..*<figcaption>Simulated results/s);
});

it("in Word, a table's caption has the style of captions, and is kept with the first rows", async () => {
  const { source } = await openReport([run(a), text(one)], { format: 'docx' });
  const [, caption, firstRow] = /(<w:p>(?:(?!<w:p>).)*<\/w:p>)<w:tbl>(.*?)<\/w:tr>/.exec(source) ?? [];
  expect(caption).toMatch(/"Caption"\/><w:keepNext\/>.*<w:b\/>.*>Table 1\.<.*> One\.</);
  expect(firstRow).toContain('<w:keepNext/>');
});

async function createTypst(cells: readonly object[]): Promise<string> {
  const document = await buildDocument(
    parseNotebook({ cells }, () => {}),
    {},
    () => {},
  );
  return writeTypst(document, { embed: () => '', onText: () => {} });
}

/** The page of each text that matches a pattern. */
function findPages(pattern: string, reports: string): number[] {
  const mainFileContent = `${PREAMBLE}
#show regex("${pattern}"): it => [#it#context [#metadata(here().page()) <page>]]
${reports}`;
  return NodeCompiler.create().query({ mainFileContent }, { selector: '<page>', field: 'value' });
}

it.each([2, 12])("in a PDF, a caption is on the page of the first of its table's %i rows", async (length) => {
  const body = Array.from({ length }, (_, row) => `| row${row}. |`).join('\n');
  const report = await createTypst([text(...Array(8).fill('Prose.'), `| h |\n|-|\n${body}`, one, 'Prose.')]);
  // Each copy is on shorter pages, so that a break falls at every line.
  const heights = Array.from({ length: 20 }, (_, i) => 470 - 8 * i);
  const copies = heights.map((height) => report.replace(/height:[\d.]+pt/, `height:${height}pt`));
  const pages = findPages('One|row0', copies.join('\n'));
  expect(pages).toHaveLength(2 * heights.length);
  expect(pages.at(-1)).toBeGreaterThan(heights.length);
  expect(pages.filter((_, i) => i % 2 === 0)).toEqual(pages.filter((_, i) => i % 2 === 1));
});

it('in a PDF, a long table before a text begins on the current page', async () => {
  const body = Array.from({ length: 45 }, (_, row) => `| row${row}. |`).join('\n');
  const report = await createTypst([text(...Array(8).fill('Prose.'), one, `| h |\n|-|\n${body}`, 'Prose.')]);
  expect(findPages('One|row0|row44', report)).toEqual([1, 1, 2]);
});
