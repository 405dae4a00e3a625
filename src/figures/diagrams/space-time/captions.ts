import type { RunEvent, RunMessage } from '../../../engines/simulate/run.js';
import type { Value } from '../../../model/value.js';
import { formatList } from '../../../util/format-list.js';
import { capitalize, formatNumeral, formatQuantity, formatSettings } from '../../core/format-text.js';
import { describeValue } from '../../narration/describe-value.js';
import { getTimeAxis, isExplored } from '../time-axis.js';
import type { Mark } from './event-markers.js';
import type { TimeWindow } from './time-window.js';

/** Longer lists are counted instead of named. */
const MAX_NAMED = 4;

export function formatAltText(
  window: TimeWindow,
  names: readonly string[],
  label: (message: Value) => string,
): string {
  const { run, isPart, length } = window;
  const clock = getTimeAxis(run);
  const losses = describeLosses(run.messages, names, label);
  const happened = (kind: 'crash' | 'recover', word: string) => {
    const items = run.events.filter((event) => event.kind === kind);
    return items.length === 0
      ? []
      : [formatList(items.map(({ node, time }) => `${names[node]} ${word} at ${clock.moment(time)}`))];
  };
  const timers = run.events.filter(({ kind }) => kind === 'timer').length;
  const decided = run.events.filter((event) => event.decided !== undefined);
  const describeDecision = ({ node, time, decided }: RunEvent): string =>
    `${names[node]} decides ${describeValue(decided as Value)} at ${clock.moment(time)}`;
  const decisions =
    decided.length > MAX_NAMED ? `${decided.length} nodes decide` : formatList(decided.map(describeDecision));
  const held = Object.entries(run.outcomes).flatMap(([name, holds]) => (holds ? [name] : []));
  const happenings = [
    losses,
    ...happened('crash', 'crashes'),
    ...happened('recover', 'recovers'),
    ...(timers > 0 ? [`${formatQuantity(timers, 'timer')} run${timers === 1 ? 's' : ''} out`] : []),
    decided.length === 0 ? 'no node decides' : decisions,
    ...(held.length > 0 ? [`outcome: ${formatList(held)}`] : []),
  ].join('; ');
  const cut = countClippedArrows(window);
  const edges = cut > 0 ? `, ${formatNumeral(cut)} of them cut off at the edges` : '';
  const traitors =
    run.byzantine.length === 0
      ? ''
      : `, ${formatList(run.byzantine.map((node) => String(names[node])))} a traitor`;
  return (
    `Space-time diagram of a run of ${run.system}: a line for each of ${formatQuantity(run.nodes, 'node')}${traitors}, time from left to ` +
    `right from ${isPart ? describeWindow(window) : clock.span(0, length)}, ${formatQuantity(run.messages.length, 'message')} as arrows${edges}. ` +
    `${capitalize(happenings)}.`
  );
}

/** `3 to 9 ms of a run of 40 ms`. */
function describeWindow({ from, to, length, run }: TimeWindow): string {
  const clock = getTimeAxis(run);
  return `${clock.span(from, to)} of a run of ${clock.length(length)}`;
}

const countClippedArrows = ({ arrows }: TimeWindow): number =>
  arrows.filter(({ begins, ends }) => begins !== undefined || ends !== undefined).length;

/** The run's origin, and a key to the markers. */
export function formatCaption(window: TimeWindow, names: readonly string[], marks: readonly Mark[]): string {
  const { run, isPart } = window;
  const kinds = new Set(marks.map(({ kind }) => kind));
  const has = (kind: string) => run.events.some((event) => event.kind === kind);
  const shows = (fate: (message: RunMessage) => boolean) =>
    run.messages.some((message, i) => window.arrows[i]?.ends === undefined && fate(message));
  const keys = [
    ...(shows(({ lost }) => lost) ? ['cross: message lost'] : []),
    ...(run.events.some(({ decided }) => decided !== undefined) ? ['star: decision'] : []),
    ...(has('timer') ? ['hourglass: timer'] : []),
    ...(has('toss') ? ['hexagon: toss'] : []),
    ...(has('crash') ? ['octagon: crash'] : []),
    ...(has('recover') ? ['open octagon: recovery'] : []),
    ...(kinds.has('still') ? ['open dot: nothing changed'] : []),
    ...(shows(({ lost, arrived }) => !lost && arrived === null) ? ['open end: still under way'] : []),
    ...(run.byzantine.length > 0
      ? [
          `triangle and dashed line: traitor (${formatList(run.byzantine.map((node) => String(names[node])))})`,
        ]
      : []),
  ];
  const parameters = Object.keys(run.parameters).length > 0 ? `, ${formatSettings(run.parameters)}` : '';
  const point = run.point > 0 ? `, point ${run.point}` : '';
  const found = isExplored(run);
  const origin = found ? 'found by exploring' : `seed ${run.seed}${point}, trial ${run.trial}`;
  // A run from `explore` ends at the state it was looking for, so it is not "cut off".
  const cut =
    run.stoppedAt !== undefined
      ? ` Stopped at ${getTimeAxis(run).moment(run.stoppedAt)}.`
      : run.finished || found
        ? ''
        : ' Cut off before its end.';
  const crossing = countClippedArrows(window);
  const crossed =
    crossing > 0
      ? `; ${formatQuantity(crossing, 'arrow')} ${crossing === 1 ? 'is' : 'are'} cut off at its edges`
      : '';
  const part = isPart ? ` Shown: ${describeWindow(window)}${crossed}.` : '';
  const key = keys.join(', ');
  return (
    `One run of ${run.system}${parameters}; ${origin}.${cut}${part}` +
    (key === '' ? '' : ` ${capitalize(key)}.`)
  );
}

function describeLosses(
  messages: readonly RunMessage[],
  names: readonly string[],
  label: (message: Value) => string,
): string {
  const lost = messages.filter((message) => message.lost);
  if (lost.length === 0) return messages.length > 0 ? 'no message is lost' : 'no message is sent';
  const count = messages.length === 1 ? 'the only message' : `${lost.length} of ${messages.length} messages`;
  const summary = `${count} ${lost.length === 1 ? 'is' : 'are'} lost`;
  if (lost.length > MAX_NAMED) return summary;
  const routes = lost.map(({ message, from, to }) =>
    `${label(message)} from ${names[from]} to ${names[to]}`.trim(),
  );
  return `${summary} (${formatList(routes)})`;
}
