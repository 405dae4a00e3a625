/*
 * Records the messages of runs, from which `vocabulary.ts` learns what traitors can say. In three kinds of run, nobody lies:
 *
 * - In a *unanimous* run, all nodes have the same input. It shows how to argue for that value.
 * - A *troubled* run has random inputs, and often loss. It brings out what nodes say when they are unsure.
 * - In a *rehearsal*, only would-be traitors run the protocol. So all that is said there bears no signatures but theirs.
 *
 * For example, let four nodes broadcast their input bit. There are two unanimous runs, and each records 12 messages: the first has only
 * votes for 0, and the second only votes for 1.
 */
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
import type { CachedTrials, SentMessage } from './cached-trials.js';

export interface LoyalRecording {
  /** In the order of sending. Lost ones are included. */
  readonly messages: readonly SentMessage[];
  /** The nodes that took part. The others were silent. */
  readonly participants: readonly number[];
  /** The length of the run. */
  readonly events: number;
  /** The time of the last decision, in ms. */
  readonly lastDecision: number;
  /** Whether a node tossed a coin or set a random timer. */
  readonly hasCoins: boolean;
}

/** At most this many values get a unanimous run. */
const MAX_VALUES = 8;

/** The troubled runs take these loss rates in turn. */
const TROUBLED_LOSS = [0, 0.1, 0.3];

/** A rehearsal has one of these loss rates, or is a ring. */
const REHEARSAL_LOSS = [0, 0.5, 0.7];

export const hasSignatures = ({ messages }: LoyalRecording): boolean =>
  findStrings(
    messages.map(({ message }) => message),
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

  /** Records a run for each possible input, in their order. If the inputs are fixed, it records one run with those. */
  recordUnanimous(): LoyalRecording[] {
    const { system } = this.setup;
    const equalInputs = this.cached.arena.values
      .slice(0, MAX_VALUES)
      .map((value) => fillInputs(system, value));
    return (equalInputs.length > 0 ? equalInputs : [system.inputs]).map((inputs) =>
      this.record(inputs, 0, 0),
    );
  }

  recordTroubled(count: number): LoyalRecording[] {
    return Array.from({ length: count }, (_, i) =>
      this.record(this.mixInputs(), TROUBLED_LOSS[i % TROUBLED_LOSS.length] as number, i),
    );
  }

  /** Runs `count` rehearsals, and returns those in which something was said. */
  recordRehearsals(count: number, traitors: number, maxEvents: number): LoyalRecording[] {
    const firstNodes = listLiveNodes(this.setup.system).slice(0, traitors);
    const rehearsals: LoyalRecording[] = [];
    for (let i = 0; i < count; i++) {
      // In a broadcast, a group without the sender has nothing to say. So every second run goes to the first group that has spoken.
      const repeated = i % 2 === 1 ? rehearsals[0]?.participants : undefined;
      const participants = this.drawParticipants(i === 0 ? firstNodes : (repeated ?? []), traitors);
      const loss = this.random.pick([this.buildRing(participants), ...REHEARSAL_LOSS]);
      const rehearsal = this.record(this.mixInputs(), loss, i, participants, maxEvents);
      if (rehearsal.messages.length > 0) rehearsals.push(rehearsal);
    }
    return rehearsals;
  }

  /** Chooses the would-be traitors of a rehearsal: those that are given, and random ones for the rest. */
  private drawParticipants(given: readonly number[], traitors: number): number[] {
    const { system } = this.setup;
    const live = listLiveNodes(system);
    const drawn = new Set(given);
    while (drawn.size < traitors) drawn.add(this.random.pick(live));
    const ordered = live.filter((node) => drawn.has(node));
    return placeFaulty(system, ordered, traitors);
  }

  /** Returns a matrix of losses in which each participant hears only the one before. Chains of signatures grow longest there. */
  private buildRing(participants: readonly number[]): number[][] {
    const { nodes } = this.cached.arena;
    const findNext = (node: number): number =>
      participants[(participants.indexOf(node) + 1) % participants.length] as number;
    return nodes.map((from) => nodes.map((to) => (to === findNext(from) ? 0 : 1)));
  }

  private mixInputs(): Value[] {
    const { values } = this.cached.arena;
    const { system } = this.setup;
    return system.inputs.map((own, node) =>
      values.length > 0 && takesInput(system, node) ? this.random.pick(values) : own,
    );
  }

  /** @param trial selects the run's random numbers */
  private record(
    inputs: readonly Value[],
    loss: Network['loss'],
    trial: number,
    participants = this.cached.arena.nodes,
    maxEvents = this.maxEvents,
  ): LoyalRecording {
    const { cached, setup } = this;
    const { system, settings } = setup;
    const messages: SentMessage[] = [];
    const lossy = { ...setup, system: { ...system, network: { ...system.network, loss } } };
    // Traitors without lies are silent.
    const cast = { traitors: cached.arena.nodes.filter((node) => !participants.includes(node)), inputs };
    const runTrial = cached.prepare(lossy, { cast, lies: [] }, maxEvents, (one) => messages.push(one));
    const stream = createStream();
    trialStreams(settings.seed)(trial, stream);
    const recording = { messages, participants };
    try {
      return { ...recording, ...silenceHandlers(() => runTrial(stream)) };
    } catch (error) {
      // The input may be one that the adversary has invented. The trials report any true mistake.
      if (!isUserError(error)) throw error;
      return { ...recording, events: 0, lastDecision: 0, hasCoins: false };
    }
  }
}

/** Runs a *plan*, which is a strategy of the adversary of `fuzz`, without loss. Returns its traitors, its inputs and its lies. */
export function recordPlan(
  runner: TimedRunner,
  { system }: Setup,
  plan: PlanKey,
  maxEvents: number,
  random: Random,
): { readonly cast: Cast; readonly lies: readonly SentMessage[] } {
  const { until = Infinity, network } = system;
  const { run } = runner.followPlan(
    plan,
    { loss: 0, random, delay: network.delay },
    ({ nextTime, execution }) => nextTime > until || execution.steps >= maxEvents,
  );
  const lies = run.choices.flatMap((one) =>
    one.choice === 'lie'
      ? { from: one.lie.kind.from, to: one.lie.kind.node, message: getMessage(one.lie), sent: one.time }
      : [],
  );
  return { cast: run.cast, lies };
}
