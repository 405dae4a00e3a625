#!/usr/bin/env node
// The command `quorumlab`: the command line itself is src/cli, built into dist/.
//
// In a clone it runs on the Node that the set-up chose, which may be newer than the machine's: saving pictures needs
// that. Elsewhere there is no set-up, and this Node has to do. No syntax newer than modules here, so that an old Node
// gets as far as the message.
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);

if (major < 18) complain(needed());
else
  import('./lib/delegate-cli.mjs')
    .then(({ delegateCli: handOver }) => handOver(process.argv.slice(2)), ignoreMissing)
    .then((isDone) => isDone || runHere());

function runHere() {
  if (major < 20 || (major === 20 && minor < 19)) return complain(needed());
  return import(new URL('../dist/cli/main.js', import.meta.url).href).catch((error) => {
    ignoreMissing(error);
    complain('quorumlab is not built here yet: run `npm run setup` first.');
  });
}

/** @param {{ code?: string }} error */
function ignoreMissing(error) {
  if (error.code !== 'ERR_MODULE_NOT_FOUND') throw error;
}

function needed() {
  return `quorumlab needs Node.js 20.19 or later; this is Node.js ${process.versions.node}.`;
}

/** @param {string} message */
function complain(message) {
  console.error(message);
  process.exitCode = 1;
}
