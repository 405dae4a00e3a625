/** What the kernel begins with: its arguments, `[--package <folder> …] <connection file>`, and the second thread. */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { providePackages } from './modules/provided-packages.js';
import { IoThread } from './protocol/io-thread-client.js';
import { type Connection, Wire } from './protocol/wire-format.js';

const usage =
  'Usage: quorumlab-kernel install, which tells Jupyter of this kernel. Jupyter then starts it: ' +
  'quorumlab-kernel [--package <folder>] <connection file>.';
const { connectionFile, packages } = commandLine();
if (connectionFile === undefined) fail(usage);
try {
  providePackages(packages);
} catch (error) {
  fail(`--package names no folder of a package: ${(error as Error).message}`);
}

export const connection = connectionIn(connectionFile);
export const wire = new Wire(connection);
export const io = new IoThread(connectionFile, wire.session);

/** Jupyter starts the kernel; `--package` names a folder whose package every notebook can import. */
function commandLine() {
  try {
    const { values, positionals } = parseArgs({
      options: { package: { type: 'string', multiple: true, default: [] } },
      allowPositionals: true,
    });
    return { connectionFile: positionals[0], packages: values.package };
  } catch (error) {
    fail(`${(error as Error).message} ${usage}`);
  }
}

function connectionIn(file: string): Connection {
  try {
    const connection = JSON.parse(readFileSync(file, 'utf8')) as Connection;
    if (typeof connection?.key !== 'string') throw new Error('it holds no connection.');
    return connection;
  } catch (error) {
    // Node's message for what is no JSON quotes it, and the key may be there.
    const why = error instanceof SyntaxError ? 'it is not JSON.' : (error as Error).message;
    fail(`The connection file ${file} cannot be read: ${why}`);
  }
}

export function fail(message: string): never {
  console.error(message);
  process.exit(1);
}
