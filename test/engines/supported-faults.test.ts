/** Checks each entry of the table of supported faults against what the engine does, and against the manual. */
// @module-tag long
import { describe, expect, test } from 'vitest';
import {
  type Engine,
  type FaultOption,
  SUPPORTED_FAULTS,
} from '../../src/engines/faults/supported-faults.js';
import {
  ArgumentError,
  always,
  constant,
  defeat,
  type End,
  everyRun,
  explore,
  type FaultOptions,
  fuzz,
  machine,
  type NetworkOptions,
  rare,
  sample,
  solve,
  system,
  uniform,
} from '../../src/index.js';
import { readPage } from '../examples/markdown-pages.js';

type Letter = { type: 'Letter'; text: string };

const createSender = (word: string) =>
  machine<object, Letter>({
    state: () => ({}),
    start(_, node) {
      for (const text of word) node.send(1, { type: 'Letter', text });
    },
  });

/** Decides the letters that have arrived after 5 ms. */
const receiver = machine<{ word: string }, Letter>({
  state: () => ({ word: '' }),
  start: (_, node) => node.setTimer('deadline', 5),
  on: {
    Letter(me, { text }) {
      me.word += text;
    },
  },
  timer: { deadline: (me, node) => node.decide(me.word) },
});

const readWord = ({ nodes }: End) => nodes[1]?.decided as string | undefined;

interface Settings {
  network?: NetworkOptions;
  faults?: FaultOptions;
}

const createPair = (settings: Settings) =>
  system({
    nodes: 2,
    role: (id) => (id === 0 ? createSender('ab') : receiver),
    outcomes: { garbled: (end) => readWord(end) !== 'ab' },
    ...settings,
  });

/** A setting, and the probability that the receiver does not decide 'ab'. */
type Case = [Settings, number];

const CASES: Record<FaultOption, { certain: Case; random?: Case }> = {
  loss: {
    certain: [{ network: { loss: 1 } }, 1],
    random: [{ network: { loss: 0.25 } }, 1 - 0.75 ** 2],
  },
  delay: {
    certain: [{ network: { delay: constant(9) } }, 1],
    // Both letters are in time, and in order.
    random: [{ network: { delay: uniform(0, 10) } }, 1 - 0.5 ** 2 * 0.5],
  },
  lifetime: { certain: [{ network: { lifetime: 0.5 } }, 1] },
  // A constant delay keeps the order anyway. Random delays have a test of their own.
  fifo: { certain: [{ network: { fifo: true } }, 0] },
  duplication: {
    certain: [{ network: { duplication: 1 } }, 1],
    random: [{ network: { duplication: 0.25 } }, 1 - 0.75 ** 2],
  },
  partitions: { certain: [{ network: { partitions: [{ from: 0, until: 9, groups: [[0], [1]] }] } }, 1] },
  crash: {
    certain: [{ faults: { crash: [{ node: 1, at: 3 }] } }, 1],
    random: [{ faults: { crash: [{ node: 1, at: 3, chance: 0.25 }] } }, 0.25],
  },
  byzantine: { certain: [{ faults: { byzantine: { 0: createSender('x') } } }, 1] },
};

const ENGINES = Object.keys(SUPPORTED_FAULTS) as Engine[];
const OPTIONS = Object.keys(SUPPORTED_FAULTS.sample) as FaultOption[];

/** How each engine with a clock finds the probability of a garbled word. */
const FIND_PROBABILITY: Record<Exclude<Engine, 'explore' | 'fuzz'>, (settings: Settings) => number> = {
  sample: (settings) => sample(createPair(settings), { trials: 3_000 }).garbled.rate,
  rare: (settings) => rare(createPair(settings), { population: 300, repetitions: 10 }).rate,
  solve: (settings) => solve(createPair(settings), { unknowns: [] }).outcomes.garbled.at({}).value,
  everyRun(settings) {
    const { outcomes, runs } = everyRun(createPair(settings));
    return outcomes.garbled.count / runs;
  },
  // The word is garbled for certain if the search needs no loss of its own.
  defeat: (settings) => (defeat(createPair(settings), 'garbled').tried === 1 ? 1 : 0),
};

describe.each(Object.entries(FIND_PROBABILITY))('%s', (engine, findProbability) => {
  test('finds no garbled word without faults', () => {
    expect(findProbability({})).toBe(0);
  });

  test.each(OPTIONS)('treats %s as the table says', (option) => {
    const support = SUPPORTED_FAULTS[engine as Engine][option];
    for (const [kind, [settings, probability]] of Object.entries(CASES[option])) {
      // Apart from duplicates in `defeat`, an engine refuses only what is random.
      const isRefused =
        typeof support === 'object' &&
        (kind === 'random' || (engine === 'defeat' && option === 'duplication'));
      if (isRefused) expect(() => findProbability(settings)).toThrow(ArgumentError);
      else
        expect(findProbability(settings)).toBeCloseTo(support === 'ignored by design' ? 0 : probability, 1);
    }
  });
});

test.each(['sample', 'rare'] as const)(
  '%s keeps messages with random delays in order only with fifo',
  (engine) => {
    const delay = uniform(0, 4);
    expect(FIND_PROBABILITY[engine]({ network: { delay } })).toBeCloseTo(0.5, 1);
    expect(FIND_PROBABILITY[engine]({ network: { delay, fifo: true } })).toBe(0);
  },
);

const WORDS = ['', 'a', 'aa', 'aabb', 'ab', 'b', 'ba', 'x'];
const properties = WORDS.map((word) => always(`not '${word}'`, (end) => readWord(end) !== word));
const limits = { steps: 4_000 };

const SEARCH_WITHOUT_BUDGET = {
  explore: (settings: Settings): unknown => explore(createPair(settings), { properties }),
  fuzz: (settings: Settings): unknown => fuzz(createPair(settings), { properties }),
};

/** Whether the option is a fault that a search's budget replaces. A delay is no fault. */
const needsBudget = (engine: Engine, option: FaultOption): boolean =>
  engine in SEARCH_WITHOUT_BUDGET &&
  option !== 'delay' &&
  SUPPORTED_FAULTS[engine][option] === 'ignored by design';

describe.each(['explore', 'fuzz'] as const)('%s without a budget', (engine) => {
  test.each(OPTIONS.filter((option) => needsBudget(engine, option)))('refuses a system with %s', (option) => {
    for (const [settings] of Object.values(CASES[option]))
      expect(() => SEARCH_WITHOUT_BUDGET[engine](settings)).toThrow('option `faults`');
  });
});

describe.each([
  {
    name: 'explore',
    engine: 'explore',
    search: (settings: Settings) => explore(createPair(settings), { properties, faults: {} }),
    usual: ['', 'a', 'ab', 'b', 'ba'],
    applied: { fifo: ['', 'a', 'ab'], byzantine: ['', 'x'] },
  },
  {
    name: 'asynchronous fuzz',
    engine: 'fuzz',
    search: (settings: Settings) => fuzz(createPair(settings), { properties, faults: {}, limits }),
    usual: ['', 'a', 'ab', 'b', 'ba'],
    // The delay holds only after the network has healed.
    applied: { delay: ['', 'a', 'ab', 'b', 'ba'], fifo: ['', 'a', 'ab'], byzantine: ['', 'x'] },
  },
  {
    name: 'synchronous fuzz',
    engine: 'fuzz',
    search: (settings: Settings) =>
      fuzz(createPair(settings), { properties, faults: {}, timing: 'synchronous', limits }),
    usual: ['ab', 'ba'],
    applied: { delay: ['', 'a', 'ab', 'b', 'ba'], fifo: ['ab'], byzantine: ['x'] },
  },
] as const)('$name', ({ engine, search, usual, applied }) => {
  const listDecidedWords = (settings: Settings) =>
    search(settings).properties.flatMap(({ verdict }, i) => (verdict === 'violated' ? [WORDS[i]] : []));

  test.each(OPTIONS)('treats %s as the table says', (option) => {
    const isIgnored = SUPPORTED_FAULTS[engine][option] === 'ignored by design';
    for (const [settings] of Object.values(CASES[option]))
      expect(listDecidedWords(settings)).toEqual(isIgnored ? usual : applied[option as keyof typeof applied]);
  });
});

test('the manual prints the table', () => {
  const formatEntry = (engine: Engine, option: FaultOption) => {
    const support = SUPPORTED_FAULTS[engine][option];
    if (typeof support === 'object') return `refused ${support.refuses.description}`;
    if (needsBudget(engine, option)) return 'needs `faults`';
    return support === 'applies' ? 'applied' : 'ignored';
  };
  const rows = [
    ['option', ...ENGINES.map((engine) => `\`${engine}\``)],
    ['---', ...ENGINES.map(() => '---')],
    ...OPTIONS.map((option) => [`\`${option}\``, ...ENGINES.map((engine) => formatEntry(engine, option))]),
  ];
  const table = rows.map((row) => `| ${row.join(' | ')} |`).join('\n');
  expect(readPage('docs/faults.md').replaceAll('\r\n', '\n')).toContain(table);
});
