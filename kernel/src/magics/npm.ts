/**
 * Packages from a cell: a line `%npm install d3` installs it into the notebook's folder, as `%pip` does in Python's kernel.
 */
import childProcess from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { adviseInstallFromClone } from '../modules/unpublished-packages.js';
import { findNpm } from './find-npm.js';

const LINE = /^[ \t]*%npm(?:[ \t]+(.*))?$/gm;
/** An argument; quotes allow spaces in a path. */
const ARGUMENT = /"([^"]*)"|'([^']*)'|\S+/g;

/** What follows %npm is one of npm's commands, or packages to install. */
const COMMANDS = new Set([
  'install',
  'i',
  'add',
  'uninstall',
  'remove',
  'update',
  'list',
  'ls',
  'view',
  'help',
]);

/** A cell without its lines for npm, which leave their place, and what these ask for. */
export function extractNpmMagics(code: string): {
  readonly code: string;
  readonly asked: readonly (readonly string[])[];
} {
  const asked = [...code.matchAll(LINE)].map(([, words = '']) => {
    const given = [...words.matchAll(ARGUMENT)].map(([bare, double, single]) => double ?? single ?? bare);
    return COMMANDS.has(given[0] ?? 'help') ? given : ['install', ...given];
  });
  return { code: code.replace(LINE, (line) => ' '.repeat(line.length)), asked };
}

/**
 * Runs npm in `folder`, and installs the types of packages that bring none.
 *
 * @throws Error where it fails; npm has printed why
 */
export function runNpm(folder: string, asked: readonly string[]): void {
  const isInstall = ['install', 'i', 'add'].includes(asked[0] as string);
  if (isInstall) asked.slice(1).forEach(refuseUnpublished);
  const { PATH = '' } = process.env;
  const program = findNpm(process.execPath, PATH);
  // Install scripts call `node`, and the kernel's may be the only one on the machine.
  const env = { ...process.env, PATH: [dirname(process.execPath), PATH].join(delimiter) };
  const run = (args: readonly string[], stdio: 'inherit' | 'ignore') =>
    // Into this folder, not into that of a project around it.
    childProcess.execFileSync(
      process.execPath,
      [program, ...args, '--prefix', '.', '--no-audit', '--no-fund'],
      {
        cwd: folder,
        env,
        stdio,
      },
    );
  try {
    run(asked, 'inherit');
  } catch {
    throw new Error(`npm ${asked.join(' ')} failed.`);
  }
  if (!isInstall) return;
  for (const types of asked.slice(1).flatMap((name) => typesMissing(folder, name))) {
    try {
      run(['install', types], 'ignore');
    } catch {
      // Nobody has written them.
    }
  }
}

/** Throws if `spec` asks the registry for one of our packages: by name, with a version, or under an alias. */
function refuseUnpublished(spec: string): void {
  const [, name = ''] = /^(?:.+@npm:)?([^@]+)(?:@[^:/\\]*)?$/.exec(spec) ?? [];
  const advice = adviseInstallFromClone(name);
  if (advice) throw new Error(advice.join('\n'));
}

/** The package of a package's types, where it has none itself. `given` may name a version. */
function typesMissing(folder: string, given: string): string[] {
  const [, name] = /^(@?[^@]+)/.exec(given) ?? [];
  const path = join(folder, 'node_modules', name ?? '', 'package.json');
  if (name === undefined || name.startsWith('-') || name.startsWith('@types/') || !existsSync(path))
    return [];
  const text = readFileSync(path, 'utf8');
  if (/"(types|typings)"/.test(text) || existsSync(join(dirname(path), 'index.d.ts'))) return [];
  return [`@types/${name.replace('@', '').replace('/', '__')}`];
}
