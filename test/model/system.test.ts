import { describe, expect, test } from 'vitest';
import type { FaultOptions } from '../../src/model/faults.js';
import {
  constant,
  exponential,
  longestDelay,
  type NetworkOptions,
  pareto,
  uniform,
} from '../../src/model/network.js';
import { system } from '../../src/model/system.js';
import { ArgumentError } from '../../src/util/arguments/errors.js';

const idle = { start: () => 0 };
const cycle: unknown[] = [];
cycle.push(cycle);

/** Lets a test pass ill-typed options, as an untyped cell can. */
const make = (options: object) => system({ nodes: 3, role: idle, ...options } as never);
const onNetwork = (network: object) => make({ network: network as NetworkOptions });
const withFaults = (faults: object) => make({ faults: faults as FaultOptions });

/** Each error must state what was given and what is allowed. */
test.each<[string, () => unknown, string[]]>([
  ['a call without options', () => (system as () => unknown)(), ['system', 'undefined']],
  ['an unknown option', () => make({ loss: 0.2 }), ["no option 'loss'", 'network']],
  ['0 nodes', () => make({ nodes: 0 }), ['nodes', 'at least 1|from 1', 'is 0']],
  ['a fractional number of nodes', () => make({ nodes: 2.5 }), ['nodes', 'whole number', '2.5']],
  ['a string as the number of nodes', () => make({ nodes: '3' }), ['nodes', 'whole number', "'3'"]],
  ['too many nodes', () => make({ nodes: 1e9 }), ['nodes', '10000', '1000000000']],
  ['a missing role', () => make({ role: undefined }), ['role of node 0', 'start', 'undefined']],
  ['a role without a start handler', () => make({ role: { on: {} } }), ['role of node 0', 'start']],
  [
    'a role for some nodes only',
    () => make({ role: (id: number) => (id < 2 ? idle : null) }),
    ['role of node 2', 'null'],
  ],
  ['a misspelt key in a role', () => make({ role: { ...idle, timers: {} } }), ["'timers'", 'timer']],
  [
    'a handler that is not a function',
    () => make({ role: { ...idle, on: { Ping: 3 } } }),
    ['on Ping', 'function', '3'],
  ],
  [
    'a string instead of a handler table',
    () => make({ role: { ...idle, timer: 'tick' } }),
    ['timer', "'tick'"],
  ],
  ['too few inputs', () => make({ inputs: [1] }), ['inputs', '3', 'array of length 1']],
  [
    'an object instead of an array of inputs',
    () => make({ inputs: { 0: 1 } }),
    ['inputs', 'array', 'object'],
  ],
  ['an input that is not plain data', () => make({ inputs: [1, new Date(0), 2] }), ['inputs[1]', 'Date']],
  [
    'a missing input',
    () => make({ inputs: Object.assign(new Array(3), { 0: 1, 2: 2 }) }),
    ['inputs[1]', 'undefined'],
  ],
  ['a circular input', () => make({ inputs: [1, 2, cycle] }), ['inputs[2]', 'circular']],
  [
    'an outcome that is not a function',
    () => make({ outcomes: { good: true } }),
    ["'good'", 'function', 'true'],
  ],
  ['an array of outcomes', () => make({ outcomes: [() => true] }), ['outcomes', 'by name', 'array']],
  [
    'an outcome with a reserved name',
    () => make({ outcomes: { trials: () => true } }),
    ["'trials'", 'sample'],
  ],

  ['a name that is a number', () => make({ name: 7 }), ['name', 'non-empty string', '7']],
  ['an empty name', () => make({ name: '' }), ['name', 'empty']],
  ['a string instead of a parameters object', () => make({ parameters: 'abc' }), ['parameters', "'abc'"]],
  ['a parameter that is NaN', () => make({ parameters: { loss: Number.NaN } }), ["'loss'", 'NaN']],
  ['an array of exact probabilities', () => make({ exact: [1] }), ['exact', 'by outcome', 'array']],
  ['an exact probability for an unknown outcome', () => make({ exact: { x: 0.5 } }), ["'x'", 'no outcomes']],
  [
    'an exact probability of 7',
    () => make({ outcomes: { s: () => true }, exact: { s: 7 } }),
    ["'s'", 'from 0 to 1', '7'],
  ],
  [
    'a string as an exact probability',
    () => make({ outcomes: { s: () => true }, exact: { s: 'y' } }),
    ["'s'", "'y'"],
  ],

  ['a number as `symmetry`', () => make({ symmetry: 2 }), ['symmetry', 'array', '2']],
  ['a flat list of nodes as `symmetry`', () => make({ symmetry: [0, 1] }), ['symmetry[0]', 'array', '0']],
  [
    'a symmetry group with only one node',
    () => make({ symmetry: [[0]] }),
    ['symmetry[0]', 'at least two nodes', '1'],
  ],
  [
    'a symmetry group with a node that does not exist',
    () => make({ symmetry: [[1, 3]] }),
    ['symmetry', 'from 0 to 2', '3'],
  ],
  [
    'a node in two symmetry groups',
    () =>
      make({
        symmetry: [
          [0, 1],
          [1, 2],
        ],
      }),
    ['symmetry', 'node 1', 'twice'],
  ],

  ['a loss rate of 1.2', () => onNetwork({ loss: 1.2 }), ['loss', 'from 0 to 1', '1.2']],
  ['a negative loss rate', () => onNetwork({ loss: -0.1 }), ['loss', 'from 0 to 1', '-0.1']],
  ['a loss rate of NaN', () => onNetwork({ loss: Number.NaN }), ['loss', 'NaN']],
  ['a string as the loss rate', () => onNetwork({ loss: '0.2' }), ['loss', "'0.2'"]],
  [
    'a loss matrix that is too small',
    () =>
      onNetwork({
        loss: [
          [0, 0],
          [0, 0],
        ],
      }),
    ['loss', '3 × 3 matrix'],
  ],
  [
    'an invalid entry in a loss matrix',
    () =>
      onNetwork({
        loss: [
          [0, 0, 0],
          [0, 0, 7],
          [0, 0, 0],
        ],
      }),
    ['loss[1][2]', '7'],
  ],
  ['a pair of numbers as the delay', () => onNetwork({ delay: [1, 4] }), ['delay', 'uniform(low, high)']],
  [
    'an unknown delay distribution',
    () => onNetwork({ delay: { law: 'normal' } }),
    ['delay', 'uniform(low, high)'],
  ],
  [
    'a negative delay',
    () => onNetwork({ delay: { law: 'constant', delay: -1 } }),
    ['delay', 'at least 0', '-1'],
  ],
  ['a number as `fifo`', () => onNetwork({ fifo: 1 }), ['fifo', 'true or false', '1']],
  ['a duplication rate of 2', () => onNetwork({ duplication: 2 }), ['duplication', 'from 0 to 1', '2']],
  ['an unknown network option', () => onNetwork({ delays: 1 }), ["'delays'", 'delay, lifetime, fifo']],
  ['a loss matrix with missing rows', () => onNetwork({ loss: new Array(3) }), ['loss', '3 × 3 matrix']],
  [
    'a sparse array as a partition group',
    () => onNetwork({ partitions: [{ from: 0, until: 1, groups: [new Array(1)] }] }),
    ['groups', 'undefined'],
  ],
  [
    'a number instead of an array of partitions',
    () => onNetwork({ partitions: 7 }),
    ['partitions', 'array', '7'],
  ],
  ['an undefined partition', () => onNetwork({ partitions: [undefined] }), ['partition', 'undefined|null']],
  [
    'a partition without groups',
    () => onNetwork({ partitions: [{ from: 0, until: 1 }] }),
    ['groups', 'array', 'undefined'],
  ],
  [
    'a partition that ends before it begins',
    () => onNetwork({ partitions: [{ from: 2, until: 1, groups: [] }] }),
    ['until', 'at least 2', '1'],
  ],
  [
    'a node in two partition groups',
    () => onNetwork({ partitions: [{ from: 0, until: 1, groups: [[0], [0]] }] }),
    ['groups', 'at most once', '0'],
  ],
  [
    'a partition group with a node that does not exist',
    () => onNetwork({ partitions: [{ from: 0, until: 1, groups: [[3]] }] }),
    ['0 to 2', '3'],
  ],

  [
    'an object instead of an array of crashes',
    () => withFaults({ crash: { node: 1, at: 2 } }),
    ['crash', 'array', 'object'],
  ],
  ['an undefined crash', () => withFaults({ crash: [undefined] }), ['crash', 'null|undefined']],
  [
    'a crash of a node that does not exist',
    () => withFaults({ crash: [{ node: 3, at: 0 }] }),
    ['`node` of a crash', 'from 0 to 2', '3'],
  ],
  [
    'a crash with neither `at` nor `afterEvents`',
    () => withFaults({ crash: [{ node: 1 }] }),
    ['node 1', '`at` (a time in ms) and `afterEvents`'],
  ],
  [
    'a crash with both `at` and `afterEvents`',
    () => withFaults({ crash: [{ node: 1, at: 1, afterEvents: 1 }] }),
    ['node 1', 'exactly one'],
  ],
  [
    'a crash at a negative time',
    () => withFaults({ crash: [{ node: 1, at: -1 }] }),
    ['`at` of a crash', '-1'],
  ],
  [
    'a crash after a fractional number of events',
    () => withFaults({ crash: [{ node: 1, afterEvents: 0.5 }] }),
    ['afterEvents', '0.5'],
  ],
  [
    'a recovery before the crash',
    () => withFaults({ crash: [{ node: 1, at: 1, recoverAfter: -1 }] }),
    ['recoverAfter', '-1'],
  ],
  [
    'a crash probability of 2',
    () => withFaults({ crash: [{ node: 1, at: 1, chance: 2 }] }),
    ['`chance` of a crash', 'from 0 to 1', '2'],
  ],
  [
    'a negative crash probability',
    () => withFaults({ crash: [{ node: 1, at: 1, chance: -0.1 }] }),
    ['`chance` of a crash', 'from 0 to 1', '-0.1'],
  ],
  [
    'a crash probability of NaN',
    () => withFaults({ crash: [{ node: 1, at: 1, chance: Number.NaN }] }),
    ['`chance` of a crash', 'NaN'],
  ],
  [
    'a string as a crash probability',
    () => withFaults({ crash: [{ node: 1, at: 1, chance: '10%' }] }),
    ['`chance` of a crash', "'10%'"],
  ],
  [
    'two crashes of one node',
    () =>
      withFaults({
        crash: [
          { node: 1, at: 1 },
          { node: 1, at: 2 },
        ],
      }),
    ['Node 1', 'two entries'],
  ],
  [
    'a misspelt key in a crash',
    () => withFaults({ crash: [{ node: 1, at: 1, recover: 2 }] }),
    ["'recover'", 'recoverAfter'],
  ],
  [
    'a Byzantine node that does not exist',
    () => withFaults({ byzantine: { 3: idle } }),
    ['Byzantine', 'from 0 to 2', '3'],
  ],
  [
    'a name instead of a Byzantine node id',
    () => withFaults({ byzantine: { general: idle } }),
    ['byzantine', "'general'"],
  ],
  [
    'a Byzantine node id with a leading zero',
    () => withFaults({ byzantine: { '01': idle } }),
    ['byzantine', "'01'"],
  ],
  [
    'a Byzantine role without a start handler',
    () => withFaults({ byzantine: { 1: { on: {} } } }),
    ['node 1', 'role'],
  ],
  [
    'a misspelt key in a Byzantine role',
    () => withFaults({ byzantine: { 1: { ...idle, onn: {} } } }),
    ['node 1', "'onn'"],
  ],
  ['an array of Byzantine roles', () => withFaults({ byzantine: [idle] }), ['byzantine', 'array']],

  ['constant(−1)', () => constant(-1), ['delay', '-1']],
  ['constant(Infinity)', () => constant(Infinity), ['delay', 'Infinity']],
  ['uniform(2, 1)', () => uniform(2, 1), ['at least 2', '1']],
  ['exponential(−1)', () => exponential(-1), ['mean', '-1']],
  ['pareto({ least: 0, shape: 1 })', () => pareto({ least: 0, shape: 1 }), ['minimum', 'above 0', '0']],
  ['pareto({ least: 1, shape: 0 })', () => pareto({ least: 1, shape: 0 }), ['shape', '0.1', 'is 0']],
])('throws an explanatory ArgumentError for %s', (_, attempt, fragments) => {
  expect(attempt).toThrow(ArgumentError);
  for (const words of fragments) {
    expect(attempt).toThrow(new RegExp(words.split('|').map(escaped).join('|')));
  }
});

const escaped = (text: string) => text.replace(/[.*+?^${}()[\]\\]/g, '\\$&');

describe('system()', () => {
  test('defaults to a reliable network with constant delay, no faults and no outcomes', () => {
    const { name, inputs, network, faults, outcomes, exact, parameters, symmetry } = make({});
    expect({ name, inputs, network, faults, outcomes, exact, parameters, symmetry }).toEqual({
      symmetry: [],
      name: 'system',
      inputs: [null, null, null],
      network: {
        loss: 0,
        delay: constant(1),
        lifetime: Infinity,
        fifo: false,
        duplication: 0,
        partitions: [],
      },
      faults: { crash: [], byzantine: {} },
      outcomes: {},
      exact: {},
      parameters: {},
    });
  });

  test('returns a frozen system that later changes to the options do not affect', () => {
    const loss = [0, 1, 2].map(() => [0, 0.5, 0]);
    const partitions = [{ from: 0, until: 1, groups: [[0], [1, 2]] }];
    const outcomes: Record<string, () => boolean> = { good: () => true };
    const exact: Record<string, number> = { good: 0.25 };
    const parameters: Record<string, number> = { loss: 0.5 };
    const delay = { law: 'constant', delay: 2 };
    const crash: object[] = [{ node: 0, at: 1 }];
    const byzantine: Record<number, object> = { 1: idle };
    const made = make({
      outcomes,
      exact,
      parameters,
      network: { loss, partitions, delay },
      faults: { crash, byzantine },
    });
    const before = JSON.stringify(made);
    const names = Object.keys(made.outcomes);
    (loss[0] as number[])[1] = 9;
    loss.length = 1;
    (partitions[0] as { until: number }).until = 9;
    partitions[0]?.groups[1]?.push(0);
    partitions.length = 0;
    outcomes.bad = () => false;
    exact.good = 9;
    parameters.loss = 9;
    delay.delay = 9;
    (crash[0] as { at: number }).at = 9;
    crash.length = 0;
    byzantine[2] = idle;
    expect(JSON.stringify(made)).toBe(before);
    expect(Object.keys(made.outcomes)).toEqual(names);
    const frozen = (part: unknown): boolean =>
      typeof part !== 'object' ||
      part === null ||
      (Object.isFrozen(part) && Object.values(part).every(frozen));
    const { roles: _, faults: given, ...rest } = made;
    expect(Object.values(rest).every(frozen)).toBe(true);
    expect([made, given, given.crash, given.crash[0], given.byzantine].every(Object.isFrozen)).toBe(true);
  });

  test('treats an undefined option as absent', () => {
    const { faults } = withFaults({
      crash: [{ node: 0, at: undefined, afterEvents: 3, recoverAfter: undefined, chance: undefined }],
    });
    expect(Object.keys(faults.crash[0] as object)).toEqual(['node', 'afterEvents']);
    expect(make({ outcomes: { s: () => true }, exact: { s: undefined } }).exact).toEqual({});
  });

  test('clamps an exact probability that is outside [0, 1] only by a rounding error', () => {
    const outcomes = { s: () => true };
    expect(make({ outcomes, exact: { s: -1e-17 } }).exact).toEqual({ s: 0 });
    expect(make({ outcomes, exact: { s: 1 + 2e-16 } }).exact).toEqual({ s: 1 });
    expect(() => make({ outcomes, exact: { s: -1e-6 } })).toThrow(ArgumentError);
  });

  test('copies the inputs, so that mutating the originals does not affect the system', () => {
    const inputs = [{ value: 1 }, null, null];
    const made = make({ inputs });
    (inputs[0] as { value: number }).value = 2;
    expect(made.inputs[0]).toEqual({ value: 1 });
  });
});

test('longestDelay returns the upper bound of a distribution, or Infinity if it is unbounded', () => {
  expect(
    [constant(3), uniform(1, 4), exponential(2), pareto({ least: 1, shape: 2 })].map(longestDelay),
  ).toEqual([3, 4, Infinity, Infinity]);
});
