import { type ChildProcess, fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { CPU_LIMITS, type CpuLimits, HOST_STACK_KB, WATCHDOG_SIGNALS } from '../../sandbox/limits.js';
import {
  AddressSpaceError,
  FEW_ARENAS,
  formatMegabytes,
  getAddressLimit,
  hasAddressLimit,
  MB,
  SMALL_WASM_OPTION,
} from '../../util/resources/address-space.js';
import { findAssignments } from '../cells/find-assignments.js';
import { type CellGrade, flagAnswer, type GradingJob } from './grade.js';

/** Grades notebooks, in a local process or on another machine. */
export interface Grader {
  readonly grade: (job: GradingJob) => Promise<readonly CellGrade[]>;
}

/** A message from a grading process: the cell that it starts, or its result. An empty one says that it is ready. */
export interface Report {
  readonly cell?: number;
  readonly grades?: readonly CellGrade[];
}

const CHILD = fileURLToPath(new URL('./grader-process.node.js', import.meta.url));

/** The number of processes that one notebook may lose before all its answers are left to the teacher. */
const MAX_FAILURES = 6;
/** Further interrupts count as failures: a memory monitor, for one, may send SIGTERM at every attempt. */
const MAX_INTERRUPTS = 2;
/** The real time that a process has to start, in which it sends no heartbeats. */
const MAX_START_MS = 600_000;
const TICK_MS = 1_000;
/** Node, the watchdog thread and the largest heap. With less, a grade could depend on the limit. */
const MIN_ADDRESS_SPACE = 3072 * MB;

/**
 * Grades in child processes, so that no submission can crash the process that holds the results. The children have an
 * empty environment and, if Node supports permissions, cannot write files or start programs. One that dies, hangs or
 * exceeds a limit on CPU time is replaced, and its notebook is graded again.
 */
export class GraderPool implements Grader {
  private readonly children = new Set<ChildProcess>();
  private readonly idle = new Set<ChildProcess>();
  private readonly limits: CpuLimits;

  constructor(limits = CPU_LIMITS) {
    this.limits = limits;
  }

  async grade(job: GradingJob): Promise<readonly CellGrade[]> {
    const undrawn: number[] = [];
    const crashed: number[] = [];
    const stalled: number[] = [];
    /** The cell that was running at each failure. */
    const failures: (number | undefined)[] = [];
    let hasStarted = false;
    let interrupts = 0;
    while (failures.length < MAX_FAILURES) {
      const [idle] = this.idle;
      const child = idle ?? this.start();
      this.idle.delete(child);
      const { grades, cell, isReady, isTimeout } = await runJob(child, idle !== undefined, this.limits, {
        ...job,
        undrawn,
        crashed,
        stalled,
      });
      if (grades !== undefined) {
        this.idle.add(child);
        return grades;
      }
      if (child.killed) throw new Error('Grading was stopped.');
      // Ctrl-C and service managers signal the whole process group. That says nothing about the notebook.
      if (wasInterrupted(child) && interrupts++ < MAX_INTERRUPTS) continue;
      child.kill('SIGKILL');
      hasStarted ||= isReady;
      // Without a cell to leave out, another attempt would stall too.
      if (isTimeout && cell === undefined) break;
      // A figure runs the answer too, so a cell is blamed only for what happens without one.
      if (
        job.pictures &&
        cell !== undefined &&
        !undrawn.includes(cell) &&
        (isTimeout || failures.includes(cell))
      ) {
        undrawn.push(cell);
        continue;
      }
      if (cell !== undefined && isTimeout) stalled.push(cell);
      // One death or hang may have any cause, such as a machine that is short of memory.
      else if (cell !== undefined && failures.includes(cell)) crashed.push(cell);
      failures.push(cell);
    }
    if (!hasStarted)
      throw new Error(
        'The grading process did not start. See its error output above, or run `npm run setup` again.',
      );
    return job.cells.flatMap(({ source }, cell) =>
      findAssignments(source, job.course).map((one) => ({
        ...flagAnswer(one, 'The grader failed repeatedly on this notebook.'),
        cell,
        retry: true,
      })),
    );
  }

  /** Kills all processes. Unfinished calls of `grade` reject. */
  end(): void {
    this.idle.clear();
    for (const child of this.children) child.kill('SIGKILL');
  }

  private start(): ChildProcess {
    const child = forkGrader(this.limits);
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

/** The last report of a process, when it has finished, died, hung or run out of CPU time. */
type Outcome = Report & { readonly isReady: boolean; readonly isTimeout: boolean };

function runJob(
  child: ChildProcess,
  wasReady: boolean,
  { idleMs }: CpuLimits,
  job: GradingJob,
): Promise<Outcome> {
  return new Promise((resolve) => {
    let last: Report | undefined;
    const watchdog = child.stdio[4];
    let silentMs = 0;
    // Ticks are counted instead of reading the clock, which goes on while the computer sleeps or the command is suspended.
    const ticker = setInterval(() => {
      silentMs += TICK_MS;
      if (silentMs > (last === undefined ? MAX_START_MS : idleMs)) finish(false);
    }, TICK_MS);
    const finish = (isTimeout: boolean): void => {
      clearInterval(ticker);
      watchdog?.off('data', onSignal);
      child.off('message', onReport).off('exit', onExit).off('error', onExit);
      resolve({ ...last, isReady: last !== undefined, isTimeout });
    };
    const onExit = (): void => finish(false);
    const onSignal = (signals: Buffer): void => {
      silentMs = 0;
      if (signals.includes(WATCHDOG_SIGNALS.alarm)) finish(true);
    };
    const onReport = (report: Report): void => {
      // If sending fails, the process has died, which `onExit` reports.
      if (last === undefined) child.send(job, () => {});
      last = report;
      silentMs = 0;
      if (report.grades !== undefined) finish(false);
    };
    watchdog?.on('data', onSignal);
    child.on('message', onReport).on('exit', onExit).on('error', onExit);
    if (wasReady) onReport({});
  });
}

function forkGrader(limits: CpuLimits): ChildProcess {
  if (getAddressLimit() < MIN_ADDRESS_SPACE)
    throw new AddressSpaceError(`A grading process, which needs ${formatMegabytes(MIN_ADDRESS_SPACE)},`);
  const permissions = process.allowedNodeEnvironmentFlags.has('--permission')
    ? ['--permission', '--allow-fs-read=*', '--allow-worker', '--disable-warning=SecurityWarning']
    : [];
  const reservations = hasAddressLimit() ? [SMALL_WASM_OPTION] : [];
  const child = fork(CHILD, [JSON.stringify(limits)], {
    execArgv: [...permissions, ...reservations, '--max-old-space-size=1024', `--stack-size=${HOST_STACK_KB}`],
    env: hasAddressLimit() ? FEW_ARENAS : {},
    // The last pipe is for the signals of watchdog-thread.node.ts.
    stdio: ['ignore', 'ignore', 'inherit', 'ipc', 'pipe'],
  });
  // The pipe fails only if the process dies, which its `exit` event reports.
  child.stdio[4]?.on('error', () => {});
  return child;
}
