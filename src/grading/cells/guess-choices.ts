/** Reads the values that a guess's comment offers. */

export type Choice = string | number;

/** The pattern of a string literal whose only escapes are quotes and backslashes. */
const STRING = String.raw`'(?:[^'\\\n]|\\['"\\])*'|"(?:[^"\\\n]|\\['"\\])*"`;
const VALUE = String.raw`(?:${STRING}|-?\d*\.?\d+)`;

/** `'yes' or 'no'`, or `3, 5, 7 or 9`. */
const LIST = new RegExp(String.raw`^${VALUE}(?:(?:,? +or +|, +|(?<=['"]),)${VALUE})+\.?$`);
/** `0 to 4`, or `a number from 0 to 3`. The groups are the description and both ends. */
const RANGE = /^(?:([\p{L} ,-]+ )?from )?(-?\d+) to (-?\d+)\.?$/u;
const FRACTION = /\b(?:fraction|share|probability|rate)\b/;
/** An "or", a slash, an opening quote or two numbers, none of which describes an open number. */
const OFFERS_VALUES = /\bor\b|[/|]|(?:^|\s)['"`‘“]|\d[^\d.].*\d/;

/** More buttons would be harder to use than typing. */
const MAX_RANGE_VALUES = 21;

const ADVICE =
  "Write a list such as 'yes' or 'no', a range such as 0 to 4, or a fraction from 0 to 1. For a number that students type, name no values, as in: a number of messages.";

/**
 * Returns the values in their order, or the problem if the comment offers values that cannot be read. An open number has neither.
 *
 * @param offer the text after `// yours:`
 */
export function parseChoices(offer: string): { readonly choices?: Choice[]; readonly problem?: string } {
  if (LIST.test(offer)) {
    const literals = offer.match(new RegExp(VALUE, 'g')) ?? [];
    return { choices: [...new Set(literals.map(parseLiteral))] };
  }
  const range = RANGE.exec(offer);
  if (range !== null) {
    const [first, last] = [Number(range[2]), Number(range[3])];
    const isFraction = FRACTION.test(range[1] ?? '');
    const isUnitInterval = first === 0 && last === 1;
    const length = last - first + 1;
    if (isFraction && isUnitInterval) return { choices: Array.from({ length: 11 }, (_, i) => i / 10) };
    if (isUnitInterval)
      return {
        problem: `"${offer}" may mean two values or a fraction. Write 0 or 1, or a fraction from 0 to 1.`,
      };
    if (length > MAX_RANGE_VALUES)
      return { problem: `"${offer}" has more than ${MAX_RANGE_VALUES} values. ${ADVICE}` };
    if (!isFraction && length > 1) return { choices: Array.from({ length }, (_, i) => first + i) };
  }
  return OFFERS_VALUES.test(offer) ? { problem: `the values in "${offer}" cannot be read. ${ADVICE}` } : {};
}

function parseLiteral(literal: string): Choice {
  return /^['"]/.test(literal) ? literal.slice(1, -1).replace(/\\(.)/g, '$1') : Number(literal);
}
