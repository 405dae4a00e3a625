/** The set-up: which steps there are, which wait for which, and the tools they leave behind. */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { environment } from './child-environment.mjs';
import { diagnose } from './diagnose-failure.mjs';
import { CommandError, UserError } from './errors.mjs';
import { writeJupyterFiles } from './jupyter-files.mjs';
import { findSystemNpm, isSystemNodeSupported, wheelNode } from './node-runtime.mjs';
import { commandsOf, places as here } from './paths.mjs';
import { addHolder, removeHolder, withLock } from './setup-lock.mjs';
import { startProgress } from './setup-progress.mjs';
import { buildStep } from './step-build.mjs';
import { npmStep } from './step-npm.mjs';
import { nbgraderStep, pythonStep, siteStep, testStep } from './step-python.mjs';
import { capture } from './subprocess.mjs';

/**
 * What a finished set-up offers the other commands.
 * @typedef {{ node: string, python: string, places: import('./paths.mjs').Places,
 *   env: Record<string, string | undefined> }} Tools
 *
 * @typedef {(file: string, args: string[],
 *   options?: { cwd?: string, env?: Record<string, string | undefined> }) => Promise<string>} Exec
 *   runs a program; resolves to its output, throws a Failed where its exit code is not 0
 *
 * @typedef {{ name: string, isDone: () => boolean, run: (exec: Exec) => Promise<void> }} Step
 *   `isDone` must be quick: it is asked at every start; `run` may be interrupted anywhere, and then is run again
 */

/**
 * Does what is not done yet.
 * @param {{ tests?: boolean, site?: boolean, nbgrader?: boolean, places?: import('./paths.mjs').Places, execute?: typeof capture }} [options]
 *   `tests`, `site`, `nbgrader`: what the commands of these names need as well; the others are for the set-up's own tests
 * @returns {Promise<Tools>}
 * @throws {UserError} where something is missing or a step failed
 */
export async function setUp({
  tests = false,
  site = false,
  nbgrader = false,
  places = here,
  execute = capture,
} = {}) {
  const npm = findSystemNpm();
  const ownNode = !isSystemNodeSupported(places.root) || !npm;
  // Asked for late: a step may be what puts them there.
  const node = () => (ownNode && wheelNode(places.venv)?.node) || process.execPath;
  const npmCommand = () => (npm ? [process.execPath, npm] : Object.values(wheelNode(places.venv) ?? {}));
  const python = pythonStep(places, ownNode);
  const packages = npmStep(places, npmCommand);
  // Those in one row do not need each other. npm runs on any Node, so it need not wait for the newer one.
  const rows = [
    ...(npm ? [[python, packages]] : [[python], [packages]]),
    [
      buildStep(places, node),
      ...(tests ? [testStep(places)] : []),
      ...(site ? [siteStep(places)] : []),
      ...(nbgrader ? [nbgraderStep(places)] : []),
    ],
  ];
  if (!rows.flat().every((step) => step.isDone()))
    await underLock(places, () => runRows(rows, places, execute));
  writeJupyterFiles(places, node());
  // Programs that call `node` by its name get the chosen one: .venv's commands call .venv's. (The folder of
  // that Node itself must not be in PATH: the `npm` beside it, copied where a link was meant, does not run.)
  const folders = [...(node() === process.execPath ? [dirname(node())] : []), commandsOf(places.venv)];
  return { node: node(), python: places.python, places, env: environment(folders) };
}

/**
 * @param {import('./paths.mjs').Places} places
 * @param {() => Promise<void>} work
 */
async function underLock({ setup, logs, lock }, work) {
  try {
    mkdirSync(logs, { recursive: true });
    writeFileSync(join(setup, '.gitignore'), '*\n');
    await withLock(lock, work, (pid) =>
      console.error(`Another set-up (process ${pid}) is at work in this folder; waiting for it to end.`),
    );
  } catch (error) {
    // A full disk, or a folder that is another user's, is said in plain words here too.
    const { code, message } = /** @type {NodeJS.ErrnoException} */ (error);
    const advice = code && !(error instanceof UserError) && diagnose(`${code} ${message}`);
    throw advice ? new UserError(`${message}\n\n${advice}`) : error;
  }
}

/**
 * @param {Step[][]} rows
 * @param {import('./paths.mjs').Places} places
 * @param {typeof capture} execute
 */
async function runRows(rows, places, execute) {
  // Another set-up may have done it while we waited.
  if (rows.flat().every((step) => step.isDone())) return;
  console.error('Setting up the workbook (the first time takes about a minute).');
  for (const row of rows) {
    // Where one of a row fails, the other's work is kept.
    const left = row.filter((step) => !step.isDone());
    const results = await Promise.allSettled(left.map((step) => runStep(step, places, execute)));
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  }
  rmSync(places.uvCache, { recursive: true, force: true });
}

/**
 * @param {Step} step
 * @param {import('./paths.mjs').Places} places
 * @param {typeof capture} execute
 */
async function runStep({ name, run }, { root, lock, logs }, execute) {
  const log = join(logs, `${name.toLowerCase().replaceAll(' ', '-')}.log`);
  rmSync(log, { force: true });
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
${last.map((line) => `  | ${line.slice(0, 200)}`).join('\n')}

The step "${name}" failed (${error.message}).
${diagnose(error.output) ?? 'What went wrong stands above; once that is mended, run the same command again.'}
All of its output is in ${relative(process.cwd(), log) || log}`);
  }
}

/**
 * The Node that a finished set-up runs on, without setting anything up.
 * @param {import('./paths.mjs').Places} [places]
 * @returns {string | undefined}
 */
export function chosenNode(places = here) {
  if (isSystemNodeSupported(places.root)) return process.execPath;
  const node = wheelNode(places.venv)?.node;
  return node && existsSync(node) ? node : undefined;
}
