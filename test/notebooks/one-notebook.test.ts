/* The one notebook that `npm test` runs. It has plots, games, saved figures and assignments. */
// @module-tag main
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, python, root } from './load-notebooks.js';

test('notebook 04 runs in the real kernel, and reproduces its committed outputs', () => {
  const program = [join(root, 'scripts', 'notebooks.py'), 'check', join(folder, '04-two-generals.ipynb')];
  const { status, stdout, stderr } = spawnSync(python, program, { cwd: root, encoding: 'utf8' });
  expect({ status, report: stdout.trim() }, stderr).toEqual({
    status: 0,
    report: '04-two-generals.ipynb: as committed',
  });
});
