import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createRedactor } from '../../scripts/lib/redact.mjs';
import { capture } from '../../scripts/lib/subprocess.mjs';
import { folderWith } from '../support/temp-folder.js';

test.each([
  ['GET https://me:pw@host.test/a failed', 'GET https://***@host.test/a failed'],
  ['https://token@host.test/@scope/a', 'https://***@host.test/@scope/a'],
  ['Invalid URL: https://me@uni.test:p/w#@x@host.test/', 'Invalid URL: https://***@host.test/'],
  ['socks5://me:pw@proxy.test:1080', 'socks5://***@proxy.test:1080'],
  ["'https://host.test/a1b2c3d4e5/simple/'", "'https://host.test/***/simple/'"],
  ['(https://host.test/a.whl?signature=x&y=1)', '(https://host.test/a.whl?***)'],
  ['Proxy-Authorization: Basic bWU6c2VjcmV0', 'Proxy-Authorization: Basic ***'],
])('a secret is recognized by its place in %s', (text, redacted) => {
  expect(createRedactor({})(text)).toBe(redacted);
});

test.each([
  [{ PIP_INDEX_URL: 'https://host.test/a1b2c3d4e5/simple' }, 'a1b2c3d4e5'],
  [{ UV_INDEX: 'https://a.test/ https://me:p%40ssword@b.test/' }, 'p@ssword'],
  [{ npm_config_registry: 'https://a-token@host.test/' }, 'a-token'],
  [{ https_proxy: 'me:100%sure@proxy.test:3128' }, '100%sure'],
  [{ HTTP_PROXY: 'http://me:secret@proxy.test' }, btoa('me:secret')],
  [{ NPM_TOKEN: 'made-up' }, 'made-up'],
])('a secret of %j is removed wherever it occurs', (env, secret) => {
  expect(createRedactor(env)(`refused /${secret}/`)).toBe('refused /***/');
});

test('what explains a failure is kept', () => {
  const text =
    'E404 GET https://host.test:4873/@types/node/-/node-24.19.2.tgz in /home/student/quorumlab-2027';
  const env = { PIP_INDEX_URL: 'https://student:secret@host.test/simple', PWD: '/home/student' };
  expect(createRedactor(env)(text)).toBe(text);
});

test('a logged command reveals no secret, even if it arrives in pieces or is an argument', async () => {
  const log = join(folderWith({}), 'log');
  const script = `
    const [start, end] = process.argv[1].split('-');
    process.stderr.write(start + '-');
    setTimeout(() => process.stderr.write(end), 100);`;
  const { output } = await capture(process.execPath, ['-e', script, 'http://me:first-second@host.test'], {
    log,
  });
  expect(output).toBe('http://***@host.test');
  expect(readFileSync(log, 'utf8')).not.toMatch(/first|second/);
});
