/** Stand-ins for registries, package indexes and proxies, on the loopback interface. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';
import { listFiles } from '../../scripts/lib/build-stamp.mjs';

/** Serves until the test ends, and returns the host and port. As a proxy, it reports each tunnel and refuses it. */
export async function listen(respond: RequestListener, onTunnel = (_host: string) => {}): Promise<string> {
  const server = createServer(respond).on('connect', ({ url = '' }, socket) => {
    onTunnel(url);
    socket.on('error', () => {}).end('HTTP/1.1 403 Forbidden\r\n\r\n');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close().closeAllConnections());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Lists the files below a folder that contain any of the texts. */
export function findText(folder: string, texts: string[]): string[] {
  return listFiles(folder).filter((file) => texts.some((text) => readFileSync(file).includes(text)));
}
