import type { Reporter, TestModule } from 'vitest/node';
import { describeMissing, PROGRAM_TAGS, shouldSkip } from './external-programs.ts';

/** Ends a run with the tests that were skipped because a program is missing, and how to install it. */
export default class SkipReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const skipped = modules.flatMap((module) => [...module.children.allTests('skipped')]);
    for (const tag of PROGRAM_TAGS) {
      const tests = skipped.filter((test) => test.tags.includes(tag));
      if (tests.length === 0 || !shouldSkip(tag)) continue;
      const count = tests.length === 1 ? '1 test that needs' : `${tests.length} tests that need`;
      console.log(`Skipped ${count} ${describeMissing(tag)}`);
      const files = new Set(tests.map((test) => test.module.relativeModuleId));
      for (const file of [...files].sort()) console.log(`  ${file}`);
    }
  }
}
