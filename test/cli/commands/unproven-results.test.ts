// @module-tag long
import { expect, test } from 'vitest';
import { quorumlab } from '../run-cli.js';

test('a sweep without a failure outside the proven range prints one notice', async () => {
  const { code, stdout, stderr } = await quorumlab(
    'sweep phase-king --nodes 3,4,5 --strategy random --trials 50'.split(' '),
  );
  expect(code).toBe(0);
  expect(stdout).not.toContain('proven range');
  expect(stderr.match(/nodes 3 and 4, but that is outside its proven range/g)).toHaveLength(1);
});

test.each(['sample --trials 50', 'solve', 'rare --outcome both --population 10'])(
  '%s has the notice in its JSON',
  async (command) => {
    const [name = '', ...options] = command.split(' ');
    const { stdout } = await quorumlab([
      name,
      'phase-king',
      '--nodes',
      '3',
      '--strategy',
      'random',
      '--json',
      ...options,
    ]);
    expect(JSON.parse(stdout).warning).toContain('compare()');
  },
);

test('--depth traitors follows the number of traitors', async () => {
  const { stdout, stderr } = await quorumlab(
    'sample oral-messages --nodes 7 --traitors 2 --depth traitors --trials 50 --json'.split(' '),
  );
  expect(JSON.parse(stdout).parameters.depth).toBe(2);
  expect(stderr).toBe('');
});
