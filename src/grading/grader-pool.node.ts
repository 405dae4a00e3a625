import { type ChildProcess, fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { type Grade, type GradingOptions, zeroGrades } from './grade-cell.node.js';

/** A cell to be graded, with the cells above it. */
export interface GradingJob extends Required<GradingOptions> {
  readonly above: readonly string[];
  readonly cell: string;
}

/** Whoever grades a cell: a process of this machine, or another machine. */
export interface Grader {
  readonly grade: (job: GradingJob) => Promise<readonly Grade[]>;
}

const CHILD = fileURLToPath(new URL('./grader-process.node.js', import.meta.url));

/** By the clock, and long: only for the few built-in functions that the box cannot interrupt. */
const PATIENCE = 300_000;

/**
 * Grades in processes of their own, so that no submission can end the one that keeps the points. They have no environment, and may
 * write no file and start no program, where Node can forbid it. One that is late or dead is replaced.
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
    if (!isReady) throw new Error('The grading process did not start.');
    const message =
      reply === 'timeout' ? 'Your code did not come to an end.' : 'Your code used more memory than there is.';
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
    const timer = setTimeout(() => finish('timeout'), PATIENCE);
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
