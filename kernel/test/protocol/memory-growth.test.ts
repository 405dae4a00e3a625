/** The kernel's memory does not grow between 150 and 300 cells, apart from what the cells keep. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Client } from '../support/kernel-client.js';

let kernel: Client;
beforeAll(async () => {
  kernel = await Client.start();
  await kernel.run(`
    import v8 from 'node:v8';
    import vm from 'node:vm';
    import { show } from 'quorumlab';
    v8.setFlagsFromString('--expose-gc');
    const gc: () => void = vm.runInNewContext('gc');
  `);
});
afterAll(() => kernel.close());

const kinds: readonly ((n: number) => string)[] = [
  (n) => `let x = ${n}; const list = Array.from({ length: 1000 }, (_, i) => i + x); list.length`,
  (n) =>
    `import { sample, twoGenerals } from 'quorumlab'; sample(twoGenerals({ messages: 1, loss: 0.5 }), { trials: 10, seed: ${n} }).trials`,
  (n) =>
    `show({ [Symbol.for('Jupyter.display')]: () => ({
       'application/vnd.plotly.v1+json': { data: [{ y: Array.from({ length: 500 }, (_, i) => i * ${n}) }] },
       'text/plain': 'figure ${n}' }) });`,
  (n) => `for (let i = 0; i < 200; i += 1) console.log('line', i, ${n});`,
  (n) => `function fail(): never { throw new RangeError('cell ${n}'); } fail();`,
  () =>
    'setTimeout(() => console.log("late"), 1); const t = setInterval(() => clearInterval(t), 1); undefined',
  (n) =>
    `await new Promise<void>((go) => setTimeout(go, 1)); class Box { constructor(readonly inside = ${n}) {} } new Box()`,
  (n) => `const wrong${n}: string = ${n};`,
];

interface Size {
  readonly heap: number;
  readonly resources: number;
  readonly listeners: number;
}

/** A cell that reports the heap in use, the active handles and the listeners. */
async function size(): Promise<Size> {
  // Let the last cells' timers fire, so that those cells can be collected.
  await kernel.run('await new Promise<void>((go) => setTimeout(go, 100));');
  const { outputs } = await kernel.run(`
    gc();
    JSON.stringify({
      heap: process.memoryUsage().heapUsed,
      resources: process.getActiveResourcesInfo().length,
      listeners: process.eventNames().reduce((sum, name) => sum + process.listenerCount(name as string), 0),
    })`);
  return JSON.parse(outputs[0]?.content.data['text/plain'].slice(1, -1));
}

async function run(from: number, to: number, code: (n: number) => string): Promise<void> {
  for (let n = from; n < to; n += 1) await kernel.run(code(n));
}

test('hundreds of varied cells leak no memory, handles or listeners', { tags: ['release'] }, async () => {
  const code = (n: number): string => kinds[n % kinds.length]?.(n) as string;
  await run(0, 150, code);
  const early = await size();
  await run(150, 300, code);
  const late = await size();
  expect(late.resources).toBeLessThanOrEqual(early.resources);
  expect(late.listeners).toBe(early.listeners);
  // The source and source maps of the last thousand cells are kept for stack traces, which measured 12 kB per cell. A
  // leaked output or figure would add 10 kB or more, and a leaked compiler program would add megabytes.
  expect((late.heap - early.heap) / 150).toBeLessThan(16_000);
});

test("redeclaring the same names in many cells adds no entries to the compiler's scope", async () => {
  // Each cell is compiled against all earlier declarations, so only new names make later cells slower.
  const again = (n: number): string =>
    `const again = ${n}; type Again = ${n}; class Once {} function repeat(): Again { return again; }`;
  const known = async (): Promise<string[]> =>
    (await kernel.ask('complete_request', { code: '', cursor_pos: 0 })).reply.matches;
  await run(0, 2, again);
  const before = await known();
  expect(before).toContain('repeat');
  await run(2, 20, again);
  expect(await known()).toEqual(before);
});
