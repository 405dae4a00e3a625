/** The set-up step that builds our packages with scripts/build.mjs. */
import { join } from 'node:path';
import { hashFiles, readStamp, writeStamp } from './build-stamp.mjs';

const program = 'scripts/build.mjs';

/** The output folders, each replaced as a whole. */
const outputs = ['dist', 'export/dist', 'kernel/dist'];

/** The inputs of the build. */
const sources = [
  ...['src', 'export/src', 'kernel/src', 'tsconfig.json', 'node_modules/typescript/package.json', program],
  ...['scripts/lib/bundle.mjs', 'kernel/bundle.mjs', 'node_modules/rolldown/package.json'],
  ...['scripts/lib/layers.mjs', 'scripts/lib/forwarding-modules.mjs', 'scripts/lib/deprecated-paths.json'],
  ...['tsconfig.build.json', 'export/tsconfig.build.json', 'kernel/tsconfig.build.json'],
];

/** @param {string} root */
export const hashOfSources = (root) => hashFiles(root, sources);

/**
 * @param {import('./paths.mjs').Places} places
 * @param {() => string} node
 * @returns {import('./setup.mjs').Step}
 */
export function buildStep({ root }, node) {
  const current = () => hashOfSources(root);
  return {
    name: 'Build',
    isDone: () => outputs.every((path) => readStamp(join(root, path)) === current()),
    async run(exec) {
      const hash = current();
      await exec(node(), [join(root, program)]);
      for (const path of outputs) writeStamp(join(root, path), hash);
    },
  };
}
