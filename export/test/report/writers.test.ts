import { NodeCompiler } from '@myriaddreamin/typst-ts-node-compiler';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { buildDocument } from '../../src/report/build-document.js';
import { createReport } from '../../src/report/index.js';
import { quote } from '../../src/report/math/typst.js';
import { parseNotebook } from '../../src/report/parse-notebook.js';
import { PREAMBLE } from '../../src/report/pdf.js';
import { writeTypst } from '../../src/report/typst.js';
import { checkWellFormed, code, display, markdown, openReport, PNG, plot, SVG, stream } from './notebooks.js';

const typst = NodeCompiler.create();
const createPdf = (cells: readonly unknown[]) => createReport({ cells }, { format: 'pdf' });

it('keeps special characters as text in every format', async () => {
  const unit = fc.constantFrom(...'"\\#$*_`<>&[]{}@;/éЖ', '#panic()', '</w:t>', ']]>', '&amp;', '\\u{41}');
  const lines = fc.sample(fc.string({ unit, minLength: 1, maxLength: 40, size: 'max' }), 60);
  const cells = lines.map((line) => code(line, stream(line)));
  const twice = lines.flatMap((line) => [line, line]);
  expect((await openReport(cells)).texts('pre')).toEqual(twice);
  expect((await openReport(cells, { format: 'docx' })).text).toContain(twice.join(''));
  expect((await createPdf(cells)).warnings).toEqual([]);
  const mainFileContent = `#metadata((${lines.map(quote).join()})) <lines>`;
  expect(typst.query({ mainFileContent }, { selector: '<lines>', field: 'value' })).toEqual([lines]);
});

it('writes every cell of ragged tables with overlapping spans', async () => {
  const span = fc.integer({ min: 1, max: 4 });
  let count = 0;
  const cells = fc
    .sample(fc.array(fc.array(fc.tuple(span, span), { maxLength: 6 }), { maxLength: 4 }), 30)
    .map((rows) => {
      const html = rows.map(
        (row) =>
          `<tr>${row.map(([x, y]) => `<th colspan=${x} rowspan=${y}>a_rather_wide_cell_${count++};`).join('')}`,
      );
      return markdown(`<table>${html.join('')}</table>`);
    });
  expect((await createPdf(cells)).warnings).toEqual([]);
  for (const format of ['html', 'docx'] as const) {
    expect(new Set((await openReport(cells, { format })).text.match(/cell_\d+;/g)).size).toBe(count);
  }
});

it.each([
  ['\\lvert Q\\rvert > n/2', ['|', '|']],
  ['\\vert Q \\vert', ['|', '|']],
  ['x^{+}', ['+']],
  ['= 5 +', ['=', '+']],
  ['(a+) [0,1)', ['+', '[', ')']],
  ['\\left]0,1\\right[', [']', '[']],
  ['\\mathrm{size} = 5\\%', ['size', '%']],
  ['\\bigcup_i Q_i', ['⋃']],
  ['\\begin{aligned} a &= \\lvert b\\rvert^+ \\end{aligned}', ['|', '|', '+']],
  ['f(a+b) = +c/[d] < \\sum_i x', []],
])(
  'in the Word equation for %s, exactly the symbols that LibreOffice cannot parse are marked as literal text',
  async (latex, literals) => {
    const { source, warnings } = await openReport([markdown(`$${latex}$`)], { format: 'docx' });
    expect(warnings).toEqual([]);
    expect([...source.matchAll(/<m:lit .*?<m:t\b[^>]*>([^<]*)/g)].map(([, text]) => text)).toEqual(literals);
  },
);

it('in a Word equation, adjacent variables that would spell a LibreOffice keyword are written separately', async () => {
  const { texts } = await openReport([markdown('$n_{in}$')], { format: 'docx' });
  expect(texts('m:t')).toEqual(['n', 'i', 'n']);
});

it('leaves out an SVG that crashes the PNG renderer, names its cell and keeps the others', async () => {
  const far = SVG.replace('<circle', '<g opacity="0.5"><circle cx="9000" r="9"/></g><circle');
  const { source, warnings } = await openReport(
    [far, SVG].map((svg) => code('', display({ 'image/svg+xml': svg }))),
    { format: 'docx' },
  );
  expect(warnings).toEqual([
    expect.stringMatching(/^cell 1\b.*: the image is left out: the PNG renderer crashed/),
  ]);
  expect(source.match(/<w:drawing>/g)).toHaveLength(1);
});

it('writes a bracket with an exponent as a literal, which LibreOffice needs', async () => {
  const { source, texts } = await openReport([markdown('$(1-p)^n \\sqrt[3]{x}$')], { format: 'docx' });
  expect(source.match(/<m:lit\b/g)).toHaveLength(2);
  expect([texts('m:sup'), texts('m:deg')]).toEqual([['n'], ['3']]);
});

it.each(['<ul><li>', '<blockquote>', '<table><tr><td>'])(
  'writes a PDF however deeply %s is nested',
  async (tag) => {
    const { warnings } = await createPdf(
      [2, 8, 9].map((depth) => markdown(`${tag.repeat(depth)}<pre>x</pre>`)),
    );
    expect(warnings.at(-1)).toMatch(/^cell 3\b.*: .*nested too deeply/);
  },
);

it('omits a damaged image from a PDF with a warning, and keeps the other images', async () => {
  const { content, warnings } = await createPdf(
    [PNG, PNG.subarray(0, 60)].map((bytes) => code('', display({ 'image/png': bytes.toString('base64') }))),
  );
  expect(warnings).toEqual([expect.stringMatching(/^cell 2\b.*: the image is left out/)]);
  expect(Buffer.from(content).toString('latin1')).toMatch(/\/Subtype\s*\/Image/);
});

it('gives the whole path of an image that is left out', async () => {
  const path = `${'figures/'.repeat(15)}loss.png`;
  const { warnings } = await openReport([markdown(`![](${path})`)]);
  expect(warnings).toEqual([expect.stringContaining(`the image '${path}' is left out`)]);
});

it('reports a character that no font has', async () => {
  expect((await createPdf([markdown('\u{10fffd}')])).warnings).toEqual([expect.stringContaining('U+10FFFD')]);
});

it.each(['<a><b></a>', '<a>R&D</a>', '<a>\u0001</a>', '<w:a/>'])(
  'would notice the malformed XML %j in a Word file',
  (xml) => expect(() => checkWellFormed(xml)).toThrow(),
);

it('keeps a vector figure with its caption in Word, and replaces characters that are invalid in XML', async () => {
  const { source, text } = await openReport([code('', plot({ caption: 'a\0b\ud800' }))], { format: 'docx' });
  expect(source).toMatch(/"Figure"\/><w:keepNext\/>.*svgBlip.*"Caption"/);
  expect(text).toContain('Figure 1. a\ufffdb\ufffd');
});

it('sets a title, author name and heading right-to-left if their first letter is from a right-to-left script', async () => {
  const cells = [markdown('# דוח (Paxos)\n\nName: עדה (4)\n\n## תוצאות (1)'), code('// שלום')];
  expect((await openReport(cells, { format: 'docx' })).texts('w:bidi')).toHaveLength(3);
  expect((await openReport(cells)).source).toContain('<h1 dir="rtl">דוח');
  const document = await buildDocument(
    parseNotebook({ cells }, () => {}),
    {},
    () => {},
  );
  expect(writeTypst(document, { embed: () => '', onText: () => {} }).match(/dir:rtl/g)).toHaveLength(3);
});

it.each(['Markdown', 'printed'])(
  'keeps "Table continued" on the page of the rest of a %s table',
  async (kind) => {
    const rows = Array.from({ length: kind === 'printed' ? 9 : 5 }, (_, row) =>
      Array.from({ length: 9 }, (_, column) => `row${row}_column${column}`).join(' | '),
    );
    const table =
      kind === 'printed'
        ? code('', stream(rows.join('\n')))
        : markdown(rows.toSpliced(1, 0, '|-'.repeat(9)).join('\n'));
    const document = await buildDocument(
      parseNotebook({ cells: [table] }, () => {}),
      {},
      () => {},
    );
    const report = writeTypst(document, { embed: () => '', onText: () => {} });
    // Each copy is on shorter pages, so that a break falls at every line.
    const heights = Array.from({ length: 30 }, (_, i) => 520 - 8 * i);
    const mainFileContent = `${PREAMBLE}
#show regex("Table continued|row1_column8"): it => [#it#context [#metadata(here().page()) <page>]]
${heights.map((height) => report.replace(/height:[\d.]+pt/, `height:${height}pt`)).join('\n')}`;
    const pages: number[] = typst.query({ mainFileContent }, { selector: '<page>', field: 'value' });
    expect(pages).toHaveLength(2 * heights.length);
    expect(pages.at(-1)).toBeGreaterThan(heights.length);
    expect(pages.filter((_, i) => i % 2 === 0)).toEqual(pages.filter((_, i) => i % 2 === 1));
  },
);
