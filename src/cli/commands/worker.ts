import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { stderr } from 'node:process';
import type { Command } from 'commander';
import type { GradingJob } from '../../grading/grader-pool.node.js';
import { createBatchThreads, TRUSTED_BATCH_WORKER } from '../../parallel/queue/batch-threads.node.js';
import { serveQueue } from '../../parallel/queue/worker.node.js';
import { checkInteger } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { listenForInterrupt } from '../interrupt-signal.js';
import { parseNumber } from '../parameter-flags.js';
import { createProgressLine } from '../progress-line.js';
import { QUEUE_FLAG } from '../sampling-flags.js';
import { whole } from '../table.js';

/** Counts a part whose code nobody trusts. */
const BOXED = new URL('../../parallel/sandboxed-batch-worker.node.js', import.meta.url);

interface Flags {
  readonly queue: string;
  readonly workers?: string;
  readonly untrusted?: true;
  readonly trustCode?: true;
}

export function addWorker(program: Command): void {
  program
    .command('worker')
    .description('count and grade for other machines that name the same queue, until Ctrl-C')
    .requiredOption(...QUEUE_FLAG)
    .option('--workers <number>', 'how much it does at once (default: one for each core)')
    .option('--untrusted', 'run protocols that come from files, in a sandbox: slower')
    .option('--trust-code', 'run protocols that come from files as they are, with all that this user may do')
    .addHelpText(
      'after',
      `
Whoever can write to the queue decides what is counted. A protocol of quorumlab's own is only named; one of a file comes with
its code, which is refused unless one of the last two options is given.

Examples:
  quorumlab worker --queue redis://queue.example.org:6379
  quorumlab worker --queue QUEUE --untrusted    # the environment variable QUEUE has the address, and its password`,
    )
    .action(workerCommand);
}

async function workerCommand({ queue, workers, untrusted, trustCode }: Flags): Promise<void> {
  if (untrusted && trustCode) throw new ArgumentError('--untrusted and --trust-code exclude each other.');
  const atOnce =
    workers === undefined
      ? availableParallelism()
      : checkInteger('--workers', parseNumber('workers', workers), 1, 256);
  const counter = createBatchThreads(atOnce, trustCode ? TRUSTED_BATCH_WORKER : untrusted ? BOXED : null);
  // Loaded here, since no other command needs what it brings.
  const { GraderPool: Graders } = await import('../../grading/grader-pool.node.js');
  const graders = new Graders();
  const line = createProgressLine();
  let done = 0;
  const warn = (text: string) => {
    line.clear();
    stderr.write(`${text}\n`);
  };
  const { signal, release } = listenForInterrupt();
  const { close } = await serveQueue(queue, {
    atOnce,
    work: { part: counter.count, cell: (job: GradingJob) => graders.grade(job) },
    warn,
    onAnswer: () => line.draw(`${whole(++done)} done`),
  });
  warn(`Waiting for work (concurrency ${atOnce}). Press Ctrl-C to stop.`);
  if (!signal.aborted) await once(signal, 'abort');
  warn('Finishing the active jobs. Press Ctrl-C again to exit now and leave them to another worker.');
  await close();
  await counter.end();
  graders.end();
  release();
}
