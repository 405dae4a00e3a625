// @module-tag long
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { sample } from '../../src/engines/simulate/sample.js';
import { sweep } from '../../src/engines/sweep/sweep.js';
import { paxosRound } from '../../src/experiments/paxos/paxos.js';
import { parseRecorded } from '../../src/sweep-files/load-sweep.node.js';
import { called, root } from '../cli/run-cli.js';
import { folderWith } from '../support/temp-folder.js';

// Worker threads load the built library.
const built = pathToFileURL(join(root, 'dist', 'parallel', 'sample-in-parallel.node.js')).href;
const { sampleInParallel, sweepInParallel } = (await import(
  built
)) as typeof import('../../src/parallel/sample-in-parallel.node.js');

const call = (line: string, ...paths: string[]) => called([...line.split(' '), ...paths]);

describe('the precision option with worker threads', () => {
  it('produces the same samples and sweeps as with one thread', async () => {
    const given = { nodes: 3, loss: 0.2 };
    const options = { precision: 0.02, seed: 'half' };
    const expected = sample(paxosRound(given), options);
    for (const workers of [1, 2]) {
      expect(await sampleInParallel('paxos-round', given, { ...options, workers })).toEqual(expected);
    }
    const grid = { nodes: 3, loss: [0, 0.3, 0.6, 1] };
    const { points } = await sweepInParallel('paxos-round', grid, { ...options, workers: 2 });
    expect(points).toEqual(sweep(paxosRound, grid, options).points);
  });
});

describe('--precision', () => {
  it('makes sample run enough trials, or warn that the trial limit is too low', async () => {
    const { trials, success } = sample(paxosRound({ loss: 0.2 }), { precision: 0.01 });
    const enough = JSON.parse((await call('sample paxos-round --loss 0.2 --precision 0.01 --json')).stdout);
    expect(enough).toMatchObject({
      precision: 0.01,
      trials,
      outcomes: { success: { count: success.count } },
    });
    expect(enough).not.toHaveProperty('warning');
    const few = await call('sample paxos-round --loss 0.2 --precision 0.01 --trials 500');
    expect(few.code).toBe(0);
    expect(few.stdout).toMatch(/\n500 trials were too few for ± 0\.01: .*\n/);
  });

  it("is recorded in a sweep's metadata, and lets the number of trials differ between grid points", async () => {
    const folder = folderWith({});
    const out = join(folder, 'round.csv');
    const { stderr } = await call('sweep paxos-round --loss 0,0.2 --precision 0.02 --trials 1000 --out', out);
    expect(stderr).toContain('At 1 of 2 points, there were too few trials for a precision of ± 0.02');
    const { points, provenance } = parseRecorded(
      out,
      readFileSync(out, 'utf8'),
      readFileSync(`${out}-metadata.json`, 'utf8'),
    );
    expect(points.map(({ sample }) => sample.success?.trials)).toEqual([189, 1000]);
    expect(provenance).toMatchObject({ trials: 1000, precision: 0.02 });
    expect(provenance.command).toContain(' --trials 1000 --precision 0.02 ');
  });
});
