/*
 * The messages from which scripts are built: everything that a node has sent in some recorded loyal run, or a traitor under some plan
 * of the adversary. The *phrase book* indexes them by recording, round, sender and receiver.
 */
import { addTime, roundTime } from '../../../../model/time.js';
import type { Value } from '../../../../model/values/value.js';
import { distinct, groupBy } from '../../../../util/collections.js';
import type { Script } from '../../measure/scenario.js';

/** One message of a recorded run. */
export interface Speech {
  readonly from: number;
  readonly to: number;
  readonly message: Value;
  /** When it was sent, in ms. */
  readonly sent: number;
}

/** The messages of one run, or the lies of its traitors. */
export interface Recording {
  readonly speeches: readonly Speech[];
  /** Empty for a loyal run. */
  readonly traitors: readonly number[];
}

/** The messages, perhaps none, that one traitor sends to one node in one round. Equal phrases are the same object. */
export interface Phrase {
  readonly id: number;
  readonly lies: Script['lies'];
  /** For each lie, the nodes whose signatures it bears. */
  readonly signers: readonly (readonly number[])[];
}

/** Later rounds of a long protocol count as the last of these. */
const MAX_ROUNDS = 48;

/** Keeps a time that is a whole number of delays from falling into the slot before. */
const ROUNDING = 1e-9;

export class PhraseBook {
  readonly rounds: number;
  private readonly recordings: readonly Recording[];
  private readonly delay: number;
  private readonly listSigners: (message: Value) => number[];
  /** The speeches of each recording, by round. */
  private readonly speeches: readonly Map<number, Speech[]>[];
  /** By recording and round, and then by traitor, seat and receiver. A search looks up every phrase of every script. */
  private readonly found: (Phrase | undefined)[][][][][] = [];
  private readonly byText = new Map<string, Phrase>();

  /** @param delay a message's typical delay. A round is a stretch of that length in which some loyal node sends. */
  constructor(recordings: readonly Recording[], delay: number, listSigners: (message: Value) => number[]) {
    this.recordings = recordings;
    this.delay = delay;
    this.listSigners = listSigners;
    const toSlot = ({ sent }: Speech): number => Math.floor(sent / delay + ROUNDING);
    const loyal = recordings.filter(({ traitors }) => traitors.length === 0);
    const slots = distinct([0, ...loyal.flatMap(({ speeches }) => speeches.map(toSlot))])
      .sort((a, b) => a - b)
      .slice(0, MAX_ROUNDS);
    this.rounds = slots.length;
    this.speeches = recordings.map(({ speeches }) =>
      groupBy(speeches, (speech) => slots.findLastIndex((slot) => slot <= toSlot(speech))),
    );
  }

  /**
   * Returns what a traitor tells a node in a round if it follows a recording. Lies with a loyal node's signature are left out.
   *
   * @param seat the traitor's place among the traitors, which says whom of a plan's traitors it imitates
   */
  find(recording: number, round: number, traitors: readonly number[], seat: number, to: number): Phrase {
    const from = traitors[seat] as number;
    const known = getRow(getRow(getRow(getRow(this.found, recording), round), from), seat);
    known[to] ??= this.quote(recording, round, from, seat, to);
    const phrase = known[to];
    const canSign = (signers: readonly number[] = []): boolean =>
      signers.every((node) => traitors.includes(node));
    if (phrase.signers.every(canSign)) return phrase;
    return this.intern(phrase.lies.filter((_, i) => canSign(phrase.signers[i])));
  }

  private quote(recording: number, round: number, from: number, seat: number, to: number): Phrase {
    const { traitors } = this.recordings[recording] as Recording;
    const all = this.speeches[recording]?.get(round) ?? [];
    const isPlan = traitors.length > 0;
    const speeches = isPlan
      ? all.filter((one) => one.from === traitors[seat % traitors.length] && one.to === to)
      : imitateLoyalNode(all, from, to);
    // A loyal node's words arrive early enough for any round, and ahead of the true ones.
    const lies = speeches.map(({ message, sent }) => ({
      from,
      to,
      message,
      // A plan's lie takes no time. Sent at the start of its round, it looks like the others in a diagram.
      sent: isPlan ? Math.min(sent, roundTime(Math.floor(sent / this.delay + ROUNDING) * this.delay)) : sent,
      time: isPlan ? sent : addTime(sent, this.delay / 2),
      round: round + 1,
    }));
    return this.intern(lies);
  }

  private intern(lies: Script['lies']): Phrase {
    const text = JSON.stringify(lies);
    const phrase = this.byText.get(text) ?? {
      id: this.byText.size,
      lies,
      signers: lies.map(({ message }) => this.listSigners(message)),
    };
    this.byText.set(text, phrase);
    return phrase;
  }
}

function getRow<Item>(rows: Item[][], index: number): Item[] {
  rows[index] ??= [];
  return rows[index];
}

/** A traitor says what it said as a loyal node. Where it said nothing, it speaks as another node did, as if it were the leader. */
function imitateLoyalNode(speeches: readonly Speech[], from: number, to: number): Speech[] {
  const model =
    speeches.find((one) => one.from === from && one.to === to) ??
    speeches.find((one) => one.from === from) ??
    speeches.find((one) => one.to === to) ??
    speeches[0];
  return speeches.filter((one) => one.from === model?.from && one.to === model.to);
}
