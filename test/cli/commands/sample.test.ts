// @module-tag long
import { describe, expect, it } from 'vitest';
import { sample } from '../../../src/engines/simulate/sample.js';
import { paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { referencePaxos } from '../../../src/experiments/paxos/reference-paxos.js';
import { twoGenerals } from '../../../src/experiments/two-generals.js';
import { folderWith } from '../../support/temp-folder.js';
import { called } from '../run-cli.js';

const PAXOS = ['sample', 'paxos-round', '--nodes', '5', '--loss', '0.2', '--trials', '20000', '--seed', '7'];

interface Printed {
  readonly parameters: object;
  readonly seed: unknown;
  readonly trials: number;
  readonly outcomes: { readonly [name: string]: { readonly count: number } };
  readonly seconds: number;
  readonly messages: number;
}

async function printed(...args: string[]): Promise<Printed> {
  const { code, stdout, stderr } = await called([...args, '--json']);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  return JSON.parse(stdout) as Printed;
}

describe('quorumlab sample --json', () => {
  it("prints the library's result as one object", async () => {
    const { seconds, ...rest } = await printed(...PAXOS);
    const system = paxosRound({ nodes: 5, loss: 0.2 });
    const { success, traffic } = sample(system, { trials: 20_000, seed: 7 });
    const { count, rate, low, high } = success;
    expect(rest).toEqual({
      experiment: 'paxos-round',
      parameters: { nodes: 5, loss: 0.2 },
      seed: 7,
      trials: 20_000,
      outcomes: { success: { count, rate, low, high, exact: system.exact.success } },
      messages: traffic.delivered,
    });
    expect(seconds).toBeGreaterThanOrEqual(0);
  });

  it('includes every outcome, and the default values of omitted parameters', async () => {
    const { parameters, outcomes, seed } = await printed(
      'sample',
      'two-generals',
      '--loss',
      '.5',
      '--trials',
      '1e3',
    );
    const system = twoGenerals({ loss: 0.5 });
    expect(parameters).toEqual(system.parameters);
    expect(seed).toBe(1);
    const found = sample(system, { trials: 1000, seed: 1 });
    expect(Object.keys(outcomes)).toEqual(['both', 'alone', 'neither']);
    for (const name of ['both', 'alone', 'neither'] as const)
      expect(outcomes[name]?.count).toBe(found[name].count);
  });

  it('accepts a string for a parameter with named choices', async () => {
    const args = 'sample reference-paxos --mutant half-quorum --acceptors 4 --loss 0.2 --trials 2000'.split(
      ' ',
    );
    const { parameters, outcomes } = await printed(...args);
    const system = referencePaxos({ acceptors: 4, mutant: 'half-quorum', loss: 0.2 });
    expect(parameters).toEqual({ leaders: 2, acceptors: 4, mutant: 'half-quorum', loss: 0.2 });
    const { success, consistency } = sample(system, { trials: 2000 });
    expect(outcomes).toMatchObject({
      success: { count: success.count },
      consistency: { count: consistency.count },
    });
  });

  it('reports the mean number of markers for the snapshot experiment', async () => {
    const found = await printed(
      ...'sample snapshot --topology line --nodes 4 --loss 0 --trials 100'.split(' '),
    );
    expect(found).toMatchObject({
      parameters: { nodes: 4, topology: 'line', initiators: 1, loss: 0 },
      outcomes: { finished: { rate: 1, exact: 1 }, consistent: { rate: 1 }, conserved: { rate: 1 } },
      markers: 6,
    });
  });

  it('prints the same result for any number of workers, and a different one for another seed', async () => {
    const results = await Promise.all(
      ['1', '2', '3'].map(async (workers) => {
        const { seconds, ...rest } = await printed(...PAXOS, '--workers', workers);
        return rest;
      }),
    );
    expect(results[1]).toEqual(results[0]);
    expect(results[2]).toEqual(results[0]);
    const other = await printed(...PAXOS, '--seed', '8');
    expect(other.messages).not.toBe(results[0]?.messages);
  });

  it('accepts a string seed, and flags before the experiment name', async () => {
    const { seed, outcomes } = await printed(
      ...'sample --trials 500 --seed slide paxos-round --loss 0.2'.split(' '),
    );
    expect(seed).toBe('slide');
    expect(outcomes.success?.count).toBe(
      sample(paxosRound({ loss: 0.2 }), { trials: 500, seed: 'slide' }).success.count,
    );
  });
});

describe('quorumlab sample', () => {
  it('prints a table whose columns line up', async () => {
    const { code, stdout } = await called('sample two-generals --loss 0.2 --trials 2000 --seed 3'.split(' '));
    expect(code).toBe(0);
    const lines = stdout.split('\n');
    expect(lines[0]).toBe('two-generals: messages 3, loss 0.2; 2,000 trials, seed 3');
    const table = lines.slice(2, 6);
    expect(table.map((line) => line.split(' ')[0])).toEqual(['outcome', 'both', 'alone', 'neither']);
    expect(new Set(table.map((line) => line.length)).size).toBe(1);
    expect(table[0]).toMatch(/count +rate +95 % interval +exact$/);
    expect(stdout).toMatch(/[\d,]+ messages delivered in [\d.]+ s\n$/);
    const other = await called(['sample', 'snapshot', '--loss', '0', '--trials', '100']);
    expect(other.stdout).toMatch(/ s\n6\.000 markers per trial, on average\n$/);
  });
});

describe('sampling a non-terminating protocol', () => {
  const BEATING = `import { role, setTimer, system } from 'quorumlab';
const heart = role({
  start: () => [{ beats: 0 }, setTimer('beat', 10)],
  timer: { beat: ({ beats }) => [{ beats: beats + 1 }, setTimer('beat', 10)] },
});
export default system({ nodes: 1, role: heart, outcomes: { thrice: ({ nodes }) => nodes[0].state.beats === 3 } });
`;
  const ask = (line: string) => called(line.split(' '), folderWith({ 'heart.ts': BEATING }));

  it('evaluates the outcomes at the --until time', async () => {
    const { stdout } = await ask('sample ./heart.ts --trials 1000 --until 35');
    expect(stdout).toMatch(/1,000 trials, seed 1, evaluated at 35 ms\n\noutcome .*\nthrice +1,000 +1\.0000/);
    const { until, outcomes, ...rest } = await printedBy(
      ask('sample ./heart.ts --trials 9 --until 45 --json'),
    );
    expect([until, outcomes.thrice.count]).toEqual([45, 0]);
    expect(rest).not.toHaveProperty('warning');
  });

  it('cuts trials off at the event limit if --until is absent, and prints a warning above the results', async () => {
    const line = 'sample ./heart.ts --trials 1000 --max-events 50';
    const { stdout } = await ask(line);
    const warning =
      'All 1,000 trials were cut off after 50 events and evaluated in the state they had reached.';
    expect(stdout.split('\n')[1]).toBe(
      `${warning} Use --until 1000 to evaluate every trial at 1,000 ms instead.`,
    );
    expect(await printedBy(ask(`${line} --json`))).toMatchObject({
      unfinished: 1000,
      warning: expect.stringContaining(warning),
    });
  });

  it('reports truncated trials of a sweep on stderr and in a column', async () => {
    const cut = await ask('sweep ./heart.ts --trials 10 --max-events 50');
    expect(cut.stderr).toMatch(/^At 1 of 1 points, some trials were cut off .* --until 1000\.\n$/);
    expect(cut.stdout).toMatch(/,exact,unfinished\n.*,10\n$/s);
    const judged = await ask('sweep ./heart.ts --trials 10 --until 35 --format json');
    expect(judged.stderr).toBe('');
    const { until, rows, command } = JSON.parse(judged.stdout);
    expect([until, rows[0].rate, command]).toEqual([35, 1, expect.stringContaining(' --until 35 ')]);
  });

  it('omits the exact probability with --until, because closed forms describe complete runs', async () => {
    const { outcomes } = await printedBy(called([...PAXOS, '--until', '3', '--json']));
    expect(outcomes.success).toMatchObject({ count: 0, exact: null });
  });
});

async function printedBy(ended: ReturnType<typeof called>) {
  const { code, stdout } = await ended;
  expect(code).toBe(0);
  return JSON.parse(stdout);
}
