import { describe, expect, it } from 'vitest';
import { code, display, markdown, openReport, plot, SVG, stream } from './notebooks.js';

const text = (...paragraphs: string[]) => markdown(paragraphs.join('\n\n'));
const printed = code('print()', stream('n rate\n3 0.5'));
const PIPES = '| n |\n|-|\n| 1 |';
const DRAWING = '~~~\nA --> B\n~~~';
const RESULTS =
  '<div class="tex2jax_ignore mathjax_ignore"><table><tr><td>1</table><p style="white-space:pre-wrap">Built in.</p></div>';

describe.each([
  { label: 'Figure', shown: code('draw()', plot({ caption: 'Built in.' })), written: SVG, other: PIPES },
  { label: 'Table', shown: code('list()', display({ 'text/html': RESULTS })), written: PIPES, other: SVG },
])('$label', ({ label, shown, written, other }) => {
  const [one, two, three] = [`${label} 1. One.`, `${label} 2. Two.`, `${label} 3. Three.`];
  const builtIn = (number: number | string): string => `${label} ${number}. Built in.`;
  const open = async (cells: readonly object[]) => {
    const { texts, warnings } = await openReport(cells);
    return { captions: texts('figcaption'), warnings };
  };

  it.each([
    ['has a sentence below it', [text(one, 'Prose.'), shown, text(two, 'Prose.'), shown], 1],
    [
      'has its title in a second paragraph',
      [text(`**${label} 1**`, '*One*'), shown, text(two, '*Two*'), shown],
      1,
    ],
    ['has no neighbour', [text('Prose.', one, 'Prose.')], 1],
    ['repeats the number of another', [text(one, 'Prose.'), shown, text(`${label} 1. Copy.`), shown], 1],
    ['is a heading', [text(`### ${one}`, 'Prose.', '### Next'), shown], 1],
    ['follows the caption of a text', [text(DRAWING, two), text(one, 'Prose.'), shown, text(three)], 2],
    ['follows a text with a caption above', [text(two), printed, text(one, 'Prose.'), shown, text(three)], 3],
  ])('a caption that is given to nothing is announced if it %s', async (_, cells, cell) => {
    expect((await open(cells)).warnings).toEqual([
      expect.stringMatching(
        `^cell ${cell} .*: its caption "${label} 1" is given to no .*keep \\*\\*Answer N`,
      ),
    ]);
  });

  it.each([
    ['images side by side', [text(`${SVG} ${SVG}`, one, 'Prose.')]],
    ['images with labels', [text(one, `(a) ${SVG} (b) ${SVG}`)]],
    ['a drawing in text', [text(one, DRAWING)]],
    ['printed text', [printed, text(one, 'Prose.')]],
    ['a drawing, at the end of its cell,', [text(DRAWING, one), text('Prose.')]],
    ['printed text, in a cell of its own,', [printed, text(one), text('Prose.')]],
    ['a picture or a table, at the end of its cell,', [text(other, one), text('Prose.')]],
    ['a formula', [text('$$x^2$$', one, 'Prose.')]],
    ['a picture or a table in its place', [text(one, other, 'Prose.')]],
  ])('a caption beside %s causes no warning, and counts in the numbering', async (_, cells) => {
    expect(await open([...cells, shown])).toEqual({ captions: [builtIn(2)], warnings: [] });
  });

  it.each([
    ['a heading', [text(`### ${label} 1: One`, written)]],
    ['a heading above a sentence', [text(`<h3>${one}</h3>`, 'Prose.', DRAWING)]],
    ['a quotation above', [text(`> ${one}`, written)]],
    ['a quotation below', [text(written, `> ${one}`)]],
    ['a list item', [text(`1. ${one}`, written.replace(/^/gm, '   '))]],
    ['a table of images', [text(`| ${SVG} | ${SVG} |\n|-|-|\n| ${one} | |`)]],
    ['printed text', [code('print()', stream(`${one}\nn rate`))]],
  ])('an automatic number does not repeat the title in %s', async (_, cells) => {
    expect(await open([...cells, shown])).toEqual({ captions: [builtIn(2)], warnings: [] });
    expect((await open([shown, text('# Next'), ...cells])).captions).toEqual([builtIn('A1')]);
  });

  it.each([
    ['headings above', [text(`### ${two}`), shown, text(`### ${three}`, 'Prose.'), shown]],
    ['headings below', [shown, text(`### ${two}`), shown, text(`### ${three}`)]],
    ['quotations below', [shown, text(`> ${two}`, 'Prose.'), shown, text(`> ${three}`, 'Prose.')]],
  ])('a built-in caption takes its number from %s', async (_, cells) => {
    expect(await open(cells)).toEqual({ captions: [builtIn(2), builtIn(3)], warnings: [] });
  });

  it.each([
    ['a heading', `### ${label} 1: Discussion`],
    ['a list', `- ${label} 1: it rises\n- ${label} 2: it falls`],
    ['a sentence', `${label} 2 shows that it falls.`],
  ])('%s that only refers to a number changes nothing', async (_, mention) => {
    const cells = [shown, text(one, mention), shown];
    expect(await open(cells)).toEqual({ captions: [one, builtIn(2)], warnings: [] });
  });

  it('a heading that repeats a number is announced if it is the only title of what is directly below it', async () => {
    const listWarnings = async (...below: object[]) => (await open([shown, text(one), ...below])).warnings;
    const heading = `### ${label} 1: Another`;
    expect(await listWarnings(text(heading, written))).toEqual([
      expect.stringMatching(`^cell 3 .*: .* second one with the caption "${label} 1"`),
    ]);
    expect(await listWarnings(text(heading, 'Prose.', written))).toEqual([]);
    expect(await listWarnings(text(heading), shown)).toEqual([]);
  });

  it('a caption directly above what is written in its cell belongs to that', async () => {
    const cells = [text('Prose.', `${one}\n${written}`, 'Prose.', two, written), shown];
    const { captions, warnings } = await open(cells);
    expect([captions.map((caption) => caption.trim()), warnings]).toEqual([[one, two, builtIn(3)], []]);
  });

  it.each([
    ['above', [shown, text(one, DRAWING)]],
    ['below', [text(one), printed, shown]],
  ])(
    'a caption that goes to the result %s it, although it adjoins a text, is announced',
    async (_, cells) => {
      expect(await open(cells)).toEqual({
        captions: [one],
        warnings: [expect.stringMatching(/If that is wrong/)],
      });
    },
  );

  it.each(['\n', '  \n', '<br>'])('captions that only %j separates go to a result each', async (ending) => {
    const cells = [shown, shown, text(`**Answer 4.4.**\n${one}${ending}**${label} 2.** Two.`)];
    expect(await open(cells)).toEqual({ captions: [one, two], warnings: [] });
  });

  it('captions on the lines of an HTML element go to a result each', async () => {
    const shownTwice = { ...shown, outputs: [...shown.outputs, ...shown.outputs] };
    const cells = [shownTwice, text(`<center>\n${one}\n${two}</center>`)];
    expect(await open(cells)).toEqual({ captions: [one, two], warnings: [] });
  });

  it('prose whose lines begin with references gives no caption', async () => {
    const prose = `The loss is low in\n${label} 1. It is higher in\n${label} 2. That explains the gap.`;
    expect(await open([text(prose), shown, text(one)])).toEqual({ captions: [one], warnings: [] });
  });

  it('a label that ends a sentence stays in its caption', async () => {
    expect(await open([shown, text(`${two} As in\n${label} 1.`)])).toEqual({
      captions: [`${two} As in ${label} 1.`],
      warnings: [],
    });
  });

  it('the caption of a cell that was not run adds no warning', async () => {
    expect((await open([code('draw()'), text(one, 'Prose.')])).warnings).toEqual([
      expect.stringMatching(/not run/),
    ]);
  });

  it('the captions below the heading of an answer belong to the results of the code above it', async () => {
    const cells = [shown, shown, printed, code('// Your figure.'), text('**Answer 4.4.**', one, two), shown];
    expect(await open(cells)).toEqual({
      captions: [one, two, builtIn(3)],
      warnings: [expect.stringMatching(/^cell 4\b.*: not run/)],
    });
  });
});

it('a heading between two plots is announced if it has the number of the upper one', async () => {
  const drawn = code('draw()', plot({ caption: 'Built in.' }));
  expect((await openReport([drawn, text('### Figure 1: Rates'), drawn])).warnings).toEqual([
    expect.stringMatching(/^cell 1\b.*: the caption "Figure 1" below it is given to the next figure/),
  ]);
});
