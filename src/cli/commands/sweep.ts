import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { extname } from 'node:path';
import { stderr, stdout } from 'node:process';
import { type Grid, gridPoints, type Sweep } from '../../engines/simulate/sweep.js';
import { extractKeyOrderWarning } from '../../model/key-order-check.js';
import { sweepInParallel } from '../../parallel/sample-in-parallel.node.js';
import { formatPrecisionWarning } from '../../stats/sample-size.js';
import { SWEEP_FORMATS, serializeSweep } from '../../sweep-files/serialize-sweep.js';
import { formatParameter, type Provenance } from '../../sweep-files/tabulate-sweep.js';
import { ensureWritable, writeFileAtomically } from '../../util/atomic-write.node.js';
import { ArgumentError } from '../../util/errors.js';
import { CommandError } from '../command-error.js';
import { getExitCode, listenForInterrupt } from '../interrupt-signal.js';
import type { Target } from '../load-target.js';
import { readVersion } from '../package-info.js';
import { type Flags, getParameterTexts, parseValueList, toFlag } from '../parameter-flags.js';
import { createTrialProgress } from '../progress-line.js';
import type { ProtocolCommand } from '../protocol-command.js';
import { addSamplingFlags, parseSamplingFlags } from '../sampling-flags.js';
import { whole } from '../table.js';

const MOST_POINTS = 100_000;

/** At each point, unless a flag says otherwise. */
const TRIALS = 10_000;

export const sweepCommandSpec: ProtocolCommand = {
  command: 'sweep',
  about: 'sample a protocol at every point of a grid of its parameters',
  value: 'numbers',
  leftOut: [],
  addOptions: (command) => {
    addSamplingFlags(command, 'how many trials at each point', TRIALS);
    command
      .option(
        '--out <file>',
        'write to this .csv, .json or .parquet file, replacing it in one step; missing folders are made (default: print)',
      )
      .option('--format <format>', "csv, json or parquet (default: by the file's ending, else csv)");
  },
  notes: `A parameter takes a number (0.2) or a word, a list (3,5,7) or a range first:last:step (0:1:0.05).
`,
  examples: [
    'paxos-round --nodes 3,5,7 --loss 0:1:0.05 --trials 10000 --seed 6',
    'two-generals --messages 1,2,3 --loss 0:1:0.1 --out two-generals.csv',
    './raft.ts --nodes 3,5 --loss 0:0.5:0.1',
  ],
  details: `
A row for each outcome at each point; columns: the parameters, outcome, count, trials, rate, low and high (the
95 % confidence interval), exact (the closed form; none with --until), and unfinished, where trials were cut off. JSON
and Parquet hold the provenance as well (Parquet in its metadata, as 'quorumlab'); beside a CSV file it is written as
<file>-metadata.json.

Each measure adds the columns '<name> mean', low, high, p95 and trials. A parameter named like another column is written
as 'rate (parameter)'. quorumlab export <file> plots a saved sweep.

With --out, what is counted is kept in <file>.part until the end: where it is interrupted, the same command goes on.`,
  run: sweepCommand,
};

async function sweepCommand(target: Target, flags: Flags, leftOut: readonly string[]): Promise<void> {
  const { protocol } = target;
  const texts = getParameterTexts(protocol, flags, leftOut);
  const grid = Object.fromEntries(
    Object.entries(protocol.parameters).flatMap(([name, spec]) => {
      const text = texts.get(name);
      const value = text === undefined ? spec.default : parseValueList(name, text, spec);
      if (value === undefined) return [];
      return [[name, typeof value === 'boolean' ? String(value) : value]];
    }),
  );
  checkSize(grid);
  // Every point is built once, so that one that cannot be is refused before anything runs.
  for (const point of gridPoints(grid)) protocol(point);
  const counting = parseSamplingFlags(flags, TRIALS);
  const out = flags.out as string | undefined;
  const format = formatOf(flags.format as string | undefined, out);
  // Better now than after an hour of counting.
  if (out !== undefined) await ensureWritable(out);

  const checkpoint = out === undefined ? undefined : `${out}.part`;
  if (checkpoint !== undefined && existsSync(checkpoint)) stderr.write(`Resuming from ${checkpoint}.\n`);
  const progress = createTrialProgress();
  const { signal, release } = listenForInterrupt();
  const sweep = await sweepInParallel(target.source, grid, {
    ...counting,
    checkpoint,
    onProgress: progress.onProgress,
    onWarning: (text) => stderr.write(`${text}\n`),
    signal,
  })
    .catch((error) => {
      if (!signal.aborted) throw error;
      const advice =
        checkpoint === undefined ? 'With --out, a sweep can be resumed.' : 'Run the same command to resume.';
      throw new CommandError(`Interrupted. ${advice}`, getExitCode(signal));
    })
    .finally(() => {
      progress.clear();
      release();
    });

  const { seed, trials = sweep.trials, workers: _, queue: __, ...limits } = counting;
  const provenance: Provenance = {
    experiment: protocol.experiment,
    // JSON cannot hold a default of Infinity.
    parameters: Object.fromEntries(
      Object.entries(grid).map(([name, value]) => [
        name,
        Array.isArray(value) ? value : formatParameter(value),
      ]),
    ),
    seed,
    trials,
    ...limits,
    version: readVersion(),
    // A default of today may not be that of tomorrow.
    command: commandOf(target, texts, counting.precision ? flags : { trials: String(trials), ...flags }),
  };
  const files = await serializeSweep(sweep, out ?? '', format, provenance, protocol);
  warn(sweep, counting.precision);
  if (out === undefined) {
    const [[, content]] = files;
    stdout.write(content);
    return;
  }
  for (const [path, content] of files) await writeFileAtomically(path, content);
  await rm(`${out}.part`, { force: true });
  stderr.write(`${files.map(([path]) => path).join(' and ')}: ${whole(sweep.points.length)} points\n`);
}

/** Warns on stderr of handlers that depend on key order, of imprecise rates, and of trials that were cut off. */
function warn({ points }: Sweep, precision: number | undefined): void {
  for (const warning of new Set(points.map(({ sample }) => extractKeyOrderWarning(sample.warning)))) {
    if (warning !== null) stderr.write(`${warning}\n`);
  }
  const imprecise = points.filter(
    ({ sample }) =>
      precision !== undefined && formatPrecisionWarning(Object.values(sample.outcomes), precision) !== null,
  ).length;
  if (imprecise > 0) {
    stderr.write(
      `At ${whole(imprecise)} of ${whole(points.length)} points the trials were too few for ± ${precision}: see the columns low ` +
        'and high.\n',
    );
  }
  const cutOff = points.filter(({ sample }) => sample.unfinished > 0).length;
  if (cutOff === 0) return;
  stderr.write(
    `At ${whole(cutOff)} of ${whole(points.length)} points trials were cut off before their end, and count with what they ` +
      'had reached: see the column unfinished. --until 1000 judges each at 1,000 ms.\n',
  );
}

function checkSize(grid: Grid): void {
  let points = 1;
  for (const values of Object.values(grid)) points *= [values].flat().length;
  if (points > MOST_POINTS) {
    throw new ArgumentError(`That is ${whole(points)} points; a sweep may have ${whole(MOST_POINTS)}.`);
  }
}

function formatOf(given: string | undefined, out: string | undefined): string {
  if (given !== undefined && !SWEEP_FORMATS.includes(given)) {
    throw new ArgumentError(`--format must be csv, json or parquet, but is '${given}'.`);
  }
  const ending = out === undefined ? '' : extname(out).slice(1).toLowerCase();
  if (SWEEP_FORMATS.includes(ending)) {
    if (given === undefined || given === ending) return ending;
    throw new ArgumentError(`--format is ${given}, but the file '${out}' ends in .${ending}.`);
  }
  if (out !== undefined && given === undefined) {
    throw new ArgumentError(
      `--out must end in .csv, .json or .parquet, or --format must say which it is; it is '${out}'.`,
    );
  }
  return given ?? 'csv';
}

/** The command again, with what the result hangs on and no more: not the number of workers. */
function commandOf({ written }: Target, texts: ReadonlyMap<string, string>, flags: Flags): string {
  const parts = ['npx --no-install quorumlab sweep', quoted(written)];
  // A list may hold spaces, which mean nothing in it, but to a shell they do.
  for (const [name, text] of texts) parts.push(`${toFlag(name)} ${text.replace(/\s/g, '')}`);
  for (const name of ['trials', 'precision', 'seed', 'until', 'maxEvents', 'out', 'format']) {
    if (flags[name] !== undefined) parts.push(`${toFlag(name)} ${quoted(flags[name] as string)}`);
  }
  return parts.join(' ');
}

const quoted = (text: string): string =>
  /^[\w./:,=@%+-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
