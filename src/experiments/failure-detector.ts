import { checkDelay, type Delay } from '../model/network.js';
import type { End } from '../model/system.js';
import {
  type FailureDetectorNode,
  failureDetectorNode,
  heartbeatSender,
} from '../protocols/failure-detector.js';
import { exp } from '../stats/stdlib/special-functions.js';
import { checkNumber } from '../util/argument-checks.js';
import { experiment, LOSS } from './define-experiment.js';

/**
 * The probability that a message which is not lost takes longer than so many ms.
 *
 * @throws ArgumentError for what is no delay, or no time of at least 0
 * @example
 * slowerThan(uniform(0, 4), 3)    // 0.25
 * slowerThan(pareto(1, 2), 4)     // 0.0625
 */
export function slowerThan(delay: Delay, time: number): number {
  checkDelay(delay);
  checkNumber('time of slowerThan', time, 0);
  switch (delay.law) {
    case 'constant':
      return Number(delay.delay > time);
    case 'uniform':
      // One that has no spread is a constant.
      if (time >= delay.high) return 0;
      return time < delay.low ? 1 : (delay.high - time) / (delay.high - delay.low);
    case 'exponential':
      return delay.mean === 0 ? 0 : exp(-time / delay.mean);
    case 'pareto':
      return time < delay.least ? 1 : (delay.least / time) ** delay.shape;
  }
}

const DETECTOR = 1;

/** Asks about the state of node 1 at the end. */
const thinks = (holds: (state: FailureDetectorNode) => boolean) => (end: End) => {
  const state = end.nodes[DETECTOR]?.state as FailureDetectorNode | null;
  return state !== null && holds(state);
};

/**
 * A failure detector with a timeout (slide "Consensus in Asynchronous Systems"). Node 0 is alive, and sends one heartbeat.
 * Node 1 suspects it where that has not come after `timeout` ms: `suspected-wrongly`, with probability
 * loss + (1 − loss) P(delay > timeout). Where it comes later, it was `only-slow`: (1 − loss) P(delay > timeout).
 *
 * @throws ArgumentError, when called, for a parameter out of range
 * @example
 * const hasty = failureDetector({ delay: 'uniform:0:4', timeout: 3, loss: 0.2 });
 * hasty.exact                                         // { 'suspected-wrongly': 0.4, 'only-slow': 0.2 }
 * sample(hasty)['suspected-wrongly'].rate             // about 0.4
 */
export const failureDetector = experiment({
  name: 'failure-detector',
  about: 'a live node sends a heartbeat: is it suspected when the timeout ends?',
  slide: 'Consensus in Asynchronous Systems',
  parameters: {
    delay: { kind: 'delay', default: 'exponential:1', about: 'how long a message takes' },
    timeout: { kind: 'number', least: 0, default: 3, about: 'how long a heartbeat is waited for, in ms' },
    loss: LOSS,
  },
  system: ({ timeout, loss }, delay) => ({
    nodes: 2,
    role: (id) => (id === DETECTOR ? failureDetectorNode({ timeout }) : heartbeatSender()),
    network: { loss, delay },
    outcomes: {
      'suspected-wrongly': thinks(({ suspects, mistakes }) => suspects || mistakes > 0),
      'only-slow': thinks(({ mistakes }) => mistakes > 0),
    },
  }),
  exact: ({ timeout, loss }, delay) => {
    const slow = (1 - loss) * slowerThan(delay, timeout);
    return { 'suspected-wrongly': loss + slow, 'only-slow': slow };
  },
});
