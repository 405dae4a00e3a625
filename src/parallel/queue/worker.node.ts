import { setMaxListeners } from 'node:events';
import { hostname } from 'node:os';
import { libraryVersion } from '../fingerprint.node.js';
import { describeMismatch, HEARTBEAT_MS, listVersions, sendHeartbeat } from './heartbeats.node.js';
import { type Job, queueName, type Result } from './job-format.node.js';
import { readRequest, writeResult } from './payloads.node.js';
import {
  BULLMQ_OPTIONS,
  type Client,
  CONNECTION_OPTIONS,
  connect,
  pause,
  RETRY_MS,
  retry,
  succeedsInTime,
} from './redis-client.node.js';

export interface WorkerOptions {
  /** How many jobs run concurrently. */
  readonly atOnce: number;
  /** A handler for each kind of job. It must not block this thread. Its errors are sent to the caller. */
  readonly work: { readonly [kind: string]: (asked: never) => Promise<unknown> };
  /** Receives problems that do not stop the worker. */
  readonly warn: (text: string) => void;
  readonly onAnswer: () => void;
}

/** A worker that does not renew a job's lock for this long is presumed dead, and another one takes the job. */
const LOCK_MS = 10_000;

/** How often a job is restarted after its worker died. */
const MAX_RESTARTS = 5;

/** For ioredis's `reconnectOnError`. */
const RECONNECT_AND_RESEND = 2;

/**
 * Processes jobs from a queue. `close` finishes the active jobs, or abandons them if Redis is unavailable. In that case
 * BullMQ keeps reconnecting, so the process has to exit explicitly.
 */
export async function serveQueue(
  queue: unknown,
  { atOnce, work, warn, onAnswer }: WorkerOptions,
): Promise<{ readonly close: () => Promise<void> }> {
  const client = await connect(queue, warn);
  const { bullmq, redis, report } = client;
  const stop = new AbortController();
  // Every job can be waiting to retry at once.
  setMaxListeners(0, stop.signal);
  let active = 0;
  let lastRefusal = '';

  const compute = async (kind: string, request: string): Promise<Result> => {
    active++;
    try {
      const answer = await work[kind]?.(JSON.parse(request) as never);
      onAnswer();
      return { answer };
    } catch (error) {
      const refused = `The worker on ${hostname()} refused a job: ${(error as Error).message}`;
      if (refused !== lastRefusal && !stop.signal.aborted) warn(refused);
      lastRefusal = refused;
      return { refused };
    } finally {
      active--;
    }
  };
  const processJob = async (kind: string, job: Job): Promise<void> => {
    const request = await retry(() => readRequest(redis, job), report, stop.signal);
    if (request === null) return;
    const result = await compute(kind, request);
    await retry(() => writeResult(redis, job, result), report, stop.signal);
  };

  const worker = new bullmq.Worker<Job, void, string>(
    queueName(),
    ({ name, data }) => processJob(name, data),
    {
      ...BULLMQ_OPTIONS,
      connection: {
        ...client.connection,
        ...CONNECTION_OPTIONS,
        maxRetriesPerRequest: null,
        // Given an error reply, BullMQ would fail the job or retry in a busy loop. Reconnecting paces the retries, and
        // finds the new primary after a failover.
        reconnectOnError: (error: Error & { readonly command?: { readonly name: string } }) => {
          const isQueueCommand = /^(eval|bzpop)/.test(error.command?.name ?? '');
          if (!isQueueCommand || error.message.startsWith('NOSCRIPT')) return false;
          report(error);
          return RECONNECT_AND_RESEND;
        },
      },
      name: `${hostname()}-${process.pid}`,
      concurrency: atOnce,
      lockDuration: LOCK_MS,
      stalledInterval: LOCK_MS / 2,
      maxStalledCount: MAX_RESTARTS,
      runRetryDelay: RETRY_MS,
      removeOnComplete: { count: 0 },
    },
  );
  worker.on('error', (error) => {
    if (!isLostJob(error)) report(error);
  });
  void sendHeartbeats(client, warn, stop.signal);

  return {
    close: async () => {
      const closed = worker.close();
      for (let isBusy = active > 0; !(await succeedsInTime(closed)); isBusy = active > 0) {
        if ((isBusy || active > 0) && (await succeedsInTime(sendHeartbeat(redis, 'workers')))) continue;
        warn(
          `Stopping without waiting for the queue ${client.shown}. Other workers will repeat any unfinished jobs.`,
        );
        break;
      }
      stop.abort();
      redis.disconnect();
    },
  };
}

/** Redis lost the job, or another worker took it over. Either way the caller still gets its answer. */
const isLostJob = ({ message }: Error): boolean =>
  /missing (lock|key)|lock mismatch|could not renew lock|is not in the \w+ state/i.test(message);

/** Announces this worker until the signal aborts, and warns once about each version that it cannot serve. */
async function sendHeartbeats(
  { redis, report, shown }: Client,
  warn: (text: string) => void,
  signal: AbortSignal,
): Promise<void> {
  const seen = new Set([libraryVersion()]);
  const beat = async (): Promise<void> => {
    await sendHeartbeat(redis, 'workers');
    for (const version of await listVersions(redis, 'callers')) {
      if (!seen.has(version)) warn(`Ignoring jobs on the queue ${shown} from ${describeMismatch([version])}`);
      seen.add(version);
    }
  };
  while (!signal.aborted) {
    await retry(beat, report, signal);
    await pause(HEARTBEAT_MS, signal);
  }
}
