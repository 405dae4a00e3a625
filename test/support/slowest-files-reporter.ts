import type { Reporter, TestModule } from 'vitest/node';

const LISTED_FILES = 20;

/** Ends a run with its slowest files, from which `longest` in vitest.config.ts is kept up to date. */
export default class SlowestFilesReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const files = modules.map((module) => {
      const { collectDuration, duration } = module.diagnostic();
      return { path: module.relativeModuleId, seconds: (collectDuration + duration) / 1000 };
    });
    const total = files.reduce((sum, { seconds }) => sum + seconds, 0);
    console.log(`The slowest files (the elapsed times of all files add up to ${total.toFixed(0)} s):`);
    for (const { path, seconds } of files.sort((a, b) => b.seconds - a.seconds).slice(0, LISTED_FILES))
      console.log(`${seconds.toFixed(0).padStart(6)} s  ${path}`);
  }
}
