/* Timed runs in which servers of the store go down. */
import { linearizable } from '../../engines/linearizability/instrument-system.js';
import { always } from '../../engines/properties/properties.js';
import { Random } from '../../engines/random/random.js';
import { TransitionCache } from '../../engines/state-space/transition-cache.js';
import type { AnyRole } from '../../model/role.js';
import type { End } from '../../model/system.js';
import type { Finding } from '../shared/feedback.js';
import { EMPTY_VALUES, RACING_WRITES, TWO_KEYS } from './store-checks.js';
import {
  buildStore,
  countAnswers,
  createScripts,
  requireAnswers,
  type Scripts,
  SERVERS,
} from './store-system.js';
import { TimedRun } from './timed-run.js';

const ALONE_MS = 2000;

/** Checks that no server answers a write on its own. */
export function checkLoneServers(answer: AnyRole): Finding {
  const cache = new TransitionCache(buildStore(answer, RACING_WRITES));
  const quorum = always('quorum', (at) => countAnswers(at) === 0);
  for (const server of SERVERS) {
    const run = new TimedRun(cache, new Random('lone servers', server));
    const finding = run.play(() => {
      for (const other of SERVERS) if (other !== server) run.crash(other);
      return run.expectSilence(ALONE_MS, quorum);
    });
    if (finding !== null) return finding;
  }
  return { verdict: 'right', message: `No server answered in ${ALONE_MS / 1000} s with both others down.` };
}

/** A crash follows an answer by fewer steps than this, so that it interrupts the next call at various points. */
const MAX_CRASH_DELAY = 12;

const PUT_THEN_GET: Scripts = [
  [
    [0, 'put', 'k', 'a'],
    [1, 'get', 'k'],
  ],
];
/** The get overtakes the news of the put only with some delays. */
const SHORT_RUNS = 60;

/** Looks for a failure with only two calls and no crash, which is much easier to read than those of the longer scripts. */
function findShortFailure(answer: AnyRole): Finding | null {
  const cache = new TransitionCache(buildStore(answer, PUT_THEN_GET));
  for (let index = 0; index < SHORT_RUNS; index++) {
    const run = new TimedRun(cache, new Random('put then get', index));
    const finding = run.play(() => run.serve(2, requireAnswers(PUT_THEN_GET)));
    if (finding !== null) return finding.verdict === 'wrong' ? finding : null;
  }
  return null;
}

/** Checks runs on a reliable network. For each workload, `rounds` times, each server in turn crashes, or none does. */
export function checkFailover(
  answer: AnyRole,
  rounds: number,
  workloads = [RACING_WRITES, TWO_KEYS, EMPTY_VALUES],
): Finding {
  const random = new Random('failover');
  let total = 0;
  for (const scripts of workloads) {
    const cache = new TransitionCache(buildStore(answer, scripts));
    const [calls, goal] = [scripts.flat().length, requireAnswers(scripts)];
    for (let round = 0; round < rounds; round++) {
      for (const victim of [null, ...SERVERS]) {
        const run = new TimedRun(cache, random.restart(total++));
        const finding = run.play(() => {
          const early = run.serve((round + 1) % (calls - 1), goal);
          if (early !== null) return early;
          for (let steps = random.below(MAX_CRASH_DELAY); steps > 0; steps--) run.step();
          if (victim !== null) run.crash(victim);
          return run.serve(calls, goal);
        });
        if (finding?.verdict === 'wrong') return findShortFailure(answer) ?? finding;
        if (finding !== null) return finding;
      }
    }
  }
  const message = `Checked linearizable and 'every call is answered' in ${total} timed runs, which is not exhaustive.`;
  return { verdict: 'right', message };
}

export const MAX_STATE_CHARS = 5000;
export const DISORDER = 0.1;

/** The length of each outage of each run, in answers. The short runs come first, because they are easier to debug. */
const OUTAGES: readonly (readonly number[])[] = [
  ...Array(9).fill([2, 3, 1, 4, 2]),
  ...Array(3).fill([12, 1, 12, 2, 12, 3]),
  [25, 2, 25, 1, 25, 4],
  [170, 10, 10, 10],
];

export const measureStates = ({ nodes }: End): number[] =>
  SERVERS.map((server) => JSON.stringify(nodes[server]?.state ?? null).length);

/** Checks runs in which the servers are down in turn, so that the one that returns must catch up to form a majority. */
export function checkRollingOutages(answer: AnyRole): Finding {
  const random = new Random('rolling outages');
  let largest = 0;
  const isBounded = always('bounded state', (at) => {
    const size = Math.max(...measureStates(at));
    largest = Math.max(largest, size);
    return size <= MAX_STATE_CHARS;
  });
  for (const [index, outages] of OUTAGES.entries()) {
    const scripts = createScripts(2, outages.reduce((sum, length) => sum + length) / 2);
    const run = new TimedRun(
      new TransitionCache(buildStore(answer, scripts)),
      random.restart(index),
      DISORDER,
    );
    const finding = run.play(() => {
      let [down, answers] = [index % SERVERS.length, 0];
      for (const length of outages) {
        run.crash(down);
        answers += length;
        const failure = run.serve(answers, requireAnswers(scripts), [linearizable, isBounded]);
        if (failure !== null) return failure;
        run.recover(down);
        run.releaseCopies();
        down = random.pick(SERVERS.filter((server) => server !== down));
      }
      return null;
    });
    if (finding?.property === isBounded.name)
      return { ...finding, message: `${describeLargestState(run.execution.end())} ${finding.message}` };
    if (finding !== null) return finding;
  }
  const message = `Checked linearizable, 'every call is answered' and 'bounded state' in ${OUTAGES.length} timed runs, which is not exhaustive. The largest state had ${largest.toLocaleString('en')} characters.`;
  return { verdict: 'right', message };
}

function describeLargestState(end: End): string {
  const sizes = measureStates(end);
  const size = Math.max(...sizes);
  const server = sizes.indexOf(size);
  const [[field] = []] = Object.entries(end.nodes[server]?.state as object).sort(
    ([, a], [, b]) => JSON.stringify(b).length - JSON.stringify(a).length,
  );
  return `The state of server ${server} has ${size.toLocaleString('en')} characters, and the limit is ${MAX_STATE_CHARS.toLocaleString('en')}. Its largest field is \`${field}\`.`;
}
