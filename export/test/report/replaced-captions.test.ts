/** The appendix keeps what only a built-in caption says. */
import { expect, it } from 'vitest';
import { plotlySpecification } from '../../../src/figures/core/to-plotly.js';
import {
  compare,
  curve,
  distribution,
  Figure,
  lossCurve,
  oralMessages,
  paxosRound,
  run,
  spaceTime,
  table,
} from '../../../src/index.js';
import { displaySymbol } from '../../../src/jupyter/display.js';
import { code, display, markdown, openReport, plot } from './notebooks.js';

const draw = (figure: Figure) => code('draw()', plot(plotlySpecification(figure).layout.meta as object));
const mine = markdown('Figure 7. Mine.');
const sampleRows = (trials: number) => compare(paxosRound, { nodes: 3, loss: [0, 0.2] }, { trials });
const rates = lossCurve(sampleRows(20));
const ownRows = [0, 0, 0.1, 0.2].map((y, x) => ({ x, y }));

async function readAppendix(...given: Parameters<typeof openReport>): Promise<string> {
  return (await openReport(...given)).text.split('Appendix')[1] ?? '';
}

it.each([
  ['95% confidence intervals', rates],
  ['1 trial per point', lossCurve(sampleRows(1))],
  ['may exist', lossCurve(compare(oralMessages, { nodes: 4, traitors: 1, loss: [0, 0.1] }, { trials: 5 }))],
  ['log axis omits 2 points', curve(ownRows, { x: 'x', y: 'y', yType: 'log' })],
  ['4 runs per line', distribution([1, 2, 3, 3])],
])('the appendix prints a replaced caption that says %j', async (note, figure) => {
  expect(figure.caption).toContain(note);
  for (const format of ['html', 'docx'] as const) {
    expect(await readAppendix([draw(figure), mine], { format })).toContain(
      `Built-in caption of Figure 7: ${figure.caption}`,
    );
  }
});

it('the appendix explains the brackets of a table whose caption is replaced', async () => {
  const shown = code('list()', display(await table(sampleRows(20), { intervals: true })[displaySymbol]()));
  expect(await readAppendix([shown, markdown('Table 2. Mine.'), shown])).toMatch(
    /^(?:(?!Built-in).)*Built-in caption of Table 2: .*Brackets show 95% confidence intervals\.(?!.*Built-in)/s,
  );
});

it.each([
  ['that keeps it', [draw(rates)]],
  ['that is hidden', [{ ...draw(rates), metadata: { tags: ['remove-cell'] } }, mine]],
  ['of a single run', [draw(spaceTime(run(paxosRound()))), mine]],
  ["of the user's own", [draw(new Figure({ data: [{ y: [1, 2] }] })), mine]],
])('the appendix has no built-in caption for a figure %s', async (_, cells) => {
  expect(await readAppendix(cells)).not.toContain('Built-in');
});

it('the appendix prints the caption of a plot without a record of its sources once', async () => {
  const appendix = await readAppendix([code('draw()', plot({ caption: '500 trials, seed 4.' })), mine]);
  expect(appendix.match(/500 trials/g)).toHaveLength(1);
});
