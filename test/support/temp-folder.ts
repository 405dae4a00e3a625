import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';

/** An empty folder of a user's, with these files; it is gone after the test. Nothing in it or above it has quorumlab. */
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
 * A node that greets all others, for files that are about something else: node 0 sends, and whoever hears it decides.
 * With all messages lost independently, all of n nodes are met with the chance (1 − loss)^(n − 1).
 */
export const GREETING = `import { broadcast, decide, role, system, type End } from 'quorumlab';
const greeting = role<{}, { type: 'Hello' }>({
  start: ({ id }) => (id === 0 ? [{}, broadcast({ type: 'Hello' })] : {}),
  on: { Hello: (me) => [me, decide('met')] },
});
const outcomes = { met: ({ nodes }: End) => nodes.slice(1).every(({ decided }) => decided === 'met') };
`;
