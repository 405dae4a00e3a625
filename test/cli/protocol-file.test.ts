// @module-tag long
import { describe, expect, it } from 'vitest';
import { folderWith, GREETING } from '../support/temp-folder.js';
import { called, quorumlab } from './run-cli.js';

const asFunction = `${GREETING}
export default ({ nodes = 3, loss = 0 } = {}) => system({ nodes, role: greeting, network: { loss }, outcomes });`;

async function json(cwd: string, line: string) {
  const { code, stdout, stderr } = await called([...line.split(' '), '--json'], cwd);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  return JSON.parse(stdout);
}

describe('a file that exports a function from parameters to a system', () => {
  it('works with solve, which passes flags to it as parameters', async () => {
    const folder = folderWith({ 'greet.ts': asFunction });
    const { experiment, parameters, outcomes } = await json(folder, 'solve ./greet.ts --nodes 4 --loss 0.5');
    expect({ experiment, parameters }).toEqual({ experiment: 'greet', parameters: { nodes: 4, loss: 0.5 } });
    // (1 − p)³
    expect(outcomes.met).toEqual({ coefficients: ['1', '-3', '3', '-1'], value: 0.125 });
  });

  it('works with sample, and gives the same result for any number of threads', async () => {
    const folder = folderWith({ 'greet.ts': asFunction });
    const line = 'sample ./greet.ts --loss 0.5 --trials 4000 --seed 3';
    const { seconds, ...one } = await json(folder, `${line} --workers 1`);
    const { seconds: _, ...three } = await json(folder, `${line} --workers 3`);
    expect(three).toEqual(one);
    expect(one.outcomes.met.low).toBeLessThan(0.25);
    expect(one.outcomes.met.high).toBeGreaterThan(0.25);
  });

  it('works with sweep, which varies its parameters', async () => {
    const folder = folderWith({ 'greet.ts': asFunction });
    const args = 'sweep ./greet.ts --nodes 2,3 --loss 0,1 --trials 10'.split(' ');
    const { stdout } = await called(args, folder);
    const rows = stdout
      .trim()
      .split('\n')
      .map((row) => row.split(',').slice(0, 4).join(' '));
    expect(rows).toEqual(['nodes loss outcome count', '2 0 met 10', '2 1 met 0', '3 0 met 10', '3 1 met 0']);
  });

  it('works with explore, which checks the properties that the file exports', async () => {
    const folder = folderWith({
      'greet.ts': `${asFunction}
import { always } from 'quorumlab';
export const properties = [always('nobody hears it', ({ nodes }: End) => nodes.every((node) => node.decided === undefined))];`,
    });
    const own = await json(folder, 'explore ./greet.ts --lose any');
    // Node 0 starts, and another one hears it.
    expect(own.properties).toEqual([{ name: 'nobody hears it', verdict: 'violated', steps: 2 }]);
    const others = await json(folder, 'explore ./greet.ts --property consistency,met');
    expect(others.properties).toMatchObject([{ verdict: 'holds' }, { name: 'met', verdict: 'found' }]);
  });

  it('receives boolean, string and multi-word parameters from flags', async () => {
    const folder = folderWith({
      'greet.ts': `${GREETING}
export default ({ maxNodes = 3, word = 'a', loud = false, limit = Infinity } = {}) =>
  system({ nodes: maxNodes, role: greeting, outcomes: { [[word, loud, limit].map((x) => typeof x + x).join()]: () => true } });`,
    });
    const outcome = async (flags: string) => {
      const { outcomes } = await json(folder, `sample ./greet.ts --trials 1${flags}`);
      return Object.keys(outcomes)[0];
    };
    expect(await outcome('')).toBe('stringa,booleanfalse,numberInfinity');
    expect(await outcome(' --max-nodes 2 --word 7 --loud --limit 5')).toBe('string7,booleantrue,number5');
    expect(await outcome(' --maxNodes 2 --loud false --limit Infinity')).toBe(
      'stringa,booleanfalse,numberInfinity',
    );
  });

  it('may read its parameters lazily from an options object', async () => {
    const folder = folderWith({
      'greet.ts': `${GREETING}
export default (options: any = {}) =>
  system({ nodes: options.nodes ?? 2, role: role({ start: () => ({ patience: options.patience ?? 5 }) }),
    outcomes: { patient: ({ nodes }: any) => nodes[0].state.patience === 9 } });`,
    });
    const { outcomes } = await json(folder, 'sample ./greet.ts --patience 9 --trials 5');
    expect(outcomes.patient.count).toBe(5);
  });
});

describe("a file's default export", () => {
  it('may be a system, whose loss rate --loss overrides unless it is set per link', async () => {
    const folder = folderWith({
      'fixed.ts': `${GREETING}export default system({ nodes: 3, role: greeting, network: { loss: 0.1 }, outcomes });`,
      'links.ts': `${GREETING}export default system({ nodes: 2, role: greeting, network: { loss: [[0, 0.1], [0, 0]] }, outcomes });`,
    });
    expect((await json(folder, 'solve ./fixed.ts')).outcomes.met.value).toBeCloseTo(0.81, 12);
    expect((await json(folder, 'solve ./fixed.ts --loss 0.5')).outcomes.met.value).toBe(0.25);
    const { code, stderr } = await called(['sample', './links.ts', '--loss', '0.5'], folder);
    expect(code).toBe(2);
    expect(stderr).toMatch(/--loss.*export default \(\{ loss = 3 \} = \{\}\) => system/);
  });

  it('may be an experiment with parameter ranges and a closed form', async () => {
    const folder = folderWith({
      'greet.ts': `${GREETING}
import { experiment } from 'quorumlab';
export default experiment({
  name: 'greeting', about: 'are all met?', slide: 'none',
  parameters: { nodes: { kind: 'whole', least: 2, most: 9, default: 2, about: 'who is there' } },
  system: ({ nodes }) => ({ nodes, role: greeting, outcomes }),
  exact: () => ({ met: 1 }),
});`,
    });
    const { experiment, outcomes } = await json(folder, 'sample ./greet.ts --trials 5');
    expect({ experiment, exact: outcomes.met.exact }).toEqual({ experiment: 'greeting', exact: 1 });
    const { stderr } = await called(['sample', './greet.ts', '--nodes', '10'], folder);
    expect(stderr).toBe('quorumlab: `nodes` of greeting must be a whole number from 2 to 9, but is 10.\n');
  });

  it('may be a function with separately declared parameters', async () => {
    const folder = folderWith({
      'greet.ts': `${GREETING}
export const parameters = { nodes: { kind: 'whole', least: 2, most: 9, default: 4, about: 'who is there' } };
export default ({ nodes }: { nodes: number }) => system({ nodes, role: greeting, outcomes });`,
    });
    expect((await json(folder, 'solve ./greet.ts --loss 0.5')).outcomes.met.value).toBe(0.125);
    const { stderr } = await called(['sample', './greet.ts', '--nodes', '10'], folder);
    expect(stderr).toContain('`nodes` of greet must be a whole number from 2 to 9, but is 10.');
    const { stdout } = await called(['sample', './greet.ts', '--help'], folder);
    expect(stdout).toMatch(/--nodes <number> +who is there \(2 to 9, default 4\)/);
  });

  it('may be a promise of a system', async () => {
    const folder = folderWith({
      'later.ts': `${GREETING}export default Promise.resolve(system({ nodes: 2, role: greeting, outcomes }));`,
    });
    expect((await json(folder, 'solve ./later.ts')).outcomes.met.value).toBe(1);
  });
});

describe('a protocol file', () => {
  it('can import TypeScript with any extension, JSON, packages, and types without `import type`', async () => {
    const folder = folderWith({
      'main.ts': `${GREETING}
import { System } from 'quorumlab';
import { one } from './parts/one.js';
import { two } from './parts/two.ts';
import { three } from './parts/three';
import four from './four.json';
import five from 'five';
import seven from './parts/seven.cjs';
enum Six { six = 6 }
const sum: number = one + two + three + four.four + five + Six.six + seven;
const made: System = system({ nodes: sum - 25, role: greeting, outcomes });
export default made;`,
      'parts/one.ts': 'export const one: number = 1;',
      'parts/two.ts': 'export const two: number = 2;',
      'parts/three.ts': 'export const three: number = 3;',
      'four.json': '{ "four": 4 }',
      'parts/seven.cjs': "module.exports = require('./seven').seven;",
      'parts/seven.js': 'exports.seven = 7;',
      'node_modules/five/index.js': "module.exports = require('./number');",
      'node_modules/five/number.js': 'module.exports = 5;',
    });
    const { outcomes } = await json(folder, 'solve ./main.ts --loss 0.5');
    expect(outcomes.met.value).toBe(0.25);
  });

  it('imports the running quorumlab, even if another copy is installed beside it', async () => {
    const folder = folderWith({
      'main.ts': `${GREETING}
import { ArgumentError } from 'quorumlab';
let caught: unknown;
try { system({ nodes: 0, role: greeting }); } catch (error) { caught = error; }
export default system({ nodes: caught instanceof ArgumentError ? 2 : 3, role: greeting, outcomes });`,
      'node_modules/quorumlab/package.json': '{ "name": "quorumlab", "type": "module", "main": "index.js" }',
      'node_modules/quorumlab/index.js': 'export const another = true;',
    });
    expect((await json(folder, 'solve ./main.ts --loss 0.5')).outcomes.met.value).toBe(0.5);
  });

  it('has its console output redirected to stderr', async () => {
    const folder = folderWith({ 'main.ts': `${asFunction}\nconsole.log('loaded');` });
    const args = ['sample', './main.ts', '--json', '--trials', '9', '--workers', '2'];
    const { stdout, stderr } = await quorumlab(args, { cwd: folder });
    expect(JSON.parse(stdout).trials).toBe(9);
    expect(stderr).toBe('loaded\n');
  });

  it('cannot keep the command running with a pending timer', async () => {
    const folder = folderWith({ 'main.ts': `${asFunction}\nsetInterval(() => {}, 1000);` });
    const args = ['sample', './main.ts', '--trials', '9', '--json'];
    const { code, stdout, stderr } = await quorumlab(args, { cwd: folder });
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(JSON.parse(stdout).trials).toBe(9);
  });
});

describe('file lookup', () => {
  it('distinguishes a file from a built-in experiment of the same name, and accepts a path with spaces or without an extension', async () => {
    const folder = folderWith({ 'paxos.ts': asFunction, 'my protocols/hello world.ts': asFunction });
    expect((await json(folder, 'solve ./paxos.ts')).outcomes).toHaveProperty('met');
    expect((await json(folder, 'solve ./paxos')).outcomes).toHaveProperty('met');
    expect((await json(folder, 'sample paxos --trials 1')).outcomes).toHaveProperty('success');
    const args = ['sample', 'my protocols/hello world.ts', '--json', '--trials', '1'];
    const { stdout } = await called(args, folder);
    expect(JSON.parse(stdout).experiment).toBe('hello world');
  });
});
