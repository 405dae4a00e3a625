/** Begins to answer, in a process that is a kernel from now on. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { captureChildOutput } from './children.js';
import { guardProcessExit } from './exit.js';
import { Handler } from './handler.js';
import type { IoThread } from './io.js';
import { Server } from './server.js';
import { snapshot } from './snapshot/found.js';
import { scheduleSnapshotBuild } from './snapshot/later.js';
import { captureStreams } from './streams.js';
import { guardTimers } from './timers.js';
import { guardModuleLoading } from './whole-modules.js';
import type { Connection, Wire } from './wire.js';
import { guardWorkers } from './workers.js';

/** Resolves when requests can come. */
export async function startKernel(connection: Connection, wire: Wire, io: IoThread): Promise<void> {
  const { version } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8')) as {
    version: string;
  };
  // Where the kernel keeps what outlives it; the kernelspec says so.
  const state = process.env.QUORUMLAB_STATE;
  const handler = new Handler({
    cwd: process.cwd(),
    version,
    history: state ? join(state, 'history.sqlite') : undefined,
  });
  const server = new Server(connection, wire, io, handler);
  const onUncaught = (error: unknown): void => handler.stray('Uncaught', error);

  captureStreams();
  guardProcessExit();
  guardWorkers();
  captureChildOutput();
  guardTimers(onUncaught);
  guardModuleLoading();
  process.on('SIGINT', () => handler.interrupt());
  process.on('uncaughtException', onUncaught);
  process.on('unhandledRejection', (reason) => handler.stray('Unhandled rejection', reason));
  // One that a later cell waits for after all: Node would warn of it, and name the process.
  process.on('rejectionHandled', () => {});
  const started = server.start();
  // While the other thread begins: it is soon done, where most of it is in the snapshot.
  if (snapshot) handler.warmUp();
  else scheduleSnapshotBuild();
  await started;
}
