/*
 * Times one call of `compare`, and runs each row's attack on further trials. Prints a `Measurement` as JSON.
 *
 * Usage: measure-once.ts NAME SEED [CHECKOUT]. With CHECKOUT, it uses the library built there.
 */
import { existsSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

export interface Measurement {
  /** CPU seconds. */
  readonly seconds: number;
  /** For each row, its worst case, and the success of that in per cent. */
  readonly points: readonly { readonly attack: unknown; readonly rate: number }[];
}

const TRIALS = 4_000;
/** No search has used the trials from here on. */
const FIRST_TRIAL = 2 ** 28;

const [name = '', seed, checkout = resolve(import.meta.dirname, '..', '..')] = process.argv.slice(2);
const locate = (file: string): string => pathToFileURL(resolve(checkout, 'dist', file)).href;
registerHooks({
  resolve: (name, context, next) => next(name === 'quorumlab' ? locate('index.js') : name, context),
});
const { compare, run } = await import('quorumlab');
const { replayRecords } = await import(locate('engines/compare/rows/replay-trial.js'));
// The published baseline, 3.0.0, has these two in other folders.
const isLayered = existsSync(resolve(checkout, 'dist', 'engines', 'trials'));
const { TrialRunner } = await import(locate(`engines/${isLayered ? 'trials' : 'compare/measure'}/trials.js`));
const { drain } = await import(locate(`${isLayered ? 'util/algorithms' : 'util'}/drain-generator.js`));
const { CALLS, LOSSES } = await import('./calls.ts');

const { protocol, grid, loss = LOSSES } = CALLS[name]!;
console.warn = () => {};
const start = process.cpuUsage();
const rows = compare(protocol, { ...grid, loss }, { seed: Number(seed), workers: 1 });
const { user, system } = process.cpuUsage(start);

const points = rows.map((row) => {
  const { setup, scenario } = replayRecords.get(run(row, { trial: 0 }).events).wholeRow;
  const runner = new TrialRunner(setup, 0, () => {}, true);
  const { verdicts } = drain(runner.measure(scenario, TRIALS, FIRST_TRIAL));
  return { attack: scenario, rate: (100 * verdicts.success) / TRIALS };
});
console.log(JSON.stringify({ seconds: (user + system) / 1e6, points } satisfies Measurement));
