#!/usr/bin/env node
import { stderr, stdout } from 'node:process';
import { FEW_ARENAS, hasAddressLimit, SMALL_WASM_OPTION } from '../util/resources/address-space.js';
import { enablePrivateCompileCache } from './compile-cache.js';

// Under `ulimit -v`, start again with settings that reserve less. Node 20 and early releases of 22 cannot.
if (hasAddressLimit() && !process.execArgv.includes(SMALL_WASM_OPTION)) {
  const args = [process.execPath, ...process.execArgv, SMALL_WASM_OPTION, ...process.argv.slice(1)];
  process.execve?.(process.execPath, args, { ...FEW_ARENAS, ...process.env });
}

// The reader may close the pipe early (`| head`). That is not an error, and output files must still be completed.
stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
});

enablePrivateCompileCache();

// No top-level await: if a user's file never finishes loading, Node would blame this one.
Promise.all([import('./program.js'), import('../util/side-effects/nondeterminism.js')])
  .then(([{ quorumlab }, { keepSourcesWrapped }]) => {
    keepSourcesWrapped();
    return quorumlab(process.argv.slice(2));
  })
  .then((code) => {
    // Exit explicitly, because a user's file may have left a timer or a server running.
    stdout.write('', () => stderr.write('', () => process.exit(code)));
  });
