/** Argument parsing and help texts for workbook.mjs. */
import { resolve } from 'node:path';
import { UserError } from './errors.mjs';
import { expandHome } from './paths.mjs';

const overview = `Usage: npm start | npm test | npm run COMMAND

  npm start           open the workbook in JupyterLab
  npm test            test that the workbook works (npm test -- all runs every test)
  npm run setup       install and build only
  npm run build       build the library, the export package and the kernel
  npm run lint        check the format and the lint rules
  npm run typecheck   check the types
  npm run bench       run the benchmarks
  npm run notebooks   run the notebooks and save their outputs
  npm run site        build the workbook as a static site
  npm run nbgrader    run nbgrader in a course folder
  npm run format      format the code
  npm run docs        regenerate the API reference

Every command first installs and builds what it needs.
Put options after two dashes: npm start -- --no-browser --port 8899
In PowerShell, type npm.cmd instead of npm.
Help for one command: npm start -- --help`;

const help = {
  setup: `Usage: npm run setup

Installs everything the workbook needs into this folder: .venv (JupyterLab, and another Node.js if yours is
unsuitable), node_modules, dist and the notebook kernel. Completed steps are skipped, and interrupted steps are
run again. Logs are written to .setup/logs. The tools for tests, docs and the site are installed by the first
command that needs them.`,

  start: `Usage: npm start -- [options]

Copies the notebooks to work/, or merges their new versions into your copies there. Then starts JupyterLab and
opens the notebook in which you last worked, or work/0-one-sitting.ipynb at the first start. The server
listens only on 127.0.0.1 and requires a token, which is included in the URL that it prints.
Press Ctrl-C to stop it. Its log is .setup/logs/jupyterlab.log.

  --no-browser   print the URL without opening a browser (on a remote machine, combine it with
                 --port 8899 and ssh -L 8899:127.0.0.1:8899)
  --port N       listen on port N (default: 8888, or the next free port)
  --reset NAME   back up your copy of a notebook, such as 04, and replace it with the original
  --originals    open the originals in notebooks/, and leave work/ as it is (for contributors)
  --help         show this help

The token, the kernels' keys and the signatures of trusted notebooks are kept in ~/.quorumlab/runtime, or in
the temporary folder if your home folder cannot keep them private. If Firefox or Chromium is a snap, which
cannot open hidden folders, they are in ~/quorumlab-runtime. Set JUPYTER_RUNTIME_DIR to put the token and the
kernels' keys elsewhere.`,

  build: `Usage: npm run build

Builds the library, the export package and the kernel. A package whose inputs are unchanged is skipped.`,

  lint: `Usage: npm run lint

Checks the code's format and lint rules with Biome, and the format of the notebooks' cells. It changes nothing;
npm run format applies the fixes.`,

  typecheck: `Usage: npm run typecheck

Checks the types of all sources, tests and scripts with tsc, after building the packages that they import.`,

  test: `Usage: npm test -- [quick | ci | all] [filters and options for vitest]

Runs the tests. Those that need a missing program, such as a browser or Redis, are skipped and listed; see
test/README.md. A filter searches all tests, and only the selected ones are prepared and run. Ends with a line
"N passed, N failed". Examples:

  npm test                         the library, and each user's task from end to end
  npm test -- quick                format, lint, types and the fast tests of the library
  npm test -- ci                   every check, and the tests of every feature (takes much longer)
  npm test -- all                  the same, and the release tier, which repeats checks with more and larger cases
  npm test -- all --shard=1/3      the first third of all test files, by duration
  npm test -- test/engines         the test files whose path contains test/engines
  npm test -- -t "replays"         the tests whose name contains "replays"`,

  bench: `Usage: npm run bench -- [TOPIC ...]

Runs the default benchmarks, or the named topics. See bench/README.md.`,

  site: `Usage: npm run site -- [--serve [--port N] | --check]

Builds the workbook as a static site in site/: chapters to read, and notebooks that run in the browser.

  --serve    serve the site on 127.0.0.1 until you press Ctrl-C
  --port N   with --serve, listen on port N (default: 8000)
  --check    run all notebooks on the site, compare their outputs, and audit every chapter (takes minutes)`,

  nbgrader: `Usage: npm run nbgrader -- COURSE [arguments for nbgrader]

Installs nbgrader in its own environment and runs it in the folder COURSE. Create that folder with
npx --no-install quorumlab course new. Examples:

  npm run nbgrader -- ../agreement autograde 04-two-generals
  npm run nbgrader -- ../agreement lab

The second opens JupyterLab with nbgrader's manual grading pages.`,

  notebooks: `Usage: npm run notebooks -- [--check] [NOTEBOOK ...]

Runs all notebooks, or the named ones, each in a fresh kernel, and saves their outputs.

  --check   compare with the saved outputs instead, and report the cell that differs`,

  format: `Usage: npm run format -- [PATH ...]

Formats the code with Biome, and applies its safe fixes.`,

  docs: `Usage: npm run docs

Regenerates docs/api/ from the doc comments.`,
};

/** @param {string} message */
const usageError = (message) => new UserError(message, 2);

/**
 * @typedef {{ command: 'help', text: string }
 *   | { command: 'setup' | 'build' | 'lint' | 'typecheck' | 'docs' }
 *   | { command: 'start', browser: boolean, port: number | undefined, originals?: boolean, reset?: string }
 *   | { command: 'test', rest: string[] }
 *   | { command: 'bench' | 'notebooks' | 'site' | 'format', rest: string[] }
 *   | { command: 'nbgrader', course: string, rest: string[] }} Request
 */

/**
 * @param {string[]} args what follows `node scripts/workbook.mjs`
 * @param {Record<string, string | undefined>} [env]
 * @returns {Request}
 * @throws {UserError} with exit code 2
 */
export function parse(args, env = process.env) {
  const [command, ...rest] = args;
  if (command === undefined || command === '--help' || command === '-h' || command === 'help') {
    return { command: 'help', text: overview };
  }
  if (!Object.hasOwn(help, command)) {
    throw usageError(`Unknown command "${command}". Use one of: ${Object.keys(help).join(', ')}.`);
  }
  const known = /** @type {keyof typeof help} */ (command);
  if (rest.includes('--help') || rest.includes('-h')) return { command: 'help', text: help[known] };
  refuseConsumedOptions(known, env);
  switch (known) {
    case 'start':
      return parseStart(rest);
    case 'setup':
    case 'build':
    case 'lint':
    case 'typecheck':
    case 'docs':
      if (rest.length > 0) throw usageError(`${known} takes no arguments, but was given "${rest[0]}".`);
      return { command: known };
    case 'nbgrader': {
      const [course, ...others] = rest;
      if (course === undefined)
        throw usageError(
          'nbgrader needs the folder of a course, as in: npm run nbgrader -- ../agreement list',
        );
      // npm runs scripts in the folder of package.json. INIT_CWD is where the user called it.
      return { command: 'nbgrader', course: resolve(env.INIT_CWD ?? '.', expandHome(course)), rest: others };
    }
    default:
      return { command: known, rest };
  }
}

/**
 * For each command, an example, and the variables in which npm records our options when it takes them for its own.
 * @type {Record<string, { example: string, variables: string[] }>}
 */
const CONSUMED_OPTIONS = {
  start: { example: 'start -- --no-browser --port 8899', variables: ['port', 'originals', 'reset'] },
  site: { example: 'run site -- --serve', variables: ['serve', 'port', 'check'] },
  notebooks: { example: 'run notebooks -- --check', variables: ['check'] },
};

/**
 * npm consumes the options that do not follow `--`, and PowerShell can remove those dashes. Without its option, a command
 * would do something else: `notebooks` would overwrite the outputs that it was asked to check.
 * @param {string} command
 * @param {Record<string, string | undefined>} env
 */
function refuseConsumedOptions(command, env) {
  const { variables = [] } = CONSUMED_OPTIONS[command] ?? {};
  // `browser` is also a setting of npm's own, which --no-browser empties.
  const isConsumed =
    variables.some((name) => env[`npm_config_${name}`] !== undefined) ||
    (command === 'start' && env.npm_config_browser === '');
  if (isConsumed) throw usageError(explainDashes(command));
}

/** @param {string} command */
const explainDashes = (command) =>
  `npm did not pass the option on. Put two dashes before it, as in: npm ${CONSUMED_OPTIONS[command]?.example} ` +
  '(PowerShell can drop them, so there type npm.cmd instead of npm).';

/**
 * `parseArgs` of node:util is missing before Node 18.3, and the set-up runs on every Node 18.
 * @param {string[]} rest
 * @returns {Request}
 */
function parseStart(rest) {
  let browser = true;
  /** @type {number | undefined} */
  let port;
  /** @type {{ originals?: boolean, reset?: string }} */
  const copies = {};
  for (let i = 0; i < rest.length; i++) {
    const word = String(rest[i]);
    if (word === '--no-browser') {
      browser = false;
    } else if (word === '--port') {
      port = parsePort(rest[++i]);
    } else if (word.startsWith('--port=')) {
      port = parsePort(word.slice('--port='.length));
    } else if (word === '--originals') {
      copies.originals = true;
    } else if (word === '--reset' || word.startsWith('--reset=')) {
      const name = word === '--reset' ? rest[++i] : word.slice('--reset='.length);
      if (!name || name.startsWith('-'))
        throw usageError('--reset needs a notebook, as in: npm start -- --reset 04');
      copies.reset = name;
    } else if (!word.startsWith('-')) {
      // From version 11, npm leaves no trace of an option that it consumed, other than its value.
      throw usageError(`Unexpected "${word}". If it is the value of an option, ${explainDashes('start')}`);
    } else {
      throw usageError(
        `Unknown option "${word}". npm start takes --no-browser, --port N, --reset NAME, --originals and --help.`,
      );
    }
  }
  if (copies.originals && copies.reset)
    throw usageError('--reset applies to your copies in work/. Remove --originals.');
  return { command: 'start', browser, port, ...copies };
}

/** @param {string | undefined} text */
function parsePort(text) {
  if (text === undefined) throw usageError('--port needs a number, as in: npm start -- --port 8899');
  const port = Number(text);
  if (!/^\d+$/.test(text) || port < 1 || port > 65535) {
    throw usageError(`--port takes a whole number from 1 to 65535, not "${text}".`);
  }
  return port;
}
