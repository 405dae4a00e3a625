/*
 * A fast model of a protocol whose nodes send at fixed times, for `stored-runs.ts`. It only chooses scripts, and rows are measured in a
 * `Simulation`. So an error of the model, such as a collision of hashes, can weaken an attack but cannot falsify a rate.
 *
 * A table leads from a node's state and the *key* of its inbox to its state in the next round. The key is the sum of one hash for each
 * message, so a lost or changed message is one subtraction. In an *anonymous* round, a test has found that a node counts its messages
 * and ignores who sent them. The hashes then leave the senders out, so that only the number of each vote matters.
 *
 * A list or dictionary in a state is *dead* in a round if another test has found that the node does not read it again, as with the
 * votes of an earlier round. States that differ only in dead fields share their entries.
 */
import { addTime } from '../../../model/time.js';
import { type Fields, isObject } from '../../../model/values/copy-data.js';
import type { Value } from '../../../model/values/value.js';
import { mix, PairTable } from '../../../util/algorithms/pair-table.js';
import type { Arena, Cast } from '../../fuzz/timed/arena.js';
import { getMessage } from '../../fuzz/timed/timed-run.js';
import { takesInput } from '../../question/input-values.js';
import type { Random } from '../../random/random.js';
import { isUserError } from '../../shrink/goals.js';
import type { AddressedEvent, CachedLocal } from '../../state-space/transition-cache.js';
import type { Vocabulary, Word } from './vocabulary.js';

/** The protocol does something that the model cannot express. */
export class OutOfStep extends Error {}

/** Ties in `time` are broken by `since`, the time at which the event was caused, and then by the node that caused it. */
export interface Timed {
  readonly event: AddressedEvent;
  readonly time: number;
  readonly since: number;
}

export interface NodeState {
  readonly local: CachedLocal;
  /** Its timers, and any messages that are still on their way. */
  readonly timers: readonly Timed[];
  /** The messages that it sends for the next round. */
  readonly outbox: readonly Timed[];
}

export interface LockstepOptions {
  readonly until: number;
  /** Whether to tell the traitors apart if the model `recallsSenders`. Only *odd lies*, which no loyal node says in their round, need it. */
  readonly hasOddLies: boolean;
  /** Whether a property may read the states, so that no field is dead. */
  readonly showsStates: boolean;
}

/** One round of a node in a test. */
interface Step {
  readonly node: number;
  readonly before: NodeState;
  readonly inbox: readonly Timed[];
  readonly after: NodeState;
}

/** Divided by the number of nodes, it is the number of tests. */
const ANONYMITY_TESTS = 600;

/** The tests of each node for dead fields. */
const FIELD_TESTS = 4;

/** Reaches a field such as `votes[phase]`. */
const FIELD_DEPTH = 2;

/** A node that takes more steps in one round may never stop. */
const MAX_STEPS = 10_000;

const findCause = ({ event: { kind } }: Timed): number => (kind.from < 0 ? kind.node : kind.from);
const byTime = (a: Timed, b: Timed): number =>
  a.time - b.time || a.since - b.since || findCause(a) - findCause(b);

/** The keys that lead from a state to one of its fields. */
type Path = readonly string[];

/** Lists the fields that are a list or a dictionary in all states. A node that is down has no state. */
function listCollections(states: readonly Value[], depth: number): Path[] {
  const owners = states.filter(isObject) as Fields[];
  return Object.keys(depth > 0 ? (owners[0] ?? {}) : {}).flatMap((key) => {
    const parts = owners.map((owner) => owner[key] as Value);
    return parts.every(isObject)
      ? [[key], ...listCollections(parts, depth - 1).map((path) => [key, ...path])]
      : [];
  });
}

/** Returns a frozen copy that has null in the field, if it has that field at all. */
function clearField(state: Value, [key, ...rest]: Path): Value {
  if (key === undefined) return null;
  if (!isObject(state) || !Object.hasOwn(state, key)) return state;
  const part = clearField((state as Fields)[key] as Value, rest);
  return Object.freeze(
    Array.isArray(state) ? state.with(Number(key), part) : { ...state, [key]: part },
  ) as Value;
}

export class Lockstep {
  readonly arena: Arena;
  readonly rounds: number;
  readonly table = new PairTable();
  /** By the number of a state. State 0 stands for none. */
  readonly states: NodeState[] = [null as never];
  /** By the number of a state: the receiver and the hash of each message that it sends. Equal lists are the same object. */
  readonly posts: Int32Array[] = [new Int32Array(0)];
  /** By the number of a state, a hash of its decisions. */
  readonly decisions: number[] = [0];
  /** By round, its words if it is anonymous. */
  private readonly votes: (readonly Word[] | null)[];
  /** Whether a state lists the senders of an anonymous round after its end, so that an odd lie may replace an earlier vote. */
  recallsSenders = false;
  /** Whether traitors keep their names in anonymous rounds, which multiplies the states. */
  private readonly namesTraitors: boolean;
  /** By round, the fields that are dead at its start. */
  private readonly deadFields: readonly (readonly Path[])[];
  private readonly vocabulary: Vocabulary;
  private readonly until: number;
  private readonly numbers = new Map<unknown, number>();
  private readonly messageHashes = new WeakMap<object, number>();
  private readonly wordHashes: number[] = [0];
  /** By word and link. */
  private readonly told: Timed[][][] = [];
  private readonly stateNumbers = new PairTable();
  private readonly knownPosts = new Map([[0, this.posts[0] as Int32Array]]);

  /** @throws OutOfStep here or in any method that takes steps */
  constructor(
    arena: Arena,
    vocabulary: Vocabulary,
    { until, hasOddLies, showsStates }: LockstepOptions,
    random: Random,
  ) {
    this.arena = arena;
    this.vocabulary = vocabulary;
    this.until = until;
    this.rounds = vocabulary.starts.length;
    const nodes = arena.nodes.length;
    const links = (nodes - (arena.model.down?.length ?? 0)) * (nodes - 1);
    this.votes = vocabulary.starts.map((_, round) => (nodes > 2 ? vocabulary.listVotes(round, links) : null));
    this.deadFields = showsStates ? [] : this.findDeadFields(random);
    for (let test = 0; test * nodes < ANONYMITY_TESTS && this.votes.some(Boolean); test++)
      this.testAnonymity(random);
    this.namesTraitors = this.recallsSenders && hasOddLies;
  }

  /** Returns the part of a key that a traitor's word makes. */
  hashWord({ id, isPlain, lies }: Word, round: number, from: number): number {
    this.wordHashes[id] ??= isPlain ? this.hashMessage(lies[0]?.message as Value) : mix(id, -1);
    const hash = this.wordHashes[id];
    const isNameless = this.votes[round] ? !this.namesTraitors && (isPlain || hash === 0) : hash === 0;
    return isNameless ? hash : mix(hash, ~from);
  }

  tell({ id, lies }: Word, from: number, to: number): Timed[] {
    const { cache, nodes } = this.arena;
    this.told[id] ??= [];
    const [byLink, link] = [this.told[id], from * nodes.length + to];
    byLink[link] ??= lies.map(({ message, time }) => ({
      event: cache.events.message(from, to, message),
      time,
      since: -1,
    }));
    return byLink[link];
  }

  /** Returns the numbers of the nodes' states after their starts. */
  begin(cast: Cast): number[] {
    const { table } = this;
    return this.arena
      .listVariants(cast)
      .map(
        (variant, node) =>
          table.get(~node, variant) ||
          table.add(~node, variant, this.intern(this.start(node, variant), node, 0)),
      );
  }

  /**
   * Adds an entry to the table.
   *
   * @param heard the messages of loyal nodes
   * @param words one for each of the `traitors`
   */
  learn(
    { state, key, round, to }: { state: number; key: number; round: number; to: number },
    heard: Timed[],
    traitors: readonly number[],
    words: readonly Word[],
  ): number {
    const lies = words.flatMap((word, seat) => this.tell(word, traitors[seat] as number, to));
    const isNamed = this.namesTraitors || words.some((word) => !word.isPlain && word.lies.length > 0);
    const inbox = isNamed
      ? [...lies, ...this.sortVotes(heard, round, to, traitors)]
      : this.sortVotes([...lies, ...heard], round, to, []);
    const after = this.advance(this.states[state] as NodeState, inbox, round);
    return this.table.add(state, key, this.intern(after, to, round + 1));
  }

  /** Returns the same number for the same thing. */
  identify(thing: unknown): number {
    return this.numbers.get(thing) ?? this.numbers.set(thing, this.numbers.size + 1).size;
  }

  /** In an anonymous round, the words go to the senders in a fixed order, so that inboxes share most of their cached steps. */
  private sortVotes(inbox: Timed[], round: number, to: number, excluded: readonly number[]): Timed[] {
    const votes = this.votes[round];
    if (!votes || new Set(inbox.map(findCause)).size < inbox.length) return inbox;
    const hashes = inbox.map(({ event }) => this.hashMessage(getMessage(event)));
    const words = votes.flatMap((word) =>
      hashes.filter((hash) => hash === this.hashMessage(word.lies[0]?.message as Value)).map(() => word),
    );
    const senders = this.arena.nodes.filter((node) => node !== to && !excluded.includes(node));
    return words.length < inbox.length
      ? inbox
      : words.flatMap((word, i) => this.tell(word, senders[i] as number, to));
  }

  private hashMessage(message: Value): number {
    const hash = this.messageHashes.get(message as object) ?? mix(this.identify(JSON.stringify(message)), 1);
    this.messageHashes.set(message as object, hash);
    return hash;
  }

  private start(node: number, variant: number): NodeState {
    const { cache, model } = this.arena;
    const local = cache.beginNode(node, variant);
    const first = model.down?.includes(node)
      ? (['crash'] as const)
      : local.started
        ? []
        : (['start'] as const);
    const inbox = first.map((name) => ({ event: cache.events.control(node, name), time: 0, since: -1 }));
    return this.advance({ local, timers: [], outbox: [] }, inbox, -1);
  }

  private advance({ local, timers }: NodeState, inbox: readonly Timed[], round: number): NodeState {
    const end = this.vocabulary.starts[round + 1] ?? this.until;
    let queue = [...inbox, ...timers].sort(byTime);
    const outbox: Timed[] = [];
    for (let steps = 0; queue.length > 0 && (queue[0] as Timed).time <= end; steps++) {
      const { event, time: now } = queue.shift() as Timed;
      const { after, effects, targets } = this.arena.cache.step(local, event);
      local = after;
      for (let i = 0; i < effects.length; i++) {
        const [effect, target] = [effects[i] as (typeof effects)[number], targets[i] as AddressedEvent];
        if (effect.action === 'toss' || steps > MAX_STEPS) throw new OutOfStep();
        if (effect.action === 'send') {
          const time = addTime(now, this.vocabulary.delay);
          if (time <= end) throw new OutOfStep();
          outbox.push({ event: target, time, since: now });
          continue;
        }
        queue = queue.filter((one) => one.event !== target);
        if (effect.action === 'cancelTimer') continue;
        if (typeof effect.delay !== 'number') throw new OutOfStep();
        queue = [...queue, { event: target, time: addTime(now, effect.delay), since: now }].sort(byTime);
      }
    }
    return { local, timers: queue, outbox };
  }

  private hashEvents(list: readonly Timed[], seed: number): number {
    let hash = seed;
    for (const { event, time } of list) hash = mix(mix(hash, this.identify(event)), this.identify(time));
    return hash;
  }

  /** Returns the same number for local states that differ only in dead fields. */
  private identifyLocal(local: CachedLocal, node: number, round: number): number {
    const dead = this.deadFields[round];
    return dead?.length ? this.clearFields(local, node, dead).id : local.id;
  }

  /** Returns the local state that has null in these fields. */
  private clearFields(local: CachedLocal, node: number, fields: readonly Path[]): CachedLocal {
    return this.arena.cache.replaceState(local, node, fields.reduce(clearField, local.state));
  }

  private intern(state: NodeState, node: number, round: number): number {
    const { local, timers, outbox } = state;
    const sent = outbox.length === 0 ? 0 : this.hashEvents(outbox, round);
    const key = this.hashEvents(timers, mix(sent, round));
    const id = this.identifyLocal(local, node, round);
    const known = this.stateNumbers.get(id, key);
    if (known > 0) return known;
    let post = this.knownPosts.get(sent);
    if (post === undefined) {
      const receivers = outbox.map(({ event }) => event.kind.node);
      post = Int32Array.from(
        outbox.flatMap(({ event, time }, i) => {
          const { kind } = event;
          const hash = this.hashMessage(getMessage(event));
          const isPlain =
            this.votes[round] && receivers.indexOf(kind.node) === receivers.lastIndexOf(kind.node);
          return [kind.node, isPlain ? hash : mix(mix(hash, kind.from), mix(i, this.identify(time)))];
        }),
      );
      this.knownPosts.set(sent, post);
    }
    this.posts.push(post);
    this.decisions.push(
      local.decisions.length === 0 ? 0 : mix(this.identify(JSON.stringify(local.decisions)), 3),
    );
    return this.stateNumbers.add(id, key, this.states.push(state) - 1);
  }

  /** Starts a node with a random input. */
  private startTest(node: number, random: Random): { others: number[]; first: NodeState } {
    const { nodes, values, problem } = this.arena;
    const hasInput = values.length > 0 && takesInput(problem.system, node);
    const first = this.start(node, hasInput ? this.arena.findVariant(node, random.pick(values)) : 0);
    return { others: nodes.filter((one) => one !== node), first };
  }

  /** Draws a word for each of the senders. Often most of them agree, as they do in a run. */
  private drawWords(round: number, senders: readonly number[], to: number, random: Random): Word[] {
    const { vocabulary } = this;
    const draw = (from: number): Word =>
      random.pick([vocabulary.silence, ...vocabulary.listWords(round, from, to)]);
    const [usual, share] = [draw(senders[0] as number), random.fraction() ** 2];
    return senders.map((from) => (random.chance(share) ? usual : draw(from)));
  }

  /** A state may list the senders, so this has only its plain fields, beside what the node has done. */
  private describe({ local, outbox, timers }: NodeState): string {
    return JSON.stringify([
      local.decisions,
      this.hashEvents([...outbox, ...timers], 0),
      Object.values(local.state ?? {}).filter((one) => typeof one !== 'object'),
    ]);
  }

  /**
   * Gives nodes random inboxes, and repeats each round with null in place of the fields that may be dead, one at a time. Nearly any use
   * of a collection then throws, even where its content would make no difference.
   */
  private findDeadFields(random: Random): Path[][] {
    const { nodes } = this.arena;
    const walks = Array.from({ length: FIELD_TESTS * nodes.length }, (_, test) => {
      const node = test % nodes.length;
      const { others, first } = this.startTest(node, random);
      let state = first;
      return this.vocabulary.starts.map((_, round) => {
        const words = this.drawWords(round, others, node, random);
        const inbox = others.flatMap((from, i) => this.tell(words[i] as Word, from, node));
        const before = state;
        state = this.advance(before, inbox, round);
        return { node, before, inbox, after: state };
      });
    });
    const dead: Path[][] = [];
    const lastStates = walks.map((walk) => (walk.at(-1) as Step).after.local.state);
    dead[this.rounds] = listCollections(lastStates, 1);
    // A field is dead if the next round overwrites it, or leaves it unread and it is dead there. So the last round comes first.
    for (let round = this.rounds - 1; round >= 0; round--) {
      const later = dead[round + 1] as Path[];
      const ignores = (field: Path, { node, before, inbox, after }: Step): boolean => {
        const identify = (state: NodeState): string =>
          `${this.clearFields(state.local, node, later).id} ${this.describe(state)}`;
        try {
          const local = this.clearFields(before.local, node, [field]);
          return identify(this.advance({ ...before, local }, inbox, round)) === identify(after);
        } catch (error) {
          if (isUserError(error)) return false;
          throw error;
        }
      };
      const steps = walks.map((walk) => walk[round] as Step);
      const states = steps.map(({ before }) => before.local.state);
      dead[round] = listCollections(states, FIELD_DEPTH).filter((field) =>
        steps.every((step) => ignores(field, step)),
      );
    }
    return dead;
  }

  /**
   * Gives one node random inboxes. In each anonymous round, *twins* get the same words from other senders, one of them as late as a loyal
   * node's. They must behave like the node from then on, and reach its state within two rounds.
   */
  private testAnonymity(random: Random): void {
    const { starts, delay } = this.vocabulary;
    const node = random.pick(this.arena.nodes);
    const { others, first } = this.startTest(node, random);
    let state = first;
    let twins: { round: number; state: NodeState }[] = [];
    for (const [round, since] of starts.entries()) {
      const words = this.drawWords(round, others, node, random);
      const hear = (shift: number): Timed[] =>
        others.flatMap((from, i) => this.tell(words[(i + shift) % words.length] as Word, from, node));
      const shift = 1 + random.below(others.length - 1);
      const late = hear(shift + 1).map(({ event }) => ({ event, time: addTime(since, delay), since }));
      twins = twins.map((twin) => ({ ...twin, state: this.advance(twin.state, hear(0), round) }));
      for (const inbox of this.votes[round] ? [hear(shift), late] : [])
        twins.push({ round, state: this.advance(state, inbox, round) });
      state = this.advance(state, hear(0), round);
      const isApart = ({ local }: NodeState): boolean =>
        this.identifyLocal(local, node, round + 1) !== this.identifyLocal(state.local, node, round + 1);
      for (const twin of twins) {
        const hasStayedApart = twin.round < round - 1 && isApart(twin.state);
        if (hasStayedApart || this.describe(twin.state) !== this.describe(state))
          this.votes[twin.round] = null;
      }
      twins = twins.filter((twin) => this.votes[twin.round] && isApart(twin.state));
      this.recallsSenders ||= twins.length > 0;
    }
  }
}
