/** iCloud marks the files in a dot-folder as hidden, and Python skips a hidden .pth file as if it were missing. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { environment } from '../../scripts/lib/child-environment.mjs';
import { places, sitePackagesOf } from '../../scripts/lib/paths.mjs';
import { runNbgrader } from '../../scripts/lib/workbook-commands.mjs';
import { folderWith } from '../support/temp-folder.js';

test("without workbook.pth, `npm run nbgrader` imports the workbook's packages, after its own", async () => {
  const course = folderWith({ 'nbgrader_config.py': '' });
  const nbgraderVenv = join(course, '.venv-nbgrader');
  execFileSync(places.python, ['-m', 'venv', '--without-pip', nbgraderVenv]);
  const own = sitePackagesOf(nbgraderVenv)!;
  // .venv has both traitlets and idna.
  writeFileSync(join(own, 'idna.py'), "origin = 'own'");
  writeFileSync(join(own, 'nbgrader.py'), "import idna, traitlets; open('origin', 'w').write(idna.origin)");

  const tools = {
    node: process.execPath,
    python: places.python,
    places: { ...places, nbgraderVenv },
    env: environment(),
  };
  expect(await runNbgrader({ course, rest: [] }, async () => tools)).toBe(0);
  expect(readFileSync(join(course, 'origin'), 'utf8')).toBe('own');
});
