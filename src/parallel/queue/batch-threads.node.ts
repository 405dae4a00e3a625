import Tinypool from 'tinypool';
import { workerExecArgv } from '../../engines/batches/worker-exec-argv.node.js';
import { isFileSource } from '../../loader/load-protocol.node.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { limitThreadReservation } from '../../util/resources/address-space.js';
import type { BatchReply, BatchRequest } from '../batch-worker.node.js';

/** Simulates the batches that a queue worker receives, each in a thread. */
export interface BatchThreads {
  readonly count: (request: BatchRequest) => Promise<BatchReply>;
  readonly end: () => Promise<void>;
}

/** The worker module that runs a batch without a sandbox. */
export const TRUSTED_BATCH_WORKER = new URL('../batch-worker.node.js', import.meta.url);

/** @param foreign the worker module for batches that bring their own code, or null to reject them */
export function createBatchThreads(threads: number, foreign: URL | null): BatchThreads {
  const pools = new Map<string, Tinypool>();
  const poolOf = ({ href }: URL): Tinypool => {
    // Idle threads are kept, so that they can reuse their step caches.
    const pool =
      pools.get(href) ??
      new Tinypool({
        filename: href,
        minThreads: threads,
        maxThreads: threads,
        ...workerExecArgv(),
        ...limitThreadReservation(),
      });
    pools.set(href, pool);
    return pool;
  };
  return {
    count: async (request) => {
      const { source } = request;
      // Callers send a file's code. Its path would let a job run any module on the worker's disk.
      if (isFileSource(source))
        throw new ArgumentError(
          "it names a file on the worker's computer. Send the protocol's code instead.",
        );
      const module = typeof source === 'string' ? TRUSTED_BATCH_WORKER : foreign;
      if (module !== null) return poolOf(module).run(request);
      throw new ArgumentError(
        'it contains its own protocol code. Start the worker with --untrusted, which runs such code in a sandbox, or with --trust-code.',
      );
    },
    end: async () => {
      for (const pool of pools.values()) await pool.destroy();
    },
  };
}
