/*
 * The harness of a measured search. It reads the model size from the arguments, and prints the counts and the duration
 * of the call, which excludes process startup.
 *
 * usage: node SEARCH.ts LEADERS ACCEPTORS any|none [WARM_UP_CALLS [THREADS]]
 */
import type { Size } from './paxos-handlers.ts';

export interface Found {
  readonly states: number;
  readonly transitions: number;
  /** The final size of the visited set, if the search reports it. */
  readonly bytes?: number;
}
export interface Timed extends Found {
  readonly seconds: number;
}

export async function child(search: (size: Size, threads: number) => Found | Promise<Found>): Promise<void> {
  const [leaders, acceptors, lose, warmUps = '0', threads = '1'] = process.argv.slice(2);
  const size = { leaders: Number(leaders), acceptors: Number(acceptors), lose: lose === 'any' };
  for (let call = 0; call < Number(warmUps); call++) await search(size, Number(threads));
  const started = performance.now();
  const found = await search(size, Number(threads));
  const seconds = (performance.now() - started) / 1000;
  console.log(JSON.stringify({ ...found, seconds } satisfies Timed));
}
