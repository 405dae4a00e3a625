/*
 * What each engine does with each option of a system's `network` and `faults`. Engines read these field by field, so one that
 * overlooked an option would return a wrong result. A new option does not compile until every engine has an entry for it.
 */
import type { Faults } from '../../model/faults.js';
import type { Network } from '../../model/network.js';
import type { System } from '../../model/system.js';
import { ArgumentError } from '../../util/arguments/errors.js';

/**
 * `sample` also stands for `run`, `sweep` and `measure`; `explore` for `replay`, `scriptedRun`, `possibleMoves`, `minimize` and `play`;
 * and `fuzz` for `tolerance`.
 */
export type Engine = 'sample' | 'rare' | 'solve' | 'everyRun' | 'defeat' | 'explore' | 'fuzz';

export type FaultOption = keyof Network | keyof Faults;

/** Some values of an option. */
interface Condition {
  /** Completes "refused …" in the manual. */
  readonly description: string;
  isMetBy(system: System): boolean;
}

/** The engine refuses some values of the option, and applies the others. */
interface Refusal {
  readonly refuses: Condition;
  explain(system: System): string;
}

type Support = 'applies' | 'ignored by design' | Refusal;

const isUncertain = (probability: number): boolean => probability > 0 && probability < 1;

const RANDOM_LOSS: Condition = {
  description: 'if random',
  isMetBy: ({ network }) => [network.loss].flat(2).some(isUncertain),
};

const RANDOM_DELAY: Condition = {
  description: 'if random',
  isMetBy: ({ network }) => network.delay.law !== 'constant',
};

const RANDOM_DUPLICATION: Condition = {
  description: 'if random',
  isMetBy: ({ network }) => isUncertain(network.duplication),
};

const ANY_DUPLICATION: Condition = {
  description: 'unless 0',
  isMetBy: ({ network }) => network.duplication > 0,
};

const RANDOM_CRASH: Condition = {
  description: 'if random',
  isMetBy: ({ faults }) => faults.crash.some(({ chance = 1 }) => isUncertain(chance)),
};

export const SUPPORTED_FAULTS: Readonly<Record<Engine, Readonly<Record<FaultOption, Support>>>> = {
  sample: {
    loss: 'applies',
    delay: 'applies',
    lifetime: 'applies',
    fifo: 'applies',
    duplication: 'applies',
    partitions: 'applies',
    crash: 'applies',
    byzantine: 'applies',
  },
  rare: {
    loss: 'applies',
    delay: 'applies',
    lifetime: 'applies',
    fifo: 'applies',
    duplication: 'applies',
    partitions: 'applies',
    crash: 'applies',
    byzantine: 'applies',
  },
  solve: {
    loss: 'applies',
    delay: { refuses: RANDOM_DELAY, explain: explainDelayInSolve },
    lifetime: 'applies',
    fifo: 'applies',
    duplication: 'applies',
    partitions: 'applies',
    crash: 'applies',
    byzantine: 'applies',
  },
  everyRun: {
    loss: { refuses: RANDOM_LOSS, explain: explainChanceInEveryRun },
    delay: { refuses: RANDOM_DELAY, explain: explainChanceInEveryRun },
    lifetime: 'applies',
    fifo: 'applies',
    duplication: { refuses: RANDOM_DUPLICATION, explain: explainChanceInEveryRun },
    partitions: 'applies',
    crash: { refuses: RANDOM_CRASH, explain: explainChanceInEveryRun },
    byzantine: 'applies',
  },
  defeat: {
    // The search chooses the losses.
    loss: 'ignored by design',
    delay: { refuses: RANDOM_DELAY, explain: explainNetworkInDefeat },
    lifetime: 'applies',
    fifo: 'applies',
    duplication: { refuses: ANY_DUPLICATION, explain: explainNetworkInDefeat },
    partitions: 'applies',
    crash: { refuses: RANDOM_CRASH, explain: explainCrashInDefeat },
    byzantine: 'applies',
  },
  // `explore` and `fuzz` choose the faults themselves, within the budgets of their own option `faults`. Without that option,
  // `question/single-system-gaps.ts` refuses a system that has faults which they would ignore.
  explore: {
    loss: 'ignored by design',
    delay: 'ignored by design',
    lifetime: 'ignored by design',
    fifo: 'applies',
    duplication: 'ignored by design',
    partitions: 'ignored by design',
    crash: 'ignored by design',
    byzantine: 'applies',
  },
  fuzz: {
    loss: 'ignored by design',
    // As an upper bound, and only with synchronous timing or after the network has healed.
    delay: 'applies',
    lifetime: 'ignored by design',
    fifo: 'applies',
    duplication: 'ignored by design',
    partitions: 'ignored by design',
    crash: 'ignored by design',
    byzantine: 'applies',
  },
};

/** @throws ArgumentError if the engine refuses an option of the system */
export function checkSupport(engine: Engine, system: System): void {
  for (const support of Object.values(SUPPORTED_FAULTS[engine])) {
    if (typeof support === 'object' && support.refuses.isMetBy(system))
      throw new ArgumentError(support.explain(system));
  }
}

/**
 * Refuses FIFO channels in a search that sends the traitors' messages itself.
 *
 * @param caller names the search in the error
 */
export function refuseTraitorsWithFifo(caller: string, { fifo }: Network, traitors: number): void {
  if (!fifo || traitors === 0) return;
  throw new ArgumentError(
    `${caller} does not support \`faults.byzantine\` with FIFO channels. Remove that fault, or set \`network.fifo\` to false.`,
  );
}

export function explainOwnTraitors({ faults }: System): string {
  const [own] = Object.keys(faults.byzantine);
  return (
    `The search chooses the traitors, but this system has traitors of its own, such as node ${own}. Give every node its loyal role. ` +
    'Leave out `faults.byzantine` in system(), or `traitors` in generals(). Build an experiment with `traitors: 0`.'
  );
}

function explainDelayInSolve({ network: { delay } }: System): string {
  const distribution = delay.law === 'pareto' ? 'Pareto' : delay.law;
  return `solve needs constant message delays, but this system has ${distribution} delays. Set delay: constant(ms), or use sample instead.`;
}

function explainChanceInEveryRun(): string {
  return 'everyRun supports no randomness other than tosses. Make delays constant and set the probabilities of loss, duplication and crashes to 0 or 1, or use sample.';
}

function explainNetworkInDefeat(): string {
  return 'defeat() needs runs that depend only on message losses. Give the network a constant delay, and set its `duplication` to 0.';
}

function explainCrashInDefeat(): string {
  return 'defeat() needs runs that depend only on message losses, but a crash is random. Remove its `chance`, or set it to 0 or 1.';
}
