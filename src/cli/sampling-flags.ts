import type { Command } from 'commander';
import type { Seed } from '../engines/simulate/random-streams.js';
import { ArgumentError } from '../util/errors.js';
import { type Flags, parseNumber } from './parameter-flags.js';
import { whole } from './table.js';

export const QUEUE_FLAG = [
  '--queue <address>',
  'redis://… or rediss://… of a Redis or Valkey, or the name of an environment variable that has it',
] as const;

/** The flags of every command that counts trials. */
export function addSamplingFlags(command: Command, trials: string, byDefault: number): void {
  command.option(
    '--trials <number>',
    `${trials} (default: ${whole(byDefault)}; with --precision, as many as it takes)`,
  );
  addRunFlags(command);
  command
    .option('--precision <p>', 'count until every interval lies within rate ± p, such as 0.001')
    .option(
      '--workers <number>',
      'threads that count; the result does not depend on it (default: one for each core)',
    )
    .option(QUEUE_FLAG[0], `let the workers there count: ${QUEUE_FLAG[1]}`);
}

/** The flags of every command that leaves runs to chance. */
export function addRunFlags(command: Command): void {
  command
    .option('--seed <seed>', 'a number or a word; the same seed gives the same result', '1')
    .option('--until <ms>', 'judge what has happened by then (default: at the end of each trial)')
    .option('--max-events <n>', 'cut off a trial with more events than this (default: 100,000)');
}

interface Running {
  readonly seed: Seed;
  readonly until?: number;
  readonly maxEvents?: number;
}

/** What those flags say. */
export function parseRunFlags({ seed, until, maxEvents }: Flags): Running {
  return {
    seed: seedOf(seed as string),
    ...(typeof until === 'string' ? { until: parseNumber('until', until) } : {}),
    ...(typeof maxEvents === 'string' ? { maxEvents: parseNumber('max-events', maxEvents) } : {}),
  };
}

/** What the flags of counting say; `trials` is absent only with `precision`. */
export function parseSamplingFlags(
  flags: Flags,
  byDefault: number,
): Running & {
  readonly trials?: number;
  readonly precision?: number;
  readonly workers: number | undefined;
  readonly queue: string | undefined;
} {
  const { trials, precision, workers, queue } = flags;
  const isPrecise = typeof precision === 'string';
  const most = typeof trials === 'string' ? parseNumber('trials', trials) : isPrecise ? undefined : byDefault;
  return {
    ...(most === undefined ? {} : { trials: most }),
    ...(isPrecise ? { precision: parseNumber('precision', precision) } : {}),
    ...parseRunFlags(flags),
    workers: typeof workers === 'string' ? parseNumber('workers', workers) : undefined,
    queue: queue as string | undefined,
  };
}

/** The seed a text is: a number where it is written as one is, else a word. */
function seedOf(text: string): Seed {
  if (text === '') throw new ArgumentError('--seed must be a number or a word, but is empty.');
  return String(Number(text)) === text && Number.isFinite(Number(text)) ? Number(text) : text;
}
