// @module-tag long
import { describe, expect, test } from 'vitest';
import { run } from '../../src/engines/simulate/run.js';
import { exponential, uniform } from '../../src/model/network.js';
import { type NodeEnd, system } from '../../src/model/system.js';
import {
  type FailureDetectorNode,
  failureDetectorNode,
  heartbeatSender,
} from '../../src/protocols/failure-detector.js';

const BEATS = 200;

/** Returns the final state of a detector that monitors a node with one heartbeat per ms. */
function runDetector(
  options: { timeout: number; grows?: number },
  delay = uniform(0, 8),
  seed = 1,
  crash?: number,
) {
  const watching = failureDetectorNode({ ...options, beats: BEATS });
  const pair = system({
    nodes: 2,
    role: (id) => (id === 0 ? heartbeatSender({ beats: BEATS, every: 1 }) : watching),
    network: { delay },
    faults: { crash: crash === undefined ? [] : [{ node: 0, at: crash }] },
  });
  return (run(pair, { seed }).end.nodes[1] as NodeEnd<FailureDetectorNode>).state;
}

describe('a failure detector', () => {
  test('detects every crash, for uniform and exponential delays', () => {
    for (let seed = 0; seed < 50; seed++) {
      for (const delay of [uniform(0, 8), exponential(5)]) {
        expect(runDetector({ timeout: 3 }, delay, seed, 20 + seed).suspects).toBe(true);
      }
    }
  });

  test('never suspects a live node if the timeout covers the longest gap between heartbeats', () => {
    // With one heartbeat per ms and delays of at most 8 ms, no gap exceeds 9 ms.
    for (let seed = 0; seed < 50; seed++)
      expect(runDetector({ timeout: 9 }, uniform(0, 8), seed).mistakes).toBe(0);
  });

  test('with a growing timeout makes a bounded number of false suspicions', () => {
    const [fixed, learning] = [0, 1].map((grows) =>
      Array.from({ length: 50 }, (_, seed) => runDetector({ timeout: 0.5, grows }, uniform(0, 8), seed)),
    ) as [FailureDetectorNode[], FailureDetectorNode[]];
    for (const { mistakes, timeout } of learning) {
      expect(mistakes).toBeLessThanOrEqual(9);
      expect(timeout).toBe(0.5 + mistakes);
    }
    expect(Math.min(...fixed.map(({ mistakes }) => mistakes))).toBeGreaterThan(9);
  });
});
