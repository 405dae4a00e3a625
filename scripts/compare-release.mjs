/**
 * Compares today's public types with those of a release, as CONTRIBUTING.md describes. It lists the declarations that
 * differ, and compiles the calls that are kept for that release against the release itself.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { isBuilt } from './lib/build-inputs.mjs';
import { listFiles } from './lib/build-stamp.mjs';
import { UserError } from './lib/errors.mjs';
import { copyFile, remove } from './lib/file-operations.mjs';
import { places } from './lib/paths.mjs';
import { listChangedDeclarations } from './lib/public-declarations.mjs';
import { FILES, findReleasedCommit } from './lib/release-edits.mjs';
import { loadCompiler, runGit } from './lib/release-records.mjs';

/** Inside the clone, so that the release's sources find the installed packages. */
const checkout = join(places.setup, 'compared-release');

/** The folders of the packages that have public types. */
const PACKAGES = ['.', 'export'];

/** The settings of a user's project. */
const CALL_OPTIONS = {
  strict: true,
  noEmit: true,
  skipLibCheck: true,
  module: 'nodenext',
  target: 'es2022',
  types: [],
};

const TSC = join(places.nodeModules, 'typescript', 'bin', 'tsc');
const KERNEL_TSC = join(places.nodeModules, '@tslab', 'typescript-for-tslab', 'bin', 'tsc');

/**
 * @param {string} compiler
 * @param {string[]} args
 * @param {string} advice the error if the compiler fails
 */
function runCompiler(compiler, args, advice) {
  const { status } = spawnSync(process.execPath, [compiler, ...args], { cwd: checkout, stdio: 'inherit' });
  if (status !== 0) throw new UserError(advice);
}

/** @param {string} commit */
function buildDeclarations(commit) {
  runGit('clone', '--quiet', '--shared', '--no-checkout', places.root, checkout);
  runGit('-C', checkout, 'checkout', '--quiet', '--detach', commit);
  for (const folder of PACKAGES) {
    runCompiler(
      TSC,
      ['-p', join(folder, 'tsconfig.build.json'), '--noCheck', '--emitDeclarationOnly'],
      `The declarations of ${commit} could not be built; the errors are above. Run \`npm run build\`, then the same command again.`,
    );
    // The compiler leaves out the declarations that are written by hand.
    copyDeclarations(join(checkout, folder, 'src'), join(checkout, folder, 'dist'));
  }
  // The library's name resolves within its own folder, but the export package must be installed.
  const installed = join(checkout, 'node_modules', 'quorumlab-export');
  copyFile(join(checkout, 'export', 'package.json'), join(installed, 'package.json'));
  copyDeclarations(join(checkout, 'export', 'dist'), join(installed, 'dist'));
}

/**
 * @param {string} source
 * @param {string} target
 */
function copyDeclarations(source, target) {
  for (const file of listFiles(source))
    if (file.endsWith('.d.ts')) copyFile(file, join(target, relative(source, file)));
}

/** @param {string} version */
function compileCalls(version) {
  const file = `test/package/released-calls/${version}.mts`;
  if (!existsSync(join(places.root, file))) {
    console.log(`\nWrite calls that use the changed declarations into ${file}, then run this again.`);
    return;
  }
  copyFile(join(places.root, file), join(checkout, file));
  const project = { compilerOptions: CALL_OPTIONS, files: [file] };
  writeFileSync(join(checkout, 'tsconfig.calls.json'), JSON.stringify(project));
  const advice = `The calls above do not compile with ${version}. Correct them in ${file}, or remove them.`;
  for (const compiler of [TSC, KERNEL_TSC]) runCompiler(compiler, ['-p', 'tsconfig.calls.json'], advice);
  console.log(`\nThe calls in ${file} compile with ${version}.`);
}

/** @param {string} version */
async function compareRelease(version) {
  const commit = findReleasedCommit(version);
  if (commit === undefined)
    throw new UserError(
      `Give a version that the table in ${FILES.versions} lists, as in: node scripts/compare-release.mjs 1.9.0`,
      2,
    );
  const ts = loadCompiler();
  if (!isBuilt(places.root, 'quorumlab') || !isBuilt(places.root, 'quorumlab-export'))
    throw new UserError('The build is out of date. Run `npm run build`, then the same command again.');
  await remove(checkout);
  try {
    buildDeclarations(commit);
    const changes = listChangedDeclarations(ts, checkout, places.root, PACKAGES);
    console.log(`Public declarations that differ from ${version}: ${changes.length}`);
    for (const change of changes) console.log(`\n${change}`);
    compileCalls(version);
  } finally {
    await remove(checkout);
  }
}

try {
  await compareRelease(process.argv.slice(2).join(' '));
} catch (error) {
  if (!(error instanceof UserError)) throw error;
  console.error(error.message);
  process.exitCode = error.code;
}
