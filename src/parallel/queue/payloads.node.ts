/**
 * Requests and results, which can hold students' names, code and grades.
 *
 * They are kept outside BullMQ, which copies results to its event stream, cannot remove an active job, and cleans up only
 * while a worker runs. Each run has two hashes instead. Every write sets their expiry in the same atomic script.
 */
import type { Redis } from 'ioredis';
import { type Job, PREFIX, type Result } from './job-format.node.js';

/** How long payloads outlive their caller. It can be short, because a caller that was only delayed resubmits them. */
export const LEASE_SECONDS = 60;

const requestsKey = (run: string): string => `${PREFIX}:run:${run}:requests`;
const resultsKey = (run: string): string => `${PREFIX}:run:${run}:results`;

const WRITE_REQUEST = `
  redis.call('HSET', KEYS[1], ARGV[1], ARGV[2])
  redis.call('EXPIRE', KEYS[1], ARGV[3])`;

const WRITE_RESULT = `
  local lease = redis.call('PTTL', KEYS[1])
  if redis.call('HDEL', KEYS[1], ARGV[1]) == 1 then
    redis.call('HSET', KEYS[2], ARGV[1], ARGV[2])
    redis.call('PEXPIRE', KEYS[2], lease)
  end`;

export async function writeRequest(redis: Redis, { run, id }: Job, request: string): Promise<void> {
  await redis.eval(WRITE_REQUEST, 1, requestsKey(run), id, request, LEASE_SECONDS);
}

/** Resolves to null if the request was answered, deleted or has expired. */
export function readRequest(redis: Redis, { run, id }: Job): Promise<string | null> {
  return redis.hget(requestsKey(run), id);
}

/** Replaces a request with its result. If the request is gone, so is its caller, and nothing is written. */
export async function writeResult(redis: Redis, { run, id }: Job, result: Result): Promise<void> {
  await redis.eval(WRITE_RESULT, 2, requestsKey(run), resultsKey(run), id, JSON.stringify(result));
}

/** Removes and returns the results that have arrived, with the ids of their requests. */
export async function takeResults(redis: Redis, run: string): Promise<[string, Result][]> {
  const entries = Object.entries(await redis.hgetall(resultsKey(run)));
  if (entries.length > 0) await redis.hdel(resultsKey(run), ...entries.map(([id]) => id));
  return entries.map(([id, text]) => [id, JSON.parse(text) as Result]);
}

export async function renewLease(redis: Redis, run: string): Promise<void> {
  await redis.expire(requestsKey(run), LEASE_SECONDS);
}

export async function deletePayloads(redis: Redis, run: string): Promise<void> {
  await redis.del(requestsKey(run), resultsKey(run));
}
