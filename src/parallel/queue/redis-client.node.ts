import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis, RedisOptions } from 'ioredis';
import { ArgumentError } from '../../util/errors.js';
import { loadOptional } from '../../util/optional-dependency.node.js';
import { LEGACY_QUEUE, PREFIX } from './job-format.node.js';
import { type Address, parseAddress } from './redis-address.node.js';
import { createReporter, describeError, findReplyCode } from './redis-errors.node.js';

export interface Client extends Address {
  readonly bullmq: typeof import('bullmq');
  /** Reconnects by itself. In the meantime its commands fail instead of waiting. */
  readonly redis: Redis;
  /** Warns about an error that will be retried. */
  readonly report: (error: Error) => void;
}

export const RETRY_MS = 1000;

/** How long a process that is stopping waits for Redis. */
const SHUTDOWN_MS = 3000;

export const CONNECTION_OPTIONS = {
  retryStrategy: () => RETRY_MS,
  // The ready check would wait silently while Redis is loading.
  enableReadyCheck: false,
  // A host that freezes or drops off the network does not close its sockets.
  socketTimeout: 20_000,
} satisfies RedisOptions;

/** BullMQ's version check prints to the console, and disables the connection for good if Redis is down at that moment. */
export const BULLMQ_OPTIONS = { prefix: PREFIX, skipVersionCheck: true };

/**
 * Loads the optional packages, connects, and checks the server.
 *
 * @param given see `addressOf`
 * @throws ArgumentError if the packages are missing, or Redis is unreachable, rejects the password or refuses writes
 */
export async function connect(given: unknown, warn: (text: string) => void): Promise<Client> {
  const address = parseAddress(given);
  const bullmq = await loadOptional<typeof import('bullmq')>('bullmq');
  const ioredis = await loadOptional<typeof import('ioredis')>('ioredis');
  if (bullmq === undefined || ioredis === undefined) {
    throw new ArgumentError(
      'A queue needs two optional packages. Install them with: npm install bullmq ioredis',
    );
  }
  const redis = new ioredis.Redis({
    ...address.connection,
    ...CONNECTION_OPTIONS,
    lazyConnect: true,
    enableOfflineQueue: false,
    maxRetriesPerRequest: 0,
    // After a failover, only a new connection reaches the new primary.
    reconnectOnError: (error) => ['READONLY', 'MASTERDOWN'].includes(findReplyCode(error)),
  });
  const report = createReporter(address, warn);
  try {
    await new Promise((resolve, reject) => {
      // Some failures, such as an unknown database number, arrive only as an event.
      redis.on('error', reject);
      redis
        .connect()
        .then(() => checkServer(redis, address, warn))
        .then(resolve, reject);
    });
  } catch (error) {
    if (findReplyCode(error as Error) !== 'LOADING') {
      redis.disconnect();
      // No `cause`: the client's errors carry the command, and with it the password.
      throw new ArgumentError(
        `The queue ${address.shown} cannot be used: ${describeError(error as Error, address)}.`,
      );
    }
    report(error as Error);
  }
  redis.on('error', report);
  return { ...address, bullmq, redis, report };
}

async function checkServer(redis: Redis, { shown }: Address, warn: (text: string) => void): Promise<void> {
  // An ACL may forbid INFO. Any other problem shows again in the write below.
  const info = await redis.info('memory').catch(() => '');
  const policy = /^maxmemory_policy:(\S+)/m.exec(info)?.[1];
  if (policy !== undefined && policy !== 'noeviction') {
    warn(
      `The queue ${shown} has the eviction policy ${policy}, so Redis may drop jobs, which then have to be repeated. Set maxmemory-policy to noeviction.`,
    );
  }
  await redis.set(`${PREFIX}:write-check`, '', 'PX', 1);
  if (await redis.exists(`${LEGACY_QUEUE}:events`)) {
    warn(
      `The queue ${shown} holds data from an older version of quorumlab, which never expires and may include grades. Delete the keys ${LEGACY_QUEUE}:* once that version is no longer in use.`,
    );
  }
}

/** Repeats an operation until it succeeds. Resolves to null if the signal aborts first. */
export async function retry<Value>(
  operation: () => Promise<Value>,
  report: Client['report'],
  signal: AbortSignal,
): Promise<Value | null> {
  while (!signal.aborted) {
    try {
      return await operation();
    } catch (error) {
      if (!signal.aborted) report(error as Error);
      await pause(RETRY_MS, signal);
    }
  }
  return null;
}

/** Sleeps, but wakes early if the signal aborts. */
export const pause = (ms: number, signal: AbortSignal): Promise<void> =>
  sleep(ms, undefined, { signal }).catch(() => {});

/** Whether a step of a shutdown succeeds before its timeout. */
export function succeedsInTime(step: Promise<unknown>): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, SHUTDOWN_MS, false);
    step
      .then(
        () => resolve(true),
        () => resolve(false),
      )
      .finally(() => clearTimeout(timer));
  });
}
