import { stdout } from 'node:process';
import type { Solution } from '../../engines/solve/solution.js';
import { type Solved, solve } from '../../engines/solve/solve.js';
import { DEFAULT_WORK_LIMIT, WorkLimitError } from '../../engines/solve/work-limit.js';
import type { System } from '../../model/system.js';
import { alignColumns } from '../../util/align-columns.js';
import { checkInteger } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { CommandError } from '../command-error.js';
import { formatGrowth } from '../format-exploration.js';
import type { Target } from '../load-target.js';
import { type Flags, parseNumber, parseParameters } from '../parameter-flags.js';
import type { ProtocolCommand } from '../protocol-command.js';
import { whole } from '../table.js';

const CUT_OFF = 3;

export const solveCommandSpec: ProtocolCommand = {
  command: 'solve',
  about:
    'work out the exact probability of each outcome, as a polynomial in the loss rate, or in the chance of a crash',
  value: 'number',
  leftOut: [],
  addOptions: (command) => {
    command
      .option('--states <number>', 'stop at so many states (default: 500 thousand)')
      .option(
        '--max-work <number>',
        `refuse a system that needs more units of work (default: ${DEFAULT_WORK_LIMIT / 1e6} million)`,
      )
      .option('--json', 'as one JSON object');
  },
  examples: ['paxos-round --nodes 5 --loss 0.2', 'two-generals --messages 5 --json', './raft.ts --nodes 3'],
  details: `
The JSON object: experiment, parameters (defaults included), outcomes (for each its coefficients, of 1, p, p², … where p
is the loss rate, as decimal strings, and its value at --loss), states (how many were visited), seconds. Where nothing is
lost, as in commit, p is the chance of a crash, and the value that at --crash.

Where runs may go on for any time, an outcome is one polynomial over another: it has the coefficients of its numerator and
of its denominator. Its value is null at a loss rate at which runs may never end.

Where the loss rate is not that of all messages, as in snapshot, it is no unknown: an outcome has its value at --loss alone.

Where --states stops it, an outcome has the bounds low and high of its value in place of coefficients, and the exit code
is ${CUT_OFF}. A system that exceeds --max-work is refused, with exit code 2.`,
  run: solveCommand,
};

function solveCommand({ protocol }: Target, flags: Flags, leftOut: readonly string[]): void {
  const system = protocol(parseParameters(protocol, flags, leftOut));
  const began = performance.now();
  const solved = solveWithinLimits(system, flags);
  const seconds = (performance.now() - began) / 1000;
  stdout.write(
    flags.json ? `${JSON.stringify(asJson(system, solved, seconds))}\n` : asTable(system, solved, seconds),
  );
  if (!solved.complete) {
    throw new CommandError(
      `It was cut off at ${whole(solved.states)} states: what is shown are bounds of the probabilities.`,
      CUT_OFF,
    );
  }
}

function solveWithinLimits(system: System, { states, maxWork }: Flags): Solved {
  const limits = {
    ...(typeof states === 'string' && { states: parseNumber('states', states) }),
    ...(typeof maxWork === 'string' && {
      work: checkInteger('--max-work', parseNumber('max-work', maxWork), 1),
    }),
  };
  try {
    return solve(system, { limits, ...unknownsOf(system) });
  } catch (error) {
    if (!(error instanceof WorkLimitError)) throw error;
    throw new ArgumentError(
      `${error.reason} Estimate the probabilities with quorumlab sample, solve a smaller system, or raise the limit ` +
        `with --max-work ${10 * error.limit}.`,
    );
  }
}

/** The parameter that a system is solved for, by its name; undefined where it has neither. */
const solvedFor = ({ parameters }: System) => ['loss', 'crash'].find((name) => name in parameters);

/** The loss rate is what `solve` takes by itself, where it is the network's. */
const unknownsOf = (system: System) => {
  const name = solvedFor(system);
  return name === 'loss' ? {} : { unknowns: name === undefined ? [] : [name] };
};

/** The value at which the probabilities are shown. */
const shownAt = (system: System): number => Number(system.parameters[solvedFor(system) ?? ''] ?? 0);

function asJson(system: System, { outcomes, states, complete }: Solved, seconds: number) {
  const point = shownAt(system);
  return {
    experiment: system.name,
    parameters: system.parameters,
    outcomes: Object.fromEntries(
      Object.entries(outcomes).map(([outcome, solution]) => [
        outcome,
        solutionToJson(solution, complete, point),
      ]),
    ),
    states,
    seconds: Number(seconds.toFixed(3)),
  };
}

/** An outcome as `--json` prints it: a polynomial, one over another, or bounds. */
export function solutionToJson(solution: Solution, complete: boolean, point: number): object {
  if (!complete) return { low: valueAt(solution.lower, point), high: valueAt(solution.upper, point) };
  const value = valueAt(solution, point);
  if (solution.unknowns.length === 0) return { value };
  return isPolynomial(solution)
    ? { coefficients: solution.coefficients, value }
    : {
        numerator: solution.numerator.coefficients,
        denominator: solution.denominator.coefficients,
        value,
      };
}

const isPolynomial = ({ denominator }: Solution): boolean => denominator.degree === 0;

/** Null where it has none: runs may never end there. */
function valueAt(curve: Pick<Solution, 'at'>, point: number): number | null {
  try {
    return curve.at(point).value;
  } catch (error) {
    if (error instanceof ArgumentError) return null;
    throw error;
  }
}

function asTable(
  system: System,
  { outcomes, states, complete, unknowns, growth }: Solved,
  seconds: number,
): string {
  const parameters = Object.entries(system.parameters).map(([name, value]) => `${name} ${value}`);
  const point = shownAt(system);
  const digits = (curve: Pick<Solution, 'at'>) => valueAt(curve, point)?.toFixed(6) ?? 'none';
  const rows = Object.entries<Solution>(outcomes).map(([outcome, solution]) =>
    complete
      ? [outcome, digits(solution), degreesOf(solution)]
      : [outcome, `${digits(solution.lower)} to ${digits(solution.upper)}`, ''],
  );
  const degree = `degree in the ${solvedFor(system) === 'crash' ? 'chance of a crash' : 'loss rate'}`;
  const lines = [
    [system.name, parameters.join(', ')].filter((text) => text !== '').join(': '),
    '',
    ...alignColumns([['outcome', 'probability', degree], ...rows], [1, 2]),
    '',
    `${whole(states)} states in ${seconds.toFixed(2)} s${complete && unknowns.length > 0 ? '; --json has the coefficients' : ''}`,
    ...formatGrowth({ growth }),
  ];
  return `${lines.join('\n')}\n`;
}

/** Nothing where the loss rate is not the network's, and so not what was solved for. */
const degreesOf = (solution: Solution): string =>
  solution.unknowns.length === 0
    ? ''
    : isPolynomial(solution)
      ? String(solution.degree)
      : `${solution.numerator.degree} over ${solution.denominator.degree}`;
