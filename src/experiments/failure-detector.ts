import { type Delay, parseDelay } from '../model/network.js';
import type { End } from '../model/system.js';
import { roundTime } from '../model/time.js';
import {
  type FailureDetectorNode,
  failureDetectorNode,
  heartbeatSender,
} from '../protocols/failure-detector.js';
import { exp } from '../stats/stdlib/special-functions.js';
import { checkNumber } from '../util/arguments/argument-checks.js';
import { experiment, LOSS } from './define-experiment.js';
import { FAILURE_DETECTOR } from './specifications.js';

/**
 * Computes the probability that a delivered message takes longer than `time` ms.
 *
 * @throws ArgumentError if `given` is not a delay or `time` is negative
 * @example
 * slowerThan(uniform(0, 4), 3)    // 0.25
 * slowerThan(pareto({ least: 1, shape: 2 }), 4)     // 0.0625
 */
export function slowerThan(given: Delay | number | string, time: number): number {
  const delay = parseDelay(given);
  checkNumber('time of slowerThan', time, 0);
  switch (delay.law) {
    case 'constant':
      return Number(roundTime(delay.delay) > roundTime(time));
    case 'uniform':
      // This also covers low = high, which would divide by zero below.
      if (time >= delay.high) return 0;
      return time < delay.low ? 1 : (delay.high - time) / (delay.high - delay.low);
    case 'exponential':
      return delay.mean === 0 ? 0 : exp(-time / delay.mean);
    case 'pareto':
      return time < delay.least ? 1 : (delay.least / time) ** delay.shape;
  }
}

const DETECTOR = 1;

/** Turns a predicate on the detector's state into an outcome. */
const detectorOutcome = (holds: (state: FailureDetectorNode) => boolean) => (end: End) => {
  const state = end.nodes[DETECTOR]?.state as FailureDetectorNode | null;
  return state !== null && holds(state);
};

/**
 * A timeout-based failure detector (slide "Consensus in Asynchronous Systems"). Node 0 is alive and sends one
 * heartbeat. Node 1 suspects it if the heartbeat has not arrived after `timeout` ms. The outcome `suspected-wrongly`
 * has probability loss + (1 − loss) P(delay > timeout). `only-slow`, in which the heartbeat arrives late, has
 * probability (1 − loss) P(delay > timeout).
 *
 * @throws ArgumentError if a parameter is out of range
 * @example
 * const hasty = failureDetector({ delay: 'uniform:0:4', timeout: 3, loss: 0.2 });
 * hasty.exact                                         // { 'suspected-wrongly': 0.4, 'only-slow': 0.2 }
 * sample(hasty)['suspected-wrongly'].rate             // about 0.4
 */
export const failureDetector = experiment({
  name: 'failure-detector',
  about: 'a live node sends a heartbeat: is it suspected when the timeout ends?',
  slide: 'Consensus in Asynchronous Systems',
  specification: FAILURE_DETECTOR,
  parameters: {
    delay: { kind: 'delay', default: 'exponential:1', about: 'how long a message takes' },
    timeout: { kind: 'number', least: 0, default: 3, about: 'how long to wait for a heartbeat, in ms' },
    loss: LOSS,
  },
  system: ({ timeout, loss }, delay) => ({
    nodes: 2,
    role: (id) => (id === DETECTOR ? failureDetectorNode({ timeout }) : heartbeatSender()),
    network: { loss, delay },
    outcomes: {
      'suspected-wrongly': detectorOutcome(({ suspects, mistakes }) => suspects || mistakes > 0),
      'only-slow': detectorOutcome(({ mistakes }) => mistakes > 0),
    },
  }),
  exact: ({ timeout, loss }, delay) => {
    const slow = (1 - loss) * slowerThan(delay, timeout);
    return { 'suspected-wrongly': loss + slow, 'only-slow': slow };
  },
});
