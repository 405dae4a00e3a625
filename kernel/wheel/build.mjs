// Builds the wheel: node kernel/wheel/build.mjs FOLDER
//
// What npm installs for the kernel goes into it as it is: zeromq has its binaries for all systems in its package, so that one
// wheel serves them all.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import { cp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findSystemNpm } from '../../scripts/lib/node-runtime.mjs';
import { pythonOf } from '../../scripts/lib/paths.mjs';
import { readInstallEnvironment } from '../../scripts/lib/pip-settings.mjs';

const here = dirname(fileURLToPath(import.meta.url));
const kernel = dirname(here);
const [folder] = process.argv.slice(2);
const npm = findSystemNpm();
if (folder === undefined || npm === undefined) {
  console.error(
    folder === undefined
      ? 'Usage: node kernel/wheel/build.mjs FOLDER'
      : 'Cannot find npm next to Node. Install a Node distribution that includes npm.',
  );
  process.exit(2);
}
const python = pythonOf(join(kernel, '..', '.venv'));
if (!existsSync(python) || !existsSync(join(kernel, 'dist'))) {
  console.error(`The clone is not set up: run \`npm run setup\` in ${dirname(kernel)} first.`);
  process.exit(2);
}

const made = mkdtempSync(join(tmpdir(), 'quorumlab-kernel-'));
try {
  await cp(here, made, { recursive: true });
  const node = join(made, 'quorumlab_kernel', 'node');
  mkdirSync(node);
  /** @param {string} cwd @param {string[]} args */
  const run = (cwd, ...args) => execFileSync(process.execPath, [npm, ...args], { cwd, encoding: 'utf8' });
  run(kernel, 'pack', '--ignore-scripts', '--pack-destination', made);
  // The output of `npm pack --json` differs between versions of npm; the file's name does not.
  const { name, version } = JSON.parse(readFileSync(join(kernel, 'package.json'), 'utf8'));
  run(
    node,
    'install',
    '--prefix',
    '.',
    '--omit=dev',
    '--ignore-scripts',
    '--no-audit',
    '--no-fund',
    '--omit-lockfile-registry-resolved', // the lockfile goes into the wheel, and a registry's URL may hold a secret
    join(made, `${name}-${version}.tgz`),
  );
  execFileSync(
    python,
    ['-m', 'uv', 'build', '--quiet', '--wheel', '--no-create-gitignore', '--out-dir', resolve(folder), made],
    { stdio: 'inherit', env: await readInstallEnvironment(python) },
  );
} finally {
  await rm(made, { recursive: true, force: true, maxRetries: 3 });
}
