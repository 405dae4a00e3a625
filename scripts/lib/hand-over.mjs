/** From the Node that runs the shim to the one that the set-up brought. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { foreground } from './command.mjs';
import { places } from './places.mjs';
import { chosenNode } from './setup.mjs';

/**
 * @param {string[]} args
 * @returns {Promise<boolean>} false where this Node may do it itself, or there is no other
 */
export async function delegateCli(args) {
  const node = chosenNode();
  const program = join(places.dist, 'cli', 'main.js');
  if (!node || node === process.execPath || !existsSync(program)) return false;
  process.exitCode = await foreground(node, [program, ...args], { env: process.env });
  return true;
}
