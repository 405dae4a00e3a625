/*
 * Lets other threads run some independent tasks of a long call of `compare` or `tolerance`. The caller works through
 * its list from the front, and never waits, while they take tasks from the back. With tasks 0 to 9 and one worker, the
 * worker takes 9, then 8, and so on. If the caller reaches a task that the worker has not finished, it starts on that
 * task too, and uses whichever result comes first.
 *
 * The user need not have asked for threads, so the caller silently does without them if they cannot be used.
 */

import { deepEqual } from '../../model/values/value.js';
import { chooseWorkerCount, MAX_UNREQUESTED_THREADS } from '../../util/resources/worker-count.js';
import { runMuted, silenceHandlers } from '../../util/side-effects/mute-console.js';
import { tryInNode } from '../closures/try-in-node.js';
import { loadWorkerPool } from './load-worker-pool.js';
import type { WorkerPool } from './worker-pool.node.js';

/** What a thread does for a call. Tasks and results are plain data. */
export interface TaskRunner<Task, Result> {
  /** Yields often, so that it can be abandoned. Returns null for a task that the caller must run itself. */
  run(task: Task): Generator<unknown, Result | null, undefined>;
  /** Does a little of the task's work. A worker's result is used only if the caller gets the same from this. */
  probe(task: Task): unknown;
}

interface Answer<Result> {
  readonly result: Result;
  readonly probed: unknown;
}

interface Request<Task> {
  readonly id: number;
  readonly task: Task;
  /** The caller writes the id of the first task that it still needs, and a sign of life. */
  readonly control: Int32Array;
}

const FIRST_NEEDED = 0;
const HEARTBEAT = 1;

/** An interrupted cell cannot tell the workers, so they give up after this long without a sign of life. */
const PATIENCE_MS = 5_000;

/** Creates a worker's function. */
export function createTaskWorker<Task, Result>(
  runner: TaskRunner<Task, Result>,
): (request: Request<Task>) => Answer<Result> | null {
  return ({ id, task, control }) =>
    silenceHandlers(() => {
      const work = runner.run(task);
      let heartbeat = { count: -1, time: 0 };
      for (let step = work.next(); Atomics.load(control, FIRST_NEEDED) <= id; step = work.next()) {
        if (step.done) return step.value === null ? null : { result: step.value, probed: runner.probe(task) };
        const count = Atomics.load(control, HEARTBEAT);
        if (count !== heartbeat.count) heartbeat = { count, time: performance.now() };
        else if (performance.now() - heartbeat.time > PATIENCE_MS) break;
      }
      return null;
    });
}

/**
 * A thread takes about a second to start, so a shorter call gains nothing. On two cores, the second is not spare until V8's
 * compiler, which runs in the background, has optimized the engines.
 */
const START_AFTER_MS = { usually: 1_000, withOneSpareCore: 7_000 };

export class SpareCores<Task, Result> {
  private readonly begin: () => TaskRunner<Task, Result>;
  private readonly size: number;
  private readonly startsAt: number;
  /** Undefined until the threads are needed. Null if there are none. */
  private threads: Threads<Task, Result> | null | undefined;
  private tasks: readonly Task[] = [];
  /** The task that the caller has reached, and the first that a worker has been given. */
  private front = 0;
  private back = 0;
  /** The id of the request for the first task. */
  private firstId = 0;
  private running = 0;
  private readonly answers = new Map<number, Answer<Result>>();

  /**
   * @param begin called once in each thread, including this one
   * @param workers the number of threads, including this one. Default: one per core, up to {@link MAX_UNREQUESTED_THREADS}.
   */
  constructor(begin: () => TaskRunner<Task, Result>, workers?: number) {
    this.begin = begin;
    const { count } = chooseWorkerCount('simulation', workers, 1);
    this.size = Math.min(count, workers ?? MAX_UNREQUESTED_THREADS) - 1;
    const wait = workers === undefined && this.size === 1 ? 'withOneSpareCore' : 'usually';
    this.startsAt = performance.now() + START_AFTER_MS[wait];
  }

  /** Replaces the list of tasks. The caller then calls {@link complete} for each, in order. */
  offer(tasks: readonly Task[]): void {
    this.firstId += this.tasks.length;
    this.tasks = tasks;
    this.back = tasks.length;
    this.answers.clear();
  }

  /** Returns the result of a task. Until a worker has it, it advances `work`, which computes the same. */
  *complete<Progress, Command>(
    index: number,
    work: Generator<Progress, Result, Command | undefined>,
  ): Generator<Progress, Result, Command | undefined> {
    this.front = index;
    let command: Command | undefined;
    try {
      for (;;) {
        const result = command === undefined ? this.takeResult(index) : null;
        if (result !== null) return result;
        const step = work.next(command);
        if (step.done) return step.value;
        command = yield step.value;
      }
    } finally {
      if (this.threads) Atomics.store(this.threads.control, FIRST_NEEDED, this.firstId + index + 1);
      work.return(undefined as never);
    }
  }

  private takeResult(index: number): Result | null {
    const hasSpareTasks = (): boolean => this.back - 1 > this.front;
    if (this.threads === undefined && hasSpareTasks() && performance.now() > this.startsAt)
      this.threads = tryInNode(() => this.startThreads()) ?? null;
    // Another job may have taken over the threads while this one was paused.
    if (!this.threads?.pool.isCurrent()) return null;
    const { pool, size, findChange, own, control } = this.threads;
    Atomics.add(control, HEARTBEAT, 1);
    for (const { id, result } of pool.collect()) {
      this.running--;
      if (result?.[0]) this.answers.set(id - this.firstId, result[0]);
    }
    for (; this.running < size && hasSpareTasks(); this.running++) {
      this.back--;
      const id = this.firstId + this.back;
      pool.submit(id, [{ id, task: this.tasks[this.back] as Task, control }]);
    }

    const answer = this.answers.get(index);
    this.answers.delete(index);
    if (answer === undefined) return null;
    const probed = runMuted(() => own.probe(this.tasks[index] as Task));
    if (deepEqual(probed, answer.probed) && findChange() === undefined) return answer.result;
    this.threads = null;
    return null;
  }

  private startThreads(): Threads<Task, Result> | null {
    const { begin, size } = this;
    const library = size > 0 ? loadWorkerPool() : undefined;
    const copy = library?.serializeTask(() => createTaskWorker(begin()));
    if (library === undefined || typeof copy !== 'object') return null;
    return {
      pool: library.startPool(copy.program, size),
      size,
      findChange: copy.findChange,
      own: begin(),
      control: new Int32Array(new SharedArrayBuffer(8)),
    };
  }
}

interface Threads<Task, Result> {
  readonly pool: WorkerPool<readonly Request<Task>[], readonly (Answer<Result> | null)[]>;
  readonly control: Int32Array;
  readonly size: number;
  /** Tells whether the protocol has modified something that it captures. */
  readonly findChange: () => string | undefined;
  readonly own: TaskRunner<Task, Result>;
}
