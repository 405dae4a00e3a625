import type { Sweep } from '../../engines/sweep/sweep.js';
import type { RecordedSweep } from '../../sweep-files/recorded-types.js';
import {
  completePoints,
  deriveProvenance,
  SWEEP_FORMATS,
  serializeSweep,
} from '../../sweep-files/serialize-sweep.js';
import { checkString } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { requireOwnCell } from '../../util/cells/require-own-cell.js';
import { expandPath } from '../../util/files/user-path.js';
import { VERSION } from '../../util/package/version.js';
import { checkSweep } from '../core/check-arguments.js';

/**
 * Saves a sweep with its outcomes, its measures and all its parameters, including the defaults, as `quorumlab sweep --out` does. `recorded` loads it again.
 * Settings that are not parameters, such as the partitions inside your own system, are not saved.
 *
 * The table has a row for each outcome at each point, or one with an empty `outcome` if the system has none. Results have twelve
 * significant digits. Besides the parameters, the counts, the rates and the measures, it has these columns where they are needed:
 *
 * | Column | Meaning |
 * | --- | --- |
 * | `unfinished` | the trials that were cut off |
 * | `trials with violations` | the trials in which a node decided twice, differently |
 * | `confidence level` | that of the intervals, if it is not 0.95 |
 *
 * A parameter whose name could be mistaken for another column gets a suffix: `rate (parameter)`. In CSV, text that a
 * spreadsheet would evaluate gets a leading apostrophe: `'=high`. `recorded` removes both. Booleans, delays and `Infinity`
 * are stored as text, spelled as on the command line. `recorded` restores the booleans, and leaves the others as text.
 *
 * The provenance is beside `rows` in JSON, and under the key `quorumlab` in the metadata of a Parquet file. That of a CSV is under
 * `notes` in `<name>.csv-metadata.json`, in the W3C's format for [tabular metadata](https://www.w3.org/TR/tabular-metadata/).
 * An optional `loss` or `channels` is absent from it unless you gave it. A default that differs between the points, such as a
 * protocol's size, has a column and is listed under `derived`, but has no flag in the recorded command.
 *
 * @param path ends in .csv, .json or .parquet; missing folders are created, and an existing file is replaced atomically
 * @returns the path, with a leading `~` replaced by the home folder
 * @throws ArgumentError for another extension, a path that cannot be written, or a sweep that has a point twice
 * @example
 * const swept = sweep(paxosRound, { loss: [0, 0.2, 0.4] }, { trials: 200 });
 * await saveSweep(swept, 'out/round.csv');
 * recorded('out/round.csv').points.length   // 3
 */
export async function saveSweep<Outcome extends string>(
  sweep: Sweep<Outcome> | RecordedSweep,
  path: string,
): Promise<string> {
  checkSweep('saveSweep', sweep);
  checkString('path of saveSweep', path);
  const format = SWEEP_FORMATS.find((name) => path.toLowerCase().endsWith(`.${name}`));
  if (format === undefined) {
    throw new ArgumentError(`The path of a sweep must end in .csv, .json or .parquet, but is '${path}'.`);
  }
  requireOwnCell('saves a file');
  const { saveFile } = await import('./save.node.js');
  const expanded = expandPath(path);
  const complete = completePoints(sweep);
  const files = await serializeSweep(complete, expanded, format, deriveProvenance(complete, VERSION));
  for (const [file, content] of files) await saveFile(file, content);
  return expanded;
}
