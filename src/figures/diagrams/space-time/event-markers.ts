import type { Run, RunEvent } from '../../../engines/simulate/run.js';
import type { Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import { truncate } from '../../core/format-text.js';
import type { Point } from '../../core/geometry.js';
import { DECISION, FAINT, HAIRLINE, INK, PAPER, TRAITOR } from '../../core/theme.js';
import { getTimeAxis } from '../../core/time-axis.js';
import { createTrace } from '../../core/traces.js';
import { describeChanges, describeMessage, describeValue } from '../../narration/describe-value.js';
import { isLateStart } from '../../narration/late-starts.js';
import { omitSignatures } from '../../narration/message-labels.js';
import { wrapNote } from './event-notes.js';

const DOT = 9;
const MARK = 20;
/** A timer that fires more often than this is routine, and is named on one node's line only. */
const MAX_NAMED_TIMERS = 6;

/** One marker for all events at a node at one time. */
export interface Mark extends Point {
  readonly kind: 'dot' | 'still' | 'timer' | 'toss' | 'crash' | 'recover' | 'decision' | 'failure';
  readonly text: string | null;
  readonly hover: string;
}

/** A traitor's decision means nothing, so it is not shown. */
export const listDecisions = ({ events, byzantine }: Run): RunEvent[] =>
  events.filter(({ node, decided }) => decided !== undefined && !byzantine.includes(node));

/** Returns the indices of the events in which a node keeps its state and its timers, sends nothing to others, and does not decide. */
export function findQuietEvents({ messages }: Run, events: readonly RunEvent[]): Set<number> {
  const senders = new Set(messages.map(({ sentBy }) => sentBy));
  const isQuiet = ({ index, before, after, decided, setTimers, cancelTimers }: RunEvent): boolean =>
    !senders.has(index) &&
    !setTimers &&
    !cancelTimers &&
    decided === undefined &&
    describeChanges(before, after).length === 0;
  return new Set(events.filter(isQuiet).map(({ index }) => index));
}

export function buildMarks(run: Run, timerNames: boolean, quiet: ReadonlySet<number>): Mark[] {
  const { moment } = getTimeAxis(run);
  const together = groupBy(run.events, ({ node, time }) => `${node} ${time}`);
  const decisions = new Set(listDecisions(run));
  const timers = groupBy(
    run.events.filter(({ kind }) => kind === 'timer'),
    ({ name }) => name,
  );
  const isRoutine = ({ name }: RunEvent) => (timers.get(name)?.length ?? 0) > MAX_NAMED_TIMERS;
  // Without its name, a timer would be taken for the previous one of its node.
  const followsAnother = new Set(
    [
      ...groupBy(
        run.events.filter(({ kind }) => kind === 'timer'),
        ({ node }) => node,
      ).values(),
    ].flatMap((own) => own.filter((_, i) => i > 0 && !isRoutine(own[i - 1] as RunEvent))),
  );
  const isNamed = (timer: RunEvent) =>
    timerNames &&
    (!isRoutine(timer) || followsAnother.has(timer) || timers.get(timer.name)?.[0]?.node === timer.node);
  return [...together.values()].flatMap((events) => {
    const { time: x, node: y } = events[0] as RunEvent;
    const hover = events.map((event) => formatEventHover(event, moment(event.time))).join('\n');
    const of = (kind: RunEvent['kind']) => events.find((event) => event.kind === kind);
    const decided = events.find((event) => decisions.has(event));
    const timer = of('timer');
    // A traitor's tosses only choose its lies.
    const toss = run.byzantine.includes(y) ? undefined : of('toss');
    const mark = (kind: Mark['kind'], text: string | null): Mark => ({
      x,
      y,
      kind,
      text: text && wrapNote(text),
      hover,
    });
    if (events.some(({ failed }) => failed)) return mark('failure', 'error');
    const decision = decided && `decides ${describeValue(decided.decided as Value)}`;
    if (of('crash') !== undefined) return mark('crash', decision ? `${decision},\ncrashes` : 'crashes');
    if (of('recover') !== undefined)
      return decision ? mark('decision', `recovers,\n${decision}`) : mark('recover', 'recovers');
    if (events.some((event) => isLateStart(run, event)))
      return decision ? mark('decision', `starts,\n${decision}`) : mark('dot', 'starts');
    if (decided !== undefined) {
      // A timer that has fired before is a clock, such as that of the rounds, rather than a timeout.
      const isTimeout = timers.get(decided.name)?.find(({ node }) => node === y) === decided;
      const cause = timerNames && isTimeout && !isRoutine(decided) ? 'timeout: ' : '';
      return mark('decision', `${cause}${decision}`);
    }
    if (timer !== undefined) {
      // The hourglass must not hide that a message arrives at the same time and has no effect, unless the state changes there.
      const ignores =
        describeChanges(timer.before, timer.after).length === 0 &&
        events.some((event) => event.number !== undefined && quiet.has(event.index));
      return [
        mark('timer', isNamed(timer) ? (timer.name ?? 'timer') : null),
        ...(ignores ? [mark('still', null)] : []),
      ];
    }
    if (toss !== undefined) {
      const { length } = events.filter(({ kind }) => kind === 'toss');
      const text = length > 1 ? `${length} tosses` : `${toss.name} ${toss.face}`;
      return mark('toss', timerNames ? text : null);
    }
    return mark(events.every(({ index }) => quiet.has(index)) ? 'still' : 'dot', null);
  });
}

function formatEventHover(event: RunEvent, moment: string): string {
  const { kind, before, after, decided } = event;
  const states =
    before === null
      ? [kind === 'crash' ? 'not started' : formatHoverValue(after)]
      : describeChanges(before, after).length > 0
        ? formatStateChange(event)
        : ['no change'];
  return [
    `${moment}: ${nameEvent(event)}`,
    ...states.map((line) => `  ${line}`),
    ...(decided === undefined ? [] : [`  decides ${formatHoverValue(decided)}`]),
  ].join('\n');
}

function nameEvent({ kind, message, name, face }: RunEvent): string {
  if (kind === 'message') return `receives ${describeMessage(omitSignatures(message as Value))}`;
  if (kind === 'timer') return `timer ${name}`;
  return kind === 'toss' ? `toss ${name}: ${face}` : kind;
}

export function formatStateChange({ before, after }: RunEvent): string[] {
  return [`before: ${formatHoverValue(before)}`, `after: ${formatHoverValue(after)}`];
}

/** Truncated so that the tooltip fits the page. */
const formatHoverValue = (value: Value): string => truncate(describeValue(value), 110);

/** From back to front: a large marker must not hide a dot. A dot's white edge separates it from what it overlaps. */
const SYMBOLS: { readonly [kind in Mark['kind']]: PlotlyPart } = {
  timer: { symbol: 'hourglass', size: 17, color: INK, line: { color: PAPER, width: 1 } },
  toss: { symbol: 'hexagon', size: 17, color: PAPER, line: { color: INK, width: HAIRLINE } },
  crash: { symbol: 'octagon', size: MARK, color: INK, line: { color: PAPER, width: 1 } },
  recover: { symbol: 'octagon', size: MARK, color: PAPER, line: { color: INK, width: HAIRLINE } },
  failure: { symbol: 'square', size: 17, color: '#d0003c', line: { color: INK, width: 2 } },
  decision: { symbol: 'star', size: MARK, color: DECISION, line: { color: INK, width: 2 } },
  still: { symbol: 'circle', size: DOT, color: PAPER, line: { color: INK, width: 2 } },
  dot: { symbol: 'circle', size: DOT + 1, color: INK, line: { color: PAPER, width: 1 } },
};

export function drawMarks(marks: readonly Mark[]): PlotlyPart[] {
  return (Object.keys(SYMBOLS) as Mark['kind'][]).flatMap<PlotlyPart>((kind) => {
    const items = marks.filter((mark) => mark.kind === kind);
    if (items.length === 0) return [];
    return createTrace(items, {
      mode: 'markers',
      name: kind,
      meta: kind,
      showlegend: false,
      cliponaxis: false,
      marker: { opacity: 1, ...SYMBOLS[kind] },
      hover: items.map(({ hover }) => hover),
    });
  });
}

/** A triangle at the start of each traitor's line. */
export function drawTraitorMarks(run: Run, start: number): PlotlyPart[] {
  if (run.byzantine.length === 0) return [];
  const starts = run.byzantine.map((y) => ({ x: start, y }));
  return [
    createTrace(starts, {
      mode: 'markers',
      name: 'traitor',
      meta: 'traitor',
      showlegend: false,
      cliponaxis: false,
      marker: { symbol: 'triangle-down', size: MARK, color: TRAITOR, line: { color: INK, width: 2 } },
      hoverinfo: 'name',
    }),
  ];
}

/** A line for each node: dotted while it is down, and dashed and coloured for a traitor. */
export function drawNodeLines(run: Run, start: number, end: number): PlotlyPart[] {
  return Array.from({ length: run.nodes }, (_, node) => node).flatMap((node) => {
    const traitor = run.byzantine.includes(node);
    const turns = run.events.filter(
      (event) => event.node === node && (event.kind === 'crash' || event.kind === 'recover'),
    );
    const times = [0, ...turns.map(({ time }) => time), Infinity];
    return times.slice(1).flatMap<PlotlyPart>((ends, i) => {
      const [since, until] = [Math.max(times[i] as number, start), Math.min(ends, end)];
      if (since >= until) return [];
      const up = turns[i - 1]?.kind !== 'crash';
      const line = up
        ? { color: traitor ? TRAITOR : INK, width: HAIRLINE, dash: traitor ? '18px,6px' : 'solid' }
        : { color: FAINT, width: HAIRLINE, dash: '1px,7px' };
      return createTrace(
        [since, until].map((x) => ({ x, y: node })),
        {
          mode: 'lines',
          meta: up ? 'node' : 'down',
          name: traitor ? 'traitor' : 'node',
          showlegend: false,
          line,
        },
      );
    });
  });
}
