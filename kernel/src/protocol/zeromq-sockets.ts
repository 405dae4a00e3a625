/** ZeroMQ sockets that never drop messages. */
import { createRequire } from 'node:module';
import type * as Zmq from 'zeromq';
import type { Connection } from './wire-format.js';

// zeromq is tslab's dependency, so it is resolved from there.
const fromTslab = createRequire(createRequire(import.meta.url).resolve('tslab/package.json'));

export const zmq = fromTslab('zeromq') as typeof Zmq;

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
