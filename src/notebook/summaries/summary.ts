/* What a cell shows of a value, and its HTML and plain text. */

import { countListedNodes } from '../../engines/results/result-provenance.js';
import type { Run } from '../../engines/results/run-record.js';
import { escapeMarkup, formatHeading, truncate } from '../../figures/core/format-text.js';
import { displaySymbol, type MimeBundle } from '../../jupyter/display.js';
import { disableMath, enableMath } from '../../jupyter/html-bundle.js';
import { NEXT_CALL_CLASS, NEXT_CALL_PREFIX } from '../../jupyter/next-call.js';
import type { Parameters } from '../../model/system.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { quoteString } from '../../util/text/format-text.js';
import type { Table } from '../table.js';

/** A line of plain text, or one with a formula in LaTeX between two texts. */
export type Line = string | readonly [before: string, latex: string, after: string];

export interface Summary {
  readonly table?: Table;
  /** A line that is false is left out. */
  readonly lines: readonly (Line | false)[];
  /** What the reader must know in order not to misread the value. Unlike its lines, a long list does not leave these out. */
  readonly caveats?: readonly (string | false)[];
  /** The run to draw below the text, and the code that stands for it, such as `x.run!`. */
  readonly drawn?: { readonly run: Run; readonly code: string };
  /** Names the calls that lead on, with code in backticks, in which `x` is the value. */
  readonly next: string;
}

/** A setting may be a long list, such as that of the messages to lose. */
const MAX_SETTING_LENGTH = 60;

export function formatSetting([name, value]: readonly [string, Parameters[string]]): string {
  // Otherwise `byzantine [3]` would read as three traitors.
  const noun = ['byzantine', 'crash'].includes(name) && countListedNodes(value) !== null ? ' at nodes' : '';
  return `${name}${noun} ${truncate(String(value), MAX_SETTING_LENGTH)}`;
}

/** Names a system with its settings, as in `paxos: nodes 5, loss 0.2`. */
export const nameSystem = (name: string, parameters: Parameters): string =>
  formatHeading(
    { name: name === 'system' ? 'your system' : name, parameters: {} },
    Object.entries(parameters).map(formatSetting),
  );

/** Returns the code that reads a field, such as `.success` or `['all agree']`. */
export const formatAccess = (field: string): string =>
  /^[A-Za-z_$][\w$]*$/.test(field) ? `.${field}` : `[${quoteString(field)}]`;

/** @param protocol the name of the built-in protocol that was changed, if any */
export const formatChange = (protocol: string | undefined, subject = 'The system'): string | false =>
  protocol !== undefined && `${subject} is a changed copy of ${protocol}.`;

export const formatWarning = (warning: string | undefined): string | false =>
  Boolean(warning) && `Warning: ${warning}`;

/**
 * Keeps one of the caveats that differ only in their numbers, and says where it applies.
 *
 * @param noun what the places are, in the plural
 */
export function mergeCaveats(
  caveats: readonly (readonly [place: string, text: string])[],
  noun: string,
): string[] {
  return [...groupBy(caveats, ([, text]) => text.replace(/\d[\d,.]*/g, '0')).values()].map((alike) => {
    const [place, text] = alike[0] as readonly [string, string];
    return `${text} (At ${place}${alike.length > 1 ? `, and similarly at ${alike.length - 1} more of the ${noun}` : ''}.)`;
  });
}

export function renderSummary({ table, lines, caveats = [], next }: Summary): MimeBundle {
  const shown = [...lines, ...caveats].filter((line) => line !== false);
  const above = table?.[displaySymbol]() as MimeBundle | undefined;
  const text =
    shown.length > 0 ? `<div style="white-space:pre-wrap">${shown.map(renderLine).join('\n')}</div>` : '';
  const usesValue = /(?<![\w'])x(?![\w:])/.test(next);
  const advice = `${NEXT_CALL_PREFIX}${usesValue ? ', if you name this value `x`' : ''}: ${next}`;
  const calls = escapeMarkup(advice).replace(/`(.*?)`/g, '<code>$1</code>');
  // Reports and the teacher's cards leave out this paragraph.
  const nextCall = `<p class="${NEXT_CALL_CLASS}" style="margin:.5em 0 0;font-size:90%">${calls}</p>`;
  return {
    'text/html': `${above?.['text/html'] ?? ''}${disableMath(text + nextCall)}`,
    'text/plain': [
      ...(above ? [above['text/plain']] : []),
      ...shown.map((line) => (typeof line === 'string' ? line : line.join('$'))),
      advice.replaceAll('`', ''),
    ].join('\n'),
  };
}

function renderLine(line: Line): string {
  if (typeof line === 'string') return escapeMarkup(line);
  const [before, latex, after] = line.map(escapeMarkup);
  return `${before}${enableMath(`\\(${latex}\\)`)}${after}`;
}
