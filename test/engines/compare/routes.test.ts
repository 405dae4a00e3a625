// @module-tag long
/* A built-in system has the same rate and the same notice by every route, unless a rule says otherwise and the caption shows it. */
import { describe, expect, test } from 'vitest';
import {
  compare,
  curve,
  type End,
  experiments,
  type System,
  sample,
  solve,
  sweep,
  system,
} from '../../../src/index.js';
import { ArgumentError } from '../../../src/util/arguments/errors.js';
import { chooseByTier, runsReleaseTier } from '../../support/release-tier.js';
import { captureWarnings } from './protocols.js';

type Call = Record<string, number | string>;
type Rates = Record<string, number>;
type Builder = ((call: Call) => System) & {
  experiment: string;
  parameters: Record<string, { default: number | string; kind: string; choices?: readonly string[] }>;
};

const OPTIONS = { trials: chooseByTier({ ci: 50, release: 100 }), workers: 1 };

/** Small calls in which something can fail. A release varies each parameter of the first in turn. */
const CALLS: Record<string, Call[]> = {
  'paxos-round': [{ nodes: 3, loss: 0.3 }, { nodes: 3 }],
  paxos: [{ nodes: 3, loss: 0.3 }],
  'paxos-crash': [{ nodes: 3, loss: 0.3, down: 1 }],
  snapshot: [{ loss: 0.1 }],
  commit: [{ crash: 0.3 }],
  candidates: [{ loss: 0.1 }],
  duel: [{ nodes: 3, rounds: 2 }],
  'two-generals': [{ loss: 0.3 }],
  'two-generals-resend': [{ loss: 0.3 }],
  'reference-paxos': [{ loss: 0.3 }],
  'failure-detector': [{ loss: 0.3 }],
  floodset: [{ nodes: 3, rounds: 1, crashed: 1 }],
  'ben-or': [{ nodes: 3, crashed: 0, loss: 0.1 }],
  'majority-vote': [{ traitors: 1 }],
  'oral-messages': [{ nodes: 3, traitors: 1 }, { nodes: 3 }, { nodes: 6, traitors: 2, strategy: 'liar' }],
  'phase-king': [{ nodes: 4, traitors: 1 }],
  'signed-messages': [{ nodes: 3, traitors: 1, signatures: 'symbolic' }],
  bracha: [
    { nodes: 3, traitors: 1 },
    { nodes: 4, traitors: 1, depth: 0 },
  ],
  'traitor-probability': [{ probability: 0.3 }],
  gossip: [{ nodes: 6, loss: 0.3 }],
  raft: [{ nodes: 3, loss: 0.3, within: 400 }],
};

/** Returns undefined if the library refuses the arguments. */
function attempt<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof ArgumentError) return undefined;
    throw error;
  }
}

function listCalls(build: Builder): Call[] {
  const calls = CALLS[build.experiment] ?? [{}];
  if (!runsReleaseTier) return calls;
  const [base = {}] = calls;
  const varied = Object.entries(build.parameters).flatMap(([name, spec]) => {
    if (name === 'delay' || name === 'signatures') return [];
    const usual = base[name] ?? spec.default;
    const nearby = Number(usual) > 20 ? [Number(usual) / 2] : [Number(usual) - 1, Number(usual) + 1];
    const values = spec.choices ?? (spec.kind === 'probability' ? [0, 0.2] : nearby);
    return [...values].filter((value) => value !== usual).map((value) => ({ ...base, [name]: value }));
  });
  const defaults = 'signatures' in base ? { signatures: 'symbolic' } : {};
  const isAccepted = (call: Call) => attempt(() => sample(build(call), { trials: 1 }));
  return [...calls, ...[defaults, { ...base, delay: 'uniform:1:3' }, ...varied].filter(isAccepted)];
}

/** The outcome of `sample` that `compare` calls success. */
const SUCCESS: Record<string, string> = {
  'two-generals': 'both',
  'two-generals-resend': 'both',
  duel: 'decided',
  gossip: 'everyone',
  'ben-or': 'terminated',
  floodset: 'agreed',
};

const isByzantine = (build: Builder): boolean => 'strategy' in build.parameters;

const readRates = (result: object = {}): Rates =>
  Object.fromEntries(
    Object.entries(result).flatMap(([name, value]) =>
      Number.isFinite(value?.rate) ? [[name, value.rate]] : [],
    ),
  );

const addOutcome = (old: System, added: (end: End) => boolean = () => true): System =>
  system({ ...old, outcomes: { ...old.outcomes, added } });

/** Lists what the caption of `compare` must say of a call. */
function listPhrases(build: Builder, { parameters }: System): string[] {
  if (build.experiment === 'ben-or') return ['built to tolerate'];
  if (!isByzantine(build)) return [];
  const size = 'depth' in parameters ? [`built to tolerate ${parameters.depth} traitor`] : [];
  return [...size, 'Inputs are the worst'];
}

function sampleAllOutcomes(built: System): number {
  const holdAll = (end: End) => Object.values(built.outcomes).every((holds) => holds(end, built));
  return readRates(sample(addOutcome(built, holdAll), OPTIONS)).added as number;
}

/** Computes the rates of `compare` with `sample` alone. */
function predictRates(build: Builder, ruled: System): Rates {
  if (!isByzantine(build)) {
    const rates = readRates(sample(ruled, OPTIONS));
    const success = rates[SUCCESS[build.experiment] ?? 'success'];
    return { ...rates, ...(success !== undefined && { success }) };
  }
  // Only the first node has an input, and a traitor ignores it.
  if ([ruled.parameters.commander, ruled.parameters.sender].includes('traitor'))
    return { success: sampleAllOutcomes(ruled) };
  const holders = ['majority-vote', 'phase-king'].includes(build.experiment) ? ruled.nodes : 1;
  const rates = Array.from({ length: 2 ** holders }, (_, bits) => {
    const inputs = ruled.inputs.map((_, id) => (id < holders ? (bits >> id) & 1 : null));
    return sampleAllOutcomes(system({ ...ruled, inputs }));
  });
  return { success: Math.min(...rates) };
}

/** Allows four standard errors of the difference, in each rate that both have. */
function expectClose(actual: Rates, expected: Rates): void {
  const shared = Object.keys(expected).filter((name) => name in actual);
  expect(shared).not.toEqual([]);
  for (const name of shared) {
    const [a, b] = [actual[name], expected[name]] as [number, number];
    const variance = Math.max(0, (a + b) * (1 - (a + b) / 2)) / OPTIONS.trials;
    expect(Math.abs(a - b), name).toBeLessThanOrEqual(4 * Math.sqrt(variance) + 1e-6);
  }
}

const hasNotice = (text = ''): boolean => text.includes('outside its proven range');

function measure(protocol: Parameters<typeof compare>[0], grid: Call = {}) {
  const rows = compare(protocol, grid, {
    ...OPTIONS,
    ...('traitors' in grid && { plans: 5, limits: { steps: 2000 } }),
  });
  const { caption } = curve(rows, { x: 'protocol', y: 'success' });
  return { answer: { rates: readRates(rows[0]), hasNotice: hasNotice(caption) }, caption };
}

const cases = (experiments as unknown as Builder[]).flatMap((build) =>
  listCalls(build).map((call) => [build.experiment, call, build] as const),
);

describe.each(cases)('%s %j', (_, call, build) => {
  test('sample, sweep and a copy with a further outcome agree', () => {
    captureWarnings();
    const sampled = sample(build(call), OPTIONS);
    const swept = sweep(build, call, OPTIONS);
    const copied = sample(addOutcome(build(call)), OPTIONS);
    expect(readRates(swept.points[0]?.sample)).toEqual(readRates(sampled));
    expect(readRates(copied)).toEqual({ ...readRates(sampled), added: 1 });
    for (const { warning } of [swept, copied]) expect(hasNotice(warning)).toBe(hasNotice(sampled.warning));
  });

  test('compare follows its rules, however it is given the system', () => {
    captureWarnings();
    const { answer, caption } = measure(build(call));
    const ruled = build(call);
    const choosesInputs = isByzantine(build) || call.candidate === 'always-zero';
    for (const phrase of listPhrases(build, ruled)) expect(caption).toContain(phrase);
    // This candidate's outcomes have no columns, and it violates validity if all inputs are 1.
    if (call.candidate === 'always-zero') expectClose(answer.rates, { success: 0 });
    else if (Object.values(call).includes('worst')) {
      // `sample` refuses chosen inputs beside 'worst'. The worst ones do no better than random ones.
      expectClose(answer.rates, { success: Math.min(answer.rates.success!, sampleAllOutcomes(ruled)) });
      if (!call.loss && !('unproven' in ruled)) expect(answer.rates.success).toBe(1);
    } else expectClose(answer.rates, predictRates(build, ruled));
    if (isByzantine(build) && !call.loss)
      expect(answer.hasNotice).toBe(answer.rates.success === 1 && 'unproven' in ruled);

    expect(measure(() => build(call)).answer).toEqual(answer);

    const measureCopy = () => measure(addOutcome(build(call))).answer;
    if (choosesInputs) expect(measureCopy).toThrow('cannot take other `outcomes`');
    else expect(measureCopy()).toEqual({ ...answer, rates: { ...answer.rates, added: 1 } });

    // The grid has no scripted traitors.
    if (['strategy', 'commander', 'king', 'sender'].some((name) => name in call)) return;
    const ofGrid = measure(build, call);
    if (call.traitors)
      expect(ofGrid.caption).toMatch(/Traitors make the strongest attack|every position and lie/);
    else if (call.crashed) expect(ofGrid.caption).toMatch('Crashes come at the worst moment');
    else expect(ofGrid.answer).toEqual(answer);
    if ('traitors' in call || call.crashed) return;
    expect(measure((point: Call) => build({ ...point }), call).answer).toEqual(answer);
  });
});

test('solve agrees with sample wherever the system is small enough', () => {
  captureWarnings();
  const limits = { states: 500, draws: 60, work: 50_000 };
  const tried = runsReleaseTier ? cases : cases.filter(([name]) => /paxos-round|two-generals/.test(name));
  let solved = 0;
  for (const [, call, build] of tried) {
    const solution = attempt(() => solve(build(call), { unknowns: [], limits }));
    if (!solution?.complete) continue;
    const exact = Object.entries(solution.outcomes).map(([name, one]) => [name, one.at({}).value]);
    expectClose(readRates(sample(build(call), OPTIONS)), Object.fromEntries(exact));
    solved += 1;
  }
  expect(solved).toBeGreaterThan(tried.length / 3);
});
