import { Command } from 'commander';
import { experiments } from '../experiments/registry.js';
import type { Target } from './load-target.js';
import { addParameterFlags, type Flags, toFlag } from './parameter-flags.js';
import { explainUsageErrors } from './usage-errors.js';

/** A command that looks at a protocol in one way: it samples, sweeps, solves or explores it. */
export interface ProtocolCommand {
  readonly command: string;
  readonly about: string;
  /** What stands for a parameter's value in the help: `number`, or `numbers`. */
  readonly value: string;
  /** Parameters that mean nothing here. */
  readonly leftOut: readonly string[];
  readonly addOptions: (command: Command) => void;
  /** For the help: how values are written, and examples, a line each. */
  readonly notes?: string;
  readonly examples: readonly string[];
  /** For the help with an experiment: what is printed, and all else there is to know. */
  readonly details: string;
  readonly run: (target: Target, flags: Flags, leftOut: readonly string[]) => Promise<void> | void;
}

/** Adds the command, with the parameters of what it is to run as flags, where that is known. */
export function addProtocolCommand(program: Command, lens: ProtocolCommand, target?: Target): void {
  const { command: name, about, examples, notes = '', details, run } = lens;
  const command = program
    .command(name)
    .description(target === undefined ? about : `${about}\n\n${titleOf(target)}`)
    .argument('<experiment or file>')
    .usage(`${target?.written ?? '<experiment or file>'} [options]`);
  const own = ownFlags(lens);
  if (target !== undefined) {
    command.optionsGroup(`Parameters of ${target.protocol.experiment}:`);
    addParameterFlags(command, target.protocol, lens.value, [...lens.leftOut, ...own]);
    command.optionsGroup('Options:');
  }
  lens.addOptions(command);
  command.option('--watch', 'run again whenever the file, or one that it imports, is saved');
  const shown = examples.map((example) => `  quorumlab ${name} ${example}`).join('\n');
  command.addHelpText(
    'after',
    target === undefined
      ? `
${notes}Parameters are flags, too. Which ones there are, an experiment or a file of yours says itself:
  quorumlab ${name} paxos-round --help
  quorumlab ${name} ./raft.ts --help

Experiments: ${namesOfExperiments()}

Examples:\n${shown}`
      : `${hidden(target, lens, own)}\n${notes}${details}`,
  );
  command.action((_, flags: Flags) => run(target as Target, flags, [...lens.leftOut, ...own]));
  explainUsageErrors(command, target, [...lens.leftOut, ...own]);
}

/** The names of all experiments, in lines that a terminal can hold. */
function namesOfExperiments(): string {
  const lines = [''];
  for (const { experiment } of experiments) {
    const line = lines.at(-1) as string;
    if (line.length + experiment.length > 62) lines.push(`${experiment}, `);
    else lines[lines.length - 1] = `${line}${experiment}, `;
  }
  return lines
    .map((line) => line.trimEnd())
    .join('\n  ')
    .replace(/,$/, '');
}

function titleOf({ protocol, written }: Target): string {
  const { experiment, about, slide } = protocol;
  const what = about === '' ? `the default export of ${written}` : about;
  return `${experiment}: ${what}${slide === '' ? '' : ` (slide "${slide}")`}\noutcomes: ${outcomesOf(protocol)}`;
}

/** A function may need a parameter to answer with a system. */
function outcomesOf(protocol: Target['protocol']): string {
  try {
    return Object.keys(protocol().outcomes).join(', ') || 'none';
  } catch {
    return 'they depend on its parameters';
  }
}

/** The names of a command's own flags, which no parameter can have. */
function ownFlags({ addOptions }: ProtocolCommand): string[] {
  const blank = new Command();
  addOptions(blank);
  return [...blank.options.map((option) => option.attributeName()), 'watch', 'help'];
}

/** Says of a file's parameter that it cannot be set, where its flag is the command's. */
function hidden({ protocol, isFile }: Target, { command }: ProtocolCommand, own: readonly string[]): string {
  if (!isFile) return '';
  const taken = Object.keys(protocol.parameters).filter((name) => own.includes(name));
  return taken
    .map(
      (name) =>
        `\nThe parameter ${name} cannot be set here: ${toFlag(name)} is a flag of ${command} itself.\n`,
    )
    .join('');
}
