// @module-tag long
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { commit, decisionsIn, floodSet, oralMessages, replay, type ToleranceRow, tolerance } from 'quorumlab';
import { expect, it } from 'vitest';
import { MODELS } from '../../engines/models/byzantine/index.js';
import { addForRelease } from '../../support/release-tier.js';
import { called, quorumlab } from '../run-cli.js';

const FILE = './test/engines/models/byzantine/oral-messages.mjs';
const SIZES = ['--nodes', '3,4', '--traitors', '1', '--max-steps', '3000'];
const folder = mkdtempSync(join(tmpdir(), 'quorumlab-'));

it('tolerance prints a verdict for each system size, describes each attack found, and saves the table as CSV', async () => {
  const out = join(folder, 'map.csv');
  const { code, stdout } = await quorumlab(['tolerance', FILE, ...SIZES, '--out', out]);
  expect(code).toBe(0);
  expect(stdout).toMatch(/^ *3 +1 +broken +\w+.*\n *4 +1 +no attack found/m);
  expect(stdout).toMatch(/With 3 nodes and 1 traitor:\n {2}Node \d is a traitor\./);
  expect(readFileSync(out, 'utf8')).toMatch(/^4,1,no attack found,/m);
});

it('tolerance prints replayable attacks as JSON, and saves its results as an SVG chart', async () => {
  const out = join(folder, 'map.svg');
  const { stdout } = await called(['tolerance', FILE, ...SIZES, '--json', '--out', out]);
  const [{ attack }] = JSON.parse(stdout);
  const three = MODELS['oral messages'].default({ nodes: 3, traitors: 1 });
  expect(decisionsIn(replay(three, attack.moves, { faults: attack.faults }).end)).toHaveLength(2);
  expect(readFileSync(out, 'utf8')).toContain('no attack found');
});

it('tolerance refuses an unknown output format before it searches', async () => {
  const { code, stderr } = await called(['tolerance', FILE, '--out', 'map.xlsx']);
  expect(code).not.toBe(0);
  expect(stderr).toMatch(/--out must end in one of \.csv/);
});

it('fuzz accepts the number of Byzantine nodes and the timing model as flags', async () => {
  const flags = ['--byzantine', '1', '--timing', 'partial', '--values', '0,1', '--fail-fast'];
  const { stdout } = await called(['fuzz', FILE, ...flags]);
  expect(stdout).toMatch(
    /up to 1 traitor; no malformed messages\.\nTiming: partially synchronous.*\nInputs of loyal nodes: 0 and 1\./,
  );
  expect(stdout).toMatch(/is violated/);
});

it.each([
  ['fuzz', '--byzantine'],
  ['tolerance', '--traitors'],
])('%s sends malformed messages only with --malformed', async (command, traitors) => {
  const args = [command, FILE, '--nodes', '4', traitors, '1', '--max-steps', '500'];
  expect((await called([...args, '--no-malformed'])).stdout).toContain('no malformed messages');
  expect((await called(args)).stdout).toContain('no malformed messages');
  expect((await called([...args, '--malformed'])).stdout).not.toContain('no malformed messages');
});

it('fuzz passes --values to a protocol file that has its own parameter named `values`', async () => {
  const file = join(folder, 'own-flag.mjs');
  const source =
    "import { ownBit, system } from 'quorumlab';\nexport default ({ values = 1 } = {}) => system({ nodes: 2, role: ownBit, inputs: [0, values - 1] });";
  writeFileSync(file, source);
  const result = JSON.parse((await called(['fuzz', file, '--values', '2', '--json'])).stdout);
  expect(result).toMatchObject({ parameters: { values: 2 }, properties: [{ verdict: 'violated' }] });
  expect(result).not.toHaveProperty('timing');
});

it('tolerance attacks a built-in experiment, and says what it searched and what needs no traitor', async () => {
  const search = async (properties: string) => {
    const flags = ['--nodes', '5', '--traitors', '1', '--timing', 'synchronous', '--max-steps', '2000'];
    return (await called(['tolerance', 'phase-king', ...flags, '--property', properties])).stdout;
  };
  expect(await search('unanimity')).toMatch(
    /no attack found.*few runs.*\n\nChecked unanimity: synchronous timing.*Every handler ran\./,
  );
  expect(await search('obedience')).toMatch(/broken .*needs no traitor\n.*No traitor is needed\./s);
});

it.each([
  ['fuzz', '--byzantine'],
  ['tolerance', '--traitors'],
])('%s stops at --max-seconds, and refuses a limit of 0', async (command, traitors) => {
  const args = [command, FILE, '--nodes', '4', traitors, '1', '--max-steps', '1000000000', '--max-seconds'];
  const [result] = [JSON.parse((await called([...args, '0.2', '--json'])).stdout)].flat();
  expect(result.stopped).toBe('seconds');
  const refused = await called([...args, '0']);
  expect(refused.code).not.toBe(0);
  expect(refused.stderr).toContain('--max-seconds');
});

const summarize = (rows: readonly ToleranceRow[]) =>
  rows.map(({ verdict, proved, property, properties, timing, values }) => ({
    verdict,
    proved,
    property,
    properties,
    timing,
    values,
  }));

const FEW_STEPS = { limits: { steps: 3_000 } };

it.each<[string, unknown]>([
  ['oral-messages', oralMessages],
  ...addForRelease<[string, unknown]>(['floodset', floodSet], ['commit', commit]),
])('tolerance of %s has the defaults of the function', async (name, experiment) => {
  const { stdout } = await called(['tolerance', name, ...SIZES, '--json']);
  const expected = tolerance(experiment as never, { nodes: [3, 4], traitors: [1] }, FEW_STEPS);
  expect(summarize(JSON.parse(stdout))).toEqual(summarize(expected));
});

it('tolerance does not prove "always decide 0", and asks for the properties of a machine', async () => {
  const judge = async (name: string, role: string) => {
    const file = join(folder, name);
    writeFileSync(
      file,
      `import { alwaysZero, inRounds, system } from 'quorumlab';\nexport default ({ nodes }) => system({ nodes, role: ${role} });`,
    );
    const { stdout, stderr } = await called(['tolerance', file, ...SIZES]);
    return stdout + stderr;
  };
  const inRounds =
    'inRounds({ rounds: 1, values: [0, 1], send: () => null, receive(me, heard, round, node) { node.decide(0); } })';
  expect(await judge('rounds.mjs', inRounds)).toMatch(/^ *4 +1 +broken +unanimity/m);
  expect(await judge('machine.mjs', 'alwaysZero')).toContain('--property consistency,unanimity,termination');
});

it('tolerance searches crashes with --crashed, and names the flags that a machine lacks', async () => {
  const write = (name: string, role: string) => {
    const source = `import { inRounds, machine, system } from 'quorumlab';
      export default ({ nodes = 3, crashed = 1 } = {}) => system({ nodes, role: ${role} });`;
    writeFileSync(join(folder, name), source);
    return join(folder, name);
  };
  const flooding = write(
    'flooding.mjs',
    `inRounds({ rounds: 2, values: [0, 1], state: ({ input }) => ({ least: input }), send: (me) => me.least,
      receive(me, heard, round, node) { if (heard.includes(0)) me.least = 0; if (round === 2) node.decide(me.least); } })`,
  );
  const crashes = await called(['tolerance', flooding, '--nodes', '4', '--crashed', '1,2', '--json']);
  expect(JSON.parse(crashes.stdout).map((row: ToleranceRow) => row.proved ?? row.property)).toEqual([
    true,
    'consistency',
  ]);

  const stubborn = write(
    'stubborn.mjs',
    "machine({ state: () => ({}), start: (me, node) => node.setTimer('end', 1), timer: { end: (me, node) => node.decide(node.input) } })",
  );
  const { stderr } = await called(['tolerance', stubborn, ...SIZES]);
  const flags = /On the command line, add (.*)\./.exec(stderr)![1]!.split(' ');
  expect((await called(['tolerance', stubborn, ...SIZES, ...flags])).stdout).toMatch(
    /4 +1 +broken +consistency/,
  );
});

it('tolerance takes several values of a parameter, and gives a proof the verdict holds', async () => {
  const file = join(folder, 'extra-round.mjs');
  writeFileSync(
    file,
    `import { inRounds, system } from 'quorumlab';
    export default ({ nodes = 4, extra = false } = {}) => system({ nodes, role: inRounds({
      rounds: extra ? 2 : 1,
      values: [0, 1],
      state: ({ input }) => ({ least: input }),
      send: (me) => me.least,
      receive(me, heard, round, node) {
        if (heard.includes(0)) me.least = 0;
        if (round === (extra ? 2 : 1)) node.decide(me.least);
      },
    }) });`,
  );
  const call = ['tolerance', file, '--nodes', '4', '--crashed', '1', '--extra', 'false,true'];
  expect(JSON.parse((await called([...call, '--json'])).stdout)).toMatchObject([
    { extra: false, verdict: 'violated' },
    { extra: true, verdict: 'holds' },
  ]);
  const { code, stdout } = await called(call);
  expect(code).toBe(0);
  expect(stdout).toMatch(/^extra +nodes.*With 4 nodes and 1 crash \(extra false\):/s);
});

it("tolerance, fuzz and explore obey a file's loyal and faulty, and a given --commander", async () => {
  const file = join(folder, 'announcement.mjs');
  writeFileSync(
    file,
    `import { inRounds, system } from 'quorumlab';
    export default ({ nodes = 3, spared = 0 } = {}) => system({ nodes, loyal: [spared], inputs: [1, null, null], role: inRounds({
      rounds: 1,
      values: [0, 1],
      send: (me, round, node) => node.input,
      receive: (me, heard, round, node) => node.decide(heard[0] ?? 0),
    }) });`,
  );
  const sizes = ['--nodes', '3', '--traitors', '1', '--max-steps', '3000', '--json'];
  const search = async (...words: string[]) => JSON.parse((await called(words)).stdout);
  expect(await search('tolerance', file, ...sizes, '--spared', '0,1', '--values', '0,1')).toMatchObject([
    { verdict: 'holds', loyal: [0] },
    { verdict: 'violated', loyal: [1], attack: { traitors: [0] } },
  ]);
  const attacks = ['--byzantine', '1', '--timing', 'synchronous', '--values', '0,1', '--max-steps', '3000'];
  expect(await search('fuzz', file, ...attacks, '--json')).toMatchObject({
    loyal: [0],
    properties: [{ verdict: 'open' }],
  });
  expect((await called(['explore', file, '--crash', '1', '--property', 'termination'])).stdout).toContain(
    'node 0 is never faulty',
  );
  expect(await search('tolerance', 'oral-messages', ...sizes, '--commander', 'loyal,traitor')).toMatchObject([
    { verdict: 'violated', loyal: [0] },
    { verdict: 'open', faulty: [0] },
  ]);
});
