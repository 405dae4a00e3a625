// @module-tag long
import type { ChildProcess } from 'node:child_process';
import { constants } from 'node:os';
import { expect, it, onTestFinished } from 'vitest';
import { sample } from '../../src/engines/simulate/sample.js';
import { paxosRound } from '../../src/experiments/paxos/paxos.js';
import { folderWith, GREETING } from '../support/temp-folder.js';
import { quorumlab } from './run-cli.js';

/** Runs a command, and sends SIGINT once the file reports that it is looping. */
async function interrupted(args: string[], cwd: string) {
  let signal: NodeJS.Signals | null = null;
  const onStart = (child: ChildProcess) => {
    onTestFinished(() => void child.kill('SIGKILL'));
    child.on('exit', (_, by) => {
      signal = by;
    });
    child.stderr?.once('data', () => child.kill('SIGINT'));
  };
  const { code, stdout } = await quorumlab(args, { cwd, onStart });
  // The exit code as a shell reports it.
  return { code: signal === null ? code : 128 + constants.signals[signal], stdout };
}

/**
 * The loop never returns to the event loop. It sleeps only to leave the processor to other tests. It does not report through the
 * console, which is silent in a search.
 */
const FOR_EVER =
  "{ process.getBuiltinModule('node:fs').writeSync(2, 'round'); for (;;) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10); }";

it.each([
  ['at the top level of a protocol file', 'sample ./mine.ts', `${GREETING}${FOR_EVER}`],
  [
    'in the function that builds the system',
    'solve ./mine.ts',
    `${GREETING}export default () => ${FOR_EVER};`,
  ],
  [
    'in a handler during explore',
    'explore ./mine.ts',
    `${GREETING}export default system({ nodes: 2, role: role({ start: () => ${FOR_EVER} }) });`,
  ],
  [
    'in a handler during sample',
    'sample ./mine.ts',
    `${GREETING}export default system({ nodes: 2, role: role({ start: () => ${FOR_EVER} }), outcomes });`,
  ],
  [
    'in a handler during sample with two threads',
    'sample ./mine.ts --workers 2',
    `${GREETING}export default system({ nodes: 2, role: role({ start: () => ${FOR_EVER} }), outcomes });`,
  ],
])('Ctrl-C ends an endless loop %s', async (_, line, text) => {
  const folder = folderWith({ 'mine.ts': text });
  expect(await interrupted(line.split(' '), folder)).toEqual({ code: 130, stdout: expect.any(String) });
});

it.each([
  ['Ctrl-C', 'SIGINT', 130],
  ['SIGTERM from a service manager', 'SIGTERM', 143],
] as const)('%s during sampling prints the results so far', async (_, sent, exitCode) => {
  const slow = `import { paxosRound } from 'quorumlab';
    let evaluated = 0;
    export default () => {
      const round = paxosRound({ loss: 0.2 });
      const success = (end) => {
        // By now the first batches have been counted.
        if (++evaluated === 200) console.log('counting');
        return round.outcomes.success(end);
      };
      return { ...round, outcomes: { success } };
    };`;
  const folder = folderWith({ 'slow.ts': slow });
  const args = ['sample', './slow.ts', '--trials', '1000000000', '--json'];
  const onStart = (child: ChildProcess) => {
    onTestFinished(() => void child.kill('SIGKILL'));
    child.stderr?.once('data', () => child.kill(sent));
  };
  const { code, stdout, stderr } = await quorumlab(args, { cwd: folder, onStart });
  const { trials, outcomes } = JSON.parse(stdout);
  expect(code).toBe(exitCode);
  expect(stderr).toContain(
    `Interrupted. The result covers the first ${trials.toLocaleString('en-US')} of 1,000,000,000 trials.`,
  );
  const again = sample(paxosRound({ loss: 0.2 }), { trials });
  expect(outcomes.success.count).toBe(again.success.count);
});
