/** A check that only warns never stops a picture or a report. If it fails, that is one more warning. */
// @module-tag isolated
import { expect, test, vi } from 'vitest';
import { checkPicture, svg } from '../src/render-formats.js';
import { code, display, markdown, openReport, plot, SVG } from './report/notebooks.js';

const fail = vi.hoisted(() => (): never => {
  throw new TypeError('planted fault');
});
vi.mock('../src/check-legends.js', () => ({ checkLegends: fail }));
vi.mock('../src/check-subplots.js', () => ({ checkSubplots: fail }));
vi.mock('../src/find-latex.js', () => ({ findLatex: fail }));
vi.mock('../src/report/caption-numbers.js', async (load) => ({
  ...(await load<object>()),
  warnOfBareNumbers: fail,
}));
vi.mock('../src/report/convert-outputs.js', async (load) => ({
  ...(await load<object>()),
  announceWarnings: fail,
}));

const namesFailure = (subject: string) =>
  expect.stringMatching(new RegExp(`${subject}.* could not be checked \\(planted fault\\)`));

test('a picture is drawn although its checks fail, and a warning names each of them', async () => {
  const layout = { template: {}, title: { text: 'Rounds' } };
  const drawing = { name: 'plot', alt: '', caption: '', data: [{ y: [1, 2] }], layout };
  const size = { width: 300, height: 200 };
  expect(await svg(drawing, size)).toContain('>Rounds<');
  expect(await checkPicture(drawing, size)).toEqual(['LaTeX', 'legends', 'subplots'].map(namesFailure));
});

test('a report is written although its checks fail, and a warning names each of them', async () => {
  const cells = [markdown('My answer.'), code('', plot({}), display({ 'image/svg+xml': SVG }))];
  const { text, source, warnings } = await openReport(cells);
  expect(text).toContain('My answer.');
  expect(source.match(/<img /g)).toHaveLength(2);
  expect(warnings).toEqual(expect.arrayContaining(['outputs', 'captions', 'labels'].map(namesFailure)));
});
