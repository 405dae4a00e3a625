import { invalidArgument } from '../util/argument-checks.js';
import { checkDelay, type Delay } from './network.js';

/** The parameters of each distribution, in the order of its string form. */
const PARAMETERS: { readonly [law: string]: readonly string[] } = {
  constant: ['delay'],
  uniform: ['low', 'high'],
  exponential: ['mean'],
  pareto: ['shape', 'least'],
};

const DECIMAL = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i;

/**
 * Parses the string form of a delay, used on the command line and in sweep grids: `constant:MS`, `uniform:FROM:TO`,
 * `exponential:MEAN` or `pareto:SHAPE:MINIMUM`.
 *
 * @throws ArgumentError for any other string, or for parameters out of range
 * @example
 * parseDelay('uniform:1:4')   // { law: 'uniform', low: 1, high: 4 }
 */
export function parseDelay(text: string): Delay {
  const [law = '', ...given] = text.split(':').map((part) => part.trim());
  const names = Object.hasOwn(PARAMETERS, law) ? (PARAMETERS[law] as readonly string[]) : null;
  if (names?.length !== given.length || !given.every((number) => DECIMAL.test(number))) {
    throw invalidArgument(
      'delay',
      'constant:MS, uniform:FROM:TO, exponential:MEAN or pareto:SHAPE:MINIMUM',
      text,
    );
  }
  return checkDelay({
    law,
    ...Object.fromEntries(names.map((name, i) => [name, Number(given[i])])),
  } as Delay);
}

/** Returns the string that {@link parseDelay} parses into this delay. */
export const serializeDelay = (delay: Delay): string =>
  [
    delay.law,
    ...(PARAMETERS[delay.law] as readonly string[]).map(
      (name) => (delay as unknown as Record<string, number>)[name],
    ),
  ].join(':');
