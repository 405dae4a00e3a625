/** The set-up step that builds those of our packages whose inputs have changed. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describeSnapshotStamp, isBuilt } from './build-inputs.mjs';

/** Git removes the sources that a release has dropped, but unpacking an archive does not. */
const ZIP_ADVICE = `If you unpacked a new ZIP file over an older version, its leftover files can break the build.
Do not delete this folder: your answers are in its subfolder "work". Unpack the ZIP file into an empty folder,
copy "work" there, with any course or other files of your own, and run the same command in the new folder.
Otherwise, fix the error shown above, then run the same command again.`;

/**
 * @param {import('./paths.mjs').Places} places
 * @param {() => string} node
 * @param {readonly import('./build-inputs.mjs').PackageName[]} names
 * @returns {import('./setup.mjs').Step}
 */
export function buildStep({ root }, node, names) {
  const listOutdated = () =>
    names.filter(
      (name) =>
        !isBuilt(root, name) || (name === 'quorumlab-kernel' && !describeSnapshotStamp(root).isCurrent),
    );
  return {
    get name() {
      return `Build: ${listOutdated().join(', ')}`;
    },
    advice: existsSync(join(root, '.git')) ? undefined : ZIP_ADVICE,
    isDone: () => listOutdated().length === 0,
    async run(exec) {
      await exec(node(), [join(root, 'scripts', 'build.mjs'), '--if-changed', ...names]);
    },
  };
}
