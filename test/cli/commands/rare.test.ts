// @module-tag long
import { expect, it } from 'vitest';
import { rare } from '../../../src/engines/simulate/rare.js';
import { twoGenerals } from '../../../src/experiments/two-generals.js';
import { called } from '../run-cli.js';

const LINE = 'rare two-generals --messages 9 --loss 0.9 --population 100 --seed 3';
const call = (line: string) => called(line.split(' '));

it("quorumlab rare prints the library's estimate beside the exact probability", async () => {
  const plan = twoGenerals({ messages: 9, loss: 0.9 });
  const found = rare(plan, { outcome: 'both', population: 100, seed: 3 });
  const { stdout } = await call(`${LINE} --outcome both --json`);
  const { seconds, ...rest } = JSON.parse(stdout);
  expect(rest).toEqual({
    experiment: 'two-generals',
    parameters: plan.parameters,
    exact: plan.exact.both,
    ...found,
  });
  expect(seconds).toBeGreaterThanOrEqual(0);

  const table = await call(`${LINE} --outcome both`);
  const number = (value: number) => value.toExponential(2);
  const cells = ['both', number(found.rate), `${number(found.low)} to ${number(found.high)}`, '1.00e-9'];
  expect(table.stdout.split('\n').map((line) => line.split(/ {2,}/))).toContainEqual(cells);
});

it('quorumlab rare requires --outcome and lists the choices', async () => {
  const { code, stderr } = await call(LINE);
  expect(code).toBe(2);
  expect(stderr).toBe('quorumlab: `outcome` must be one of both, alone, neither, but is undefined.\n');
});
