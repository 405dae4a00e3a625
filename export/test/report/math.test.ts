import { readFileSync } from 'node:fs';
import { NodeCompiler } from '@myriaddreamin/typst-ts-node-compiler';
import { liteAdaptor } from 'mathjax-full/js/adaptors/liteAdaptor.js';
import { RegisterHTMLHandler } from 'mathjax-full/js/handlers/html.js';
import { AllPackages } from 'mathjax-full/js/input/tex/AllPackages.js';
import { TeX } from 'mathjax-full/js/input/tex.js';
import { mathjax } from 'mathjax-full/js/mathjax.js';
import { SVG } from 'mathjax-full/js/output/svg.js';
import { expect, it } from 'vitest';
import { createReport } from '../../src/report/index.js';
import { convertFormula } from '../../src/report/math/from-mathjax.js';
import { createTexParser } from '../../src/report/math/tex-parser.js';
import { writeTypstMath } from '../../src/report/math/typst.js';
import { code, display, markdown, openReport, PNG } from './notebooks.js';

const FORMULAS = readFileSync(new URL('formulas.txt', import.meta.url), 'utf8')
  .trim()
  .split(/\r?\n/);

/** The formulas of Markdown cells, which must be the same in HTML and Word. */
async function typeset(...sources: string[]): Promise<string[]> {
  const cells = sources.map((source) => markdown(source));
  const [html, word] = [await openReport(cells), await openReport(cells, { format: 'docx' })];
  expect([...html.warnings, ...word.warnings]).toEqual([]);
  const removeSpaces = (text: string): string => text.replace(/[\s\u200b]/g, '');
  expect(word.texts('m:oMath').map(removeSpaces)).toEqual(html.texts('math').map(removeSpaces));
  return html.texts('math').map(removeSpaces);
}

it('equations in HTML and Word reports contain the same letters and digits that MathJax renders', async () => {
  const adaptor = liteAdaptor();
  RegisterHTMLHandler(adaptor);
  const page = mathjax.document('', { InputJax: new TeX({ packages: AllPackages }), OutputJax: new SVG() });
  const listLetters = (text: string): string =>
    (text.normalize('NFKD').match(/[a-z\dα-ω]/gi) ?? []).sort().join('');
  for (const latex of FORMULAS) {
    const drawn = adaptor.outerHTML(page.convert(latex.replace(/\\require\{\w+\}|\\v?phantom\{.*?\}/g, '')));
    const glyphs = [...drawn.matchAll(/data-c="(\w+)"/g)].map(([, hex]) =>
      String.fromCodePoint(Number(`0x${hex}`)),
    );
    const cells = [markdown(`$$${latex.replace(/\\v?phantom\{.*?\}/g, '')}$$`)];
    for (const [format, tag] of [
      ['html', 'math'],
      ['docx', 'm:oMath'],
    ] as const) {
      const { texts, warnings } = await openReport(cells, { format });
      expect(warnings).toEqual([]);
      expect(listLetters(texts(tag).join('')), `${format}: ${latex}`).toBe(listLetters(glyphs.join('')));
    }
  }
});

it('every sample formula is typeset in a PDF without a warning', async () => {
  const cells = FORMULAS.map((latex) => markdown(`$$${latex}$$`));
  expect((await createReport({ cells }, { format: 'pdf' })).warnings).toEqual([]);
});

/** Lists the alternative text of each formula in a PDF, or undefined for one that has none. */
async function listAlternatives(...sources: string[]): Promise<(string | undefined)[]> {
  const { content } = await createReport({ cells: sources.map((one) => markdown(one)) }, { format: 'pdf' });
  const objects = Buffer.from(content).toString('latin1').split('endobj');
  return objects
    .filter((object) => object.includes('/S /Formula'))
    .map((object) => /\/Alt \((.*)\)$/m.exec(object)?.[1]?.replace(/\\(.)/g, '$1'));
}

it('a formula in a PDF has its LaTeX as alternative text, also if it is wrapped, shrunk or framed', async () => {
  const wrapped = Array(60).fill('x_1').join(' + ');
  const shrunk = `\\frac{${wrapped}}{2}`;
  const framed = '\\boxed{n > 3f}';
  const alternatives = await listAlternatives(
    'Inline $2^3$ and $\\text{"a" \\$}$.',
    '$$\n\\frac{a}\n{b}\n$$',
    '\\begin{align}a &= b\\end{align}',
    ...[wrapped, shrunk, framed].map((latex) => `$$${latex}$$`),
  );
  expect(alternatives.sort()).toEqual(
    [
      '2^3',
      '\\text{"a" \\$}',
      '\\frac{a} {b}',
      '\\begin{align}a &= b\\end{align}',
      wrapped,
      shrunk,
      framed,
    ].sort(),
  );
});

const typst = NodeCompiler.create();

it.each([
  ['1-(1-q^2)^r', '1-\\(1-q^2 attach(\\), tr: r)'],
  ['\\frac{a+1}{b} \\le \\sqrt[3]{x_i}', '(a+1)/b <= root(3, x_i)'],
  ['\\sum_{k=0}^n \\alpha_k^2', 'sum_(k=0)^n alpha_k^2'],
  ['\\hat{p} \\cdot \\overline{x}', 'hat(p) dot overline(x)'],
  ['\\left(\\frac{a}{b}\\right)', '(a/b)'],
])('the LaTeX formula %s is typeset at the same size as its native Typst equivalent', (latex, native) => {
  const math = convertFormula(createTexParser()(latex, true), true, expect.unreachable);
  const measure = (formula: string): number[] => {
    const mainFileContent = `#context [#metadata(measure(${formula}).values().map(length => length.pt())) <size>]`;
    return typst.query({ mainFileContent }, { selector: '<size>', field: 'value' })[0];
  };
  expect(measure(`math.equation(block:true,${writeTypstMath(math)})`)).toEqual(
    measure(`$ ${native} $`).map((length) => expect.closeTo(length, 0)),
  );
});

it.each([
  ['\\newcommand{\\var}{\\sigma^2} \\newcommand{\\order}{\\prec}', '\\var \\order b', 'σ2≺b'],
  ['\\newcommand{\\R}{\\mathcal{R}}', '\\R', 'ℛ'],
  ['\\newcommand{\\alpha}{a} \\renewcommand{\\quorum}{Q}', '\\alpha\\quorum', 'aQ'],
  ['\\newcommand{\\p}{a} \\newcommand{\\p}{b}', '\\p', 'b'],
  ['\\newcommand{\\nodes}[1][n]{N_{#1}}', '\\nodes + \\nodes[k]', 'Nn+Nk'],
  ['\\DeclareMathOperator*{\\best}{best}', '\\best_x', 'bestx'],
  ['\\def\\pair#1#2{(#2,#1)} \\let\\sin\\cos', '\\sin\\pair ab', 'cos(b,a)'],
  ['\\DeclarePairedDelimiters{\\ceil}{\\lceil}{\\rceil}', '\\ceil{x}', '⌈x⌉'],
  ['\\newenvironment{pair}{[}{]}', '\\begin{pair}x\\end{pair}', '[x]'],
])(
  'the definition %s applies to later cells and produces no output itself',
  async (definition, use, expected) => {
    expect(await typeset(`$${definition}$`, `$${use}$`)).toEqual([expected]);
  },
);

it('puts the limits of a sum beside the symbol in inline math, and below it in display math', async () => {
  const { texts } = await openReport([markdown('$\\sum_a \\sum\\limits_b \\max_c$ $$\\sum_d$$')]);
  expect([texts('msub'), texts('munder')]).toEqual([
    ['∑a', 'maxc'],
    ['∑b', '∑d'],
  ]);
});

it('does not carry LaTeX macros or packages over from one notebook to the next', async () => {
  expect(await typeset('$\\def\\pi{3}\\require{physics}$ $\\pi\\tr x$')).toEqual(['3trx']);
  const { texts, warnings } = await openReport([markdown('$\\pi$ $\\tr x$')]);
  expect(texts('math')[0]).toBe('π');
  expect(warnings).toEqual([expect.stringMatching(/^cell 1\b.*: .*\\tr is not defined/)]);
});

it('applies macros that are defined in hidden HTML or in cells tagged remove-cell', async () => {
  const { texts } = await openReport([
    markdown('<div style="display:none">$\\def\\a{1}$</div>'),
    markdown('$\\def\\b{2}$', { metadata: { tags: ['remove-cell'] } }),
    markdown('$\\a\\b$'),
  ]);
  expect(texts('math')).toEqual(['12']);
});

it('resolves equation references, and warns about a reference to an unnumbered equation', async () => {
  expect(await typeset('See \\eqref{a}. $$x \\tag{7} \\label{a}$$', '$\\ref{a}$')).toEqual([
    '(7)',
    'x(7)',
    '7',
  ]);
  expect((await openReport([markdown('$\\eqref{b}$')])).warnings).toEqual([expect.stringContaining('\\tag')]);
});

it('finds an equation that contains dollar signs, or is followed by a digit', async () => {
  expect(await typeset('$a \\mbox{ if $b$}$ and $\\times$2 and $\\$5$')).toEqual(['aifb', '×', '$5']);
});

it("typesets a teacher's equation inside an output that is marked as text", async () => {
  const html = '<div class="mathjax_ignore">$a$ <span class="mathjax_process">$b$</span> $c$</div>';
  const { texts } = await openReport([code('', display({ 'text/html': html }))]);
  expect(texts('math')).toEqual(['b']);
});

it('typesets equations in HTML and LaTeX outputs, unless they are marked as text', async () => {
  const html = '<table><tr><td>$a$<td>\\(b\\)<td class="mathjax_ignore">$c$<td><code>$d$</code></table>';
  const latex = ['\\[e\\]', 'f^2', 'so *$g$*', '\\begin{align}h\\end{align}'];
  const outputs = [
    display({ 'text/html': html }),
    ...latex.map((source) => display({ 'text/latex': source })),
  ];
  const { texts, text } = await openReport([code('', ...outputs)]);
  expect(texts('math')).toEqual(['a', 'b', 'e', 'f2', 'g', 'h']);
  expect(text).toMatch(/\$c\$.*\$d\$.*so \*g\*/s);
});

it('prefers the LaTeX of an output to its image, unless it cannot be typeset', async () => {
  const outputs = [
    '$\\displaystyle \\frac{1}{1-p}$',
    '$\\unknown$',
    '\\begin{tabular}{l}a\\end{tabular}',
  ].map((latex) => display({ 'text/latex': latex, 'image/png': PNG.toString('base64') }));
  const { texts, warnings } = await openReport([code('', ...outputs)]);
  expect([texts('math'), texts('img').length, warnings]).toEqual([['11−p'], 2, []]);
});

it.each([
  '\\def\\a{\\a}\\a',
  '\\require{absent}',
  '\\begin{alignat}{999999999}\\end{alignat}',
  '\\color{nocolour}x',
])('warns about the invalid LaTeX %s', async (latex) => {
  expect((await openReport([markdown(`$${latex}$`)])).warnings).toEqual([
    expect.stringMatching(/^cell 1\b.*: /),
  ]);
});

it('in Word, strikes through only the negated one of two adjacent relation symbols', async () => {
  const { texts } = await openReport([markdown('$a = \\not\\leadsto b$')], { format: 'docx' });
  expect(texts('m:borderBox')).toEqual(['⇝']);
});

it('does not apply a macro defined in a labelled equation to earlier equations', async () => {
  const source = '$\\pi$ $$\\def\\pi{3} \\pi \\tag{1} \\label{a}$$ $\\ref{a}$';
  expect(await typeset(source)).toEqual(['π', '3(1)', '1']);
});
