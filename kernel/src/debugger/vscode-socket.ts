/**
 * Serves the debugger to VS Code, whose Jupyter extension forwards debug requests only for Python. Our extension
 * (`kernel/vscode/`) sends them over a Unix socket as lines of JSON.
 */
import { once } from 'node:events';
import { existsSync, unlinkSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { type Content, isRecord } from '../protocol/wire-format.js';
import type { Adapter } from './adapter.js';
import { socketPath } from './vscode-socket-path.js';

export class DebugSocket {
  readonly #adapter: Adapter;
  /** By path: several notebooks may share a kernel. */
  readonly #servers = new Map<string, Server>();
  readonly #clients = new Set<Socket>();

  constructor(adapter: Adapter) {
    this.#adapter = adapter;
  }

  /** Listens on the socket of the cell's notebook, replacing any earlier kernel. */
  async open(cell: string): Promise<void> {
    const path = socketPath(cell);
    // An earlier kernel that exits late may have removed our socket.
    if (this.#servers.has(path) && existsSync(path)) return;
    this.#servers.get(path)?.close();
    if (existsSync(path)) unlinkSync(path);
    const server = createServer((client) => void this.#serve(client)).listen(path);
    this.#servers.set(path, server);
    await once(server, 'listening');
  }

  publish(event: Content): void {
    for (const client of this.#clients) send(client, event);
  }

  async #serve(client: Socket): Promise<void> {
    this.#clients.add(client);
    client.on('error', () => {});
    try {
      for await (const line of createInterface(client)) {
        const request: unknown = JSON.parse(line);
        if (isRecord(request)) void this.#adapter.answer(request).then((reply) => send(client, reply));
      }
    } catch {
      // The client has disconnected or sent invalid JSON.
    }
    client.destroy();
    this.#clients.delete(client);
    // Otherwise a paused cell would never resume.
    if (this.#clients.size === 0) await this.#adapter.answer({ command: 'disconnect' });
  }
}

/** Escapes U+2028 and U+2029, which `readline` treats as line breaks. */
export function send(socket: Socket, message: object): void {
  const line = JSON.stringify(message).replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029');
  socket.write(`${line}\n`);
}
