import type { Run, RunEvent, RunMessage } from '../../engines/simulate/run.js';
import type { Value } from '../../model/value.js';
import { formatList } from '../../util/format-list.js';
import { capitalize, formatQuantity } from '../core/format-text.js';
import { describeEvent, groupBySendingEvent, groupCopies } from './describe-event.js';
import { describeNested, describeValue, diffStates } from './describe-value.js';

/** One step of a run, described in a sentence. */
export interface Sentence {
  /** In ms. */
  readonly time: number;
  readonly text: string;
  /** Null if the sentence is about messages only. */
  readonly event: RunEvent | null;
  /** The messages that were lost, duplicated, delivered to a crashed node, or forged by a traitor. */
  readonly messages: readonly RunMessage[];
}

type Told = (message: Value) => string;

/** Longer values are truncated. */
const MOST_LETTERS = 48;
/** Longer lists of fields, receivers or messages are counted instead of named. */
const MOST_NAMED = 6;

/**
 * Describes a run in time order: a sentence for each event, and for each group of lost, duplicated, unheard
 * or forged messages.
 */
export function narrateRun(
  run: Pick<Run, 'events' | 'messages'>,
  names: readonly string[],
  told: Told,
): Sentence[] {
  const sent = groupBySendingEvent(run.messages);
  const next = nextOfNode(run.events);
  const events = run.events.map((event, i) => ({
    time: event.time,
    order: event.index,
    text: eventText(event, next[i], sent.get(event.index) ?? [], names, told),
    event,
    messages: [],
  }));
  return [...events, ...happenedToMessages(run.messages, names, told)].sort(
    (a, b) => a.time - b.time || a.order - b.order,
  );
}

/** Describes the messages in flight when a run ends; null if there are none. */
export function describeInFlight(run: Run, names: readonly string[], told: Told): string | null {
  const groups = groupCopies(run.messages.filter(({ lost, arrived }) => !lost && arrived === null));
  if (groups.length === 0) return null;
  const named = groups.slice(0, MOST_NAMED).map((copies) => routed(copies, names, told));
  const more = groups.slice(MOST_NAMED).flat().length;
  return `Still under way at the end: ${formatList(more > 0 ? [...named, formatQuantity(more, 'more message')] : named)}.`;
}

interface Ordered extends Sentence {
  /** Breaks ties between equal times. */
  readonly order: number;
}

function happenedToMessages(messages: readonly RunMessage[], names: readonly string[], told: Told) {
  const moments = new Map<string, { time: number; order: number; fate: Fate; messages: RunMessage[] }>();
  for (const message of messages) {
    for (const { fate, time, order } of fatesOf(message)) {
      const key = JSON.stringify([fate, time, order]);
      const moment = moments.get(key) ?? { time, order, fate, messages: [] };
      moment.messages.push(message);
      moments.set(key, moment);
    }
  }
  return [...moments.values()].flatMap(({ time, order, fate, messages: those }): Ordered[] =>
    groupCopies(those).map((copies) => {
      return { time, order, event: null, messages: copies, text: FATES[fate](copies, names, told) };
    }),
  );
}

type Fate = 'lost' | 'unheard' | 'madeUp' | 'duplicated';

/** A message without `lostAt` was lost when it was sent. */
function* fatesOf({ sent, sentBy, duplicatedAt, lost, lostAt, arrived, receivedBy }: RunMessage) {
  if (duplicatedAt !== undefined) yield { fate: 'duplicated', time: duplicatedAt, order: Infinity } as const;
  else if (sentBy === null) yield { fate: 'madeUp', time: sent, order: Infinity } as const;
  if (lost)
    yield {
      fate: 'lost',
      time: lostAt ?? sent,
      order: lostAt === undefined ? (sentBy ?? 0) + 0.5 : Infinity,
    } as const;
  if (arrived !== null && receivedBy === null)
    yield { fate: 'unheard', time: arrived, order: Infinity } as const;
}

const FATES: {
  readonly [fate in Fate]: (copies: RunMessage[], names: readonly string[], told: Told) => string;
} = {
  lost: (copies, names, told) =>
    `The message${copies.length > 1 ? 's' : ''} ${routed(copies, names, told)} ${copies.length > 1 ? 'are' : 'is'} lost.`,
  unheard: (copies, names, told) =>
    `The message${copies.length > 1 ? 's' : ''} ${routed(copies, names, told)} ${copies.length > 1 ? 'find nobody: those nodes are' : 'finds nobody: that node is'} down.`,
  duplicated: (copies, names, told) => `There is one copy more of ${routed(copies, names, told)}.`,
  madeUp: (copies, names, told) => {
    const { from, message } = copies[0] as RunMessage;
    return `${subject(names[from] as string)}, a traitor, sends ${told(message)} to ${receivers(copies, names)}.`;
  },
};

/** `Collect(round 1) from node 0 to nodes 2 and 3`. */
function routed(copies: readonly RunMessage[], names: readonly string[], told: Told): string {
  const { from, message } = copies[0] as RunMessage;
  return `${told(message)} from ${names[from]} to ${receivers(copies, names)}`;
}

function receivers(copies: readonly RunMessage[], names: readonly string[]): string {
  if (copies.length > MOST_NAMED) {
    return copies.length === names.length - 1 ? 'all other nodes' : formatQuantity(copies.length, 'node');
  }
  const each = new Set(copies.map((copy) => copy.to));
  if (each.size < copies.length) {
    const copiesTo = (node: number) => copies.filter(({ to }) => to === node).length;
    return formatList(
      [...each].map((node) => `${names[node]}${copiesTo(node) > 1 ? ` (${copiesTo(node)} times)` : ''}`),
    );
  }
  const to = copies.map((copy) => names[copy.to] as string);
  const numbers = to.map((name) => /^node (\d+)$/.exec(name)?.[1]);
  if (to.length < 2 || numbers.includes(undefined)) return formatList(to);
  return `nodes ${formatList(numbers as string[])}`;
}

/** Capitalizes a default node name, but not one that the user chose. */
const subject = (name: string): string => (/^node \d+$/.test(name) ? capitalize(name) : name);

function eventText(
  event: RunEvent,
  next: RunEvent | undefined,
  sent: readonly RunMessage[],
  names: readonly string[],
  told: Told,
): string {
  const does = [
    ...(event.before === null ? [] : sets(event.before, event.after)),
    ...timers('sets', event.setTimers),
    ...timers('stops', event.cancelTimers),
    ...groupCopies(sent).map((copies) => {
      const what = told((copies[0] as RunMessage).message);
      const answer = event.kind === 'message' && copies.length === 1 && copies[0]?.to === event.from;
      return answer ? `answers ${what}` : `sends ${what} to ${receivers(copies, names)}`;
    }),
    ...(event.decided === undefined ? [] : [`decides ${shortened(describeValue(event.decided))}`]),
  ];
  // A handler's toss shows only in the node's next event.
  if (event.kind === 'message' && does.length === 0 && next?.kind !== 'toss') does.push('ignores it');
  const last = does.pop();
  const begin = [
    `${subject(names[event.node] as string)} ${describeEvent(event, names, told)}`,
    ...does,
  ].join(', ');
  return `${begin}${last === undefined ? '' : `, and ${last}`}.`;
}

/** `sets promised to 1 and accepted to (round 1, value tea)`, `forgets lasts`. */
function sets(before: Value, after: Value): string[] {
  const places = diffStates(before, after);
  const set = places
    .filter(({ gone }) => !gone)
    .map(
      ({ path, after: value }) =>
        `${path === '' ? 'its state' : path} to ${shortened(describeNested(value))}`,
    );
  const forgotten = places.filter(({ gone }) => gone).map(({ path }) => path);
  return [
    ...(set.length > 0 ? [`sets ${some(set)}`] : []),
    ...(forgotten.length > 0 ? [`forgets ${some(forgotten)}`] : []),
  ];
}

/** `sets its timer resend`, `stops its timers resend and wake`. */
function timers(verb: 'sets' | 'stops', names: readonly string[] = []): string[] {
  return names.length === 0
    ? []
    : [`${verb} its timer${names.length > 1 ? 's' : ''} ${some(names, 'timer')}`];
}

/** Names the first few items and counts the rest. */
function some(names: readonly string[], what = 'field'): string {
  const more = names.length - MOST_NAMED;
  return formatList(more > 0 ? [...names.slice(0, MOST_NAMED), formatQuantity(more, `more ${what}`)] : names);
}

const shortened = (text: string): string =>
  text.length > MOST_LETTERS ? `${text.slice(0, MOST_LETTERS - 1)}…` : text;

/** For each event, the next event at the same node. */
function nextOfNode(events: readonly RunEvent[]): (RunEvent | undefined)[] {
  const latest = new Map<number, RunEvent>();
  return events
    .map((_, i) => {
      const event = events[events.length - 1 - i] as RunEvent;
      const next = latest.get(event.node);
      latest.set(event.node, event);
      return next;
    })
    .reverse();
}
