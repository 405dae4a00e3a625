import type { Local } from '../../../model/local-step.js';
import type { System } from '../../../model/system.js';
import { ArgumentError } from '../../../util/errors.js';
import type { Activity } from '../../state-space/handler-activity.js';
import { Behaviour, type LocalTransition } from '../../state-space/local-transitions.js';
import type { PendingEvent } from '../../state-space/pending-event.js';
import { formatSend, formatState, formatStep, type Step } from './format-step.js';
import { SortKeys } from './sort-keys.js';
import { applySwap, type Images, type Swap } from './swap.js';

/**
 * What the nodes of a system do, where some are interchangeable; and the image of each local state and each pending
 * event when two of those nodes are exchanged.
 *
 * Nothing says which numbers inside states and messages are numbers of nodes. But handlers are pure functions, so their
 * answers show it. Let a step of node n lead from local state l to l′. Then the step of the image of n in the image of
 * l leads to the image of l′, and sends the images of the messages: the first message to a node corresponds to the
 * first message to the node's image, and so on. So all images follow from the first local states. Where they contradict
 * each other, the nodes are not interchangeable.
 *
 * Each step is therefore taken together with its images, and their images, until there are no new ones. Then the result
 * for one state holds for all its renamings. The images are unique, so two renamings after each other have the image of
 * the combined one: the renamings act as a group.
 *
 * This pays for up to about a dozen nodes. What a node remembers of n others has up to n! variants, or 2ⁿ where it
 * keeps no order, and each is a local state here.
 */
export class SymmetricBehaviour extends Behaviour implements Images {
  readonly groups: readonly (readonly number[])[];
  readonly swaps: readonly Swap[];
  readonly localImages: readonly number[][][];
  readonly pendingImages: readonly number[][];
  readonly keys: SortKeys;
  /** For each node and local state the events whose steps, and all their images, are known. */
  private readonly closed: readonly Set<number>[][];

  /** @throws ArgumentError where the nodes do not begin alike */
  constructor(system: System, activity?: Activity) {
    super(system, activity);
    this.groups = system.symmetry;
    this.swaps = this.groups.flatMap((group) => group.slice(1).map((b, i) => ({ a: group[i] as number, b })));
    this.localImages = this.swaps.map(() => this.locals.map(() => []));
    this.pendingImages = this.swaps.map(() => []);
    this.closed = this.locals.map(() => []);
    this.keys = new SortKeys(this, system.nodes);
    for (const [node, local] of this.beginning.entries()) {
      for (const [s, swap] of this.swaps.entries()) {
        this.pairLocals(s, node, local, this.beginning[applySwap(swap, node)] as number);
      }
    }
    for (const [node, local] of this.beginning.entries()) this.keys.ofLocal(node, local);
  }

  /**
   * As in any behaviour. Afterwards all images of the result are known, too.
   *
   * @throws ArgumentError where it shows that two nodes are not interchangeable
   */
  override changes(node: number, local: number, event: number): readonly LocalTransition[] | null {
    const row = this.closed[node] as Set<number>[];
    row[local] ??= new Set();
    if (!row[local].has(event)) this.close({ node, local, event });
    return super.changes(node, local, event);
  }

  /** Sets the images of messages that no step sends. */
  pairMessages(
    messages: readonly number[],
    imageOf: (pending: PendingEvent, swap: Swap) => PendingEvent,
  ): void {
    for (const [s, swap] of this.swaps.entries()) {
      for (const pending of messages) {
        this.pairPending(
          s,
          pending,
          this.pending(imageOf(this.pendingEvents[pending] as PendingEvent, swap)),
        );
      }
    }
    for (const pending of messages) this.keys.ofPending(pending);
  }

  /**
   * Takes a step and all its images, and matches their results. A step that fails stays unknown: it fails again next time.
   */
  private close(first: Step): void {
    const steps = [first];
    const met = new Map([[keyOf(first), 0]]);
    for (const [i, step] of steps.entries()) {
      const changes = super.changes(step.node, step.local, step.event);
      for (const [s, swap] of this.swaps.entries()) {
        const image = this.imageOf(s, swap, step);
        const key = keyOf(image);
        const earlier = met.get(key);
        // The image of an image is the step itself, which was matched already.
        if (earlier !== undefined && earlier < i) continue;
        this.match(s, step, changes, image, super.changes(image.node, image.local, image.event));
        if (earlier !== undefined) continue;
        met.set(key, steps.length);
        steps.push(image);
      }
    }
    for (const { node, local, event } of steps) {
      for (const { next, sends, runs, stops } of super.changes(node, local, event) ?? []) {
        this.keys.ofLocal(node, next);
        for (const pendingEvents of [sends, runs, stops])
          for (const pending of pendingEvents) this.keys.ofPending(pending);
      }
      const row = this.closed[node] as Set<number>[];
      row[local] ??= new Set();
      row[local].add(event);
    }
  }

  private imageOf(s: number, swap: Swap, { node, local, event }: Step): Step {
    return {
      node: applySwap(swap, node),
      local: this.localImages[s]?.[node]?.[local] as number,
      event: event < 0 ? event : (this.pendingImages[s]?.[event] as number),
    };
  }

  /** Matches the result of a step with that of its image, and refuses a contradiction. */
  private match(
    s: number,
    step: Step,
    changes: readonly LocalTransition[] | null,
    image: Step,
    others: readonly LocalTransition[] | null,
  ): void {
    const swap = this.swaps[s] as Swap;
    const differ = (how: string): never => this.refuse(swap, step, image, how);
    if ((changes === null) !== (others === null)) differ('one of them cannot happen');
    if (changes?.map(facesOf).join() !== others?.map(facesOf).join()) differ('they toss differently');
    for (const [i, { next, sends, runs, stops }] of (changes ?? []).entries()) {
      const other = others?.[i] as LocalTransition;
      this.matchSends(s, sends, other.sends, differ);
      for (const [timers, theirs] of [
        [runs, other.runs],
        [stops, other.stops],
      ] as const) {
        const images = timers.map((timer) => this.timerOf(swap, timer));
        if (timers.length !== theirs.length || !images.every((timer) => theirs.includes(timer)))
          differ('they set or cancel different timers');
        for (const [j, timer] of timers.entries()) this.pairPending(s, timer, images[j] as number);
      }
      if (this.decisionsOf(step.node, next) !== this.decisionsOf(image.node, other.next)) {
        differ('they do not decide as many values');
      }
      if (!this.pairLocals(s, step.node, next, other.next)) {
        differ(
          `the first leads to state ${formatState(this, step.node, next)}, and the second to ${formatState(this, image.node, other.next)}, ` +
            'which is not the same with the two exchanged',
        );
      }
    }
  }

  /** The first message to a node corresponds to the first one to its image, and so on. */
  private matchSends(
    s: number,
    sends: readonly number[],
    others: readonly number[],
    differ: (how: string) => never,
  ): void {
    const swap = this.swaps[s] as Swap;
    const receiver = (pending: number): number => (this.pendingEvents[pending] as PendingEvent).node;
    const left = [...others];
    for (const pending of sends) {
      const at = left.findIndex((other) => receiver(other) === applySwap(swap, receiver(pending)));
      if (at >= 0 && this.pairPending(s, pending, left[at] as number)) {
        left.splice(at, 1);
        continue;
      }
      differ(
        `the first sends ${formatSend(this, pending)}, and the second ${at >= 0 ? formatSend(this, left[at] as number) : 'no such message'}`,
      );
    }
    const [more] = left;
    if (more !== undefined)
      differ(`the second sends ${formatSend(this, more)}, and the first no such message`);
  }

  private decisionsOf(node: number, local: number): number {
    return ((this.locals[node] as Local[])[local] as Local).decisions.length;
  }

  private timerOf(swap: Swap, timer: number): number {
    const { node, event } = this.pendingEvents[timer] as PendingEvent;
    return this.pending({ node: applySwap(swap, node), event });
  }

  /** Returns false where one of them already has another image. */
  private pairLocals(s: number, node: number, local: number, image: number): boolean {
    const images = this.localImages[s] as number[][];
    const there = applySwap(this.swaps[s] as Swap, node);
    if (local !== image && this.keys.members.includes(node)) this.alike = false;
    return pair(images[node] as number[], images[there] as number[], local, image);
  }

  private pairPending(s: number, pending: number, image: number): boolean {
    const images = this.pendingImages[s] as number[];
    return pair(images, images, pending, image);
  }

  private refuse({ a, b }: Swap, step: Step, image: Step, how: string): never {
    throw new ArgumentError(
      `symmetry says that nodes ${a} and ${b} are interchangeable, but they are not. Exchange them, and the step ` +
        `"${formatStep(this, step)}" becomes "${formatStep(this, image)}"; but ${how}.`,
    );
  }
}

const keyOf = ({ node, local, event }: Step): string => `${node} ${local} ${event}`;
const facesOf = ({ faces }: LocalTransition): string => `[${faces.join()}]`;

/** Makes two numbers images of each other; returns false where one already has another image. */
function pair(here: number[], there: number[], one: number, image: number): boolean {
  if ((here[one] ?? image) !== image || (there[image] ?? one) !== one) return false;
  here[one] = image;
  there[image] = one;
  return true;
}
