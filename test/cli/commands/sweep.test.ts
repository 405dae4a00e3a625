// @module-tag long
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { csvFormat, csvParse } from 'd3-dsv';
import { parquetMetadata, parquetReadObjects } from 'hyparquet';
import { afterAll, describe, expect, it } from 'vitest';
import { range, sweep } from '../../../src/engines/sweep/sweep.js';
import { paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { parseRecorded } from '../../../src/sweep-files/load-sweep.node.js';
import { quoteForShell } from '../../../src/util/text/shell-quote.node.js';
import { called, quorumlab } from '../run-cli.js';

const folder = mkdtempSync(join(tmpdir(), 'quorumlab-sweep-'));
afterAll(() => rmSync(folder, { recursive: true }));

const SWEEP = 'sweep paxos-round --loss 0:1:0.25 --nodes 3,5 --trials 400 --seed 6'.split(' ');
const expected = sweep(paxosRound, { nodes: [3, 5], loss: range(0, 1, 0.25) }, { trials: 400, seed: 6 });

async function printed(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await called(args);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  return stdout;
}

describe('quorumlab sweep', () => {
  it('takes numbers and distributions as the delays of any experiment', async () => {
    const readDelays = async (delays: string) =>
      csvParse(await printed('sweep', 'paxos', '--delay', delays, '--trials', '10')).map(
        ({ delay }) => delay,
      );
    expect(await readDelays('1:3:1')).toEqual(['1', '2', '3']);
    expect(await readDelays('0.5,uniform:1:4')).toEqual(['0.5', 'uniform:1:4']);
  });

  it('lets a default timeout follow the delay', async () => {
    const sweepDelays = async (delays: string) =>
      csvParse(await printed('sweep', 'floodset', '--delay', delays, '--trials', '10'));
    expect((await sweepDelays('1,5,20')).map(({ rate }) => rate)).toEqual(['1', '1', '1']);
    expect((await sweepDelays('5'))[0]).toMatchObject({ step: '6', rate: '1' });
  });

  it("prints the library's results as CSV, with a row for each outcome at each point", async () => {
    const rows = csvParse(await printed(...SWEEP));
    expect(rows.columns).toEqual('nodes,loss,outcome,count,trials,rate,low,high,exact'.split(','));
    expect(rows.length).toBe(expected.points.length);
    for (const [i, { parameters, sample, exact }] of expected.points.entries()) {
      const { nodes, loss, outcome, count, trials, ...rest } = rows[i] as (typeof rows)[number];
      expect({ nodes, loss }).toEqual({ nodes: String(parameters.nodes), loss: String(parameters.loss) });
      expect({ outcome, count, trials }).toEqual({
        outcome: 'success',
        count: String(sample.success.count),
        trials: '400',
      });
      const { rate, low, high } = sample.success;
      for (const [column, value] of Object.entries({ rate, low, high, exact: exact.success as number })) {
        expect(Number(rest[column])).toBeCloseTo(value, 11);
      }
    }
  });

  it('prints the same bytes for any number of workers', async () => {
    const one = await printed(...SWEEP, '--workers', '1');
    for (const workers of ['2', '3']) expect(await printed(...SWEEP, '--workers', workers)).toBe(one);
  });

  it('takes the order of the parameters from the experiment, not from the flags', async () => {
    const swapped = 'sweep paxos-round --nodes 3,5 --loss 0:1:0.25 --trials 400 --seed 6'.split(' ');
    expect(await printed(...swapped)).toBe(await printed(...SWEEP));
  });

  it('accepts lists that mix numbers and ranges, and uses defaults for omitted parameters', async () => {
    const rows = csvParse(
      await printed('sweep', 'two-generals', '--loss', '0,0.1:0.3:0.1,1', '--trials', '5'),
    );
    expect(rows.filter((row) => row.outcome === 'both').map((row) => row.loss)).toEqual([
      '0',
      '0.1',
      '0.2',
      '0.3',
      '1',
    ]);
    expect(new Set(rows.map((row) => row.messages))).toEqual(new Set(['3']));
    expect(rows.length).toBe(15);
  });

  it('prints the same rows as JSON, with their provenance', async () => {
    const text = await printed(...SWEEP, '--format', 'json');
    const csv = await printed(...SWEEP);
    const { rows, ...provenance } = JSON.parse(text) as { rows: object[] };
    expect(provenance).toMatchObject({
      experiment: 'paxos-round',
      parameters: { nodes: [3, 5], loss: [0, 0.25, 0.5, 0.75, 1] },
      seed: 6,
      trials: 400,
    });
    const asText = rows.map((row) =>
      Object.fromEntries(Object.entries(row).map(([name, value]) => [name, String(value)])),
    );
    expect(asText).toEqual([...csvParse(csv)].map((row) => ({ ...row })));
  });

  it('writes the same rows as Parquet, with their provenance', async () => {
    const path = join(folder, 'round.parquet');
    expect((await called([...SWEEP, '--out', path])).code).toBe(0);
    const file = new Uint8Array(readFileSync(path)).buffer;
    rmSync(path);
    const rows = await parquetReadObjects({ file });
    expect(csvParse(csvFormat(rows))).toEqual(csvParse(await printed(...SWEEP)));
    const [{ key, value } = { key: '', value: '' }] = parquetMetadata(file).key_value_metadata ?? [];
    expect([key, JSON.parse(value ?? '')]).toEqual([
      'quorumlab',
      expect.objectContaining({ seed: 6, command: expect.stringContaining(path) }),
    ]);
  });

  it('overwrites an existing --out file, and writes a metadata file whose recorded command reproduces it', async () => {
    const path = join(folder, 'round.csv');
    writeFileSync(path, 'an older one');
    const { code, stdout, stderr } = await quorumlab([...SWEEP, '--workers', '2', '--out', path]);
    expect({ code, stdout }).toEqual({ code: 0, stdout: '' });
    expect(stderr).toContain(path);
    expect(readdirSync(folder).sort()).toEqual(['round.csv', 'round.csv-metadata.json']);
    const csv = readFileSync(path, 'utf8');
    expect(csv).toBe(await printed(...SWEEP));

    const read = parseRecorded('round.csv', csv, readFileSync(`${path}-metadata.json`, 'utf8'));
    expect(read.points.map(({ sample }) => sample.success?.count)).toEqual(
      expected.points.map(({ sample }) => sample.success.count),
    );
    expect(read.varied).toEqual(['nodes', 'loss']);

    // The recorded command reproduces the file.
    const { command } = read.provenance;
    expect(command).not.toContain('workers');
    const again = command
      .replace('npx --no-install quorumlab ', '')
      .replace(quoteForShell(path), 'again.csv')
      .split(' ');
    expect((await called(again, folder)).code).toBe(0);
    expect(readFileSync(join(folder, 'again.csv'), 'utf8')).toBe(csv);
  });

  it('creates missing folders, and removes spaces from lists in the recorded command', async () => {
    const path = join(folder, 'new', 'folder', 'spaces.csv');
    const grid = ['--loss', ' 0, 0.5', '--nodes', '3 : 5 : 1'];
    const { code } = await called(['sweep', 'paxos-round', ...grid, '--trials', '5', '--out', path]);
    expect(code).toBe(0);
    const { provenance } = parseRecorded(
      'spaces.csv',
      readFileSync(path, 'utf8'),
      readFileSync(`${path}-metadata.json`, 'utf8'),
    );
    expect(provenance.command).toMatch(
      / sweep paxos-round --nodes 3:5:1 --loss 0,0\.5 --trials 5 --seed 1 --out /,
    );
  });

  it('reports an unwritable output file before it samples', async () => {
    const { code, stderr } = await called([
      'sweep',
      'paxos',
      '--trials',
      '1e12',
      '--out',
      folder,
      '--format',
      'csv',
    ]);
    expect(code).toBe(2);
    expect(stderr).toMatch(/^quorumlab: [^\n]+ is a folder\. Add a file name[^\n]+\n$/);
  });
});

describe('a sweep over a string parameter', () => {
  it('accepts a list of values, and writes a file that loads again', async () => {
    const out = join(folder, 'mutants.csv');
    await called([
      ...'sweep reference-paxos --mutant none,half-quorum --loss 0 --trials 10 --out'.split(' '),
      out,
    ]);
    const metadata = readFileSync(`${out}-metadata.json`, 'utf8');
    const { varied, points } = parseRecorded(out, readFileSync(out, 'utf8'), metadata);
    expect(varied).toEqual(['mutant']);
    expect(points.map(({ parameters }) => parameters)).toEqual([
      { leaders: 2, acceptors: 3, mutant: 'none', loss: 0 },
      { leaders: 2, acceptors: 4, mutant: 'half-quorum', loss: 0 },
    ]);
    const { columns } = (
      JSON.parse(metadata) as { tableSchema: { columns: { name: string; datatype: string }[] } }
    ).tableSchema;
    expect(columns.find(({ name }) => name === 'mutant')).toMatchObject({ datatype: 'string' });
  });
});
