import { expect, test } from 'vitest';
import { listImageLinks, removeComments } from '../../../src/grading/cells/markdown-prose.js';

test.each([
  ['a <!-- 42 --> b <!--\n\n43\n--> c', 'a  b  c'],
  ['<!-- 42 -->\n**1.2 (2 points).**', '**1.2 (2 points).**'],
  ['a <!-- `42` and ` --> b `c`', 'a  b `c`'],
  ['<!--\n```\n42\n```\n-->a', 'a'],
  ['a\n\n<!-- never closed\n\n42', 'a'],
  ['a ` b\n\n<!-- 42 --> `', 'a ` b\n\n `'],
  ['```\na\n```\n<!-- 42 -->b\n```\nc\n```', '```\na\n```\nb\n```\nc\n```'],
  ['```a``` <!-- 42 -->b', '```a``` b'],
])('the comments of %j are removed', (markdown, expected) => {
  expect(removeComments(markdown)).toBe(expected);
});

test.each([
  '`<!-- a -->`',
  '`` ` <!-- a --> ``',
  '```html\n<!-- a -->\n\n```',
  '~~~\n```\n<!-- a -->\n~~~',
  '````\n```\n<!-- a -->',
  'a <!-- b',
])('%j has no comment', (markdown) => {
  expect(removeComments(markdown)).toBe(markdown);
});

test.each([
  ['![a [b]](a.png) ![](b/c.svg "A title")', ['a.png', 'b/c.svg']],
  ['![a](<my cut.png>) ![a](cut(1).png)', ['my cut.png', 'cut(1).png']],
  [
    `<img alt="a > b" src="a.png"> <IMG data-src=x SRC='b c.png'/> <img src=d.png>`,
    ['a.png', 'b c.png', 'd.png'],
  ],
  ['![a][Cut] ![ring] [text][page]\n\n[cut]: a.png\n[ring]: <b c.png>\n[page]: d.pdf', ['a.png', 'b c.png']],
  ['[![a](a.png)](big.pdf)', ['a.png']],
  ['`![a](a.png)` <!-- ![b](b.png) -->\n```\n<img src="c.png">\n```', []],
])('the images of %j are %j', (markdown, expected) => {
  expect(listImageLinks(markdown)).toEqual(expected);
});
