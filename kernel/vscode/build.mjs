// Builds the extension for VS Code into a folder, and prints the path of its file: node kernel/vscode/build.mjs [FOLDER]
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { strToU8, zipSync } from 'fflate';

/** @param {string} name */
const beside = (name) => fileURLToPath(new URL(name, import.meta.url));
/** @param {string} name */
const json = (name) => JSON.parse(readFileSync(beside(name), 'utf8'));

const manifest = { ...json('manifest.json'), version: json('../package.json').version };
const { outputFiles } = await build({
  entryPoints: [beside('extension.ts')],
  absWorkingDir: beside('.'),
  bundle: true,
  external: ['vscode'],
  platform: 'node',
  target: 'node20',
  write: false,
});

const [folder = '.'] = process.argv.slice(2);
const file = join(folder, `${manifest.name}-${manifest.version}.vsix`);
mkdirSync(folder, { recursive: true });
writeFileSync(
  file,
  zipSync({
    'extension/package.json': strToU8(JSON.stringify(manifest, null, 2)),
    [`extension/${manifest.main}`]: strToU8(outputFiles.map(({ text }) => text).join('')),
    'extension/LICENSE': readFileSync(beside('../../LICENSE')),
  }),
);
console.log(file);
