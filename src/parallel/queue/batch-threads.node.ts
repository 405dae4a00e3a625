import Tinypool from 'tinypool';
import { workerExecArgv } from '../../engines/batches/worker-exec-argv.node.js';
import { ArgumentError } from '../../util/errors.js';
import type { Found, Part } from '../batch-worker.node.js';

/** Counts parts that come from elsewhere, each in a thread. */
export interface BatchThreads {
  readonly count: (part: Part) => Promise<Found>;
  readonly end: () => Promise<void>;
}

/** The module whose default export counts a part as it is. */
export const TRUSTED_BATCH_WORKER = new URL('../batch-worker.node.js', import.meta.url);

/**
 * @param foreign the module that counts a part which came with code of its own; null where such parts are refused
 */
export function createBatchThreads(threads: number, foreign: URL | null): BatchThreads {
  const pools = new Map<string, Tinypool>();
  const poolOf = ({ href }: URL): Tinypool => {
    // Idle threads are kept: what they know of a protocol they need again.
    const pool =
      pools.get(href) ??
      new Tinypool({ filename: href, minThreads: threads, maxThreads: threads, ...workerExecArgv() });
    pools.set(href, pool);
    return pool;
  };
  return {
    count: async (part) => {
      const module = typeof part.source === 'string' ? TRUSTED_BATCH_WORKER : foreign;
      if (module !== null) return poolOf(module).run(part);
      throw new ArgumentError(
        'it came with code of its own. Start the worker with --untrusted, which runs such code in a sandbox, or with --trust-code.',
      );
    },
    end: async () => {
      for (const pool of pools.values()) await pool.destroy();
    },
  };
}
