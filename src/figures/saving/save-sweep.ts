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
