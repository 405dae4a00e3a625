import { expect, test } from 'vitest';
import { quorumlab } from '../run-cli.js';

test('solve refuses Paxos with 200 nodes, naming the limit and the alternatives', async () => {
  const { code, stdout, stderr } = await quorumlab(['solve', 'paxos-round', '--nodes', '200']);
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  expect(stderr).toMatch(/work limit of 150,000,000 units.*quorumlab sample.*--max-work \d+/);
}, 180_000);

test('--max-work sets the limit', async () => {
  expect((await quorumlab(['solve', 'paxos-round', '--max-work', '100'])).stderr).toContain(
    'limit of 100 units',
  );
  expect((await quorumlab(['solve', 'paxos-round', '--max-work', '1e9'])).code).toBe(0);
});
