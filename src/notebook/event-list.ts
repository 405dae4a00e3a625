import type { Run, RunEvent, RunMessage } from '../engines/simulate/run.js';
import { checkRun, chooseNames, resolveNodeNames } from '../figures/core/check-arguments.js';
import { escapeMarkup, formatNumeral, formatQuantity } from '../figures/core/format-text.js';
import { describeChanges, describeMessage, describeValue } from '../figures/narration/describe-value.js';
import { mergeLateStarts } from '../figures/narration/late-starts.js';
import { describeEvent, groupCopies } from '../figures/narration/narrate-run.js';
import { type Displayable, displaySymbol, type MimeBundle } from '../jupyter/display.js';
import { createHtmlBundle } from '../jupyter/html-bundle.js';
import { groupBy } from '../util/algorithms/collections.js';
import { checkInteger, checkOptionNames } from '../util/arguments/argument-checks.js';

/** Options of {@link eventList}. */
export interface EventListOptions {
  /** One name per node. Default: those of `scriptedRun`, or 'node 0', 'node 1', … */
  readonly names?: readonly string[];
  /** The maximum number of events to list. The rest are only counted. Default: 200. */
  readonly most?: number;
}

/** The description of one event. */
export interface EventDescription {
  /** The event's number, starting at 1. */
  readonly step: number;
  /** The time in ms. */
  readonly time: number;
  readonly node: string;
  /** The event: `gets Collect(round 1) from node 0`. */
  readonly what: string;
  /** The node's actions: `sends Last(round 1, accepted none) to node 0 (lost)`, `decides attack`. */
  readonly does: readonly string[];
  /** The state changes, such as `promised 0 → 1`, or the whole state after a start or recovery. */
  readonly state: readonly string[];
}

/**
 * A numbered list of a run's events, with each node's actions and state changes. A cell displays it as a table, and
 * `text` has the same content as plain text.
 *
 * @example
 * eventList(run(paxosRound({ nodes: 3 }), { seed: 7 })).text   // '1. t = 0 ms: node 0 starts, …'
 */
export class EventList implements Displayable {
  readonly events: readonly EventDescription[];
  /** The number of events omitted at the end. */
  readonly left: number;

  constructor(run: Run, { names, most }: { readonly names: readonly string[]; readonly most: number }) {
    // A search duplicates a message in a later step, which is not an event.
    const sent = groupBy(
      run.messages.filter(({ sent, duplicatedAt = sent }) => duplicatedAt === sent),
      ({ sentBy }) => sentBy,
    );
    const { events } = mergeLateStarts(run);
    this.events = events
      .slice(0, most)
      .map((event, index) => toDescription({ ...event, index }, sent.get(event.index) ?? [], names));
    this.left = events.length - this.events.length;
  }

  get text(): string {
    const lines = this.events.map(({ step, time, node, what, does, state }) => {
      const changed = state.length > 0 ? `; state: ${state.join(', ')}` : '';
      return `${step}. t = ${formatNumeral(time)} ms: ${[`${node} ${what}`, ...does].join(', ')}${changed}`;
    });
    return [...lines, ...(this.left > 0 ? [this.rest] : [])].join('\n');
  }

  get html(): string {
    const cell = (text: string, style = '') =>
      `<td style="text-align:left;vertical-align:top${style}">${text}</td>`;
    const lines = (texts: readonly string[]) => texts.map(escapeMarkup).join('<br>');
    const rows = this.events.map(
      ({ step, time, node, what, does, state }) =>
        `<tr>${cell(String(step), ';text-align:right')}${cell(escapeMarkup(formatNumeral(time)), ';text-align:right')}` +
        `${cell(escapeMarkup(node), ';white-space:nowrap')}${cell(lines([what, ...does]))}${cell(lines(state))}</tr>`,
    );
    const heads = ['', 'time, ms', 'node', 'what happens', 'state'];
    const head = heads
      .map((text, i) => {
        const side = i < 2 ? 'right' : 'left';
        return `<th scope="col" style="text-align:${side};white-space:nowrap">${text}</th>`;
      })
      .join('');
    const rest = this.left > 0 ? `<p>${this.rest}</p>` : '';
    return `<table><thead><tr>${head}</tr></thead><tbody>${rows.join('')}</tbody></table>${rest}`;
  }

  private get rest(): string {
    return `… and ${formatQuantity(this.left, 'more event')}`;
  }

  toString(): string {
    return this.text;
  }

  [displaySymbol](): MimeBundle {
    return createHtmlBundle(this.html, this.text);
  }
}

/**
 * Lists the events of `run`; see {@link EventList}.
 *
 * @throws ArgumentError if `run` is not a run, an option is unknown, or `names` does not have one name per node
 * @example
 * const one = run(twoGenerals({ messages: 1 }), { lose: [1] });
 * const list = eventList(one, { names: ['General A', 'General B'] });
 * list.events[0].node         // 'General A'
 * list.text.split('\n').length // 2
 */
export function eventList(run: Run, options: EventListOptions = {}): EventList {
  checkRun('eventList', run);
  checkOptionNames('eventList', options, ['names', 'most']);
  const names = resolveNodeNames(run.nodes, chooseNames(run, options.names));
  return new EventList(run, { names, most: checkInteger('most', options.most ?? 200, 1) });
}

const isDuplicate = ({ duplicatedAt }: RunMessage): boolean => duplicatedAt !== undefined;

function toDescription(
  event: RunEvent,
  sent: readonly RunMessage[],
  names: readonly string[],
): EventDescription {
  const { index, time, node, before, after, decided } = event;
  return {
    step: index + 1,
    time,
    node: names[node] as string,
    what: describeEvent(event, names, describeMessage),
    does: [
      ...describeSends(
        'sends',
        sent.filter((one) => !isDuplicate(one)),
        names,
      ),
      ...describeSends('the network adds a copy of', sent.filter(isDuplicate), names),
      ...(decided === undefined ? [] : [`decides ${describeValue(decided)}`]),
    ],
    state:
      event.kind === 'start' || event.kind === 'recover'
        ? [describeValue(after)]
        : describeChanges(before, after),
  };
}

/** Describes the copies of one message in a single phrase, and marks the lost ones. */
function describeSends(verb: string, sent: readonly RunMessage[], names: readonly string[]): string[] {
  return groupCopies(sent).map((copies) => {
    const to = copies.map((copy) => `${names[copy.to]}${copy.lost ? ' (lost)' : ''}`);
    return `${verb} ${describeMessage((copies[0] as RunMessage).message)} to ${to.join(', ')}`;
  });
}
