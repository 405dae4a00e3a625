/*
 * With `reduce.symmetry`, `explore` runs the handlers through a `SymmetricBehaviour`. It also infers the image of each
 * local state and pending event under each swap of interchangeable nodes (`swap-nodes.ts` defines these terms), which
 * `canonical-form.ts` needs to rename a state. This file also checks that the faults and the properties treat those
 * nodes alike.
 *
 * Nothing declares which numbers in a state or message are node ids, but the handlers reveal it because they are pure.
 * If a step of node n leads from l to l′, then the image of that step leads from the image of l to the image of l′, and
 * sends the images of its messages, matched by receiver and order. All images therefore follow from the initial local
 * states. A contradiction means that the nodes are not interchangeable.
 *
 * For example, if a vote from node 1 takes a leader from its initial state to `{ voters: [1] }`, and the same vote from
 * node 2 takes it to `{ voters: [2] }`, then swapping nodes 1 and 2 turns one of these states into the other.
 */
import type { Local } from '../../../model/step/local-step.js';
import type { System } from '../../../model/system.js';
import { canonicalJson } from '../../../model/values/value.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import { describePredicate, type Predicate, type Property } from '../../properties/properties.js';
import { type FaultRules, isReserved } from '../../state-space/fault-rules.js';
import type { Activity } from '../../state-space/handler-activity.js';
import {
  Behaviour,
  CRASH,
  evaluateOnLocals,
  type LocalTransition,
  type PendingEvent,
  RECOVER,
  START,
} from '../../state-space/local-transitions.js';
import { listByzantineMessages } from '../../state-space/successors.js';
import { SortKeys } from './sort-keys.js';
import { applySwap, type Images, type Swap } from './swap-nodes.js';

/**
 * Creates the behaviour for a search with symmetry reduction.
 *
 * @throws ArgumentError if the system declares no symmetry, or the network, faults or properties rule it out
 */
export function createSymmetricBehaviour(
  system: System,
  rules: FaultRules,
  properties: readonly Property[],
  activity?: Activity,
): SymmetricBehaviour {
  const { crash, crashing, byzantine } = rules;
  if (system.symmetry.length === 0) {
    throw new ArgumentError(
      `The system '${system.name}' declares no interchangeable nodes. List them, as in ` +
        'system({ …, symmetry: [[1, 2, 3]] }), or remove `reduce.symmetry`.',
    );
  }
  if (system.network.fifo) {
    throw new ArgumentError(
      'explore does not support `reduce.symmetry` with FIFO channels. Remove it, or set `network.fifo` to false.',
    );
  }
  const liveness = properties.find(({ kind }) => kind === 'eventually');
  if (liveness) {
    throw new ArgumentError(
      `The property '${liveness.name}' uses eventually(), which cannot be checked with \`reduce.symmetry\`. Remove the reduction, or check this property in a separate search.`,
    );
  }
  const behaviour = new SymmetricBehaviour(system, activity);
  for (const { a, b } of behaviour.swaps) {
    const reject = (why: string): never => {
      throw new ArgumentError(
        `The system's \`symmetry\` declares nodes ${a} and ${b} interchangeable, but ${why}. Change \`faults\` or \`symmetry\`.`,
      );
    };
    for (const node of [a, b]) if (byzantine.has(node)) reject(`node ${node} is Byzantine`);
    if (crash > 0 && crashing.includes(a) !== crashing.includes(b)) {
      reject(`only node ${crashing.includes(a) ? a : b} may crash`);
    }
    if (isReserved(rules, a) !== isReserved(rules, b)) reject("only one of them is in the system's `faulty`");
  }
  // A Byzantine node may send the same messages to all nodes.
  behaviour.pairMessages(listByzantineMessages(behaviour, rules), ({ node, event }, swap) => ({
    node: applySwap(swap, node),
    event,
  }));
  return behaviour;
}

/**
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

/**
 * Returns a function that evaluates a predicate on a state and all its renamings. The state represents those too, so
 * the function throws an ArgumentError if the results differ.
 */
export function createInvariantEvaluator(
  behaviour: SymmetricBehaviour,
): (property: Predicate, locals: readonly number[]) => boolean {
  const { swaps, localImages } = behaviour;
  const known = new Map<Predicate, Map<string, boolean>>();
  return (property, locals) => {
    const results = known.get(property) ?? new Map<string, boolean>();
    known.set(property, results);
    const before = results.get(locals.join());
    if (before !== undefined) return before;
    const result = evaluateOnLocals(property, behaviour, locals);
    const open = [locals];
    results.set(locals.join(), result);
    for (const at of open) {
      for (const [s, swap] of swaps.entries()) {
        const images = localImages[s] as number[][];
        const next = at.map((_, node) => {
          const from = applySwap(swap, node);
          return images[from]?.[at[from] as number] as number;
        });
        const key = next.join();
        if (results.has(key)) continue;
        if (evaluateOnLocals(property, behaviour, next) !== result) {
          throw new ArgumentError(
            `${describePredicate(property)} distinguishes nodes ${swap.a} and ${swap.b}: swapping them changes its result. ` +
              'Make it treat all interchangeable nodes alike, or remove `reduce.symmetry`.',
          );
        }
        results.set(key, result);
        open.push(next);
      }
    }
    return result;
  };
}

/** An event at a node in a local state. */
export interface Step {
  readonly node: number;
  readonly local: number;
  readonly event: number;
}

const NODE_EVENT_VERBS: { readonly [event: number]: string } = {
  [START]: 'starts',
  [CRASH]: 'crashes',
  [RECOVER]: 'recovers',
};

/** Describes a step for an error message. */
function formatStep(behaviour: Behaviour, { node, local, event }: Step): string {
  const state = formatState(behaviour, node, local);
  const what = behaviour.pendingEvents[event]?.event;
  if (what === undefined) return `node ${node} in state ${state} ${NODE_EVENT_VERBS[event]}`;
  return what.event === 'timer'
    ? `timer ${what.name} of node ${node} in state ${state} fires`
    : `node ${node} in state ${state} receives ${abbreviate(what.message)} from node ${what.from}`;
}

function formatState({ locals }: Behaviour, node: number, local: number): string {
  return abbreviate(locals[node]?.[local]?.state);
}

function formatSend({ pendingEvents }: Behaviour, pending: number): string {
  const { node, event } = pendingEvents[pending] as PendingEvent;
  return `${abbreviate((event as { message?: unknown }).message)} to node ${node}`;
}

const MAX_LENGTH = 100;

function abbreviate(value: unknown): string {
  const text = canonicalJson(value ?? null, 'it');
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
}
