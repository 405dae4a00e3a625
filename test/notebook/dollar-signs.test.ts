/** Jupyter, the slides and reports typeset all text of an HTML output, except in code or under the classes below. */
import { parseHTML } from 'linkedom';
import { expect, test } from 'vitest';
import {
  always,
  eventList,
  explain,
  explore,
  guessed,
  ownBit,
  play,
  run,
  system,
  table,
  twoGenerals,
} from '../../src/index.js';
import { type Displayable, displaySymbol } from '../../src/jupyter/display.js';
import { toDisplayable } from '../../src/notebook/display-feedback.js';

const TEXT = String.raw`$5 to $9, $$a$$, \(b\), \[c\]`;
const names = [TEXT, 'B'];
const lossy = run(twoGenerals({ messages: 2, loss: 0 }), { lose: [2] });
const pair = system({ nodes: 2, role: ownBit, inputs: [0, 1] });
const feedback = { id: 'a', assignment: '1', message: TEXT, hints: [TEXT], points: 0, of: 1 };

test.each<[string, () => unknown]>([
  ['a table', () => table([{ [TEXT]: TEXT }])],
  ['a list of events', () => eventList(lossy, { names })],
  ['a story', () => explain(lossy, { names })],
  ['a guess', () => guessed(TEXT, 'other')],
  ['a search', () => explore(pair, { properties: [always(TEXT, ({ nodes }) => !nodes[0]?.state)] })],
  ['a wrong verdict', () => toDisplayable({ ...feedback, verdict: 'wrong' })],
  ['a right verdict', () => toDisplayable({ ...feedback, verdict: 'right' })],
  ['a game that cannot run its script', () => play(pair, { goal: TEXT })],
])("the user's text in %s is not typeset as mathematics", async (_, create) => {
  const bundle = await (create() as Displayable)[displaySymbol]();
  const { body } = parseHTML(`<html><body>${bundle['text/html']}</body></html>`).document;
  for (const code of body.querySelectorAll('script, style')) code.remove();
  expect(body.textContent).toContain(TEXT);
  for (const verbatim of body.querySelectorAll('pre, code, .tex2jax_ignore.mathjax_ignore'))
    verbatim.remove();
  expect(body.textContent).not.toContain('$');
});
