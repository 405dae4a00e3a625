/*
 * A fast model of a protocol that runs in *lockstep*, which means that its nodes send only at fixed times, the starts of the rounds. In the
 * model, a whole round of a node is one look-up in a table, which `stored-runs.ts` fills as it meets new cases:
 *
 *   transitions: (id of the node's state, key of its inbox) → id of its state in the next round
 *
 * The *key* of an inbox is the sum of one 32-bit hash for each loyal node's message, and one for each traitor's *word*, which is all that
 * the traitor tells the node in that round. So losing or changing a message changes the key by one term, and nobody has to build the inbox.
 *
 * For example, let four nodes broadcast a bit, and decide 1 if they count three 1s, their own included. Node 0 has a 1, and hears a 1 from
 * node 1, a 0 from node 2, and a 1 from the traitor, node 3. Its key is h(1) + h(0) + h(1). The first time, the table lacks that entry, so
 * `addTransition` calls the handlers, which lead to a state with the decision 1. If node 1's message is lost, the key is h(0) + h(1), and
 * its entry leads to the decision 0.
 *
 * Those hashes leave out the senders, because the round is *anonymous*: the nodes only count the votes. So the inboxes 1, 0, 1 and 0, 1, 1
 * share an entry. In other rounds, a hash includes the sender. `state-reductions.ts` finds the anonymous rounds, and the *dead fields* of a
 * state, which the node never reads again. States that differ only in those share an id.
 *
 * The model only chooses attacks, and the reported rates are measured in a `Simulation`. So an error of the model, such as a collision of
 * hashes, can weaken an attack but cannot falsify a rate.
 *
 * A `PairTable` is a hash table from two integers to one, and `mix` hashes two integers into one.
 */
import type { Value } from '../../../model/values/value.js';
import { mix, PairTable } from '../../../util/algorithms/pair-table.js';
import type { Arena, Cast } from '../../fuzz/timed/arena.js';
import { getMessage } from '../../fuzz/timed/timed-run.js';
import type { Random } from '../../random/random.js';
import { findOrigin, type NodeState, RoundStepper, type ScheduledEvent } from './round-stepper.js';
import { StateReductions } from './state-reductions.js';
import type { Vocabulary, Word } from './vocabulary.js';

export interface LockstepOptions {
  /** The time at which a run ends, in ms. */
  readonly until: number;
  /** Whether the search will rely on *odd lies*: messages that no loyal node sends in their round, such as a late or a second vote. */
  readonly hasOddLies: boolean;
  /** Whether a property of the user's may read the states, so that no field is dead. */
  readonly showsStates: boolean;
}

/** What a node receives in one round. */
export interface Inbox {
  readonly round: number;
  readonly to: number;
  /** The messages of loyal nodes that were not lost. */
  readonly loyal: readonly ScheduledEvent[];
  readonly traitors: readonly number[];
  /** One for each of the `traitors`. */
  readonly words: readonly Word[];
}

/**
 * What a node's messages add to the keys of their receivers. It has two cells for each message, in the order of sending:
 * `[receiver, hash, receiver, hash, …]`.
 */
export type KeyTerms = Int32Array;

/** The id of no state, which a `PairTable` also returns for a missing entry. It sends nothing and has decided nothing. */
export const NO_STATE = 0;

/** The hash of a word without messages, and of an empty list of messages or decisions. */
const EMPTY = 0;

/** Arbitrary numbers that keep the hashes of different kinds of things apart. */
const SALT = { oddWord: -1, message: 1, input: 2, decisions: 3 };

/** The constructor, `listFirstStates` and `addTransition` call handlers. They throw `OutOfStep` if a node does not keep to the rounds. */
export class Lockstep {
  /** Has the system's nodes, and the cache through which their handlers are called. */
  readonly arena: Arena;
  readonly rounds: number;
  /** From a state's id and an inbox's key to the next state's id. An id stands for a state of one node at the start of one round. */
  readonly transitions = new PairTable();

  /** By id, the state itself. Of several that share the id, it is the first that was met. `NO_STATE` has only a placeholder. */
  readonly states: NodeState[] = [null as never];
  /** By id, the terms of the state's outbox. Equal outboxes share one array, so that `===` compares them. */
  readonly keyTerms: KeyTerms[] = [new Int32Array(0)];
  /** By id, a hash of the state's decisions. */
  readonly decisionHashes: number[] = [EMPTY];

  private readonly stepper: RoundStepper;
  private readonly reductions: StateReductions;
  /**
   * Whether the traitors' hashes include the sender even in anonymous rounds. That multiplies the states, but an odd lie that replaces the
   * traitor's earlier vote needs a state that has this vote under the right sender.
   */
  private readonly namesTraitors: boolean;

  /** From a node and its variant, which stands for its input, to the id of its first state. */
  private readonly firstStates = new PairTable();
  /** From the number of a local state, and a hash of the round, the outbox and the pending events, to the state's id. */
  private readonly stateIds = new PairTable();
  private readonly keyTermsByOutbox = new Map([[EMPTY, this.keyTerms[NO_STATE] as KeyTerms]]);
  private readonly messageHashes = new WeakMap<object, number>();
  /** By the id of a word, its hash without a sender. Word 0 is silence. */
  private readonly wordHashes: number[] = [EMPTY];

  constructor(
    arena: Arena,
    vocabulary: Vocabulary,
    { until, hasOddLies, showsStates }: LockstepOptions,
    random: Random,
  ) {
    this.arena = arena;
    this.rounds = vocabulary.rounds;
    this.stepper = new RoundStepper(arena, vocabulary, until);
    this.reductions = new StateReductions(this.stepper, showsStates, random);
    this.namesTraitors = this.recallsSenders && hasOddLies;
  }

  /** Whether a state still shows who has sent which vote after an anonymous round. Only then does `hasOddLies` change the model. */
  get recallsSenders(): boolean {
    return this.reductions.recallsSenders;
  }

  /** Returns the id of each node's state before round 0, given the traitors and the inputs. */
  listFirstStates(cast: Cast): number[] {
    return this.arena.listVariants(cast).map((variant, node) => {
      const known = this.firstStates.get(node, variant);
      if (known !== NO_STATE) return known;
      return this.firstStates.add(node, variant, this.intern(this.stepper.start(node, variant), node, 0));
    });
  }

  /** Computes an entry that `transitions` lacks, by calling the node's handlers. Returns the id of the next state. */
  addTransition(state: number, key: number, inbox: Inbox): number {
    const { round, to } = inbox;
    const next = this.stepper.advance(this.states[state] as NodeState, this.listMessages(inbox), round);
    return this.transitions.add(state, key, this.intern(next, to, round + 1));
  }

  /** Returns what a traitor's word adds to the key of its receiver. */
  hashWord({ id, isPlain, lies }: Word, round: number, from: number): number {
    // A plain word is one message on time, so in an anonymous round it counts like the same message from a loyal node.
    this.wordHashes[id] ??= isPlain ? this.hashMessage(lies[0]?.message as Value) : mix(id, SALT.oddWord);
    const hash = this.wordHashes[id];
    const isSilence = hash === EMPTY;
    const omitsSender = this.isAnonymous(round) ? !this.namesTraitors && (isPlain || isSilence) : isSilence;
    // The complement keeps a traitor's term apart from those of loyal senders.
    return omitsSender ? hash : mix(hash, ~from);
  }

  /** Hashes a node's input. */
  hashInput(input: Value | undefined): number {
    return mix(this.stepper.identify(input), SALT.input);
  }

  private isAnonymous(round: number): boolean {
    return this.reductions.getAnonymousVotes(round) !== null;
  }

  private hashMessage(message: Value): number {
    let hash = this.messageHashes.get(message as object);
    if (hash === undefined) {
      hash = mix(this.stepper.identify(JSON.stringify(message)), SALT.message);
      this.messageHashes.set(message as object, hash);
    }
    return hash;
  }

  /** Returns the messages to give to the handlers. Traitors whose hashes include the sender must also keep their names here. */
  private listMessages({ round, to, loyal, traitors, words }: Inbox): readonly ScheduledEvent[] {
    const lies = words.flatMap((word, i) => this.stepper.toMessages(word, traitors[i] as number, to));
    const hasOddWord = words.some((word) => !word.isPlain && word.lies.length > 0);
    return this.namesTraitors || hasOddWord
      ? [...lies, ...this.normalizeVotes(loyal, round, to, traitors)]
      : this.normalizeVotes([...lies, ...loyal], round, to, []);
  }

  /**
   * In an anonymous round, sorts the votes and gives them to the lowest senders: a 1 from node 1 and a 0 from node 3 become a 0 from
   * node 1 and a 1 from node 2. Different inboxes then begin alike, so most calls of the handlers are found in the arena's cache.
   *
   * @param reserved senders that must get no vote
   */
  private normalizeVotes(
    messages: readonly ScheduledEvent[],
    round: number,
    to: number,
    reserved: readonly number[],
  ): readonly ScheduledEvent[] {
    const possibleVotes = this.reductions.getAnonymousVotes(round);
    if (possibleVotes === null) return messages;
    const hasRepeatedSender = new Set(messages.map(findOrigin)).size < messages.length;
    if (hasRepeatedSender) return messages;

    const hashes = messages.map(({ event }) => this.hashMessage(getMessage(event)));
    const sorted = possibleVotes.flatMap((vote) =>
      hashes.filter((hash) => hash === this.hashMessage(vote.lies[0]?.message as Value)).map(() => vote),
    );
    const hasOtherMessage = sorted.length < messages.length;
    if (hasOtherMessage) return messages;

    const senders = this.arena.nodes.filter((node) => node !== to && !reserved.includes(node));
    return sorted.flatMap((vote, i) => this.stepper.toMessages(vote, senders[i] as number, to));
  }

  /** Returns the id of a node's state at the start of a round. A new state gets an entry in each of the three arrays by id. */
  private intern(state: NodeState, node: number, round: number): number {
    const { stepper } = this;
    const { local, pending, outbox } = state;
    const outboxHash = outbox.length === 0 ? EMPTY : stepper.hashEvents(outbox, round);
    const eventsHash = stepper.hashEvents(pending, mix(outboxHash, round));
    const localId = this.reductions.identifyLocal(local, node, round);
    const known = this.stateIds.get(localId, eventsHash);
    if (known !== NO_STATE) return known;

    const id = this.states.length;
    const terms = this.keyTermsByOutbox.get(outboxHash) ?? this.computeKeyTerms(outbox, round);
    this.keyTermsByOutbox.set(outboxHash, terms);
    const { decisions } = local;
    this.states.push(state);
    this.keyTerms.push(terms);
    this.decisionHashes.push(
      decisions.length === 0 ? EMPTY : mix(stepper.identify(JSON.stringify(decisions)), SALT.decisions),
    );
    return this.stateIds.add(localId, eventsHash, id);
  }

  private computeKeyTerms(outbox: readonly ScheduledEvent[], round: number): KeyTerms {
    const receivers = outbox.map(({ event }) => event.kind.node);
    const cells = outbox.flatMap(({ event, time }, position) => {
      const { from, node: to } = event.kind;
      const hash = this.hashMessage(getMessage(event));
      const isOnlyMessage = receivers.indexOf(to) === receivers.lastIndexOf(to);
      if (this.isAnonymous(round) && isOnlyMessage) return [to, hash];
      // A sum forgets the order of its terms, so the hash must include all that determines the order of arrival.
      return [to, mix(mix(hash, from), mix(position, this.stepper.identify(time)))];
    });
    return Int32Array.from(cells);
  }
}
