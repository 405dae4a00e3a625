// @module-tag long
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { experiments } from '../../src/experiments/registry.js';
import { called, quorumlab, root } from './run-cli.js';

describe('the help text', () => {
  it('is shown without arguments, with examples', async () => {
    const { code, stdout, stderr } = await called([]);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    for (const command of ['list', 'sample', 'sweep', 'rare', 'solve', 'explore', 'export']) {
      expect(stdout).toMatch(new RegExp(`^ {2}${command} `, 'm'));
      expect(stdout).toContain(`  quorumlab ${command}`);
    }
    expect((await called(['--help'])).stdout).toBe(stdout);
  });

  it.each(['sample', 'sweep', 'rare', 'solve', 'explore', 'fuzz'])(
    'for the %s command lists the experiments, and explains how to see their flags',
    async (command) => {
      const { code, stdout } = await called([command, '--help']);
      expect(code).toBe(0);
      expect(stdout).toContain(`quorumlab ${command} paxos-round --help`);
      for (const { experiment } of experiments) expect(stdout).toContain(experiment);
      // No experiment's parameters are listed, and the help fits on a screen of 50 lines, apart from the growing list of names.
      expect(stdout).not.toMatch(/^ {2}--(nodes|loss|mutant) /m);
      expect(stdout.replace(/^Experiments: .*\n( {2}.*\n)*/m, '').split('\n').length).toBeLessThan(50);
      expect((await called(['help', command])).stdout).toBe(stdout);
    },
  );

  it('for an experiment lists its parameters with ranges and defaults, wherever --help is placed', async () => {
    const { code, stdout } = await called(['sweep', 'paxos-round', '--help']);
    expect(code).toBe(0);
    expect(stdout).toMatch(/^ {2}--nodes <numbers> +nodes, the leader included \(1 to 1000, default 5\)$/m);
    expect(stdout).toMatch(
      /^ {2}--loss <numbers> +probability that a message is lost \(0 to 1, default\s+0\)$/m,
    );
    expect(stdout).toMatch(/^ {2}--trials <number> /m);
    expect(stdout).not.toMatch(/--(messages|mutant)/);
    expect((await called(['sweep', '--help', 'paxos-round'])).stdout).toBe(stdout);
  });

  it('for `sample paxos` explains the `messages` field of the output', async () => {
    const { stdout } = await called(['sample', 'paxos', '--help']);
    expect(stdout).toMatch(/messages +messages delivered in all trials/);
  });

  it('for explore omits --loss, and describes --crash as the maximum number of crashes', async () => {
    const { stdout } = await called(['explore', 'paxos-crash', '--help']);
    expect(stdout).toMatch(/^ {2}--nodes <number>/m);
    expect(stdout).toMatch(/^ {2}--crash <number> +maximum number of crashes/m);
    expect(stdout).not.toMatch(/^ {2}--loss /m);
  });

  it('has no experiment parameter with the name of a command flag', () => {
    const counting = [
      'trials',
      'precision',
      'outcome',
      'population',
      'repetitions',
      'seed',
      'workers',
      'json',
      'out',
      'format',
      'help',
      'version',
    ];
    const exploring = ['lose', 'duplicate', 'recover', 'property', 'symmetry', 'maxStates', 'maxDepth'];
    const flags = [...counting, ...exploring];
    for (const { parameters } of experiments) {
      expect(Object.keys(parameters).filter((name) => flags.includes(name))).toEqual([]);
    }
  });
});

describe('quorumlab --version', () => {
  it('prints the package version', async () => {
    const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { version: string };
    expect((await called(['--version'])).stdout).toBe(`${version}\n`);
  });
});

it.each(['', 'true'])('piped output has no colour codes when CI is "%s"', async (CI) => {
  expect((await quorumlab(['list'], { env: { CI } })).stdout).not.toContain('\u001b');
  expect((await quorumlab(['lits'], { env: { CI } })).stderr).toMatch(/^quorumlab: /);
});

describe('quorumlab list', () => {
  it('shows each experiment with its lecture slide, its flags and its outcomes', async () => {
    const { code, stdout } = await called(['list']);
    expect(code).toBe(0);
    const blocks = stdout.trimEnd().split('\n\n');
    expect(blocks.map((block) => block.split('\n')[0])).toEqual(experiments.map((one) => one.experiment));
    for (const [i, { slide, parameters }] of experiments.entries()) {
      expect(blocks[i]).toContain(slide);
      for (const [name, spec] of Object.entries(parameters)) {
        expect(blocks[i]).toMatch(new RegExp(`--${name} .*default ${spec.default} `));
      }
    }
    const generals = blocks.find((block) => block.startsWith('two-generals'));
    expect(generals).toMatch(/outcomes: both, alone, neither$/);
  });

  it('prints the same information with --json', async () => {
    const { stdout } = await called(['list', '--json']);
    expect(JSON.parse(stdout)).toEqual(
      experiments.map((one) => ({
        experiment: one.experiment,
        about: one.about,
        slide: one.slide,
        parameters: one.parameters,
        outcomes: Object.keys(one().outcomes),
      })),
    );
  });
});

describe('with a closed stdout pipe', () => {
  it.each([
    [['list', '--json']],
    [['sweep', 'two-generals', '--loss', '0:1:0.01', '--trials', '1']],
    [['--help']],
  ])('the command %j exits with 0 and prints no error', async (args) => {
    const { code, stderr } = await quorumlab(args, { deaf: true });
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  });
});
