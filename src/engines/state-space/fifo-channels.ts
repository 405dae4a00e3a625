import type { PendingEvent } from './pending-event.js';

/**
 * Interns the contents of FIFO channels. Each sequence of messages gets a number within its channel; 0 is the empty
 * sequence.
 */
export class Channels {
  /** The receiver of each channel. */
  readonly receivers: number[] = [];
  private readonly numbers = new Map<string, number>();
  private readonly channelOf: number[] = [];
  private readonly pendingEvents: readonly PendingEvent[];
  /** For each channel, its contents by number and their numbers by key. */
  private readonly contents: (readonly number[])[][] = [];
  private readonly known: Map<string, number>[] = [];

  constructor(pendingEvents: readonly PendingEvent[]) {
    this.pendingEvents = pendingEvents;
  }

  /** Returns the channel that carries a message. */
  of(pending: number): number {
    this.channelOf[pending] ??= this.findChannel(pending);
    return this.channelOf[pending];
  }

  private findChannel(pending: number): number {
    const { node, event } = this.pendingEvents[pending] as PendingEvent & {
      event: { readonly from: number };
    };
    const key = `${event.from} ${node}`;
    let channel = this.numbers.get(key);
    if (channel === undefined) {
      channel = this.receivers.length;
      this.numbers.set(key, channel);
      this.receivers.push(node);
      this.contents.push([[]]);
      this.known.push(new Map([['', 0]]));
    }
    return channel;
  }

  /** Returns the content after appending a message. */
  with(channel: number, content: number, pending: number): number {
    return this.numberOf(channel, [...this.content(channel, content), pending]);
  }

  /** Returns the oldest message. */
  head(channel: number, content: number): number {
    return this.content(channel, content)[0] as number;
  }

  /** Returns the content without its oldest message. */
  rest(channel: number, content: number): number {
    return this.numberOf(channel, this.content(channel, content).slice(1));
  }

  /** Returns the largest number of copies of any one message. */
  copies(channel: number, content: number): number {
    const counts = new Map<number, number>();
    for (const pending of this.content(channel, content)) counts.set(pending, (counts.get(pending) ?? 0) + 1);
    return Math.max(0, ...counts.values());
  }

  /** Lists the distinct contents that losing one message, or duplicating it in place as `run` does, can produce. */
  afterFault(fault: 'lose' | 'duplicate', channel: number, content: number): number[] {
    const messages = this.content(channel, content);
    return messages.flatMap((pending, place) => {
      // Adjacent equal messages give the same result.
      if (pending === messages[place - 1]) return [];
      const after = fault === 'lose' ? messages.toSpliced(place, 1) : messages.toSpliced(place, 0, pending);
      return this.numberOf(channel, after);
    });
  }

  /** The number of distinct contents seen in each channel. */
  get sizes(): number[] {
    return this.contents.map(({ length }) => length);
  }

  /** Returns the messages of a content, oldest first. */
  content(channel: number, content: number): readonly number[] {
    return this.contents[channel]?.[content] as readonly number[];
  }

  private numberOf(channel: number, content: readonly number[]): number {
    const key = content.join();
    const known = this.known[channel] as Map<string, number>;
    let number = known.get(key);
    if (number === undefined) {
      number = known.size;
      known.set(key, number);
      this.contents[channel]?.push(content);
    }
    return number;
  }
}
