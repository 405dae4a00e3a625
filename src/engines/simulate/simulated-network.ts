/*
 * Decides what happens to each message of a simulation: whether it is duplicated or lost, and when it arrives. It holds
 * no messages. `simulation.ts` asks it at the moment of sending, and queues the arrival itself.
 */

import type { Delay } from '../../model/network.js';
import type { System } from '../../model/system.js';
import { addTime } from '../../model/time.js';
import { createPartitionTest } from '../faults/partitions.js';
import { drawRandomPart, getFixedPart } from '../random/random-delays.js';
import { drawChance, drawFrom, type StreamState } from '../random/random-streams.js';

/** The arrival time of a message that never arrives. */
export const LOST = -1;

export class SimulatedNetwork {
  // For `declare`, see simulation.ts.
  declare readonly hasRandomDelays: boolean;
  declare private readonly nodes: number;
  declare private readonly duplication: number;
  /** The probability of a loss: one for all links, or one per link. */
  declare private readonly loss: number | Float64Array;
  declare private readonly isPartitioned: ReturnType<typeof createPartitionTest>;
  declare private readonly delay: Delay;
  declare private readonly fixedDelay: number;
  declare private readonly lifetime: number;
  /** Whether every message that is not lost takes exactly `fixedDelay`. This common case is worth a shortcut. */
  declare private readonly isPunctual: boolean;
  /** With FIFO channels, the arrival time of the latest message on each link. */
  declare private readonly lastArrivals: Float64Array | null;
  /** Many messages are sent at the same time, so its sum with `fixedDelay` is kept. */
  private lastSending = Number.NaN;
  private lastSum = Number.NaN;

  constructor(system: System) {
    const { nodes, network } = system;
    this.nodes = nodes;
    this.duplication = network.duplication;
    this.loss = typeof network.loss === 'number' ? network.loss : Float64Array.from(network.loss.flat());
    this.isPartitioned = createPartitionTest(system);
    this.delay = network.delay;
    this.hasRandomDelays = network.delay.law !== 'constant';
    this.fixedDelay = getFixedPart(network.delay);
    this.lifetime = network.lifetime;
    this.isPunctual =
      !this.hasRandomDelays && this.fixedDelay <= this.lifetime && this.isPartitioned === null;
    this.lastArrivals = network.fifo ? new Float64Array(nodes * nodes) : null;
  }

  /** Forgets the messages of the previous trial. */
  clear(): void {
    this.lastArrivals?.fill(0);
  }

  /** Draws how many copies of a message are sent. */
  drawCopies(stream: StreamState): number {
    return this.duplication > 0 && drawFrom(stream) < this.duplication ? 2 : 1;
  }

  /** Draws whether the link loses a copy. */
  drawLoss(from: number, to: number, stream: StreamState): boolean {
    const { loss } = this;
    return drawChance(typeof loss === 'number' ? loss : (loss[this.linkOf(from, to)] as number), stream);
  }

  /**
   * Draws the time at which a copy arrives. Returns {@link LOST} if a partition blocks it, or if it exceeds its lifetime.
   *
   * @param isExact whether the arrival time is a sum of constant delays only
   */
  drawArrival(from: number, to: number, now: number, isExact: boolean, stream: StreamState): number {
    const earliest = isExact ? this.addFixedDelay(now) : now + this.fixedDelay;
    if (this.isPunctual) return earliest;
    if (this.isPartitioned?.(from, to, now)) return LOST;
    const randomDelay = drawRandomPart(this.delay, stream);
    if (this.fixedDelay + randomDelay > this.lifetime) return LOST;
    // Floating-point addition is not associative, so seeded results depend on this order.
    const arrival = earliest + randomDelay;
    if (this.lastArrivals === null) return arrival;

    // In a FIFO channel, a message waits for the one ahead of it.
    const link = this.linkOf(from, to);
    const inOrder = Math.max(arrival, this.lastArrivals[link] as number);
    this.lastArrivals[link] = inOrder;
    return inOrder;
  }

  private addFixedDelay(now: number): number {
    if (now !== this.lastSending) {
      this.lastSending = now;
      this.lastSum = addTime(now, this.fixedDelay);
    }
    return this.lastSum;
  }

  private linkOf(from: number, to: number): number {
    return from * this.nodes + to;
  }
}
