import { type ChildProcess, spawn } from 'node:child_process';
import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFailed, onTestFinished } from 'vitest';
import { folderWith, GREETING } from '../support/temp-folder.js';
import { root } from './run-cli.js';

/** Starts the command line, and lets a test wait for what it prints, in order. */
function watching(args: string[], cwd: string) {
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
  let look = () => {};
  onTestFailed(() => console.error('What it had printed and no step had waited for:', unread));
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding('utf8').on('data', (text: string) => {
      unread += text;
      look();
    });
  }
  const prints = (text: string) =>
    new Promise<void>((done) => {
      look = () => {
        const at = unread.indexOf(text);
        if (at === -1) return;
        unread = unread.slice(at + text.length);
        look = () => {};
        done();
      };
      look();
    });
  const ended = new Promise<number | null>((done) => child.on('close', done));
  return { child, prints, ended };
}

const greeting = (nodes: string): string =>
  `${GREETING}import { word } from './word.js';\nexport default system({ name: word, nodes: ${nodes}, role: greeting, outcomes });`;

it('--watch runs again when the file or one it imports is saved, in whatever way, and after a mistake', async () => {
  const folder = folderWith({ 'mine.ts': greeting('2'), 'word.ts': "export const word = 'first';" });
  const save = (name: string, text: string) => writeFileSync(join(folder, name), text);
  const { child, prints, ended } = watching(['solve', './mine.ts', '--loss', '0.5'], folder);
  await prints('first: loss 0.5');
  await prints('0.500000');
  await prints('waiting for mine.ts to be saved');

  save('word.ts', "export const word = 'second';");
  await prints('word.ts was saved');
  await prints('second: loss 0.5');
  await prints('waiting');

  // As many editors do it.
  save('mine.ts.new', greeting('3'));
  renameSync(join(folder, 'mine.ts.new'), join(folder, 'mine.ts'));
  await prints('0.250000');
  await prints('waiting');

  save('mine.ts', greeting('3 4'));
  await prints('mine.ts:8: Unexpected token');
  await prints('waiting');
  save('mine.ts', greeting('4'));
  await prints('0.125000');
  await prints('waiting');

  child.kill('SIGINT');
  expect(await ended).toBe(130);
});

it('--watch ends a run that still goes on, be it in a circle, and so does Ctrl-C', async () => {
  const folder = folderWith({ 'mine.ts': "console.log('round one'); for (;;) {}" });
  const { child, prints, ended } = watching(['explore', './mine.ts'], folder);
  await prints('round one');
  writeFileSync(join(folder, 'mine.ts'), "console.log('round two'); for (;;) {}");
  await prints('round two');
  child.kill('SIGINT');
  expect(await ended).toBe(130);
});

it('--watch runs again when an imported file was saved before it could be looked at', async () => {
  const folder = folderWith({
    'mine.ts': `import { existsSync } from 'node:fs';
      console.log('waiting to import');
      while (!existsSync('go'));
      console.log((await import('./word.js')).word);
      for (;;) {}`,
    'word.ts': "export const word = 'first';",
  });
  const { child, prints, ended } = watching(['explore', './mine.ts'], folder);
  await prints('waiting to import');
  child.kill('SIGSTOP');
  writeFileSync(join(folder, 'go'), '');
  await prints('first');
  writeFileSync(join(folder, 'word.ts'), "export const word = 'second';");
  child.kill('SIGCONT');
  await prints('second');
  child.kill('SIGINT');
  expect(await ended).toBe(130);
});
