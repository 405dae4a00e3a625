import { stderr } from 'node:process';
import { styleText } from 'node:util';
import { Command, CommanderError } from 'commander';
import { ArgumentError } from '../util/errors.js';
import { CommandError } from './command-error.js';
import { addCourse } from './commands/course.js';
import { addDefeat } from './commands/defeat.js';
import { exploreCommandSpec } from './commands/explore.js';
import { addExport } from './commands/export.js';
import { addGrade } from './commands/grade.js';
import { addList } from './commands/list.js';
import { rareCommandSpec } from './commands/rare.js';
import { addReport } from './commands/report.js';
import { sampleCommandSpec } from './commands/sample.js';
import { solveCommandSpec } from './commands/solve.js';
import { sweepCommandSpec } from './commands/sweep.js';
import { addWorker } from './commands/worker.js';
import { findTargetIndex, loadTarget, normalizeFlags, type Target } from './load-target.js';
import { formatUserError } from './locate-user-error.js';
import { readVersion } from './package-info.js';
import { addProtocolCommand, type ProtocolCommand } from './protocol-command.js';
import { watch } from './watch-mode.js';

/**
 * The command line.
 *
 * @param args without node and the program's own path
 * @returns the exit code: 0, or 1 where something failed, or 2 where the arguments were wrong, or 3 where an
 *   exploration or a solution was cut off, or 128 and the number of the signal that ended it
 */
export async function quorumlab(args: readonly string[]): Promise<number> {
  // `help sweep` is `sweep --help`.
  const line = args[0] === 'help' && args.length > 1 ? [...args.slice(1), '--help'] : args;
  let target: Target | undefined;
  try {
    if (line.length === 0 || line[0] === 'help') build().outputHelp();
    else {
      const { command, written, others } = partsOf(line);
      if (written !== undefined && others.includes('--watch')) return await watch(command, written, others);
      target = written === undefined ? undefined : await loadTarget(written);
      const parsed =
        target === undefined ? line : [command, target.written, ...normalizeFlags(others, target)];
      await build(target).parseAsync(parsed, { from: 'user' });
    }
    return 0;
  } catch (error) {
    return complain(error, target);
  }
}

/** The commands that run a protocol; what it is, they have to know before its flags can be read. */
const lenses: readonly ProtocolCommand[] = [
  sampleCommandSpec,
  sweepCommandSpec,
  rareCommandSpec,
  solveCommandSpec,
  exploreCommandSpec,
];

function partsOf(line: readonly string[]): {
  command: string;
  written: string | undefined;
  others: string[];
} {
  const [command = '', ...others] = line;
  const lens = build().commands.find((one) => one.name() === command);
  const isLens = lenses.some((one) => one.command === command);
  const at = isLens && lens !== undefined ? findTargetIndex(others, lens) : -1;
  const [written] = at === -1 ? [] : others.splice(at, 1);
  return { command, written, others };
}

function build(target?: Target): Command {
  const program = new Command('quorumlab')
    .description(
      'The classic results of distributed agreement, run: experiments sampled, swept, solved, explored and exported.',
    )
    .version(readVersion(), '--version', 'print the version')
    .helpOption('--help', 'print this help')
    .helpCommand(false)
    // Errors are thrown, not printed: complain() prints them all alike.
    .exitOverride()
    .configureOutput({ outputError: () => {} })
    .addHelpText(
      'after',
      `
Examples:
  quorumlab list
  quorumlab sample paxos-round --nodes 5 --loss 0.2 --trials 100000 --seed 7
  quorumlab sweep paxos-round --nodes 3,5,7 --loss 0:1:0.05 --out paxos-round.csv
  quorumlab rare paxos-round --loss 0.97
  quorumlab solve paxos-round --nodes 5 --loss 0.2
  quorumlab explore reference-paxos --leaders 2 --acceptors 3 --lose any
  quorumlab explore ./raft.ts --lose any
  quorumlab defeat last-message ./plan.ts
  quorumlab export notebooks/04-two-generals.ipynb --to out --formats svg,pdf
  quorumlab report notebooks/04-two-generals.ipynb --out report.pdf`,
    );
  addList(program);
  for (const lens of lenses) addProtocolCommand(program, lens, target);
  addDefeat(program);
  addExport(program);
  addReport(program);
  addGrade(program);
  addCourse(program);
  addWorker(program);
  return program;
}

function complain(error: unknown, target: Target | undefined): number {
  if (error instanceof CommanderError) {
    // Help and the version come here too, with 0.
    if (error.exitCode !== 0) say(error.message.replace(/^error: /, ''));
    return error.exitCode === 0 ? 0 : 2;
  }
  if (error instanceof CommandError) {
    say(error.message);
    return error.exitCode;
  }
  const mistake = formatUserError(error, target?.latest());
  if (error instanceof ArgumentError) {
    say(mistake ?? error.message);
    return 2;
  }
  if (mistake !== undefined) {
    say(mistake);
    return 1;
  }
  say(
    `a mistake in quorumlab itself: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`,
  );
  return 1;
}

/** One line for a complaint, whatever it is made of; a mistake of ours keeps its lines. */
function say(message: string): void {
  const text = message.includes('\n    at ') ? message : message.trim().replace(/\s*\n\s*/g, ' ');
  stderr.write(`${styleText('red', 'quorumlab:', { stream: stderr })} ${text}\n`);
}
