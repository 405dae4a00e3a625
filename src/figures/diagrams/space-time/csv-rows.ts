import type { Run } from '../../../engines/simulate/run.js';
import type { Value } from '../../../model/value.js';
import type { Row } from '../../core/figure-types.js';
import type { AnalysedCut } from './analyse-cuts.js';

const COLUMNS = 'what time node kind name from to number message arrived before after decided'.split(' ');
/** Gives every row the same columns, in the same order. */
const EMPTY_ROW: Row = Object.fromEntries(COLUMNS.map((column) => [column, null]));

/**
 * A row for each event and message, and for each cut and node the time of the node's first event after the
 * cut.
 *
 * @param all the events of the whole run
 */
export function tabulateRun(run: Run, all: Run['events'], cuts: readonly AnalysedCut[]): Row[] {
  const text = (value: Value | undefined): string | null =>
    value === undefined ? null : JSON.stringify(value);
  const events = run.events.map((event) => ({
    what: 'event',
    time: event.time,
    node: event.node,
    kind: event.kind,
    name: event.name ?? null,
    from: event.from ?? null,
    number: event.number ?? null,
    message: text(event.message),
    before: text(event.before),
    after: text(event.after),
    decided: text(event.decided),
  }));
  const messages = run.messages.map((message) => ({
    what: 'message',
    time: message.sent,
    node: message.from,
    kind: message.lost ? 'lost' : message.arrived === null ? 'under way' : 'arrived',
    from: message.from,
    to: message.to,
    number: message.number,
    message: text(message.message),
    arrived: message.arrived,
  }));
  const places = cuts.flatMap(({ name, cut, orphans }) =>
    cut.map((place, node) => ({
      what: 'cut',
      time: place === null ? null : (all[place]?.time ?? null),
      node,
      kind: orphans.length === 0 ? 'consistent' : 'not consistent',
      name,
    })),
  );
  return [...events, ...messages, ...places].map((row) => ({ ...EMPTY_ROW, ...row }));
}
