/** A call that lacks something is refused once, and the call that the refusal names gives the answer of theory. */
// @module-tag long
import { beforeEach, describe, expect, test } from 'vitest';
import {
  always,
  attackIn,
  benOr,
  compare,
  consistency,
  type End,
  type Exploration,
  explore,
  type Fuzzing,
  fuzz,
  inRounds,
  machine,
  obedience,
  oralMessages,
  type System,
  sample,
  solve,
  system,
  type ToleranceRow,
  termination,
  tolerance,
  totality,
  unanimity,
  uniform,
  validity,
} from '../../../src/index.js';
import { floodMinRole } from '../../support/round-protocols.js';
import { captureWarnings } from '../compare/protocols.js';
import { paste, readRefusal } from './completed-call.js';

beforeEach(() => void captureWarnings());

type Rates = ReturnType<typeof compare>;

const FEW = { limits: { steps: 4_000 }, workers: 1 };
const QUICK = { trials: 20, workers: 1 };
const ORDER = [1, null, null];

const listVerdicts = ({ properties }: Exploration | Fuzzing) => properties.map(({ verdict }) => verdict);

const ownInput = machine<object, never, number>({
  state: () => ({}),
  start: (_me, node) => node.decide(node.input),
});

/** Decides the least bit that has arrived when its timer fires. */
const voter = machine<{ least: number }, { type: 'Vote'; bit: number }, number>({
  state: ({ input }) => ({ least: input }),
  start(me, node) {
    node.broadcast({ type: 'Vote', bit: me.least });
    node.setTimer('count', 2);
  },
  on: {
    Vote(me, { bit }) {
      if (bit === 0) me.least = 0;
    },
  },
  timer: { count: (me, node) => node.decide(me.least) },
});

/** Node 0 sends its order to the others, who decide it. It makes no decision itself. */
const commander = machine<object, { type: 'Order'; bit: number }, number>({
  state: () => ({}),
  start(_me, node) {
    if (node.id === 0) node.broadcast({ type: 'Order', bit: node.input });
  },
  on: { Order: (_me, { bit }, _from, node) => node.decide(bit) },
});

describe('missing inputs', () => {
  const protocol = system({
    nodes: 3,
    role: ownInput,
    outcomes: { agreed: ({ nodes }: End) => new Set(nodes.map(({ decided }) => decided)).size === 1 },
  });
  const options = { properties: [consistency] };

  test.each([
    ['explore', () => explore(protocol, options)],
    ['fuzz', () => fuzz(protocol, { ...options, ...FEW })],
    ['fuzz with fixed inputs', () => fuzz(protocol, { ...options, ...FEW, values: 'fixed' })],
    ['fuzz with a traitor', () => fuzz(protocol, { ...options, ...FEW, faults: { byzantine: 1 } })],
  ])('do not let %s accept "decide your own input"', (_, call) => {
    expect(listVerdicts(paste(readRefusal(call), { protocol }))).toEqual(['violated']);
  });

  test('are refused by solve', () => {
    const solved = paste<ReturnType<typeof solve>>(
      readRefusal(() => solve(protocol)),
      { protocol },
    );
    expect(solved.outcomes.agreed?.at(0).value).toBe(0);
  });

  test('are replaced by bits in compare and tolerance, unless the call fixes them', () => {
    const size = { nodes: [3], traitors: [0] };
    const build = () => system({ ...protocol, outcomes: { success: protocol.outcomes.agreed } });
    expect(compare(build, size, QUICK)[0]?.success.rate).toBe(0);
    expect(tolerance(build, size, FEW)[0]?.verdict).toBe('violated');
    for (const ask of [compare, tolerance] as (typeof tolerance)[])
      expect(readRefusal(() => ask(build, size, { values: 'fixed' }))).toContain('values: [0, 1]');
  });

  test('are found if a node reads its input only after a loss', () => {
    const role = inRounds({
      rounds: 1,
      values: [0],
      send: () => 0,
      receive: (_me, heard, _round, node) => node.decide(heard.includes(null) ? node.input : 0),
    });
    expect(() => explore(system({ nodes: 2, role }), options)).toThrow('has no `inputs`');
  });

  test('leave a sample whose rate does not depend on them', () => {
    const outcomes = { decided: ({ nodes }: End) => nodes.every(({ decided }) => decided !== undefined) };
    expect(sample(system({ ...protocol, outcomes }), { trials: 10 }).decided.rate).toBe(1);
  });
});

describe('tossed inputs', () => {
  const protocol = oralMessages({ nodes: 4 });

  test('never show their placeholders to obedience in fuzz', () => {
    const refusal = readRefusal(() =>
      fuzz(protocol, { properties: [obedience], timing: 'synchronous', ...FEW }),
    );
    expect(listVerdicts(paste(refusal, { protocol }))).toEqual(['open']);
  });

  test('never show them to validity in explore or compare', () => {
    const three = benOr({ nodes: 3 });
    const options = { properties: [validity], limits: { states: 500 } };
    expect(
      listVerdicts(
        paste(
          readRefusal(() => explore(three, options)),
          { protocol: three },
        ),
      ),
    ).toEqual(['open']);
    for (const given of [benOr, three]) {
      const refusal = readRefusal(() => compare(given, { nodes: 3 }, { ...QUICK, properties: [validity] }));
      expect(paste<Rates>(refusal, { protocol: given })[0]?.success.rate).toBe(1);
    }
  });

  test('are hidden from a property that reads them only late in a run, but not from one that reads the size', () => {
    const ask = (holds: (end: End, system: System) => boolean) =>
      fuzz(protocol, { properties: [always('mine', holds)], timing: 'synchronous', ...FEW });
    const obeys = ({ nodes }: End, given: System) => nodes[1]?.decided !== 1 || given.inputs[0] === 1;
    expect(() => ask(obeys)).toThrow('only placeholders');
    expect(listVerdicts(ask((end, given) => end.nodes.length === given.nodes))).toEqual(['open']);
  });
});

describe("a system's own faults", () => {
  const CONSENSUS = { properties: [consistency, unanimity, termination], values: [0, 1] };

  test('lead tolerance to compare, in which a permanent partition breaks FloodSet', () => {
    const network = { partitions: [{ groups: [[0], [1, 2]], from: 0, until: Infinity }] };
    const protocol = () => system({ nodes: 3, role: floodMinRole(2), network });
    const refusal = readRefusal(() => tolerance(protocol, { nodes: [3], crashed: [1] }, CONSENSUS));
    expect(paste<Rates>(refusal, { protocol })[0]?.unsafe.rate).toBe(1);
  });

  test('lead it to fuzz if compare cannot combine them with traitors', () => {
    const network = { delay: uniform(0.5, 1), lifetime: 0.75 };
    const protocol = () => system({ nodes: 3, role: floodMinRole(2), network });
    const refusal = readRefusal(() =>
      tolerance(protocol, { nodes: [3], traitors: [1] }, { ...CONSENSUS, ...FEW }),
    );
    expect(listVerdicts(paste(refusal, { protocol }))[0]).toBe('violated');
  });

  test('include a lifetime in explore', () => {
    const protocol = system({ nodes: 3, role: commander, inputs: ORDER, network: { lifetime: 2 } });
    const options = { properties: [always('x', () => true), termination] };
    const refusal = readRefusal(() => explore(protocol, options));
    expect(refusal).toMatch(/expired messages.*\n.*the sender/);
    expect(listVerdicts(paste(refusal, { protocol, options }))).toEqual(['holds', 'violated']);
  });
});

describe('tolerance', () => {
  test('names the properties, the timing and the fault of a machine in one refusal', () => {
    const protocol = () => system({ nodes: 3, role: voter, network: { loss: 0.5 } });
    const refusal = readRefusal(() => tolerance(protocol, { nodes: [3], traitors: [0] }));
    expect(refusal).toMatch(/needs `properties`.*\n.*needs `timing`.*\n.*cannot apply the losses/);
    // The worst inputs have a single 0, which both other nodes must hear.
    expect(paste<Rates>(refusal, { protocol })[0]?.success.rate).toBeCloseTo(0.25, 1);
  });

  test('judges a machine as compare does once the call is complete', () => {
    const protocol = () => system({ nodes: 3, role: voter });
    const refusal = readRefusal(() => tolerance(protocol, { nodes: [3], traitors: [0, 1] }, FEW));
    const rows = paste<ToleranceRow[]>(refusal, { protocol });
    expect(rows.map(({ verdict }) => verdict)).toEqual(['open', 'violated']);
  });

  test("hands a machine's outcome `unsafe` on to fuzz under any loss", () => {
    const unsafe = ({ nodes }: End) => new Set(nodes.map(({ decided }) => decided)).size > 1;
    const protocol = () => system({ nodes: 3, role: voter, outcomes: { unsafe } });
    const refusal = readRefusal(() =>
      tolerance(protocol, { nodes: [3] }, { faults: { lose: 'any' }, ...FEW }),
    );
    expect(listVerdicts(paste(refusal, { protocol }))).toEqual(['violated']);
  });

  test('keeps the timing of a built-in protocol whose properties are stated', () => {
    const options = { properties: [consistency, obedience, termination], ...FEW };
    const rows = tolerance(oralMessages, { nodes: [3, 4], traitors: [1] }, options);
    expect(rows.map(({ verdict }) => verdict)).toEqual(['violated', 'open']);
  });

  test.each([{ traitors: [1] }, { crashed: [1] }])(
    'does not prove "always decide 0" by its outcome, with %j',
    (faulty) => {
      const role = inRounds({
        rounds: 1,
        values: [0],
        send: () => 0,
        receive: (_me, _heard, _round, node) => node.decide(0),
      });
      const success = ({ nodes }: End) =>
        nodes.every((node) => node.crashed || node.byzantine || node.decided === 0);
      const protocol = () => system({ nodes: 3, role, outcomes: { success } });
      const refusal = readRefusal(() => tolerance(protocol, { nodes: [3], ...faulty }));
      expect(paste<ToleranceRow[]>(refusal, { protocol })[0]?.verdict).toBe('violated');
    },
  );

  test('takes `crashed`, and passes it on: f crashes need f + 1 rounds', () => {
    const ask = (extra: number) =>
      tolerance(({ nodes, crashed = 0 }) => system({ nodes, role: floodMinRole(crashed + extra) }), {
        nodes: [4],
        crashed: [1, 2],
      });
    expect(ask(1).map(({ proved }) => proved)).toEqual([true, true]);
    expect(attackIn(ask(0), { crashed: 2 }).story.match(/crashes/g)).toHaveLength(2);
    expect(() => tolerance(oralMessages, { nodes: [4], crashed: [1], traitors: [1] })).toThrow(
      'either `crashed` or `traitors`',
    );
  });

  test('builds a function for one traitor if the sizes name no faulty node, as compare does', () => {
    const given: number[] = [];
    const build = ({ nodes, traitors }: { nodes: number; traitors: number }) => {
      given.push(traitors);
      return system({ nodes, role: floodMinRole(1) });
    };
    tolerance(build, { nodes: [3] }, { faults: { lose: 'any' } });
    expect(new Set(given)).toEqual(new Set([1]));
  });
});

describe('a node that never decides', () => {
  const broadcast = system({ nodes: 3, role: commander, inputs: ORDER });
  const stated = { properties: [consistency, obedience, termination] };

  test('is named as the sender in every function, whose completed call then holds', () => {
    const follow = <Result>(protocol: unknown, call: () => unknown) => {
      const refusal = readRefusal(call);
      expect(refusal).toMatch(/Node 0 \(the sender\) never decides.*node\.decide/);
      return paste<Result>(refusal, { protocol });
    };
    const size = { nodes: [3], traitors: [0] };
    const build = () => broadcast;
    for (const options of [{}, stated, { properties: [totality] }]) {
      expect(
        follow<Rates>(build, () => compare(build, size, { ...options, ...QUICK }))[0]?.success.rate,
      ).toBe(1);
      expect(
        follow<ToleranceRow[]>(build, () => tolerance(build, size, { ...options, ...FEW }))[0]?.verdict,
      ).toBe('open');
    }
    expect(listVerdicts(follow(broadcast, () => explore(broadcast, stated)))).not.toContain('violated');
    expect(listVerdicts(follow(broadcast, () => fuzz(broadcast, { ...stated, ...FEW })))).not.toContain(
      'violated',
    );
  });

  test('leaves the rate of the others at every size', () => {
    const protocol = ({ nodes }: { nodes: number }) =>
      system({ nodes, role: commander, inputs: [1, ...Array(nodes - 1).fill(null)] });
    const rows = paste<Rates>(
      readRefusal(() => compare(protocol, { nodes: [2, 4], loss: 0.2 })),
      { protocol },
    );
    for (const [i, rate] of [0.8, 0.8 ** 3].entries()) expect(rows[i]?.success.rate).toBeCloseTo(rate, 1);
  });

  const decideIf = (decides: (id: number, input: number) => boolean) =>
    machine<object, never, number>({
      state: () => ({}),
      start(_me, node) {
        if (decides(node.id, node.input)) node.decide(0);
      },
    });

  test.each([
    ['nobody decides', decideIf(() => false)],
    ['a node decides on some inputs', decideIf((id, input) => id > 0 || input === 0)],
  ])('is a violation if %s', (_, role) => {
    const build = () => system({ nodes: 3, role, inputs: [1, 1, 1] });
    const options = { properties: [termination], values: [0, 1] };
    expect(compare(build, {}, { ...options, ...QUICK })[0]?.success.rate).toBe(0);
    expect(tolerance(build, { nodes: [3], traitors: [0] }, { ...options, ...FEW })[0]?.property).toBe(
      'termination',
    );
  });

  test('is a violation if it decides when messages arrive in another order', () => {
    const role = machine<{ first: number | null }, { type: 'Hello' }>({
      state: () => ({ first: null }),
      start(_me, node) {
        if (node.id === 0) return;
        node.send(0, { type: 'Hello' });
        node.decide(0);
      },
      on: {
        Hello(me, _message, from, node) {
          me.first ??= from;
          if (me.first === 2) node.decide(0);
        },
      },
    });
    expect(listVerdicts(explore(system({ nodes: 3, role }), { properties: [termination] }))).toEqual([
      'violated',
    ]);
  });
});

test('a crashed commander is excused from obedience in fuzz, as in compare and tolerance', () => {
  const role = inRounds({
    rounds: 1,
    values: [0, 1],
    send: (_me, _round, node) => node.input,
    receive: (_me, heard, _round, node) => node.decide(heard[0] ?? 0),
  });
  const built = system({ nodes: 3, role, inputs: ORDER });
  const ask = (faults: object) =>
    listVerdicts(fuzz(built, { properties: [obedience, validity], timing: 'synchronous', faults, ...FEW }));
  expect([ask({ crash: 1 }), ask({ lose: 1 })[0]]).toEqual([['open', 'open'], 'violated']);
  expect(compare(built, { crashed: 1 }, { properties: [obedience], ...QUICK })[0]?.success.rate).toBe(1);
  expect(tolerance(() => built, { nodes: [3], crashed: [1] }, { properties: [obedience] })[0]?.proved).toBe(
    true,
  );
});

test.each([explore, fuzz])(
  'a property that reads the state of an unstarted node is told to use ?.',
  (search) => {
    const role = machine({
      state: () => ({ leader: false }),
      start: (_, node) => node.setTimer('wait', 1),
      timer: { wait() {} },
    });
    const ask = (holds: (end: End<{ leader: boolean }>) => boolean) =>
      search(system({ nodes: 2, role }), { properties: [always('no leader', holds)] }).properties[0]?.verdict;
    expect(() => ask(({ nodes }) => nodes.every((node) => !node.state.leader))).toThrow('node.state?.leader');
    expect(ask(({ nodes }) => nodes.every((node) => !node.state?.leader))).not.toBe('violated');
  },
);
