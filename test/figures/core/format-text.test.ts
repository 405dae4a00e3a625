import { expect, test } from 'vitest';
import {
  escapeMarkup,
  formatAxisName,
  formatLineLabel,
  formatNumeral,
  formatQuantity,
  formatSetting,
  formatShare,
  slugify,
} from '../../../src/figures/core/format-text.js';
import { formatList } from '../../../src/util/text/format-text.js';

test.each([
  [0, '0%'],
  [0.00001, '< 0.01%'],
  [0.0004, '0.04%'],
  [0.004, '0.4%'],
  [0.08, '8%'],
  [0.995, '99.5%'],
  [0.999999, '> 99.99%'],
  [1, '100%'],
])('formats the fraction %s as %s', (share, words) => {
  expect(formatShare(share)).toBe(words);
});

test.each([
  ['nodes', 5, '5 nodes'],
  ['messages', 1, '1 message'],
  ['tries', 1, '1 try'],
  ['loss', 0.2, 'loss 20%'],
  ['round', 2, 'round = 2'],
  ['class', 2, 'class = 2'],
  ['q1', 3, 'q1 = 3'],
  ['wait_ms', 3, 'wait = 3 ms'],
  ['fifo', 'false', 'fifo: no'],
  ['mode', 'eager', 'eager'],
])('formats the parameter %s with value %s as %s', (name, value, words) => {
  expect(formatSetting(name, value)).toBe(words);
});

test('a line label omits the parameter name for a string value, but not for a number', () => {
  expect(formatLineLabel({ candidate: 'wait for all', nodes: 3 })).toBe('wait for all, 3 nodes');
  expect(formatLineLabel({ loss: 0.1 })).toBe('loss 10%');
});

test('expands parameter names into readable axis names', () => {
  expect([formatAxisName('loss'), formatAxisName('mostEvents'), formatAxisName('nodes')]).toEqual([
    'message loss',
    'most events',
    'nodes',
  ]);
});

test('formats numbers, quantities and lists as English prose', () => {
  expect([formatNumeral(1_000_000), formatNumeral(1 / 3), formatNumeral(-12)]).toEqual([
    '1,000,000',
    '0.3333',
    '-12',
  ]);
  expect([formatQuantity(1, 'trial'), formatQuantity(2_000, 'trial')]).toEqual(['1 trial', '2,000 trials']);
  expect([formatList([]), formatList(['a']), formatList(['a', 'b']), formatList(['a', 'b', 'c'])]).toEqual([
    '',
    'a',
    'a and b',
    'a, b and c',
  ]);
});

test('escapes HTML, and converts titles to file names', () => {
  expect(escapeMarkup('<b a="1">&')).toBe('&lt;b a=&#34;1&#34;&gt;&amp;');
  expect([slugify('Two generals (m = 3)'), slugify('Fünf'), slugify('…')]).toEqual([
    'two-generals-m-3',
    'funf',
    'figure',
  ]);
});
