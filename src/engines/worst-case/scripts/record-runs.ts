/* Records the runs from which the vocabulary is made. */

import type { Network } from '../../../model/network.js';
import { holdsSignature } from '../../../model/signature-formats.js';
import type { Value } from '../../../model/values/value.js';
import { silenceHandlers } from '../../../util/side-effects/mute-console.js';
import { listLiveNodes } from '../../faults/faulty-nodes.js';
import { placeFaulty } from '../../faults/suspects.js';
import type { Cast } from '../../fuzz/timed/arena.js';
import { findStrings } from '../../fuzz/timed/message-parts.js';
import type { PlanKey } from '../../fuzz/timed/plan.js';
import { getMessage } from '../../fuzz/timed/timed-run.js';
import type { TimedRunner } from '../../fuzz/timed/timed-runner.js';
import { fillInputs, takesInput } from '../../question/input-values.js';
import type { Random } from '../../random/random.js';
import { createStream, trialStreams } from '../../random/random-streams.js';
import { isUserError } from '../../shrink/goals.js';
import type { Setup } from '../../trials/set-up.js';
import type { CachedTrials, Speech } from './cached-trials.js';

export interface LoyalRecording {
  readonly speeches: readonly Speech[];
  /** The nodes that took part. The others were silent. */
  readonly speakers: readonly number[];
  readonly events: number;
  /** In ms. */
  readonly lastDecision: number;
  /** Whether a node tossed a coin or set a random timer. */
  readonly hasCoins: boolean;
}

/** At most this many values get a run in which every node has that value as its input. */
const MAX_VALUES = 8;

/** The loss rates of the *troubled* runs, which have random inputs. They bring out what nodes say when they are unsure. */
const TROUBLED_LOSS = [0, 0.1, 0.3];

const REHEARSAL_LOSS = [0, 0.5, 0.7];

export const hasSignatures = ({ speeches }: LoyalRecording): boolean =>
  findStrings(
    speeches.map(({ message }) => message),
    holdsSignature,
  ).length > 0;

/** Records runs in which nobody lies. */
export class LoyalRecorder {
  private readonly cached: CachedTrials;
  private readonly setup: Setup;
  private readonly maxEvents: number;
  private readonly random: Random;

  constructor(cached: CachedTrials, setup: Setup, maxEvents: number, random: Random) {
    this.cached = cached;
    this.setup = setup;
    this.maxEvents = maxEvents;
    this.random = random;
  }

  /** Records a run for each value that all nodes may have. */
  recordUnanimous(): LoyalRecording[] {
    const { system } = this.setup;
    const equalInputs = this.cached.arena.values
      .slice(0, MAX_VALUES)
      .map((value) => fillInputs(system, value));
    return (equalInputs.length > 0 ? equalInputs : [system.inputs]).map((inputs) =>
      this.record(inputs, 0, 0),
    );
  }

  /** Records runs with mixed inputs or loss. */
  recordTroubled(count: number): LoyalRecording[] {
    return Array.from({ length: count }, (_, i) =>
      this.record(this.mixInputs(), TROUBLED_LOSS[i % TROUBLED_LOSS.length] as number, i),
    );
  }

  /** Records rehearsals, in which only would-be traitors run the protocol. So they can sign all that is said there. */
  recordRehearsals(count: number, traitors: number, maxEvents: number): LoyalRecording[] {
    const { random } = this;
    const { nodes } = this.cached.arena;
    const live = listLiveNodes(this.setup.system);
    const rehearsals: LoyalRecording[] = [];
    for (let i = 0; i < count; i++) {
      // A group without the sender has nothing to say, so half of the runs go to the first group that has spoken.
      const placed = new Set(i === 0 ? live.slice(0, traitors) : i % 2 === 1 ? rehearsals[0]?.speakers : []);
      while (placed.size < traitors) placed.add(random.pick(live));
      const speakers = placeFaulty(
        this.setup.system,
        live.filter((node) => placed.has(node)),
        traitors,
      );
      // A chain of signatures grows longest in a ring, where each speaker hears only the one before.
      const findNext = (node: number): number =>
        speakers[(speakers.indexOf(node) + 1) % speakers.length] as number;
      const ring = nodes.map((from) => nodes.map((to) => Number(to !== findNext(from))));
      const loss = random.pick([ring, ...REHEARSAL_LOSS]);
      const rehearsal = this.record(this.mixInputs(), loss, i, speakers, maxEvents);
      if (rehearsal.speeches.length > 0) rehearsals.push(rehearsal);
    }
    return rehearsals;
  }

  private mixInputs(): Value[] {
    const { values } = this.cached.arena;
    const { system } = this.setup;
    return system.inputs.map((own, node) =>
      values.length > 0 && takesInput(system, node) ? this.random.pick(values) : own,
    );
  }

  private record(
    inputs: readonly Value[],
    loss: Network['loss'],
    trial: number,
    speakers = this.cached.arena.nodes,
    maxEvents = this.maxEvents,
  ): LoyalRecording {
    const { cached, setup } = this;
    const { system, settings } = setup;
    const speeches: Speech[] = [];
    const lossy = { ...setup, system: { ...system, network: { ...system.network, loss } } };
    const cast = { traitors: cached.arena.nodes.filter((node) => !speakers.includes(node)), inputs };
    const runTrial = cached.prepare(lossy, { cast, lies: [] }, maxEvents, (speech) => speeches.push(speech));
    const stream = createStream();
    trialStreams(settings.seed)(trial, stream);
    const recording = { speeches, speakers };
    try {
      return { ...recording, ...silenceHandlers(() => runTrial(stream)) };
    } catch (error) {
      // The input may be one that the adversary has invented. The trials report any true mistake.
      if (!isUserError(error)) throw error;
      return { ...recording, events: 0, lastDecision: 0, hasCoins: false };
    }
  }
}

/** Returns what the traitors of a plan say in a run without loss, and who they are. */
export function recordPlan(
  runner: TimedRunner,
  { system }: Setup,
  plan: PlanKey,
  maxEvents: number,
  random: Random,
): { readonly cast: Cast; readonly speeches: readonly Speech[] } {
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
  return { cast: run.cast, speeches };
}
