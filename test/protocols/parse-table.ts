/** A table as it is written in a text, a line a row and `|` between the cells: its columns' names, and its rows by their first cells. */
export function tableOf(text: string): {
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
} {
  const [head = [], ...rows] = text
    .trim()
    .split('\n')
    .map((line) =>
      line
        .split('|')
        .slice(1, -1)
        .map((cell) => cell.trim()),
    );
  return { columns: head.slice(1), rows: rows.map(([name = '', ...cells]) => ({ name, cells })) };
}

export interface Row {
  readonly name: string;
  readonly cells: readonly string[];
}

/** All cells, each with its row's name and its column's. */
export function cellsOf(text: string): (readonly [row: string, column: string, cell: string])[] {
  const { columns, rows } = tableOf(text);
  return rows.flatMap(({ name, cells }) =>
    cells.map((cell, i) => [name, columns[i] as string, cell] as const),
  );
}
