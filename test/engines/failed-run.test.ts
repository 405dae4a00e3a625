import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { explore } from '../../src/engines/explore/explore.js';
import { fuzz } from '../../src/engines/fuzz/fuzz.js';
import { observed } from '../../src/engines/linearizability/instrument-system.js';
import { getFailedRun } from '../../src/engines/results/failed-run.js';
import { run } from '../../src/engines/simulate/run.js';
import { sample } from '../../src/engines/simulate/sample.js';
import { solve } from '../../src/engines/solve/solve.js';
import { send, setTimer, toss } from '../../src/model/actions.js';
import type { AnyRole } from '../../src/model/role.js';
import { type System, system } from '../../src/model/system.js';
import { ProtocolError } from '../../src/util/arguments/errors.js';

const ENGINES: [string, (system: System) => unknown][] = [
  ['explore', explore],
  ['fuzz', fuzz],
  ['sample', sample],
  ['run', run],
];

beforeEach(() => void vi.spyOn(console, 'debug').mockImplementation(() => {}));
afterEach(() => vi.restoreAllMocks());

function catchError(work: () => unknown): ProtocolError {
  try {
    work();
  } catch (error) {
    if (error instanceof ProtocolError) return error;
    throw error;
  }
  throw new Error('Nothing was thrown.');
}

const fail = (): never => {
  throw new RangeError('too far');
};

/** Node 0 asks node 1, which handles the question with `role`. */
const ask = (role: Partial<AnyRole>): System =>
  system({
    nodes: 2,
    role: { ...role, start: ({ id }) => (id === 0 ? [{}, send(1, { type: 'Ask', round: 7 })] : {}) },
    outcomes: { done: () => true },
  });

describe.each(ENGINES)('the error message for a failing handler in %s', (_, engine) => {
  test.each([
    ['throws', fail],
    ['returns an undefined field', () => ({ value: undefined })],
  ])('ends with the step in which the handler %s', (_, Ask) => {
    const error = catchError(() => engine(ask({ on: { Ask } })));
    expect(error.message.split('\n').at(-1)).toMatch(
      /^ +\d\. .*node 1 receives Ask \{ round: 7 \} from node 0$/,
    );
    const { events = [], messages = [] } = getFailedRun(error)?.run ?? {};
    expect(events.filter(({ failed }) => failed)).toEqual([events.at(-1)]);
    expect(messages[0]?.receivedBy).toBe(events.length - 1);
    expect(error.cause instanceof RangeError).toBe(Ask === fail);
  });

  test('includes the preceding step and its console output if the failing message was self-addressed', () => {
    const Ask = (me: object) => {
      console.debug('passing it on');
      return [me, send(1, { type: 'Note' })];
    };
    const { message } = catchError(() => engine(ask({ on: { Ask, Note: fail } })));
    expect(message).toMatch(/receives Ask.*\n +\| passing it on\n.*node 1 receives Note from itself$/);
  });

  test('lists the start step if the failing message was self-addressed by the start handler', () => {
    const role = { start: () => [{}, send(0, { type: 'Note' })], on: { Note: fail } };
    const { message } = catchError(() => engine(system({ nodes: 1, role, outcomes: { done: () => true } })));
    expect(message).toMatch(/node 0 starts\n.*node 0 receives Note from itself$/);
  });

  test('includes the console output of a failing start handler', () => {
    const start = () => {
      console.debug('starting');
      return fail();
    };
    const { message } = catchError(() =>
      engine(system({ nodes: 1, role: { start }, outcomes: { done: () => true } })),
    );
    expect(message).toMatch(/node 0 starts\n +\| starting$/);
  });

  test('refers to the clients of an observed() system as clients, never as nodes', () => {
    const client: AnyRole = {
      start: () => [{ calls: [] }, setTimer('go', 1)],
      timer: { go: (me) => [me, send(0, { type: 'Call' })] },
    };
    const server: AnyRole = { start: () => ({}), on: { Call: (me, _, from) => (from === 2 ? fail() : me) } };
    const watched = observed(system({ nodes: 3, role: (id) => (id === 0 ? server : client) }), {
      clients: [1, 2],
      calls: ({ calls }) => calls,
      object: { name: 'nothing', first: 0, apply: (value) => [value, value] },
    });
    const steps = catchError(() => engine(watched))
      .message.split('\n')
      .slice(2)
      .join('\n');
    expect(steps).toMatch(
      /client 2 starts\n.*client 2 handles its timer go\n.*node 0 receives Call from client 2$/s,
    );
    expect(steps).not.toMatch(/node [12]/);
  });
});

const onThree = ask({
  on: { Ask: (me) => [me, toss('die', 40)] },
  toss: { die: (me, face) => (face === 3 ? fail() : me) },
});

test.each(ENGINES.slice(0, 3))('%s reports the toss outcome that makes a handler throw', (_, engine) => {
  expect(catchError(() => engine(onThree)).message).toMatch(/node 1 tosses die and gets 3$/);
});

test('sample names the first trial that fails, and run reproduces the error from that seed and trial number', () => {
  const { message } = catchError(() => sample(onThree, { seed: 5 }));
  const trial = Number(/\(seed 5, trial (\d+)\)/.exec(message)?.[1]);
  expect(() => run(onThree, { seed: 5, trial })).toThrow(message);
  expect(sample(onThree, { seed: 5, trials: trial }).trials).toBe(trial);
});

test('the error trace of explore includes the initial moves given in `from`', () => {
  const from = [{ move: 'start', node: 0 }] as const;
  const { message } = catchError(() => explore(ask({ on: { Ask: fail } }), { from }));
  expect(message).toMatch(/1\. node 0 starts\n +2\. node 1 receives Ask/);
});

test('the error message lists only the last steps of a long run', () => {
  const role: AnyRole = {
    start: () => [{ ticks: 0 }, setTimer('tick', 1)],
    timer: { tick: ({ ticks }) => (ticks === 500 ? fail() : [{ ticks: ticks + 1 }, setTimer('tick', 1)]) },
  };
  const lines = catchError(() => run(system({ nodes: 1, role }))).message.split('\n');
  expect(lines).toHaveLength(43);
  expect(lines[2]).toContain('462 earlier');
});

test('solve reports the failing step and the state before it, instead of a trace', () => {
  const { message } = catchError(() => solve(ask({ on: { Ask: fail } })));
  expect(message.split('\n').slice(1)).toEqual([
    'The step: node 1 receives Ask { round: 7 } from node 0',
    'The state before it: {}',
  ]);
});
