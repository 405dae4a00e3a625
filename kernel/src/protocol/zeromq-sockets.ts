/** ZeroMQ sockets that never drop messages. */
import { createRequire } from 'node:module';
import type * as Zmq from 'zeromq';
import type { Connection } from './wire-format.js';

// zeromq is tslab's dependency, so it is resolved from there.
const fromTslab = createRequire(createRequire(import.meta.url).resolve('tslab/package.json'));

export const zmq = loadZeromq();

function loadZeromq(): typeof Zmq {
  try {
    return fromTslab('zeromq') as typeof Zmq;
  } catch (cause) {
    const advice =
      process.platform === 'win32'
        ? 'Install the Microsoft Visual C++ Redistributable from microsoft.com. If that does not help, reinstall the kernel.'
        : 'Reinstall the kernel. If its binary does not fit this system, run `npm rebuild zeromq` where the kernel is installed, which needs CMake and a C++ compiler.';
    throw new Error(`The kernel cannot start, because the native addon of zeromq did not load. ${advice}`, {
      cause,
    });
  }
}

type Bindable = Zmq.XPublisher | Zmq.Router;

/** Binds `socket` to one of the connection's ports. */
export async function bind(socket: Bindable, connection: Connection, port: number): Promise<void> {
  // Without a high-water mark nothing is dropped. A zero timeout makes sends synchronous; otherwise, after 512 sends,
  // zeromq.js rejects a second send in the same tick.
  socket.sendHighWaterMark = 0;
  socket.sendTimeout = 0;
  socket.linger = 1000;
  const separator = connection.transport === 'ipc' ? '-' : ':';
  await socket.bind(`${connection.transport}://${connection.ip}${separator}${port}`);
}
