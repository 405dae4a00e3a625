/** Under a limit on memory or address space, work succeeds with the usual result, or the error names the limit. */
// @module-tag long
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { root } from '../cli/run-cli.js';

const folder = mkdtempSync(join(tmpdir(), 'quorumlab-limits-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Runs Node under `ulimit -v`, if `gigabytes` is given. `ended` is the exit code, or the signal of a crash. */
function runNode(args: readonly string[], gigabytes?: number) {
  const [file = '', ...words] =
    gigabytes === undefined
      ? [process.execPath]
      : ['sh', '-c', `ulimit -c 0; ulimit -v ${gigabytes * 2 ** 20}; exec "$@"`, 'sh', process.execPath];
  return new Promise<{ ended: unknown; stdout: string; stderr: string }>((resolve) => {
    execFile(file, [...words, ...args], { cwd: root }, (error, stdout, stderr) =>
      resolve({ ended: error?.signal ?? error?.code ?? 0, stdout: stdout.trim(), stderr }),
    );
  });
}

const runProgram = (program: string, gigabytes?: number) =>
  runNode(['--input-type=module', '-e', program], gigabytes);
const runCommand = (line: readonly string[], gigabytes?: number) =>
  runNode(['dist/cli/main.js', ...line], gigabytes);

test('a small container with many cores gets few threads by default, and a warning for too many', async () => {
  const { stdout } = await runProgram(`
    import os from 'node:os';
    os.availableParallelism = () => 24;
    process.getBuiltinModule('node:module').syncBuiltinESMExports();
    process.constrainedMemory = () => 640 * 2 ** 20;
    let threads = 0;
    process.on('worker', () => threads++);
    const { sampleInParallel } = await import('quorumlab/parallel');
    const stop = new AbortController();
    const onProgress = () => threads > 0 && stop.abort();
    await sampleInParallel('paxos-round', {}, { trials: 3e7, signal: stop.signal, onProgress });
    const byDefault = threads;
    const warnings = [];
    await sampleInParallel('paxos-round', {}, { trials: 1, workers: 8, onWarning: (text) => warnings.push(text) });
    console.log(JSON.stringify({ byDefault, warnings }));`);
  const { byDefault, warnings } = JSON.parse(stdout);
  expect([2, 3, 4]).toContain(byDefault);
  expect(warnings).toEqual([expect.stringMatching(/^8 workers may need .* Set `workers` to \d/)]);
});

describe.runIf(process.platform === 'linux')('under ulimit -v', () => {
  test('the engines use the threads that fit, and give the results of one thread', async () => {
    const { ended, stdout, stderr } = await runProgram(
      `import { generals, obedience, paxosRound, sample, tolerance } from 'quorumlab';
       import { sampleInParallel } from 'quorumlab/parallel';
       const protocol = ({ nodes, traitors }) => generals({ nodes, depth: traitors, order: 1 });
       const options = { properties: [obedience], timing: 'synchronous', values: [0, 1], limits: { steps: 3000 } };
       const runAll = async (workers) => [
         (await sampleInParallel('paxos-round', { loss: 0.2 }, { trials: 5000, workers })).success.count,
         tolerance(protocol, { nodes: [4], traitors: [1] }, { ...options, workers })[0].verdict,
         sample(paxosRound({ loss: 0.2 }), { trials: 50_000, workers }).success.count,
       ];
       console.log(JSON.stringify([await runAll(1), await runAll(64)]));`,
      2.25,
    );
    expect(ended, stderr).toBe(0);
    const [alone, together] = JSON.parse(stdout);
    expect(together).toEqual(alone);
  });

  const EXPLORE = [
    'explore',
    'reference-paxos',
    '--leaders',
    '2',
    '--acceptors',
    '2',
    '--lose',
    'any',
    '--json',
  ];

  // Only `execve` lets the command line restart with smaller reservations.
  test.runIf(process.execve).each([2, 16])(
    'quorumlab explore finds the same states in %d GB',
    async (gigabytes) => {
      const [free, limited] = await Promise.all([
        runCommand(EXPLORE),
        runCommand([...EXPLORE, '--workers', '3'], gigabytes),
      ]);
      expect(limited.ended, limited.stderr).toBe(0);
      expect(JSON.parse(limited.stdout).states).toBe(JSON.parse(free.stdout).states);
    },
  );

  test.runIf(process.execve)('quorumlab fuzz searches a file in 1.5 GB', async () => {
    const { ended, stderr } = await runCommand(['fuzz', './examples/raft.ts', '--max-steps', '1000'], 1.5);
    expect(ended, stderr).toBe(0);
  });

  test('a check fails with the remedy, and gives no verdict, if WebAssembly has no room', async () => {
    const { stdout } = await runProgram(
      `import { explore, paxosRound } from 'quorumlab';
       import { catchFinding } from './dist/assignments/shared/feedback.js';
       // With the trap handler, this takes more than half of the limit.
       globalThis.other = new WebAssembly.Memory({ initial: 1, maximum: 1 });
       try { console.log(catchFinding(() => explore(paxosRound({ nodes: 3 }))).verdict); } catch ({ message }) { console.log(message); }`,
      16,
    );
    expect(stdout).toMatch(/ulimit -v.*--disable-wasm-trap-handler/);
  });

  test('a run that fills the address space ends with an error', async () => {
    const { ended, stdout } = await runProgram(
      `import { role, run, send, system } from 'quorumlab';
       import { measureFreeAddressSpace } from './dist/util/resources/address-space.js';
       globalThis.ballast = new ArrayBuffer(measureFreeAddressSpace() - 160 * 2 ** 20);
       const player = role({
         start: ({ id }) => [{ n: 0 }, send(1 - id, { type: 'Count', n: 1 })],
         on: { Count: (state, { n }, from) => [{ n }, send(from, { type: 'Count', n: n + 1 })] },
       });
       try { run(system({ nodes: 2, role: player }), { limits: { events: 1e9 } }); } catch ({ message }) { console.log(message); }`,
      2,
    );
    expect(ended).toBe(0);
    expect(stdout).toContain('ulimit -v');
  });

  test('grading gives the usual grades in 4 GB, and refuses to start in 2 GB', async () => {
    const grade = (name: string, gigabytes?: number) => {
      // Grading writes into the course's folder.
      const course = mkdtempSync(join(folder, 'course-'));
      cpSync(join(root, 'test/stored/d3982ea/course'), course, { recursive: true });
      return runCommand(
        ['grade', join(course, 'submitted'), '--workers', '1', '--out', join(folder, name)],
        gigabytes,
      );
    };
    const [, limited, refused] = await Promise.all([
      grade('free.csv'),
      grade('limited.csv', 4),
      grade('refused.csv', 2),
    ]);
    expect(limited.ended, limited.stderr).toBe(0);
    expect(readFileSync(join(folder, 'limited.csv'), 'utf8')).toBe(
      readFileSync(join(folder, 'free.csv'), 'utf8'),
    );
    expect(refused.ended).toBe(3);
    expect(refused.stderr).toContain('ulimit -v');
  });
});
