import { describe, expect, test } from 'vitest';
import {
  atEnd,
  benOr,
  commit,
  compare,
  consistency,
  experiments,
  explore,
  flip,
  floodSet,
  fuzz,
  inRounds,
  oralMessages,
  ownBit,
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
  test.each(['loss', 'duplication', 'crash', 'crashed', 'down', 'traitors'])(
    'refuses `%s` if the function does not read it',
    (name) => {
      for (const values of [1, [0, 1]])
        expect(() => sweep(({ nodes }) => announce(nodes), { nodes: 3, [name]: values }, FEW)).toThrow(
          `\`${name}\` has no effect`,
        );
    },
  );

  test('refuses a fault that the function reads, but does not pass on', () => {
    expect(() => sweep(({ nodes, loss: _ }) => announce(nodes), { nodes: 3, loss: 0.5 }, FEW)).toThrow(
      '`loss` has no effect',
    );
    const fixed = ({ loss: _ }: { loss: number }) => announce(3, { network: { loss: 0.2 } });
    expect(() => sweep(fixed, { loss: [0.1, 0.5] }, FEW)).toThrow("the network's loss stays at 0.2");
    const sized = ({ traitors }: { traitors: number }) => oralMessages({ depth: traitors });
    expect(() => sweep(sized, { traitors: 1 }, FEW)).toThrow('`traitors` has no effect');
  });

  test('refuses a number of nodes that the function ignores', () => {
    for (const nodes of [5, [3, 5]])
      expect(() => sweep(() => announce(3), { nodes }, FEW)).toThrow(/`nodes`/);
  });

  test('names two calls that apply the loss', () => {
    const grid = { nodes: 3, loss: 0.5 };
    const options = { trials: 2000, workers: 1 };
    const swept = sweep(({ nodes, loss }) => announce(nodes, { network: { loss } }), grid, options);
    const [row] = compare(({ nodes }) => announce(nodes), grid, options);
    // Both listeners must hear node 0.
    for (const rate of [swept.points[0]?.sample.agreed.rate, row?.agreed?.rate])
      expect(rate).toBeCloseTo(0.25, 1);
  });

  test('leaves alone a fault of 0, and handlers that lose messages themselves', () => {
    expect(sweep(({ nodes }) => announce(nodes), { nodes: 3, loss: 0 }, FEW).points).toHaveLength(1);
    const lossy = ({ loss }: { loss: number }) =>
      system({
        nodes: 2,
        role: role<{ heard: boolean }, { type: 'Hello' }>({
          start: ({ id }) => (id === 0 ? [{ heard: true }, flip('lost', loss)] : { heard: false }),
          toss: { lost: (me, face) => (face === 1 ? me : [me, send(1, { type: 'Hello' })]) },
          on: { Hello: () => ({ heard: true }) },
        }),
        outcomes: { heard: ({ nodes }) => nodes[1]?.state?.heard === true },
      });
    const swept = sweep(lossy, { loss: [0, 1] }, FEW);
    expect(swept.points.map(({ sample }) => sample.heard.rate)).toEqual([1, 0]);
    expect(swept.warning).toBeUndefined();
  });

  test('only warns if the function reads `traitors`, which its handlers may apply', () => {
    const seen = new Set<number>();
    const build = ({ traitors }: { traitors: number }) => {
      seen.add(traitors);
      return announce(3);
    };
    expect(sweep(build, { traitors: [0, 1, 5] }, FEW).warning).toMatch('`traitors`');
    expect([...seen].sort()).toEqual([0, 1, 5]);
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
