import { expect, it } from 'vitest';
import { code, markdown, openReport, plot, SVG, stream } from './notebooks.js';

const drawn = code('draw()', plot({ caption: 'Built in.' }));
const [one, two] = ['Figure 1. One.', 'Figure 2. Two.'] as const;

it.each([
  ['a discussion in its cell', [markdown(`It falls.\n\n${one}`)]],
  ['a cell of discussion', [markdown('It falls.'), markdown(one)]],
  ['an empty text cell', [markdown(''), markdown(one)]],
  ['an empty code cell', [code(''), markdown(one)]],
  ['a cell that saves the figure', [code('save()', stream('out/loss.pdf')), markdown(one)]],
])('a caption stays with the figure above it across %s', async (_, between) => {
  const { texts, warnings } = await openReport([drawn, ...between, drawn, markdown(`It rises.\n\n${two}`)]);
  expect([texts('figcaption'), warnings]).toEqual([[one, two], []]);
});

it('a caption does not go to an earlier figure if the cell above it failed', async () => {
  const failed = code('draw()', { output_type: 'error', ename: 'Oops', evalue: 'bad' });
  expect((await openReport([drawn, failed, markdown(two)])).texts('figcaption')).toEqual([
    'Figure 1. Built in.',
  ]);
});

it('warns if a caption goes to the figure above it only because the cell below it failed', async () => {
  const failed = code('draw()', { output_type: 'error', ename: 'Oops', evalue: 'bad' });
  const { warnings } = await openReport([drawn, markdown(`Now the latency:\n\n${two}`), failed]);
  expect(warnings).toContainEqual(expect.stringMatching(/^cell 2\b.*: .*the next cell failed/));
});

it('captions that announce figures pass over an uncaptioned plot before them', async () => {
  const cells = [drawn, markdown(`The cells draw:\n\n${one}\n\n${two}`), drawn, drawn];
  const { texts, warnings } = await openReport(cells);
  expect([texts('figcaption'), warnings]).toEqual([['Figure A1. Built in.', one, two], []]);
});

it.each([`![](a.svg)\n*${one}*`, `![](a.svg) ${one}`, `<p><img src="a.svg"><br><em>${one}</em></p>`])(
  'the caption in the paragraph of the image %j keeps its number to itself',
  async (source) => {
    const readImage = async () => Buffer.from(SVG);
    const { texts } = await openReport([markdown(source), drawn], { readImage });
    expect(texts('figcaption')).toEqual([one, 'Figure 2. Built in.']);
  },
);

it.each(['\n', '\n\n'])('the caption %j after two images does not go to the next plot', async (gap) => {
  const { texts } = await openReport([markdown(`${SVG} ${SVG}${gap}${one}`), drawn]);
  expect(texts('figcaption')).toEqual([expect.stringMatching(/Built in/)]);
  expect(texts('p')).toContain(one);
});

it('the caption of a drawing in text does not displace the caption of the next plot', async () => {
  const cells = [markdown(`~~~\nA --> B\n~~~\n\n${one}`), drawn, markdown(two)];
  expect((await openReport(cells)).texts('figcaption')).toEqual([two]);
});

it.each([
  ['set-up code', code('setUp()', stream('ready'))],
  ['a table', markdown('|n|\n|-|')],
])('captions above their figures are not shifted by %s before them', async (_, first) => {
  const cells = [first, markdown(one), drawn, markdown(two), drawn];
  expect((await openReport(cells)).texts('figcaption')).toEqual([one, two]);
});

it.each(['Fig 7: Rates', 'Fig.7. Rates', 'figure 7: Rates', 'FIGURE 7. Rates', 'Figure 7—Rates'])(
  'takes %j as a caption',
  async (caption) => {
    expect((await openReport([drawn, markdown(caption)])).texts('figcaption')).toEqual([caption]);
  },
);

it.each([
  ['between two plots', [drawn, markdown(`Text.\n\n${one}`), drawn], /^cell 2\b.*: .*to the next figure/],
  [
    'between a table and a plot',
    [markdown(`|n|\n|-|\n\n${one}`), drawn],
    /^cell 1\b.*: .*to the next figure/,
  ],
  [
    'between a plot and an image',
    [drawn, markdown(`${one}\n\n${SVG}`)],
    /^cell 2\b.*: .*to the figure above/,
  ],
  [
    'within a text',
    [drawn, markdown(`Text.\n\n${one}\n\nText.`)],
    /^cell 2\b.*: .*"Figure 1" is given to no figure/,
  ],
  [
    'with a repeated number',
    [drawn, markdown(one), drawn, markdown(one)],
    /^cell 3\b.*: .*second.*"Figure 1"/,
  ],
])('warns about a caption %s', async (_, cells, warning) => {
  expect((await openReport(cells)).warnings).toEqual([expect.stringMatching(warning)]);
});

it.each(['Figure 7.', 'Fig. 7:', 'Figure 7'])(
  'sets the plain label %j in bold, as a built-in one is',
  async (label) => {
    const { source } = await openReport([drawn, markdown(`${label} Rates`)]);
    expect(source).toContain(`<figcaption><strong>${label}</strong> Rates</figcaption>`);
  },
);

const own = code('draw()', plot({ caption: '' }));

it.each([
  ['has no built-in caption', [own]],
  ['has a number from its heading', [own, markdown('### Figure 1')]],
  ['is given only a label', [drawn, markdown('**Figure 1.**')]],
])('warns of a bare number if a plot %s', async (_, cells) => {
  expect((await openReport(cells)).warnings).toEqual([
    expect.stringMatching(/^cell 1\b.*: its plot is numbered "Figure 1", but has no caption/),
  ]);
});

it.each([
  ['has a caption', [own, markdown(one)]],
  ['is hidden', [{ ...own, metadata: { tags: ['remove-cell'] } }]],
])('does not warn of a plot without a built-in caption that %s', async (_, cells) => {
  expect((await openReport(cells)).warnings).toEqual([]);
});
