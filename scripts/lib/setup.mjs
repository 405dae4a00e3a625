/** Defines the steps of the set-up and runs them in dependency order. */
import { existsSync, mkdirSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { PACKAGE_NAMES } from './build-inputs.mjs';
import { environment } from './child-environment.mjs';
import { diagnose } from './diagnose-failure.mjs';
import { CommandError, UserError } from './errors.mjs';
import { remove } from './file-operations.mjs';
import { writeLibraryPackage } from './library-package.mjs';
import { linkCompiler } from './link-compiler.mjs';
import { listWorkbookDependencies, TOOLS } from './lockfile.mjs';
import { findSystemNpm, isSystemNodeSupported, wheelNode } from './node-runtime.mjs';
import { commandsOf, places as here } from './paths.mjs';
import { addHolder, removeHolder, withLock } from './setup-lock.mjs';
import { startProgress } from './setup-progress.mjs';
import { buildStep } from './step-build.mjs';
import { npmStep } from './step-npm.mjs';
import { nbgraderStep, pythonStep, siteStep, testStep } from './step-python.mjs';
import { capture } from './subprocess.mjs';
import { writeJupyterFiles } from './write-jupyter-config.mjs';

/**
 * The tools that a finished set-up provides.
 * @typedef {{ node: string, python: string, places: import('./paths.mjs').Places,
 *   env: Record<string, string | undefined> }} Tools
 *
 * @typedef {(file: string, args: string[],
 *   options?: { cwd?: string, env?: Record<string, string | undefined> }) => Promise<string>} Exec
 *   runs a program; resolves to its output, throws a CommandError if its exit code is not 0
 *
 * @typedef {{ name: string, isDone: () => boolean, run: (exec: Exec) => Promise<void>, advice?: string | undefined }} Step
 *   `isDone` runs at every start, so it must be fast; `run` must be safe to repeat after an interruption;
 *   `advice` is shown after a failure whose cause is not recognized
 *
 * @typedef {import('./build-inputs.mjs').PackageName | keyof typeof TOOLS | 'jupyter' | 'pythonTestTools' | 'nbgrader'
 *   | 'siteGenerators'} Part something that a command can ask for
 */

/** Cuts a line of minified code in a failed step's output, but not an error that names two long paths. */
const MAX_QUOTED_LINE = 1000;

/**
 * What `npm start` needs.
 * @type {readonly Part[]}
 */
export const WORKBOOK = ['jupyter', ...PACKAGE_NAMES];

/**
 * Installs and builds whatever is missing or out of date in these parts.
 * @param {readonly Part[]} [parts]
 * @param {{ places?: import('./paths.mjs').Places, execute?: typeof capture }} [options] for tests
 * @returns {Promise<Tools>}
 * @throws {UserError} if a prerequisite is missing or a step fails
 */
export async function setUp(parts = WORKBOOK, { places = here, execute = capture } = {}) {
  const needs = (/** @type {string} */ name) => parts.some((part) => part === name);
  const npm = findSystemNpm();
  // In JupyterLab's terminal, this script itself runs on the wheel's Node, which must then stay installed.
  const ownNode =
    !isSystemNodeSupported(places.root) || !npm || process.execPath === wheelNode(places.venv)?.node;
  // Resolved lazily, because the Python step may install them.
  const node = () => (ownNode && wheelNode(places.venv)?.node) || process.execPath;
  const npmCommand = () => (npm ? [process.execPath, npm] : Object.values(wheelNode(places.venv) ?? {}));

  const builds = PACKAGE_NAMES.filter(needs);
  const environments = [
    ...(needs('pythonTestTools') ? [testStep(places)] : []),
    ...(needs('nbgrader') ? [nbgraderStep(places)] : []),
    ...(needs('siteGenerators') ? [siteStep(places)] : []),
  ];
  const needsPython = needs('jupyter') || environments.length > 0 || !npm || (ownNode && builds.length > 0);
  const python = needsPython ? [pythonStep(places, ownNode)] : [];
  const tools = Object.entries(TOOLS).flatMap(([name, packages]) => (needs(name) ? packages : []));
  const packages = [
    npmStep('npm packages', places, (all) => [...listWorkbookDependencies(all), ...tools], npmCommand),
  ];
  if (needs('siteGenerators')) {
    // VitePress has its own lockfile.
    const folders = { root: join(places.root, 'web', 'reading'), setup: places.setup };
    packages.push(npmStep('site generator', folders, listWorkbookDependencies, npmCommand));
  }
  // The steps of a stage run concurrently. npm runs on any Node, so it need not wait for the newer one.
  const stages = [
    ...(npm ? [[...python, ...packages]] : [python, packages]),
    [buildStep(places, node, builds), ...environments],
  ];
  await runPendingSteps(stages, places, execute);
  await linkCompiler(places.nodeModules);
  await writeLibraryPackage(places.root);
  if (needs('jupyter')) await writeJupyterFiles(places, node());
  // Make `node` on the PATH resolve to the chosen one. For the wheel, use the wrappers in .venv: the `npm` next to its
  // binary is a copy of what should be a symlink, and does not run.
  const folders = [...(node() === process.execPath ? [dirname(node())] : []), commandsOf(places.venv)];
  return { node: node(), python: places.python, places, env: environment(folders) };
}

/**
 * Runs the steps that are not done, stage by stage.
 * @param {Step[][]} stages
 * @param {import('./paths.mjs').Places} places
 * @param {typeof capture} [execute] for tests
 * @throws {UserError} if a step fails
 */
export async function runPendingSteps(stages, places, execute = capture) {
  if (stages.flat().every((step) => step.isDone())) return;
  // uv's cache records the URLs of its downloads, which may hold a token, so it is removed after a failure too.
  await runUnderLock(places, () => runStages(stages, places, execute).finally(() => remove(places.uvCache)));
}

/**
 * @param {import('./paths.mjs').Places} places
 * @param {() => Promise<void>} work
 */
async function runUnderLock({ logs, lock }, work) {
  try {
    mkdirSync(logs, { recursive: true });
    await withLock(lock, work, (pid) =>
      console.error(
        `Another set-up (process ${pid}) is running in this folder. Waiting for it to finish ...`,
      ),
    );
  } catch (error) {
    // Also explain a full disk or a permission error outside a step.
    const { code, message } = /** @type {NodeJS.ErrnoException} */ (error);
    const advice = code && !(error instanceof UserError) && diagnose(`${code} ${message}`);
    throw advice ? new UserError(`${message}\n\n${advice}`) : error;
  }
}

/**
 * @param {Step[][]} stages
 * @param {import('./paths.mjs').Places} places
 * @param {typeof capture} execute
 */
async function runStages(stages, places, execute) {
  // Another set-up may have done it while we waited.
  if (stages.flat().every((step) => step.isDone())) return;
  if (!existsSync(places.nodeModules))
    console.error('Setting up the workbook (the first time takes about a minute).');
  for (const stage of stages) {
    // Let the other steps finish when one fails, so that their work is kept.
    const pending = stage.filter((step) => !step.isDone());
    const results = await Promise.allSettled(pending.map((step) => runStep(step, places, execute)));
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  }
}

/**
 * @param {Step} step
 * @param {import('./paths.mjs').Places} places
 * @param {typeof capture} execute
 */
async function runStep({ name, run, advice }, { root, lock, logs }, execute) {
  const log = join(logs, `${name.replace(/:.*/, '').toLowerCase().replaceAll(' ', '-')}.log`);
  await remove(log);
  const ended = startProgress(name);
  try {
    await run(async (file, args, options) => {
      const tracked = {
        onStart: (/** @type {number} */ pid) => addHolder(lock, pid),
        onEnd: (/** @type {number} */ pid) => removeHolder(lock, pid),
      };
      const { code, output } = await execute(file, args, { cwd: root, ...options, ...tracked, log });
      if (code !== 0) throw new CommandError(code, output);
      return output;
    });
    ended(true);
  } catch (error) {
    ended(false);
    if (!(error instanceof CommandError)) throw error;
    const last = error.output.trimEnd().split(/\r?\n/).slice(-15);
    throw new UserError(`
${last.map((line) => `  | ${line.slice(0, MAX_QUOTED_LINE)}`).join('\n')}

The step "${name}" failed (${error.message}).
${diagnose(error.output) ?? advice ?? 'Fix the error shown above, then run the same command again.'}
The full output is in ${relative(process.cwd(), log) || log}`);
  }
}
