import { type ChildProcess, fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { type Grade, type GradingOptions, zeroGrades } from './grade-cell.node.js';

/** A cell to be graded, with the cells above it. */
export interface GradingJob extends Required<GradingOptions> {
  readonly above: readonly string[];
  readonly cell: string;
}

/** Grades cells, in a local process or on another machine. */
export interface Grader {
  readonly grade: (job: GradingJob) => Promise<readonly Grade[]>;
}

const CHILD = fileURLToPath(new URL('./grader-process.node.js', import.meta.url));

/** A generous wall-clock limit, for the few built-in functions that the sandbox cannot interrupt. */
const TIMEOUT_MS = 300_000;

/**
 * Grades in child processes, so that no submission can crash the process that holds the results. The children have an
 * empty environment and, if Node supports permissions, cannot write files or start programs. One that hangs or dies is
 * replaced.
 */
export class GraderPool implements Grader {
  private readonly children = new Set<ChildProcess>();
  private readonly idle = new Set<ChildProcess>();

  async grade(job: GradingJob): Promise<readonly Grade[]> {
    const [idle] = this.idle;
    const child = idle ?? this.start();
    this.idle.delete(child);
    const isReady = idle !== undefined || (await receive(child)) === 'ready';
    // If sending fails, the process has died, which `receive` reports.
    if (isReady) child.send(job, () => {});
    const reply = isReady ? await receive(child) : 'exited';
    if (typeof reply !== 'string') {
      this.idle.add(child);
      return reply;
    }
    if (child.killed) throw new Error('Grading was stopped.');
    // Ctrl-C and service managers signal the whole process group. That must not cost a student the points.
    if (wasInterrupted(child)) return this.grade(job);
    child.kill('SIGKILL');
    if (!isReady)
      throw new Error(
        'The grading process did not start. See its error output above, or run `npm run setup` again.',
      );
    const message =
      reply === 'timeout'
        ? 'Your code did not finish in time. Check it for an infinite loop.'
        : 'Your code ran out of memory. Check it for data that keeps growing.';
    return zeroGrades(job.cell, 'stopped', message);
  }

  /** Kills all processes. Unfinished calls of `grade` reject. */
  end(): void {
    this.idle.clear();
    for (const child of this.children) child.kill();
  }

  private start(): ChildProcess {
    const child = forkGrader();
    this.children.add(child);
    child.once('exit', () => {
      this.children.delete(child);
      this.idle.delete(child);
    });
    return child;
  }
}

/** STATUS_CONTROL_C_EXIT: Windows reports Ctrl-C as an exit code. */
const WINDOWS_CTRL_C = 0xc000013a;

const wasInterrupted = ({ signalCode, exitCode }: ChildProcess): boolean =>
  signalCode === 'SIGINT' || signalCode === 'SIGTERM' || exitCode === WINDOWS_CTRL_C;

type Reply = readonly Grade[] | 'ready' | 'exited' | 'timeout';

/** The next message from a process, or the reason why there is none. */
function receive(child: ChildProcess): Promise<Reply> {
  return new Promise((resolve) => {
    const finish = (reply: Reply): void => {
      clearTimeout(timer);
      child.off('message', finish).off('exit', onExit).off('error', onExit);
      resolve(reply);
    };
    const onExit = (): void => finish('exited');
    const timer = setTimeout(() => finish('timeout'), TIMEOUT_MS);
    child.on('message', finish).on('exit', onExit).on('error', onExit);
  });
}

function forkGrader(): ChildProcess {
  const permissions = process.allowedNodeEnvironmentFlags.has('--permission')
    ? ['--permission', '--allow-fs-read=*']
    : [];
  return fork(CHILD, {
    execArgv: [...permissions, '--max-old-space-size=1024'],
    env: {},
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
}
