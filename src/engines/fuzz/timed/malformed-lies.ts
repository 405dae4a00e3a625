/*
 * Searches, for `traitors.ts`, for malformed messages that a loyal node accepts. `malformations.ts` supplies the edits,
 * such as a missing field or a negative number. Most results are rejected, or have the effect of a well-formed message,
 * so each is first tried on a copy of a receiver. `growth-meter.ts` explains the rungs on which a large number climbs.
 */

import { deepEqual, type Value } from '../../../model/values/value.js';
import type { Random } from '../../random/random.js';
import { applyMalformation, type Malformation, Malformations } from './malformations.js';
import { readAt, replaceAt, rewrite } from './message-parts.js';
import type { Mutator } from './mutator.js';
import type { ProtocolProfile } from './protocol-profile.js';
import type { Message } from './timed-run.js';

/** Tries a message on a copy of a receiver. Returns what becomes of it, or null if it ignores the message or fails. */
export type Probe = (message: Message) => unknown;

export interface MalformedLie {
  readonly message: Message;
  /** Whether it has the number that grows from one rung to the next. */
  readonly isClimbing: boolean;
}

/** How many malformations of one message are tried. */
const MAX_PROBES = 24;

/** A run may make this many probes, and one more for every few of its steps. */
const FREE_PROBES = 100;
const STEPS_PER_PROBE = 3;

export class MalformedLies {
  readonly malformations: Malformations;
  private readonly profile: ProtocolProfile;
  private readonly random: Random;
  private readonly mutator: Mutator;
  private readonly seen: readonly Message[];
  private readonly rung: number;
  /** The last accepted malformation of each type of message. Traitors collude by repeating it. */
  private readonly accepted = new Map<string, Malformation>();
  /** Only the first large number climbs. Until it is sent, the run is the same on every rung. */
  private climbing: Malformation | null = null;
  private probes = 0;

  constructor(
    profile: ProtocolProfile,
    random: Random,
    mutator: Mutator,
    seen: readonly Message[],
    rung: number,
  ) {
    this.malformations = new Malformations(profile, random, seen);
    this.profile = profile;
    this.random = random;
    this.mutator = mutator;
    this.seen = seen;
    this.rung = rung;
  }

  /** Draws one message of each type from the fault-free runs, in random order. */
  drawTemplates(): Message[] {
    const { random, profile } = this;
    const templates: Message[] = [];
    for (const messages of profile.messagesByType.values())
      templates.splice(random.below(templates.length + 1), 0, random.pick(messages));
    return templates;
  }

  /** Returns a message under another type that has the same fields, or null if there is none. */
  changeType(message: Message): Message | null {
    const fields = Object.keys(message);
    const examples = new Map([...this.drawTemplates(), ...this.seen].map((one) => [one.type, one]));
    const alike = [...examples.values()].filter(
      (other) => other.type !== message.type && deepEqual(Object.keys(other), fields),
    );
    return alike.length === 0 ? null : { ...message, type: this.random.pick(alike).type };
  }

  /**
   * Lists malformed variants of a message that make a difference to a receiver. There may be none.
   *
   * @param steps the steps of the run so far
   */
  find(from: number, truth: Message, steps: number, probe: Probe): MalformedLie[] {
    const { random, profile } = this;
    const known = this.accepted.get(truth.type);
    if (known !== undefined && random.chance(0.3)) return [this.finish(known, truth)];
    const wanted = random.pick([1, profile.nodes, profile.nodes]);
    const found: MalformedLie[] = [];
    const outcomes: unknown[] = [];
    let base = truth;
    for (let i = 0; i < MAX_PROBES && found.length < wanted; i++) {
      if (this.probes >= FREE_PROBES + steps / STEPS_PER_PROBE) break;
      // Variants of one base can add up, as do votes for one value under several false names.
      if (found.length === 0) base = this.drawBase(from, truth);
      const malformation = this.malformations.draw(from, base);
      if (malformation === null) break;
      this.probes += 1;
      const outcome = probe(applyMalformation(malformation, base));
      if (outcome === null) continue;
      if (found.length === 0) outcomes.push(probe(base));
      if (outcomes.some((other) => deepEqual(other, outcome))) continue;
      outcomes.push(outcome);
      this.accepted.set(truth.type, malformation);
      found.push(this.finish(malformation, base));
    }
    return found;
  }

  private finish(malformation: Malformation, base: Message): MalformedLie {
    if (malformation.isLarge) this.climbing ??= malformation;
    const isClimbing = malformation === this.climbing;
    return { message: applyMalformation(malformation, base, isClimbing ? this.rung : 0), isClimbing };
  }

  /** A skipped check does harm only if the message also claims something that the check would have refused. */
  private drawBase(from: number, truth: Message): Message {
    const { random, profile } = this;
    if (random.chance(0.35)) return truth;
    const path = profile.valuePaths.get(truth.type);
    if (path === undefined || readAt(truth, path) === undefined || random.chance(0.3))
      return this.mutator.mutate(from, truth);
    const value: Value = random.pick(profile.values);
    if (random.chance(0.5)) return replaceAt(truth, path, value) as Message;
    return rewrite(truth, (_, name) => (profile.valueFields.has(name) ? value : undefined)) as Message;
  }
}
