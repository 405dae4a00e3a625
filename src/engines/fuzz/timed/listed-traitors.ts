/*
 * Plays the traitors of a timed run if the user has listed their messages, as in
 * `faults: { byzantine: { 2: [{ type: 'Order' }] } }`. They send only those, at random times, to random loyal nodes.
 * With `byzantine: 1`, `timed-runner.ts` uses `traitors.ts` instead, which invents the messages.
 */

import { TRAITOR_DELAY } from './delays.js';
import type { NetworkObserver } from './network-adversary.js';
import type { TimedEvent } from './timed-run.js';
import type { TraitorContext } from './traitors.js';

export class ListedTraitors implements NetworkObserver {
  readonly steps = 0;
  readonly hasMalformed = false;
  private readonly context: TraitorContext;
  /** The chance of a lie at each occasion. */
  private readonly rate: number;

  constructor(context: TraitorContext) {
    this.context = context;
    this.rate = context.random.pick([0.05, 0.3, 0.8]);
    for (let i = context.random.below(3 * context.run.system.nodes); i > 0; i--)
      this.lieAfter(context.network.drawLatency());
  }

  hear(): void {
    const { random, network } = this.context;
    // Lies that provoke answers must not keep the run alive for ever.
    if (random.chance(this.rate) && !this.isSpent()) this.lieAfter(network.drawLatency());
  }

  noteDeadline(_timer: TimedEvent, time: number): void {
    const { run, random, arena } = this.context;
    const length = time - run.now - TRAITOR_DELAY * arena.model.delayBound;
    while (length > 0 && random.chance(this.rate) && !this.isSpent())
      this.lieAfter(random.chance(0.3) ? length : length * (1 - random.fraction()));
  }

  sayLastWords(): void {}

  private isSpent(): boolean {
    return this.context.run.execution.steps > this.context.profile.runLength;
  }

  private lieAfter(delay: number): void {
    const { run, plan, random, arena } = this.context;
    const { node, messages } = random.pick(arena.problem.liars);
    const lie = arena.cache.addressMessage(node, random.pick(plan.loyal), random.pick(messages));
    run.at(run.now + delay, () => run.lie(lie));
  }
}
