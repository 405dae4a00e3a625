import type { ChannelFault, Channels } from '../../state-space/fifo-channels.js';
import type { Field, Layout } from './bit-layout.js';
import type { Overflow } from './field-widths.js';
import type { WasmInstance } from './wasm-instance.js';

/** What stands for "there is no room" where 0 is an answer. */
const NONE = -1;

/**
 * What can happen to the contents of FIFO channels, in numbers for the loop. A turn is a function from a content to a number:
 * the place of the oldest message in its receiver's rows; the content without it; the content with new messages behind
 * it; or the address of a list of contents, one for each loss or duplication. The loop remembers what it was told.
 */
export class ChannelOperations {
  /** The address of each channel's description. */
  readonly at: number[] = [];
  private readonly turns: ((content: number) => number)[] = [];
  private readonly known = new Map<string, number>();
  private readonly channels: Channels;
  private readonly layout: Layout;
  private readonly placeOf: (pending: number) => number;
  private readonly space: (bytes: number) => number;
  private readonly machine: WasmInstance;
  private readonly refuse: (why: Overflow) => 0;

  /**
   * @param placeOf where the entry of a message stands in its receiver's rows
   * @param space sets aside some bytes; 0 where there are none
   */
  constructor(
    channels: Channels,
    layout: Layout,
    placeOf: (pending: number) => number,
    space: (bytes: number) => number,
    machine: WasmInstance,
    refuse: (why: Overflow) => 0,
  ) {
    this.channels = channels;
    this.layout = layout;
    this.placeOf = placeOf;
    this.space = space;
    this.machine = machine;
    this.refuse = refuse;
  }

  turn(what: number, content: number): number {
    return (this.turns[what] as (content: number) => number)(content >>> 0);
  }

  receiver(channel: number): number {
    return this.channels.receivers[channel] as number;
  }

  /** The turns that any channel has: its oldest message, the rest, losses and duplications. */
  ofChannel(channel: number): number[] {
    const { channels } = this;
    return [
      this.add((content) => this.placeOf(channels.head(channel, content))),
      this.add((content) => this.fitting(channel, channels.rest(channel, content))),
      this.add((content) => this.listOf(channel, channels.losses(channel, content))),
      this.add((content) => this.listOf(channel, channels.doubles(channel, content))),
    ];
  }

  /**
   * The address of what a step sends: pairs of a channel and the turn that it takes, and a 0. Undefined where there is no
   * room.
   */
  sending(sends: readonly number[]): number | undefined {
    const { channels } = this;
    const parcels = new Map<number, number[]>();
    for (const pending of sends) {
      const channel = channels.of(pending);
      parcels.set(channel, [...(parcels.get(channel) ?? []), pending]);
    }
    if ([...parcels.keys()].some((channel) => this.at[channel] === undefined)) {
      this.refuse({ more: true });
      return undefined;
    }
    const list = [...parcels].flatMap(([channel, parcel]) => [
      this.at[channel] as number,
      this.turnOf(channel, parcel),
    ]);
    return this.written([...list, 0]) || undefined;
  }

  private turnOf(channel: number, parcel: readonly number[]): number {
    const key = parcel.join();
    const known = this.known.get(key);
    if (known !== undefined) return known;
    const turn = this.add((content) =>
      this.fitting(
        channel,
        parcel.reduce((held, pending) => this.channels.with(channel, held, pending), content),
      ),
    );
    this.known.set(key, turn);
    return turn;
  }

  private add(turn: (content: number) => number): number {
    // The loop forgets an answer when another takes its place.
    const answers: number[] = [];
    const remembered = (content: number): number => {
      answers[content] ??= turn(content);
      return answers[content];
    };
    return this.turns.push(remembered) - 1;
  }

  /** A content, unless its number is too large for the channel's field. */
  private fitting(channel: number, content: number): number {
    if (content < 2 ** (this.layout.channels[channel] as Field).bits) return content;
    this.refuse({ channel });
    return NONE;
  }

  /** The address of the contents that faults leave, with a -1 behind them. */
  private listOf(channel: number, faults: readonly ChannelFault[]): number {
    const contents = faults.map(({ left }) => this.fitting(channel, left));
    return contents.includes(NONE) ? NONE : this.written([...contents, NONE]) || NONE;
  }

  private written(numbers: readonly number[]): number {
    const at = this.space(4 * numbers.length);
    if (at > 0) this.machine.words.set(numbers, at >> 2);
    return at;
  }
}
