import type { ColumnSource } from 'hyparquet-writer';
import { isCountColumn } from './columns.js';
import { type Provenance, type SweepData, sweepRows } from './tabulate-sweep.js';

/**
 * Serializes a sweep as Parquet, with the same table as its CSV. The provenance is JSON in the file's
 * metadata, under the key `quorumlab`.
 */
export async function sweepParquet(sweep: SweepData, provenance: Provenance): Promise<Uint8Array> {
  // Loaded on demand to keep startup fast.
  const { parquetWriteBuffer } = await import('hyparquet-writer');
  const rows = sweepRows(sweep);
  const columnData = Object.keys(rows[0] ?? {}).map((name): ColumnSource => {
    const values = rows.map((row) => row[name] ?? null);
    if (isCountColumn(name))
      return { name, type: 'INT64', data: values.map((value) => (value === null ? null : BigInt(value))) };
    const isText = name === 'outcome' || values.some((value) => typeof value === 'string');
    return isText
      ? { name, type: 'STRING', data: values.map((value) => (value === null ? null : String(value))) }
      : { name, type: 'DOUBLE', data: values };
  });
  const kvMetadata = [{ key: 'quorumlab', value: JSON.stringify(provenance) }];
  const createdBy = `quorumlab version ${provenance.version}`;
  return new Uint8Array(parquetWriteBuffer({ columnData, kvMetadata, createdBy }));
}
