/** Compares a whole summary of each kind, up to its next call, with numbers from a formula. */
// @module-tag long
import { expect, test } from 'vitest';
import * as library from '../../src/index.js';
import { displaySymbol, type MimeBundle } from '../../src/jupyter/display.js';
import { summarize } from '../../src/notebook/summaries/summarize.js';

const { compare, machine, ownBit, paxos, run, sample, solve, sweep, system, twoGenerals } = library;

function readLines(value: unknown): string[] {
  const bundle = summarize(value)?.[displaySymbol]() as MimeBundle;
  return String(bundle['text/plain']).split('\n').slice(0, -1);
}

const readCells = (line: string): string[] => line.trim().split(/ {2,}/);

const TRIALS = 100;
const Z = 1.959964;

/** Returns the rate and the ends of Wilson's 95% interval, in per cent. */
function computeWilson(count: number): string[] {
  const centre = (count + Z ** 2 / 2) / (TRIALS + Z ** 2);
  const radius = (Z * Math.sqrt((count * (TRIALS - count)) / TRIALS + Z ** 2 / 4)) / (TRIALS + Z ** 2);
  return [count / TRIALS, centre - radius, centre + radius].map((share) => Math.abs(100 * share).toFixed(1));
}

function formatRate(count: number): string {
  const [rate, low, high] = computeWilson(count);
  return `${rate}% (95% confidence interval: ${low}% to ${high}%)`;
}

/** Both generals attack if its only message arrives. Otherwise the sender attacks alone. */
const oneMessage = twoGenerals({ messages: 1, loss: 0.3 });

/** Counts by single runs, which do not pass through the code of a sample. */
const arrivals = Array.from({ length: TRIALS }, (_, trial) => run(oneMessage, { trial })).filter(
  ({ messages }) => typeof messages[0]?.arrived === 'number',
).length;

test('the trials tell a rate from its complement', () => {
  // Three standard deviations are 14 trials.
  expect(Math.abs(arrivals - 70)).toBeLessThan(14);
});

test('the summary of a protocol has its defaults', () => {
  const { about, parameters } = twoGenerals;
  expect(readLines(twoGenerals)).toEqual([
    `The protocol two-generals: ${about}`,
    'Its parameters, with their defaults:',
    `  messages = 3: ${parameters.messages.about}`,
    `  loss = 0: ${parameters.loss.about}`,
  ]);
});

test('the summary of a system has its size, faults, inputs and time limit', () => {
  const own = system({
    nodes: 3,
    role: ownBit,
    inputs: [0, 1, 1],
    network: { loss: 0.25 },
    faults: { crash: [{ node: 2, at: 1 }] },
    until: 7,
  });
  expect(readLines(own)).toEqual([
    'A system that is ready to run. your system: nodes 3, loss 0.25, crash at nodes [2]',
    'Inputs: 0, 1, 1',
    'Its runs are stopped at 7 ms.',
  ]);
});

test('the summary of a role has its rounds', () => {
  const role = library.inRounds({ rounds: 3, values: [0], send: () => 0, receive() {} });
  expect(readLines(role)).toEqual(['A role that works in 3 rounds.']);
});

test('the summary of a run counts a start for each node, and a delivery for each message', () => {
  const messages = 5;
  expect(readLines(run(twoGenerals({ messages, loss: 0 }), { seed: 9 }))).toEqual([
    'A run of two-generals: nodes 2, messages 5, loss 0, seed 9',
    `${2 + messages} events and ${messages} messages.`,
    'Decisions: attack (nodes 0, 1)',
    'Outcomes: both = true, alone = false, neither = false',
  ]);
});

test("a run's decisions leave out the traitors", () => {
  const attacked = system({
    nodes: 4,
    role: ownBit,
    inputs: [0, 1, 0, 1],
    faults: { byzantine: { 0: ownBit } },
  });
  expect(readLines(run(attacked))).toEqual([
    'A run of your system: nodes 4, loss 0, byzantine at nodes [0], seed 1',
    '4 events and 0 messages.',
    'Traitors: node 0',
    'Decisions: 1 (nodes 1, 3); 0 (node 2)',
  ]);
});

test('a perfect run of Paxos does not call its acceptors undecided', () => {
  expect(readLines(run(paxos({ loss: 0 }))).slice(2)).toEqual([
    'Decisions: v0 (node 0)',
    'Outcomes: success = true',
  ]);
});

test("the summary of a sample has each rate with Wilson's interval", () => {
  expect(readLines(sample(oneMessage, { trials: TRIALS }))).toEqual([
    'A sample of 100 trials of two-generals: messages 1, loss 0.3, seed 1',
    `  both: ${formatRate(arrivals)}`,
    `  alone: ${formatRate(TRIALS - arrivals)}`,
    `  neither: ${formatRate(0)}`,
  ]);
});

test('the summary of a sample has the mean of a measure, between the ends of its interval', () => {
  const measured = system({
    ...oneMessage,
    measures: { attackers: ({ nodes }) => nodes.filter(({ decided }) => decided !== undefined).length },
  });
  const line = readLines(sample(measured, { trials: TRIALS })).find((one) => one.includes('attackers'));
  const [, ...numbers] =
    /^ {2}attackers: mean (\S+) \(95% confidence interval: (\S+) to (\S+)\)$/.exec(line ?? '') ?? [];
  const share = arrivals / TRIALS;
  const radius = Z * Math.sqrt((share * (1 - share)) / TRIALS);
  const expected = [1 + share, 1 + share - radius, 1 + share + radius];
  expect(numbers.map(Number)).toEqual(expected.map((one) => expect.closeTo(one, 1.5)));
});

test('the summary of a sample counts the trials in which a node changed its decision', () => {
  const fickle = machine<object, never>({
    state: () => ({}),
    start(_me, node) {
      node.decide(0);
      node.decide(1);
    },
  });
  expect(readLines(sample(system({ nodes: 2, role: fickle }), { trials: 7 }))).toContain(
    'In 7 trials, a node decided two different values.',
  );
});

const swept = sweep(twoGenerals, { messages: [1], loss: [0.3, 1] }, { trials: TRIALS });

test('the summary of a sweep has the count, interval and exact rate of each outcome at each point', () => {
  const listCells = (loss: number, outcome: string, count: number, exact: number): string[] => {
    const [rate, low, high] = computeWilson(count);
    return ['1', `${loss}`, outcome, `${count}`, '100', `${rate} [${low}, ${high}]`, exact.toFixed(1)];
  };
  expect(readLines(swept).map(readCells)).toEqual([
    ['Messages', 'Message loss (%)', 'Outcome', 'Count', 'Trials', 'Rate (%)', 'Exact (%)'],
    listCells(30, 'both', arrivals, 70),
    listCells(30, 'alone', TRIALS - arrivals, 30),
    listCells(30, 'neither', 0, 0),
    listCells(100, 'both', 0, 0),
    listCells(100, 'alone', TRIALS, 100),
    listCells(100, 'neither', 0, 0),
    [''],
    ['Simulated results for the two generals. Brackets show 95% confidence intervals.'],
  ]);
});

test('the summary of a point of a sweep adds the exact rates', () => {
  expect(readLines(swept.points[0])).toEqual([
    'A sample of 100 trials of two-generals: messages 1, loss 0.3, seed 1',
    `  both: ${formatRate(arrivals)}; the exact rate is 70.00%`,
    `  alone: ${formatRate(TRIALS - arrivals)}; the exact rate is 30.00%`,
    `  neither: ${formatRate(0)}; the exact rate is 0.00%`,
  ]);
});

test('the summary of a row of compare has its rates and its cost', () => {
  const [row] = compare(twoGenerals({ messages: 1 }), { loss: [0.3] }, { trials: TRIALS });
  const [headings = [], cells = [], ...notes] = readLines(row).map(readCells);
  expect(Object.fromEntries(headings.map((heading, i) => [heading, cells[i]]))).toEqual({
    Protocol: 'two-generals',
    'Message loss (%)': '30',
    'Success (%)': `${arrivals}`,
    'Unsafe (%)': `${TRIALS - arrivals}`,
    'Undecided (%)': '0',
    'Mean messages': '1',
    'Mean time (ms)': '1',
    'Both (%)': `${arrivals}`,
    'Alone (%)': `${TRIALS - arrivals}`,
    'Neither (%)': '0',
  });
  expect(notes.flat()).toEqual(['', expect.stringContaining('delays of 1 ms. 100 trials per row.')]);
});

test("the summary of solve has each formula, and its value at the system's loss rate", () => {
  expect(readLines(solve(oneMessage))).toEqual([
    'The exact solution of two-generals: messages 1, loss 0.3',
    '  both: $1 - p$, which is 0.700000 at loss 0.3',
    '  alone: $p$, which is 0.300000 at loss 0.3',
    '  neither: $0$, which is 0.000000 at loss 0.3',
    'The unknown p is loss.',
  ]);
});

test('the summary of one formula has its value at an example rate', () => {
  expect(readLines(solve(twoGenerals({ messages: 3, loss: 0.2 })).outcomes.both)).toEqual([
    `A result of solve: $(1 - p)^{3}$, which is ${(0.9 ** 3).toFixed(6)} at loss 0.1, for example`,
    'The unknown p is loss.',
  ]);
});

test('a system without loss is evaluated without loss, also if it lacks that parameter', () => {
  // Without loss, the two live nodes of three hear each other, and both messages of the generals arrive.
  const solved = solve(library.benOr({ nodes: 3, crashed: 1 }));
  const { roles, outcomes } = twoGenerals({ messages: 2 });
  const own = solve(
    system({ nodes: 2, role: (id) => roles[id] as library.AnyRole, outcomes: { both: outcomes.both } }),
  );
  for (const value of [solved, solved.outcomes.terminated, own]) {
    expect(readLines(value)).toContainEqual(expect.stringMatching(/ 1\.000000 at loss 0$/));
    expect(readLines(value).join()).not.toContain('loss 0.1');
  }
});

test('the bounds of a solution are rounded outwards', () => {
  // The limit leaves one finished run, in which the first message is lost and neither general attacks.
  const loss = 2 / 3;
  const bounded = solve(twoGenerals({ messages: 8, loss }), { limits: { states: 4 } });
  expect(readLines(bounded).slice(0, 4)).toEqual([
    `Bounds on the solution of two-generals: messages 8, loss ${loss}`,
    `  both: at least 0 and at most 0.333334 at loss ${loss}`,
    `  alone: at least 0 and at most 0.333334 at loss ${loss}`,
    `  neither: at least 0.666666 and at most 1 at loss ${loss}`,
  ]);
});

test("the summary of a verdict has the size of its search's state space", () => {
  // A state is the set of nodes that have started, so the states are the corners of a cube and the transitions its edges.
  const nodes = 4;
  const agreed = system({ nodes, role: ownBit, inputs: Array(nodes).fill(1) });
  expect(readLines(library.explore(agreed, { properties: [library.consistency] }).properties[0])).toEqual([
    'system',
    '',
    expect.stringMatching(/^Searched with any delays and timer lengths, and no faults/),
    `${2 ** nodes} states, ${nodes * 2 ** (nodes - 1)} transitions, depth ${nodes}`,
    'Every state was visited.',
    '',
    'consistency holds in every state.',
  ]);
});

test('the summary of a row of tolerance has its size, and the verdict that n > 3f predicts', () => {
  const [row] = library.tolerance(library.oralMessages, { nodes: [3], traitors: [1] });
  expect(readLines(row)).toEqual([
    'The tolerance of oral-messages with 3 nodes and 1 traitor: broken.',
    `The attack violates ${row?.property}.`,
    `The search took ${row?.runs} runs (${row?.steps} steps).`,
  ]);
});
