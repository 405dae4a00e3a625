// @module-tag long
import { type ChildProcess, spawn } from 'node:child_process';
import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFailed, onTestFinished } from 'vitest';
import { folderWith, GREETING } from '../support/temp-folder.js';
import { root } from './run-cli.js';

/** Starts the command line, and lets a test wait for what it prints, in order. */
function startWatch(args: string[], cwd: string) {
  const program = join(root, 'dist', 'cli', 'main.js');
  const child: ChildProcess = spawn(process.execPath, [program, ...args, '--watch'], {
    cwd,
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: true,
  });
  // Also ends its child, which may be in an infinite loop.
  onTestFinished(() => {
    if (child.exitCode === null) process.kill(-Number(child.pid), 'SIGKILL');
  });
  let unread = '';
  let checkOutput = () => {};
  onTestFailed(() => console.error('What it had printed and no step had waited for:', unread));
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding('utf8').on('data', (text: string) => {
      unread += text;
      checkOutput();
    });
  }
  const waitForOutput = (text: string) =>
    new Promise<void>((done) => {
      checkOutput = () => {
        const at = unread.indexOf(text);
        if (at === -1) return;
        unread = unread.slice(at + text.length);
        checkOutput = () => {};
        done();
      };
      checkOutput();
    });
  const ended = new Promise<number | null>((done) => child.on('close', done));
  return { child, waitForOutput, ended };
}

const greeting = (nodes: string): string =>
  `${GREETING}import { word } from './word.js';\nexport default system({ name: word, nodes: ${nodes}, role: greeting, outcomes });`;

it('--watch reruns when the file or an import is written or replaced, even after an error', async () => {
  const folder = folderWith({ 'mine.ts': greeting('2'), 'word.ts': "export const word = 'first';" });
  const save = (name: string, text: string) => writeFileSync(join(folder, name), text);
  const { child, waitForOutput, ended } = startWatch(['solve', './mine.ts', '--loss', '0.5'], folder);
  await waitForOutput('first: loss 0.5');
  await waitForOutput('0.500000');
  await waitForOutput('waiting for mine.ts to be saved');

  save('word.ts', "export const word = 'second';");
  await waitForOutput('word.ts was saved');
  await waitForOutput('second: loss 0.5');
  await waitForOutput('waiting');

  // Many editors save by renaming a temporary file.
  save('mine.ts.new', greeting('3'));
  renameSync(join(folder, 'mine.ts.new'), join(folder, 'mine.ts'));
  await waitForOutput('0.250000');
  await waitForOutput('waiting');

  save('mine.ts', greeting('3 4'));
  await waitForOutput('mine.ts:8: Unexpected token');
  await waitForOutput('waiting');
  save('mine.ts', greeting('4'));
  await waitForOutput('0.125000');
  await waitForOutput('waiting');

  child.kill('SIGINT');
  expect(await ended).toBe(130);
});

it('--watch kills a run in an infinite loop on a save and on Ctrl-C', async () => {
  const folder = folderWith({ 'mine.ts': "console.log('round one'); for (;;) {}" });
  const { child, waitForOutput, ended } = startWatch(['explore', './mine.ts'], folder);
  await waitForOutput('round one');
  writeFileSync(join(folder, 'mine.ts'), "console.log('round two'); for (;;) {}");
  await waitForOutput('round two');
  child.kill('SIGINT');
  expect(await ended).toBe(130);
});

it('--watch reruns if an imported file changes after being loaded but before its watcher starts', async () => {
  const folder = folderWith({
    'mine.ts': `import { existsSync } from 'node:fs';
      console.log('waiting to import');
      while (!existsSync('go'));
      console.log((await import('./word.js')).word);
      for (;;) {}`,
    'word.ts': "export const word = 'first';",
  });
  const { child, waitForOutput, ended } = startWatch(['explore', './mine.ts'], folder);
  await waitForOutput('waiting to import');
  child.kill('SIGSTOP');
  writeFileSync(join(folder, 'go'), '');
  await waitForOutput('first');
  writeFileSync(join(folder, 'word.ts'), "export const word = 'second';");
  child.kill('SIGCONT');
  await waitForOutput('second');
  child.kill('SIGINT');
  expect(await ended).toBe(130);
});
