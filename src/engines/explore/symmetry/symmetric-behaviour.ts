import type { Local } from '../../../model/local-step.js';
import type { System } from '../../../model/system.js';
import { ArgumentError } from '../../../util/errors.js';
import type { Activity } from '../../state-space/handler-activity.js';
import { Behaviour, type LocalTransition } from '../../state-space/local-transitions.js';
import type { PendingEvent } from '../../state-space/pending-event.js';
import { formatSend, formatState, formatStep, type Step } from './format-step.js';
import { SortKeys } from './sort-keys.js';
import { applySwap, type Images, type Swap } from './swap-nodes.js';

/**
 * A Behaviour that also infers the image of each local state and pending event under each swap of interchangeable
 * nodes.
 *
 * Nothing declares which numbers in a state or message are node ids, but the handlers reveal it because they are
 * pure. If a step of node n leads from l to l′, then the image of that step leads from the image of l to the image of
 * l′, and sends the images of its messages, matched by receiver and order. All images therefore follow from the
 * initial local states. A contradiction means that the nodes are not interchangeable.
 *
 * Each step is computed together with its whole orbit, so a result for one state holds for all its renamings. Images
 * are unique, so the renamings act as a group.
 *
 * This pays off for up to about a dozen nodes. What a node remembers about n others has up to n! variants (2ⁿ if
 * unordered), and each is a local state here.
 */
export class SymmetricBehaviour extends Behaviour implements Images {
  readonly groups: readonly (readonly number[])[];
  readonly swaps: readonly Swap[];
  readonly localImages: readonly number[][][];
  readonly pendingImages: readonly number[][];
  readonly keys: SortKeys;
  /** By node and local state, the events whose whole orbit of steps is known. */
  private readonly closed: readonly Set<number>[][];

  /** @throws ArgumentError if interchangeable nodes start differently */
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
    for (const [node, local] of this.beginning.entries()) this.keys.addLocal(node, local);
  }

  /**
   * Also computes all images of the result.
   *
   * @throws ArgumentError if two nodes turn out not to be interchangeable
   */
  override changes(node: number, local: number, event: number): readonly LocalTransition[] | null {
    const row = this.closed[node] as Set<number>[];
    row[local] ??= new Set();
    if (!row[local].has(event)) this.computeOrbit({ node, local, event });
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
    for (const pending of messages) this.keys.addPending(pending);
  }

  /**
   * Computes the orbit of a step and matches the results. A step that throws stays unknown, so it throws again next
   * time.
   */
  private computeOrbit(first: Step): void {
    const steps = [first];
    const seen = new Map([[serializeStep(first), 0]]);
    for (const [i, step] of steps.entries()) {
      const changes = super.changes(step.node, step.local, step.event);
      for (const [s, swap] of this.swaps.entries()) {
        const image = this.imageOf(s, swap, step);
        const key = serializeStep(image);
        const earlier = seen.get(key);
        // The image of an image is the step itself, which was matched already.
        if (earlier !== undefined && earlier < i) continue;
        this.match(s, step, changes, image, super.changes(image.node, image.local, image.event));
        if (earlier !== undefined) continue;
        seen.set(key, steps.length);
        steps.push(image);
      }
    }
    for (const { node, local, event } of steps) {
      for (const { next, sends, runs, stops } of super.changes(node, local, event) ?? []) {
        this.keys.addLocal(node, next);
        for (const pendingEvents of [sends, runs, stops])
          for (const pending of pendingEvents) this.keys.addPending(pending);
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

  /** Matches the result of a step with that of its image, and throws on a contradiction. */
  private match(
    s: number,
    step: Step,
    changes: readonly LocalTransition[] | null,
    image: Step,
    others: readonly LocalTransition[] | null,
  ): void {
    const swap = this.swaps[s] as Swap;
    const differ = (how: string): never => this.reject(swap, step, image, how);
    if ((changes === null) !== (others === null)) differ('only one of these steps is possible');
    if (changes?.map(serializeFaces).join() !== others?.map(serializeFaces).join())
      differ('they make different tosses');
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
        differ('they decide different numbers of values');
      }
      if (!this.pairLocals(s, step.node, next, other.next)) {
        differ(
          `the first leads to state ${formatState(this, step.node, next)}, and the second to ${formatState(this, image.node, other.next)}, ` +
            'which do not match under the swap',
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
        `the first sends ${formatSend(this, pending)}, and the second ${at >= 0 ? `sends ${formatSend(this, left[at] as number)}` : 'sends no matching message'}`,
      );
    }
    const [more] = left;
    if (more !== undefined)
      differ(`the second sends ${formatSend(this, more)}, and the first sends no matching message`);
  }

  private decisionsOf(node: number, local: number): number {
    return ((this.locals[node] as Local[])[local] as Local).decisions.length;
  }

  private timerOf(swap: Swap, timer: number): number {
    const { node, event } = this.pendingEvents[timer] as PendingEvent;
    return this.pending({ node: applySwap(swap, node), event });
  }

  /** Returns false if either already has a different image. */
  private pairLocals(s: number, node: number, local: number, image: number): boolean {
    const images = this.localImages[s] as number[][];
    const there = applySwap(this.swaps[s] as Swap, node);
    if (local !== image && this.keys.members.includes(node)) this.hasAnonymousLocals = false;
    return pair(images[node] as number[], images[there] as number[], local, image);
  }

  private pairPending(s: number, pending: number, image: number): boolean {
    const images = this.pendingImages[s] as number[];
    return pair(images, images, pending, image);
  }

  private reject({ a, b }: Swap, step: Step, image: Step, how: string): never {
    throw new ArgumentError(
      `The system's \`symmetry\` declares nodes ${a} and ${b} interchangeable, but they are not. Swapping them turns the step ` +
        `"${formatStep(this, step)}" into "${formatStep(this, image)}", but ${how}. ` +
        'Make the handlers treat these nodes alike, or correct `symmetry`.',
    );
  }
}

const serializeStep = ({ node, local, event }: Step): string => `${node} ${local} ${event}`;
const serializeFaces = ({ faces }: LocalTransition): string => `[${faces.join()}]`;

/** Makes two numbers images of each other. Returns false if either already has a different image. */
function pair(here: number[], there: number[], one: number, image: number): boolean {
  if ((here[one] ?? image) !== image || (there[image] ?? one) !== one) return false;
  here[one] = image;
  there[image] = one;
  return true;
}
