/*
 * FIFO channels in packed states. A channel's field holds its *content*: the number that `Channels`
 * (`../../state-space/local-transitions.ts`) has given to its sequence of messages. The WebAssembly loop cannot look
 * inside a content, so `transition-tables.ts` has the operations on channels numbered here. The loop calls them by
 * number, and caches their results.
 *
 * An operation maps a content to a number: the head's offset in its receiver's rows, the content without its head, the
 * content with messages appended, or the address of a list of contents, one per loss or duplication. For example, if
 * [a] is content 1 and [a, b] is content 2, then the operation "append b" maps 1 to 2.
 */
import { groupBy } from '../../../util/algorithms/collections.js';
import type { Channels } from '../../state-space/local-transitions.js';
import type { Field, Layout } from './bit-layout.js';
import type { Overflow } from './field-widths.js';
import type { WasmInstance } from './wasm-instance.js';

/** What the operations need from `TransitionTables`, which documents these members. */
interface Tables {
  readonly wasm: WasmInstance;
  readonly layout: Layout;
  readonly places: readonly number[];
  allocateStep(bytes: number): number;
  reportOverflow(why: Overflow): 0;
}

/** Signals an overflow where 0 is a valid result. */
const NONE = -1;

export class ChannelOperations {
  /** The address of each channel's descriptor. */
  readonly at: number[] = [];
  private readonly operations: ((content: number) => number)[] = [];
  private readonly known = new Map<string, number>();
  private readonly channels: Channels;
  private readonly tables: Tables;

  constructor(channels: Channels, tables: Tables) {
    this.channels = channels;
    this.tables = tables;
  }

  run(id: number, content: number): number {
    return (this.operations[id] as (content: number) => number)(content >>> 0);
  }

  /** Registers the four operations of every channel: head, rest, losses and duplications. */
  registerChannel(channel: number): number[] {
    const { channels } = this;
    return [
      this.add((content) => this.tables.places[channels.head(channel, content)] as number),
      this.add((content) => this.checkFits(channel, channels.rest(channel, content))),
      this.add((content) => this.writeFaults('lose', channel, content)),
      this.add((content) => this.writeFaults('duplicate', channel, content)),
    ];
  }

  /**
   * Writes a step's sends as a zero-terminated list of (channel, operation) pairs. Returns its address, or undefined
   * on overflow.
   */
  writeSends(sends: readonly number[]): number | undefined {
    const messagesByChannel = groupBy(sends, (pending) => this.channels.of(pending));
    if ([...messagesByChannel.keys()].some((channel) => this.at[channel] === undefined)) {
      this.tables.reportOverflow({ more: true });
      return undefined;
    }
    const list = [...messagesByChannel].flatMap(([channel, messages]) => [
      this.at[channel] as number,
      this.appendOperation(channel, messages),
    ]);
    return this.writeList([...list, 0]) || undefined;
  }

  private appendOperation(channel: number, messages: readonly number[]): number {
    const key = messages.join();
    const known = this.known.get(key);
    if (known !== undefined) return known;
    const operation = this.add((content) =>
      this.checkFits(
        channel,
        messages.reduce((current, pending) => this.channels.with(channel, current, pending), content),
      ),
    );
    this.known.set(key, operation);
    return operation;
  }

  private add(operation: (content: number) => number): number {
    // The loop's own cache evicts entries on collision.
    const cache: number[] = [];
    const cached = (content: number): number => {
      cache[content] ??= operation(content);
      return cache[content];
    };
    return this.operations.push(cached) - 1;
  }

  /** Returns the content, or signals an overflow if it does not fit the channel's field. */
  private checkFits(channel: number, content: number): number {
    if (content < 2 ** (this.tables.layout.channels[channel] as Field).bits) return content;
    this.tables.reportOverflow({ channel });
    return NONE;
  }

  /** Writes the contents that the faults produce, terminated by -1, and returns the address. */
  private writeFaults(fault: 'lose' | 'duplicate', channel: number, content: number): number {
    const results = this.channels.afterFault(fault, channel, content);
    const contents = results.map((result) => this.checkFits(channel, result));
    return contents.includes(NONE) ? NONE : this.writeList([...contents, NONE]) || NONE;
  }

  private writeList(numbers: readonly number[]): number {
    const at = this.tables.allocateStep(4 * numbers.length);
    if (at > 0) this.tables.wasm.words.set(numbers, at >> 2);
    return at;
  }
}
