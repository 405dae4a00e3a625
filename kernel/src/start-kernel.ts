/** Begins to answer, in a process that is a kernel from now on. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { guardModuleLoading } from './interrupt/atomic-module-load.js';
import { guardProcessExit } from './interrupt/guard-process-exit.js';
import { guardTimers } from './interrupt/interruptible-timers.js';
import { guardWorkers } from './interrupt/terminate-workers.js';
import { captureChildOutput } from './output/capture-child-output.js';
import { captureStreams } from './output/capture-streams.js';
import type { IoThread } from './protocol/io-thread-client.js';
import { Handler } from './protocol/request-handler.js';
import { Server } from './protocol/server.js';
import type { Connection, Wire } from './protocol/wire-format.js';
import { scheduleSnapshotBuild } from './snapshot/build-in-background.js';
import { snapshot } from './snapshot/snapshot-contents.js';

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
