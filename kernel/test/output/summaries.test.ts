/** What a cell shows for the library's values, and what becomes of that in a report and on the teacher's card. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { renderExcerpt } from '../../../export/src/report/excerpt.js';
import { code, markdown, openReport } from '../../../export/test/report/notebooks.js';
import { renderCells } from '../../../src/grading/gradebook/html-page.js';
import { listPictures } from '../../../src/grading/marking/student-work.js';
import { readPackedFile } from '../../../test/support/releases.js';
import { type Answer, Client } from '../support/kernel-client.js';

const PLOT = 'application/vnd.plotly.v1+json';
const folder = mkdtempSync(join(tmpdir(), 'quorumlab-summaries-'));

let kernel: Client;
beforeAll(async () => {
  kernel = await Client.start(folder);
  const { reply } = await kernel.run(`
    import { attackIn, compare, consistency, curve, explain, explore, inRounds, lossCurve, machine, ownBit, paxos, paxosRound, play,
      roundTable, run, sample, show, solve, spaceTime, sweep, system, table, tolerance, toleranceTable, twoGenerals, validity } from 'quorumlab';
    const short = (trial = 0) => run(twoGenerals({ messages: 1 }), { trial });
    const rates = compare(paxosRound, { nodes: 3, loss: [0, 0.2] }, { trials: 50 });
    const stubborn = system({ nodes: 3, role: ownBit, inputs: [0, 1, 1] });
    const verdicts = explore(stubborn, { properties: [consistency, validity] }).properties;
    const voter = inRounds({
      rounds: 1,
      values: [0, 1],
      send: (me, round, node) => node.input,
      receive: (me, heard, round, node) => node.decide(heard.filter((bit) => bit === 1).length > 1 ? 1 : 0),
    });
    const sizes = tolerance(({ nodes }) => system({ nodes, role: voter }), { nodes: [3], traitors: [0, 1] });`);
  expect(reply.status).toBe('ok');
});
afterAll(async () => {
  await kernel.close();
  rmSync(folder, { recursive: true, force: true });
});

/** The outputs as a notebook stores them, where an update has replaced its placeholder. */
function toStored({ outputs }: Answer) {
  const stored = new Map();
  for (const { type, content } of outputs) {
    const output_type = type.replace('update_', '');
    stored.set(content.transient?.display_id ?? stored.size, { ...content, output_type });
  }
  return [...stored.values()];
}

const runCell = async (source: string) => toStored(await kernel.run(source));
const listTexts = (outputs: ReturnType<typeof toStored>): string[] =>
  outputs.map(({ data, text, evalue }) => data?.['text/plain'] ?? text ?? evalue);
const countPlots = (outputs: ReturnType<typeof toStored>) =>
  outputs.filter(({ data }) => data?.[PLOT]).length;

test.each([
  ['paxos', 0],
  ['paxosRound({ nodes: 5, loss: 0.2 })', 0],
  ['stubborn', 0],
  ['voter', 0],
  ['run(paxos({ nodes: 5, loss: 0.2 }))', 1],
  ['run(system({ nodes: 3, role: voter, inputs: [0, 1, 1] }))', 1],
  ['sample(paxosRound(), { trials: 100 })', 0],
  ['sweep(paxosRound, { nodes: [3, 5] }, { trials: 50 })', 0],
  ['rates[0]', 0],
  ['rates.filter(() => true)', 0],
  ['solve(paxosRound({ nodes: 3 }))', 0],
  ['solve(paxosRound({ nodes: 3 })).outcomes.success', 0],
  ['[short(), short()]', 0],
  ['{ tries: 3, found: short() }', 0],
  ['[lossCurve(rates), lossCurve(rates)]', 0],
  ['{ a: rates, b: rates }', 0],
  ['verdicts', 1],
  ['verdicts[1]', 0],
  ['sizes[0]', 0],
  ['sizes[1]', 1],
])('%s shows a short summary, and each call that it names works', async (source, plots) => {
  const outputs = await runCell(`const x = ${source};\nx`);
  expect([outputs.length, countPlots(outputs)]).toEqual([1 + plots, plots]);
  const { 'text/plain': text, 'text/html': html } = outputs[0].data;
  expect(text.split('\n').length).toBeLessThan(20);

  const calls = [...html.matchAll(/<code>(.*?)<\/code>/g)]
    .map(([, call]) => call.replaceAll('&gt;', '>'))
    .filter((call) => /^(x\b|\w+\()./.test(call) && !call.includes('…'));
  expect(calls).not.toEqual([]);
  const statements = calls.map(
    (call) => `void (await ${call.replace('role: x', 'role: x, inputs: [0, 1, 1]')});`,
  );
  const { reply } = await kernel.run(statements.join('\n'));
  expect([reply.status, reply.evalue]).toEqual(['ok', undefined]);
});

test.each([
  'show(short())',
  'show(Promise.resolve(short()))',
  'Promise.resolve(short())',
  'jupyter.display(short())',
])('%s shows the same as a last line does', async (source) => {
  expect(listTexts(await runCell(source))).toEqual(listTexts(await runCell('short()')));
});

test("console.log prints a run's fields, and a copy with a field of the user's own is printed", async () => {
  expect(listTexts(await runCell('console.log(short())'))).toEqual([expect.stringContaining('receivedBy')]);
  for (const source of ["({ ...short(), note: 'mine' })", "show({ ...short(), note: 'mine' })"])
    expect(listTexts(await runCell(source))).toEqual([expect.stringContaining("note: 'mine'")]);
});

test("a run's diagram is the figure that spaceTime saves", async () => {
  const [, diagram] = await runCell('short()');
  const [asked] = await runCell('spaceTime(short())');
  expect(diagram.data[PLOT].data).toEqual(asked.data[PLOT].data);
  expect(diagram.data['image/svg+xml']).toMatch(/^<svg/);
  await kernel.run("await spaceTime(short()).save('short.svg')");
  expect(readFileSync(join(folder, 'short.svg'), 'utf8')).toMatch(/<svg/);
});

test('a large run gets only its text, with a call that draws a part of it', async () => {
  const outputs = await runCell('const x = run(twoGenerals({ messages: 400, loss: 0 }));\nx');
  expect(listTexts(outputs)).toEqual([expect.stringContaining('too large to draw whole')]);
  const call = /spaceTime\(.*?\)/.exec(outputs[0].data['text/plain'])?.[0];
  const [drawn] = listTexts(await runCell(`${call}.rows.filter(({ what }) => what === 'message').length`));
  expect(Number(drawn)).toBeGreaterThan(10);
  expect(Number(drawn)).toBeLessThan(100);
});

test('one broadcast among many nodes is not drawn, although it has few events', async () => {
  const outputs = await runCell(`run(system({ nodes: 50, network: { loss: 1 },
    role: machine<{}, { type: 'Hello' }>({ state: () => ({}), start: (me, node) => node.broadcast({ type: 'Hello' }), on: {} }) }))`);
  expect(listTexts(outputs)).toEqual([expect.stringMatching(/2,450 messages.*too large/s)]);
});

test('a loop over a thousand runs draws ten, says so, and leaves the next cell its own ten', async () => {
  const outputs = await runCell('for (let i = 0; i < 1000; i++) show(short(i));\nshow(spaceTime(short()));');
  expect([outputs.length, countPlots(outputs)]).toEqual([1000 + 11, 11]);
  expect(listTexts(outputs)[20]).toMatch(/only 10 diagrams.*show\(spaceTime\(x\)\)/s);
  expect(countPlots(await runCell('short()'))).toBe(1);
});

const createCell = async (source: string) => code(source, ...(await runCell(source)));

test("a report numbers a run's diagram, gives it the student's caption, and leaves out the next call", async () => {
  const cell = await createCell('short()');
  const cells = [cell, markdown('Figure 1. Mine.'), cell, await createCell('rates[0]')];
  const { text, texts, warnings } = await openReport(cells);
  expect(texts('figcaption')).toEqual([
    'Figure 1. Mine.',
    ...[/^Figure 2\. One run/, /^Table 1\. Simulated/].map((caption) => expect.stringMatching(caption)),
  ]);
  expect(text).toMatch(/A run of two-generals.*Outcomes: /s);
  expect(text).not.toMatch(/Next|explain/);
  expect(warnings).toEqual([]);
});

test.each([
  ['Figure', 'show(lossCurve(rates));\nshort()', 'show(short());\nlossCurve(rates)'],
  ['Table', 'show(table([{ own: 1 }]));\nrates[0]', 'show(rates[0]);\ntable([{ own: 1 }])'],
])(
  'the export warns if what a cell shows unasked takes the only caption (%s)',
  async (kind, unaskedLast, askedLast) => {
    const [one, two] = [`${kind} 1. One.`, `${kind} 2. Two.`];
    const listWarnings = async (cell: object, captions: string) =>
      (await openReport([cell, markdown(captions)])).warnings;
    const cell = await createCell(unaskedLast);
    expect(await listWarnings(cell, one)).toEqual([
      expect.stringMatching(`^cell 1 .*: the caption "${kind} 1" is given to`),
    ]);
    expect(await listWarnings(cell, `${one}\n\n${two}`)).toEqual([]);
    expect(await listWarnings(await createCell(askedLast), one)).toEqual([]);
  },
);

test.each([
  'sample(paxos(), { trials: 5, limits: { events: 5 } })',
  'sweep(paxos, { loss: [0] }, { trials: 5, limits: { events: 5 } })',
])('the export announces the warning in the summary of %s', async (source) => {
  const { text, warnings } = await openReport([await createCell(source)]);
  expect(text).toContain('cut off');
  expect(warnings).toEqual([expect.stringContaining('its result has a warning')]);
});

test("the teacher's card has a run's summary and diagram, but not the next call, with or without the export package", async () => {
  const cell = await createCell('short()');
  const shown = { isCode: true, source: cell.source, outputs: cell.outputs as never[], attachments: {} };
  for (const card of [(await renderExcerpt([cell])).content, renderCells([shown])]) {
    expect(card).toMatch(/A run of two-generals.*<img/s);
    expect(card).not.toMatch(/Next|explain/);
  }
  // A mark is tied to these.
  expect(listPictures({ ...shown, printed: '' })).toHaveLength(1);
});

test('a summary stored by 1.10.0 is shown without its next call, and the export warns that its diagram takes the caption', async () => {
  const { cells } = JSON.parse(readPackedFile<string>('3cd7bee9', 'summary-notebook.json.gz')['lab.ipynb']!);
  expect(JSON.stringify(cells)).toContain('explain(x)');

  const { text, warnings } = await openReport(cells);
  const plainCard = renderCells([{ isCode: true, source: '', outputs: cells[1].outputs, attachments: {} }]);
  for (const shown of [text, (await renderExcerpt(cells)).content, plainCard]) {
    expect(shown).toContain('A run of two-generals');
    expect(shown).not.toContain('explain(x)');
  }
  expect(warnings).toEqual([expect.stringMatching(/^cell 2 .*: the caption "Figure 1" is given to/)]);
});

test("the kernel's compiler accepts the rows of tolerance in table, with their parameters", async () => {
  const outputs = await runCell(`
    const byName = tolerance(({ nodes, name }) => system({ nodes, name, role: voter }), { nodes: 3, traitors: 0, name: ['a', 'b'] });
    const firstName: string = byName[0].name;
    show(table(sizes));
    show(table(byName, { columns: ['name', 'nodes', 'verdict'] }));
    show(table(byName.map((row) => ({ ...row, firstName }))));`);
  expect(outputs.map(({ data }) => data?.['text/plain'])).toEqual(
    Array(3).fill(expect.stringContaining('proved')),
  );
});

test("a property that reads an earlier cell's list of inputs is refused", async () => {
  await kernel.run("import { always } from 'quorumlab'; const ones = [1, 1, 1];");
  const answer = await kernel.run(`
    const outer = always('outer', ({ nodes }) => nodes.every((node) => node.decided !== 1 || ones[0] === 1));
    tolerance(({ nodes }) => system({ nodes, role: voter, inputs: ones }), { nodes: 3, traitors: 0 }, { properties: [outer] });`);
  expect(JSON.stringify(answer)).toContain('reads the outer list `ones`');
});
