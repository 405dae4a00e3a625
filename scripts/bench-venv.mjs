/** Separate virtual environments for the benchmarks, so that their baselines are not installed into the workbook. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readStamp, writeStamp } from './lib/build-stamp.mjs';
import { diagnose } from './lib/diagnose-failure.mjs';
import { UserError } from './lib/errors.mjs';
import { remove } from './lib/file-operations.mjs';
import { places, pythonOf } from './lib/paths.mjs';
import { readInstallEnvironment } from './lib/pip-settings.mjs';
import { capture } from './lib/subprocess.mjs';

/**
 * Creates `.venv-bench/<topic>` with the given packages, unless it is up to date.
 * @param {string} topic
 * @param {string[]} packages with versions, such as ['simpy==4.1.2']
 * @returns {Promise<string>} the path of its Python
 * @throws {UserError} if there is no Python or a package cannot be installed
 */
export async function benchPython(topic, packages) {
  const venv = join(places.root, '.venv-bench', topic);
  const python = pythonOf(venv);
  const wanted = [venv, ...packages].join('\n');
  if (readStamp(venv) === wanted) return python;
  await remove(venv);
  await run(places.python, ['-m', 'venv', '--without-pip', venv]);
  writeFileSync(join(venv, '.gitignore'), '*\n');
  const env = await readInstallEnvironment(places.python);
  await run(
    places.python,
    ['-m', 'uv', 'pip', 'install', '--no-cache', '--python', python, ...packages],
    env,
  );
  writeStamp(venv, wanted);
  return python;
}

/**
 * @param {string} file
 * @param {string[]} args
 * @param {Record<string, string | undefined>} [env]
 */
async function run(file, args, env) {
  const { code, output } = await capture(file, args, env ? { env } : {});
  if (code !== 0)
    throw new UserError(`${output.trimEnd()}\n\n${diagnose(output) ?? `${file} exited with code ${code}.`}`);
}
