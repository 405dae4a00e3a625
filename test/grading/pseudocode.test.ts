import { expect, test } from 'vitest';
import { BUILT_IN_FAMILIES } from '../../src/assignments/problems/families/index.js';
import { createPicker } from '../../src/assignments/shared/per-student-questions.js';
import { compareSources } from '../../src/grading/individual/exam/exam-pages.js';
import { writePseudocode } from '../../src/grading/individual/exam/pseudocode.js';

const translate = (source: string): string =>
  writePseudocode(source)
    .map(({ depth, text }) => '  '.repeat(depth) + text)
    .join('\n');

test.each([
  ['(a || b) && c', '(a or b) and c'],
  ['a || b && c', 'a or (b and c)'],
  ['!a === b', '(not a) = b'],
  ['!(a === b)', 'not (a = b)'],
  ['a < b === c', '(a < b) = c'],
  ['a - (b - c) - d', 'a − (b − c) − d'],
  ['(a + b) / (2 * c)', '(a + b) / (2 × c)'],
  ['a < (b?.round ?? 0)', 'a < (b?.round or else 0)'],
  ['(a ? 1 : 0) + b', '(if a then 1 else 0) + b'],
  ['a.some((b) => b.ok) && c', '(for some b in a: b.ok) and c'],
  ['a.some((b) => b.ok && c)', 'for some b in a: (b.ok and c)'],
  ['a.filter((b) => b > 1).length', 'length([b for each b in a if b > 1])'],
  ['[...a, b].sort()', 'sorted(a ++ [b])'],
  ["'a === null; // from'", "'a === null; // from'"],
  ['{ from, to: a.from }', '{from: peer, to: a.from}'],
  ['from + peer', 'from + peer'],
])('pseudocode keeps the meaning of %s', (source, expected) => {
  expect(translate(`x = ${source};`)).toBe(`x := ${expected}`);
});

test.each([
  'a == b',
  'a.sort()',
  'a?.b.c',
  'a.includes(b, 1)',
  'a.some((b, i) => i)',
  'new Set(a)',
  'i++',
  'y = 1',
  'none',
  'a /* bits */ & b',
])('pseudocode quotes %s, for which it has no notation', (source) => {
  expect(translate(`x = ${source};`)).toBe(`x := «${source}»`);
});

test('pseudocode keeps comments and nesting, and tells a field of the node from that of a message', () => {
  const source = `import { machine } from 'quorumlab';
type State = { round: number };
function tell(me: State, node: Node) {
  node.toEveryone({ type: 'Vote', round: me.round });
}
const voter = machine<State, Message>({
  state: () => ({ round: 0 }),
  on: {
    // The only handler.
    Vote(me, { round }, from, node) {
      if (round > me.round) {
        if (from === 0) me.round = round; // Catch up.
      } else tell(me, node);
      do {
        me.round++;
      } while (me.round < 2);
    },
  },
});`;
  expect(translate(source)).toBe(`function tell()
  send Vote(round: me.round) to all nodes, including this one
role voter
  initially round: 0
  // The only handler.
  on Vote(round) from peer
    if round > me.round then
      // Catch up.
      if peer = 0 then me.round := round
    else tell()
    «do {
      me.round++;
    } while (me.round < 2);»`);
});

test.each(['reset(me.inner);', 'try { reset(me); } finally {}', 'me.parts.forEach(reset);'])(
  'a function keeps its parameter `me` if it is called as in %s',
  (call) => {
    const source = `function reset(me) { me.round = 0; }\nconst a = machine({ start(me) { ${call} } });`;
    expect(translate(source)).toContain('function reset(me)');
  },
);

test("a repair has the sheet's line numbers, even if it changes only the nesting", () => {
  const changes = compareSources('type A = 1;\n\nif (a) { b(); }\nc();\nd();', 'if (a) { b(); c(); }\nd();');
  expect(changes.map(({ number, change, depth }) => [number, change, depth])).toEqual([
    [1, '', 0],
    [2, '', 1],
    [3, '−', 0],
    [null, '+', 1],
    [4, '', 0],
  ]);
});

test.each(BUILT_IN_FAMILIES)(
  'every edit of the family $name shows in the pseudocode',
  ({ name, variant, ideas }) => {
    const pick = createPicker(name);
    const sources = Array.from({ length: 500 }, () => variant(pick).source);
    for (const [correct, replacement] of ideas.flatMap(({ edits }) => edits)) {
      const source =
        sources.find((one) => one.split(correct).length === 2) ?? expect.fail(`No variant has ${correct}`);
      const faulty = translate(source.split(correct).join(replacement));
      expect(faulty, correct).not.toBe(translate(source));
      // Quoted JavaScript would draw attention to the fault.
      expect(faulty).not.toContain('«');
    }
  },
);
