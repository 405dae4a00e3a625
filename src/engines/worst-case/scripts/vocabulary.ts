/* What traitors can say: the messages of recorded runs, by round and link. So the search needs to know nothing about their meaning. */
import { addTime } from '../../../model/time.js';
import type { Value } from '../../../model/values/value.js';
import { distinct, groupBy } from '../../../util/algorithms/collections.js';
import type { Lie } from '../../simulate/simulation.js';
import type { Speech } from './cached-trials.js';

/** The messages, perhaps none, that one traitor sends to one node in one round. Equal words are the same object. */
export interface Word {
  readonly id: number;
  readonly lies: readonly Omit<Lie, 'from' | 'to'>[];
  /** Whether it is one message from the start of its round, like that of a loyal node in lockstep. */
  readonly isPlain: boolean;
}

/** Later rounds of a long protocol count as the last of these. */
const MAX_ROUNDS = 48;

/** A round with at most this many words offers each of them on every link. */
const FEW_WORDS = 6;

/** Keeps a time that is exactly one delay later from falling into the round before. */
const ROUNDING = 1e-9;

export class Vocabulary {
  /** The times at which the rounds start. A round starts when a loyal node sends, and lasts at least one `delay`. */
  readonly starts: number[] = [0];
  /** Whether the loyal nodes have sent only at those times. */
  readonly isRegular: boolean;
  readonly silence: Word;
  readonly delay: number;
  /** By round, the words of the adversary's plans. They may be late, repeated or invented. */
  readonly planned: Word[][];
  hasSignatures = false;
  private readonly nodes: number;
  private readonly listSigners: (message: Value) => number[];
  private readonly words = new Map<string, Word>();
  /** By word and lie, the nodes whose signatures it bears. */
  private readonly signers: number[][][] = [];
  /** By round, what the loyal nodes have said, in the order of the runs. */
  private readonly said: { readonly from: number; readonly to: number; readonly word: Word }[][];
  private readonly offers: (readonly Word[])[] = [];

  /** @param runs the messages of runs without lies. Those in which all inputs are equal come first, in the order of the values. */
  constructor(
    runs: readonly (readonly Speech[])[],
    { nodes, delay }: { readonly nodes: number; readonly delay: number },
    listSigners: (message: Value) => number[],
  ) {
    this.nodes = nodes;
    this.delay = delay;
    this.listSigners = listSigners;
    const { starts } = this;
    const times = distinct(runs.flatMap((speeches) => speeches.map(({ sent }) => sent)));
    for (const time of times.sort((a, b) => a - b))
      if (time + ROUNDING >= (starts.at(-1) as number) + delay && starts.length < MAX_ROUNDS)
        starts.push(time);
    this.isRegular = times.every((time) => starts.includes(time));
    this.silence = this.intern([]);
    this.planned = starts.map(() => []);
    this.said = starts.map(() => []);
    // A loyal node's words arrive early enough for any round, and ahead of the true ones.
    const imitate = ({ message, sent }: Speech) => ({ message, sent, time: addTime(sent, delay / 2) });
    const findStart = (sent: number): number => starts.findLastIndex((start) => start <= sent);
    const locate = ({ sent, from, to }: Speech): number => (findStart(sent) * nodes + from) * nodes + to;
    for (const own of runs.flatMap((speeches) => [...groupBy(speeches, locate).values()])) {
      const { sent, from, to } = own[0] as Speech;
      this.said[findStart(sent)]?.push({ from, to, word: this.intern(own.map(imitate)) });
    }
  }

  /** Returns the round, from 0, in which something arrives. A lie at the end of a round precedes the timers there. */
  findRound(time: number): number {
    return Math.max(
      0,
      this.starts.findLastIndex((start) => start < time),
    );
  }

  /**
   * Lists what a traitor may tell a node: what it said as a loyal node, or else what another did, as if it were the leader. The first
   * words argue for the possible inputs, in their order.
   */
  listWords(round: number, from: number, to: number): readonly Word[] {
    const at = (round * this.nodes + from) * this.nodes + to;
    if (this.offers[at] === undefined) {
      const said = this.said[round] ?? [];
      const [sent, heard] = [said.filter((one) => one.from === from), said.filter((one) => one.to === to)];
      const closest = [sent.filter((one) => one.to === to), sent, heard].find(({ length }) => length > 0);
      const all = distinct(said.map(({ word }) => word));
      const others = closest === undefined || all.length <= FEW_WORDS ? all : [];
      this.offers[at] = distinct([...(closest ?? []).map(({ word }) => word), ...others]);
    }
    return this.offers[at];
  }

  /** Returns the words of a round if it is a *vote*: this many links carry one of a few plain words. Otherwise null. */
  listVotes(round: number, links: number): Word[] | null {
    const said = this.said[round] ?? [];
    const words = distinct(said.map(({ word }) => word));
    const isFull = new Set(said.map(({ from, to }) => from * this.nodes + to)).size >= links;
    return isFull && words.length <= FEW_WORDS && words.every(({ isPlain }) => isPlain) ? words : null;
  }

  /** Leaves out the lies that bear a loyal node's signature. */
  removeForgeries(word: Word, traitors: readonly number[]): Word {
    const signers = this.signers[word.id] as number[][];
    const canSign = (nodes: readonly number[] = []): boolean =>
      nodes.every((node) => traitors.includes(node));
    return signers.every(canSign) ? word : this.intern(word.lies.filter((_, i) => canSign(signers[i])));
  }

  intern(lies: Word['lies']): Word {
    const key = JSON.stringify(lies.map(({ message, sent, time }) => [message, sent, time]));
    let word = this.words.get(key);
    if (word === undefined) {
      const isPunctual = ({ sent, time }: Word['lies'][number]): boolean =>
        this.starts.includes(sent) && time === addTime(sent, this.delay / 2);
      word = { id: this.words.size, lies, isPlain: lies.length === 1 && lies.every(isPunctual) };
      this.words.set(key, word);
      const signers = lies.map(({ message }) => this.listSigners(message));
      this.signers.push(signers);
      this.hasSignatures ||= signers.some(({ length }) => length > 0);
    }
    return word;
  }
}
