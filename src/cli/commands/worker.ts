import { once } from 'node:events';

import type { Command } from 'commander';
import type { GradingJob } from '../../grading/runner/grade.js';
import { createBatchThreads, TRUSTED_BATCH_WORKER } from '../../parallel/queue/batch-threads.node.js';
import { serveQueue } from '../../parallel/queue/worker.node.js';
import { checkInteger } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { AddressSpaceError } from '../../util/resources/address-space.js';
import { chooseWorkerCount, countStartableThreads, MAX_WORKERS } from '../../util/resources/worker-count.js';
import { formatCount } from '../../util/text/format-text.js';
import { listenForInterrupt } from '../interrupt-signal.js';
import { parseNumber } from '../parameter-flags.js';
import { createProgressLine } from '../progress-line.js';
import { QUEUE_FLAG } from '../sampling-flags.js';

/** The module that simulates a batch of untrusted code. */
const SANDBOXED_BATCH = new URL('../../parallel/sandboxed-batch-worker.node.js', import.meta.url);

interface Flags {
  readonly queue: string;
  readonly workers?: string;
  readonly untrusted?: true;
  readonly trustCode?: true;
}

export function addWorker(program: Command): void {
  program
    .command('worker')
    .description('run sample, sweep and grade jobs from a queue, until interrupted')
    .requiredOption(...QUEUE_FLAG)
    .option(
      '--workers <number>',
      'number of jobs to run at once (default: one per core, as far as memory allows)',
    )
    .option('--untrusted', 'run protocols from files in a sandbox, which is slower')
    .option(
      '--trust-code',
      "run protocols from files, a course's own checks and generated homework without a sandbox, with this user's full permissions",
    )
    .addHelpText(
      'after',
      `
Anyone who can write to the queue can submit jobs. A job for a built-in experiment contains only its name. A job for a
protocol file contains its code, and is rejected unless you pass --untrusted or --trust-code. Students' code always runs
in a sandbox, but grading a course that has its own checks or generated homework needs --trust-code.

Addresses:
  redis://host:6379/2               without TLS; the port and the database number are optional
  rediss://user:password@host:6380  with TLS; set NODE_EXTRA_CA_CERTS for a private certificate

A password is decoded if it is valid percent-encoding, so write each % as %25. No other character needs encoding. The
address must lead to the primary, through DNS or a proxy if that can change.

Failures:
  a worker crashes       Another takes its jobs within 20 s, up to five times per job.
  a caller crashes       Workers continue with its jobs until they expire, within 60 s.
  Redis is unusable      If it is unreachable, refuses the password, is full (OOM, MISCONF) or is a replica (READONLY),
                         a command that is starting exits with code 2. A running one retries every second, until Ctrl-C.
  Redis is restarting    Commands wait for it (LOADING).
  Redis evicts jobs      They are repeated. To prevent this, set maxmemory-policy to noeviction.
  another Redis error    The caller ends with Redis's message, such as NOPERM.
  the versions differ    The caller says so, and waits for a matching worker. Several versions can share one Redis.

Examples:
  quorumlab worker --queue redis://queue.example.org:6379
  quorumlab worker --queue QUEUE --untrusted

The second reads the address and password from the environment variable QUEUE.`,
    )
    .action(workerCommand);
}

async function workerCommand({ queue, workers, untrusted, trustCode }: Flags): Promise<void> {
  if (untrusted && trustCode)
    throw new ArgumentError('--untrusted and --trust-code cannot be combined. Choose one of them.');
  const requested =
    workers === undefined
      ? undefined
      : checkInteger('--workers', parseNumber('workers', workers), 1, MAX_WORKERS);
  if (countStartableThreads('queue') === 0) throw new AddressSpaceError('A worker');
  const { count: atOnce, warning } = chooseWorkerCount('queue', requested);
  const counter = createBatchThreads(
    atOnce,
    trustCode ? TRUSTED_BATCH_WORKER : untrusted ? SANDBOXED_BATCH : null,
  );
  // Loaded on demand: no other command needs their dependencies.
  const { GraderPool } = await import('../../grading/runner/grader-pool.node.js');
  const { containsCode } = await import('../../grading/cells/find-assignments.js');
  const graders = new GraderPool();
  const grade = async (job: GradingJob) => {
    // Checks run outside the sandbox, so those that come with a job are as powerful as any other program.
    if (job.course !== undefined && containsCode(job.course) && !trustCode)
      throw new ArgumentError(
        "it contains the course's own checks or generated homework, whose code runs outside the sandbox. Start the worker with --trust-code.",
      );
    return graders.grade(job);
  };
  const line = createProgressLine();
  let done = 0;
  const { warn } = line;
  if (warning !== undefined) warn(warning);
  const { signal, release } = listenForInterrupt();
  const { close } = await serveQueue(queue, {
    atOnce,
    work: { part: counter.count, cell: grade },
    warn,
    onAnswer: () => line.draw(`${formatCount(++done)} done`),
  });
  warn(`Waiting for work (concurrency ${atOnce}). Press Ctrl-C to stop.`);
  if (!signal.aborted) await once(signal, 'abort');
  warn('Finishing the active jobs. Press Ctrl-C again to exit now and leave them to another worker.');
  await close();
  await counter.end();
  graders.end();
  release();
}
