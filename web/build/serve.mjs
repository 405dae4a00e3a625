/** A static file server that listens only on localhost. */
import { once } from 'node:events';
import { createReadStream, existsSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join, normalize, sep } from 'node:path';
import querystring from 'node:querystring';

/** @type {Record<string, string>} */
const types = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.json': 'application/json',
  '.ipynb': 'application/json',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
  '.woff2': 'font/woff2',
  '.woff': 'font/woff',
  '.webmanifest': 'application/manifest+json',
  '.pdf': 'application/pdf',
};

/**
 * @param {string} folder
 * @param {{ port?: number, at?: string, headers?: Record<string, string>, served?: (file: string) => void }} [options]
 *   `at` is the URL path of the folder; `served` is called for each file sent
 */
export async function serve(folder, { port = 0, at = '', headers = {}, served = () => {} } = {}) {
  const server = createServer(({ url = '/' }, response) => {
    if (!URL.canParse(url, 'http://localhost')) return response.writeHead(400).end();
    const { pathname, search } = new URL(url, 'http://localhost');
    const path = pathname.startsWith(`${at}/`) ? pathname.slice(at.length) : '/not here';
    // Unlike decodeURIComponent, this accepts a stray %.
    let file = join(folder, normalize(querystring.unescape(path)));
    if (existsSync(file) && statSync(file).isDirectory()) {
      // Without the trailing slash, relative URLs would resolve against the parent folder.
      if (!pathname.endsWith('/'))
        return response.writeHead(301, { location: `${pathname}/${search}` }).end();
      file = join(file, 'index.html');
    }
    if (!file.startsWith(folder + sep) || !existsSync(file)) return response.writeHead(404).end();
    response.writeHead(200, {
      'content-type': types[extname(file)] ?? 'application/octet-stream',
      ...headers,
    });
    served(file);
    createReadStream(file).pipe(response);
  });
  server.listen(port, '127.0.0.1');
  await once(server, 'listening');
  const { port: taken } = /** @type {import('node:net').AddressInfo} */ (server.address());
  const close = () => {
    server.close();
    server.closeAllConnections();
  };
  return { url: `http://127.0.0.1:${taken}${at}`, close };
}
