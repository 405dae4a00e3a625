/* What the name of a column says about it. The doc comment of `by` in curve.ts lists these names. */

/** An `ambiguous` column is usually measured, but some experiments set it, as that of the two generals does `messages`. */
export type ColumnRole = 'run' | 'parameter' | 'measurement' | 'ambiguous' | 'unknown';

const matchAny = (words: string): RegExp => new RegExp(`^(${words.trim().split(/\s+/).join('|')})$`);

const AFFIX = matchAny(
  'n num number no nr of id idx index count total ms us ns s sec seconds kb mb pct percent',
);
const RUN = matchAny(
  '(run|trial|seed|rep)(id|no|nr|num)? repeat repetition replicate iteration iter sample attempt i',
);
const DESIGN_NAMES = 'protocol algorithm variant strategy';
const DESIGN = matchAny(DESIGN_NAMES);
const PARAMETER = matchAny(`${DESIGN_NAMES} n (num|n)?nodes replicas servers (cluster)?size depth
  traitors faults crashed down (packet|message)?loss(rate)? clients threads concurrency (offered)?load batch(size)?`);
const MEASUREMENT =
  matchAny(`success succeeded ok note comment index unsafe undecided decided agreed agreement status result
  verdict decision leader winner term elections errors? throughput tps ops served sent received dropped lost cost
  cpu memory mem elapsed runtime timestamp ts date datetime started finished mean avg median std p\\d\\d low high`);
const AMBIGUOUS = matchAny('time duration latency messages msgs bytes');

const LIMIT = /^(max|min|total|(n|num) iter(ation)?)\b/;
const RUN_QUALIFIER = matchAny(
  'n num number no nr id idx index random rng test exp experiment bench benchmark sim simulation',
);

const splitWords = (column: string): string[] =>
  column
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/([([/]|[ _]per[ _]).*/, '')
    .match(/[\p{L}\d]+/gu) ?? [];

/** Ignores case, units and affixes: `Run`, `run_id` and `trialNo` are runs, and `run time (ms)` is a time. */
export function findRole(column: string): ColumnRole {
  const words = splitWords(column);
  const stem = words.length > 1 ? words.filter((word) => !AFFIX.test(word)) : words;
  const last = stem.at(-1) ?? '';
  // The whole name must match, because `decided_nodes` is no parameter.
  if (PARAMETER.test(stem.join('')) || words.join('') === 'nodecount') return 'parameter';
  // `max_iter` and `n_iter` say how many there are, and not which one this is.
  if (RUN.test(last)) return LIMIT.test(words.join(' ')) ? 'unknown' : 'run';
  if (MEASUREMENT.test(last)) return 'measurement';
  return AMBIGUOUS.test(last) ? 'ambiguous' : 'unknown';
}

/** Whether a column can only number the runs, as `run_id` does. `crash_iteration` may have been set. */
export const isSurelyRun = (column: string): boolean =>
  findRole(column) === 'run' &&
  splitWords(column).every((word) => RUN.test(word) || RUN_QUALIFIER.test(word));

/** Whether a column names the design under test, which no other column determines as `nodes` does a quorum. */
export const namesDesign = (column: string): boolean => DESIGN.test(splitWords(column).join(''));
