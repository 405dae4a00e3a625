/** Different values never print alike, and a story hides no change. */
// @module-tag long
import {
  attackIn,
  consistency,
  explain,
  explore,
  inRounds,
  machine,
  roundTable,
  run,
  spaceTime,
  system,
  tolerance,
  validity,
} from 'quorumlab';
import { expect, test } from 'vitest';
import {
  describeNested,
  describeValue,
  formatCompact,
  messageLabel,
} from '../../../src/figures/narration/describe-value.js';
import { createLabeller, formatArrowLabel } from '../../../src/figures/narration/message-labels.js';
import type { Value } from '../../../src/model/values/value.js';

const PRIMITIVES = [
  1,
  '1',
  "'1'",
  ' 1',
  -0.5,
  '-0.5',
  1e21,
  '1e+21',
  true,
  'true',
  null,
  'null',
  'none',
  '',
  ' ',
  'empty',
  '[1]',
  'a',
  'a, b',
];
const VALUES: Value[] = [
  ...PRIMITIVES,
  ...PRIMITIVES.map((one) => [one]),
  ['a', 'b'],
  [],
  {},
  '{}',
  '[]',
  '()',
];
const send = (value: Value) => ({ type: 'V', value });

test.each([
  ['prose', describeValue, VALUES],
  ['a record', (value: Value) => describeNested({ outer: { value } }), VALUES],
  ['a compact label', formatCompact, VALUES],
  ['an arrow', (value: Value) => formatArrowLabel(send(value)), VALUES],
  ['a game', (value: Value) => messageLabel(send(value)), PRIMITIVES],
  ['the option `label`', (value: Value) => createLabeller('value')(send(value)), [1, '1', true, 'true']],
])('different values differ in %s', (_, format, values) => {
  expect(new Set(values.map((value) => format(value))).size).toBe(values.length);
});

test('ordinary words stay unquoted', () => {
  for (const word of ['tea', 'not yes', 'x1', "don't"]) expect(describeValue(word)).toBe(word);
});

test("a node that decides '1' for 1 says so in the counterexample, the explanation and both diagrams", async () => {
  const role = inRounds({
    rounds: 1,
    values: [0, 1],
    send: (_me, _round, node) => node.input,
    receive: (_me, heard, _round, node) => node.decide(String(heard[0])),
  });
  const vote = system({ nodes: 2, role, inputs: [1, 1] });
  const found = explore(vote, { properties: [validity] });
  const shown = await Reflect.get(found, Symbol.for('Jupyter.display'))();
  const whole = run(vote);
  const texts = [
    shown['text/plain'],
    String(explain(whole)),
    await spaceTime(whole).svg(),
    await roundTable(whole).svg(),
  ];
  for (const text of texts) expect(text.replace(/&(apos|#39|#x27);/g, "'")).toMatch(/decides? '1'/);
});

type Voter = { lock: Value; seen: number[]; votes: Record<number, number>; [field: string]: Value };

/** Tells an attack in which a timer lets the nodes accept a second proposal. */
function tellViewChange(change: (me: Voter) => void): string {
  const role = machine<Voter, { type: 'Propose'; value: number }, number>({
    state: () => ({ lock: null, seen: [], votes: {} }),
    start(_me, node) {
      node.setTimer('change', 10);
      if (node.id === 0) node.toEveryone({ type: 'Propose', value: node.input });
    },
    timer: {
      change(me, node) {
        me.lock = null;
        change(me);
        if (node.id === 1) node.broadcast({ type: 'Propose', value: node.input });
      },
    },
    on: {
      Propose(me, { value }, from, node) {
        me.lock ??= value;
        me.seen.push(from);
        me.votes[from] = value;
        node.decide(me.lock);
      },
    },
  });
  const options = { properties: [consistency], values: [0, 1], timing: 'synchronous' as const };
  const { story } = attackIn(
    tolerance(({ nodes }) => system({ nodes, role }), { nodes: 3, traitors: 0 }, options),
  );
  return story
    .split('\n')
    .filter((line) => line.includes("'change'"))
    .join('\n');
}

test('a story tells that a timer clears a lock, a list and a table', () => {
  const told = tellViewChange((me) => Object.assign(me, { seen: [], votes: {} }));
  for (const reset of ['lock to none', 'seen to empty', 'votes to {}']) expect(told).toContain(reset);
});

test('among many changes, a story tells the reset and names the other fields', () => {
  const told = tellViewChange((me) => Object.assign(me, { a: 1, b: 2, c: 3, long: 'x'.repeat(100) }));
  expect(told).toMatch(/sets? lock to none, (and )?updates? a, b, c and long/);
});
