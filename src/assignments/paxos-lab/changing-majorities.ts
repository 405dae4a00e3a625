/* The runs in which a nemesis attacks the store. */
import { linearizable } from '../../engines/linearizability/instrument-system.js';
import { Random } from '../../engines/random/random.js';
import { TransitionCache } from '../../engines/state-space/transition-cache.js';
import type { AnyRole } from '../../model/role.js';
import type { Finding } from '../shared/feedback.js';
import { Nemesis, type Plan } from './nemesis.js';
import { findViolation, Schedule } from './schedule.js';
import {
  addHistory,
  buildStore,
  countAnswers,
  describeRuns,
  RESTARTS,
  type Scripts,
} from './store-system.js';

/**
 * Runs that aim at one kind of mistake. A mistake needs several choices to coincide, so each family varies only a few. That
 * also lets its runs share most of their steps.
 */
interface Family {
  readonly scripts: Scripts;
  /** The number of steps that call a handler. */
  readonly effort: number;
  /** The values from which each run draws its plan, where they differ from `DEFAULT_PLAN`. */
  readonly choices: { readonly [Choice in keyof Plan]?: readonly Plan[Choice][] };
}

/** Two servers take turns to lead the third. */
const DUEL: Plan['successors'] = [['outsider', 'follower']];
/** A server may also be elected by one peer, and go on with the other. */
const HANDOVER: Plan['successors'] = [...DUEL, ['leader', 'outsider'], ['outsider', 'leader']];
const ANY_PAIR: Plan['successors'] = [
  ...DUEL,
  ...DUEL,
  ...HANDOVER,
  ['leader', 'outsider'],
  ['leader', 'follower'],
  ['follower', 'outsider'],
  ['follower', 'outsider'],
  ['follower', 'leader'],
];

const DEFAULT_PLAN: Plan = {
  contestedRounds: 0,
  openEpochs: 2,
  fullEpochs: 2,
  successors: DUEL,
  timeoutsPerCall: 1,
  interruption: 1,
  heartbeat: 0,
  otherClient: 1,
  earlyTimeout: 0,
  backlog: 0,
  oldMessage: 0,
  extraCall: 0,
  repetition: 0,
  asksOutsider: false,
  followerRestart: 0,
  otherRestart: 0,
};

/** The result of an append reveals the order of all earlier ones. */
const APPENDS: Scripts = [
  [...'abcde'].map((letter) => [0, 'append', 'k', letter]),
  [...'vwxyz'].map((letter) => [2, 'append', 'k', letter]),
];

/** Each client reads after a write, so a server that missed the write gives a wrong answer. */
const READS: Scripts = [
  [
    [0, 'append', 'k', 'a'],
    [0, 'get', 'k'],
    [0, 'get', 'k'],
    [0, 'put', 'k', ''],
    [0, 'get', 'k'],
  ],
  [
    [2, 'append', 'k', 'x'],
    [2, 'get', 'k'],
    [2, 'append', 'k', 'y'],
    [2, 'get', 'k'],
    [2, 'get', 'k'],
  ],
];

const FAMILIES: Readonly<Record<string, Family>> = {
  duels: {
    scripts: APPENDS,
    effort: 14_000,
    choices: { openEpochs: [1, 2, 2, 2], timeoutsPerCall: [1, 3], followerRestart: [0, 0, 1] },
  },
  handovers: { scripts: APPENDS, effort: 12_000, choices: { successors: [HANDOVER], backlog: [0.7] } },
  'contested elections': {
    scripts: APPENDS,
    effort: 12_000,
    choices: {
      contestedRounds: [1, 2, 2, 3],
      openEpochs: [0, 0, 1],
      fullEpochs: [2, 3],
      successors: [DUEL, ANY_PAIR],
      backlog: [0.5],
      followerRestart: [0, 0, 0.5],
    },
  },
  'any partitions': {
    scripts: APPENDS,
    effort: 26_000,
    choices: {
      openEpochs: [1, 2, 3],
      fullEpochs: [3],
      successors: [ANY_PAIR],
      timeoutsPerCall: [1, 3],
      interruption: [0.7],
      heartbeat: [0, 0.5],
      earlyTimeout: [0.4],
      backlog: [0, 0.5],
      followerRestart: [0, 0, 0.5],
      otherRestart: [0, 0, 0.3],
    },
  },
  'old messages': {
    scripts: APPENDS,
    effort: 24_000,
    choices: {
      openEpochs: [0, 1, 1, 2],
      fullEpochs: [2, 3],
      successors: [DUEL, ANY_PAIR],
      earlyTimeout: [0.4],
      backlog: [0, 0.5],
      heartbeat: [0, 0.5],
      oldMessage: [0.1, 0.3],
      repetition: [0, 0.5],
      extraCall: [0, 0.15],
    },
  },
  reads: {
    scripts: READS,
    effort: 22_000,
    choices: {
      openEpochs: [0, 0, 2, 4],
      fullEpochs: [3, 4],
      successors: [DUEL, DUEL, ANY_PAIR],
      interruption: [0.5],
      otherClient: [0.5],
      asksOutsider: [true],
      heartbeat: [0, 0.8],
      oldMessage: [0, 0.2],
      extraCall: [0, 0.3],
      otherRestart: [0, 0, 0.3],
    },
  },
};

/** A short first pass over all families finds most mistakes, whichever family they need. */
const FIRST_EFFORT = 2000;
/** The effort of a step that is already cached. */
const CACHED_STEP = 0.1;

/** The part of the runs that a stage checks. */
interface Selection {
  /** Selects the plans with restarts, or those without, with their share of the effort. Default: all plans. */
  readonly restarts?: boolean;
  /** Whether to stop after the first pass. */
  readonly isBrief?: boolean;
}

function drawPlan({ choices }: Family, random: Random, restarts?: boolean): Plan {
  for (;;) {
    const drawn = Object.entries(choices).map(([name, values]) => [name, random.pick<unknown>(values)]);
    const plan: Plan = { ...DEFAULT_PLAN, ...Object.fromEntries(drawn) };
    const mayRestart = plan.followerRestart > 0 || plan.otherRestart > 0;
    if (restarts === undefined || restarts === mayRestart) return plan;
  }
}

/** Returns the share of a family's plans that are selected. */
function computeShare({ choices }: Family, restarts?: boolean): number {
  if (restarts === undefined) return 1;
  const getShareOfZeros = (values: readonly number[] = [0]): number =>
    values.filter((value) => value === 0).length / values.length;
  const without = getShareOfZeros(choices.followerRestart) * getShareOfZeros(choices.otherRestart);
  return restarts ? 1 - without : without;
}

/** Checks linearizability in the runs of every family, and shrinks the first run that violates it. */
export function checkChangingMajorities(answer: AnyRole, { restarts, isBrief }: Selection = {}): Finding {
  let [total, answered] = [0, 0];
  for (const isFirstPass of isBrief ? [true] : [true, false]) {
    for (const [name, family] of Object.entries(FAMILIES)) {
      const cache = new TransitionCache(buildStore(answer, family.scripts));
      const random = new Random(name);
      const effort = (isFirstPass ? FIRST_EFFORT : family.effort) * computeShare(family, restarts);
      for (let steps = 0; cache.misses + CACHED_STEP * steps < effort; total++) {
        const schedule = new Schedule(cache, random.restart(total));
        const nemesis = new Nemesis(schedule, random, drawPlan(family, random, restarts));
        const finding = findViolation(schedule, () => nemesis.play(), [linearizable], RESTARTS);
        if (finding !== null) return addHistory(finding);
        steps += schedule.steps;
        if (countAnswers(schedule.execution.end()) > 0) answered += 1;
      }
    }
  }
  if (answered > 0) return { verdict: 'right', message: describeRuns(total, answered) };
  return {
    verdict: 'not checked',
    message:
      'No client got an answer in the runs in which two servers work alone, so they say nothing about linearizability.',
  };
}
