/** What a student writes in a text cell appears in the report as it does in JupyterLab. */
import { describe, expect, it } from 'vitest';
import { createReport } from '../../src/report/index.js';
import { code, markdown, openReport, PNG, stream } from './notebooks.js';

const TARGETS = [
  ['Results', '## Results'],
  ['aname', '<a name="aname"></a>Results'],
  ['own', '<a id="own"></a>\n\nResults'],
  ['hn', '## Results <a name="hn"></a>'],
  ['results-1', '## Results\n\nMore.\n\n## Results'],
  ['results', 'Results\n---'],
  ['results', '<h2>Results</h2>'],
  ['results', '> ## Results'],
  ['results--limits', '## Results &amp; limits'],
  ['infold', '<details><summary>Results</summary>\n\n<a id="infold"></a>Text\n\n</details>'],
];

describe.each(TARGETS)('the link #%s to %j', (anchor, target) => {
  const cells = [markdown(`- [go](#${anchor})`), code('1', stream('1')), markdown(`Above.\n\n${target}`)];

  it.each([
    ['html', /href="#(\w+)"/, 'id'],
    ['docx', /w:anchor="(\w+)"/, 'w:name'],
  ] as const)('arrives at its place in %s', async (format, link, attribute) => {
    const { source } = await openReport(cells, { format });
    const [before, after, another] = source.split(`${attribute}="${link.exec(source)?.[1]}"`);
    expect(before).toContain('Above.');
    expect(after?.match(/Results/g)).toHaveLength(1);
    expect(another).toBeUndefined();
  });
});

it('a PDF has a link for each place, also for the title and for an anchor in a cell of its own', async () => {
  const links = '[a](#my-report) [b](#Results) [c](#end) [d](#nowhere)';
  const cells = ['# My report', links, '## Results', '<a id="end"></a>'].map((text) => markdown(text));
  const { content, warnings } = await createReport({ cells }, { format: 'pdf' });
  expect(warnings).toEqual([]);
  expect(
    Buffer.from(content)
      .toString('latin1')
      .match(/\/Subtype\s*\/Link/g),
  ).toHaveLength(3);
});

it('a link to a place that the report lacks keeps only its text', async () => {
  const handout = { cells: [markdown('## Results')] };
  const cells = [...handout.cells, markdown('[left out](#Results) [unknown](#nowhere)')];
  const { text, texts } = await openReport(cells, { answers: true, handout });
  expect(text).toContain('left out unknown');
  expect(texts('a')).toEqual([]);
});

it.each([
  ['<span style="background-color:yellow">chosen</span>', 'ffff00'],
  ['<span style="background: #ccffcc">chosen</span>', 'ccffcc'],
  ['<span style="background:navy;color:white">chosen</span>', 'ffff00'],
  ['<mark>chosen</mark>', 'ffff00'],
])('%s stays highlighted', async (html, color) => {
  const cells = [markdown(`plain ${html}`)];
  const page = await openReport(cells);
  expect(page.texts('mark')).toEqual(['chosen']);
  expect(page.source).toContain(`background:#${color}`);
  expect((await openReport(cells, { format: 'docx' })).source).toContain(`w:fill="${color}"`);
  expect((await createReport({ cells }, { format: 'pdf' })).warnings).toEqual([]);
});

it.each(['checkbox', 'radio'])('an input of the type %s is printed as a box', async (type) => {
  const cells = [markdown(`<input type="${type}" checked> Yes <label><input type=${type}> No</label>`)];
  for (const format of ['html', 'docx'] as const)
    expect(await openReport(cells, { format })).toMatchObject({
      text: expect.stringContaining('☑ Yes ☐ No'),
      warnings: [],
    });
});

it.each([
  ['height="10"', 20],
  ['style="height: 60px"', 120],
  ['width="80" height="10"', 80],
  ['height="50%"', 40],
])('an image of 40 × 20 pixels with %s is %i pixels wide', async (size, pixels) => {
  const { source } = await openReport([
    markdown(`<img src="data:image/png;base64,${PNG.toString('base64')}" ${size}>`),
  ]);
  expect(source).toContain(`width:${(0.75 * pixels).toFixed(1)}pt`);
});

it('a warning names its cell by its first words, and advises no flag', async () => {
  const cells = [markdown('## My **plot**\n\n![](missing.png)'), code('const rate = 1;'), code('rate + 1')];
  const { warnings } = await openReport(cells, { answers: true });
  expect(warnings).toEqual([
    expect.stringContaining('no cell matches a handout'),
    expect.stringMatching(/^cell 1 \("My plot .*"\): the image/),
    expect.stringMatching(/^cell 2 \("const rate = 1;"\): not run.* one later cell/),
  ]);
  expect(warnings.join()).not.toContain('--');
});

describe.each(['html', 'docx'] as const)('pseudocode in %s', (format) => {
  const readSource = async (text: string) => (await openReport([markdown(text)], { format })).source;

  it.each(['$\\quad$', '$\\qquad$', '$\\hspace{1cm}$', '<span style="margin-left:2em"></span>'])(
    'keeps the indentation %s',
    async (indentation) => {
      const [plain, indented] = [
        await readSource('repeat  \nadopt'),
        await readSource(`repeat  \n${indentation} adopt`),
      ];
      const readGap = (source: string): number =>
        source.indexOf('adopt') - source.indexOf('repeat', source.indexOf('adopt') - 2000);
      expect(readGap(indented)).toBeGreaterThan(readGap(plain) + 3);
    },
  );

  it.each(['margin-left: 20px', 'padding: 0 0 0 20px', 'margin: 0 20px'])(
    'indents each line by %s',
    async (style) => {
      const source = await readSource(
        `<div style="${style}">send<br>wait<p style="${style}">adopt</p></div>`,
      );
      const countSpaces = (word: string): number =>
        new RegExp(`(\u00a0*)${word}`).exec(
          source.replace(/<[^>]*>/g, '').replaceAll('&nbsp;', '\u00a0'),
        )?.[1]?.length ?? 0;
      expect(countSpaces('send')).toBeGreaterThan(0);
      expect([countSpaces('wait'), countSpaces('adopt')]).toEqual([
        countSpaces('send'),
        2 * countSpaces('send'),
      ]);
    },
  );

  it('keeps an exponent inside <pre>', async () => {
    expect(await readSource('<pre>wait 2<sup>k</sup> ms\n  retry</pre>')).toMatch(
      /<sup[^>]*>(<[^>]*>)*k|"superscript"/,
    );
  });
});

it.each([
  ['highlighted code', '```ts\nlet a\t= 1\n```', 'let a   = 1'],
  ['code with an exponent', '<pre>2<sup>k</sup> ms\twait</pre>', '2k ms   wait'],
])('a tab in %s reaches the next multiple of four columns', async (_, text, expected) => {
  const { source } = await openReport([markdown(text)], { format: 'html' });
  expect(source.replace(/<[^>]*>/g, '')).toContain(expected);
});

it('a heading below a figure stays there, and is no title', async () => {
  const { text } = await openReport([
    markdown(`![chart](data:image/png;base64,${PNG})\n\nBelow it.`),
    markdown('# Results'),
  ]);
  expect(text.indexOf('Results')).toBeGreaterThan(text.indexOf('Below it.'));
  const figure = { output_type: 'display_data', data: { 'image/png': PNG }, metadata: {} };
  const { source } = await openReport([code('chart', figure), markdown('# Results')], { format: 'html' });
  const body = source.slice(source.indexOf('<body'));
  expect(body.indexOf('Results')).toBeGreaterThan(body.indexOf('<img'));
});
