import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stderr } from 'node:process';
import { findLastOutdatedCell } from '../../grading/release/find-edits.node.js';
import type { Files } from '../../grading/release/handout-files.node.js';
import { type Notebook, serializeNotebook } from '../../jupyter/notebook.js';
import { writeFileAtomically } from '../../util/files/atomic-write.node.js';
import { CommandError } from '../command-error.js';
import { executeNotebook } from '../notebook-runner.js';

/** Runs a handout up to its last cell from an earlier edition of the workbook, and warns if that fails. */
export async function warnOfOutdatedCode(name: string, notebook: Notebook, files: Files): Promise<void> {
  const cells = notebook.cells.slice(0, findLastOutdatedCell(notebook) + 1);
  if (cells.length === 0) return;
  // The cells save figures beside their notebook.
  const folder = mkdtempSync(join(tmpdir(), 'quorumlab-'));
  const path = join(folder, `${name}.ipynb`);
  const warn = (finding: string, { message }: Error): void => {
    const [cause] = message.replace(`${path}: `, '').split('\n');
    stderr.write(
      `warning: ${name} has code from an earlier edition of the workbook, and ${finding}: ${cause}\ndocs/upgrading.md says which cells to change.\n`,
    );
  };
  try {
    for (const [file, content] of files) await writeFileAtomically(join(folder, file), content);
    await writeFileAtomically(path, serializeNotebook({ ...notebook, cells }));
    const { failed } = await executeNotebook(path);
    if (failed) warn('no longer runs', failed);
  } catch (error) {
    if (!(error instanceof CommandError) || error.exitCode !== 1) throw error;
    warn('could not be tried', error);
  } finally {
    await rm(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}
