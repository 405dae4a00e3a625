import type { Command } from 'commander';
import { range } from '../engines/simulate/sweep.js';
import type { ParameterSpec } from '../experiments/define-experiment.js';
import type { InferredParameter, Protocol } from '../loader/protocol-from-export.js';
import { ArgumentError } from '../util/errors.js';

/** What commander read: the text after each flag. */
export type Flags = { readonly [name: string]: string | boolean | undefined };

type Spec = ParameterSpec | InferredParameter;

/** Whether its values are taken as the texts that they are. */
const isOfWords = (spec: Spec): boolean =>
  spec.kind === 'word' ||
  spec.kind === 'delay' ||
  (spec.kind === 'undeclared' && typeof spec.default === 'string');

const isSwitch = (spec: Spec): boolean => spec.kind === 'undeclared' && typeof spec.default === 'boolean';

/** What a parameter may be: `1 to 1000, default 5`; nothing where nothing is known. */
export function describeRange(spec: Spec): string {
  switch (spec.kind) {
    case 'whole':
      return `${spec.least} to ${spec.most}, default ${spec.default}`;
    case 'probability':
      return `0 to 1, default ${spec.default}`;
    case 'number':
      return `at least ${spec.least}, default ${spec.default}`;
    case 'delay':
      return `constant:MS, uniform:FROM:TO, exponential:MEAN or pareto:SHAPE:MINIMUM; default ${spec.default}`;
    case 'word':
      return `${spec.choices.join(', ')}; default ${spec.default}`;
    case 'undeclared':
      return spec.default === undefined ? '' : `default ${spec.default}`;
  }
}

/** The flag of a parameter: `--max-term` of maxTerm. (To commander `--no-…` would mean something else.) */
export const toFlag = (parameter: string): string =>
  `--${/^no[A-Z]/.test(parameter) ? parameter : parameter.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

/**
 * Gives a command a flag for each parameter of a protocol.
 *
 * @param placeholder what stands for the value in the help
 * @param leftOut parameters that mean nothing to the command, or whose flag is its own
 */
export function addParameterFlags(
  command: Command,
  { parameters }: Pick<Protocol, 'parameters'>,
  placeholder: string,
  leftOut: readonly string[],
): void {
  for (const [name, spec] of Object.entries(parameters)) {
    if (leftOut.includes(name)) continue;
    const value = isOfWords(spec) ? placeholder.replace('number', 'word') : placeholder;
    const limits = describeRange(spec);
    command.option(
      `${toFlag(name)} ${isSwitch(spec) ? '[true or false]' : `<${value}>`}`,
      spec.about === '' ? limits : `${spec.about}${limits === '' ? '' : ` (${limits})`}`,
    );
  }
}

/** The texts given for a protocol's parameters, in the order of its parameters. */
export function getParameterTexts(
  { parameters }: Pick<Protocol, 'parameters'>,
  flags: Flags,
  leftOut: readonly string[],
): Map<string, string> {
  const texts = new Map<string, string>();
  for (const name of Object.keys(parameters)) {
    const text = flags[name];
    if (text !== undefined && !leftOut.includes(name)) texts.set(name, String(text));
  }
  return texts;
}

/** The values given for a protocol's parameters, one each, where it is run as it is and not swept. */
export function parseParameters(
  protocol: Pick<Protocol, 'parameters'>,
  flags: Flags,
  leftOut: readonly string[],
): { readonly [name: string]: number | string } {
  const texts = [...getParameterTexts(protocol, flags, leftOut)];
  return Object.fromEntries(
    texts.map(([name, text]) => [name, oneValue(name, text, protocol.parameters[name] as Spec)]),
  );
}

const DECIMAL = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i;

/** The number a text is. @throws ArgumentError where it is none; the range is checked by whoever takes it */
export function parseNumber(flag: string, text: string): number {
  if (DECIMAL.test(text.trim())) return Number(text);
  throw new ArgumentError(`--${flag} must be a number, but is '${text}'.`);
}

/** One value, where a sweep would take several. A word is taken as it stands: the experiment knows its own. */
function oneValue(name: string, text: string, spec: Spec): number | string {
  if (isOfWords(spec)) return text;
  const flag = toFlag(name).slice(2);
  return isWord(flag, text, spec) ? text : oneNumber(flag, text);
}

/** The values of a list: words, `none,half-quorum`, or what {@link parseNumberList} takes. */
export function parseValueList(
  name: string,
  text: string,
  spec: Spec,
): string | number | (number | string)[] {
  const flag = toFlag(name).slice(2);
  const words = text.split(',').map((word) => word.trim());
  if (!isOfWords(spec) && !words.every((word) => isWord(flag, word, spec)))
    return parseNumberList(flag, text);
  return words.length === 1 ? text : noneTwice(flag, words);
}

/** Whether a text stands for itself where a number could stand, too. */
function isWord(flag: string, text: string, spec: Spec): boolean {
  if (spec.kind !== 'undeclared') return false;
  if (typeof spec.default === 'number') return text === 'Infinity';
  if (typeof spec.default === 'boolean') {
    if (text === 'true' || text === 'false') return true;
    throw new ArgumentError(`--${flag} must be true or false, but is '${text}'.`);
  }
  return !/^[+-]?[.\d]/.test(text);
}

function noneTwice<Item extends number | string>(flag: string, items: Item[]): Item[] {
  const twice = items.find((item, i) => items.indexOf(item) !== i);
  if (twice !== undefined) throw new ArgumentError(`--${flag} names ${twice} twice.`);
  return items;
}

/** One number, where a sweep would take several. */
function oneNumber(flag: string, text: string): number {
  if (DECIMAL.test(text.trim()) || !/[,:]/.test(text)) return parseNumber(flag, text);
  throw new ArgumentError(
    `--${flag} takes one number here, but is '${text}'; for several there is quorumlab sweep.`,
  );
}

/**
 * The numbers of a list: `3,5,7`, or a range `first:last:step`, or both: `0,0.1:0.9:0.2,1`.
 *
 * @returns a single number where the text is one
 */
export function parseNumberList(flag: string, text: string): number | number[] {
  if (DECIMAL.test(text.trim())) return Number(text);
  const numbers = text.split(',').flatMap((item) => {
    const parts = item.split(':');
    if (parts.length === 1 && DECIMAL.test(item.trim())) return [Number(item)];
    if (parts.length !== 3 || !parts.every((part) => DECIMAL.test(part.trim()))) {
      throw new ArgumentError(
        `--${flag} takes numbers, such as 0.2, lists, such as 3,5,7, or ranges first:last:step, such as 0:1:0.05, ` +
          `but is '${text}'.`,
      );
    }
    const [first, last, step] = parts.map(Number) as [number, number, number];
    if (first > last)
      throw new ArgumentError(`--${flag} is a range from ${first} down to ${last}; begin with the lesser.`);
    if (!(step > 0))
      throw new ArgumentError(`--${flag} is a range with the step ${step}; it must be above 0.`);
    return range(first, last, step);
  });
  return noneTwice(flag, numbers);
}
