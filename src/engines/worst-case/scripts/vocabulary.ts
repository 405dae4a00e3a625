/*
 * Lists what traitors can say. The search knows nothing about the meaning of a protocol's messages, so its traitors repeat what loyal
 * nodes have said in recorded runs. This file divides those runs into rounds, and their messages into *words*: a word is all that one
 * node sends to one other node in one round. A *link* is such a pair of a sender and a receiver.
 *
 * For example, let four nodes each broadcast `{ type: 'Vote', bit: input }` at time 0, and let a message take 1 ms. A run in which all
 * inputs are 0 and a run in which all are 1 then give one round, which starts at time 0. `listWords(0, 3, 0)` says what node 3 can tell
 * node 0 in it: a vote for 0 or a vote for 1, each arriving at 0.5 ms. The word `silence` is always available too.
 */
import { addTime } from '../../../model/time.js';
import type { Value } from '../../../model/values/value.js';
import { distinct, groupBy } from '../../../util/algorithms/collections.js';
import type { Lie } from '../../simulate/simulation.js';
import type { SentMessage } from './cached-trials.js';

/** A traitor's message with its times of sending and arrival. It names no link, so that a word can be used on any. */
type TimedMessage = Omit<Lie, 'from' | 'to'>;

/** The messages, perhaps none, that one traitor sends to one node in one round. Equal words are the same object. */
export interface Word {
  /** Counts from 0, which is silence. */
  readonly id: number;
  readonly lies: readonly TimedMessage[];
  /** Whether it is exactly one message, sent at the start of a round and on time. Other words are empty, longer, early or late. */
  readonly isPlain: boolean;
}

/** A word that a loyal node has said on some link. */
interface RecordedWord {
  readonly from: number;
  readonly to: number;
  readonly word: Word;
}

/** Later rounds of a long protocol count as the last of these. */
const MAX_ROUNDS = 48;

/** A round with at most this many different words offers each of them on every link. */
const FEW_WORDS = 6;

/** Keeps a time that is exactly one delay later from falling into the round before. */
export const ROUNDING = 1e-9;

/** A round starts when a loyal node sends, unless the previous round is less than one `delay` old. */
function findRoundStarts(sendingTimes: readonly number[], delay: number): number[] {
  const starts = [0];
  for (const time of sendingTimes.toSorted((a, b) => a - b))
    if (time + ROUNDING >= (starts.at(-1) as number) + delay && starts.length < MAX_ROUNDS) starts.push(time);
  return starts;
}

export class Vocabulary {
  /** By round, counted from 0, the time at which it starts, in ms. */
  readonly roundStarts: readonly number[];
  /** Whether the loyal nodes have sent only at those times. */
  readonly isRegular: boolean;
  /** The longest delay of a loyal node's message, in ms. */
  readonly delay: number;
  /** The word without messages. */
  readonly silence: Word;
  /**
   * By round, further words that traitors have said while they followed a *plan*, which is a strategy of the adversary of `fuzz`. They
   * may be late, repeated or invented.
   */
  readonly planWords: Word[][];
  /** Whether any word bears a signature. */
  hasSignatures = false;
  private readonly nodes: number;
  private readonly listSigners: (message: Value) => number[];
  /** All words, by their JSON. */
  private readonly words = new Map<string, Word>();
  /** `signers[word.id][i]` lists the nodes whose signatures the word's message `i` bears. */
  private readonly signers: number[][][] = [];
  /** By round, what the loyal nodes have said, in the order of the runs. */
  private readonly recorded: RecordedWord[][];
  /** Caches `listWords`, by `indexLink`. */
  private readonly offers: (readonly Word[])[] = [];

  /** @param runs the messages of runs without lies. Those in which all inputs are equal come first, in the order of the values. */
  constructor(
    runs: readonly (readonly SentMessage[])[],
    { nodes, delay }: { readonly nodes: number; readonly delay: number },
    listSigners: (message: Value) => number[],
  ) {
    this.nodes = nodes;
    this.delay = delay;
    this.listSigners = listSigners;
    const sendingTimes = distinct(runs.flatMap((messages) => messages.map(({ sent }) => sent)));
    this.roundStarts = findRoundStarts(sendingTimes, delay);
    this.isRegular = sendingTimes.every((time) => this.roundStarts.includes(time));
    this.silence = this.intern([]);
    this.planWords = this.roundStarts.map(() => []);
    this.recorded = this.roundStarts.map(() => []);
    for (const messages of runs) this.addRun(messages);
  }

  get rounds(): number {
    return this.roundStarts.length;
  }

  /**
   * Returns the round in which a message arrives. One that arrives just as a round ends precedes the timers, so it belongs to that round.
   */
  findArrivalRound(time: number): number {
    return Math.max(
      0,
      this.roundStarts.findLastIndex((start) => start < time),
    );
  }

  /**
   * Lists what a traitor may tell a node in a round, apart from silence. Because of the order of the runs, word 0 usually argues for the
   * first possible input, word 1 for the second, and so on.
   */
  listWords(round: number, from: number, to: number): readonly Word[] {
    const index = this.indexLink(round, from, to);
    this.offers[index] ??= this.selectWords(this.recorded[round] ?? [], from, to);
    return this.offers[index];
  }

  /**
   * Returns the words of a round if it is a *vote*, in which everyone sends everyone one of a few plain words. Otherwise returns null.
   *
   * @param links the number of links that must have carried a word
   */
  listVotes(round: number, links: number): Word[] | null {
    const recorded = this.recorded[round] ?? [];
    const words = distinct(recorded.map(({ word }) => word));
    const usedLinks = new Set(recorded.map(({ from, to }) => this.indexLink(round, from, to))).size;
    const isVote = usedLinks >= links && words.length <= FEW_WORDS && words.every(({ isPlain }) => isPlain);
    return isVote ? words : null;
  }

  /** Adds a word to `planWords`, unless it is silence. One that is added more often is drawn more often. */
  addPlanWord(word: Word): void {
    const [first] = word.lies;
    if (first) this.planWords[this.findArrivalRound(first.time)]?.push(word);
  }

  /** Returns the word without those of its messages that bear a loyal node's signature. */
  removeForgeries(word: Word, traitors: readonly number[]): Word {
    const signers = this.signers[word.id] as number[][];
    const canSign = (nodes: readonly number[] = []): boolean =>
      nodes.every((node) => traitors.includes(node));
    return signers.every(canSign) ? word : this.intern(word.lies.filter((_, i) => canSign(signers[i])));
  }

  /** Returns the one word that has these messages, and creates it if it is new. */
  intern(lies: readonly TimedMessage[]): Word {
    const key = JSON.stringify(lies.map(({ message, sent, time }) => [message, sent, time]));
    const known = this.words.get(key);
    if (known !== undefined) return known;

    const isOnTime = ({ sent, time }: TimedMessage): boolean =>
      this.roundStarts.includes(sent) && time === this.findArrival(sent);
    const word = { id: this.words.size, lies, isPlain: lies.length === 1 && lies.every(isOnTime) };
    this.words.set(key, word);
    const signers = lies.map(({ message }) => this.listSigners(message));
    this.signers.push(signers);
    this.hasSignatures ||= signers.some(({ length }) => length > 0);
    return word;
  }

  /** Makes a word of the messages on each link in each round. */
  private addRun(messages: readonly SentMessage[]): void {
    const findRound = (sent: number): number => this.roundStarts.findLastIndex((start) => start <= sent);
    const groups = groupBy(messages, ({ sent, from, to }) => this.indexLink(findRound(sent), from, to));
    for (const group of groups.values()) {
      const { sent, from, to } = group[0] as SentMessage;
      const lies = group.map(({ message, sent }) => ({ message, sent, time: this.findArrival(sent) }));
      this.recorded[findRound(sent)]?.push({ from, to, word: this.intern(lies) });
    }
  }

  /** A traitor's copy of a message takes half a delay. So it is early enough for any round, and ahead of the loyal messages. */
  private findArrival(sent: number): number {
    return addTime(sent, this.delay / 2);
  }

  /**
   * Prefers what the traitor has said on this very link as a loyal node. Failing that, it takes what the traitor has told others, and then
   * what others have told the receiver, so that a traitor can pose as the leader. The round's other words follow if they are few.
   */
  private selectWords(recorded: readonly RecordedWord[], from: number, to: number): Word[] {
    const bySender = recorded.filter((one) => one.from === from);
    const onLink = bySender.filter((one) => one.to === to);
    const toReceiver = recorded.filter((one) => one.to === to);
    const closest = [onLink, bySender, toReceiver].find(({ length }) => length > 0);
    const all = distinct(recorded.map(({ word }) => word));
    if (closest === undefined) return all;
    return distinct([...closest.map(({ word }) => word), ...(all.length <= FEW_WORDS ? all : [])]);
  }

  /** Gives each link in each round a number of its own. */
  private indexLink(round: number, from: number, to: number): number {
    return (round * this.nodes + from) * this.nodes + to;
  }
}
