// @module-tag build
import { describe, expect, test } from 'vitest';
import {
  compare,
  consistency,
  explore,
  fuzz,
  machine,
  run,
  type System,
  sample,
  solve,
  sweep,
  system,
  termination,
  tolerance,
} from '../../src/index.js';
import { captureWarnings } from './compare/protocols.js';

/** Node 0 sends a message to node 1 for as long as `triesAgain` says so. */
function resend(triesAgain: (tries: number, id: number) => boolean, loss = 0): System {
  const role = machine<{ tries: number }, { type: 'Hello' }>({
    state: () => ({ tries: 0 }),
    start(_me, node) {
      if (node.id !== 0) return;
      node.decide(1);
      node.setTimer('send', 1);
    },
    timer: {
      send(me, node) {
        node.send(1, { type: 'Hello' });
        if (triesAgain(me.tries, node.id)) node.setTimer('send', 1);
        if (triesAgain.length > 0) me.tries += 1;
      },
    },
    on: { Hello: (_me, _hello, _from, node) => node.decide(1) },
  });
  const outcomes = {
    heard: ({ nodes }: { nodes: readonly { decided?: unknown }[] }) => nodes[1]?.decided === 1,
  };
  return system({ nodes: 2, role, inputs: [1, 1], network: { loss }, outcomes });
}

const REFUSAL = /Node 0, timer send: keeps state in the outer variable `tries`.*Keep it in the node's state/;
const properties = [consistency, termination];

function countOutside(limit: number): () => boolean {
  let tries = 0;
  return () => {
    tries++;
    return tries < limit;
  };
}

test.each<[string, (resending: System) => unknown]>([
  ['sample', (resending) => sample(resending)],
  ['sweep', (resending) => sweep(() => resending, { loss: [0, 0.5] })],
  ['compare', (resending) => compare(resending, { loss: [0, 0.5] })],
  ['solve', (resending) => solve(resending)],
  ['explore', (resending) => explore(resending, { properties })],
  ['fuzz', (resending) => fuzz(resending, { properties })],
  [
    'tolerance',
    (resending) =>
      tolerance(() => resending, { nodes: [2], traitors: [0] }, { properties, timing: 'synchronous' }),
  ],
])('%s refuses a counter outside the state, also when it is asked again', (_, ask) => {
  const resending = resend(countOutside(3));
  expect(() => ask(resending)).toThrow(REFUSAL);
  expect(() => ask(resending)).toThrow(REFUSAL);
});

test('a counter is refused after a single run has used it up', () => {
  captureWarnings();
  const resending = resend(countOutside(3));
  expect(run(resending).end.nodes[1]?.decided).toBe(1);
  expect(() => sample(resending)).toThrow(REFUSAL);
});

describe('a counter is refused', () => {
  test('in a table', () => {
    const tries = new Map<number, number>();
    const triesAgain = (): boolean => {
      tries.set(0, (tries.get(0) ?? 0) + 1);
      return (tries.get(0) as number) < 7;
    };
    expect(() => sample(resend(triesAgain))).toThrow(REFUSAL);
  });

  test('if another function reads it', () => {
    const tries: number[] = [];
    const hasTriesLeft = (): boolean => tries.length < 3;
    const triesAgain = (): boolean => {
      tries.push(1);
      return hasTriesLeft();
    };
    expect(() => sample(resend(triesAgain))).toThrow(REFUSAL);
  });

  test('if it stops at its limit', () => {
    let tries = 0;
    const triesAgain = (): boolean => {
      if (tries === 4) return false;
      tries++;
      return true;
    };
    expect(() => sample(resend(triesAgain))).toThrow(REFUSAL);
  });
});

describe('a right program keeps its rate, with a warning:', () => {
  let calls = 0;
  let scratch = 0;
  const limits: number[] = [];

  test.each<[string, (tries: number, id: number) => boolean]>([
    [
      'calls',
      (tries) => {
        calls = calls + 1;
        return tries < 2;
      },
    ],
    [
      'scratch',
      (tries) => {
        scratch = tries + 1;
        return scratch < 3;
      },
    ],
    [
      'limits',
      (tries, id) => {
        limits[id] ??= 2;
        return tries < limits[id];
      },
    ],
  ])('%s', (name, triesAgain) => {
    captureWarnings();
    const { outcomes, warning } = sample(resend(triesAgain, 0.5), { trials: 2000 });
    expect(outcomes.heard?.rate).toBeCloseTo(1 - 0.5 ** 3, 1);
    expect(warning).toContain(`changes the outer variable \`${name}\``);
  });
});
