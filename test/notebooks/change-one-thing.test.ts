/** A student's small changes to an experiment compile and run in a real kernel. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Client } from '../../kernel/test/support/kernel-client.js';

let kernel: Client;
beforeAll(async () => {
  kernel = await Client.start();
  await kernel.run(`import { compare, paxosRound, run, sweep, system } from 'quorumlab';
    const old = paxosRound({ nodes: 3, loss: 0 });
    const build = ({ fifo }: { fifo: boolean }) => system({ ...old, network: { fifo } });`);
});
afterAll(() => kernel.close());

test.each([
  'compare(build, { fifo: [true, false] }, { trials: 5 })[1].fifo === false',
  'compare(build, { fifo: true }, { trials: 5 })[0].fifo === true',
  'sweep(build, { fifo: [true, false] }, { trials: 5 }).points.length === 2',
  'run(system({ ...old, network: { ...old.network, delay: 2 } })).outcomes.success',
  'run(system({ ...old, outcomes: { three: (end) => end.nodes.length === 3 } })).outcomes.three',
  'run(system({ ...old, outcomes: { ...old.outcomes, up: (end) => !end.nodes[0].crashed } })).outcomes.up',
  '!run(system({ ...old, faults: { crash: [{ node: 0, at: 0 }] } })).outcomes.success',
])('%s', async (code) => {
  const { reply, stdout } = await kernel.run(`console.log(String(${code}))`);
  expect(stdout, JSON.stringify(reply)).toBe('true\n');
});

test('Tab inside a grid offers its standard keys', async () => {
  const before = 'compare(paxosRound, { ';
  const { reply } = await kernel.ask('complete_request', { code: `${before} })`, cursor_pos: before.length });
  expect(reply.matches).toEqual(
    expect.arrayContaining(['nodes', 'loss', 'delay', 'crashed', 'down', 'traitors', 'strategy', 'depth']),
  );
  expect(reply.matches).not.toContain('__dirname');
});
