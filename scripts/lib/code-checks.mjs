/** `npm run build`, `npm run lint` and `npm run typecheck`, which need no Python. Each resolves to an exit code. */
import { join } from 'node:path';
import { PACKAGE_NAMES } from './build-inputs.mjs';
import { setUp } from './setup.mjs';
import { foreground } from './subprocess.mjs';

/**
 * The tools that the checked sources import. Without their types, `tsc` reports false errors.
 * @type {readonly import('./setup.mjs').Part[]}
 */
export const IMPORTED_TOOLS = ['testRunner', 'apiReference', 'siteLibraries'];

export async function build() {
  const code = await buildPackages(await setUp(IMPORTED_TOOLS), PACKAGE_NAMES);
  if (code === 0) console.log('dist, export/dist and kernel/dist are up to date.');
  return code;
}

export async function lint() {
  const tools = await setUp(['formatter']);
  const biome = join('node_modules', '@biomejs', 'biome', 'bin', 'biome');
  const sources = await runScript(tools, biome, 'check', '--error-on-warnings');
  const cells = await runScript(tools, join('scripts', 'format-notebooks.mjs'), '--check');
  return sources || cells;
}

export async function typecheck() {
  const tools = await setUp(IMPORTED_TOOLS);
  // Tests, benchmarks and the site import these packages' declarations.
  const built = await buildPackages(tools, ['quorumlab', 'quorumlab-export']);
  if (built !== 0) return built;
  const tsc = join('node_modules', 'typescript', 'bin', 'tsc');
  const cache = join(tools.places.setup, 'types.tsbuildinfo');
  const code = await runScript(tools, tsc, '--noEmit', '--incremental', '--tsBuildInfoFile', cache);
  if (code === 0) console.log('No type errors.');
  return code;
}

/**
 * Builds as npm's `prepare` does. The set-up's own build step would first install the kernel's Node, with Python.
 * @param {import('./setup.mjs').Tools} tools
 * @param {readonly string[]} names
 */
function buildPackages(tools, names) {
  return runScript(tools, join('scripts', 'build.mjs'), '--if-changed', ...names);
}

/**
 * @param {import('./setup.mjs').Tools} tools
 * @param {string[]} args
 */
function runScript({ node, places, env }, ...args) {
  return foreground(node, args, { cwd: places.root, env });
}
