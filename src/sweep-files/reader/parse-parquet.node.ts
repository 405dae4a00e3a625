import { ArgumentError } from '../../util/arguments/errors.js';
import { checkProvenance, createTable, parseJson } from './parse-json.js';
import { RESTORE, type Table } from './raw-table.js';

export function parseParquetTable(file: string, bytes: Uint8Array): Table {
  // Loaded on demand. hyparquet's row reader is asynchronous and `recorded` is not, so this calls its column reader.
  const load = process.getBuiltinModule('node:module')?.createRequire(import.meta.url);
  if (load === undefined)
    throw new ArgumentError(
      `${file} is a Parquet file, which a web page cannot load. Save the sweep as CSV or JSON.`,
    );
  const { parquetMetadata, parquetSchema }: typeof import('hyparquet/src/metadata.js') =
    load('hyparquet/src/metadata.js');
  const { readColumn }: typeof import('hyparquet/src/column.js') = load('hyparquet/src/column.js');
  const { DEFAULT_PARSERS: parsers }: typeof import('hyparquet/src/convert.js') =
    load('hyparquet/src/convert.js');
  const { buffer } = new Uint8Array(bytes);
  try {
    const metadata = parquetMetadata(buffer);
    const schema = parquetSchema(metadata);
    const records = metadata.row_groups.flatMap((group) => {
      const length = Number(group.num_rows);
      const selection = { groupStart: 0, groupRows: length, selectStart: 0, selectEnd: length };
      const columns = schema.children.map((field, i) => {
        const { element, path } = field;
        const chunk = group.columns[i]?.meta_data;
        if (chunk === undefined || field.children.length > 0)
          throw new Error(`${element.name} is not a flat column`);
        const start = Number(chunk.dictionary_page_offset || chunk.data_page_offset);
        const view = new DataView(buffer, start, Number(chunk.total_compressed_size));
        const decoder = { ...chunk, pathInSchema: path, element, schemaPath: [schema, field], parsers };
        const values = readColumn({ view, offset: 0 }, selection, decoder).data.flatMap((page) => [...page]);
        if (values.length !== length)
          throw new Error(`${element.name} has ${values.length} of ${length} values`);
        return { name: element.name, values };
      });
      return Array.from({ length }, (_, row) =>
        Object.fromEntries(columns.map(({ name, values }) => [name, values[row]])),
      );
    });
    const notes = metadata.key_value_metadata?.find(({ key }) => key === 'quorumlab')?.value;
    const provenance =
      notes === undefined ? undefined : checkProvenance(file, parseJson(file, notes, RESTORE), RESTORE);
    return createTable(file, records, provenance);
  } catch (error) {
    if (error instanceof ArgumentError) throw error;
    throw new ArgumentError(`${file} cannot be read as Parquet: ${(error as Error).message}. ${RESTORE}`, {
      cause: error,
    });
  }
}
