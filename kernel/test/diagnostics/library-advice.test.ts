/** An error about the library names a call that works. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { CORE } from '../../../docs/api.mjs';
import * as library from '../../../src/index.js';
import { Client } from '../support/kernel-client.js';

const folder = mkdtempSync(join(tmpdir(), 'quorumlab-advice-'));
let kernel: Client;

beforeAll(async () => {
  const other = join(folder, 'node_modules', 'other');
  mkdirSync(other, { recursive: true });
  writeFileSync(join(other, 'package.json'), JSON.stringify({ name: 'other', types: 'index.d.ts' }));
  writeFileSync(
    join(other, 'index.d.ts'),
    '/** @example\n * run(1) */\nexport function run(n: number): void;',
  );
  kernel = await Client.start(folder);
});

afterAll(async () => {
  await kernel.close();
  rmSync(folder, { recursive: true, force: true });
});

/** Runs a cell that fails, and returns its errors without their locations and source lines. */
async function fail(code: string): Promise<string> {
  const { reply } = await kernel.run(code);
  expect(reply.status).toBe('error');
  return stripVTControlCharacters(reply.traceback.join('\n')).replace(/\n(Cell \[| +\d* \|).*/g, '');
}

async function succeed(code: string): Promise<void> {
  const { reply } = await kernel.run(code);
  expect(reply.traceback, code).toBeUndefined();
}

/** Imports the library's names that `code` uses, and runs it in a block, where it cannot replace the tests' variables. */
async function runWithImports(code: string): Promise<void> {
  const names = [...new Set(code.match(/\w+/g))].filter((word) => word in library || word === 'End');
  await succeed(`import { ${names.join(', ')} } from 'quorumlab';\n{\n${code}\n}`);
}

const listFiles = (): string[] => readdirSync(folder).filter((name) => name !== 'node_modules');

/** Returns the indented lines below `heading`. */
const readCode = (text: string, heading: string): string =>
  new RegExp(`${heading}\\n((?: {4}.*\\n?)+)`).exec(text)?.[1]?.trimEnd() ?? '';

const EXAMPLE = 'This call works:';
const MAIN_CALLS = 'These are the main calls:';

test('help lists the main calls before anything is imported, and they run as printed', async () => {
  const calls = readCode(await fail('help'), MAIN_CALLS);
  expect(calls).toContain("table(rows).save('x.csv')");
  expect(calls).toContain('new Figure({ data, layout })');
  await succeed(calls);
  expect(listFiles().sort()).toEqual(['x.csv', 'x.svg']);
  for (const name of listFiles()) rmSync(join(folder, name));

  const protocols = /Other protocols:(.*)/.exec(calls)?.[1]?.match(/\w+(?=[,.]| and)/g) ?? [];
  expect(protocols).toContain('oralMessages');
  await runWithImports(protocols.map((name) => `run(${name}());`).join('\n'));
});

describe('after the first cells', () => {
  beforeAll(() =>
    succeed(`
      import { challenge, compare, curve, Figure, inRounds, lossCurve, machine, ownBit, paxos, paxosRound } from 'quorumlab';
      import { run, run as simulateOnce, sample, show, spaceTime, system, table } from 'quorumlab';
      import * as q from 'quorumlab';
      const rates = compare(paxosRound, { nodes: [3, 5], loss: [0, 0.2] }, { trials: 10 });
      const figure = lossCurve(rates);
      const result = run(paxos({ nodes: 3 }));`),
  );

  test.each([
    ['run(paxos)', 'run'],
    ['run(paxos, { nodes: 5, loss: 0.2 })', 'run'],
    ['q.run(q.paxos)', 'run'],
    ['simulateOnce(paxos)', 'run'],
    ['const { run: once } = q; once()', 'run'],
    ['[0, 0.1].map(() => run(paxos))', 'run'],
    ['paxos(5, 0.2)', 'paxos'],
    ['paxos(5)', 'paxos'],
    ['run(paxos(), { loss: 0.2 })', 'run'],
    ['paxos({ nodes: [3, 5] })', 'paxos'],
    ['sample(paxos({ nodes: 5, loss: 0.2 }), 1000)', 'sample'],
    ['compare(paxos)', 'compare'],
    ['show(compare(paxos))', 'compare'],
    ['q.uniform(1, 2, paxos())', 'uniform'],
    ['lossCurve(paxos)', 'lossCurve'],
    ['curve([0, 1, 2], [1, 2, 3])', 'curve'],
    ["q.guessed(paxos, 'half')", 'guessed'],
    ['q.heatMap(paxos, rates)', 'heatMap'],
    ['challenge()', 'challenge'],
    ['spaceTime(paxos({ nodes: 3, loss: 0.2 }))', 'spaceTime'],
    ['system({ nodes: 3, role: paxos })', 'system'],
  ])('%s gets one short error with an example of %s', async (cell, name) => {
    const text = await fail(cell);
    expect(readCode(text, EXAMPLE)).toContain(`${name}(`);
    expect(text.match(/TypeScriptError/g)).toHaveLength(1);
    expect(text.split(EXAMPLE)[0]?.length).toBeLessThan(300);
  });

  test.each([
    ['run(paxos)', 'Call it, and pass its result: paxos()'],
    ['machine()', 'run `machine?`'],
    ['new Figure()', /run `Figure\?`|new Figure\(/],
    ['new Figure(rates)', /run `Figure\?`|new Figure\(/],
    ['figure.save()', /figure\.save\(path, options\?\).*run `figure\.save\?`/s],
    ["curve(rates, { x: 'loss' })", "Property 'y' is missing"],
    ["const options = { nodes: '5' }; paxos(options)", "property 'nodes'"],
    ['result.messages()', 'a property, not a method. Write result.messages'],
    ["q.guessed('half', 0.5)", /'string' is not .*\n +Or, for another form of the call: .*'number' is not/],
    ['show([3, 5].map((nodes) => paxos({ nodes }).run()))', 'Write run(paxos({ nodes }))'],
    ['async function saveAll() { await figure.save(rates); }', 'figure.save(path, options?)'],
    ['paxos().run({ nodes: 5 })', 'run cannot take { nodes: 5 }'],
    ['visualize(rates)', 'run `help`'],
    ['rates.success', 'rates.map((item) => item.success)'],
    ['new paxos({ nodes: 3 })', 'call it without `new`'],
    ['function build(nodes: number) { return paxos({ nodes }); } run(build)', 'pass its result: build(…)'],
  ])('%s is told: %s', async (cell, advice) => {
    expect(await fail(cell)).toMatch(advice);
  });

  const CRASH = 'faults: { crash: [{ node: 1, at: 0 }]';
  const PARTITION = 'partitions: [{ from: 0, until: 5, groups: [[0], [1';
  const TRAITOR = 'byzantine: { ';
  test.each([
    ['faults: { crash: [2] }', CRASH],
    ['faults: { crash: 2 }', CRASH],
    ['faults: { crash: { 2: 0 } }', CRASH],
    ['faults: { crash: [{ node: 2 }] }', CRASH],
    ['faults: { crash: [{ node: 2, time: 0 }] }', CRASH],
    ['faults: { crash: (id) => id === 2 }', CRASH],
    ['faults: { crashed: [2] }', CRASH],
    ['faults: [{ crash: 2 }]', CRASH],
    ['crash: [2]', CRASH],
    ['crashed: 1', CRASH],
    ['network: { crash: [2] }', CRASH],
    ['faults: { byzantine: [3] }', TRAITOR],
    ["faults: { byzantine: { 3: 'liar' } }", TRAITOR],
    ['faults: { byzantine: (id) => id === 3 }', TRAITOR],
    ['faults: { traitors: 1 }', TRAITOR],
    ['byzantine: [3]', TRAITOR],
    ['traitors: [3]', TRAITOR],
    ['network: { partitions: [[0, 1], [2, 3, 4]] }', PARTITION],
    ['network: { partitions: [{ groups: [[0, 1]] }] }', PARTITION],
    ['network: { partition: [[0, 1], [2, 3, 4]] }', PARTITION],
    ['faults: { partitions: [[0, 1], [2, 3, 4]] }', PARTITION],
    ['partitions: [[0, 1], [2, 3, 4]]', PARTITION],
  ])('the error about %s shows the shape of that option', async (guess, shape) => {
    const options = `{ nodes: 5, role: ownBit, outcomes: { success: () => true }, ${guess} }`;
    expect(readCode(await fail(`system(${options})`), EXAMPLE)).toContain(shape);
    const untyped = await fail(`system(${options} as any)`);
    expect(untyped).toContain('ArgumentError');
    expect(untyped).toContain(shape);
  });

  test.each([
    'compare(({ nodes }) => system({ nodes, role: ownBit, faults: { crash: [2] } }), { nodes: 3 })',
    'compare(() => system({ nodes: 3, role: ownBit, crashed: 1 }), {})',
    'system({ ...paxos(), crash: [2] })',
  ])('a builder or a copy gets that example too: %s', async (cell) => {
    expect(readCode(await fail(cell), EXAMPLE)).toContain(CRASH);
  });

  test.each(['crash', 'partitions', 'byzantine'])('the advice on a misplaced `%s` runs', async (name) => {
    const [option] =
      /(faults|network): \{.*\}/.exec(await fail(`system({ nodes: 2, ${name}: 1 } as any)`)) ?? [];
    await succeed(`void run(system({ nodes: 2, role: ownBit, inputs: [0, 1], ${option} }))`);
  });

  test('each function of the core API gets an example that is short, runs and writes no file', async () => {
    const functions = Object.values(CORE)
      .flat()
      .filter((name) => typeof Reflect.get(library, name) === 'function');
    const without: string[] = [];
    for (const name of functions) {
      const text = await fail(`${name === 'Figure' ? 'new ' : ''}q.${name}(0, 0, 0, 0, 0, 0, 0)`);
      const example = readCode(text, EXAMPLE);
      if (example === '') {
        expect(text).toContain(`run \`${name}?\``);
        without.push(name);
        continue;
      }
      expect(example).toContain(`${name}(`);
      expect(example.split('\n').length).toBeLessThanOrEqual(6);
      await runWithImports(example);
    }
    // These need the lines of a role, or a file, which an example must not write.
    expect(without).toEqual(['machine', 'inRounds', 'readRows', 'roundTable']);
    expect(listFiles()).toEqual([]);
  });

  test.each([
    "import { plot } from 'quorumlab'; plot([0, 0.1, 0.2], [1, 0.9, 0.7])",
    "import { simulate, byzantineGenerals } from 'quorumlab';",
    "import { chart } from 'quorumlab';",
    "import { draw } from 'quorumlab/figures';",
    'q.plot(rates)',
    'help()',
    'help(compare)',
    'rates.plot()',
    'rates.filter((row) => row.nodes === 3).to_csv()',
    'rates.forEach((row) => row.plot())',
    'rates.sample()',
    'result.print()',
    'paxos.run({ nodes: 3 })',
    "figure.title = 'My plot'; figure",
  ])('%s lists the main calls once', async (cell) => {
    const text = await fail(cell);
    expect(text.split(MAIN_CALLS)).toHaveLength(2);
    expect(text.split(MAIN_CALLS)[0]?.length).toBeLessThan(300);
  });

  test('a function whose parameters compare cannot fill is not taken for a system', async () => {
    const text = await fail(
      'function make(nodes: number, loss: number) { return paxos({ nodes, loss }); } compare(make, {})',
    );
    expect(text).not.toContain('Call it');
  });

  test("the example of compare runs with a role of one's own, as its comment says", async () => {
    const [comment = '', call = ''] = readCode(await fail('compare(ownBit, {})'), EXAMPLE).split('\n');
    const own = /pass (.*) in place of paxos/.exec(comment)?.[1] ?? 'missing';
    await runWithImports(`const role = ownBit;\n${call.replace('paxos', () => own)}`);
  });

  test('an estimate in a string causes a warning, but an error does not', async () => {
    expect((await kernel.run("'success: ' + rates[0].success")).stderr).toMatch(/fields: .*\brate\b/);
    expect((await kernel.run("'failed: ' + new q.ArgumentError('no') + new Error('no')")).stderr).toBe('');
  });

  test('a help query for an unknown name lists the main calls', async () => {
    expect((await kernel.run('plot?')).stdout).toContain(MAIN_CALLS);
  });

  test.each([
    ['figure.show()', 'show(figure)'],
    ['paxos().run()', 'run(paxos())'],
    ['paxos.run()', 'run(paxos())'],
    ['paxos().sample({ trials: 10 })', 'sample(paxos(), { trials: 10 })'],
    ['rates.table()', 'table(rates)'],
    ['paxos().sample(100)', 'sample(paxos())'],
    ['paxos().run({ nodes: 5 })', 'run(paxos())'],
    ['figure.show({ width: 300 })', 'show(figure)'],
  ])('%s is rewritten as %s, which runs', async (cell, call) => {
    expect((await fail(cell)).split(/ Write |\n/)[1]).toBe(call);
    await succeed(call);
  });

  test('a rewritten method comes with the import that it needs', async () => {
    expect(await fail('paxos().exploreSteps()')).toContain("import { exploreSteps } from 'quorumlab';");
  });

  const ROLE = "machine<{ n: number }, { type: 'Ping' }>";
  test.each([
    [
      `${ROLE}({ state: () => ({ n: 'none' }), on: { Ping() {} } })`,
      "'string' is not assignable to type 'number'",
    ],
    [`${ROLE}({ on: { Ping(me) { me.n += 1; } } })`, "Property 'state' is missing"],
    [
      `${ROLE}({ state: () => ({ n: 0 }), on: { Ping(me, ping, from, node) { node.send(ping); } } })`,
      'node.send(to, message)',
    ],
    [
      `${ROLE}({ state: () => ({ n: 0 }), on: { Ping(me, ping, from, node) { node.run(); } } })`,
      'Choose from: send',
    ],
    [
      `const parts = { state: () => ({ n: 'none' }), on: { Ping() {} } }; ${ROLE}(parts)`,
      "'state(...).n' are incompatible",
    ],
    [
      'inRounds({ rounds: 1, values: [0], send: () => 0, receive(me, heard) { heard.toFixed(); } })',
      "'toFixed' does not exist",
    ],
    [
      'system({ nodes: 3, role: ownBit, outcomes: { ok: () => 3 } })',
      "'number' is not assignable to type 'boolean'",
    ],
    [
      'compare(({ nodes }: { nodes: number }) => ({ nodes }), { nodes: [3] })',
      "Type '{ nodes: number; }' is missing",
    ],
    [
      'system({ nodes: 3, role: ownBit, outcomes: { ok: (end) => end.nodes.every((one) => one.hasDecided()) } })',
      "Did you mean 'decided'?",
    ],
    [
      "function ask(node: q.Context<{ type: 'Prepare'; ballot: number; sender: number } | { type: 'Promise'; accepted: number | null }>) { node.send(1, 'Prepare'); }",
      'ballot: number',
    ],
    ['run(rates.find((row) => row.nodes === 3))', 'write ! after it'],
    ['rates.append(1)', 'rates.push(1)'],
    ['rates.fliter(() => true)', "Did you mean 'filter'?"],
    ["figure.savefig('x.png')", "Did you mean 'save'?"],
  ])('no example distracts from the mistake in %s', async (cell, mistake) => {
    const text = await fail(cell);
    expect(text).toContain(mistake);
    expect(text).not.toContain(EXAMPLE);
    expect(text).not.toContain(MAIN_CALLS);
  });

  test.each([
    '/** @example\n * sample(1) */\nfunction sample(n: number) {}\nsample()',
    "import { run } from 'other'; run('one')",
    "import { plot } from 'other';",
    '[1, 2].plot()',
    '[{ loss: 0.1 }].show()',
  ])("code that does not use the library gets only the compiler's message: %s", async (cell) => {
    expect((await fail(cell)).split('\n')).toHaveLength(1);
  });
});

describe('a repeated run', () => {
  const countWarnings = async (code: string) =>
    (await kernel.run(code)).stderr.split('calls of run had the same seed').length - 1;
  const loop = (times: number, more = '') =>
    `for (let i = 0; i < ${times}; i++) { run(paxosRound({ loss: 0.3 })); ${more} }`;
  beforeAll(() => succeed("import { paxosRound, run } from 'quorumlab';"));

  test('gets one warning in each cell that loops, even if the loop waits', async () => {
    expect(await countWarnings(loop(30))).toBe(1);
    expect(await countWarnings(loop(30, 'await new Promise((done) => setTimeout(done, 1));'))).toBe(1);
  });

  test('is not counted across cells', async () => {
    expect([await countWarnings(loop(9)), await countWarnings(loop(9))]).toEqual([0, 0]);
  });
});
