#!/usr/bin/env node
// Launches the `quorumlab` command, which is built from src/cli into dist/.
//
// In a clone it runs on the Node that the set-up chose, because saving figures may need a newer one than the system's.
// Elsewhere it runs on the current Node. Use no syntax newer than ES modules, so that an old Node reaches the message.
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);

if (major < 18) fail(versionMessage());
else
  import('./lib/delegate-cli.mjs')
    .then(({ delegateCli }) => delegateCli(process.argv.slice(2)), ignoreMissing)
    .then((isDone) => isDone || runHere());

function runHere() {
  if (major < 20 || (major === 20 && minor < 19)) return fail(versionMessage());
  return import(new URL('../dist/cli/main.js', import.meta.url).href).catch((error) => {
    ignoreMissing(error);
    fail('quorumlab has not been built yet. Run `npm run setup` first.');
  });
}

/** @param {{ code?: string }} error */
function ignoreMissing(error) {
  if (error.code !== 'ERR_MODULE_NOT_FOUND') throw error;
}

function versionMessage() {
  return `quorumlab needs Node.js 20.19 or later, but this is Node.js ${process.versions.node}. Install a newer version from https://nodejs.org.`;
}

/** @param {string} message */
function fail(message) {
  console.error(message);
  process.exitCode = 1;
}
