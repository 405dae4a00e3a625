import { Console } from 'node:console';
import { stderr, stdout } from 'node:process';
import { fileURLToPath } from 'node:url';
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
import { formatValue } from '../../util/argument-checks.js';
import { ArgumentError, ProtocolError } from '../../util/errors.js';
import { CommandError } from '../command-error.js';
import { formatUserError } from '../locate-user-error.js';
import { parseNumber } from '../parameter-flags.js';

interface DefeatFlags {
  readonly nodes?: string;
  readonly traitors?: string;
  readonly form?: string;
  readonly steps?: string;
  readonly json?: boolean;
}

/** A theorem that says what cannot be done, and its proof, which shows it. */
interface Theorem {
  readonly about: string;
  /** The flags that mean something to it, beside --json. */
  readonly flags: readonly (keyof DefeatFlags)[];
  readonly refute: (protocol: Roles, flags: DefeatFlags) => Refutation;
}

const number = (flags: DefeatFlags, name: 'nodes' | 'traitors' | 'steps', otherwise: number): number =>
  flags[name] === undefined ? otherwise : parseNumber(name, flags[name]);

const theorems: { readonly [name: string]: Theorem } = {
  'last-message': {
    about: 'two generals, whose messengers may be caught',
    flags: [],
    refute: (plan) => lastMessage(plan),
  },
  bivalence: {
    about: 'consensus without a clock, where one node may crash',
    flags: ['nodes', 'steps'],
    refute: (protocol, flags) =>
      bivalence(protocol, { nodes: number(flags, 'nodes', 3), steps: number(flags, 'steps', 1_000) }),
  },
  covering: {
    about: 'agreement of n ≤ 3k nodes, of which k are traitors',
    flags: ['nodes', 'traitors', 'form'],
    refute: (protocol, flags) =>
      covering(protocol, {
        nodes: number(flags, 'nodes', 3),
        traitors: number(flags, 'traitors', 1),
        form: (flags.form ?? 'consensus') as 'consensus',
      }),
  },
};

const OPEN = 3;

export function addDefeat(program: Command): void {
  const names = Object.keys(theorems).join(', ');
  const list = Object.entries(theorems).map(([name, { about }]) => `  ${name.padEnd(14)}${about}`);
  const command = program
    .command('defeat')
    .description('run the proof that something cannot be done against a protocol of yours')
    .argument('<theorem>', names)
    .argument('<file>', 'its default export is a role, or a function from the number of a node to its role')
    .option('--nodes <number>', 'how many there are (default: 3; two generals are two)')
    .option('--traitors <number>', 'covering: how many of them may be traitors (default: 1)')
    .option('--form <word>', 'covering: consensus, commander or weak (default: consensus)')
    .option('--steps <number>', 'bivalence: how long to keep it undecided, if need be (default: 1,000)')
    .option('--json', 'as one JSON object')
    .addHelpText(
      'after',
      `
Theorems:
${list.join('\n')}

Inputs are 1 and 0; a general with a 1 wants to attack, and decides 'attack' if he does. The commander is node 0.

The JSON object: verdict (defeated, undecided, outside or open), condition (what the run breaks: agreement, validity,
termination, IC1 or IC2), assumption (what the theorem needs and the protocol does not meet), steps (of the argument), run
(with its inputs, and how to make it again) and why (the same as a sentence). What does not apply is null. Where a limit
leaves it open, the exit code is ${OPEN}.

Examples:
  quorumlab defeat last-message ./plan.ts
  quorumlab defeat bivalence ./vote.ts --nodes 3 --steps 100
  quorumlab defeat covering ./council.ts --nodes 6 --traitors 2 --form commander --json`,
    )
    .action(defeatCommand);
  command.exitOverride((error) => {
    const { code, exitCode, message } = error;
    const said = (text: string) => new CommanderError(exitCode, code, text);
    if (code === 'commander.missingArgument') {
      throw said(`say which theorem (${names}), and then which file of yours, such as ./plan.ts.`);
    }
    if (code !== 'commander.unknownOption') throw error;
    const flags = command.options.map(({ long }) => long).join(', ');
    throw said(`${message.replace(/\n/g, ' ')}; defeat takes ${flags}.`);
  });
}

async function defeatCommand(name: string, file: string, flags: DefeatFlags): Promise<void> {
  const theorem = Object.hasOwn(theorems, name) ? theorems[name] : undefined;
  if (theorem === undefined) {
    throw new ArgumentError(`There is no theorem '${name}'; there are ${Object.keys(theorems).join(', ')}.`);
  }
  for (const flag of Object.keys(flags) as (keyof DefeatFlags)[]) {
    if (flag === 'json' || theorem.flags.includes(flag)) continue;
    stderr.write(`quorumlab: --${flag} means nothing to ${name}, which is about ${theorem.about}.\n`);
  }
  const protocol = await protocolIn(file);
  const nodes = theorem.flags.includes('nodes') ? number(flags, 'nodes', 3) : 2;
  const found = withPlaces(protocol, nodes, () => theorem.refute(protocol, flags));
  stdout.write(flags.json ? `${JSON.stringify(asJson(found))}\n` : asText(found));
  if (found.verdict === 'open') throw new CommandError('A limit was reached: it is open.', OPEN);
}

/** @throws ArgumentError where there is no such file, or it exports something else, with its line */
async function protocolIn(written: string): Promise<Roles> {
  const url = resolveSource(written);
  if (!isFileSource(url)) {
    throw new ArgumentError(`defeat takes a file of yours, such as ./plan.ts, but was given '${written}'.`);
  }
  // What the file prints must not get into what is printed of the result; and what it reads as arguments is not for it.
  globalThis.console = new Console(process.stderr);
  process.argv.splice(1, Infinity, fileURLToPath(url));
  const module = await importFile(url);
  const write =
    'write `export default role({ start, on })`, or a function from the number of a node to its role';
  if (!('default' in module))
    throw new ArgumentError(`${formatFileLocation(url)} has no default export: ${write}.`);
  const exported = await module.default;
  const place = locateLine(url, /^\s*export\s+default\b|\bas\s+default\b|\bmodule\.exports\b/);
  const refuseSystem = (given: unknown, what: string): void => {
    if (!isSystem(given)) return;
    throw new ArgumentError(
      `${place}: ${what} a system, but defeat makes the system itself: export the role alone.`,
    );
  };
  refuseSystem(exported, 'The default export is');
  if (typeof exported === 'function') {
    return (node) => {
      const role: unknown = (exported as (node: number) => unknown)(node);
      refuseSystem(role, 'The default export is a function that returns');
      return checkRole(`${place}: What the default export returns for node ${node}`, role);
    };
  }
  if (typeof exported === 'object' && exported !== null && 'start' in exported) {
    return checkRole(`${place}: The default export`, exported);
  }
  throw new ArgumentError(`${place}: The default export is ${formatValue(exported)}, not a role: ${write}.`);
}

/** Says of a mistake in a handler in which line it is. */
function withPlaces<Answer>(protocol: Roles, nodes: number, work: () => Answer): Answer {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    throw new CommandError(formatUserError(error, system({ nodes, role: protocol })) ?? error.message);
  }
}

function asJson({ verdict, condition, assumption, steps, run, witness, why }: Refutation) {
  const { system: of, ...again } = witness ?? { system: null };
  return {
    verdict,
    condition,
    assumption,
    steps,
    run: run && { inputs: of?.inputs, ...again, ...run },
    why,
  };
}

function asText({ verdict, condition, assumption, run, witness, why }: Refutation): string {
  const about = condition === null ? assumption : `${condition} is broken`;
  const head = `${verdict}${condition === null && about ? ' the theorem, which needs' : ''}${about ? `: ${about}` : ''}`;
  if (run === null || witness === null) return `${head}\n${why}\n`;
  const traitors = run.byzantine.map((node) => `, node ${node} is a traitor`).join('');
  const inputs = witness.system.inputs.map((input) => JSON.stringify(input)).join(', ');
  return `${head}\n${why}\n\nInputs ${inputs}${traitors}:\n${explain(run, { most: 40 })}\n`;
}
