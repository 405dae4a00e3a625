/* Puts a parameter into words for a caption: what its axis shows, and which values it has. */

import { describeDelay, formatChance } from '../../engines/compare/rows/facts.js';
import { lookUp } from '../../experiments/wording.js';
import { parseDelay } from '../../model/network.js';
import { formatAxisName, formatNumeral, isShare, singular, stripTitle } from '../core/format-text.js';
import { findWords, renameParameter, titleParameter } from './axis-titles.js';

/** A phrase that can follow "with", such as '5 nodes' or 'a timeout of 10 ms'. */
export interface Setting {
  readonly text: string;
  /** Left out in parentheses. */
  readonly article?: 'a' | 'an' | 'the';
  /** The number of nodes comes first in a list. */
  readonly isSize?: boolean;
}

export const formatWithArticle = ({ article, text }: Setting): string =>
  article ? `${article} ${text}` : text;

const COUNTS =
  /^(crashed |faulty )?(node|traitor|round|message|trie|retrie|copie|attempt|leader|acceptor|participant|replica|client|update|initiator)s$/;

const NOUNS = {
  crashed: 'crashed nodes',
  'nodes down from the start': 'crashed nodes',
  'messages (parameter)': 'messages',
  'time (parameter)': 'time',
  'protocol (parameter)': 'protocol',
  fifo: 'FIFO ordering',
};

/** Names what an axis shows, for a sentence: 'Timeout (ms)' gives 'timeout', and 'Nodes' gives 'the number of nodes'. */
export function nameTitle(title: string): string {
  const [, mean, quantity = '', at] =
    /^(mean )?(.*?)( at)?(?: \([mµun]?s\))?$/s.exec(stripTitle(title)) ?? [];
  const noun = at ? `${quantity} time` : (lookUp(NOUNS, quantity) ?? quantity);
  return COUNTS.test(noun) ? `${mean ?? 'the '}number of ${noun}` : `${mean ?? ''}${noun}`;
}

const MAX_VALUES = 6;

/** Describes the values of a parameter: '3, 5 or 9 nodes', '20% loss', 'a timeout of 10 ms'. */
export function describeValues(
  parameter: string,
  values: readonly unknown[],
  systems: readonly string[],
  conjunction: 'or' | 'and' = 'or',
): Setting {
  const areNumbers = values.every((value) => typeof value === 'number');
  const list = (format: (value: never) => string): string => {
    const sorted = areNumbers ? values.toSorted((a, b) => Number(a) - Number(b)) : values;
    const texts = sorted.map((value) => format(value as never));
    if (areNumbers && texts.length > MAX_VALUES) return `${texts[0]} to ${texts.at(-1)}`;
    return [texts.slice(0, -1).join(', '), texts.at(-1)].filter(Boolean).join(` ${conjunction} `);
  };
  const name = lookUp(NOUNS, parameter) ?? formatAxisName(renameParameter(parameter, systems));
  const isChance = areNumbers && isShare(parameter) && values.every((value) => value <= 1);
  const listed = list(isChance ? formatChance : areNumbers ? formatNumeral : String);

  const describeWords = (): Setting => {
    if (values.every((value) => /^(true|false|yes|no|on|off)$/.test(String(value))))
      return { text: `${name} ${list((value) => (/true|yes|on/.test(value) ? 'on' : 'off'))}` };
    if (parameter === 'delay') return { text: list(formatDelay) };
    if (/^(protocol|topology|strategy)$/.test(name)) return { article: 'the', text: `${listed} ${name}` };
    return { text: `${name} ${list((value) => `“${value}”`)}` };
  };
  const describeNumbers = (): Setting => {
    if (isChance) return { text: `${listed} ${name}` };
    if (COUNTS.test(name))
      return { text: `${listed} ${listed === '1' ? singular(name) : name}`, isSize: name === 'nodes' };
    const [, quantity, unit] = /^(.+) \((\w+)\)$/.exec(stripTitle(titleParameter(parameter, systems))) ?? [];
    if (quantity === undefined) return { text: `${name} = ${listed}` };
    return { article: /^[aeio]/.test(quantity) ? 'an' : 'a', text: `${quantity} of ${listed} ${unit}` };
  };
  const usual = areNumbers ? describeNumbers() : describeWords();
  const phrase = findWords(systems, ({ settings }) => lookUp(settings, parameter));
  return phrase === undefined ? usual : { text: phrase(listed, formatWithArticle(usual)) };
}

/** Reads 'uniform:1:4' and 'uniform(1, 4)'. A user's function may give `delay` words of its own. */
function formatDelay(value: string | number): string {
  try {
    const parts = String(value).split(/[(), :]+/);
    const delay = parseDelay(typeof value === 'string' ? parts.filter(Boolean).join(':') : value);
    if (delay.law === 'exponential') return `exponential delays of mean ${delay.mean} ms`;
    return `${delay.law === 'uniform' ? 'uniform ' : ''}delays of ${describeDelay(delay)}`;
  } catch {
    return `${value} delays`;
  }
}
