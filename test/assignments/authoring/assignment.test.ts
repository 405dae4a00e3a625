// @module-tag long
import { expect, test } from 'vitest';
import { Catalog } from '../../../src/assignments/catalog.js';
import {
  always,
  assignment,
  broadcast,
  check,
  consistency,
  decides,
  fuzz,
  ownBit,
  role,
  setTimer,
  system,
  termination,
  todo,
  validity,
  verify,
  writtenAnswer,
} from '../../../src/index.js';

type Count = (nodes: number) => number;

const links = assignment<Count>({
  name: 'links',
  id: 'T.1',
  points: 4,
  checks: {
    square: (count) => count(4) === 6 || 'Four nodes have six links.',
    triangle: { points: 1, run: (count) => count(3) === 3 },
  },
  hidden: { large: (count) => count(100) === 4950 },
  mistakes: [{ when: (count) => count(4) === 12, message: 'Counted twice.' }],
  hints: ['Count the ends.'],
});

test.each<[string, Count, object]>([
  [
    'a correct answer',
    (n) => (n * (n - 1)) / 2,
    { verdict: 'right', points: 4, message: 'All 3 checks passed.' },
  ],
  ['a stub', todo, { verdict: 'not started', points: 0, hints: ['Count the ends.'] }],
  ['a partly correct answer', (n) => n, { verdict: 'wrong', points: 1 }],
  [
    'a known mistake',
    (n) => n * (n - 1),
    { message: 'Counted twice. Four nodes have six links.', points: 0 },
  ],
  [
    'an answer that passes only the visible checks',
    (n) => 3 * (n - 2),
    { verdict: 'wrong', points: 1, hidden: true },
  ],
  ['an answer that is not a function', 6 as never, { verdict: 'wrong shape', points: 0 }],
])('a custom assignment gives the expected score and feedback for %s', (_, answer, expected) => {
  expect(check.links?.(answer)).toMatchObject({ assignment: 'T.1', of: 4, ...expected });
});

test.each([() => {}, async () => true, () => 1, () => ({ verdict: 'fine', message: '' })])(
  'a check function that returns no valid verdict throws instead of passing: %s',
  (broken) => {
    expect(() => assignment({ name: 'broken', points: 1, checks: broken as never })(0)).toThrow(
      /must return true/,
    );
  },
);

test('calling a check that is not defined tells the student to run the first cell', () => {
  expect(() => check.neverDefined?.(1)).toThrow(/Run the notebook's first code cell/);
});

test("a Catalog applies the course's point values, and looks up maximum points without running a check", () => {
  let calls = 0;
  const heavy = assignment({ name: 'heavy', points: 1, checks: () => ++calls > 0 });
  const catalog = new Catalog([links, heavy], { 'T.1': 10, '1.1': 5 });
  expect(catalog.find('heavy')).toEqual({ id: 'heavy', assignment: 'heavy', of: 1 });
  expect(calls).toBe(0);
  expect(catalog.run('links', [(n: number) => n])).toMatchObject({ points: 2.5, of: 10 });
  expect(catalog.run('allRecorded', [(n: number, p: number) => (1 - p) ** (n * (n - 1))])).toMatchObject({
    points: 5,
    of: 5,
  });
});

test.each<[unknown[], object, RegExp]>([
  [[assignment({ name: 'plan', points: 1, checks: () => true })], {}, /taken by a built-in/],
  [[writtenAnswer({ id: '4.1', points: 1, rubric: 'Any.' })], {}, /Two assignments have the id '4.1'/],
  [[], { '4.9': 1 }, /names '4.9'/],
  [[], { '4.1': '5' }, /points of '4.1'/],
])(
  'a Catalog refuses a duplicate name or id, or an invalid points table (case %#)',
  (exported, points, message) => {
    expect(() => new Catalog(exported, points as never)).toThrow(message);
  },
);

const three = system({ nodes: 3, role: ownBit, inputs: [0, 1, 1] });

test('feedback names the violated property, and play() replays its counterexample', () => {
  assignment({
    name: 'agree',
    points: 1,
    checks: () => verify(three, { properties: [validity, consistency] }),
  });
  const feedback = check.agree?.(null);
  expect(feedback).toMatchObject({ verdict: 'wrong', property: 'consistency' });
  const decided = feedback?.play().run.end.nodes.flatMap(({ decisions }) => decisions);
  expect(new Set(decided)).toEqual(new Set([0, 1]));
  // A failure of the student's own protocol is no win.
  expect(feedback?.play().html).toContain('"isReview":true');
});

test('verify() reports the size of its search, and by default does not pass an incomplete search', () => {
  // Each of three nodes has started or not.
  expect(verify([three, three], { properties: [validity] }).message).toContain(
    'exhaustive search of 16 states',
  );
  expect(verify(three, { properties: [decides(2)] })).toMatchObject({
    verdict: 'wrong',
    property: 'decides 2',
  });
  const idle = system({ nodes: 1, role: role({ start: () => ({}) }) });
  expect(verify(idle, { properties: [termination] })).toMatchObject({
    verdict: 'wrong',
    property: 'termination',
  });

  const counter = role<{ n: number }, never>({
    start: () => [{ n: 0 }, setTimer('tick', 1)],
    timer: { tick: ({ n }) => [{ n: n + 1 }, setTimer('tick', 1)] },
  });
  const endless = system({ nodes: 1, role: counter });
  const options = { properties: [always('anything', () => true)], limits: { states: 100 } };
  expect(verify(endless, options)).toMatchObject({
    verdict: 'not checked',
    message: expect.stringContaining('cannot confirm'),
  });
  expect(verify(endless, { ...options, allowIncomplete: true })).toMatchObject({
    verdict: 'right',
    message: expect.stringContaining('not exhaustive'),
  });
});

test('verify() reports passes and counterexamples with the fuzz engine too', () => {
  const options = { engine: fuzz, faults: {}, limits: { steps: 500 } };
  expect(verify(three, { ...options, properties: [validity] }).message).toMatch(
    /random runs, which is not exhaustive/,
  );
  assignment({
    name: 'fuzzed',
    points: 1,
    checks: () => verify(three, { ...options, properties: [consistency] }),
  });
  expect(check.fuzzed?.(null).play().moves).toHaveLength(2);
});

test.each([
  [1, 'wrong', "violates 'termination'"],
  [2, 'not checked', "cannot confirm 'termination'"],
])(
  'verify() does not pass termination for a protocol that endlessly answers each message with %i more',
  (copies, verdict, message) => {
    const pings = Array.from({ length: copies }, () => broadcast({ type: 'Ping' as const }));
    const flood = role<object, { type: 'Ping' }>({
      start: () => [{}, ...pings],
      on: { Ping: (me) => [me, ...pings] },
    });
    const options = { engine: fuzz, faults: {}, limits: { steps: 50 }, bound: { steps: 100, rounds: 50 } };
    const finding = verify(system({ nodes: 2, role: flood }), { ...options, properties: [termination] });
    expect(finding.run?.messages.length).toBeGreaterThan(0);
    expect(finding).toMatchObject({ verdict, message: expect.stringContaining(message) });
  },
);

test('a todo() stub that is first called during verify() is reported as not started', () => {
  const stub = role({ start: () => [{}, setTimer('tick', 1)], timer: { tick: () => todo() } });
  const later = system({ nodes: 1, role: stub });
  const properties = [validity];
  for (const checks of [
    () => verify(later, { properties }),
    () => verify(later, { properties, engine: fuzz, faults: {} }),
  ])
    expect(assignment({ name: 'stub', points: 1, checks })(null).verdict).toBe('not started');
});

test('feedback reveals nothing about a hidden check that has passed', () => {
  const positive = assignment<number>({
    name: 'positive',
    points: 3,
    checks: { sign: (n) => n > 0 && { verdict: 'right', message: 'It is positive.' } },
    hidden: {
      'secret name': {
        points: 1,
        run: () => ({ verdict: 'right', message: 'A secret.', names: ['secret'] }),
      },
    },
  });
  expect(positive(1)).toMatchObject({ verdict: 'right', points: 3, details: ["'sign': It is positive."] });
  expect(positive(-1)).toMatchObject({ points: 1, message: expect.stringContaining('for a hidden check') });
  expect(JSON.stringify([positive(1), positive(-1)])).not.toContain('secret');
});

test('points stay open if a check that earns partial credit cannot finish, even after a failure', () => {
  const parts = assignment<string>({
    name: 'parts',
    points: 6,
    checks: {
      first: { points: 1, run: () => true },
      second: { points: 2, run: () => 'It is too small.' },
      third: {
        points: 3,
        run: (size) => size === 'huge' && { verdict: 'not checked', message: 'Too large.' },
      },
    },
  });
  expect(parts('tiny')).toMatchObject({ verdict: 'wrong', points: 1 });
  expect(parts('huge')).toMatchObject({
    verdict: 'not checked',
    points: 1,
    message: expect.stringMatching(/too small.*'first'.*'third' could not be determined/),
  });
});

test.each([
  [0, true, 'not checked', 'Too large.'],
  [0, 'It disagrees.', 'wrong', 'It disagrees.'],
  [2, 'It disagrees.', 'not checked', "It disagrees. The credit for 'search' could not be determined."],
  [0, { verdict: 'wrong', message: 'Half of it.', share: 0.5 }, 'not checked', 'Too large.'],
] as const)(
  'after an unfinished check for %i points, a check that returns %j gives "%s"',
  (points, result, verdict, message) => {
    const run = () => ({ verdict: 'not checked', message: 'Too large.' }) as const;
    const continued = assignment<null>({
      name: 'continued',
      points: 4,
      checks: { search: points > 0 ? { points, run } : run, sample: () => result },
    });
    expect(continued(null)).toMatchObject({ verdict, message, points: 0 });
  },
);
