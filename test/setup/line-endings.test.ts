import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { places } from '../../scripts/lib/paths.mjs';
import { folderWith } from '../support/temp-folder.js';

test('core.autocrlf=true changes no source, binary file or stored fixture', { tags: ['git'] }, () => {
  const files = {
    '.gitattributes': readFileSync(join(places.root, '.gitattributes'), 'utf8'),
    '.ci/run': 'a\nb\n',
    'src/index.ts': 'a\nb\n',
    'test/protocols/paxos.txt': 'a\nb\n',
    'docs/figure.png': 'a\r\nb\n',
    'test/stored/version/unix.csv': 'a\nb\n',
    'test/stored/version/course/windows.csv': 'a\r\nb\r\n',
  };
  const cwd = folderWith(files);
  for (const args of [['init'], ['add', '.'], ['checkout-index', '--all', '--prefix=checkout/']]) {
    execFileSync('git', ['-c', 'core.autocrlf=true', ...args], { cwd, stdio: 'pipe' });
  }
  for (const [path, text] of Object.entries(files)) {
    expect(readFileSync(join(cwd, 'checkout', path), 'utf8'), path).toBe(text);
  }
});
