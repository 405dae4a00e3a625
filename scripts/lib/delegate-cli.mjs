/** Runs the command line on the Node that the set-up installed. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isSystemNodeSupported, wheelNode } from './node-runtime.mjs';
import { places } from './paths.mjs';
import { foreground } from './subprocess.mjs';

/**
 * @param {string[]} args
 * @returns {Promise<boolean>} false if the current Node is suitable, or no other is installed
 */
export async function delegateCli(args) {
  if (isSystemNodeSupported(places.root)) return false;
  const node = wheelNode(places.venv)?.node;
  const program = join(places.dist, 'cli', 'main.js');
  if (!node || node === process.execPath || !existsSync(program)) return false;
  process.exitCode = await foreground(node, [program, ...args], { env: process.env });
  return true;
}
