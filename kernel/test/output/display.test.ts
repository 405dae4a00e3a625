/** Displays: MIME bundles, their order, and updates in place. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Client } from '../support/kernel-client.js';

let kernel: Client;
beforeAll(async () => {
  kernel = await Client.start();
  await kernel.run("import { clearOutput, html, markdown, newDisplay, show } from 'quorumlab';");
  await kernel.run(`
    const figure = (name: string, delay: number) => ({
      [Symbol.for('Jupyter.display')]: async () => {
        await new Promise((drawn) => setTimeout(drawn, delay));
        return { 'application/vnd.plotly.v1+json': { data: [{ y: [1, 2] }] }, 'image/svg+xml': '<svg/>', 'text/plain': name };
      },
    });
  `);
});
afterAll(() => kernel.close());

/** Summarizes each output in one word. */
const summarize = ({ outputs }: Awaited<ReturnType<Client['run']>>): string[] =>
  outputs.map(
    ({ type, content }) =>
      `${type}: ${content.text ?? content.data?.['text/plain'] ?? content.evalue ?? content.wait}`,
  );

test('all MIME representations of a figure are sent in a single message', async () => {
  const { outputs } = await kernel.run("figure('curve', 0)");
  expect(outputs).toHaveLength(1);
  expect(outputs[0]?.type).toBe('execute_result');
  expect(outputs[0]?.content.data).toEqual({
    'application/vnd.plotly.v1+json': { data: [{ y: [1, 2] }] },
    'image/svg+xml': '<svg/>',
    'text/plain': 'curve',
  });
});

test.each(['marked', 'show(marked)'])("the output of `%s` has the value's own metadata", async (line) => {
  const { outputs } = await kernel.run(`
    const marked = { ...html('text'), [Symbol.for('quorumlab.display.metadata')]: () => ({ mine: 1 }) };
    ${line}
  `);
  expect(outputs.map(({ content }) => content.metadata)).toMatchObject([{ mine: 1 }]);
});

test('show() needs no await and produces a single output', async () => {
  expect(summarize(await kernel.run("show(figure('slow', 50))"))).toEqual(['display_data: slow']);
});

test.each(['show(slow)', 'slow'])(
  'a cell ending in `%s` displays a placeholder immediately, and replaces it when rendering finishes',
  async (line) => {
    const { outputs } = await kernel.run(`
    const slow = {
      ...figure('whole', 50),
      [Symbol.for('quorumlab.display.atOnce')]: () => ({ 'text/plain': 'at once' }),
    };
    ${line}`);
    expect(outputs.map(({ type, content }) => [type, content.data['text/plain']])).toEqual([
      ['display_data', 'at once'],
      ['update_display_data', 'whole'],
    ]);
    const [first, second] = outputs.map(({ content }) => content.transient.display_id);
    expect(first).toBeTypeOf('string');
    expect(second).toBe(first);
  },
);

test('a slowly rendered figure keeps its position among the outputs', async () => {
  const answer = await kernel.run(`
    console.log('before');
    show(figure('slow', 80));
    console.log('between');
    show(figure('fast', 1));
    console.error('after');
    show(markdown('# text'));
    figure('last', 20)
  `);
  expect(summarize(answer)).toEqual([
    'stream: before\n',
    'display_data: slow',
    'stream: between\n',
    'display_data: fast',
    'stream: after\n',
    'display_data: # text',
    'execute_result: last',
  ]);
  expect(answer.published.at(-1)?.content).toEqual({ execution_state: 'idle' });
});

test('show() displays strings verbatim, inspects other values and awaits promises', async () => {
  const answer = await kernel.run(
    "show('text'); show({ a: [1] }); show(Promise.resolve(figure('later', 1)));",
  );
  expect(summarize(answer)).toEqual([
    'display_data: text',
    'display_data: { a: [ 1 ] }',
    'display_data: later',
  ]);
});

test('HTML and Markdown displays include a plain-text fallback', async () => {
  const { outputs } = await kernel.run("show(html('<b>bold</b>')); markdown('**bold**')");
  expect(outputs.map(({ content }) => content.data)).toEqual([
    { 'text/html': '<b>bold</b>', 'text/plain': 'bold' },
    { 'text/markdown': '**bold**', 'text/plain': '**bold**' },
  ]);
});

test('binary display data is sent as base64', async () => {
  const { outputs } = await kernel.run(
    "show({ [Symbol.for('Jupyter.display')]: () => ({ 'image/png': new Uint8Array([1, 2, 3]) }) })",
  );
  expect(outputs[0]?.content.data).toEqual({ 'image/png': 'AQID' });
});

test('newDisplay().update() replaces the displayed value in place, even from a later cell', async () => {
  const { outputs } = await kernel.run(`
    const place = newDisplay();
    place.update('one');
    console.log('something else');
    place.update(html('two'));
  `);
  expect(outputs.map(({ type }) => type)).toEqual(['display_data', 'stream', 'update_display_data']);
  const ids = outputs.flatMap(({ content }) => content.transient?.display_id ?? []);
  expect(ids).toHaveLength(2);
  expect(ids[0]).toBe(ids[1]);
  const later = await kernel.run("place.update('three')");
  expect(later.outputs[0]).toMatchObject({
    type: 'update_display_data',
    content: { data: { 'text/plain': 'three' } },
  });
});

test('clearOutput() sends a clear_output message in order with the other outputs', async () => {
  expect(summarize(await kernel.run("console.log('old'); clearOutput(true); console.log('new')"))).toEqual([
    'stream: old\n',
    'clear_output: true',
    'stream: new\n',
  ]);
});

test('a figure that fails to render fails its cell, and the other output still appears', async () => {
  const answer = await kernel.run(`
    show({ [Symbol.for('Jupyter.display')]: () => Promise.reject(new Error('no paper')) });
    console.log('the rest');
  `);
  expect(summarize(answer)).toEqual(['stream: the rest\n', 'error: no paper']);
  expect(answer.reply).toMatchObject({ status: 'error', ename: 'Error', evalue: 'no paper' });
});

test('rejects an invalid MIME bundle with an explanation', async () => {
  const symbol = "[Symbol.for('Jupyter.display')]";
  const number = await kernel.run(`({ ${symbol}: () => 5 })`);
  expect(number.reply.evalue).toMatch(/must be an object/);
  const big = await kernel.run(`({ ${symbol}: () => ({ 'application/json': { n: 5n } }) })`);
  expect(big.reply.evalue).toMatch(/application\/json.*cannot be serialized as JSON/);
  // A client could not save these in a notebook.
  const text = await kernel.run(`({ ${symbol}: () => ({ 'text/plain': 42 }) })`);
  expect(text.reply.evalue).toBe('The text/plain data of a display must be a string, not 42.');
  const tslabs = await kernel.run("import { display } from 'tslab'; display.html({ bold: true } as any);");
  expect(tslabs.reply.evalue).toBe('The text/html data of a display must be a string, not { bold: true }.');
  expect((await kernel.run('1')).reply.status).toBe('ok');
});

test('the html, md, latex and svg template tags display with their MIME type', async () => {
  for (const [code, type, text] of [
    [`jupyter.html\`<b>\${1 + 1}</b>\``, 'text/html', '<b>2</b>'],
    [`jupyter.md\`# \${'Votes'}\``, 'text/markdown', '# Votes'],
    [`jupyter.latex\`$\\frac{1}{\${2}}$\``, 'text/latex', '$\\frac{1}{2}$'],
    ['jupyter.svg`<svg/>`', 'image/svg+xml', '<svg/>'],
  ] as const) {
    const { outputs } = await kernel.run(code);
    expect(outputs[0]?.content.data).toEqual({ [type]: text, 'text/plain': text });
  }
});

test('displays images, DOM-like elements, Vega-Lite charts and tables with their MIME type', async () => {
  const png =
    'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==';
  const chart = "{ $schema: 'https://vega.github.io/schema/vega-lite/v5.json', mark: 'bar' }";
  for (const [code, type, expected] of [
    [`Buffer.from('${png}', 'base64')`, 'image/png', png],
    [`jupyter.image(Buffer.from('${png}', 'base64'))`, 'image/png', png],
    ["({ toDataURL: () => 'data:image/png;base64,AQID' })", 'image/png', 'AQID'],
    ["({ outerHTML: '<svg></svg>' })", 'image/svg+xml', '<svg></svg>'],
    ["({ outerHTML: '<p>hi</p>' })", 'text/html', '<p>hi</p>'],
    [`(${chart})`, 'application/vnd.vegalite.v5+json', expect.objectContaining({ mark: 'bar' })],
    [
      "[{ node: 0, vote: 'yes' }, { node: 1, why: '<late>' }]",
      'text/html',
      '<table class="tex2jax_ignore mathjax_ignore"><thead><tr><th>node</th><th>vote</th><th>why</th></tr></thead><tbody>' +
        '<tr><td>0</td><td>yes</td><td></td></tr><tr><td>1</td><td></td><td>&#60;late&#62;</td></tr></tbody></table>',
    ],
  ] as const) {
    expect((await kernel.run(code)).outputs[0]?.content.data[type], code).toEqual(expected);
  }
  const { outputs } = await kernel.run('jupyter.display([{ a: 1 }]); [1, { a: 1 }]');
  expect(outputs.map(({ content }) => Object.keys(content.data))).toEqual([
    ['text/html', 'text/plain'],
    ['text/plain'],
  ]);
});

test('joins display text that is given as an array of lines', async () => {
  const { outputs } = await kernel.run(
    "({ [Symbol.for('Jupyter.display')]: () => ({ 'text/plain': ['one\\n', 'two'] }) })",
  );
  expect(outputs[0]?.content.data).toEqual({ 'text/plain': 'one\ntwo' });
});

test('replaces lone surrogates in streams, displays and errors', async () => {
  const half = "'generals 😀'.slice(0, 10)";
  const { outputs } = await kernel.run(`
    console.log(${half}, '\\\\ud83d');
    show({ [Symbol.for('Jupyter.display')]: () => ({ 'application/json': { [${half}]: 1 }, 'text/plain': ${half} }) });
    throw new Error(${half});`);
  const whole = 'generals \ufffd';
  expect(outputs.map(({ content }) => content.text ?? content.data ?? content.evalue)).toEqual([
    `${whole} \\ud83d\n`,
    { 'application/json': { [whole]: 1 }, 'text/plain': whole },
    whole,
  ]);
});

test("supports tslab's display API", async () => {
  const { outputs } = await kernel.run(
    "import { display, newDisplay as tslabDisplay } from 'tslab';\ndisplay.markdown('# hi'); display.png(Buffer.from('x')); const d = tslabDisplay(); d.text('1'); d.text('2');",
  );
  expect(outputs.map(({ type, content }) => [type, content.data])).toEqual([
    ['display_data', { 'text/markdown': '# hi' }],
    ['display_data', { 'image/png': 'eA==' }],
    ['display_data', { 'text/plain': '1' }],
    ['update_display_data', { 'text/plain': '2' }],
  ]);
});

test('coalesces rapid updates of one display and sends the final value', async () => {
  const { outputs } = await kernel.run(
    "const bar = newDisplay();\nfor (let i = 0; i <= 5000; i += 1) bar.update(i + ' of 5000');",
  );
  expect(outputs.length).toBeLessThan(1000);
  expect(outputs.at(-1)?.content.data['text/plain']).toBe('5000 of 5000');
});

test('figures still render to SVG after the rendering of an earlier figure was interrupted', async () => {
  await kernel.run(`
    import { Figure } from 'quorumlab';
    const words = { alt: 'a line', caption: 'It rises.' };
    const line = new Figure({ name: 'line', data: [{ y: [1, 2] }], layout: {}, rows: [], ...words });`);
  // The renderer is still loading.
  for (const code of ['show(line);', 'show(line); for (;;);']) {
    const id = await kernel.begin(code);
    await kernel.until(() => kernel.under(id).some(({ type }) => type === 'display_data'));
    await kernel.ask('interrupt_request', {}, 'control');
    await kernel.answer(id);
  }
  const { outputs } = await kernel.run('show(line)');
  expect(outputs.at(-1)?.content.data['image/svg+xml']).toContain('</svg>');
});
