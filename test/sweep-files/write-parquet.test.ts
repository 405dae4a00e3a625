import { parquetMetadata, parquetReadObjects } from 'hyparquet';
import { expect, test } from 'vitest';
import { type Sweep, sweep } from '../../src/engines/sweep/sweep.js';
import { replicas } from '../../src/index.js';
import { sweepRows } from '../../src/sweep-files/tabulate-sweep.js';
import { sweepParquet } from '../../src/sweep-files/write-parquet.js';

const parameters = { updates: 2, ordered: ['no', 'yes'] };
const provenance = {
  experiment: 'replicas',
  parameters,
  seed: 'größe',
  trials: 100,
  version: '0.1.0',
  command: "npx --no-install quorumlab sweep replicas --seed 'größe'",
};

test.each([{}, { until: 3 }])(
  "a Parquet file contains the sweep's rows and provenance, with the options %o",
  async (options) => {
    const swept = sweep(replicas, parameters, { trials: 100, ...options }) as unknown as Sweep;
    const { buffer } = await sweepParquet(swept, provenance);
    const file = buffer as ArrayBuffer;
    const whole = (value: unknown) => BigInt(value as number);
    // Without exact probabilities that column is empty.
    expect(await parquetReadObjects({ file })).toEqual(
      sweepRows(swept).map((row) => ({ ...row, count: whole(row.count), trials: whole(row.trials) })),
    );
    const [metadata] = parquetMetadata(file).key_value_metadata ?? [];
    expect(metadata?.key).toBe('quorumlab');
    expect(JSON.parse(metadata?.value ?? '')).toEqual(provenance);
  },
);
