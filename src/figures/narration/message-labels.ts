import type { Value } from '../../model/value.js';
import { formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';

/** How messages are called: a function from a message to its text, or the field that has it; '' for no text. */
export type Labelling = ((message: Value) => string) | string;

/**
 * A reader's own words for messages, checked as they are asked for.
 *
 * @throws ArgumentError for what is neither a function nor a field's name, and later where the answer is no text
 */
export function createLabeller(label: Labelling): (message: Value) => string {
  if (typeof label === 'string') {
    return (message) => String((message as { readonly [field: string]: Value })[label] ?? '');
  }
  if (typeof label !== 'function') {
    throw new ArgumentError(
      `label must be a function from a message to its text, or the name of a field, but is ${formatValue(label)}.`,
    );
  }
  return (message) => {
    const text: unknown = label(message);
    if (typeof text === 'string') return text;
    throw new ArgumentError(
      `label must answer with a text for each message, but answered ${formatValue(text)}.`,
    );
  };
}
