/* Says in a caption where a user's rows come from. */
import { listRowDetails } from '../../../engines/compare/rows.js';
import type { Parameters } from '../../../model/system.js';
import { distinct } from '../../../util/collections.js';
import { formatList } from '../../../util/format-text.js';
import { capitalize, formatSettings } from '../../core/format-text.js';
import { describeRowSources, isSimulated } from '../../core/provenance.js';
import { formatCutoffNote, formatSpan, nameSystem } from '../captions.js';
import { describeMethod } from '../comparison/describe-method.js';
import type { PointRow } from '../heat-map/cells.js';
import { OWN_DATA } from './find-keys.js';
import { ORIGIN, type Table } from './table.js';

interface Basis {
  /** Whether the plotted values are estimates or means, or are computed from them. */
  readonly isSampled: boolean;
  /** The numbers of a user's rows that were combined. */
  readonly runs: readonly number[];
  /** What a row or its runs are drawn as. */
  readonly unit: 'point' | 'bar' | 'line';
}

/** @param drawn the results that the figure shows */
export function describeRows(
  rows: readonly PointRow[],
  keys: readonly Parameters[],
  drawn: readonly unknown[],
  { isSampled, runs, unit }: Basis,
): Pick<Table, 'subject' | 'sampling' | 'remarks' | 'sources' | 'fixed'> {
  const sources = describeRowSources(rows);
  const simulated = rows.filter(isSimulated);
  const details = listRowDetails(rows);
  const isShared =
    (among: readonly PointRow[]) =>
    ([name, value]: [string, unknown]): boolean =>
      /string|number/.test(typeof value) && among.every((row) => row[name] === value);
  const grid = Object.entries(details[0]?.point ?? {}).filter(isShared(details.map(({ point }) => point)));
  const names =
    details.length > 0 ? details.map(({ subject }) => subject) : sources.map(({ system }) => system);
  const systems = formatList(distinct(names.map(nameSystem)).filter(Boolean));
  const subject = [systems, formatSettings(Object.fromEntries(grid))].filter(Boolean).join(', ');
  const averaging = runs.length === 0 ? '' : `each ${unit} summarizes ${formatSpan(runs, 'run')}`;
  const method = formatCutoffNote(rows) + (details.length > 0 ? ` ${describeMethod(rows, drawn)}` : '');
  const common = { sources, fixed: Object.fromEntries(Object.entries(rows[0] ?? {}).filter(isShared(rows))) };

  if (simulated.length === 0 || simulated.length === rows.length) {
    const sentences = [isSampled ? describeSampling(rows, sources, unit) : '', capitalize(averaging)];
    const sampling = sentences.map((text) => text && ` ${text}.`).join('');
    return { ...common, subject, sampling, remarks: method };
  }
  const own = distinct(
    keys.flatMap((key, i) =>
      isSimulated(rows[i] as PointRow) || key[ORIGIN] ? [] : String(rows[i]?.protocol),
    ),
  );
  const ownSentence =
    own.length > 0 ? `${formatList(own)}: ${OWN_DATA}, not simulated` : `The ${OWN_DATA} are not simulated`;
  return {
    ...common,
    subject: `${subject ? `${subject} (simulated)` : 'a simulation'} and ${formatList(own) || OWN_DATA}`,
    sampling: ` ${ownSentence}${averaging && `; ${averaging}`}. ${systems ? `${systems}: simulated` : 'The simulation ran'} with ${describeSampling(simulated, sources, unit)}.`,
    remarks: method && `${method} These definitions and settings are those of the simulation.`,
  };
}

function describeSampling(rows: readonly PointRow[], sources: Table['sources'], unit: string): string {
  const list = (name: 'trials' | 'seed'): unknown[] =>
    distinct([...rows, ...sources].flatMap((one) => one[name] ?? []));
  const trials = list('trials').filter((count) => typeof count === 'number');
  if (trials.length === 0) return '';
  const seeds = list('seed').map(String);
  return `${formatSpan(trials, 'trial')} per ${unit}${seeds.length > 0 ? `, seed ${formatList(seeds)}` : ''}`;
}
