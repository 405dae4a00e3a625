#!/usr/bin/env node
// The entry point of `npm start`, `npm test`, `npm run setup` and the other npm commands.
//
// It must parse on any Node with ES modules, so that it can report a version that is too old. Use no newer syntax here,
// and import everything else after the version check.

const oldest = 18;

if (Number(process.versions.node.split('.')[0]) < oldest) {
  console.error(
    `Quorumlab needs Node.js ${oldest} or later, but this is Node.js ${process.versions.node}. To upgrade:\n` +
      '  Debian, Ubuntu: sudo apt install nodejs npm   (or, if that is older, https://nodejs.org/en/download)\n' +
      '  macOS:          brew install node             (or https://nodejs.org/en/download)\n' +
      '  Windows:        winget install OpenJS.NodeJS.LTS',
  );
  process.exitCode = 1;
} else {
  import('./lib/workbook-commands.mjs').then((module) => module.main(process.argv.slice(2)));
}
