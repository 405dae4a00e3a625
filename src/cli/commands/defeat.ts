import { stderr, stdout } from 'node:process';
import { type Command, CommanderError } from 'commander';
import { bivalence } from '../../adversaries/bivalence.js';
import { covering } from '../../adversaries/covering.js';
import { lastMessage } from '../../adversaries/last-message.js';
import type { Refutation, Roles } from '../../adversaries/refutation.js';
import { formatFileLocation, locateLine } from '../../loader/format-file-location.node.js';
import { importFile } from '../../loader/import-file.node.js';
import { isFileSource, resolveSource } from '../../loader/load-protocol.node.js';
import { checkRole } from '../../model/role.js';
import { isSystem, system } from '../../model/system.js';
import { explain } from '../../notebook/explain-run.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError, ProtocolError } from '../../util/arguments/errors.js';
import { CommandError, EXIT_INCOMPLETE } from '../command-error.js';
import { isolateUserFile } from '../load-target.js';
import { formatUserError } from '../locate-user-error.js';
import { type Flags, parseNumberFlags } from '../parameter-flags.js';

/** An impossibility theorem with an executable proof. */
interface Theorem {
  readonly about: string;
  /** The flags that apply to it, apart from --json. */
  readonly flags: readonly string[];
  readonly refute: (protocol: Roles, flags: Flags) => Refutation;
}

const theorems: { readonly [name: string]: Theorem } = {
  'last-message': {
    about: 'two generals with unreliable messengers',
    flags: [],
    refute: (plan) => lastMessage(plan),
  },
  bivalence: {
    about: 'asynchronous consensus with one crash',
    flags: ['nodes', 'steps'],
    refute: (protocol, flags) =>
      bivalence(protocol, { nodes: 3, steps: 1_000, ...parseNumberFlags(flags, 'nodes', 'steps') }),
  },
  covering: {
    about: 'agreement among n ≤ 3k nodes with k traitors',
    flags: ['nodes', 'traitors', 'form'],
    refute: (protocol, flags) =>
      covering(protocol, {
        nodes: 3,
        traitors: 1,
        ...parseNumberFlags(flags, 'nodes', 'traitors'),
        form: (flags.form ?? 'consensus') as 'consensus',
      }),
  },
};

export function addDefeat(program: Command): void {
  const names = Object.keys(theorems).join(', ');
  const list = Object.entries(theorems).map(([name, { about }]) => `  ${name.padEnd(14)}${about}`);
  const command = program
    .command('defeat')
    .description('run an impossibility proof against your protocol')
    .argument('<theorem>', names)
    .argument('<file>', 'a file whose default export is a role, or a function from a node number to a role')
    .option('--nodes <number>', 'bivalence and covering: number of nodes (default: 3)')
    .option('--traitors <number>', 'covering: number of traitors (default: 1)')
    .option('--form <word>', 'covering: consensus, commander or weak (default: consensus)')
    .option('--steps <number>', 'bivalence: number of steps to keep the protocol undecided (default: 1,000)')
    .option('--json', 'print the result as JSON')
    .addHelpText(
      'after',
      `
Theorems:
${list.join('\n')}

Inputs are 0 or 1. A general with input 1 wants to attack, and does so by deciding 'attack'. The commander is node 0.

JSON fields (null where they do not apply):
  verdict     defeated, undecided, outside or open
  condition   what the run violates: agreement, validity, termination, IC1 or IC2
  assumption  an assumption of the theorem that the protocol does not meet
  steps       the steps of the argument
  run         the run, with its inputs and the options that replay it
  why         the explanation as text

If a limit leaves the verdict open, the exit code is ${EXIT_INCOMPLETE}.

Examples:
  quorumlab defeat last-message ./plan.ts
  quorumlab defeat bivalence ./vote.ts --nodes 3 --steps 100
  quorumlab defeat covering ./council.ts --nodes 6 --traitors 2 --form commander --json`,
    )
    .action(defeatCommand);
  command.exitOverride((error) => {
    const { code, exitCode, message } = error;
    const withMessage = (text: string) => new CommanderError(exitCode, code, text);
    if (code === 'commander.missingArgument') {
      throw withMessage(`defeat needs a theorem (${names}) followed by a file, such as ./plan.ts.`);
    }
    if (code !== 'commander.unknownOption') throw error;
    const flags = command.options.map(({ long }) => long).join(', ');
    throw withMessage(`${message.replace(/\n/g, ' ')}; defeat takes ${flags}.`);
  });
}

async function defeatCommand(name: string, file: string, flags: Flags): Promise<void> {
  const theorem = Object.hasOwn(theorems, name) ? theorems[name] : undefined;
  if (theorem === undefined) {
    throw new ArgumentError(
      `There is no theorem '${name}'. Choose one of ${Object.keys(theorems).join(', ')}.`,
    );
  }
  for (const flag of Object.keys(flags)) {
    if (flag === 'json' || theorem.flags.includes(flag)) continue;
    stderr.write(`quorumlab: --${flag} does not apply to ${name} and is ignored.\n`);
  }
  const protocol = await importRoles(file);
  const nodes = theorem.flags.includes('nodes') ? (parseNumberFlags(flags, 'nodes').nodes ?? 3) : 2;
  let refutation: Refutation;
  try {
    refutation = theorem.refute(protocol, flags);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    throw new CommandError(formatUserError(error, system({ nodes, role: protocol })) ?? error.message);
  }
  stdout.write(flags.json ? `${JSON.stringify(toJson(refutation))}\n` : formatRefutation(refutation));
  if (refutation.verdict === 'open')
    throw new CommandError(
      'The result is inconclusive (verdict: open) because the search reached its limit. Try a protocol with fewer states.',
      EXIT_INCOMPLETE,
    );
}

/** Imports the role that a file exports. Throws an ArgumentError if the file is missing or exports something else. */
async function importRoles(path: string): Promise<Roles> {
  const url = resolveSource(path);
  if (!isFileSource(url)) {
    throw new ArgumentError(`defeat needs the path of a file, such as ./plan.ts, but was given '${path}'.`);
  }
  isolateUserFile(url);
  const module = await importFile(url);
  const advice = 'write `export default machine({ state, on })`, or a function from a node number to a role';
  if (!('default' in module))
    throw new ArgumentError(`${formatFileLocation(url)} has no default export: ${advice}.`);
  const exported = await module.default;
  const location = locateLine(url, /^\s*export\s+default\b|\bas\s+default\b|\bmodule\.exports\b/);
  const rejectSystem = (given: unknown, what: string): void => {
    if (!isSystem(given)) return;
    throw new ArgumentError(
      `${location}: ${what} a system, but defeat builds the system itself. Export only the role.`,
    );
  };
  rejectSystem(exported, 'The default export is');
  if (typeof exported === 'function') {
    return (node) => {
      const role: unknown = (exported as (node: number) => unknown)(node);
      rejectSystem(role, 'The default export is a function that returns');
      return checkRole(`${location}: The default export's result for node ${node}`, role);
    };
  }
  if (typeof exported === 'object' && exported !== null && 'start' in exported) {
    return checkRole(`${location}: The default export`, exported);
  }
  throw new ArgumentError(
    `${location}: The default export is ${formatValue(exported)}, not a role: ${advice}.`,
  );
}

function toJson({ verdict, condition, assumption, steps, run, witness, why }: Refutation) {
  const { system: of, ...replayOptions } = witness ?? { system: null };
  return {
    verdict,
    condition,
    assumption,
    steps,
    run: run && { inputs: of?.inputs, ...replayOptions, ...run },
    why,
  };
}

function formatRefutation({ verdict, condition, assumption, run, witness, why }: Refutation): string {
  const about = condition === null ? assumption : `${condition} is violated`;
  const head = `${verdict}${condition === null && about ? ' the theorem, which needs' : ''}${about ? `: ${about}` : ''}`;
  if (run === null || witness === null) return `${head}\n${why}\n`;
  const traitors = run.byzantine.map((node) => `, node ${node} is a traitor`).join('');
  const inputs = witness.system.inputs.map((input) => JSON.stringify(input)).join(', ');
  return `${head}\n${why}\n\nInputs ${inputs}${traitors}:\n${explain(run, { most: 40 })}\n`;
}
