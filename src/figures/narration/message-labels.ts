import type { Value } from '../../model/value.js';
import { formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';

/**
 * A function from a message to its label, or the name of the field that holds the label. An empty label is
 * not drawn.
 */
export type Labelling = ((message: Value) => string) | string;

/**
 * Converts the option `label` to a function that validates each label it returns.
 *
 * @throws ArgumentError if `label` is neither a function nor a string
 */
export function createLabeller(label: Labelling): (message: Value) => string {
  if (typeof label === 'string') {
    return (message) => String((message as { readonly [field: string]: Value })[label] ?? '');
  }
  if (typeof label !== 'function') {
    throw new ArgumentError(
      `\`label\` must be a function from a message to its text, or the name of a field, but is ${formatValue(label)}.`,
    );
  }
  return (message) => {
    const text: unknown = label(message);
    if (typeof text === 'string') return text;
    throw new ArgumentError(
      `\`label\` must return a string for every message, but returned ${formatValue(text)}.`,
    );
  };
}
