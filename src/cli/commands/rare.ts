import { stdout } from 'node:process';
import { type Rare, rare } from '../../engines/simulate/rare.js';
import type { System } from '../../model/system.js';
import { alignColumns } from '../../util/align-columns.js';
import type { Target } from '../load-target.js';
import { type Flags, parseNumber, parseParameters } from '../parameter-flags.js';
import type { ProtocolCommand } from '../protocol-command.js';
import { addRunFlags, parseRunFlags } from '../sampling-flags.js';
import { whole } from '../table.js';

export const rareCommandSpec: ProtocolCommand = {
  command: 'rare',
  about: 'estimate a probability that is too small to sample, such as 1e-9, by importance splitting',
  value: 'number',
  leftOut: [],
  addOptions: (command) => {
    command
      .option('--outcome <name>', 'which outcome is rare (default: the only one)')
      .option('--population <number>', 'runs that go on side by side (default: 2,500)')
      .option('--repetitions <number>', 'how often all of that is done (default: 20)');
    addRunFlags(command);
    command.option('--json', 'as one JSON object');
  },
  examples: ['paxos-round --loss 0.97', 'two-generals --outcome both --messages 9 --loss 0.9 --json'],
  details: `
Runs that got farther than others are copied: those in which more messages met the less likely fate, lost or not. In a
program, rare({ level }) can say it better. Where a single toss decides, it does not help.

The JSON object: experiment, parameters (defaults included), outcome, rate, the ends low and high of its 95 % confidence
interval, exact (the closed form, or null), runs (how many it took), population, repetitions, seed, seconds, and warning,
where the estimate is doubtful.`,
  run: rareCommand,
};

function rareCommand({ protocol }: Target, flags: Flags, leftOut: readonly string[]): void {
  const system = protocol(parseParameters(protocol, flags, leftOut));
  const { outcome, population, repetitions } = flags;
  const began = performance.now();
  const found = rare(system, {
    ...(typeof outcome === 'string' ? { outcome } : {}),
    ...(typeof population === 'string' ? { population: parseNumber('population', population) } : {}),
    ...(typeof repetitions === 'string' ? { repetitions: parseNumber('repetitions', repetitions) } : {}),
    ...parseRunFlags(flags),
  });
  const seconds = Number(((performance.now() - began) / 1000).toFixed(3));
  // The closed form is about whole runs.
  const isWhole = flags.until === undefined && system.until === undefined;
  const exact = isWhole ? (system.exact[found.outcome] ?? null) : null;
  const { name: experiment, parameters } = system;
  stdout.write(
    flags.json
      ? `${JSON.stringify({ experiment, parameters, ...found, exact, seconds })}\n`
      : asTable(system, found, exact, seconds),
  );
}

function asTable(
  system: System,
  { outcome, rate, low, high, runs, seed, warning }: Rare,
  exact: number | null,
  seconds: number,
): string {
  const parameters = Object.entries(system.parameters).map(([name, value]) => `${name} ${value}`);
  const number = (value: number) => value.toExponential(2);
  const row = [
    outcome,
    number(rate),
    `${number(low)} to ${number(high)}`,
    exact === null ? '' : number(exact),
  ];
  const lines = [
    `${[system.name, parameters.join(', ')].filter((text) => text !== '').join(': ')}; seed ${seed}`,
    ...(warning === undefined ? [] : [warning]),
    '',
    ...alignColumns([['outcome', 'probability', '95 % interval', 'exact'], row], [1, 3]),
    '',
    `${whole(runs)} runs in ${seconds.toFixed(2)} s`,
  ];
  return `${lines.join('\n')}\n`;
}
