/*
 * An *unknown* is a probability of a system that `solve` keeps as a variable. This file resolves the option `unknowns`
 * before the solver starts, and then gives `transitions.ts` each probability as a polynomial. For example, with
 * `unknowns: ['loss']`, a loss rate of 0.2 becomes the variable p, while a crash with `chance: 0.1` becomes the
 * constant 1/10. A *flip* is a toss of a coin that shows 1 with a given probability.
 */
import type { Crash } from '../../model/faults.js';
import { rejectUnmetNeed } from '../../model/network-requirements.js';
import type { Parameters, System } from '../../model/system.js';
import { checkArray, checkString, formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { losesOnlyMarkers } from '../built-ins/specification.js';
import {
  constantPolynomial,
  MAX_UNKNOWNS,
  ONE,
  type Polynomial,
  unknownPolynomial,
} from './algebra/polynomial.js';
import { toRational } from './algebra/rational-number.js';

/** The probabilities of a system as polynomials: a variable for each unknown, and a constant otherwise. */
export interface Unknowns {
  /** The names of the unknowns, in the order that polynomials use. */
  readonly names: readonly string[];
  /** The value of each unknown in the system, or undefined for a flip that has not occurred yet. */
  readonly values: readonly (number | undefined)[];
  readonly loss: (rate: number) => Polynomial;
  readonly duplication: () => Polynomial;
  /** The probability of a crash, or 1 if it has no `chance`. */
  readonly crash: (crash: Crash) => Polynomial;
  /**
   * The probability that a flip shows 1, or undefined for a uniform toss.
   *
   * @throws ArgumentError if the toss is an unknown but is uniform or has several different probabilities
   */
  readonly flip: (name: string, chance: number | undefined) => Polynomial | undefined;
  /**
   * Call this after all states have been visited.
   *
   * @throws ArgumentError if an unknown names a flip that never occurred
   */
  readonly checkAllFlipsOccurred: () => void;
}

const EXAMPLES = "'loss', 'loss 0.02', 'duplication', 'crash', 'crash 0.1', 'toss coin'";

/**
 * Resolves the names of unknowns against a system.
 *
 * @param names default: the loss rate, if all links have the same
 * @throws ArgumentError if a name is invalid or matches nothing in the system
 */
export function resolveUnknowns(system: System, names: readonly string[] | undefined): Unknowns {
  const defaults = typeof system.network.loss === 'number' ? ['loss'] : [];
  const given = checkArray('unknowns of solve', names ?? defaults);
  const unknowns = given.map((name, i) => parseUnknown(checkString(`unknowns[${i}] of solve`, name), system));
  if (unknowns.length > MAX_UNKNOWNS) {
    throw new ArgumentError(
      `solve takes up to ${MAX_UNKNOWNS} unknowns, but was given ${unknowns.length}. Leave some at their values in the system.`,
    );
  }
  rejectDuplicates(unknowns);
  const values = unknowns.map(({ value }) => value);
  const flipped = new Set<string>();
  /** Returns the unknown of this kind and value if there is one, and otherwise the constant. */
  const variableOrConstant = (kind: Unknown['kind'], number: number): Polynomial => {
    const at = unknowns.findIndex((one) => one.kind === kind && one.value === number);
    return at < 0 ? constantPolynomial(toRational(number)) : unknownPolynomial(at);
  };

  return {
    names: unknowns.map(({ name }) => name),
    values,
    loss: (rate) => variableOrConstant('loss', rate),
    duplication: () => variableOrConstant('duplication', system.network.duplication),
    crash: ({ chance }) => (chance === undefined ? ONE : variableOrConstant('crash', chance)),
    flip: (toss, chance) => {
      if (chance !== undefined) flipped.add(toss);
      const at = unknowns.findIndex((one) => one.toss === toss);
      if (at < 0) return chance === undefined ? undefined : constantPolynomial(toRational(chance));
      const { name } = unknowns[at] as Unknown;
      if (chance === undefined) {
        throw createUnknownError(
          name,
          `toss('${toss}', …) has equally likely faces. Use flip('${toss}', chance) to give it a probability`,
        );
      }
      const before = values[at] ?? chance;
      if (before !== chance) {
        throw createUnknownError(
          name,
          `it is flipped with two probabilities, ${before} and ${chance}. Give each flip its own name`,
        );
      }
      values[at] = chance;
      return unknownPolynomial(at);
    },
    checkAllFlipsOccurred: () => {
      for (const { name, toss } of unknowns.filter((_, i) => values[i] === undefined)) {
        const available =
          flipped.size === 0 ? 'This protocol has no flips' : `The flips are: ${[...flipped].join(', ')}`;
        throw createUnknownError(name, `no node calls flip('${toss}', …). ${available}`);
      }
    },
  };
}

/** Returns the check that a solution without unknowns makes of the loss rate at which it is evaluated. */
export function createLossCheck(system: System): (loss: number) => void {
  const isSnapshot = losesOnlyMarkers(system);
  // 0 also serves as a placeholder, except where the roles lose messages and a reader would take it for their rate.
  const rates = isSnapshot ? [system.parameters.loss] : [0, system.network.loss];
  return (loss) => {
    if (rates.includes(loss)) return;
    const remedy = isSnapshot
      ? `Build the system with it: solve(snapshot({ ${formatArguments({ ...system.parameters, loss })} })).`
      : "Solve for the rate, as with { unknowns: ['loss'] }, or write at({}) for the system's own rates.";
    throw new ArgumentError(
      `The loss rate is no unknown of this solution, so at(${loss}) cannot apply it. ${remedy}`,
    );
  };
}

const formatArguments = (parameters: Parameters): string =>
  Object.entries(parameters)
    .map(([name, value]) => `${name}: ${formatValue(value)}`)
    .join(', ');

interface Unknown {
  readonly name: string;
  readonly kind: 'loss' | 'duplication' | 'crash' | 'toss';
  /** Its value in the system. The unknown replaces every loss rate, or crash probability, with this value. */
  readonly value: number | undefined;
  /** The name of the toss. */
  readonly toss?: string;
}

function parseUnknown(name: string, system: System): Unknown {
  const { network, faults } = system;
  const [kind, ...rest] = name.split(' ');
  const which = rest.length > 0 ? rest.join(' ') : null;
  if (kind === 'loss') {
    const { loss } = network;
    const rates =
      typeof loss === 'number' ? [loss] : loss.flatMap((row, from) => row.filter((_, to) => to !== from));
    if (rates.length === 0) throw createUnknownError(name, 'this system has no links');
    return { name, kind, value: selectValue(name, which, rates, 'link has that loss rate. The rates are') };
  }
  if (kind === 'crash') {
    const chances = faults.crash.flatMap(({ chance }) => chance ?? []);
    if (chances.length === 0) {
      throw createUnknownError(
        name,
        'this system has no random crash. Add one, such as { node: 0, at: 0, chance: 0.1 }',
      );
    }
    return {
      name,
      kind,
      value: selectValue(name, which, chances, 'crash has that probability. The probabilities are'),
    };
  }
  if (kind === 'toss' && which !== null && which !== '') return { name, kind, value: undefined, toss: which };
  if (name === 'duplication') {
    rejectUnmetNeed(
      'noDuplicates',
      system,
      'duplicates messages when duplication is an unknown',
      'a different unknown',
    );
    return { name, kind: name, value: network.duplication };
  }
  throw new ArgumentError(
    `Cannot solve for '${name}': it is not a valid unknown. Use a name such as ${EXAMPLES}.`,
  );
}

/**
 * Finds the probability in the system that an unknown refers to.
 *
 * @param which the number in the name, as in 'loss 0.02', or null if there is none
 */
function selectValue(
  name: string,
  which: string | null,
  numbers: readonly number[],
  notFound: string,
): number {
  const available = [...new Set(numbers)].sort((a, b) => a - b);
  const found = available.find((one) =>
    which === null ? available.length === 1 : which.trim() !== '' && one === Number(which),
  );
  if (found !== undefined) return found;
  if (which !== null) throw createUnknownError(name, `no ${notFound}: ${available.join(', ')}`);
  throw createUnknownError(
    name,
    `it has several values in this system. Choose ${available.map((one) => `'${name} ${one}'`).join(' or ')}`,
  );
}

/** Rejects two names for the same unknown, such as 'loss' and 'loss 0.2'. */
function rejectDuplicates(unknowns: readonly Unknown[]): void {
  for (const [i, { name, kind, value, toss }] of unknowns.entries()) {
    const same = unknowns
      .slice(0, i)
      .find((other) => other.kind === kind && other.value === value && other.toss === toss);
    if (same === undefined) continue;
    const twice = same.name === name ? 'twice' : `and '${name}', which are the same unknown`;
    throw new ArgumentError(`\`unknowns\` of solve lists '${same.name}' ${twice}. Remove one.`);
  }
}

const createUnknownError = (name: string, why: string): ArgumentError =>
  new ArgumentError(`Cannot solve for '${name}': ${why}.`);
