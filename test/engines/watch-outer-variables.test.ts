/** A parameter must not reach the handlers through an outer variable. */
// @module-tag long
import { join } from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { watchOuterVariables } from '../../dist/engines/simulate/watch-outer-variables.js';
import { restoreProtocol } from '../../dist/engines/state-space/restore-protocol.js';
import * as library from '../../dist/index.js';
import { sweepInParallel } from '../../dist/parallel/sample-in-parallel.node.js';
import { Client } from '../../kernel/test/support/kernel-client.js';
import { folderWith } from '../support/temp-folder.js';

const { ArgumentError, always, consistency, machine, paxosRound, stopping, system, tolerance } = library;

type Build = (rounds: number) => library.System;

const writeRole = (value: string): string =>
  `machine({ state: () => ({}), start: (me, node) => node.decide(${value}) })`;

/** Returns a builder whose role, defined once outside it, decides the expression `read`. */
const compile = (outside: string, inside: string, read: string): Build =>
  new Function(
    '{ machine, system }',
    `${outside}; const role = ${writeRole(read)};
    return (rounds) => { ${inside}; return system({ nodes: 2, role }); };`,
  )(library);

function buildAll(build: Build, values: readonly number[] = [1, 2, 3]): void {
  const guard = watchOuterVariables();
  try {
    for (const value of values) guard.check(build(value));
  } finally {
    Reflect.deleteProperty(globalThis, 'limitOfTest');
  }
}

test('the handlers of a built-in protocol are not inspected after a search has restored its loyal roles', () => {
  const original = library.oralMessages({ nodes: 4 });
  const restored = restoreProtocol(original, false) as library.System;
  expect(restored.roles).not.toBe(original.roles);
  const readSource = vi.spyOn(Function.prototype, 'toString');
  onTestFinished(() => readSource.mockRestore());
  watchOuterVariables().check(restored);
  expect(readSource.mock.calls.length).toBe(0);
  watchOuterVariables().check({ ...restored, roles: [...restored.roles] });
  expect(readSource.mock.calls.length).toBeGreaterThan(0);
});

describe('a parameter is refused, with the name of its variable, if it passes through', () => {
  test.each([
    ['a variable', 'let limit', 'limit = rounds', 'limit', 'limit'],
    ['a rebuilt table', 'let faulty', 'faulty = { [rounds]: true }', 'faulty[node.id] === true', 'faulty'],
    ['a field', 'const config = {}', 'config.limit = rounds', 'config.limit', 'config.limit'],
    ['a replaced object', 'let config', 'config = { limit: rounds }', 'config.limit', 'config.limit'],
    [
      'an argument',
      'const config = {}, get = (one) => one.limit',
      'config.limit = rounds',
      'get(config)',
      'config.limit',
    ],
    [
      'a method',
      'const config = { get() { return this.limit; } }',
      'config.limit = rounds',
      'config.get()',
      'config.limit',
    ],
    [
      'an instance',
      'const config = new (class {})()',
      'config.limit = rounds',
      'config.limit',
      'config.limit',
    ],
    ['a helper', 'let limit; const get = () => limit', 'limit = rounds', 'get()', 'limit'],
    ['a replaced closure', 'let get', 'get = () => rounds', 'get()', 'rounds'],
    ['a list that grows', 'const ids = []', 'ids.push(rounds)', 'ids.includes(2)', 'ids'],
    ['a set that grows', 'const ids = new Set()', 'ids.add(rounds)', 'ids.has(2)', 'ids'],
    [
      'a map',
      'const config = new Map()',
      "config.set('limit', rounds)",
      "config.get('limit')",
      'config.limit',
    ],
    ['a global', '', 'limitOfTest = rounds', 'limitOfTest', 'limitOfTest'],
    ['globalThis', '', 'limitOfTest = rounds', 'globalThis.limitOfTest', 'globalThis.limitOfTest'],
  ])('%s', (_, outside, inside, read, name) => {
    const attempt = () => buildAll(compile(outside, inside, read));
    expect(attempt).toThrow(ArgumentError);
    expect(attempt).toThrow(`The handler 'start' reads the outer variable \`${name}\``);
  });

  let limit = 0;
  const idle = machine({ state: () => ({}) });
  const createReader = () => machine({ state: () => ({ limit }) });

  test.each<[string, () => Partial<Parameters<typeof system>[0]>, string]>([
    ['a role that is built anew', () => ({ role: createReader() }), "handler 'start'"],
    ['a wrapped role', () => ({ role: stopping(createReader(), { after: 1 }) }), "handler 'start'"],
    ['an outcome', () => ({ outcomes: { early: () => limit < 2 } }), "outcome 'early'"],
    ['a measure', () => ({ measures: { left: () => limit } }), "measure 'left'"],
  ])('%s', (_, listParts, reader) => {
    const build: Build = (rounds) => {
      limit = rounds;
      return system({ nodes: 2, role: idle, ...listParts() });
    };
    expect(() => buildAll(build)).toThrow(`The ${reader} reads the outer variable \`limit\``);
  });

  test('the outcome of a built-in protocol', () => {
    const build: Build = (rounds) => {
      limit = rounds;
      return { ...paxosRound(), outcomes: { early: () => limit < 2 } };
    };
    expect(() => buildAll(build)).toThrow('`limit`');
  });

  test('the slowest parameter of a large grid', () => {
    const values = Array.from({ length: 10_000 }, (_, point) => Math.floor(point / 5_000));
    expect(() => buildAll(compile('let limit', 'limit = rounds', 'limit'), values)).toThrow('`limit`');
  });
});

test.each([
  ['a counter that only the builder uses', 'let builds = 0, limit = 1', 'builds++', 'limit'],
  [
    'a log beside a constant',
    'const config = { limit: 1, log: [] }',
    'config.log.push(rounds)',
    'config.limit',
  ],
  ['a variable with the same value each time', 'let limit', 'limit = 3', 'limit'],
  [
    'an equal object each time',
    'let peers',
    'peers = [{ id: 0 }, { id: NaN }]',
    'peers.length + peers[0].id',
  ],
  ['an equal helper each time', 'let get', 'get = () => 1', 'get()'],
  ['a table that grows', 'const quorums = {}', 'quorums[rounds] = rounds', 'quorums[node.nodes]'],
  ['a list that serves as a table', 'const quorums = []', 'quorums[rounds] = rounds', 'quorums[node.nodes]'],
  ['a map that grows', 'const quorums = new Map()', 'quorums.set(rounds, 1)', 'quorums.get(node.nodes)'],
  ['a counter of the handler that the builder resets', 'let calls', 'calls = rounds', '(calls++, calls > 0)'],
])('%s is accepted', (_, outside, inside, read) => {
  expect(() => buildAll(compile(outside, inside, read))).not.toThrow();
});

test('roles that capture the parameter itself are accepted, also from a memo table', () => {
  const createRole = (rounds: number) => machine({ state: () => ({ rounds }) });
  const roles: Record<number, library.AnyRole> = {};
  const recall = (rounds: number) => {
    roles[rounds] ??= createRole(rounds);
    return roles[rounds];
  };
  for (const getRole of [createRole, recall])
    expect(() =>
      buildAll((rounds) => system({ nodes: 2, role: getRole(rounds) }), [1, 2, 1, 3]),
    ).not.toThrow();
});

test('tolerance refuses a size that reaches a handler or a property through an outer variable', () => {
  let faulty = 0;
  const attack = (role: library.AnyRole, property: library.Property) => () => {
    const build = ({ nodes, traitors }: library.ProtocolSize) => {
      faulty = traitors;
      return system({ nodes, role });
    };
    tolerance(build, { nodes: [4], traitors: [1, 2] }, { properties: [property], limits: { steps: 100 } });
  };
  expect(attack(machine({ state: () => ({ faulty }) }), consistency)).toThrow(/handler 'start' .* `faulty`/);
  const few = always('few', () => faulty < 2);
  expect(attack(machine({ state: () => ({}) }), few)).toThrow(/property 'few' .* `faulty`/);
});

const LIBRARY = JSON.stringify(new URL('../../dist/index.js', import.meta.url).href);

test('sweepInParallel refuses a parameter that a file passes through an outer variable', async () => {
  const folder = folderWith({
    'protocol.mjs': `import { machine, system } from ${LIBRARY};
      let limit;
      const role = ${writeRole('limit')};
      export default ({ rounds = 1 } = {}) => { limit = rounds; return system({ nodes: 2, role }); };`,
  });
  const swept = sweepInParallel(join(folder, 'protocol.mjs'), { rounds: [1, 2] }, { trials: 10, workers: 1 });
  await expect(swept).rejects.toThrow('`limit`');
});

test('in a notebook, the variables of earlier cells are watched, and a counter in one is refused', async () => {
  const kernel = await Client.start();
  const explain = async (code: string): Promise<string> => String((await kernel.run(code)).reply.evalue);
  try {
    const setUp = `import { consistency, machine, sample, system, tolerance } from 'quorumlab';
      let limit = 0;
      let retries = 0;
      const config = { limit: 0 };
      const sameCell = ${writeRole('limit')};
      function attack(role: any) {
        const build = ({ nodes }: { nodes: number }) => { limit = config.limit = nodes; return system({ nodes, role }); };
        tolerance(build, { nodes: [3, 4], traitors: [1] }, { properties: [consistency], limits: { steps: 100 } });
      }`;
    expect((await kernel.run(setUp)).reply).toMatchObject({ status: 'ok' });
    expect(await explain('attack(sameCell)')).toContain('`limit`');
    expect(await explain(`attack(${writeRole('limit')})`)).toContain('`limit`');
    expect(await explain(`attack(${writeRole('config.limit')})`)).toContain('`config.limit`');

    const count = (name: string): string => `sample(system({ nodes: 1, role: machine<{}, never>({
      state: () => ({}),
      start: (me, node) => node.flip('rare', 0.05),
      toss: { rare(me, face, node) { if (face === 1) node.decide(${name}++ < 1); } },
    }) }), { trials: 200 })`;
    expect(await explain(count('retries'))).toContain('outside variables');
    expect(await explain(`let own = 0;\n${count('own')}`)).toContain('outside variables');
  } finally {
    await kernel.close();
  }
});

describe.each([
  ['by name', true, /outer variable `limit`/],
  ['by its behaviour, where closures cannot be read', false, /reads an outer variable/],
] as const)('a parameter in an outer variable is refused %s', (_, isInNode, message) => {
  beforeEach(() => {
    if (isInNode) return;
    const modules = vi.spyOn(process, 'getBuiltinModule').mockReturnValue(undefined);
    return () => modules.mockRestore();
  });
  const { compare, sweep } = library;
  let limit = 0;
  const role = machine({ state: () => ({}), start: (_me, node) => node.decide(limit) });
  const buildFrom = (name: string) => (parameters: Record<string, number>) => {
    limit = parameters[name]!;
    return system({ nodes: 4, role }) as never;
  };

  test('in sweep', () => {
    expect(() => sweep(buildFrom('rounds'), { rounds: [1, 2, 4] })).toThrow(message);
  });

  test.each([
    ['rounds', { rounds: [1, 2, 4] }],
    ['crashed', { crashed: [1, 2] }],
    ['loss', { loss: [0.1, 0.2] }],
    ['depth', { traitors: [0, 1], depth: 'traitors' }],
  ])('in compare, as %s', (name, grid) => {
    expect(() => compare(buildFrom(name), grid)).toThrow(message);
  });

  test('but not if all rows have the same value', () => {
    expect(compare(buildFrom('rounds'), { rounds: 2, loss: [0, 0.5] })).toHaveLength(2);
  });
});
