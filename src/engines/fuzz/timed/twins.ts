/*
 * Runs the twins of all traitors of a timed run. A *twin* is a copy of the loyal role under a traitor's id. The twins
 * of one traitor usually have different inputs, and hear different parts of what it hears. So they produce messages
 * that are valid but contradict each other, although the search does not know the protocol: a leader's two twins, with
 * the inputs 0 and 1, each propose their own.
 *
 * Twins send nothing themselves: `traitors.ts` decides who gets their messages. `plan.ts` defines worlds, sides and
 * partisans.
 *
 * Source: S. Bano et al., "Twins: BFT systems made robust" (2021).
 */

import type { Effect } from '../../../model/event.js';
import { freezeChanges } from '../../../model/values/freeze-canonical.js';
import { deepEqual } from '../../../model/values/value.js';
import { ProtocolError } from '../../../util/arguments/errors.js';
import type { Random } from '../../random/random.js';
import type { AddressedEvent, CachedLocal, Transition } from '../../state-space/transition-cache.js';
import type { Arena } from './arena.js';
import type { Plan } from './plan.js';
import type { ProtocolProfile } from './protocol-profile.js';
import { getMessage, type Message, type TimedRun } from './timed-run.js';

/** A copy of the loyal role that a traitor runs. */
export interface Twin {
  readonly node: number;
  readonly world: number;
  local: CachedLocal;
  /** The effect that set each running timer. A cached effect recurs, so it is wrapped. */
  readonly timers: Map<string, { readonly effect: Effect }>;
}

interface TwinContext {
  readonly arena: Arena;
  readonly profile: ProtocolProfile;
  readonly run: TimedRun;
  readonly plan: Plan;
  readonly random: Random;
  /** Returns null if the search has used up its steps. */
  readonly tryStep: (local: CachedLocal, event: AddressedEvent) => Transition | ProtocolError | null;
  /** Whether the model allows a lie. A twin may pass on whatever it hears. */
  readonly maySend: (message: Message) => boolean;
  /** Hears what a twin would send. */
  readonly onSend: (twin: Twin, message: Message, receivers: readonly number[]) => void;
}

/** Twins stop when they have taken this many steps, and this many more for each step of the run. */
const FREE_TWIN_STEPS = 1_000;
const TWIN_STEPS_PER_STEP = 10;

export class Twins {
  private readonly context: TwinContext;
  private readonly byNode = new Map<number, Twin[]>();
  private steps = 0;

  constructor(context: TwinContext) {
    const { arena, run, plan } = context;
    this.context = context;
    for (const node of run.cast.traitors) {
      const twins: Twin[] = [];
      this.byNode.set(node, twins);
      for (let world = 0; world < plan.twins; world++) {
        const variant = arena.findVariant(node, plan.getTwinInput(node, world));
        const twin: Twin = { node, world, local: arena.cache.beginNode(node, variant), timers: new Map() };
        twins.push(twin);
        if (!twin.local.started) run.at(0, () => this.step(twin, arena.cache.events.control(node, 'start')));
      }
    }
  }

  find(node: number, world: number): Twin | undefined {
    return this.byNode.get(node)?.[world];
  }

  /** Passes a loyal message on to the twins of its receiver. */
  hear(event: AddressedEvent): void {
    const { plan, profile } = this.context;
    const { from, node, name } = event.kind;
    const { deafness } = plan.tendencies;
    const { sides, isMissed } = plan.getTactic(name);
    for (const twin of this.byNode.get(node) ?? []) {
      if (deafness === 'other side' ? sides[from] !== twin.world % 2 : isMissed[twin.world]) continue;
      if (plan.isPartisan && plan.opposes(getMessage(event), twin.world)) {
        // Only a view change, which a fault-free run lacks, may need messages for another value to fill its quorum.
        if (profile.phases.has(name) || this.hearDoctored(twin, event)) continue;
      }
      this.step(twin, event);
    }
  }

  step(twin: Twin, event: AddressedEvent): void {
    const { run, random, arena, tryStep, onSend } = this.context;
    if (++this.steps > FREE_TWIN_STEPS + TWIN_STEPS_PER_STEP * run.execution.steps) return;
    const result = tryStep(twin.local, event);
    if (result === null || result instanceof ProtocolError) return;
    if (event.kind.from >= 0 && this.wouldDefect(twin, result)) return;
    twin.local = result.after;
    const { effects, targets } = result;
    for (let i = 0; i < effects.length; i++) {
      const effect = effects[i] as Effect;
      if (effect.action === 'send') {
        // The copies of a broadcast are treated as one message.
        const receivers = [effect.to];
        for (
          let next = effects[i + 1];
          next?.action === 'send' && deepEqual(next.message, effect.message);
          next = effects[++i + 1]
        )
          receivers.push(next.to);
        onSend(twin, effect.message as Message, receivers);
      } else if (effect.action === 'setTimer') {
        const timer = { effect };
        const target = targets[i] as AddressedEvent;
        twin.timers.set(effect.name, timer);
        // A loyal timeout at the same time comes first, since it may begin an epoch.
        run.after(run.findEnd(random.delay(effect.delay), effect.delay), () => {
          if (twin.timers.get(effect.name) === timer) this.step(twin, target);
        });
      } else if (effect.action === 'cancelTimer') {
        twin.timers.delete(effect.name);
      } else {
        const face = arena.cache.events.face(twin.node, effect.name, random.face(effect));
        run.at(run.now, () => this.step(twin, face));
      }
    }
  }

  /**
   * Tries to give the favoured twin a report without its evidence for other values, so that as a leader it proposes its own.
   * Returns whether the twin accepts that.
   */
  private hearDoctored(twin: Twin, event: AddressedEvent): boolean {
    const { plan, profile, arena, maySend } = this.context;
    if (!plan.tendencies.converts || twin.world !== plan.favouredWorld) return false;
    const before = twin.local.state;
    for (const doctored of profile.stances.listOmissions(getMessage(event), plan.getValue(twin.world))) {
      if (!maySend(doctored as Message)) continue;
      this.step(twin, arena.cache.addressMessage(event.kind.from, twin.node, freezeChanges(doctored, null)));
      if (!deepEqual(twin.local.state, before)) return true;
    }
    return false;
  }

  /** Whether a step would make a partisan twin speak for a value other than its own. */
  private wouldDefect({ world }: Twin, { effects }: Transition): boolean {
    const { plan } = this.context;
    return (
      plan.isPartisan &&
      effects.some((effect) => effect.action === 'send' && plan.opposes(effect.message as Message, world))
    );
  }
}
