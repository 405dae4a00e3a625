// @module-tag long
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { sample } from '../../src/engines/simulate/sample.js';
import { range, sweep } from '../../src/engines/sweep/sweep.js';
import { paxos } from '../../src/experiments/paxos/paxos.js';
import { broadcast, decide } from '../../src/model/actions.js';
import { uniform } from '../../src/model/network.js';
import { role } from '../../src/model/role.js';
import { type End, system } from '../../src/model/system.js';
import { deserializeError, serializeError } from '../../src/parallel/serialize-error.js';
import { ArgumentError, ProtocolError } from '../../src/util/arguments/errors.js';
import { root } from '../cli/run-cli.js';
import { folderWith, GREETING } from '../support/temp-folder.js';

// Worker threads load the built library.
const built = pathToFileURL(join(root, 'dist', 'parallel', 'sample-in-parallel.node.js')).href;
const { sampleInParallel, sweepInParallel } = (await import(
  built
)) as typeof import('../../src/parallel/sample-in-parallel.node.js');

describe('sampleInParallel', () => {
  it('returns exactly the result of sample, with any number of threads', async () => {
    const given = { nodes: 4, rounds: 2, loss: 0.3, delay: uniform(1, 5) };
    const options = { trials: 5001, seed: 'threads', point: 3, confidence: 0.9 };
    const expected = sample(paxos(given), options);
    for (const workers of [1, 2, 3]) {
      expect(await sampleInParallel('paxos', given, { ...options, workers })).toEqual(expected);
    }
  });

  it('accepts more threads than trials', async () => {
    const found = await sampleInParallel('paxos', { loss: 0.2 }, { trials: 2, workers: 5 });
    expect(found).toEqual(sample(paxos({ loss: 0.2 }), { trials: 2 }));
  });

  it('reports non-decreasing progress up to the total number of trials', async () => {
    const progress: number[] = [];
    await sampleInParallel(
      'paxos',
      {},
      { trials: 1000, workers: 2, onProgress: (done) => progress.push(done) },
    );
    expect(progress).toEqual([...progress].sort((a, b) => a - b));
    expect(progress.at(-1)).toBe(1000);
  });

  it.each([1, 2, undefined])(
    'returns the result of the trials completed so far when aborted, with %s threads',
    async (workers) => {
      const stop = new AbortController();
      const onProgress = (done: number) => void (done > 1000 && stop.abort());
      const options = { trials: 2 ** 40, seed: 5, workers, onProgress, signal: stop.signal };
      const found = await sampleInParallel('paxos', { loss: 0.2 }, options);
      expect(found).toEqual(sample(paxos({ loss: 0.2 }), { trials: found.trials, seed: 5 }));
      // If it is aborted before it starts, there is no partial result.
      await expect(sampleInParallel('paxos', { loss: 0.2 }, options)).rejects.toThrow('aborted');
    },
  );

  it.each([1, 2])('throws the same error as sample, with %i threads', async (workers) => {
    const options = { trials: 100, seed: Number.NaN };
    let expected: unknown;
    try {
      sample(paxos({ loss: 0.2 }), options);
    } catch (error) {
      expected = error;
    }
    const thrown = await sampleInParallel('paxos', { loss: 0.2 }, { ...options, workers }).catch(
      (error: unknown) => error,
    );
    expect(expected).toBeInstanceOf(ArgumentError);
    expect(thrown).toMatchObject({ name: 'ArgumentError', message: (expected as Error).message });
  });

  it('rejects invalid options and unknown experiments before it starts', async () => {
    const wrong = { threads: 2 } as object;
    await expect(sampleInParallel('paxos', { loss: 0.2 }, wrong)).rejects.toThrow(/no option 'threads'/);
    await expect(sampleInParallel('paxos', { loss: 0.2 }, { workers: 1.5 })).rejects.toThrow(
      /`workers` .* whole number/,
    );
    // The check must come first, because this many trials would take years.
    const unsure = { trials: 1e12, workers: 1, confidence: 2 };
    await expect(sampleInParallel('paxos', { loss: 0.2 }, unsure)).rejects.toThrow(/`confidence` .* is 2/);
    await expect(sweepInParallel('paxos', {}, unsure)).rejects.toThrow(/`confidence` .* is 2/);
    await expect(sampleInParallel('zab')).rejects.toThrow(/no experiment 'zab'/);
  });
});

describe('sweepInParallel', () => {
  it('returns exactly the result of sweep, with any number of threads', async () => {
    const grid = { nodes: [3, 4], rounds: 2, loss: range(0, 1, 0.25) };
    const { exactAt, systemAt, ...expected } = sweep(paxos, grid, { trials: 300, seed: 5 });
    for (const workers of [1, 2, 3]) {
      const {
        exactAt: at,
        systemAt: made,
        ...found
      } = await sweepInParallel('paxos', grid, {
        trials: 300,
        seed: 5,
        workers,
      });
      expect(found).toEqual(expected);
      expect(at?.({ nodes: 3, loss: 0.1 })).toEqual(exactAt?.({ nodes: 3, loss: 0.1 }));
      expect(made?.({ nodes: 3, loss: 0.1 }).parameters).toEqual(
        systemAt?.({ nodes: 3, loss: 0.1 }).parameters,
      );
    }
  });
});

/** Runs a user's program in its own process, and returns its result. */
function program(lines: string): unknown {
  const folder = folderWith({
    'greet.ts': `${GREETING}
export default ({ nodes = 3, loss = 0 } = {}) => system({ nodes, role: greeting, network: { loss }, outcomes });`,
    'main.mjs': `
import { sampleInParallel, sweepInParallel } from ${JSON.stringify(pathToFileURL(join(root, 'dist', 'parallel.node.js')))};
import { paxos, system } from ${JSON.stringify(pathToFileURL(join(root, 'dist', 'index.js')))};
const file = new URL('./greet.ts', import.meta.url);
const refusal = (promise) => promise.then(() => 'none', (error) => error.message);
console.log(JSON.stringify(await (async () => { ${lines} })()));`,
  });
  return JSON.parse(execFileSync(process.execPath, ['main.mjs'], { cwd: folder, encoding: 'utf8' }));
}

describe('a protocol that is defined in a file', () => {
  it('can be given by URL or path, and yields the result of sample with any number of threads', () => {
    // The same protocol, written here.
    const greeting = role<object, { type: 'Hello' }>({
      start: ({ id }) => (id === 0 ? [{}, broadcast({ type: 'Hello' })] : {}),
      on: { Hello: (me) => [me, decide('met')] },
    });
    const outcomes = {
      met: ({ nodes }: End) => nodes.slice(1).every(({ decided }) => decided === 'met'),
    };
    const network = { loss: 0.3 };
    const { met, traffic } = sample(system({ nodes: 4, role: greeting, network, outcomes }), { trials: 900 });
    const found = program(`
      const given = { nodes: 4, loss: 0.3 };
      const found = [];
      for (const [what, workers] of [[file, 1], [file, 3], ['./greet.ts', 2]]) {
        const { met, traffic } = await sampleInParallel(what, given, { trials: 900, workers });
        found.push({ met, traffic });
      }
      return found;`);
    const expected = JSON.parse(JSON.stringify({ met, traffic }));
    expect(found).toEqual([expected, expected, expected]);
  });

  it('can be swept, and invalid parameters or protocol arguments get an explanatory error', () => {
    const found = program(`
      const { points, varied } = await sweepInParallel(file, { nodes: 2, loss: [0, 1] }, { trials: 50, workers: 2 });
      return [
        varied, points.map(({ sample }) => sample.met.count),
        (await sampleInParallel(paxos, {}, { trials: 9 })).trials,
        await refusal(sampleInParallel(file, { nodse: 3 })),
        await refusal(sampleInParallel(({ nodes = 4 } = {}) => paxos({ nodes }))),
        await refusal(sampleInParallel({ nodes: 3 })),
        await refusal(sampleInParallel(import.meta.url)),
      ];`);
    expect(found).toEqual([
      ['loss'],
      [50, 0],
      9,
      "greet has no parameter 'nodse'. Its parameters are nodes, loss.",
      'none',
      expect.stringMatching(/^The protocol must be an experiment or its name, .* but is an object\.$/),
      'main.mjs is the running program. Move the protocol to its own file, because every worker imports that file.',
    ]);
  });
});

describe('an error that is serialized between threads', () => {
  it.each([
    new ArgumentError('loss must be a number.'),
    new ProtocolError(2, 'on.Collect', 'returned undefined'),
    new RangeError('too long'),
  ])('keeps its name, message and stack: %s', (error) => {
    const restored = deserializeError(structuredClone(serializeError(error)));
    expect(restored).toMatchObject({ name: error.name, message: error.message, stack: error.stack });
    if (!(error instanceof RangeError)) expect(restored).toBeInstanceOf(error.constructor);
    if (error instanceof ProtocolError) expect(restored).toMatchObject({ node: 2, handler: 'on.Collect' });
  });
});
