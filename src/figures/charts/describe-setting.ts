/* Puts the values of a parameter into words for a caption. */

import { formatChance } from '../../engines/compare/rows/facts.js';
import { lookUp, type Quantity } from '../../experiments/wording.js';
import { type Delay, parseDelay } from '../../model/network.js';
import { formatList } from '../../util/text/format-text.js';
import { formatNumeral, isShare } from '../core/format-text.js';
import { describeColumn, findWords } from './axis-titles.js';

/** A phrase that can follow "with", such as '5 nodes' or 'a timeout of 10 ms'. */
export interface Setting {
  readonly text: string;
  /** Left out in parentheses. */
  readonly article?: Quantity['article'];
  /** The number of nodes comes first in a list. */
  readonly isSize?: boolean;
}

export const formatWithArticle = ({ article, text }: Setting): string =>
  article ? `${article} ${text}` : text;

/**
 * More numbers than this are given as a range. 'or' lists the values of different lines, which the legend repeats. 'and' lists the
 * points that one line joins, which no axis shows, so more of them are named.
 */
const MAX_VALUES = { or: 6, and: 12 };

/** The values of a switch. A sweep stores a boolean as 'true' or 'false'. */
const SWITCH = { true: 'on', yes: 'on', on: 'on', false: 'off', no: 'off', off: 'off' };

type Conjunction = 'or' | 'and';

/** Describes the values of a parameter: '3, 5 or 9 nodes', '20% message loss', 'a timeout of 10 ms', 'retries = 3'. */
export function describeValues(
  parameter: string,
  values: readonly unknown[],
  systems: readonly string[],
  conjunction: Conjunction = 'or',
): Setting {
  const quantity = describeColumn(parameter, systems);
  const areNumbers = values.every((value) => typeof value === 'number');
  const areChances = areNumbers && isShare(parameter) && values.every((value) => value <= 1);
  const texts = areNumbers
    ? values
        .toSorted((a, b) => a - b)
        .map((value) => (areChances ? formatChance(value) : formatNumeral(value)))
    : values.map(String);
  const isRange = areNumbers && texts.length > MAX_VALUES[conjunction];
  const listed = isRange ? `${texts[0]} to ${texts.at(-1)}` : formatList(texts, conjunction);

  const usual = areChances
    ? { text: `${listed} ${quantity.noun}` }
    : areNumbers
      ? { ...describeNumbers(quantity, listed), isSize: parameter === 'nodes' }
      : parameter === 'delay'
        ? { text: formatList(texts.map(formatDelay), conjunction) }
        : describeWords(quantity, texts, conjunction);
  const phrase = findWords(systems, ({ settings }) => lookUp(settings, parameter));
  return phrase === undefined ? usual : { text: phrase(listed, formatWithArticle(usual)) };
}

function describeNumbers({ noun, unit, singular, article }: Quantity, listed: string): Setting {
  if (singular !== undefined) return { text: `${listed} ${listed === '1' ? singular : noun}` };
  const amount = unit === undefined ? listed : `${listed}${unit === '%' ? '' : ' '}${unit}`;
  return article === undefined || article === 'the'
    ? { text: `${noun} = ${amount}` }
    : { article, text: `${noun} of ${amount}` };
}

function describeWords(
  { noun, article }: Quantity,
  words: readonly string[],
  conjunction: Conjunction,
): Setting {
  const positions = words.flatMap((word) => lookUp(SWITCH, word) ?? []);
  if (positions.length === words.length) return { text: `${noun} ${formatList(positions, conjunction)}` };
  if (article === 'the') return { article, text: `${formatList(words, conjunction)} ${noun}` };
  return {
    text: `${noun} ${formatList(
      words.map((word) => `“${word}”`),
      conjunction,
    )}`,
  };
}

/** Puts the text of a delay into words. A user's function may take words of its own, which stay as they are. */
export function formatDelay(text: string): string {
  const delay = readDelay(text);
  switch (delay?.law) {
    case 'constant':
      return `delays of ${delay.delay} ms`;
    case 'uniform':
      return `uniform delays of ${delay.low} to ${delay.high} ms`;
    case 'exponential':
      return `exponential delays of mean ${delay.mean} ms`;
    case 'pareto':
      return `Pareto delays of minimum ${delay.least} ms and shape ${delay.shape}`;
    default:
      return `${text} delays`;
  }
}

/** Parses a grid's form, 'pareto:SHAPE:LEAST', or a provenance's, 'pareto(LEAST, SHAPE)'. Only the latter is split and reversed. */
function readDelay(text: string): Delay | undefined {
  const [law = '', ...numbers] = text.split(/[(), ]+/).filter(Boolean);
  try {
    return parseDelay([law, ...(law === 'pareto' ? numbers.reverse() : numbers)].join(':'));
  } catch {
    return undefined;
  }
}
