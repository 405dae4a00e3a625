/** Dispatches a command of workbook.mjs and sets the exit code. */
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { parse } from './arguments.mjs';
import { build, lint, typecheck } from './code-checks.mjs';
import { UserError } from './errors.mjs';
import { commandsOf, pythonOf, sitePackagesOf } from './paths.mjs';
import { setUp, WORKBOOK } from './setup.mjs';
import { start } from './start-jupyterlab.mjs';
import { updateCopies } from './student-copies.mjs';
import { foreground } from './subprocess.mjs';

/** @type {readonly import('./setup.mjs').Part[]} */
const SITE = [...WORKBOOK, 'siteLibraries', 'siteGenerators'];

/** @param {string[]} args */
export async function main(args) {
  try {
    process.exitCode = await run(parse(args));
  } catch (error) {
    if (!(error instanceof UserError)) throw error; // a bug, so the stack trace is useful
    console.error(error.message);
    process.exitCode = error.code;
    // The last line must show a failure even if no test ran.
    if (args[0] === 'test' && error.code !== 2) console.log('0 passed, 1 failed');
  }
}

/**
 * @param {import('./arguments.mjs').Request} request
 * @returns {Promise<number>} the exit code
 */
async function run(request) {
  if (request.command === 'help') {
    console.log(request.text);
    return 0;
  }
  if (request.command === 'start') {
    const tools = await setUp();
    if (!request.originals) await updateCopies(tools, request.reset);
    return start(tools, request);
  }
  if (request.command === 'build') return build();
  if (request.command === 'lint') return lint();
  if (request.command === 'typecheck') return typecheck();
  if (request.command === 'nbgrader') return runNbgrader(request);
  if (request.command === 'test') return (await import('./run-tests.mjs')).test(request.rest);
  const { node, python, places, env } = await setUp(listParts(request));
  const run = (/** @type {string} */ file, /** @type {string[]} */ ...args) =>
    foreground(file, args, { cwd: places.root, env });
  switch (request.command) {
    case 'format': {
      const biome = join('node_modules', '@biomejs', 'biome', 'bin', 'biome');
      const code = await run(node, biome, 'check', '--write', ...request.rest);
      return code !== 0 || request.rest.length > 0
        ? code
        : run(node, join('scripts', 'format-notebooks.mjs'));
    }
    case 'docs':
      return run(node, join('docs', 'api.mjs'));
    case 'bench':
      return run(node, join('bench', 'main.ts'), ...request.rest);
    case 'site':
      return run(node, join('web', 'build', 'site.mjs'), ...request.rest);
    case 'notebooks': {
      const files = request.rest.filter((word) => word !== '--check');
      const check = files.length < request.rest.length;
      return run(python, join('scripts', 'notebooks.py'), check ? 'check' : 'write', ...files);
    }
    default:
      console.log('Everything is set up. Next: npm start');
      return 0;
  }
}

/**
 * @param {{ command: string, rest?: string[] }} request
 * @returns {readonly import('./setup.mjs').Part[]} what the command needs
 */
function listParts({ command, rest = [] }) {
  switch (command) {
    case 'format':
      return ['formatter'];
    case 'docs':
      return ['apiReference', 'quorumlab'];
    case 'bench':
      // The benchmarks share models and the browser's driver with the tests.
      return [...WORKBOOK, 'testRunner'];
    case 'site':
      return rest.includes('--check') ? [...SITE, 'testRunner'] : SITE;
    default:
      return WORKBOOK;
  }
}

/**
 * @param {{ course: string, rest: string[] }} request
 * @param {typeof setUp} [prepare] for tests
 * @returns {Promise<number>} the exit code
 */
export async function runNbgrader({ course, rest }, prepare = setUp) {
  if (!existsSync(join(course, 'nbgrader_config.py')))
    throw new UserError(
      `${course} is not a course folder: it has no nbgrader_config.py. Create one with: npx --no-install quorumlab course new`,
      2,
    );
  const { node, places, env } = await prepare([...WORKBOOK, 'nbgrader']);
  const { nbgraderVenv: venv } = places;
  // nbgrader finds its helper programs on the PATH.
  const PATH = [commandsOf(venv), env.PATH ?? env.Path].join(delimiter);
  // The kernel, and the templates, extensions and settings of the packages that this environment shares.
  const JUPYTER_PATH = join(places.venv, 'share', 'jupyter');
  const JUPYTER_CONFIG_PATH = join(places.venv, 'etc', 'jupyter');
  // `lab` opens JupyterLab with nbgrader's manual grading pages.
  const program = rest[0] === 'lab' ? ['jupyterlab', ...rest.slice(1)] : ['nbgrader', ...rest];
  // The paths in a course's configuration are stale if the clone has moved.
  const plugin = join(places.dist, 'grading', 'nbgrader');
  // iCloud marks workbook.pth as hidden, and Python then skips it. The environment's own packages must come first.
  const PYTHONPATH = [plugin, sitePackagesOf(venv), sitePackagesOf(places.venv)].join(delimiter);
  return foreground(pythonOf(venv), ['-m', ...program], {
    cwd: course,
    env: { ...env, QUORUMLAB_NODE: node, PYTHONPATH, PATH, JUPYTER_PATH, JUPYTER_CONFIG_PATH },
  });
}
