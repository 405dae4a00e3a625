import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { places } from '../../scripts/lib/paths.mjs';

test('watch mode runs the sources, and says why it skips a test that needs the build', async () => {
  const vitest = join(places.nodeModules, 'vitest', 'vitest.mjs');
  const args = [vitest, 'watch', 'test/api/shipped-library.test.ts', '--reporter=verbose'];
  const watcher = spawn(process.execPath, args, { cwd: places.root, env: { ...process.env, NO_COLOR: '1' } });
  onTestFinished(() => void watcher.kill());
  let output = '';
  for (const stream of [watcher.stdout, watcher.stderr]) stream.on('data', (text) => (output += text));

  await expect.poll(() => output).toContain('for file changes');
  expect(output).toMatch(/✓.*a stack trace names the source/);
  expect(output).toMatch(/↓.*gets the shipped library.*It needs the build/);
});
