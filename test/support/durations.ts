/** The recorded duration of each test file, by which a run is ordered and divided among jobs. */
import { readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import type { TestSequencer, TestSpecification, Vitest } from 'vitest/node';

export const DURATIONS_FILE = join(import.meta.dirname, '..', 'durations.json');

/** Reads the elapsed seconds of each file, by its path in the repository. */
export const readDurations = (): Record<string, number> => JSON.parse(readFileSync(DURATIONS_FILE, 'utf8'));

export interface TimedFile {
  readonly path: string;
  readonly seconds: number;
}

/** The estimate for a file that has not been recorded yet. */
const NEW_FILE_SECONDS = 10;

/** Ties go by path, because every job must arrive at the same order. */
const compareLongestFirst = (a: TimedFile, b: TimedFile): number =>
  b.seconds - a.seconds || (a.path < b.path ? -1 : 1);

/** Gives each file, from the longest to the shortest, to the job that has the least work so far. */
export function divideAmongJobs<File extends TimedFile>(files: readonly File[], count: number): File[][] {
  const jobs = Array.from({ length: count }, () => ({ files: [] as File[], seconds: 0 }));
  for (const file of files.toSorted(compareLongestFirst)) {
    const job = jobs.reduce((least, other) => (other.seconds < least.seconds ? other : least));
    job.files.push(file);
    job.seconds += file.seconds;
  }
  return jobs.map((job) => job.files);
}

export class DurationSequencer implements TestSequencer {
  readonly #vitest: Vitest;

  constructor(vitest: Vitest) {
    this.#vitest = vitest;
  }

  /** Selects the files of the job that `--shard` names. */
  shard(specifications: TestSpecification[]): TestSpecification[] {
    const { index, count } = this.#vitest.config.shard ?? { index: 1, count: 1 };
    const files = divideAmongJobs(this.#addDurations(specifications), count)[index - 1] ?? [];
    return files.map(({ specification }) => specification);
  }

  /**
   * Starts the longest files first, so that none is left running alone at the end. Projects stay together, in name order,
   * because a worker is reused only within one.
   */
  sort(specifications: TestSpecification[]): TestSpecification[] {
    return this.#addDurations(specifications)
      .sort(compareLongestFirst)
      .map(({ specification }) => specification)
      .sort((a, b) => a.project.name.localeCompare(b.project.name, 'en'));
  }

  #addDurations(specifications: TestSpecification[]): (TimedFile & { specification: TestSpecification })[] {
    const durations = readDurations();
    return specifications.map((specification) => {
      const path = relative(this.#vitest.config.root, specification.moduleId).replaceAll(sep, '/');
      return { specification, path, seconds: durations[path] ?? NEW_FILE_SECONDS };
    });
  }
}
