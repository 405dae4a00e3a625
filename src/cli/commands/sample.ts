import { stderr, stdout } from 'node:process';
import { formatCutOffWarning } from '../../engines/simulate/cut-off-warning.js';
import { MAX_EVENTS } from '../../engines/simulate/run-limits.js';
import type { Sample } from '../../engines/simulate/sample.js';
import { extractKeyOrderWarning } from '../../model/key-order-check.js';
import type { System } from '../../model/system.js';
import { sampleInParallel } from '../../parallel/sample-in-parallel.node.js';
import type { Estimate } from '../../stats/confidence-interval.js';
import { formatPrecisionWarning } from '../../stats/sample-size.js';
import { alignColumns } from '../../util/align-columns.js';
import { CommandError } from '../command-error.js';
import { getExitCode, listenForInterrupt } from '../interrupt-signal.js';
import type { Target } from '../load-target.js';
import { type Flags, parseParameters } from '../parameter-flags.js';
import { createTrialProgress } from '../progress-line.js';
import type { ProtocolCommand } from '../protocol-command.js';
import { addSamplingFlags, parseSamplingFlags } from '../sampling-flags.js';
import { whole } from '../table.js';

/** Unless a flag says otherwise. */
const TRIALS = 100_000;

export const sampleCommandSpec: ProtocolCommand = {
  command: 'sample',
  about: 'run a protocol many times, and say how often each outcome came about',
  value: 'number',
  leftOut: [],
  addOptions: (command) => {
    addSamplingFlags(command, 'how many trials', TRIALS);
    command.option('--json', 'as one JSON object');
  },
  examples: [
    'paxos-round --nodes 5 --loss 0.2 --trials 100000 --seed 7',
    'two-generals --messages 5 --json',
    './raft.ts --nodes 5 --loss 0.2',
  ],
  details: `
The JSON object: experiment, parameters (defaults included), seed, trials, precision and until (where they are given),
unfinished (where trials were cut off, which count with what they had reached), warning (where that is so, or the
trials were too few for the precision), outcomes (for each its count, rate,
the ends low and high of its 95 % confidence interval, and the exact probability), seconds (how long it took),
messages (how many were delivered, in all trials together; lost ones and a node's own to itself do not count), and
the mean of each measure, by its name. For snapshot these are markers (how many were sent in a trial), for ben-or rounds
(until a node decides), and for duel rounds (how many were begun). For experiments with traitors messages is how many were
sent in a trial, on average; for oral-messages, how many orders.`,
  run: sampleCommand,
};

async function sampleCommand(target: Target, flags: Flags, leftOut: readonly string[]): Promise<void> {
  const { protocol } = target;
  const given = parseParameters(protocol, flags, leftOut);
  const system = protocol(given);
  const counting = parseSamplingFlags(flags, TRIALS);

  const progress = createTrialProgress();
  const began = performance.now();
  const { signal, release } = listenForInterrupt();
  const sample = await sampleInParallel(target.source, given, {
    ...counting,
    onProgress: progress.onProgress,
    onWarning: (text) => stderr.write(`${text}\n`),
    signal,
  })
    .catch((error) => {
      throw signal.aborted
        ? new CommandError('Stopped before a trial was counted.', getExitCode(signal))
        : error;
    })
    .finally(() => {
      progress.clear();
      release();
    });
  const seconds = (performance.now() - began) / 1000;
  const means = protocol.means(system.parameters, sample);
  stdout.write(
    flags.json
      ? `${JSON.stringify(asJson(system, sample, seconds, means, counting))}\n`
      : asTable(system, sample, seconds, means, counting),
  );
  const { trials, precision } = counting;
  if (precision === undefined ? sample.trials < (trials as number) : signal.aborted) {
    const all = precision === undefined ? ` of ${whole(trials as number)}` : '';
    throw new CommandError(
      `Stopped: these are the first ${whole(sample.trials)}${all} trials.`,
      getExitCode(signal),
    );
  }
}

type Means = { readonly [name: string]: number };
type Counting = ReturnType<typeof parseSamplingFlags>;

function asJson(system: System, sample: Sample, seconds: number, means: Means, { precision }: Counting) {
  const outcomes = Object.keys(system.outcomes).map((outcome) => {
    const { count, rate, low, high } = sample[outcome] as Estimate;
    return [outcome, { count, rate, low, high, exact: exactOf(system, sample, outcome) ?? null }];
  });
  return {
    experiment: system.name,
    parameters: system.parameters,
    seed: sample.seed,
    trials: sample.trials,
    ...(precision === undefined ? {} : { precision }),
    ...(sample.until === undefined ? {} : { until: sample.until }),
    ...(sample.unfinished === 0 ? {} : { unfinished: sample.unfinished }),
    ...(sample.warning === undefined ? {} : { warning: sample.warning }),
    outcomes: Object.fromEntries(outcomes),
    seconds: Number(seconds.toFixed(3)),
    messages: sample.traffic.delivered,
    ...means,
  };
}

/** The closed form, which is about whole runs. */
const exactOf = (system: System, { until }: Sample, outcome: string): number | undefined =>
  until === undefined ? system.exact[outcome] : undefined;

function asTable(
  system: System,
  sample: Sample,
  seconds: number,
  means: Means,
  { maxEvents = MAX_EVENTS, precision }: Counting,
): string {
  const parameters = Object.entries(system.parameters).map(([name, value]) => `${name} ${value}`);
  // As many digits as the interval can tell apart, and one more.
  const digits = Math.max(3, Math.ceil(Math.log10(sample.trials) / 2) + 2);
  const rows = Object.keys(system.outcomes).map((outcome) => {
    const { count, rate, low, high } = sample[outcome] as Estimate;
    const exact = exactOf(system, sample, outcome);
    return [
      outcome,
      whole(count),
      rate.toFixed(digits),
      `${low.toFixed(digits)} to ${high.toFixed(digits)}`,
      exact === undefined ? '' : exact.toFixed(digits),
    ];
  });
  const judged = sample.until === undefined ? '' : `, judged at ${whole(sample.until)} ms`;
  const cutOff = formatCutOffWarning(sample, maxEvents, '--until 1000');
  const imprecise =
    precision === undefined ? null : formatPrecisionWarning(Object.values(sample.outcomes), precision);
  const lines = [
    `${[system.name, parameters.join(', ')].filter((text) => text !== '').join(': ')}; ${whole(sample.trials)} trials, seed ${sample.seed}${judged}`,
    ...[extractKeyOrderWarning(sample.warning), cutOff, imprecise].filter((text) => text !== null),
    '',
    ...alignColumns([['outcome', 'count', 'rate', '95 % interval', 'exact'], ...rows], [1, 2, 4]),
    '',
    `${whole(sample.traffic.delivered)} messages delivered in ${seconds.toFixed(2)} s`,
    ...Object.entries(means).map(([name, mean]) => `${mean.toFixed(digits)} ${name} a trial, on average`),
    ...(sample.violations > 0
      ? [`${whole(sample.violations)} trials in which a node decided twice, differently`]
      : []),
  ];
  return `${lines.join('\n')}\n`;
}
