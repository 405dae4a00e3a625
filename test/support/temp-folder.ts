import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';

/** Creates a folder with these files, removed after the test. Quorumlab is not installed in it or in any parent. */
export function folderWith(files: { readonly [path: string]: string }): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'quorumlab-own-')));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

/**
 * A minimal protocol for test files: node 0 broadcasts, and each receiver decides. With independent loss, all n nodes
 * are reached with probability (1 − loss)^(n − 1).
 */
export const GREETING = `import { broadcast, decide, role, system, type End } from 'quorumlab';
const greeting = role<{}, { type: 'Hello' }>({
  start: ({ id }) => (id === 0 ? [{}, broadcast({ type: 'Hello' })] : {}),
  on: { Hello: (me) => [me, decide('met')] },
});
const outcomes = { met: ({ nodes }: End) => nodes.slice(1).every(({ decided }) => decided === 'met') };
`;
