/** Writes and judges the stamps of a notebook file's outputs, without a kernel. */
import type { StampedCell } from '../jupyter/kernel-contract.js';
import type { Cell, Notebook } from '../jupyter/notebook.js';
import { joinLines, toRecord } from '../jupyter/parse-ipynb.js';
import type { Fields } from '../util/arguments/argument-checks.js';
import { createPlanner, listStamps } from './planner.js';

/** Lists the one-based numbers of the cells whose outputs are out of date. */
export function listOutdatedCells({ cells }: { readonly cells: readonly unknown[] }): number[] {
  return planOrSkip(() => createPlanner().findOutdated?.(toPage(cells)).map(Number)) ?? [];
}

/** Stamps the outputs of a release, which running all its cells has made. A cell that has stamps keeps them. */
export function stampOutputs(release: Notebook): Notebook {
  const page = toPage(release.cells);
  const isDue = (cell: Cell, index: number): boolean =>
    page[index]?.stamps.length === 0 && listOutputs(cell).some(({ output_type }) => output_type !== 'error');
  const stamps = planOrSkip(() => findStamps(page.slice(0, release.cells.findLastIndex(isDue) + 1)));
  const cells = release.cells.map((cell, index) => {
    const stamp = stamps?.[index];
    return stamp && isDue(cell, index) ? { ...cell, outputs: addStamp(listOutputs(cell), stamp) } : cell;
  });
  return { ...release, cells };
}

/** An update plans each notebook twice, and parsing its cells takes most of that time. */
const knownStamps = new Map<string, readonly string[]>();
const MAX_KNOWN_PAGES = 100;

function findStamps(page: readonly StampedCell[]): readonly string[] {
  const key = JSON.stringify(page.map(({ source }) => source));
  const stamps = knownStamps.get(key) ?? listStamps(page);
  if (knownStamps.size >= MAX_KNOWN_PAGES) knownStamps.clear();
  knownStamps.set(key, stamps);
  return stamps;
}

function addStamp(outputs: readonly Fields[], stamp: string): Fields[] {
  const isDisplay = (output: Fields): boolean => 'data' in output;
  // Printed text has no metadata, so an empty display carries its stamp.
  const all = outputs.some(isDisplay) ? outputs : [...outputs, { output_type: 'display_data', data: {} }];
  return all.map((one) =>
    isDisplay(one) ? { ...one, metadata: { ...toRecord(one.metadata), quorumlab_stamp: stamp } } : one,
  );
}

/** A cell of another type counts as empty, so that the ids are the cells' numbers. */
function toPage(cells: readonly unknown[]): StampedCell[] {
  return cells.map((cell, index) => {
    const { cell_type, source } = toRecord(cell);
    const stamps = listOutputs(cell)
      .map(({ metadata }) => toRecord(metadata).quorumlab_stamp)
      .filter((stamp) => typeof stamp === 'string');
    return {
      id: `${index + 1}`,
      source: cell_type === 'code' ? joinLines(source).replaceAll('\r\n', '\n') : '',
      stamps,
    };
  });
}

function listOutputs(cell: unknown): Fields[] {
  const { cell_type, outputs } = toRecord(cell);
  return cell_type === 'code' && Array.isArray(outputs) ? outputs.map(toRecord) : [];
}

/** Code that is nested too deeply for the planner must not stop an update or a report. The kernel does not plan it either. */
function planOrSkip<Result>(plan: () => Result): Result | undefined {
  try {
    return plan();
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
