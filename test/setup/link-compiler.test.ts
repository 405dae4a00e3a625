import { execSync } from 'node:child_process';
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { linkCompiler } from '../../scripts/lib/link-compiler.mjs';
import { places } from '../../scripts/lib/paths.mjs';
import { folderWith } from '../support/temp-folder.js';

test("the command tsc of this clone is the project's compiler", () => {
  const output = execSync(`"${join(places.nodeModules, '.bin', 'tsc')}" --version`, { encoding: 'utf8' });
  expect(output.trim()).toBe(`Version ${manifest.devDependencies.typescript}`);
});

test("a link to tslab's compiler is redirected, also by several builds at once", async () => {
  const folder = folderWith({ '.bin/other': '', 'typescript/bin/tsc': 'ours' });
  symlinkSync('../@tslab/typescript-for-tslab/bin/tsc', join(folder, '.bin', 'tsc'));
  await Promise.all([linkCompiler(folder), linkCompiler(folder)]);
  expect(readFileSync(join(folder, '.bin', 'tsc'), 'utf8')).toBe('ours');
});

test('the three scripts that npm writes on Windows are redirected', async () => {
  const describeScripts = (name: string) => ({
    '.bin/tsc': `exec node "$basedir/../${name}/bin/tsc" "$@"\n`.repeat(2),
    '.bin/tsc.cmd': `"%_prog%" "%dp0%\\..\\${name.replace('/', '\\')}\\bin\\tsc" %*\r\n`,
    '.bin/tsc.ps1': `& "node$exe" "$basedir/../${name}/bin/tsc" $args\n`.repeat(4),
  });
  const folder = folderWith(describeScripts('@tslab/typescript-for-tslab'));
  await linkCompiler(folder);
  for (const [path, text] of Object.entries(describeScripts('typescript')))
    expect(readFileSync(join(folder, path), 'utf8')).toBe(text);
});
