/** The set-up step that builds those of our packages whose inputs have changed. */
import { join } from 'node:path';
import { describeSnapshotStamp, isBuilt } from './build-inputs.mjs';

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
    isDone: () => listOutdated().length === 0,
    async run(exec) {
      await exec(node(), [join(root, 'scripts', 'build.mjs'), '--if-changed', ...names]);
    },
  };
}
