/** The library as users get it: packed by npm and installed outside this repository. */
// @module-tag install
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { addForRelease, chooseByTier } from '../support/release-tier.js';
import { nodes, Project, repository } from './consumer-project.js';
import { readCommands, Terminal } from './documented-commands.js';

const project = new Project();
const terminal = new Terminal();
beforeAll(async () => {
  await terminal.open();
  // The project has its own compiler, the oldest supported, and our packages must not replace its command.
  await project.install('typescript@5.0.4');
  await terminal.run(readCommands('docs/library.md', 'Install a copy'), project.folder);
});
afterAll(() => {
  terminal.close();
  project.remove();
});

/** The first script of docs/library.md, with their results in a list to be printed. */
const lines = `
const round = paxosRound({ nodes: 5, loss: 0.2 });
console.log(JSON.stringify([
  sample(round, { trials: 100_000, seed: 7 }).success.rate,
  round.exact.success,
  run(round, { seed: 7, trial: 4711 }).outcomes,
  explore(referencePaxos({ leaders: 1, acceptors: 3 }), { faults: { lose: 'any' } }).states,
]));`;
const names = '{ explore, paxosRound, referencePaxos, run, sample }';
// 1,117 states: other model checkers found as many.
const results = '[0.74602,0.7460890769096706,{"success":false},1117]\n';

test("the installed package is under 39 MB and does not replace the project's tsc command", async () => {
  const library = project.weight() - project.weight('typescript');
  expect(library).toBeLessThan(39e6);
  expect((await project.command('tsc', ['--version'])).stdout).toBe('Version 5.0.4\n');
});

test('the package does not install bullmq and ioredis, and --queue says how to install them', async () => {
  // If it connects anyway, it reaches only this test's server.
  let connections = 0;
  const server = createServer((socket) => {
    connections++;
    socket.destroy();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  try {
    const queue = `redis://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const { code, stderr } = await project.command('quorumlab', ['sample', 'paxos', '--queue', queue]);
    expect({ code, stderr }).toEqual({
      code: 2,
      stderr: expect.stringContaining('npm install bullmq ioredis\n'),
    });
    expect(connections).toBe(0);
  } finally {
    server.close();
  }
});

test.each(nodes)('the manual’s first script runs with both import and require on %s', async (node) => {
  const modern = project.write('lines.mjs', `import ${names} from 'quorumlab';${lines}`);
  expect(await project.node([modern], node)).toEqual({ code: 0, stdout: results, stderr: '' });
  const common = project.write('lines.cjs', `const ${names} = require('quorumlab');${lines}`);
  expect(await project.node([common], node)).toEqual({ code: 0, stdout: results, stderr: '' });
});

test('the package root re-exports every name of the entry points, except those of quorumlab/play', async () => {
  const entries = 'adversaries assignments engines experiments figures model notebook protocols stats'.split(
    ' ',
  );
  const file = project.write(
    'entries.mjs',
    `import * as root from 'quorumlab';
    const unseen = new Set(Object.keys(root));
    for (const entry of ${JSON.stringify(entries)}) {
      for (const [name, value] of Object.entries(await import('quorumlab/' + entry))) {
        unseen.delete(name);
        if (root[name] !== value) console.log(entry, name);
      }
    }
    console.log([...unseen].join());`,
  );
  expect((await project.node([file])).stdout).toBe('\n');
});

test('importing the package loads fewer than 25 of its files', async () => {
  const file = project.write(
    'files.mjs',
    `import { registerHooks } from 'node:module';
    let files = 0;
    registerHooks({
      load: (url, context, next) => {
        files += url.includes('/node_modules/quorumlab/');
        return next(url, context);
      },
    });
    await import('quorumlab');
    console.log(files);`,
  );
  const files = Number((await project.node([file])).stdout);
  expect(files).toBeGreaterThan(0);
  expect(files).toBeLessThan(25);
});

const checked = `
import { decide, explore, role, run, sample, send, system } from 'quorumlab';
import { lossCurve } from 'quorumlab/figures';
import { majority } from 'quorumlab/protocols';
type Hello = { type: 'Hello' };
const node = role<{}, Hello>({
  start: () => [{}, send(1, { type: 'Hello' })],
  on: { Hello: (me) => [me, decide(majority(2, 3))] },
});
const two = system({
  nodes: 2,
  role: () => node,
  outcomes: { decided: ({ nodes }) => nodes[1]?.decided === true },
});
const rate: number | undefined = sample(two, { trials: 10 }).decided?.rate;
export const all: [number, number, unknown, unknown] = [explore(two).states, rate ?? 0, run(two), lossCurve];
// @ts-expect-error A message that this role does not know.
send<Hello>(1, { type: 'Bye' });
`;

test('the types compile in strict mode with the newest and, for a release, the oldest supported TypeScript', async () => {
  const file = project.write('checked.ts', checked);
  const compilers = [
    ...addForRelease(join(project.folder, 'node_modules')),
    join(repository, 'node_modules'),
  ];
  for (const modules of compilers) {
    const tsc = join(modules, 'typescript', 'bin', 'tsc');
    const { version } = JSON.parse(readFileSync(join(modules, 'typescript', 'package.json'), 'utf8'));
    for (const [resolution, module] of [
      ['nodenext', 'nodenext'],
      ['bundler', 'esnext'],
    ]) {
      const options = {
        module,
        moduleResolution: resolution,
        target: 'es2022',
        lib: ['es2022', 'dom'],
        types: [],
        strict: true,
        noUncheckedIndexedAccess: true,
        exactOptionalPropertyTypes: true,
        noEmit: true,
      };
      project.write('tsconfig.json', JSON.stringify({ compilerOptions: options, files: [file] }));
      const { stdout, code } = await project.node([tsc, '-p', '.']);
      expect({ version, resolution, stdout, code }).toEqual({ version, resolution, stdout: '', code: 0 });
    }
  }
});

test.each(chooseByTier({ ci: nodes.slice(-1), release: nodes }))(
  'the installed CLI runs its sample, solve and explore commands on %s',
  async (node) => {
    const sampled = await project.command(
      'quorumlab',
      ['sample', 'paxos-round', '--loss', '0.2', '--trials', '100000', '--seed', '7', '--json'],
      node,
    );
    expect(sampled.stderr).toBe('');
    expect(JSON.parse(sampled.stdout).outcomes.success.rate).toBe(0.74602);
    const solved = await project.command(
      'quorumlab',
      ['solve', 'two-generals', '--messages', '1', '--loss', '0.25'],
      node,
    );
    expect(solved.stdout).toMatch(/both +0\.75/);
    const explored = await project.command(
      'quorumlab',
      ['explore', 'reference-paxos', '--leaders', '1', '--lose', 'any'],
      node,
    );
    expect(explored.stdout).toContain('1,117 states');
  },
);

test('saves figures as CSV and JSON, and as PDF and SVG once quorumlab-export is installed', async () => {
  const file = project.write(
    'figure.mjs',
    `import { lossCurve, range, sweep, twoGenerals } from 'quorumlab';
    const figure = lossCurve(sweep(twoGenerals, { loss: range(0, 1, 0.5) }, { trials: 10 }));
    for (const ending of process.argv.slice(2)) {
      console.log(await figure.save('figure.' + ending).catch((error) => error.name + ': ' + error.message));
    }`,
  );
  const alone = await project.node([file, 'csv', 'json', 'pdf']);
  expect(alone.stdout.split('\n').slice(0, 2)).toEqual(['figure.csv', 'figure.json']);
  // Three loss rates with three outcomes each, under a heading.
  expect(readFileSync(join(project.folder, 'figure.csv'), 'utf8').trim().split('\n')).toHaveLength(10);
  expect(alone.stdout.split('\n')[2]).toMatch(
    /^ArgumentError: 'figure.pdf' was not written: .*quorumlab-export/,
  );

  await terminal.run(readCommands('docs/library.md', 'Add figure export'), project.folder);
  expect((await project.node([file, 'pdf', 'svg'])).stdout).toBe('figure.pdf\nfigure.svg\n');
  expect(readFileSync(join(project.folder, 'figure.pdf'), 'latin1')).toMatch(/^%PDF-/);
  expect(readFileSync(join(project.folder, 'figure.svg'), 'utf8')).toMatch(/^<svg /);
});
