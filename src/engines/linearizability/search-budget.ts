/*
 * Checking linearizability can take exponential time and memory, so `linearize.ts` gives each search a budget.
 * `memoized-object.ts` charges a *step* for each operation that it applies, and both it and `order-search.ts` charge
 * for the bytes that they keep.
 */
import { ArgumentError } from '../../util/arguments/errors.js';
import { MB, measureFreeAddressSpace } from '../../util/resources/address-space.js';

/** Thrown when a search reaches a limit without a verdict. */
export class SearchLimitError extends ArgumentError {
  readonly limit: 'steps' | 'memory';
  /** The keys that are left without a verdict, as canonical JSON. */
  readonly keys: readonly string[];

  constructor(message: string, limit: 'steps' | 'memory', keys: readonly string[]) {
    super(message);
    this.limit = limit;
    this.keys = keys;
  }
}

const MAX_BYTES = 1024 * MB;
/** V8's heap limit includes the young generation, which cannot hold what a search keeps. */
const YOUNG_GENERATION = 192 * MB;

/** Leaves room for the caller's data, and for the copy that a table needs while it grows. */
function chooseMemoryLimit(): number {
  const heap = globalThis.process?.getBuiltinModule?.('node:v8')?.getHeapStatistics().heap_size_limit;
  if (heap === undefined) return MAX_BYTES;
  return Math.min(
    MAX_BYTES,
    Math.max(0.4 * (heap - YOUNG_GENERATION), 0.05 * heap),
    0.3 * measureFreeAddressSpace(),
  );
}

/** A constant, because the search of an observed system is copied to workers. */
const MEMORY_LIMIT = chooseMemoryLimit();

/** The estimated size of what one or more searches hold. The heap's own figure would include garbage. */
export interface MemoryUse {
  bytes: number;
}

export interface SearchSubject {
  /** The name of the calling function. */
  readonly what: string;
  /** As canonical JSON; null for a whole history. */
  readonly key: string | null;
  readonly operations: number;
}

/** Counts the steps and the memory of a search, and ends it at either limit. */
export class SearchBudget {
  private steps = 0;
  private readonly subject: SearchSubject;
  private readonly maxSteps: number;
  private readonly memory: MemoryUse;

  constructor(subject: SearchSubject, maxSteps: number, memory: MemoryUse = { bytes: 0 }) {
    this.subject = subject;
    this.maxSteps = maxSteps;
    this.memory = memory;
  }

  /** @throws SearchLimitError */
  countSteps(steps: number): void {
    this.steps += steps;
    if (this.steps > this.maxSteps)
      this.giveUp('steps', `after ${this.maxSteps} steps`, 'Use a shorter history, or raise limits.steps.');
  }

  /**
   * @param bytes negative if memory is released
   * @throws SearchLimitError
   */
  countBytes(bytes: number): void {
    this.memory.bytes += bytes;
    if (bytes <= 0 || this.memory.bytes <= MEMORY_LIMIT) return;
    this.giveUp(
      'memory',
      `at its memory limit of ${Math.round(MEMORY_LIMIT / MB)} MB`,
      'Use a shorter history, or fewer concurrent clients: raising limits.steps does not help.',
    );
  }

  private giveUp(limit: 'steps' | 'memory', when: string, advice: string): never {
    const { what, key, operations } = this.subject;
    const [where, hint] =
      key === null
        ? ['', ' If the object has independent keys, create it with perKey().']
        : [` on the key ${key}`, ''];
    throw new SearchLimitError(
      `${what} gave up ${when}, because too many of the ${operations} operations${where} overlap. ${advice}${hint}`,
      limit,
      key === null ? [] : [key],
    );
  }
}
