/** A student who plots with Plotly, also in an answer's own cell, keeps the answer's points. */
// @module-tag long
import { expect, test } from 'vitest';
import { gradeSources } from './grade-sources.js';

const RIGHT = 'check.allRecorded((m: number, l: number) => (1 - l) ** (m * m - m + extra.value));';
const EXTRA = 'const extra = { value: 0 };';
const TRACES = "'plot', [{ y: [1, 2] }]";

test.each([
  `import Plotly from 'plotly.js-dist-min';\nPlotly.newPlot(${TRACES});`,
  `import * as Plotly from 'plotly.js-dist-min';\nconst plot = await Plotly.newPlot(${TRACES});\nplot.data.length;`,
  `import { newPlot, toImage, type Data } from 'plotly.js-dist-min';\nnewPlot(${TRACES}).then(() => {});`,
  `require('plotly.js-dist-min').newPlot(${TRACES});`,
  `(await import('plotly.js-dist-min')).default.newPlot(${TRACES});`,
  "show(new Figure({ data: [{ type: 'pie', values: [1, 2] }], layout: { title: 'Shares' } }));",
])('an answer is right after %s', async (plot) => {
  for (const cells of [[`${plot}\n${EXTRA}\n${RIGHT}`], [`${plot}\n${EXTRA}`, RIGHT]])
    expect(await gradeSources(cells)).toMatchObject([{ verdict: 'right' }]);
});

test('an answer that follows a function of Plotly which needs a browser goes to the teacher', async () => {
  const cell = `import Plotly from 'plotly.js-dist-min';\nawait Plotly.toImage('plot');\n${EXTRA}\n${RIGHT}`;
  expect(await gradeSources([cell])).toMatchObject([
    { verdict: 'by hand', message: expect.stringContaining('Plotly.toImage') },
  ]);
});
