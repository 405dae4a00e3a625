/** What a cell shows while it still computes, and what it keeps when it is interrupted or fails. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Client, type Received } from '../support/kernel-client.js';

const PLOT = 'application/vnd.plotly.v1+json';
const SVG = 'image/svg+xml';

let kernel: Client;
beforeAll(async () => {
  kernel = await Client.start();
  const { reply } = await kernel.run(`
    import Plotly from 'plotly.js-dist-min';
    import { clearOutput, compare, Figure, lossCurve, newDisplay, paxos, show, table } from 'quorumlab';
    const line = (top: number) => new Figure({ data: [{ y: [0, top] }] });
    const rows = compare(paxos, { nodes: 3, loss: [0, 0.5] }, { trials: 5 });`);
  expect(reply.status).toBe('ok');
});
afterAll(() => kernel.close());

/** Returns the bundle of each output, after the updates so far. Printed text is a bundle too. */
function listShown(messages: readonly Received[]): Record<string, string>[] {
  const shown = new Map<unknown, Record<string, string>>();
  for (const [index, { content }] of messages.entries()) {
    const bundle = content.data ?? (content.text && { 'text/plain': content.text });
    if (bundle) shown.set(content.transient?.display_id ?? index, bundle);
  }
  return [...shown.values()];
}

/** Runs `code` and then `ending`, which only an interrupt stops. The interrupt waits until the text 'the end' has arrived. */
async function interruptAfter(code: string, ending = 'for (;;);') {
  const id = await kernel.begin(`${code}\nconsole.log('the end');\n${ending}`);
  await kernel.until(() => kernel.printed(id).includes('the end'));
  const meanwhile = listShown(kernel.under(id));
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.answer(id)).reply.ename).toBe('Interrupted');
  return { id, meanwhile };
}

/** A slow machine may send some pictures after the cell has ended. */
async function waitForPictures(id: string, count: number): Promise<void> {
  await kernel.until(() => listShown(kernel.under(id)).filter((bundle) => SVG in bundle).length === count);
}

test.each([
  'show(line(top))',
  'jupyter.display(line(top))',
  'newDisplay().update(line(top))',
  "Plotly.newPlot('plot', [{ y: [0, top] }])",
])('three calls of %s appear while the cell computes, and get their SVG after an interrupt', async (call) => {
  const { id, meanwhile } = await interruptAfter(
    `for (const top of [3, 5, 7]) { console.log(top); ${call}; }`,
  );
  const order = meanwhile.map((bundle) => (PLOT in bundle ? 'plot' : bundle['text/plain']));
  expect(order).toEqual(['3\n', 'plot', '5\n', 'plot', '7\n', 'plot', 'the end\n']);
  await waitForPictures(id, 3);
});

test.each(['rows', 'lossCurve(rows)'])(
  'the note below show(%s) holds nothing back, and survives an interrupt',
  async (value) => {
    const { id, meanwhile } = await interruptAfter(`show(${value});`);
    expect(meanwhile.map((bundle) => PLOT in bundle)).toEqual([true, false, false]);
    await waitForPictures(id, 1);
    await kernel.until(
      () => listShown(kernel.under(id))[1]?.['text/html']?.includes('What was run') === true,
    );
  },
);

test('a figure gets its SVG if the cell is interrupted while it awaits', async () => {
  const { id } = await interruptAfter('show(line(1)); show(line(2));', 'await new Promise(() => {});');
  await waitForPictures(id, 2);
});

test('a cell that fails has the SVG of each figure before its error', async () => {
  const { outputs } = await kernel.run("show(line(1)); show(line(2)); throw new Error('no');");
  expect(listShown(outputs).map((bundle) => bundle[SVG]?.includes('</svg>'))).toEqual([true, true]);
  expect(outputs.at(-1)?.type).toBe('error');
});

test('an interrupted cell replaces a placeholder before it ends', async () => {
  const { id } = await interruptAfter(`show({
    [Symbol.for('quorumlab.display.atOnce')]: () => ({ 'text/plain': 'at once' }),
    [Symbol.for('Jupyter.display')]: async () => ({ 'text/plain': await 'whole' }),
  });`);
  const types = kernel.under(id).map(({ type }) => type);
  expect(types.slice(-2)).toEqual(['update_display_data', 'error']);
});

test('an interrupt ends a cell whose figure never renders', async () => {
  await interruptAfter(`show({
    [Symbol.for('quorumlab.display.atOnce')]: () => ({ 'text/plain': 'at once' }),
    [Symbol.for('Jupyter.display')]: () => new Promise(() => {}),
  });`);
});

test('an interrupted animation has shown every frame, and renders only the last', async () => {
  const { id, meanwhile } = await interruptAfter(
    'for (let top = 1; top <= 30; top++) { clearOutput(true); show(line(top)); }',
  );
  expect(meanwhile.filter((bundle) => PLOT in bundle)).toHaveLength(30);
  await waitForPictures(id, 1);
  expect(listShown(kernel.under(id)).findIndex((bundle) => SVG in bundle)).toBe(29);
});

test('the SVG of a figure does not overwrite a newer update of its display', async () => {
  const { outputs } = await kernel.run(
    "const place = newDisplay(); place.update(line(1)); place.update('done');",
  );
  expect(listShown(outputs)).toEqual([{ 'text/plain': 'done' }]);
});

test.each(['console.log(k)', 'console.warn(k)', 'show(k)', 'jupyter.display(k)', 'show(table([{ k }]))'])(
  '30 calls of %s after a figure arrive while the cell computes',
  async (call) => {
    const { id, meanwhile } = await interruptAfter(`show(line(1)); for (let k = 10; k < 40; k++) ${call};`);
    const text = meanwhile.slice(1).map((bundle) => bundle['text/plain']);
    expect(text.join().match(/\d+/g)).toEqual(Array.from({ length: 30 }, (_, i) => String(10 + i)));
    await waitForPictures(id, 1);
  },
);

test('text between a figure and a prompt arrives before the answer', async () => {
  const id = await kernel.begin("show(line(1)); console.log('Look first'); prompt('Ready?');", {
    allow_stdin: true,
  });
  await kernel.until(() => kernel.questions.length > 0 && kernel.printed(id).includes('Look first'));
  await kernel.reply('yes');
  expect((await kernel.answer(id)).reply.status).toBe('ok');
});
