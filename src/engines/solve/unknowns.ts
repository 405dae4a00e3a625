import type { Crash } from '../../model/faults.js';
import { rejectUnmetNeed } from '../../model/network-requirements.js';
import type { System } from '../../model/system.js';
import { checkArray, checkString } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { constantPolynomial, ONE, type Polynomial, unknownPolynomial } from './algebra/polynomial.js';
import { toRational } from './algebra/rational-number.js';

/** All probabilities of a system, as polynomials: an unknown where it was asked for, else the number in the system. */
export interface Unknowns {
  /** As they were asked for. The index of each is its number in polynomials. */
  readonly names: readonly string[];
  /** The value of each unknown in the system; undefined for a flip that no node has made yet. */
  readonly values: readonly (number | undefined)[];
  readonly loss: (rate: number) => Polynomial;
  readonly duplication: () => Polynomial;
  /** The probability of a crash; 1 where the crash gives none. */
  readonly crash: (crash: Crash) => Polynomial;
  /**
   * The probability that a flip shows 1; undefined for a toss whose sides are all equally likely.
   *
   * @throws ArgumentError where an unknown has that name, and the toss has no probability, or several
   */
  readonly flip: (name: string, chance: number | undefined) => Polynomial | undefined;
  /**
   * To be called when all states were visited.
   *
   * @throws ArgumentError for an unknown that is a flip which no node makes
   */
  readonly checkAllMet: () => void;
}

/** How many unknowns a polynomial may have. */
const MOST = 3;
const EXAMPLES = "'loss', 'loss 0.02', 'duplication', 'crash', 'crash 0.1', 'toss coin'";

/**
 * Finds the unknowns in a system.
 *
 * @param names default: the loss rate, where all links have one
 * @throws ArgumentError for an unknown name, or one of something that the system does not have; the error says what there is
 */
export function resolveUnknowns(system: System, names: readonly string[] | undefined): Unknowns {
  const usual = typeof system.network.loss === 'number' ? ['loss'] : [];
  const given = checkArray('unknowns of solve', names ?? usual);
  const asked = given.map((name, i) => named(checkString(`unknowns[${i}] of solve`, name), system));
  if (asked.length > MOST) {
    throw new ArgumentError(`solve takes up to ${MOST} unknowns, but was given ${asked.length}.`);
  }
  refuseTwice(asked);
  const values = asked.map(({ value }) => value);
  const flipped = new Set<string>();
  /** The unknown of that kind with that value; where there is none, the number. */
  const either = (kind: Asked['kind'], number: number): Polynomial => {
    const at = asked.findIndex((one) => one.kind === kind && one.value === number);
    return at < 0 ? constantPolynomial(toRational(number)) : unknownPolynomial(at);
  };

  return {
    names: asked.map(({ name }) => name),
    values,
    loss: (rate) => either('loss', rate),
    duplication: () => either('duplication', system.network.duplication),
    crash: ({ chance }) => (chance === undefined ? ONE : either('crash', chance)),
    flip: (toss, chance) => {
      if (chance !== undefined) flipped.add(toss);
      const at = asked.findIndex((one) => one.toss === toss);
      if (at < 0) return chance === undefined ? undefined : constantPolynomial(toRational(chance));
      const { name } = asked[at] as Asked;
      if (chance === undefined) {
        throw refusal(
          name,
          `${toss} is tossed by toss: only what is tossed by flip('${toss}', …) has a chance`,
        );
      }
      const before = values[at] ?? chance;
      if (before !== chance) {
        throw refusal(name, `${toss} is flipped with the chances ${before} and ${chance}: it needs one`);
      }
      values[at] = chance;
      return unknownPolynomial(at);
    },
    checkAllMet: () => {
      for (const { name, toss } of asked.filter((_, i) => values[i] === undefined)) {
        const there = flipped.size === 0 ? 'nothing is flipped' : `flipped is ${[...flipped].join(', ')}`;
        throw refusal(name, `no node ever makes flip('${toss}', …): ${there}`);
      }
    },
  };
}

/** An unknown that is asked for. */
interface Asked {
  readonly name: string;
  readonly kind: 'loss' | 'duplication' | 'crash' | 'toss';
  /** Its value in the system: it stands for all losses, or all crashes, with this number. */
  readonly value: number | undefined;
  /** The name of the toss. */
  readonly toss?: string;
}

function named(name: string, system: System): Asked {
  const { network, faults } = system;
  const [kind, ...rest] = name.split(' ');
  const which = rest.length > 0 ? rest.join(' ') : null;
  if (kind === 'loss') {
    const { loss } = network;
    const rates =
      typeof loss === 'number' ? [loss] : loss.flatMap((row, from) => row.filter((_, to) => to !== from));
    if (rates.length === 0) throw refusal(name, 'this system has no links');
    return { name, kind, value: oneOf(name, which, rates, 'link has that loss rate') };
  }
  if (kind === 'crash') {
    const chances = faults.crash.flatMap(({ chance }) => chance ?? []);
    if (chances.length === 0) {
      throw refusal(name, 'no crash of this system is random: { node: 0, at: 0, chance: 0.1 } would be');
    }
    return { name, kind, value: oneOf(name, which, chances, 'crash has that chance') };
  }
  if (kind === 'toss' && which !== null && which !== '') return { name, kind, value: undefined, toss: which };
  if (name === 'duplication') {
    rejectUnmetNeed(
      'noDuplicates',
      system,
      'duplicates messages where that is unknown',
      'to solve for something else',
    );
    return { name, kind: name, value: network.duplication };
  }
  throw new ArgumentError(
    `unknowns of solve names '${name}', which it does not know; it takes such as ${EXAMPLES}.`,
  );
}

/**
 * Finds the number that a name stands for.
 *
 * @param which the number as it is written in the name; null where the name has none
 */
function oneOf(name: string, which: string | null, numbers: readonly number[], none: string): number {
  const there = [...new Set(numbers)].sort((a, b) => a - b);
  const found = there.find((one) =>
    which === null ? there.length === 1 : which.trim() !== '' && one === Number(which),
  );
  if (found !== undefined) return found;
  if (which !== null) throw refusal(name, `no ${none}: there is ${there.join(', ')}`);
  throw refusal(name, `there are several: say ${there.map((one) => `'${name} ${one}'`).join(' or ')}`);
}

/** Refuses two names for the same unknown: 'loss' and 'loss 0.2' may be one. */
function refuseTwice(asked: readonly Asked[]): void {
  for (const [i, { name, kind, value, toss }] of asked.entries()) {
    const same = asked
      .slice(0, i)
      .find((other) => other.kind === kind && other.value === value && other.toss === toss);
    if (same === undefined) continue;
    const twice = same.name === name ? 'twice' : `and '${name}', which is the same`;
    throw new ArgumentError(`unknowns of solve names '${same.name}' ${twice}.`);
  }
}

const refusal = (name: string, why: string): ArgumentError =>
  new ArgumentError(`unknowns of solve names '${name}', but ${why}.`);
