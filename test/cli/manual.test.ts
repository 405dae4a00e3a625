// @module-tag long
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderWith } from '../support/temp-folder.js';
import { quorumlab, root } from './run-cli.js';

const manual = readFileSync(join(root, 'examples', 'README.md'), 'utf8');
const blocks = (language: string): string[] =>
  [...manual.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\``, 'gms'))].map(
    ([, text]) => text as string,
  );

/** Elapsed times vary between runs. */
const maskTimes = (text: string): string => text.replace(/in [\d.]+ s\b/g, 'in … s');

const examples = blocks('console').map((block) => {
  const [, line = '', printed = ''] = /^\$ npx --no-install quorumlab (.*?)\n(.*)$/s.exec(block) ?? [];
  return [line, printed] as const;
});

it('examples/README.md contains example commands', () => expect(examples.length).toBeGreaterThan(1));

it.each(examples)('"quorumlab %s" prints the output shown in examples/README.md', async (line, printed) => {
  const folder = folderWith({ 'backup.ts': blocks('typescript')[0] as string });
  const { code, stdout } = await quorumlab(line.split(' '), { cwd: folder });
  expect(code).toBe(0);
  expect(maskTimes(stdout)).toBe(maskTimes(printed));
});
