import { formatValue } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { checkDelay, type Delay } from './network.js';

/** Of each law, the numbers that its text has, in their order. */
const NUMBERS: { readonly [law: string]: readonly string[] } = {
  constant: ['delay'],
  uniform: ['low', 'high'],
  exponential: ['mean'],
  pareto: ['shape', 'least'],
};

const DECIMAL = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i;

/**
 * The delay that a text says, where only texts go: on a command line, or in the grid of a sweep. They are
 * `constant:MS`, `uniform:FROM:TO`, `exponential:MEAN` and `pareto:SHAPE:MINIMUM`.
 *
 * @throws ArgumentError for any other text, and for numbers that the law does not allow
 * @example
 * delayOf('uniform:1:4')   // { law: 'uniform', low: 1, high: 4 }
 */
export function parseDelay(text: string): Delay {
  const [law = '', ...given] = text.split(':').map((part) => part.trim());
  const names = Object.hasOwn(NUMBERS, law) ? (NUMBERS[law] as readonly string[]) : null;
  if (names?.length !== given.length || !given.every((number) => DECIMAL.test(number))) {
    throw new ArgumentError(
      `delay must be constant:MS, uniform:FROM:TO, exponential:MEAN or pareto:SHAPE:MINIMUM, but is ${formatValue(text)}.`,
    );
  }
  return checkDelay({
    law,
    ...Object.fromEntries(names.map((name, i) => [name, Number(given[i])])),
  } as Delay);
}

/** The text that {@link parseDelay} reads as this delay. */
export const serializeDelay = (delay: Delay): string =>
  [
    delay.law,
    ...(NUMBERS[delay.law] as readonly string[]).map(
      (name) => (delay as unknown as Record<string, number>)[name],
    ),
  ].join(':');
