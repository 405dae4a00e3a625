/*
 * Every call starts from its seed, whereas Python's generator goes on from call to call. A loop that repeats a call in order to count,
 * or to draw error bars, therefore gets one result many times.
 *
 * Calls with equal settings and results may still differ in a variable that a function captures. The serializer of the workers tells
 * those apart. Where it cannot, as on the site, such calls count as repeats, so the warnings claim only that the seed was the same.
 */
import { unwrapHandler } from '../../model/role.js';
import type { System } from '../../model/system.js';
import { keepPerCell, printWarning } from '../../util/cells/warn-in-cell.js';
import { getEngineCall } from '../../util/side-effects/mute-console.js';
import { tryInNode } from '../closures/try-in-node.js';

type Caller = 'run' | 'sample' | 'measure' | 'sweep' | 'compare';

/** The number of equal calls that gets a warning. A cell may well make one run a few times, to draw it and to read it. */
const REPEATS: Record<Caller, number> = { run: 10, sample: 3, measure: 3, sweep: 3, compare: 3 };

/** The characters that one cell may serialize. This bounds the time, and suffices for hundreds of a student's systems. */
const COPY_BUDGET = 2_000_000;

/** The number of different calls that one cell remembers. */
const MAX_GROUPS = 10_000;

/** Calls with equal settings and results. */
interface Group {
  /** The arguments of the first few calls. They are serialized only if more follow, which spares most cells the cost. */
  readonly waiting: (readonly unknown[])[];
  /** The number of calls, by the text of their arguments. */
  readonly counts: Map<string, number>;
}

const getCalls = keepPerCell(() => ({
  groups: new Map<string, Group>(),
  budget: COPY_BUDGET,
  hasWarned: false,
}));

/**
 * Counts a user's call, and warns once in a cell that repeats it.
 *
 * @param given the arguments of the call
 * @param digest returns a little plain data that is equal for equal calls: the seed, the settings and some of the result
 */
export function warnOfRepeat(caller: Caller, given: readonly unknown[], digest: () => unknown): void {
  // Checks and searches repeat calls on purpose.
  if (getEngineCall() !== undefined) return;
  const calls = getCalls();
  if (calls.hasWarned) return;

  const key = JSON.stringify([caller, digest()]);
  const group: Group = calls.groups.get(key) ?? { waiting: [], counts: new Map() };
  if (calls.groups.size === MAX_GROUPS) calls.groups.clear();
  calls.groups.set(key, group);
  group.waiting.push(given);
  // Serializing cannot wait for the last call, because a captured variable may change from call to call.
  if (group.counts.size === 0 && group.waiting.length <= REPEATS[caller] / 2) return;

  for (const waiting of group.waiting.splice(0)) {
    const copy = calls.budget > 0 ? serializeWithVariables(waiting) : undefined;
    calls.budget -= copy?.length ?? 0;
    const text = copy ?? serializeWithSources(waiting);
    const count = (group.counts.get(text) ?? 0) + 1;
    group.counts.set(text, count);
    calls.hasWarned ||= count === REPEATS[caller];
  }
  if (calls.hasWarned) printWarning(describeRepeat(caller));
}

/** Returns the parts of a system that are plain data, for a digest. */
export const listPlainParts = ({ name, parameters, inputs, network, faults }: System): unknown[] => [
  name,
  parameters,
  inputs,
  network,
  faults.crash,
];

const serializeWithVariables = (given: readonly unknown[]): string | undefined =>
  tryInNode((load) => load('serializer').serializeClosure(given, {}, load('libraryNames').listWorkerNames()))
    ?.program;

function serializeWithSources(given: readonly unknown[]): string {
  const replace = (_: string, value: unknown): unknown =>
    typeof value === 'function' ? unwrapHandler(value).join() : value;
  try {
    return JSON.stringify(given, replace);
  } catch {
    // A user's object may contain itself.
    return '';
  }
}

function describeRepeat(caller: Caller): string {
  const rule = 'The same call always gives the same result.';
  if (caller === 'run')
    return `${REPEATS.run} calls of run had the same seed and trial, and therefore the same random numbers. ${rule} To count or average runs, vary the trial, as in run(system, { trial: i }), or use sample(system, { trials: 1000 }).`;
  return `${REPEATS[caller]} calls of ${caller} had the same seed, and therefore the same random numbers. ${rule} For independent repetitions, give each its own seed, with the option { seed: i }.`;
}
