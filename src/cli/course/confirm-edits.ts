import { stderr, stdout } from 'node:process';
import {
  computeCode,
  inspectRelease,
  recordConfirmations,
  refuseUnconfirmed,
  type Unconfirmed,
} from '../../grading/release/confirmations.node.js';
import { createRelease, type ReleaseOptions } from '../../grading/release/create-release.node.js';
import type { Notebook } from '../../jupyter/notebook.js';
import { readNotebook } from '../notebook-runner.js';
import { listNotebooks } from './list-notebooks.js';

/** Runs `course confirm`. */
export async function confirmEdits(
  from: string,
  code: string | undefined,
  options: ReleaseOptions,
): Promise<void> {
  const unconfirmed: Unconfirmed[] = [];
  for (const file of listNotebooks(from, { mayBeEmpty: true })) {
    const release = await createRelease(file, readNotebook(file) as Notebook, options);
    if (release !== null) unconfirmed.push(...inspectRelease(file, release).unconfirmed);
  }
  if (unconfirmed.length === 0) {
    stdout.write('There is nothing to confirm.\n');
    return;
  }
  if (code !== computeCode(unconfirmed)) {
    if (code !== undefined)
      stderr.write(`Nothing was confirmed, because ${code} is the code of another list.\n`);
    refuseUnconfirmed(unconfirmed, from, options);
  }
  for (const path of await recordConfirmations(unconfirmed))
    stdout.write(`Confirmed in ${path}. You can release now.\n`);
}
