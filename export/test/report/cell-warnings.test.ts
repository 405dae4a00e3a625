import { expect, it } from 'vitest';
import { explore, termination, twoGenerals } from '../../../src/index.js';
import { displaySymbol } from '../../../src/jupyter/display.js';
import { attachDisplay } from '../../../src/util/cells/result-display.js';
import { renderExcerpt } from '../../src/report/excerpt.js';
import { htmlReport } from '../../src/report/html.js';
import { code, display, markdown, openReport, stream } from './notebooks.js';

const stderr = (text: string) => ({ ...stream(text), name: 'stderr' });
const warning = stderr('Warning: it is doubtful.\n');
const searched = explore(twoGenerals({ messages: 2 }), { faults: { lose: 0 }, properties: [termination] });
const doubted = attachDisplay('explore', { ...searched, warning: 'it is doubtful.' }, {});
const result = display(await Reflect.get(doubted, displaySymbol).call(doubted));

it.each([
  ['of the library', [warning]],
  ['of console.warn', [stream('42\n'), stderr('doubtful\n'), display({})]],
  ['with colour codes', [stderr('\x1b[33mWarning:\x1b[39m doubtful\n')]],
  ['of a line that the kernel supplied', [stderr('From line 2 of cell 1:\nWarning: doubtful\n')]],
  ['in several pieces', [stderr('Warn'), stderr('ing: doubtful\n'), stream('42\n'), warning]],
  ['that a result repeats', [warning, result]],
  ['that only a result shows', [result]],
])('a report announces a warning %s once, and names a tag that leaves it out', async (_, outputs) => {
  for (const options of [{}, { code: false }, { answers: true, handout: { cells: [markdown('Lab')] } }]) {
    const cell = code('run()', ...outputs);
    const before = await openReport([markdown('Lab'), cell], options);
    expect(before.text).toContain('doubtful');
    expect(before.warnings).toEqual([
      expect.stringMatching(/^cell 2\b.*: .*warning, which appears in the report/),
    ]);
    const tags = before.warnings[0]?.match(/remove-\w+/);
    const after = await openReport([markdown('Lab'), { ...cell, metadata: { tags } }], options);
    expect(after.text).not.toContain('doubtful');
    expect(after.warnings).toEqual([]);
  }
});

it.each([
  ['blank', stderr(' \n')],
  ['erased', stderr('50%\r\x1b[2K')],
  ['ordinary output', stream('Warning: a word.\n')],
])('a report does not announce text that is %s', async (_, output) => {
  expect((await openReport([code('run()', output)])).warnings).toEqual([]);
});

it('a report announces a collapsed warning only if it prints it', async () => {
  const cells = [
    markdown('Lab'),
    { ...code('run()', warning), metadata: { jupyter: { outputs_hidden: true } } },
  ];
  expect((await openReport(cells)).warnings).toEqual([expect.stringContaining('collapsed')]);
  const { warnings } = await openReport(cells, { answers: true, handout: { cells: cells.slice(0, 1) } });
  expect(warnings).toEqual([expect.stringContaining('printed a warning')]);
});

it('an answers-only report does not announce the warning of a cell that it leaves out', async () => {
  const cells = [code('run()', warning)];
  const { text, warnings } = await openReport([...cells, markdown('Mine.')], {
    answers: true,
    handout: { cells },
  });
  expect([text.includes('doubtful'), warnings]).toEqual([false, []]);
});

it("a teacher's card shows a warning without advice for the student", async () => {
  const { content, warnings } = await renderExcerpt([code('run()', warning)]);
  expect([content.includes('doubtful'), warnings]).toEqual([true, []]);
});

it("the site's report names a cell by what the notebook shows, and does not ask for a save", async () => {
  const collapsed = markdown('A note.', { metadata: { jupyter: { source_hidden: true } } });
  const cells = [
    collapsed,
    markdown('# Lab\n\n## Loss\n\nText.'),
    code('first()', stream('ran')),
    code('second()'),
  ];
  const { warnings } = await htmlReport({ cells });
  expect(warnings).toEqual([
    expect.stringMatching(/^The cell "A note.": it is collapsed/),
    expect.stringMatching(/^Under "Loss", the cell "second\(\)": not run/),
  ]);
  expect(warnings.join()).not.toMatch(/\d|save/);
});

it('a report warns of a cell that was saved while it ran, and does not print its placeholder', async () => {
  const finished = { ...code('before()', stream('done\n')), execution_count: 1 };
  const printing = code('slow()', stream('first half\n'));
  const drawing = code('show(slow())', display({ 'text/plain': 'Rendering…' }));
  const unfinished = (cell: number) =>
    expect.stringMatching(`^cell ${cell} .*: .*still running when the notebook was saved`);
  expect((await openReport([finished, printing])).warnings).toEqual([unfinished(2)]);
  // A tool has removed all counts.
  expect((await openReport([printing, printing])).warnings).toEqual([]);
  const { text, warnings } = await openReport([drawing]);
  expect(warnings).toEqual([unfinished(1)]);
  expect(text).not.toContain('Rendering…');
  expect(text).toContain('Diagram left out');
});
