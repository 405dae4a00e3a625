/* A chart of a sweep may draw only the first outcome by default, which is easily taken for the protocol's success. */
import type { Sweep } from '../../engines/sweep/sweep.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { formatList } from '../../util/text/format-text.js';

const formatNames = (names: readonly string[]): string => formatList(names.map((name) => formatValue(name)));

/** Returns a sentence on the outcomes that a default has left out, for the alt text; empty if there are none. */
export function noteOmittedOutcomes(sweeps: readonly Sweep[], drawn: readonly string[]): string {
  const omitted = [...new Set(sweeps.flatMap(({ outcomes }) => outcomes))].filter(
    (name) => !drawn.includes(name),
  );
  return omitted.length === 0
    ? ''
    : ` The figure shows only ${formatNames(drawn)}, not ${formatNames(omitted)}.`;
}
