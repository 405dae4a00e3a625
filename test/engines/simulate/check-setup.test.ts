/** Mistakes in a user's system that would give plausible rates are refused, or get a warning if they may be intended. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { sample } from '../../../src/engines/simulate/sample.js';
import { sweep } from '../../../src/engines/sweep/sweep.js';
import { compare } from '../../../src/index.js';
import { type End, machine, type System, system } from '../../../src/model/index.js';

type Rumor = { type: 'Rumor'; value: unknown };
type Given = { nodes: number; loss: number };
type Outcomes = Record<string, (end: End<{ value: unknown; vaule?: unknown }>) => boolean>;

const createRelay = (isSilent = false) =>
  machine<{ value: unknown }, Rumor>({
    state: () => ({ value: null }),
    start(me, node) {
      if (node.id !== 0 || isSilent) return;
      me.value = 1;
      node.decide(1);
      node.broadcast({ type: 'Rumor', value: 1 });
    },
    on: {
      Rumor(me, { value }, _, node) {
        me.value = value;
        node.decide(1);
      },
    },
  });
const relay = createRelay();
const informed: Outcomes = { success: ({ nodes }) => nodes.every(({ decided }) => decided === 1) };
const trials = { trials: 100 };
const loss = [0, 0.5, 1];

beforeEach(() => void vi.spyOn(console, 'warn').mockImplementation(() => {}));
afterEach(() => void vi.restoreAllMocks());

describe('an option in the grid', () => {
  const build = () => system({ nodes: 3, role: relay, outcomes: informed });

  test('is refused, and the calls that the error names work', () => {
    expect(() => sweep(build, { trials: 500, seed: 2 })).toThrow(
      /`trials` and `seed`.*third argument.*\{ trials: …, seed: … \}.*repeat: \[1, 2, 3\]/,
    );
    const swept = sweep(build, { repeat: [1, 2, 3] }, { trials: 500, seed: 2 });
    expect([swept.trials, swept.seed, swept.points.length]).toEqual([500, 2, 3]);
  });

  test('is accepted if the options have it too, or the system uses it', () => {
    expect(sweep(build, { trials: 5 }, trials).warning).toBeUndefined();
    const pool = ({ workers }: { workers: number }) =>
      system({ nodes: workers, role: relay, outcomes: informed });
    expect(sweep(pool, { workers: [2, 3] }, trials).warning).toBeUndefined();
    expect(sweep((given) => pool(given), { workers: [2, 3] }, trials).warning).toBeUndefined();
    const spread = (given: object) => system({ nodes: 3, role: relay, outcomes: informed, ...given });
    expect(sweep(spread, { until: [5, 9] }, trials).warning).toBeUndefined();
  });
});

describe('a swept parameter', () => {
  const warn = (options: (parameters: Given) => object, grid: Parameters<typeof sweep>[1]) =>
    sweep((given) => system({ nodes: 3, role: relay, outcomes: informed, ...options(given) }), grid, trials)
      .warning;

  test('is refused if it does not reach the system', () => {
    const lossy = ({ loss }: Given) => ({ network: { loss } });
    const ignoring = (given: Given) => ({ name: `reads ${Object.values(given).length} values` });
    expect(() => warn(ignoring, { nodes: 3, delay: [1, 2], loss: 0 })).toThrow('network: { delay }');
    expect(() => warn(lossy, { nodes: [3, 5], loss })).toThrow('`nodes`');
  });

  test.each([{ delay: 5 }, { crashed: [0, 1] }, { traitors: [0, 1] }, { rounds: 2 }, { fifo: 'true' }])(
    'is refused if a caption would state it, but the function never reads it: %j',
    (setting) => {
      expect(() => warn(({ nodes }) => ({ nodes }), { nodes: [3, 4], ...(setting as object) })).toThrow(
        `\`${Object.keys(setting)}\` has no effect`,
      );
    },
  );

  test.each(['loss', 'down'])(
    'is reported if the function reads `%s`, and the sweep applies it too',
    (name) => {
      const choosing = (given: Given) => ({ role: createRelay(Reflect.get(given, name) > 1) });
      expect(warn(choosing, { [name]: [0, 1] })).toContain(`The function reads \`${name}\``);
    },
  );

  test('is only reported if a timer might apply it, although no rate shows that', () => {
    const wait = (delay: number) =>
      machine<object, Rumor>({
        state: () => ({}),
        start: (_, node) => node.setTimer('wait', delay),
        timer: { wait: (_, node) => node.decide(1) },
      });
    const waiting = (given: Given) => ({ role: wait(Reflect.get(given, 'delay')) });
    expect(warn(waiting, { delay: [1, 2] })).toContain('Unless your own code applies it');
  });

  test('is not reported if the system or a closure uses it', () => {
    expect(
      warn(({ nodes, loss }) => ({ nodes, network: { loss } }), { nodes: [3, 5], loss }),
    ).toBeUndefined();
    expect(warn(() => ({}), { repeat: [1, 2] })).toBeUndefined();
    expect(warn(() => ({}), { nodes: 3, loss: 0, delay: 1, traitors: 0, fifo: 'false' })).toBeUndefined();
    const readLate = (given: Given) => ({ outcomes: { long: () => Reflect.get(given, 'rounds') > 1 } });
    expect(warn(readLate, { rounds: [1, 2] })).toBeUndefined();
    expect(console.warn).not.toHaveBeenCalled();
  });
});

describe('a system without inputs', () => {
  const sending = (choose: (input: unknown) => unknown) =>
    machine<object, Rumor>({
      state: () => ({}),
      start: (_, node) => node.broadcast({ type: 'Rumor', value: choose(node.input) }),
      on: { Rumor() {} },
    });

  test('is reported if the nodes send or decide their null input', () => {
    const deciding = machine<object, Rumor>({
      state: () => ({}),
      start: (_, node) => node.decide(node.input as null),
    });
    for (const role of [sending((input) => [input]), deciding]) {
      expect(sample(system({ nodes: 3, role }), trials).warning).toMatch(/^The system has no `inputs`/);
      const swept = sweep(({ loss }) => system({ nodes: 3, role, network: { loss } }), { loss }, trials);
      expect(swept.warning?.match(/no `inputs`/g)).toHaveLength(1);
      expect(sample(system({ nodes: 3, role, inputs: [0, null, 1] }), trials).warning).toBeUndefined();
    }
  });

  const copier = machine<{ value: unknown }, Rumor>({
    state: () => ({ value: null }),
    start(_, node) {
      if (node.id === 0) node.toEveryone({ type: 'Rumor', value: node.input });
      node.setTimer('giveUp', 5);
    },
    on: {
      Rumor(_me, { value }, _from, node) {
        node.decide(value as null);
        node.cancelTimer('giveUp');
      },
    },
    timer: { giveUp: (_, node) => node.decide(node.input as null) },
  });

  test('is refused if an outcome depends on the inputs, and works with those that the error shows', () => {
    const outcomes: Outcomes = { success: ({ nodes }) => nodes[0]?.decided === nodes[1]?.decided };
    const build = ({ loss }: Given) => system({ nodes: 2, role: copier, network: { loss }, outcomes });
    const old = build({ nodes: 2, loss: 0.3 });
    for (const call of [() => sample(old, trials), () => sweep(build, { loss }, trials)])
      expect(call).toThrow('inputs: Array.from({ length: nodes }, (_, id) => id % 2)');
    const inputs = Array.from({ length: 2 }, (_, id) => id % 2);
    expect(sample(system({ ...old, inputs })).success?.rate).toBeCloseTo(0.7, 1);
  });

  test('keeps its rate if that only asks whether messages arrive', () => {
    const role = { ...copier, timer: { giveUp: (me: unknown) => me } } as typeof copier;
    const outcomes: Outcomes = { success: ({ nodes }) => nodes[1]?.decided !== undefined };
    const { success, warning } = sample(system({ nodes: 2, role, network: { loss: 0.3 }, outcomes }));
    expect(success?.rate).toBeCloseTo(0.7, 1);
    expect(warning).toMatch(/^The system has no `inputs`/);
  });

  test('is not reported for a null of its own, or an input with a default', () => {
    for (const role of [sending(() => null), sending((input) => [input ?? 0, null])])
      expect(sample(system({ nodes: 3, role }), trials).warning).toBeUndefined();
  });
});

describe('an outcome that compares `decided` with null', () => {
  const hasDecided = ({ decided }: { decided: unknown }) => decided !== null;
  const build = (success: Outcomes[string], role = relay) =>
    system({ nodes: 2, role, inputs: [1, null], network: { loss: 0.3 }, outcomes: { success } });

  test.each<[string, Outcomes[string]]>([
    ['itself', ({ nodes }) => nodes.every((node) => node.decided !== null)],
    ['in a helper', ({ nodes }) => nodes.every(hasDecided)],
    ['to find the undecided', ({ nodes }) => !nodes.some(({ decided }) => null === decided)],
  ])('is refused if it does so %s', (_, success) => {
    const one = build(success);
    for (const call of [
      () => sample(one, trials),
      () => sweep(() => one, {}, trials),
      () => compare(one, {}),
    ])
      expect(call).toThrow(/'success' compares `decided` with null.*node\.decided !== undefined/);
  });

  test('works as the error advises, and with tests that do not single out null', () => {
    const tests: Outcomes[string][] = [
      ({ nodes }) => nodes.every((node) => node.decided !== undefined),
      ({ nodes }) => nodes.every((node) => (node.decided ?? null) !== null),
      ({ nodes }) => nodes.every((node) => (node.decided as number) >= 0),
      ({ nodes }, own?: System) => nodes.every(({ decided }) => own!.inputs.includes(decided as number)),
      ({ nodes }) => nodes.every(({ decided }) => ['object', 'number'].includes(typeof decided)),
    ];
    for (const success of tests) expect(sample(build(success)).success.rate).toBeCloseTo(0.7, 1);
    const decidesNull: Outcomes[string] = ({ nodes }) => nodes.some((node) => node.decisions.includes(null));
    expect(sample(build(decidesNull), trials).success.rate).toBe(0);
  });

  test('is accepted if nodes decide null', () => {
    const aborting = machine<{ value: unknown }, Rumor>({
      state: () => ({ value: null }),
      start(_, node) {
        if (node.id === 0) node.send(1, { type: 'Rumor', value: 1 });
      },
      on: { Rumor: (_me, _rumor, _from, node) => node.decide(null) },
    });
    const nobodyAborts = build(({ nodes }) => nodes.every(hasDecided), aborting);
    expect(sample(nobodyAborts).success.rate).toBeCloseTo(0.3, 1);
  });
});

describe('an outcome that never varies', () => {
  const warn = (outcomes: Outcomes, losses = loss) =>
    sweep(
      ({ loss }) => system({ nodes: 3, role: relay, network: { loss }, outcomes }),
      { loss: losses },
      trials,
    ).warning;

  test('is reported if it reads a field that no state has', () => {
    const misspelt: Outcomes[string] = ({ nodes }) => nodes.every(({ state }) => state.vaule !== null);
    expect(warn({ success: misspelt })).toMatch(/'success' was true in every trial.*state\.vaule/);
    expect(warn({ ...informed, agreement: misspelt }, [0, 0.1])).toMatch(/^The outcome 'agreement'.*vaule/);
  });

  test('keeps its rate if the field is only set when something goes wrong', () => {
    const outcomes: Outcomes = {
      sound: ({ nodes }) => nodes.every(({ state }) => !Reflect.get(state, 'error')),
    };
    const build = ({ loss }: Given) => system({ nodes: 3, role: relay, network: { loss }, outcomes });
    const { points, warning } = sweep(build, { loss }, trials);
    expect(points.map(({ sample }) => sample.sound?.rate)).toEqual([1, 1, 1]);
    expect(warning).toContain('state.error');
  });

  test('is not reported for a safety property, or a narrow range of losses', () => {
    const agreement: Outcomes[string] = ({ nodes }) => nodes.every(({ state }) => (state.value ?? 1) === 1);
    expect(warn({ agreement, fine: agreement, conflict: (end) => !agreement(end) })).toBeUndefined();
    expect(warn(informed, [0, 1e-9])).toBeUndefined();
    expect(warn(informed, [0.999, 1])).toBeUndefined();
  });
});

describe('a name in the grid that the function does not read', () => {
  const build = ({ nodes, loss = 0.5 }: Given) =>
    system({ nodes, role: relay, network: { loss }, outcomes: informed });

  test.each(['los', 'lossRate', 'p'])('is refused if it stands in place of another: %s', (name) => {
    for (const builder of [build, (given: Given) => build(given)])
      expect(() => sweep(builder, { nodes: 3, [name]: loss }, trials)).toThrow(
        new RegExp(`has .${name}.,.*lacks .loss.`),
      );
  });

  test('is a label if the grid has all that the function reads', () => {
    expect(sweep(build, { nodes: 3, loss: 0, batch: ['a', 'b'] }, trials).points).toHaveLength(2);
  });

  test('is accepted if only some points read it', () => {
    const choosing = (given: Given & { size: number }) =>
      build({ nodes: given.nodes || given.size, loss: given.loss });
    expect(sweep(choosing, { nodes: [0, 3], size: 2 }, trials).points).toHaveLength(2);
  });

  test('is accepted for a default, a repetition, or a rest parameter', () => {
    expect(sweep(build, { nodes: [3, 4] }, trials).warning).toBeUndefined();
    expect(sweep(build, { nodes: 3, repeat: [1, 2] }, trials).warning).toBeUndefined();
    const passing = ({ nodes = 3, ...rest }: Given) => build({ nodes, ...rest });
    expect(sweep(passing, { loss }, trials).warning).toBeUndefined();
  });
});

test('inputs that are drawn while the system is built are refused', () => {
  const { random } = Math;
  const drawInputs = () => [Math.random(), 0];
  const build = ({ loss }: Given) =>
    system({ nodes: 2, role: relay, inputs: drawInputs(), network: { loss }, outcomes: informed });
  expect(() => sweep(build, { loss }, trials)).toThrow('Math.random()');
  expect(Math.random).toBe(random);
});

describe('a timer that is due when a message arrives', () => {
  const build = (wait: number, quorum: number, loss = 0) => {
    const role = machine<{ heard: number }, Rumor>({
      state: () => ({ heard: 0 }),
      start(_, node) {
        node.broadcast({ type: 'Rumor', value: 1 });
        node.setTimer('count', wait);
      },
      on: {
        Rumor(me) {
          me.heard += 1;
        },
      },
      timer: { count: (me, node) => node.decide(me.heard >= quorum ? 1 : 0) },
    });
    return system({ nodes: 3, role, network: { loss }, outcomes: informed });
  };

  test('is reported if the order changes a decision', () => {
    const expected = /^The timer 'count' is due just when a message arrives/;
    expect(sample(build(1, 2), trials).warning).toMatch(expected);
    expect(sweep(({ loss }) => build(1, 2, loss), { loss }, trials).warning).toMatch(expected);
  });

  test('is not reported if the order does not matter, or there is no tie', () => {
    expect(sample(build(1, 2), { ...trials, until: 0.5 }).warning).toBeUndefined();
    for (const one of [build(1, 0), build(1.01, 2), build(0.5, 2)])
      expect(sample(one, trials).warning).toBeUndefined();
  });
});
