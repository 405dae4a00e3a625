/**
 * A regression record of the engines' results: seeded runs and samples, state counts, counterexamples and hints.
 *
 * Other tests compare the engines with oracles, which show that a result is valid. These show that it is still the same
 * one, because users store seeds and counterexamples. The files in `record/` are therefore the program's own output,
 * taken from commit bfe19fcd. `fuzz-traitors` is newer: its traitors recite, and send only well-typed messages.
 * `sample-machines` and `compare` were taken from commit 66877d8b. The digests of the runs in `sample-generated` include
 * `duplicatedAt`, which those commits did not set. The tests run the built package, because only there do machines run in place.
 *
 * A difference means that a released result has changed. If that is intended, or if a model or a generator of the tests
 * has changed, renew the record, review its diff, and update the commit above:
 *
 *     npm run setup
 *     npx vitest run regression-record --update
 */
// @module-tag long
import { createHash } from 'node:crypto';
import fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { InPlaceSimulation } from '../../../dist/engines/simulate/in-place-simulation.js';
import {
  always,
  type ComparisonResult,
  compare,
  consistency,
  constant,
  decide,
  type End,
  type ExploreFaults,
  type ExploreOptions,
  eventually,
  explore,
  exponential,
  type Fuzzing,
  floodSet,
  fuzz,
  type Move,
  machine,
  minimize,
  type Property,
  pareto,
  paxos,
  paxosRound,
  possibleMoves,
  type ReduceOptions,
  type Run,
  raftNode,
  rare,
  referencePaxos,
  role,
  run,
  type SampleOptions,
  type System,
  sample,
  setTimer,
  sometimes,
  system,
  toss,
  twoGenerals,
  twoGeneralsResend,
  uniform,
} from '../../../dist/index.js';
import { gameOf } from '../../../dist/play/game.js';
import { wayOn } from '../../../dist/play/hint-search.js';
import { Draw } from '../draw.js';
import { randomCase } from '../explore/random-protocols.js';
import { randomSymmetricCase } from '../explore/symmetry/random-symmetric-protocols.js';
import { type ModelName, prepare } from '../models/byzantine/index.js';
import { BUGGY } from '../models/planted-bugs.js';
import { drawBothStyles } from '../random-machines.js';
import { systems } from '../random-systems.js';

/** Compares one line per case with a file in `record/`. */
async function expectRecord(name: string, lines: readonly string[]): Promise<void> {
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(`record/${name}.txt`);
}

/** Stands for data that is too long to read in a diff. */
function digest(data: unknown): string {
  return `#${createHash('sha256').update(JSON.stringify(data)).digest('hex').slice(0, 12)}`;
}

function formatMoves(moves: readonly Move[] | null): string {
  return moves === null ? 'no moves' : `${moves.length} moves ${digest(moves)}`;
}

function formatVerdicts(verdicts: readonly { verdict: string; moves: readonly Move[] | null }[]): string {
  return (
    verdicts.map(({ verdict, moves }) => `${verdict}, ${formatMoves(moves)}`).join('; ') || 'no properties'
  );
}

function formatRun({ events, messages, end }: Run): string {
  return `${events.length} events, ${messages.length} messages ${digest([events, messages, end.nodes])}`;
}

function formatSample(sampled: System, options: SampleOptions): string {
  const result = sample(sampled, options);
  const { sent, lost, delivered } = result.traffic;
  const counts = Object.keys(sampled.outcomes).map((name) => `${name} ${result[name]?.count}`);
  return [...counts, `sent ${sent}`, `lost ${lost}`, `delivered ${delivered}`].join(', ');
}

function formatExploration(explored: System, options: ExploreOptions): string {
  const { states, transitions, depth, properties } = explore(explored, options);
  return `${states} states, ${transitions} transitions, depth ${depth}; ${formatVerdicts(properties)}`;
}

function formatFuzzing({ steps, runs, properties }: Fuzzing): string {
  const details = properties.map(({ foundAfter, cycle, traitors, times }) => [
    foundAfter,
    cycle,
    traitors,
    times,
  ]);
  return `${steps} steps, ${runs} runs ${digest(details)}; ${formatVerdicts(properties)}`;
}

const listSeeds = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);

const hasDecision = ({ nodes }: End): boolean => nodes.some(({ decided }) => decided !== undefined);

const SAMPLED: Record<string, System> = {
  'two generals': twoGenerals({ messages: 3, loss: 0.3 }),
  'two generals, resending': twoGeneralsResend({ tries: 3, loss: 0.4 }),
  'Paxos round, exponential delay': paxosRound({ nodes: 5, loss: 0.2, delay: exponential(1) }),
  'Paxos round, uniform delay': paxosRound({ nodes: 5, loss: 0.2, delay: uniform(0.1, 0.7) }),
  'Paxos round, Pareto delay': paxosRound({ nodes: 5, loss: 0.2, delay: pareto({ least: 0.3, shape: 1.5 }) }),
  'Paxos with timers': paxos({ nodes: 5, rounds: 3, loss: 0.4 }),
};

test('runs and samples of built-in protocols match the recorded results', async () => {
  const lines = Object.entries(SAMPLED).flatMap(([name, sampled]) => [
    `${name}, run: ${formatRun(run(sampled, { seed: 'text', trial: 5 }))}`,
    `${name}, sample: ${formatSample(sampled, { seed: 7, trials: 3000 })}`,
  ]);
  // Terms keep growing, so the step cache pauses.
  const election = system({
    nodes: 5,
    role: raftNode(),
    network: { delay: exponential(5), loss: 0.5 },
    until: 5000,
  });
  // A long run shows whether arrival times are rounded as before.
  const steady = system({ nodes: 3, role: raftNode(), network: { delay: uniform(0.1, 0.7) }, until: 2000 });
  lines.push(
    `Raft, run: ${formatRun(run(election, { seed: 3 }))}`,
    `Raft, sample: ${formatSample(election, { seed: 3, trials: 60 })}`,
    `Raft, uniform delay, run: ${formatRun(run(steady))}`,
  );
  await expectRecord('sample-fixed', lines);
});

test('runs, samples and rare-event estimates of generated protocols match the recorded results', async () => {
  const limits = { events: 150 };
  const generated = [false, true].flatMap((counting) =>
    fc.sample(systems(counting), { seed: 1, numRuns: 25 }),
  );
  const lines = generated.flatMap((sampled, seed) => [
    `${seed}, run: ${formatRun(run(sampled, { seed, limits }))}`,
    `${seed}, sample: ${formatSample(sampled, { seed, trials: 30, limits })}`,
    `${seed}, small cache: ${formatSample(sampled, { seed, trials: 3, limits: { ...limits, cells: 1024 } })}`,
  ]);
  for (const [seed, sampled] of generated.slice(0, 6).entries()) {
    lines.push(
      `${seed}, rare: ${rare<string, unknown>(sampled, { outcome: 'firstInTwo', seed, population: 10, repetitions: 10, limits }).rate}`,
    );
  }
  await expectRecord('sample-generated', lines);
});

/** Returns the line of a case, after checking that some of its trials ran in place. */
function requireInPlace(formatCase: () => string): string {
  const trial = vi.spyOn(InPlaceSimulation.prototype, 'trial');
  try {
    const line = formatCase();
    // An audit runs one trial in 256 in place, besides the first two.
    expect(trial.mock.calls.length, line).toBeGreaterThan(100);
    return line;
  } finally {
    trial.mockRestore();
  }
}

type Vote = { type: 'Vote'; value: number };

/** Sends its input twice, and then decides the least value that it has heard, if a majority has voted. */
const voter = machine<{ votes: Record<string, number>; arrivals: number[]; sent: number }, Vote, number>({
  state: () => ({ votes: {}, arrivals: [], sent: 0 }),
  start: (_, node) => node.setTimer('send', 1),
  on: {
    Vote(me, { value }, from) {
      me.votes[`node ${from}`] = value;
      me.arrivals.push(from);
    },
  },
  timer: {
    send(me, node) {
      node.toEveryone({ type: 'Vote', value: node.input });
      node.setTimer(++me.sent < 2 ? 'send' : 'count', 3);
    },
    count(me, node) {
      const values = Object.values(me.votes);
      if (values.length > node.nodes / 2) node.decide(Math.min(...values));
    },
  },
});

test('samples of machines that run in place match the recorded results', async () => {
  const draw = new Draw('regression record');
  const delays = [constant(1), uniform(1, 3), exponential(2)];
  const generated = listSeeds(12).map((seed) =>
    system({
      nodes: 3,
      role: drawBothStyles(draw, { fuel: 8, modulus: 1_000_003 }).machine,
      inputs: ['a', 'b', 'c'],
      network: { loss: 0.2, duplication: draw.one([0, 0.3]), delay: uniform(1, 3), fifo: seed % 2 === 0 },
      faults: { crash: [{ node: seed % 3, at: 2, recoverAfter: 1, chance: 0.5 }] },
      outcomes: {
        hasDecision,
        isEven: ({ nodes }: End) => Reflect.get(nodes[0]?.state as object, 'n') % 2 === 0,
      },
    }),
  );
  const votes = delays.map((delay) =>
    system({
      nodes: 5,
      role: voter,
      inputs: [0, 1, 2, 3, 4],
      network: { loss: 0.4, delay },
      outcomes: { unanimous: ({ nodes }: End) => nodes.every(({ decided }) => decided === 0) },
    }),
  );
  const lines = [...generated, ...votes].map((sampled, seed) =>
    requireInPlace(() => `${seed}: ${formatSample(sampled, { seed, trials: 300 })}`),
  );
  await expectRecord('sample-machines', lines);
});

/** Names its fields, so that a new column does not change the record. */
function formatRow({ protocol, success, unsafe, undecided, messages, time }: ComparisonResult): string {
  const counts = `success ${success.count}, unsafe ${unsafe.count}, undecided ${undecided.count}`;
  return `${protocol}: ${counts}, messages ${messages.mean} in ${messages.trials}, time ${time.mean} in ${time.trials}`;
}

test('comparisons without traitors match the recorded results', async () => {
  const grid = { nodes: [3, 5], loss: [0, 0.3], down: [0, 1] };
  const options = { seed: 5, trials: 300 };
  const own = [constant(1), constant(2), uniform(1, 4)].map((delay, i) => {
    const build = ({ nodes }: { nodes: number }) =>
      system({ nodes, role: voter, inputs: listSeeds(nodes).map((id) => id % 2), network: { delay } });
    const compared = { [`vote ${i}`]: build };
    return requireInPlace(() => compare(compared, grid, options).map(formatRow).join('\n'));
  });
  const builtIn = { 'Paxos round': paxosRound, FloodSet: () => floodSet({ rounds: 2 }) };
  await expectRecord('compare', [...own, ...compare(builtIn, grid, options).map(formatRow)]);
});

const FAULTS: Record<string, ExploreFaults> = {
  'no faults': {},
  'one loss': { lose: 1 },
  'any loss': { lose: 'any' },
  duplicate: { duplicate: 1 },
  crash: { crash: 1 },
  recovery: { crash: 1, recover: 1 },
};

const REDUCTIONS: Record<string, ReduceOptions> = {
  unreduced: {},
  dropDead: { dropDead: true },
  partialOrder: { partialOrder: true },
  symmetry: { symmetry: true },
  'all reductions': { dropDead: true, partialOrder: true, symmetry: true },
};

test('state counts and counterexamples of built-in protocols match the recorded results', async () => {
  const correct = referencePaxos({ leaders: 2, acceptors: 2 });
  const broken = referencePaxos({ leaders: 2, acceptors: 3, mutant: 'literal-accept' });
  const fifo = { ...correct, network: { ...correct.network, fifo: true } };
  const properties = [consistency, sometimes('a node decides', hasDecision)];
  const liveness = [eventually('a node decides', hasDecision)];
  const lines: string[] = [];
  for (const [fault, faults] of Object.entries(FAULTS)) {
    for (const [reduction, reduce] of Object.entries(REDUCTIONS)) {
      lines.push(
        `Paxos, ${fault}, ${reduction}: ${formatExploration(correct, { properties, faults, reduce })}`,
      );
    }
    lines.push(
      `Paxos, ${fault}, FIFO: ${formatExploration(fifo, { properties, faults })}`,
      `two generals, ${fault}, liveness: ${formatExploration(twoGenerals({ messages: 3 }), { properties: liveness, faults })}`,
    );
  }
  for (const [reduction, reduce] of Object.entries(REDUCTIONS)) {
    lines.push(`broken Paxos, ${reduction}: ${formatExploration(broken, { properties, reduce })}`);
  }
  await expectRecord('explore-fixed', lines);
});

test('state counts and counterexamples of generated protocols match the recorded results', async () => {
  const lines = listSeeds(16).flatMap((seed) => {
    const { system, faults, properties } = randomCase(seed);
    const checked = ['unreduced', 'dropDead', 'partialOrder'].map(
      (name) =>
        `${seed}, ${name}: ${formatExploration(system, { faults, properties, reduce: REDUCTIONS[name] ?? {} })}`,
    );
    return [`${seed}, all states: ${formatExploration(system, { faults })}`, ...checked];
  });
  for (const seed of listSeeds(4)) {
    const { system, faults, properties } = randomSymmetricCase(seed);
    lines.push(
      `${seed}, symmetry: ${formatExploration(system, { faults, properties, reduce: { symmetry: true } })}`,
    );
  }
  await expectRecord('explore-generated', lines);
});

test('the counterexamples that fuzz finds match the recorded results', async () => {
  const lines = BUGGY.filter(({ name }) => /two-phase|alternating|eager-ready/.test(name)).map(
    ({ name, system, options }) =>
      `${name}: ${formatFuzzing(fuzz(system, { ...options, failFast: true, limits: { steps: 20_000 } }))}`,
  );
  for (const seed of listSeeds(12)) {
    const { system, faults, properties } = randomCase(seed);
    const options = { properties, faults, seed, limits: { steps: 1000 } };
    lines.push(
      `${seed}: ${formatFuzzing(fuzz(system, options))}`,
      `${seed}, timed: ${formatFuzzing(fuzz(system, { ...options, timing: 'partial' }))}`,
    );
  }
  await expectRecord('fuzz', lines);
});

test('a timed search of a protocol with tosses and random timers matches the recorded results', async () => {
  // The search measures a fault-free run first, and here chance decides how long that is.
  const collector = role<{ heads: number }, never>({
    start: () => [{ heads: 0 }, setTimer('tick', uniform(1, 2))],
    timer: { tick: (me) => [me, toss('coin', 2)] },
    toss: {
      coin(me, face) {
        const heads = Math.min(me.heads + face, 200);
        const next = setTimer('tick', uniform(1, 2));
        return heads === 200 ? [{ heads }, decide('done'), next] : [{ heads }, next];
      },
    },
  });
  const collectors = system({ nodes: 2, role: collector });
  const lines = listSeeds(3).map((seed) => {
    const options = { properties: [consistency], seed, limits: { steps: 100_000 } };
    return `${seed}: ${formatFuzzing(fuzz(collectors, { ...options, timing: 'partial' }))}`;
  });
  await expectRecord('fuzz-timed-chance', lines);
});

test('the Byzantine attacks that fuzz finds match the recorded results', async () => {
  const cases: [ModelName, Parameters<typeof prepare>[1]][] = [
    ['oral messages', { nodes: 3 }],
    ['phase king', { nodes: 4 }],
    ['Bracha', { nodes: 3 }],
    ['Dolev-Strong', { bug: 'no-round-rule' }],
    ['signed echo', { bug: 'amount-unsigned' }],
    ['PBFT', { nodes: 3 }],
  ];
  const lines = cases.map(([name, settings]) => {
    const result = fuzz(...prepare(name, settings, { limits: { steps: 20_000 } }));
    return `${name}: ${formatFuzzing(result)}`;
  });
  await expectRecord('fuzz-traitors', lines);
});

test('minimized runs match the recorded results', async () => {
  const neverDecides = always('no node decides', (end) => !hasDecision(end));
  const cases: [string, System, Property][] = [
    [
      'broken Paxos',
      referencePaxos({ leaders: 2, acceptors: 3, mutant: 'literal-accept', loss: 0.2 }),
      consistency,
    ],
    ['Paxos with timers', paxos({ nodes: 5, rounds: 3, loss: 0.4 }), neverDecides],
    ...listSeeds(12).map((seed): [string, System, Property] => [
      `${seed}`,
      randomCase(seed).system,
      neverDecides,
    ]),
  ];
  const lines = cases.map(([name, failing, property]) => {
    for (let trial = 0; trial < (property === consistency ? 1000 : 5); trial++) {
      const found = run(failing, { trial, limits: { events: 150 } });
      if (property.holds(found.end, failing)) continue;
      return `${name}, trial ${trial}: ${formatMoves(minimize(failing, found, property).moves)}`;
    }
    return `${name}: no failure`;
  });
  await expectRecord('minimize', lines);
});

test('the move hints of the interactive game match the recorded results', async () => {
  const properties = [sometimes('a node decides', hasDecision)];
  const cases = [
    { name: 'Paxos', system: referencePaxos({ leaders: 2, acceptors: 2 }), faults: { lose: 1 } },
    { name: 'two generals', system: twoGenerals({ messages: 3 }), faults: { duplicate: 1, crash: 1 } },
    ...listSeeds(12).map((seed) => ({ name: `${seed}`, ...randomCase(seed) })),
  ];
  const lines = cases.flatMap(({ name, system, faults }) => {
    const game = gameOf(system, { faults, properties });
    const openings = [[], possibleMoves(system, [], { faults }).slice(-1)];
    return openings.map((opening) => {
      const { moves, never, states } = wayOn(game, opening);
      return `${name}, after ${opening.length} moves: ${states} states, ${never ? 'never' : formatMoves(moves)}`;
    });
  });
  await expectRecord('hints', lines);
});
