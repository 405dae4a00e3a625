/** Lets a file's tests share one grading process, because starting one takes far longer than grading a small notebook. */
import { beforeAll, onTestFinished, vi } from 'vitest';
import { GraderPool } from '../../src/grading/runner/grader-pool.node.js';

let isShared = true;

/**
 * Sends the jobs of every `GraderPool` in this process to one grading process, until the calling file ends. That covers
 * `gradeCourse` and the commands that `called` runs.
 */
export function shareGrader(): void {
  beforeAll(async () => {
    const shared = new GraderPool();
    const { grade } = GraderPool.prototype;
    // One process starts now and takes the jobs in turn. A later one would keep a test's temporary folder as its working directory.
    let last: Promise<unknown> = shared.grade({ cells: [] });
    await last;
    const spy = vi.spyOn(GraderPool.prototype, 'grade').mockImplementation(function (this: GraderPool, job) {
      if (!isShared) return grade.call(this, job);
      const next = last.then(() => grade.call(shared, job));
      last = next.catch(() => {});
      return next;
    });
    return () => {
      spy.mockRestore();
      shared.end();
    };
  });
}

/** Lets the calling test's pools start their own processes, because it is about their number or their limits. */
export function useOwnGraders(): void {
  isShared = false;
  onTestFinished(() => {
    isShared = true;
  });
}
