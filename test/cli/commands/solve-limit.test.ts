// @module-tag long
import { expect, test } from 'vitest';
import { called } from '../run-cli.js';

test('solve refuses Paxos with 200 nodes, naming the limit and the alternatives', {
  tags: ['release'],
}, async () => {
  const { code, stdout, stderr } = await called(['solve', 'paxos-round', '--nodes', '200']);
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  expect(stderr).toMatch(/work limit of 150,000,000 units.*quorumlab sample.*--max-work \d+/);
});

test("--max-work sets the solver's work limit", async () => {
  expect((await called(['solve', 'paxos-round', '--max-work', '100'])).stderr).toContain(
    'limit of 100 units',
  );
  expect((await called(['solve', 'paxos-round', '--max-work', '1e9'])).code).toBe(0);
});
