/** The words of a plan: its note, its warning and its refusal. */
import type { CellPlan, PageCell } from '../jupyter/kernel-contract.js';
import { MAX_STATEMENTS } from './cell-statements.js';
import type { Mismatch } from './find-mismatches.js';
import type { Binding, NotebookState, Step } from './notebook-state.js';

type Label = (cell: number) => string;

const MAX_QUOTED_CHARS = 44;
const MAX_NAMES = 2;
const MAX_CELLS = 2;

const CAUSES: Readonly<Record<Mismatch['cause'], string>> = {
  missing: 'has not been declared',
  edited: 'still has its old value, although its code has been edited',
  redeclared: 'is declared more than once, and its value is not from the nearest declaration above',
  outdated: 'was made from values that differ from those on the page',
  skipped: 'lacks a change from a line above, which was skipped or edited',
  changed: 'was changed by a line that the page runs later or not at all',
};

/** Names a cell by its text. Its number would not do: a collapsed cell shows none, and saved numbers occur twice. */
export function describeCell({ source, heading, isCollapsed }: PageCell, steps: readonly Step[]): string {
  // A collapsed cell shows its first line. The imports of open cells all look alike.
  const start = isCollapsed ? 0 : (steps.find(({ kind }) => kind !== 'import')?.start ?? 0);
  const [line = ''] = source.slice(start).trim().split(/\r?\n/);
  const cell = `the ${isCollapsed ? 'collapsed ' : ''}cell with ${quote(line)}`;
  return heading ? `${cell} under ${quote(heading.replace(/[*`$]/g, ''))}` : cell;
}

function quote(text: string): string {
  const letters = [...text];
  return `“${letters.slice(0, MAX_QUOTED_CHARS).join('')}${letters.length > MAX_QUOTED_CHARS ? '…' : ''}”`;
}

export function summarizeSupply(
  batches: readonly { readonly steps: readonly Step[]; readonly names: readonly string[] }[],
): string {
  const imported = batches.flatMap(({ steps }) =>
    steps.flatMap(({ kind, declares }) => (kind === 'import' ? declares : [])),
  );
  const made = batches.flatMap(({ names }) => names).filter((name) => !imported.includes(name));
  const names = [...new Set(made.length > 0 ? made : imported)];
  // The last names are those that the cell uses itself.
  const listed = names.slice(-MAX_NAMES).join(', ');
  const more = names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '';
  return `${made.length > 0 ? 'the lines for' : 'the import of'} ${listed}${more}`;
}

export const describeRefusal = ({ name, steps }: Mismatch, label: Label): string =>
  `This cell needs \`${name}\`, but its line would also change a value that you made. Run ${label(steps[0]?.cell ?? 0)} yourself, and then this one.`;

export const TOO_LONG = `This cell runs alone, and its output is never labelled “Out of date”, because it and the cells above have more than ${MAX_STATEMENTS.toLocaleString('en')} statements. Run the cells in order, or move pasted data into a file.`;

export const describeBrokenChange = (name: string, { cell }: Step, label: Label): CellPlan['warning'] => ({
  text: `\`${name}\` may lack a change from ${label(cell)}, which has a syntax error. Correct that cell and run it, and then this one.`,
  names: [name],
});

export const describeSkippedTiming = ({ cell }: Step, label: Label): CellPlan['warning'] => ({
  text: `The measured time is wrong, because some of the timed lines have not run since the stopwatch started. Run ${label(cell)}, and then each cell down to this one.`,
  names: [],
});

/** Gives the topmost cause, and the cells to run. `requested` is the index of the cell that warns. */
export function describeMismatches(
  conflicts: readonly Mismatch[],
  kernel: NotebookState,
  requested: number,
  label: Label,
): CellPlan['warning'] {
  const isUsers = (held: Binding | undefined): boolean =>
    kernel.isOwn(held) && kernel.names.get(held?.name ?? '') === held;
  const findings = conflicts
    .flatMap(({ name, cause, held, steps, keepers }) => {
      // If the variable has been replaced, or would be supplied, only the value that keeps it needs the user.
      const keeper = isUsers(held) ? undefined : keepers.find((one) => isUsers(one.held));
      const fact = keeper
        ? `\`${keeper.held.name}\` was made from another \`${name}\` than the one on the page`
        : `\`${name}\` ${CAUSES[cause]}`;
      const isVague = !keeper && cause === 'outdated';
      return (keeper ? [keeper.step] : steps).map(({ cell }) => ({ cell, fact, isVague }));
    })
    .filter(({ cell }) => cell < requested)
    .sort((a, b) => a.cell - b.cell || Number(a.isVague) - Number(b.isVague));
  const [first] = findings;
  if (!first) return undefined;
  const cells = [...new Set(findings.map(({ cell }) => cell))];
  const toRun =
    cells.length > MAX_CELLS
      ? `${label(first.cell)}, then the cells below that depend on it`
      : cells.map(label).join(', then ');
  return {
    text: `${first.fact}. To match the page, run ${toRun}, and then this one.`,
    names: conflicts.flatMap(({ name, keepers }) => [name, ...keepers.map(({ held }) => held.name)]),
  };
}
