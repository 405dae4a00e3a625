/* Records the runs from which a phrase book is made. */
import { holdsSignature } from '../../../model/signature-formats.js';
import { watchSignatures } from '../../../model/signature-log.js';
import type { Value } from '../../../model/values/value.js';
import { silenceHandlers } from '../../../util/mute-console.js';
import type { Cast } from '../../fuzz/timed/arena.js';
import { fillInputs, takesInput } from '../../fuzz/timed/inputs.js';
import { findStrings } from '../../fuzz/timed/message-parts.js';
import type { PlanKey } from '../../fuzz/timed/plan.js';
import { getMessage } from '../../fuzz/timed/timed-run.js';
import type { TimedRunner } from '../../fuzz/timed/timed-runner.js';
import { isUserError } from '../../shrink/goals.js';
import { probe } from '../../simulate/check-setup.js';
import { createStream, trialStreams } from '../../simulate/random-streams.js';
import type { Random } from '../../state-space/random.js';
import { readProbeLimits, type Setup } from '../set-up.js';
import type { CachedTrials } from './cached-trials.js';
import type { Recording, Speech } from './phrase-book.js';

export interface LoyalRecording extends Recording {
  readonly events: number;
  /** Whether a node tossed a coin or set a random timer. */
  readonly hasCoins: boolean;
}

/** So many values get a run in which all nodes have them. */
const MAX_VALUES = 8;

/** The loss rates of the runs with mixed inputs, which bring out what nodes say when they are unsure. */
const TROUBLED_LOSS = [0, 0.1, 0.3];

export const hasSignatures = ({ speeches }: Recording): boolean =>
  findStrings(
    speeches.map(({ message }) => message),
    holdsSignature,
  ).length > 0;

/** Watches a few loyal runs for calls to `signingWith`, since a message may carry a signature in a form that {@link hasSignatures} misses. */
export function callsSigning({ system, values, settings }: Setup): boolean {
  const equalInputs = (values ?? []).slice(0, MAX_VALUES).map((value) => fillInputs(system, value));
  let isCalled = false;
  const notice = (): undefined => {
    isCalled = true;
  };
  watchSignatures({ onSign: notice, onVerify: notice }, () => {
    const limits = readProbeLimits(settings);
    for (const loss of TROUBLED_LOSS) probe({ ...system, outcomes: {} }, loss, limits);
    for (const inputs of equalInputs) probe({ ...system, inputs, outcomes: {} }, 0, limits);
  });
  return isCalled;
}

/** Runs the protocol without traitors: once for each value that all nodes may have, and then `troubled` times with mixed inputs or loss. */
export function recordLoyalRuns(
  cached: CachedTrials,
  setup: Setup,
  { troubled, maxEvents }: { readonly troubled: number; readonly maxEvents: number },
  random: Random,
): { readonly unanimous: LoyalRecording[]; readonly troubled: LoyalRecording[] } {
  const { system, settings } = setup;
  const { values } = cached.arena;
  const streams = trialStreams(settings.seed);
  const stream = createStream();
  const record = (inputs: readonly Value[], loss: number, trial: number): LoyalRecording => {
    const speeches: Speech[] = [];
    const lossy = { ...setup, system: { ...system, network: { ...system.network, loss } } };
    const runTrial = cached.prepare(
      lossy,
      { cast: { traitors: [], inputs }, lies: [] },
      maxEvents,
      (speech) => speeches.push(speech),
    );
    streams(trial, stream);
    try {
      return { speeches, traitors: [], ...silenceHandlers(() => runTrial(stream)) };
    } catch (error) {
      // The input may be one that the adversary has invented. The trials report any true mistake.
      if (!isUserError(error)) throw error;
      return { speeches, traitors: [], events: 0, hasCoins: false };
    }
  };
  const equalInputs =
    values.length === 0
      ? [system.inputs]
      : values.slice(0, MAX_VALUES).map((value) => fillInputs(system, value));
  const mixInputs = (): Value[] =>
    system.inputs.map((own, node) =>
      values.length > 0 && takesInput(system, node) ? random.pick(values) : own,
    );
  return {
    unanimous: equalInputs.map((inputs) => record(inputs, 0, 0)),
    troubled: Array.from({ length: troubled }, (_, i) =>
      record(mixInputs(), TROUBLED_LOSS[i % TROUBLED_LOSS.length] as number, i),
    ),
  };
}

/** Returns what the traitors of a plan say in a run without loss, and who they are. */
export function recordPlan(
  runner: TimedRunner,
  { system }: Setup,
  plan: PlanKey,
  maxEvents: number,
  random: Random,
): Recording & { readonly cast: Cast } {
  const { until = Infinity, network } = system;
  const { run } = runner.followPlan(
    plan,
    { loss: 0, random, delay: network.delay },
    ({ nextTime, execution }) => nextTime > until || execution.steps >= maxEvents,
  );
  const speeches = run.choices.flatMap((one) =>
    one.choice === 'lie'
      ? { from: one.lie.kind.from, to: one.lie.kind.node, message: getMessage(one.lie), sent: one.time }
      : [],
  );
  return { speeches, traitors: run.cast.traitors, cast: run.cast };
}
