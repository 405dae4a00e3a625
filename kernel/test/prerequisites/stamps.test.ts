/** The real kernel stamps outputs, and judges their stamps. test/prerequisites tests which lines a stamp covers. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Client } from '../support/kernel-client.js';

const folder = mkdtempSync(join(tmpdir(), 'quorumlab-stamps-'));
let kernel: Client;
beforeAll(async () => {
  kernel = await Client.start(folder);
});
afterAll(async () => {
  await kernel.close();
  rmSync(folder, { recursive: true, force: true });
});

const toPage = (sources: readonly string[]) => sources.map((source, id) => ({ id: `${id}`, source }));

/** Runs the last cell, and describes each of its messages by its type and whether it has a stamp. */
async function run(...sources: string[]) {
  const { outputs } = await kernel.runWithMetadata({ cells: toPage(sources) }, sources.at(-1)!);
  const saved = outputs.filter(({ content }) => !content.metadata?.quorumlab?.transient);
  const stamps = saved.flatMap(({ content }) => content.metadata?.quorumlab_stamp ?? []);
  const kinds = saved.map(({ type, content }) => {
    const isEmpty = JSON.stringify(content.data) === '{}';
    return `${content.metadata?.quorumlab_stamp ? 'stamped ' : ''}${isEmpty ? 'empty' : type}`;
  });
  return { kinds, stamps };
}

const IMPORT = "import { clearOutput, newDisplay, show } from 'quorumlab';";

test.each([
  ['a result', '1 + 1', ['stamped execute_result']],
  ['printed text', "console.log('a');", ['stream', 'stamped empty']],
  ['a warning', "console.warn('a');", ['stream', 'stamped empty']],
  ['text and a display', "console.log('a'); show(1);", ['stream', 'stamped display_data']],
  ['no output', 'const silent = 1;', []],
  ['an error', "throw new Error('a');", ['error']],
  ['a type error', "console.log('a'); const wrong: number = 'a';", ['error']],
  ['text before an error', "console.log('a'); throw new Error('a');", ['stream', 'stamped empty', 'error']],
  [
    'text that replaces a display',
    "show(1); clearOutput(); console.log('a');",
    ['stamped display_data', 'clear_output', 'stream', 'stamped empty'],
  ],
  ['text that is cleared', "console.log('a'); clearOutput();", ['stream', 'clear_output']],
  [
    'an updated display',
    "const own = newDisplay(); own.update('a'); own.update('b');",
    ['stamped display_data', 'stamped update_display_data'],
  ],
])('a cell with %s is stamped once it has something to label', async (_, source, kinds) => {
  expect((await run(IMPORT, source)).kinds).toEqual(kinds);
});

test("an update of another cell's display has no stamp", async () => {
  const first = "const shared = newDisplay(); shared.update('a');";
  await run(IMPORT, first);
  expect((await run(IMPORT, first, "shared.update('b');")).kinds).toEqual(['update_display_data']);
});

test('text that a timer prints after its cell has ended gets a stamp', async () => {
  const source = "void setTimeout(() => console.log('late'), 100);";
  const id = await kernel.beginWithMetadata({ cells: toPage([source]) }, source);
  await kernel.until(() => kernel.published(id).some(({ content }) => content.metadata?.quorumlab_stamp));
  expect(kernel.printed(id)).toBe('late\n');
});

test('a front end that does not send the cells above gets no stamp, and no empty display', async () => {
  const { outputs } = await kernel.run("console.log('a'); 1");
  expect(outputs.map(({ content }) => content.metadata)).toEqual([undefined, {}]);
});

test('the kernel names the cells whose stamps contradict the page, and runs nothing for that', async () => {
  const sources = ["const judged = 2; console.log('ran');", 'judged + 1'];
  const { stamps } = await run(...sources);
  const ask = (first: string) =>
    kernel.ask('outdated_request', {
      cells: toPage([first, sources[1]!]).map((cell, index) => ({
        ...cell,
        stamps: index > 0 ? stamps : [],
      })),
    });
  expect((await ask(sources[0]!)).reply.ids).toEqual([]);
  const edited = await ask("const judged = 3; console.log('ran');");
  expect([edited.reply.ids, edited.outputs]).toEqual([['1'], []]);
  expect((await run(...sources)).stamps).toEqual(stamps);
});

test.each([[undefined], [[null]], [[{ id: 'a', source: 1, stamps: ['1.a'] }]]])(
  'the kernel survives a request about the malformed cells %j',
  async (cells) => {
    const { reply } = await kernel.ask('outdated_request', { cells });
    expect(reply.ids ?? []).toEqual([]);
    expect((await run('1')).kinds).toEqual(['stamped execute_result']);
  },
);
