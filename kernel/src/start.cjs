/** The entry point of the main thread's bundle. */
const { enablePrivateCompileCache } = require('./util/compile-cache.js');

// Set by `relaunch.ts`. A kernel that a cell starts must not inherit it.
delete process.env.QUORUMLAB_RELAUNCHED;
const snapshot = process.execArgv.indexOf('--snapshot-blob');
if (snapshot >= 0) {
  // Child processes inherit execArgv, and must not start from the snapshot.
  process.execArgv.splice(snapshot, 2);
  // Remove this file, which `listSnapshotArguments` put before the command's own path.
  process.argv.splice(1, 1);
}
enablePrivateCompileCache();
require('./start-kernel.js');
