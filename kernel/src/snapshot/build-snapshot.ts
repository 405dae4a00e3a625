/** Builds the start-up snapshot for this version of Node, in the kernel's dist folder. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { loadTslab } from '../compiler/load-tslab.js';
import { distUrl } from '../dist-url.js';
import { isProvidedType, providedTypes, providePackages } from '../modules/provided-packages.js';
import { stampFile } from '../util/file-changes.js';
import { removeTree, renameWithRetries, tempPathFor } from '../util/temp-files.js';
import type { SnapshotInput } from './snapshot-contents.js';
import {
  buildLockFolder,
  canUseSnapshot,
  isOfOtherNode,
  snapshotFile,
  stampsFile,
} from './snapshot-files.js';

/** Written by `kernel/bundle.mjs`. */
const MINIFIED_COMPILER = fileURLToPath(distUrl('snapshot/compiler.cjs'));
/** Exercises many parts of the compiler, because V8 keeps the bytecode of functions that have run. */
const CELL = `
import { readFileSync } from 'node:fs';
interface Vote { readonly by: number }
class Box<T> { constructor(readonly value: T) {} }
const votes: Vote[] = [1, 2].map((by) => ({ by }));
let total = 0;
for (const { by } of votes) total += by;
async function read(): Promise<string> { return \`\${readFileSync('x', 'utf8')} \${await 1}\`; }
console.log(new Box(total).value, read);
export { Box, votes, total, read };
`;

/**
 * Builds the snapshot.
 *
 * @param packages the folders of provided packages, whose declarations are included
 * @throws Error if the platform does not support it, or the build fails
 */
export async function buildSnapshot(packages: readonly string[]): Promise<void> {
  if (!canUseSnapshot)
    throw new Error('snapshots need process.execve, which is not available on this system.');
  providePackages(packages.map((folder) => resolve(folder)));
  // Use the types that notebooks get when they have installed none.
  process.chdir(dirname(dirname(snapshotFile)));
  const { ts, compiler, program, createConverter } = loadTslab();
  const { sys } = ts;
  const { readFile } = sys;
  const read = new Set([compiler]);
  sys.readFile = (path, encoding) => {
    if (path.endsWith('.d.ts')) read.add(path);
    return readFile(path, encoding);
  };
  const converter = createConverter();
  const imports = providedTypes().map(
    ({ path }) => `import ${JSON.stringify(path.replace(/\.d\.ts$/, '.js'))};\n`,
  );
  if (imports.length > 0) converter.convert('', imports.join(''));
  converter.close();
  const { current } = program;
  if (!current) throw new Error('the compiler did not create a program.');
  const files = current.getSourceFiles().filter(({ fileName }) => read.has(fileName));
  const collectStamps = (provided: boolean): Record<string, string> =>
    Object.fromEntries(
      [...read]
        .filter((path) => isProvidedType(path) === provided)
        .map((path) => [path, stampFile(path).stamp]),
    );
  const input: SnapshotInput = {
    compiler,
    code: existsSync(MINIFIED_COMPILER) ? MINIFIED_COMPILER : compiler,
    options: current.getCompilerOptions(),
    declarations: Object.fromEntries(files.map(({ fileName, text }) => [fileName, text])),
    providedStamps: collectStamps(true),
    cell: { name: `${current.getCurrentDirectory()}/cell.ts`, text: CELL },
  };
  // Build in a temporary folder, so that a partial snapshot is never used.
  const scratch = await tempPathFor(join(dirname(snapshotFile), '.snapshot'));
  mkdirSync(scratch);
  try {
    const [inputFile, blob, stamps] = ['given.json', 'blob', 'stamps.json'].map((name) =>
      join(scratch, name),
    ) as [string, string, string];
    writeFileSync(inputFile, JSON.stringify(input));
    const entry = fileURLToPath(new URL('snapshot-entry.cjs', import.meta.url));
    execFileSync(process.execPath, ['--snapshot-blob', blob, '--build-snapshot', entry, inputFile]);
    writeFileSync(stamps, JSON.stringify(collectStamps(false)));
    renameWithRetries(blob, snapshotFile);
    renameWithRetries(stamps, stampsFile);
    await removeTree(buildLockFolder);
    const folder = dirname(snapshotFile);
    for (const file of readdirSync(folder).filter(isOfOtherNode)) await removeTree(join(folder, file));
  } finally {
    await removeTree(scratch);
  }
}
