import type { PendingEvent } from './pending-event.js';

/**
 * The loss or duplication of one message of a channel: which message, its place from the head, and the content afterwards.
 */
export interface ChannelFault {
  readonly pending: number;
  readonly place: number;
  readonly left: number;
}

/**
 * FIFO channels, in numbers. The content of a channel, from the oldest message to the newest, has a number within that
 * channel; 0 is the empty one.
 */
export class Channels {
  /** The receiver of each channel. */
  readonly receivers: number[] = [];
  private readonly numbers = new Map<string, number>();
  private readonly channelOf: number[] = [];
  private readonly pendingEvents: readonly PendingEvent[];
  /** For each channel its contents so far, by number; and the numbers, by content. */
  private readonly contents: (readonly number[])[][] = [];
  private readonly known: Map<string, number>[] = [];
  private readonly lost: (readonly ChannelFault[])[][] = [];
  private readonly doubled: (readonly ChannelFault[])[][] = [];

  /** @param pendingEvents the messages, by number */
  constructor(pendingEvents: readonly PendingEvent[]) {
    this.pendingEvents = pendingEvents;
  }

  /** The channel that a message goes through. */
  of(pending: number): number {
    this.channelOf[pending] ??= this.between(pending);
    return this.channelOf[pending];
  }

  private between(pending: number): number {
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
      this.lost.push([]);
      this.doubled.push([]);
    }
    return channel;
  }

  /** The content after a message was sent. */
  with(channel: number, content: number, pending: number): number {
    return this.numberOf(channel, [...this.content(channel, content), pending]);
  }

  /** The oldest message. */
  head(channel: number, content: number): number {
    return this.content(channel, content)[0] as number;
  }

  /** The content after the oldest message has arrived. */
  rest(channel: number, content: number): number {
    return this.numberOf(channel, this.content(channel, content).slice(1));
  }

  /** The number of copies of the message that it holds most often. */
  copies(channel: number, content: number): number {
    const counts = new Map<number, number>();
    for (const pending of this.content(channel, content)) counts.set(pending, (counts.get(pending) ?? 0) + 1);
    return Math.max(0, ...counts.values());
  }

  /** The ways to lose one message, each different one once. */
  losses(channel: number, content: number): readonly ChannelFault[] {
    const lost = this.lost[channel] as (readonly ChannelFault[])[];
    lost[content] ??= this.faults(channel, content, (held, place) => held.toSpliced(place, 1));
    return lost[content];
  }

  /**
   * The ways to duplicate one message, each different one once. The copy comes right behind the message, as in a run,
   * where both are sent at the same time.
   */
  doubles(channel: number, content: number): readonly ChannelFault[] {
    const doubled = this.doubled[channel] as (readonly ChannelFault[])[];
    doubled[content] ??= this.faults(channel, content, (held, place) =>
      held.toSpliced(place, 0, held[place] as number),
    );
    return doubled[content];
  }

  private faults(
    channel: number,
    content: number,
    after: (held: readonly number[], place: number) => readonly number[],
  ): readonly ChannelFault[] {
    const held = this.content(channel, content);
    const faults: ChannelFault[] = [];
    held.forEach((pending, place) => {
      // Of equal messages next to each other it does not matter which is lost or duplicated.
      if (place > 0 && pending === held[place - 1]) return;
      faults.push({ pending, place, left: this.numberOf(channel, after(held, place)) });
    });
    return faults;
  }

  /** How many different contents each channel has had. */
  get sizes(): number[] {
    return this.contents.map(({ length }) => length);
  }

  /** The messages in a channel, oldest first. */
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
