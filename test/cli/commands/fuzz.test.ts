// @module-tag long
import { expect, it } from 'vitest';
import { replay } from '../../../src/index.js';
import alternatingBit from '../../engines/models/alternating-bit.js';
import { called, quorumlab } from '../run-cli.js';

const FUZZ = ['fuzz', './test/engines/models/alternating-bit.ts'];

it('fuzz prints a livelock counterexample, marks where its faults end, and lists the handlers that never ran', async () => {
  const { code, stdout } = await quorumlab([...FUZZ, '--bug', 'no-second-ack', '--lose', '1', '--fail-fast']);
  expect(code).toBe(0);
  expect(stdout).toContain('Faults in each run: delays; up to 1 loss.');
  expect(stdout).toMatch(
    /the network loses Ack.*\n {2}from here on, there are no faults.*repeating forever:/s,
  );
  expect(stdout).toContain('in order is open');
  expect(stdout).toContain('Handlers that never ran: recover');
});

it('fuzz --json prints a counterexample whose moves can be replayed', async () => {
  const faults = '--lose any --duplicate any --crash any --recover any'.split(' ');
  const { stdout } = await called([
    ...FUZZ,
    '--bug',
    'bit-not-kept',
    ...faults,
    '--property',
    'in order',
    '--json',
  ]);
  const { end } = replay(alternatingBit({ bug: 'bit-not-kept' }), JSON.parse(stdout).properties[0].moves);
  expect(end.nodes[1]?.state).toMatchObject({ received: [0, 0] });
});
