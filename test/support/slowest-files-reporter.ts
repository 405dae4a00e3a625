import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';
import { replaceFile } from '../../scripts/lib/file-operations.mjs';
import { places } from '../../scripts/lib/paths.mjs';
import { DURATIONS_FILE, readDurations, type TimedFile } from './durations.ts';

const LISTED_FILES = 20;

/** Ends a run with its slowest files. With UPDATE_DURATIONS=1, it also records every file's duration. */
export default class SlowestFilesReporter implements Reporter {
  async onTestRunEnd(modules: readonly TestModule[]): Promise<void> {
    const files = modules.map((module) => {
      const { collectDuration, duration } = module.diagnostic();
      return { path: module.relativeModuleId, seconds: (collectDuration + duration) / 1000 };
    });
    const total = files.reduce((sum, { seconds }) => sum + seconds, 0);
    console.log(`The slowest files (the elapsed times of all files add up to ${total.toFixed(0)} s):`);
    for (const { path, seconds } of files.sort((a, b) => b.seconds - a.seconds).slice(0, LISTED_FILES))
      console.log(`${seconds.toFixed(0).padStart(6)} s  ${path}`);
    if (process.env.UPDATE_DURATIONS === '1') await recordDurations(files);
  }
}

/** Keeps the durations of the other files that still exist, so that one shard can be measured at a time. */
async function recordDurations(files: readonly TimedFile[]): Promise<void> {
  const durations = readDurations();
  for (const { path, seconds } of files) durations[path] = Math.ceil(seconds);
  const paths = Object.keys(durations).filter((path) => existsSync(join(places.root, path)));
  await replaceFile(DURATIONS_FILE, `${JSON.stringify(durations, paths.sort(), 2)}\n`);
}
