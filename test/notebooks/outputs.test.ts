import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, test } from 'vitest';
import { PATIENCE } from '../patience.ts';
import { runsReleaseTier } from '../support/release-tier.js';
import { folder, notebooks, python, root, runInBrowser } from './load-notebooks.js';

/** The lecture and the core. CI compiles the other notebooks, and tests their protocols, without running every cell. */
const CORE = /^0\d?a?-/;

describe('re-running a notebook', () => {
  // The others are compared in `test/browser`, as JupyterLab saves them.
  const files = notebooks
    .map(({ file }) => file)
    .filter((file) => !runInBrowser.includes(file) && (runsReleaseTier || CORE.test(file)));
  /** The report for each notebook, starting at its name. */
  let reports: readonly string[];

  beforeAll(async () => {
    const program = [
      join(root, 'scripts', 'notebooks.py'),
      'check',
      ...files.map((file) => join(folder, file)),
    ];
    // On a busy machine, threads only add their start-up, and they never change a result.
    // In CI, browser/jupyterlab.test.ts runs notebook 04 with threads.
    const env = { ...process.env, ...(!runsReleaseTier && { CPU_LIMIT: '1' }) };
    const checked = promisify(execFile)(python, program, { cwd: root, env });
    const { stdout } = await checked.catch((error: { stdout: string }) => error);
    reports = stdout.split(/^(?=(?:\d\w*|lab)-[\w-]+\.ipynb: )/m).map((text) => text.trim());
    // This one wait covers every notebook, beside the other slow tests.
  }, 6 * PATIENCE);

  test.each(files)('reproduces the committed outputs of %s', (file) => {
    expect(reports.find((text) => text.startsWith(file))).toBe(`${file}: as committed`);
  });
});
