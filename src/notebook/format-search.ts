/* The text that a cell shows for the result of `explore` or `fuzz`. */
import { findRecordedChange } from '../engines/built-ins/changed-copies.js';
import type { Exploration, ExploreOptions, Verdict } from '../engines/explore/explore.js';
import type { ReduceOptions } from '../engines/explore/reduction/plan-reductions.js';
import type { Fuzzing } from '../engines/fuzz/fuzz.js';
import { listTableNames } from '../figures/diagrams/round-table/round-table.js';
import { formatExploration } from '../figures/narration/format-exploration.js';
import { formatFuzzing } from '../figures/narration/format-fuzzing.js';
import type { System } from '../model/system.js';
import { formatChange } from './summaries/summary.js';

type ExploreContext = ExploreOptions & { readonly reduce?: ReduceOptions; readonly explored: System };

/** Selects the first run that violates a property, or else the first that satisfies one. */
export const selectDrawn = <One extends Verdict>(verdicts: readonly One[]): One | undefined =>
  verdicts.find(({ verdict }) => verdict === 'violated') ?? verdicts.find(({ run }) => run);

/** @param context what the search has passed to `attachDisplay` */
export function formatSearch(
  kind: 'explore' | 'fuzz',
  result: { readonly properties: readonly Verdict[] },
  context: unknown,
): string {
  const [first] = result.properties;
  const change = formatChange(first && findRecordedChange(first));
  const text = formatFindings(kind, result, context);
  // It belongs below the heading, which names the protocol.
  return change ? text.replace('\n', `\n${change}\n`) : text;
}

function formatFindings(
  kind: 'explore' | 'fuzz',
  result: { readonly properties: readonly Verdict[] },
  context: unknown,
): string {
  if (kind === 'fuzz') {
    const run = selectDrawn(result.properties)?.run;
    return formatFuzzing(result as Fuzzing, null, run ? listTableNames(run) : undefined).trimEnd();
  }
  const { faults = {}, reduce, from, explored } = context as ExploreContext;
  return formatExploration(result as Exploration, faults, null, reduce, { from, explored }).trimEnd();
}
