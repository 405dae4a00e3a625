import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { environment } from '../../scripts/lib/child-environment.mjs';
import { buildInstallEnvironment } from '../../scripts/lib/pip-settings.mjs';
import { addTarballUrls } from '../../scripts/lib/step-npm.mjs';

/* A user's settings may choose mirrors and proxies, but must not change what is installed. */

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorumlab-settings-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

test('drops environment variables that change program behaviour, but keeps certificate, proxy and memory settings', () => {
  const user = {
    PATH: '/bin',
    PYTHONPATH: '/other',
    PYTHONDONTWRITEBYTECODE: '1',
    JUPYTER_CONFIG_DIR: '/other',
    JUPYTER_RUNTIME_DIR: '/private',
    JUPYTER_ALLOW_INSECURE_WRITES: '1',
    NODE_ENV: 'production',
    NODE_OPTIONS: '--require /other.js --max-old-space-size=8192 --use-system-ca',
    NODE_EXTRA_CA_CERTS: '/school.pem',
    HTTPS_PROXY: 'http://proxy.test:3128',
  };
  expect(environment(['/first'], user)).toEqual({
    PYTHONIOENCODING: 'utf-8',
    JUPYTER_RUNTIME_DIR: '/private',
    JUPYTER_ALLOW_INSECURE_WRITES: '1',
    PATH: ['/first', '/bin'].join(process.platform === 'win32' ? ';' : ':'),
    NODE_OPTIONS: '--max-old-space-size=8192 --use-system-ca',
    NODE_EXTRA_CA_CERTS: '/school.pem',
    HTTPS_PROXY: 'http://proxy.test:3128',
  });
});

test("passes pip's mirror, certificate and proxy settings to uv, and drops all others", () => {
  const list = [
    ":env:.index-url='https://mirror.test/simple'",
    ":env:.user='1'",
    "global.cert='C:\\\\school.pem'",
    "global.extra-index-url='\\nhttps://a.test/simple\\nhttps://b.test/simple'",
    "global.index-url='https://older.test/simple'",
    "global.target='/somewhere'",
    `install.find-links='${pathToFileURL(folder)} /not/there'`,
    "install.proxy='http://proxy.test:3128'",
  ].join('\n');
  const env = buildInstallEnvironment(list, {
    PIP_USER: '1',
    UV_EXCLUDE_NEWER: '2020-01-01',
    HOME: '/home/me',
  });
  expect(env).toMatchObject({
    HOME: '/home/me',
    PIP_INDEX_URL: 'https://mirror.test/simple',
    UV_DEFAULT_INDEX: 'https://mirror.test/simple',
    PIP_EXTRA_INDEX_URL: 'https://a.test/simple https://b.test/simple',
    UV_INDEX: 'https://a.test/simple https://b.test/simple',
    PIP_CERT: 'C:\\school.pem',
    SSL_CERT_FILE: 'C:\\school.pem',
    UV_FIND_LINKS: pathToFileURL(folder).href,
    PIP_PROXY: 'http://proxy.test:3128',
    HTTPS_PROXY: 'http://proxy.test:3128',
  });
  for (const name of ['PIP_USER', 'PIP_TARGET', 'UV_EXCLUDE_NEWER']) expect(env).not.toHaveProperty(name);
});

test("adds tarball URLs on the user's registry to the lockfile entries", () => {
  const entry = { version: '1.2.3', integrity: 'sha512-x' };
  const packages = { '': {}, 'node_modules/a/node_modules/@b/c': entry, 'node_modules/own': { link: true } };
  expect(addTarballUrls(packages, 'https://mirror.test/npm/')).toEqual({
    ...packages,
    'node_modules/a/node_modules/@b/c': { ...entry, resolved: 'https://mirror.test/npm/@b/c/-/c-1.2.3.tgz' },
  });
});
