/** The command that starts the kernel, for the kernelspec, tests and benchmarks. */
import { join } from 'node:path';

/**
 * Terminating a cell inside a callback unbalances Node's async hooks stack, and Node's check of that stack would abort
 * the process.
 */
const options = ['--no-force-async-hooks-checks'];

/**
 * @param {string} node the path of Node
 * @param {string} root the folder of this repository, whose library every notebook may import
 * @param {string} connectionFile
 * @returns {[string, ...string[]]} program and arguments
 */
export function kernelCommand(node, root, connectionFile) {
  return [node, ...options, join(root, 'kernel', 'dist', 'main.js'), '--package', root, connectionFile];
}
