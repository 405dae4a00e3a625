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
  return {
    name: 'Build',
    isDone: () =>
      names.every((name) => isBuilt(root, name)) &&
      (!names.includes('quorumlab-kernel') || describeSnapshotStamp(root).isCurrent),
    async run(exec) {
      await exec(node(), [join(root, 'scripts', 'build.mjs'), '--if-changed', ...names]);
    },
  };
}
