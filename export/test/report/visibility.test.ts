import { expect, it } from 'vitest';
import { code, display, markdown, openReport, plot, stream } from './notebooks.js';

const withMetadata = (cell: object, metadata: object): object => ({ ...cell, metadata });

it.each([
  '<span style="display:none">private</span>',
  '<div style="color:red; DISPLAY: none !important">\n\n**private**\n\n</div>',
  '<span hidden>private</span>',
  '<p style="visibility:hidden">private</p>',
  '<ul><li hidden>private</li></ul>',
  '<table><tr style="display:none"><td>private</td></tr><tr><td hidden>private</td><td></td></tr></table>',
  '<!-- private -->',
])('a report omits the hidden HTML content of %s', async (source) => {
  const output = display({ 'text/html': source, 'text/plain': 'private' });
  const { text, warnings } = await openReport([markdown(`Visible.\n\n${source}`), code('', output)]);
  expect([text.match(/Visible|private/g), warnings]).toEqual([['Visible'], []]);
});

it.each([
  ['remove-cell', []],
  ['remove_cell', []],
  ['remove-input', ['printed', 'logged']],
  ['remove-output', ['source']],
  ['remove-stdout', ['source', 'logged']],
  ['remove-stderr', ['source', 'printed']],
  ['hide-input', ['source', 'printed', 'logged']],
])('a report of a cell tagged %s contains only the parts %j', async (tag, expected: string[]) => {
  const cell = code('source', stream('printed'), { ...stream('logged'), name: 'stderr' });
  const { texts, warnings } = await openReport([withMetadata(cell, { tags: [tag] })]);
  expect(texts('pre')).toEqual(expected);
  expect(warnings).toEqual(expected.includes('logged') ? [expect.stringContaining('printed a warning')] : []);
});

it('a report omits collapsed text and outputs with a warning, but an answers-only report keeps them', async () => {
  const cells = [
    withMetadata(markdown('folded'), { jupyter: { source_hidden: true } }),
    withMetadata(code('print()', stream('folded')), { jupyter: { outputs_hidden: true } }),
  ];
  const { text, warnings } = await openReport(cells);
  expect(text).not.toContain('folded');
  expect(warnings).toEqual([
    expect.stringMatching(/^cell 1\b.*: .*collapsed/),
    expect.stringMatching(/^cell 2\b.*: .*collapsed/),
  ]);
  expect((await openReport(cells, { answers: true })).text.match(/folded/g)).toHaveLength(2);
});

it('a report prints a collapsed or folded answer and its figure, even if the handout is unknown', async () => {
  const collapsed = { jupyter: { source_hidden: true, outputs_hidden: true } };
  const { text, texts, warnings } = await openReport([
    { ...withMetadata(code('draw()', plot({ caption: 'Mine.' })), collapsed), id: 'figure-own' },
    withMetadata(markdown('**Answer A.1.** First.'), collapsed),
    markdown('**Answer A.2.**\n\n<details><summary>Solution</summary>\n\nSecond.\n\n</details>'),
  ]);
  expect(text).toMatch(/draw\(\).*First.*Second/s);
  expect([texts('img').length, warnings]).toEqual([1, []]);
});

it('a report shows the verdict of a passed check without its collapsed details', async () => {
  const html =
    '<div>✓ right <details><summary>What was checked</summary><ul><li>runs</li></ul></details></div>';
  expect((await openReport([code('', display({ 'text/html': html }))])).text).toMatch(
    /^\s*✓ right\s*Appendix/,
  );
});

it.each([
  ['<pre>a<span hidden>private</span><br>b</pre>', 'a\nb'],
  ['<p style="visibility:hidden">private <b style="visibility:visible">shown</b></p>', 'shown'],
  [
    '<div style="font-size:0">private<i style="font-size:2em">private</i><b style="font-size:9pt">shown</b></div>',
    'shown',
  ],
  ['<p hidden style="display:block">shown</p>', 'shown'],
])('prints only the visible part of %s', async (html, expected) => {
  const { text } = await openReport([code('', display({ 'text/html': html }))]);
  expect(text.split('Appendix')[0]?.trim()).toBe(expected);
});

it.each(['visibility:hidden', 'opacity:0'])(
  'a table cell with the style %s is rendered empty, so that the columns stay aligned',
  async (style) => {
    const html = `<table><tr><th style="${style}">private<th>loss<tr><td>Paxos<td>5</table>`;
    expect((await openReport([markdown(html)])).texts('th')).toEqual(['', 'loss']);
  },
);

it.each(['<progress value="0.3"></progress>', '<div style="width:30%;height:9px;background:red"></div>'])(
  'warns that %s is left out',
  async (html) => {
    const { warnings } = await openReport([code('', display({ 'text/html': html }))]);
    expect(warnings).toEqual([expect.stringMatching(/^cell 1\b.*: .*left out/)]);
  },
);

it('the caption of a removed figure is not attached to another figure', async () => {
  const drawn = code('', plot({ caption: 'Built in.' }));
  const removed = withMetadata(drawn, { tags: ['remove-output'] });
  const below = await openReport([removed, markdown('Figure 5. Removed.'), drawn]);
  expect([below.texts('figcaption'), below.texts('img').length]).toEqual([['Figure 1. Built in.'], 1]);
  expect(below.texts('p')).toContain('Figure 5. Removed.');
  const above = await openReport([markdown('Figure 1. Removed.\n\nFigure 2. Kept.'), removed, drawn, drawn]);
  expect(above.texts('figcaption')[0]).toBe('Figure 2. Kept.');
});

it('the caption of an image in a removed Markdown cell is not attached to another figure', async () => {
  const removed = withMetadata(markdown('<svg width="9" height="9"></svg>'), { tags: ['remove-cell'] });
  const drawn = code('', plot({ caption: 'Built in.' }));
  const { texts } = await openReport([removed, markdown('Figure 5. Removed.'), drawn]);
  expect([texts('figcaption'), texts('img').length]).toEqual([['Figure 1. Built in.'], 1]);
  expect((await openReport([removed, markdown('# My title')])).texts('h1')).toEqual(['My title']);
});

it('leaves out a caption that is part of a removed output', async () => {
  const html = '<figure><svg width="9" height="9"></svg><figcaption>Figure 2. private</figcaption></figure>';
  const removed = withMetadata(code('', display({ 'text/html': html })), { tags: ['remove-output'] });
  expect((await openReport([removed])).text).not.toContain('private');
});

it('prints the final state of a line that is rewritten with cursorTo', async () => {
  const output = stream('10 of 99\x1b[2K\x1b[1Gdone\n10%\x1b[1G\x1b[0K9%');
  expect((await openReport([code('', output)])).texts('pre')).toEqual(['done\n9%']);
});

const result = (text: string) => ({ output_type: 'execute_result', data: { 'text/plain': text } });

it.each([
  ["await figure.save(folder + '/loss.svg');", "'written/loss.svg'"],
  ["await table(rows).save(folder + '/a, b.tex') // for LaTeX", "'written/a, b.tex'"],
  [
    "const path = await figure.save('~/loss.PDF', {\n  width: '85mm',\n});\npath",
    String.raw`"C:\\written\\O'Neil\\loss.PDF"`,
  ],
  [
    'await Promise.all(paths.map((path) => figure.save(path)));',
    "[\n  'written/a.png',\n  'written/a.csv'\n]",
  ],
])('a report omits the path that is the result of %j', async (source, path) => {
  for (const format of ['html', 'docx'] as const) {
    const { text } = await openReport([code(source, stream('measured'), result(path))], { format });
    expect(text.match(/measured|written/g)).toEqual(['measured']);
  }
});

it.each(['written.svg', 'written/my loss.svg', String.raw`C:\Users\Ada Lovelace\written.pdf`])(
  'a report omits the path %s if the cell prints the result of save',
  async (path) => {
    const source = 'console.log(await figure.save(path));';
    const report = await openReport([
      code(source, stream(`${path}\n`)),
      code(source, stream(`before\n${path}\nafter\n`)),
    ]);
    expect(report.texts('pre')).toEqual([source, source, 'before\nafter']);
  },
);

it.each([
  ['files[0]', result("'kept.csv'")],
  ['await figure.save(path);\nfigure.caption', result("'Success rate of kept.'")],
  ['await figure.save(path);\nsummary', result("[ 'a.svg', 'kept' ]")],
  ['console.log(await figure.save(path));', stream('Read 30 rows of data/kept.csv')],
  ['console.log(file);\nawait figure.save(path);', stream('kept.csv')],
])('a report keeps the output of %j', async (source, output) => {
  expect((await openReport([code(source, output)])).text).toContain('kept');
});
