import { describe, expect, test } from 'vitest';
import {
  atEnd,
  type Build,
  benOr,
  commit,
  compare,
  consistency,
  experiments,
  explore,
  flip,
  floodSet,
  fuzz,
  type Grid,
  inRounds,
  mutualExclusion,
  oralMessages,
  ownBit,
  paxosCrash,
  paxosRound,
  role,
  run,
  type System,
  sample,
  send,
  snapshot,
  solve,
  sweep,
  system,
} from '../../src/index.js';

const FEW = { trials: 200, workers: 1 };

/** Node 0 has the least bit, and tells the others in a single round. */
const announcer = inRounds({
  rounds: 1,
  values: [0, 1],
  state: ({ input }) => ({ least: input }),
  send: (me) => me.least,
  receive: (me, heard, _, node) => node.decide(heard.includes(0) ? 0 : me.least),
});

const announce = (nodes: number, more: object = {}): System<'agreed'> =>
  system({
    nodes,
    role: announcer,
    inputs: Array.from({ length: nodes }, (_, id) => Math.min(id, 1)),
    outcomes: { agreed: (end) => end.nodes.every(({ decided }) => decided === 0) },
    ...more,
  });

function readError(call: () => unknown): string {
  try {
    call();
  } catch (error) {
    return (error as Error).message;
  }
  throw new Error('The call was not refused.');
}

describe('a fault that is not named does not happen', () => {
  test.each(experiments.map((one) => [one.experiment, one] as const))('in %s', (_, experiment) => {
    const built = experiment();
    for (const name of ['loss', 'crash', 'crashed', 'traitors', 'probability'])
      expect(built.parameters[name] ?? 0, name).toBe(0);
    expect(run(built).end.nodes.filter(({ crashed, byzantine }) => crashed || byzantine)).toEqual([]);
  });

  test('so protocols that faults would break always succeed', () => {
    expect(sample(paxosRound({ nodes: 5 }), FEW).success.rate).toBe(1);
    expect(sample(commit(), FEW).blocked.rate).toBe(0);
    expect(sample(oralMessages({ nodes: 3 }), FEW).both.rate).toBe(1);
    expect(solve(floodSet({ rounds: 1 })).outcomes.agreed.at(0).value).toBe(1);
  });

  test.each(['asynchronous', 'partial', 'synchronous'] as const)('in fuzz with %s timing', (timing) => {
    const properties = [atEnd('node 0 decides', ({ nodes }) => nodes[0]?.decided !== undefined)];
    const search = (more: object) =>
      fuzz(paxosRound({ nodes: 3 }), { properties, timing, limits: { steps: 2000 }, ...more });
    expect(search({}).faults).toEqual({});
    expect(search({ faults: { lose: 'any' } }).properties[0]?.verdict).toBe('violated');
  });
});

describe('a strategy or a position asks for one traitor', () => {
  test.each([{ strategy: 'liar' }, { commander: 'traitor' }, { commander: 'loyal' }] as const)(
    '%o',
    (given) => {
      expect(Object.keys(oralMessages(given).faults.byzantine)).toHaveLength(1);
      expect(oralMessages({ ...given, traitors: 2 }).parameters.traitors).toBe(2);
    },
  );

  test('also in compare', () => {
    const [row] = compare(oralMessages({ nodes: 3, strategy: 'liar' }), {}, FEW);
    expect(row?.success.rate).toBeLessThan(1);
  });
});

describe.each([
  ['explore', explore],
  ['fuzz', fuzz],
] as const)('%s without a budget', (_, search) => {
  const decides = atEnd('node 1 decides', ({ nodes }) => nodes[1]?.decided !== undefined);
  const limits = search === fuzz ? { steps: 2000 } : {};
  const pasteBudget = (message: string): object =>
    new Function(`return { ${/`(faults: \{ .*? \})`/.exec(message)?.[1]} }`)();

  test.each([
    ['loss', { network: { loss: 0.1 } }, { lose: 'any' }],
    ['duplication', { network: { duplication: 0.1 } }, { duplicate: 1 }],
    ['a crash', { faults: { crash: [{ node: 1, at: 1 }] } }, { crash: { nodes: [1], atMost: 1 } }],
    [
      'a restart',
      { faults: { crash: [{ node: 1, at: 1, recoverAfter: 1 }] } },
      { crash: { nodes: [1], atMost: 1 }, recover: 1 },
    ],
  ])('refuses a system with %s, and shows a budget that works', (_fault, parts, faults) => {
    const faulty = system({ nodes: 2, role: ownBit, inputs: [0, 0], ...parts });
    const options = { properties: [decides], limits } as never as object;
    const budget = pasteBudget(readError(() => search(faulty, options)));
    expect(budget).toEqual({ faults });
    expect(search(faulty, { ...options, ...budget }).faults).toEqual(faults);
    expect(search(faulty, { ...options, faults: {} }).faults).toEqual({});
  });

  test('takes a system whose crash has no chance', () => {
    const options = { properties: [consistency], limits } as never as object;
    expect(search(commit({ participants: 2 }), options).properties[0]?.verdict).not.toBe('violated');
  });
});

describe('sweep', () => {
  test.each(['duplication', 'crash', 'crashed', 'traitors'])(
    'refuses `%s` if the function does not read it',
    (name) => {
      for (const values of [1, [0, 1]])
        expect(() => sweep(({ nodes }) => announce(nodes), { nodes: 3, [name]: values }, FEW)).toThrow(
          `\`${name}\` has no effect`,
        );
    },
  );

  test('refuses a fault that the function reads, but does not pass on', () => {
    const sized = ({ traitors }: { traitors: number }) => oralMessages({ depth: traitors });
    expect(() => sweep(sized, { traitors: 1 }, FEW)).toThrow('`traitors` has no effect');
  });

  test.each(['crashed', 'traitors'])(
    'refuses `%s` of a built-in protocol that lacks it, and names compare',
    (name) => {
      expect(() => sweep(paxosRound, { nodes: 3, [name]: 1 }, FEW)).toThrow('Call compare(build, grid)');
      expect(compare(paxosRound, { nodes: 3, [name]: 1 }, FEW)).toHaveLength(1);
    },
  );

  test('refuses a number of nodes that the function ignores', () => {
    for (const nodes of [5, [3, 5]])
      expect(() => sweep(() => announce(3), { nodes }, FEW)).toThrow(/`nodes`/);
  });

  test.each<[string, (point: { nodes: number; loss: number }) => System<'agreed'>]>([
    ['does not read', ({ nodes }) => announce(nodes)],
    ['passes on', ({ nodes, loss }) => announce(nodes, { network: { loss } })],
    ['reads in vain', ({ nodes, loss: _ }) => announce(nodes, { network: { loss: 0.2 } })],
  ])('applies once, as compare does, a loss that the function %s', (_, build) => {
    const grid = { nodes: 3, loss: 0.5 };
    const options = { trials: 2000, workers: 1 };
    // Both listeners must hear node 0.
    expect(sweep(build, grid, options).points[0]?.sample.agreed.rate).toBeCloseTo(0.25, 1);
    expect(compare(build, grid, options)[0]?.agreed?.rate).toBeCloseTo(0.25, 1);
  });

  test.each<[string, Build<'success'>]>([
    ['itself', paxosRound],
    ['from a function', ({ nodes }) => paxosRound({ nodes })],
    ['from a function that hands on everything', (point: object) => paxosRound({ ...point })],
    ['with a parameter for them', ({ nodes, down }) => paxosCrash({ nodes, down, rounds: 1 })],
  ])('takes down the last nodes of a built-in protocol, as compare does: %s', (_, build) => {
    const grid = { nodes: 3, down: [1, 2], loss: 0.2 };
    const options = { trials: 2000, workers: 1 };
    // The only live follower must answer twice.
    const expected = [expect.closeTo(0.8 ** 4, 1), 0];
    const { points } = sweep(build, grid, options);
    expect(points.map(({ sample }) => sample.success.rate)).toEqual(expected);
    expect(points.map(({ exact }) => exact.success)).toEqual([expect.closeTo(0.8 ** 4, 9), 0]);
    expect(compare(build, grid, options).map(({ success }) => success.rate)).toEqual(expected);
  });

  test('refuses to take down every node', () => {
    expect(() => sweep(paxosRound, { nodes: 3, down: 3 }, FEW)).toThrow('none of the 3 nodes is left');
  });

  test('refuses, as compare does, handlers that may lose messages too, and both remedies work', () => {
    const lossy = (drop: number, loss = 0) =>
      system({
        nodes: 2,
        role: role<{ heard: boolean }, { type: 'Hello' }>({
          start: ({ id }) => (id === 0 ? [{ heard: true }, flip('lost', drop)] : { heard: false }),
          toss: { lost: (me, face) => (face === 1 ? me : [me, send(1, { type: 'Hello' })]) },
          on: { Hello: () => ({ heard: true }) },
        }),
        network: { loss },
        outcomes: { success: ({ nodes }) => nodes[1]?.state?.heard === true },
      });
    const options = { trials: 2000, workers: 1 };
    const ask = [
      (build: Build<'success'>, grid: Grid) => sweep(build, grid, options).points[0]?.sample.success.rate,
      (build: Build<'success'>, grid: Grid) => compare(build, grid, options)[0]?.success.rate,
    ];
    for (const measure of ask) {
      expect(() => measure(({ loss }) => lossy(loss), { loss: 0.5 })).toThrow(/network: \{ loss \}.*`drop`/);
      expect(measure(({ drop }) => lossy(drop), { drop: 0.5 })).toBeCloseTo(0.5, 1);
      expect(measure(({ loss }) => lossy(0, loss), { loss: 0.5 })).toBeCloseTo(0.5, 1);
    }
  });

  test('refuses `traitors` that only size a protocol, and takes those that get roles of their own', () => {
    const mute = inRounds({
      rounds: 1,
      values: [0, 1],
      send: () => null,
      receive: (_me, _heard, _round, node) => node.decide(0),
    });
    const sized = ({ traitors }: { traitors: number }) => announce(3 * traitors + 1);
    expect(() => sweep(sized, { traitors: 1 }, FEW)).toThrow('`traitors` has no effect');
    const placed = ({ traitors }: { traitors: number }) =>
      announce(3, { role: (id: number) => (id < traitors ? mute : announcer) });
    const { points } = sweep(placed, { traitors: [0, 1] }, FEW);
    expect(points.map(({ sample }) => sample.agreed.rate)).toEqual([1, 0]);
  });
});

describe("a built-in protocol's `channels: 'unordered'`", () => {
  const unordered = { channels: 'unordered' } as const;

  test.each<[string, (given: typeof unordered & { delay?: string }) => number | undefined]>([
    ['sample', (given) => sample(snapshot(given), FEW).conserved.rate],
    ['sweep', (given) => sweep(snapshot, given, FEW).points[0]?.sample.conserved.rate],
    ['compare', (given) => compare(snapshot, given, FEW)[0]?.success.rate],
  ])('is refused by %s under a constant delay, and does harm with the delay that it names', (_, measure) => {
    const delay = /delay: '(.*?)'/.exec(readError(() => measure(unordered)))?.[1] as string;
    expect(measure({ ...unordered, delay })).toBeLessThan(1);
  });

  test('is refused by solve, but not in a single run, and `fifo: false` is no fault', () => {
    expect(() => solve(snapshot(unordered))).toThrow('use sample');
    expect(run(snapshot(unordered)).outcomes.conserved).toBe(true);
    const copy = system({ ...mutualExclusion(), network: { fifo: false, delay: 1 } });
    expect(sample(copy, FEW).collided.rate).toBe(0);
  });
});

test('a solution of the snapshot refuses another loss, and names the call that applies it', () => {
  const message = readError(() => solve(snapshot({ nodes: 2 })).outcomes.finished.at(0.5));
  const call = /solve\(snapshot\(.*\)\)/.exec(message)?.[0];
  const { finished } = new Function('solve', 'snapshot', `return ${call}`)(solve, snapshot).outcomes;
  // Both markers must arrive.
  expect([finished.at(0.5).value, finished.at({}).value]).toEqual([0.25, 0.25]);
  expect(() => finished.at(0)).toThrow('cannot apply it');
});

test('a solution without unknowns refuses a loss that its system lacks', () => {
  const { success } = solve(paxosRound({ nodes: 3, loss: 0.5 }), { unknowns: [] }).outcomes;
  expect(() => success.at(0.1)).toThrow("unknowns: ['loss']");
  expect(success.at(0.5).value).toBe(success.at({}).value);
});

test('a copy cannot replace a fault that is built into the roles', () => {
  const faults = { crash: [{ node: 3, at: 0 }] };
  for (const experiment of [floodSet, benOr]) {
    expect(() => system({ ...(experiment({ crashed: 1 }) as System), faults })).toThrow(
      'built into the roles',
    );
    expect(sample(system({ ...(experiment() as System), faults }), FEW).outcomes.agreed?.rate).toBe(1);
  }
  const network = { loss: 0.1, fifo: true };
  expect(() => system({ ...snapshot({ loss: 0.5 }), network })).toThrow('built into the roles');
  expect(system({ ...snapshot(), network }).network.loss).toBe(0.1);
});
