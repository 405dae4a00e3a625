import { MinimalReporter, type TestModule, type TestSpecification } from 'vitest/node';

const PROGRESS_LINES = 5;

/** Reports failures in full, and otherwise only a few lines of progress and the totals. */
export default class QuietReporter extends MinimalReporter {
  #total = 0;
  #finished = 0;

  override onTestRunStart(files: readonly TestSpecification[]): void {
    super.onTestRunStart(files);
    this.#total = files.length;
    this.log(`Running ${this.#total} test files ...`);
  }

  override onTestModuleEnd(file: TestModule): void {
    super.onTestModuleEnd(file);
    this.#finished += 1;
    if (this.#finished % Math.ceil(this.#total / PROGRESS_LINES) === 0)
      this.log(`Finished ${this.#finished} of ${this.#total}`);
  }
}
