// @module-tag long
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { called } from './run-cli.js';

const folder = mkdtempSync(join(tmpdir(), 'quorumlab-faults-'));
afterAll(() => rmSync(folder, { recursive: true }));

const FEW = '--trials 50 --workers 1 --format json';
const call = (line: string, file = '') =>
  called(line.split(' ').map((word) => (word === 'FILE' ? file : word)));
const readJson = async (line: string, file?: string) => JSON.parse((await call(line, file)).stdout);

function writeProtocol(name: string, build: string): string {
  const file = join(folder, name);
  writeFileSync(file, `import { paxosRound } from 'quorumlab';\nexport default ${build};\n`);
  return file;
}

test('a sweep without --loss loses nothing', async () => {
  const { rows } = await readJson(`sweep paxos-round --nodes 3,5 ${FEW}`);
  expect(rows.map(({ rate }: { rate: number }) => rate)).toEqual([1, 1]);
});

test('the recorded command names every parameter, and writes the same file again', async () => {
  const file = writeProtocol('round.mjs', '({ nodes = 3, loss = 0.1 }) => paxosRound({ nodes, loss })');
  const cases = [
    ['paxos --nodes 3,5 --loss 0.1', '--rounds 3'],
    ['oral-messages --nodes 5 --strategy liar', '--traitors 1 --depth 1 --commander loyal'],
    ['FILE --nodes 3,5', '--loss 0.1'],
  ];
  for (const [given, added] of cases) {
    const first = await readJson(`sweep ${given} ${FEW}`, file);
    expect(first.command).toContain(added);
    const flags = first.command.slice(first.command.indexOf(' --nodes'));
    expect(await readJson(`sweep ${given?.split(' ')[0]}${flags} --workers 1`, file)).toEqual(first);
  }
});

test('--down takes the last nodes of an experiment or a file down, also on other threads', async () => {
  const file = writeProtocol('plain.mjs', '({ nodes = 3 }) => paxosRound({ nodes })');
  for (const target of ['paxos-round', 'FILE']) {
    const { rows } = await readJson(`sweep ${target} --nodes 3 --down 1,2 ${FEW}`, file);
    expect(rows).toMatchObject([
      { down: 1, rate: 1 },
      { down: 2, rate: 0 },
    ]);
    const { outcomes } = await readJson(
      `sample ${target} --nodes 3 --down 2 --trials 200000 --workers 2 --json`,
      file,
    );
    expect(outcomes.success.rate).toBe(0);
  }
});

test.each(['sample', 'sweep'])(
  '%s refuses --traitors that only size a file, but not their default',
  async (command) => {
    const file = writeProtocol('sized.mjs', '({ traitors = 1 }) => paxosRound({ nodes: 2 * traitors + 1 })');
    const { code, stderr } = await call(`${command} FILE --traitors 1`, file);
    expect([code, stderr]).toEqual([2, expect.stringContaining('`traitors` has no effect')]);
    expect((await call(`${command} FILE --trials 50 --workers 1`, file)).code).toBe(0);
  },
);

test('a size that follows the faults has a column, but is no axis of the grid', async () => {
  const { parameters, derived, rows } = await readJson(`sweep floodset --crashed 1,2 ${FEW}`);
  expect([parameters.rounds, derived]).toEqual([[2, 3], ['rounds']]);
  expect(rows).toMatchObject([
    { crashed: 1, rounds: 2, rate: 1 },
    { crashed: 2, rounds: 3, rate: 1 },
  ]);
});

test.each(['sample', 'sweep', 'solve'])('%s refuses a --loss that a file does not apply', async (command) => {
  const file = writeProtocol('forgetful.mjs', '({ loss = 0 }) => paxosRound({ nodes: 3 })');
  const { code, stderr } = await call(`${command} FILE --loss 0.5`, file);
  expect([code, stderr]).toEqual([2, expect.stringContaining('`loss` has no effect')]);
});

test.each([
  ['explore', ''],
  ['fuzz', ' --max-steps 500'],
])(
  '%s refuses a lossy system without a fault flag, and names the flags that work',
  async (command, limit) => {
    const file = writeProtocol('lossy.mjs', '() => paxosRound({ nodes: 2, loss: 0.1 })');
    const { code, stderr } = await call(`${command} FILE${limit}`, file);
    expect([code, stderr]).toEqual([2, expect.stringMatching(/--lose any.*--lose none/)]);
    for (const budget of ['any', 'none'])
      expect((await call(`${command} FILE${limit} --lose ${budget}`, file)).code).toBe(0);
  },
);

test('a search refuses more faults than the default size covers, and names the flag', async () => {
  const search = 'fuzz oral-messages --nodes 7 --byzantine 2 --timing synchronous --max-steps 500';
  expect((await call(search)).stderr).toContain('--depth 2');
  expect((await call(`${search} --depth 2`)).code).toBe(0);
});

test.each(['sample FILE', 'sweep FILE --nodes 3,5', 'solve FILE'])(
  '`%s` refuses a function that draws its system, and names compare',
  async (line) => {
    const build = '({ nodes = 3 }) => paxosRound({ nodes, loss: Math.random() })';
    const { stdout, stderr } = await call(line, writeProtocol('drawn.mjs', build));
    expect(stdout).toBe('');
    expect(stderr).toContain('call compare(build, grid)');
  },
);
