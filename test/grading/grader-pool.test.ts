// @module-tag long
import type { ChildProcess } from 'node:child_process';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import type { GradingJob } from '../../dist/grading/runner/grade.js';
import { GraderPool, type Report } from '../../dist/grading/runner/grader-pool.node.js';
import { CPU_LIMITS } from '../../dist/sandbox/limits.js';
import { addForRelease } from '../support/release-tier.js';
import { gradeSources } from './grade-sources.js';

const pool = new GraderPool();
afterAll(() => pool.end());

const CELLS = [
  'const power = 1;',
  'check.allRecorded((m, l) => (1 - l) ** ((m * m - m) * power));',
  'check.safeQuorums((a, b, n) => a + b > n);',
];

/** Defines an assignment of a course, whose check runs `work`. */
const define = (name: string, work: string): string =>
  `${name}: require('quorumlab').assignment({ name: '${name}', points: 1, checks: () => { ${work} return true; } })`;

/** Short enough to wait for, and long enough that a process on a very busy machine does not seem to hang. */
const SHORT_IDLE = { ...CPU_LIMITS, idleMs: 20_000 };

/** Calls `listener` with each process that a pool starts, before the pool listens to it. */
function onEachProcess(own: GraderPool, listener: (child: ChildProcess) => void): void {
  const internals = own as unknown as { start: () => ChildProcess };
  const start = internals.start.bind(own);
  internals.start = () => {
    const child = start();
    listener(child);
    return child;
  };
}

/** Signals the pool's processes when they start a cell, a number of times. */
async function gradeWithSignals(signal: NodeJS.Signals, cell: number, times: number) {
  const own = new GraderPool(signal === 'SIGSTOP' ? SHORT_IDLE : CPU_LIMITS);
  let left = times;
  onEachProcess(own, (child) => {
    if (left-- <= 0) return;
    // The loop keeps the process in that cell until the signal arrives.
    const send = child.send.bind(child);
    child.send = (job: GradingJob) =>
      send({
        ...job,
        cells: job.cells.map((one, i) => (i === cell ? { ...one, source: `for (;;);\n${one.source}` } : one)),
      });
    // Not `child.kill`, which the pool takes for its own shutdown.
    child.on('message', (report: Report) => {
      if (report.cell === cell) process.kill(child.pid as number, signal);
    });
  });
  return gradeSources(CELLS, {}, own).finally(() => own.end());
}

test.each(['SIGKILL', ...addForRelease('SIGINT' as const), 'SIGSTOP'] as const)(
  'a notebook is graded again if its grader process gets %s',
  async (signal) => {
    expect(await gradeWithSignals(signal, 1, 1)).toMatchObject([{ verdict: 'right' }, { verdict: 'right' }]);
  },
);

test('a cell that kills two grader processes is flagged for manual grading, and other answers keep their points', async () => {
  expect(await gradeWithSignals('SIGKILL', 1, 2)).toMatchObject([
    { verdict: 'by hand', retry: true },
    { verdict: 'right' },
  ]);
});

test('a cell whose process is terminated again and again is flagged for manual grading', async () => {
  expect(await gradeWithSignals('SIGTERM', 1, 4)).toMatchObject([
    { verdict: 'by hand', retry: true },
    { verdict: 'right' },
  ]);
});

test('a check that hangs without using CPU time is flagged for manual grading, and other answers keep their points', async () => {
  const wait = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);';
  const program = `module.exports.default = [{ ${define('blocked', wait)} }];`;
  const own = new GraderPool(SHORT_IDLE);
  const grading = gradeSources(['check.blocked(1);', ...CELLS], { course: { program, points: {} } }, own);
  expect(await grading.finally(() => own.end())).toMatchObject([
    { verdict: 'by hand', message: expect.stringContaining('hang'), retry: true },
    { verdict: 'right' },
    { verdict: 'right' },
  ]);
});

test.each([
  ['directly', 'depth(n - 1)', 5_000],
  ['through a callback', '[n - 1].map(depth)[0]', 2_000],
])('an answer can recurse deeply %s', async (_, call, n) => {
  const cell = `const depth = (n: number): number => (n === 0 ? 0 : 1 + ${call});
    check.safeQuorums((a: number, b: number, n: number) => a + b > n && (a * b * n !== 3 || depth(${n}) === ${n}));\ndepth(${n});`;
  expect(
    await gradeSources([`${cell}\ncheck.stillDuelling((faces, rounds) => faces ** (1 - rounds));`], {}, pool),
  ).toMatchObject([{ verdict: 'right' }, { verdict: 'right' }]);
});

test.each([
  ['one call that never returns', 'Array.prototype.copyWithin.call({ length: 2 ** 52 }, 0, 1);'],
  ...addForRelease(['a loop of slow calls', 'const all = new Float64Array(2e4); for (;;) all.indexOf(1);']),
])('an answer that stalls in a built-in function is flagged for manual grading: %s', async (_, body) => {
  const own = new GraderPool({ ...CPU_LIMITS, stallMs: 500 });
  const cells = CELLS.with(1, `check.allRecorded(() => { ${body} });`);
  expect(await gradeSources(cells, {}, own).finally(() => own.end())).toMatchObject([
    { verdict: 'by hand', message: expect.stringContaining('CPU time') },
    { verdict: 'right' },
  ]);
});

test("CPU time spent in a teacher's check counts as neither a stall nor a hang, but is subject to the total time limit", {
  tags: ['release'],
}, async () => {
  const slow = define(
    'slow',
    'const start = process.cpuUsage(); while (process.cpuUsage(start).user < 4e5);',
  );
  const program = `module.exports.default = [{ ${slow}, ${define('endless', 'for (;;);')} }];`;
  const own = new GraderPool({ ...CPU_LIMITS, stallMs: 300, totalMs: 5_000, idleMs: 1_500 });
  // The pool's clock advances by a second with each heartbeat, so a busy machine cannot make the process seem to hang.
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  let heartbeats = 0;
  onEachProcess(own, (child) =>
    child.stdio[4]?.on('data', () => {
      heartbeats++;
      vi.advanceTimersByTime(1_000);
    }),
  );
  const grading = gradeSources(
    ['check.slow(1);', 'check.endless(1);'],
    { course: { program, points: {} } },
    own,
  );
  expect(await grading.finally(() => own.end())).toMatchObject([
    { verdict: 'right' },
    { verdict: 'by hand', message: expect.stringContaining('CPU time') },
  ]);
  // More than the two that take the clock past the idle limit.
  expect(heartbeats).toBeGreaterThan(2);
});
