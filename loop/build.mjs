// Compiles src/search.ts to WebAssembly, and writes the modules to src/engines/explore/packed-states/modules/: npm ci && node build.mjs
//
// There is a module for each of the smallest sizes of a state, where the size is a constant, and one for any size.
import { createHash } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';

const here = import.meta.dirname;
const CONSTANT = [8, 16, 24, 32];

/** Tells one state of the source from another: a test compares it with what the modules were made from. */
export function sourceHash() {
  const hash = createHash('sha256');
  for (const file of readdirSync(join(here, 'src')).sort())
    hash.update(file).update(readFileSync(join(here, 'src', file)));
  return hash.digest('hex').slice(0, 16);
}

/** The files of src/engines/explore/packed-states/modules/, by name: those that Node reads, and a small module as a text, for pages. */
export async function modules() {
  const folder = mkdtempSync(join(here, '.build-'));
  /** @type {Map<string, Buffer>} */
  const files = new Map();
  try {
    for (const kind of ['alone', 'shared']) {
      for (const size of [...CONSTANT, 0])
        files.set(`${kind}-${size || 'any'}.wasm`, await moduleOf(size, kind === 'shared', folder, '-O3'));
    }
    const small = await moduleOf(0, false, folder, '-Oz');
    const lines = [
      `// Made by loop/build.mjs from src/engines/explore/wasm/ ${sourceHash()}, as are the files beside it.`,
      '',
      '/** The loop as hexadecimal digits, which servers compress better than base64. */',
      'export const forAnySize: string =',
      `  '${small.toString('hex')}';`,
      '',
    ];
    return files.set('small.ts', Buffer.from(lines.join('\n')));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** @param {number} size @param {boolean} isShared @param {string} folder @param {string} optimize */
async function moduleOf(size, isShared, folder, optimize) {
  const given = join(folder, 'size.ts');
  const out = join(folder, 'search.wasm');
  const shared = `// @ts-ignore: decorator\n@global const SHARED: bool = ${isShared};\n`;
  writeFileSync(
    given,
    size > 0
      ? `// @ts-ignore: decorator\n@global const STATE: u32 = ${size};\n${shared}`
      : `${shared}// @ts-ignore: decorator\n@global let STATE: u32 = 0;\nexport function setSize(bytes: u32): void { STATE = bytes; }\n`,
  );
  // Only who changes the loop has it installed: so its types are not looked for.
  const compiler = 'assemblyscript/asc';
  const { main: compile } = await import(compiler);
  const { error, stderr } = await compile([
    ...[relative(here, given), 'src/search.ts', '--baseDir', here, '-o', relative(here, out)],
    ...[optimize, '--converge', '--noAssert', '--runtime', 'stub', '--enable', 'simd'],
    ...['--importMemory', '--noExportMemory', '--initialMemory', '1'],
    ...(isShared ? ['--sharedMemory', '--maximumMemory', '65536', '--enable', 'threads'] : []),
  ]);
  if (error) throw new Error(`src/search.ts does not compile:\n${stderr}`, { cause: error });
  return readFileSync(out);
}

if (process.argv[1] === import.meta.filename) {
  const folder = join(here, '..', 'src', 'engines', 'explore', 'modules');
  for (const [name, bytes] of await modules()) writeFileSync(join(folder, name), bytes);
}
