import type { Reporter, TestCase, TestModule } from 'vitest/node';
import {
  describeMissing,
  INSTALL_TAG,
  PROGRAM_TAGS,
  shouldSkip,
  shouldSkipInstallTests,
} from './external-programs.ts';

/** Ends a run with the tests that were skipped because of a tag, and how to run them. */
export default class SkipReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const skipped = modules.flatMap((module) => [...module.children.allTests('skipped')]);
    const withTag = (tag: string): TestCase[] => skipped.filter((test) => test.tags.includes(tag));
    if (shouldSkipInstallTests()) {
      const advice = 'To run them, name their files or set QUORUMLAB_TEST_INSTALL=1.';
      report(withTag(INSTALL_TAG), `packages installed from scratch. ${advice}`);
    }
    for (const tag of PROGRAM_TAGS) {
      const tests = withTag(tag);
      if (tests.length > 0 && shouldSkip(tag)) report(tests, describeMissing(tag));
    }
  }
}

function report(tests: readonly TestCase[], requirement: string): void {
  if (tests.length === 0) return;
  const count = tests.length === 1 ? '1 test that needs' : `${tests.length} tests that need`;
  console.log(`Skipped ${count} ${requirement}`);
  const files = new Set(tests.map((test) => test.module.relativeModuleId));
  for (const file of [...files].sort()) console.log(`  ${file}`);
}
