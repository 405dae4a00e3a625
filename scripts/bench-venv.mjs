/** Separate virtual environments for the benchmarks, so that their baselines are not installed into the workbook. */
import { join } from 'node:path';
import { places, pythonOf } from './lib/paths.mjs';
import { runPendingSteps } from './lib/setup.mjs';
import { venvStep } from './lib/step-python.mjs';

/**
 * Creates `.venv-bench/<topic>` with the given packages, unless it is up to date.
 * @param {string} topic
 * @param {string[]} packages with versions, such as ['simpy==4.1.2']
 * @returns {Promise<string>} the path of its Python
 * @throws {import('./lib/errors.mjs').UserError} if there is no Python or a package cannot be installed
 */
export async function benchPython(topic, packages) {
  const venv = join(places.root, '.venv-bench', topic);
  await runPendingSteps(
    [[venvStep(places, `Python packages for the ${topic} benchmark`, venv, { packages })]],
    places,
  );
  return pythonOf(venv);
}
