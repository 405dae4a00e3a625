import { isSignature } from '../../model/signature-formats.js';
import type { Value } from '../../model/values/value.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatQuantity, truncate } from '../core/format-text.js';
import { isPlain } from '../core/theme.js';
import { formatCompact, listFields, listFieldsRoundFirst } from './describe-value.js';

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
    return (message) => {
      const value = (message as { readonly [field: string]: Value })[label] ?? '';
      if (value === '') return '';
      const hasObjects = [value].flat().some(isPlain);
      return hasObjects ? formatCompact(omitSignatures(value)) : [value].flat().map(formatCompact).join();
    };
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

/** A longer label has its longest values summarized. */
const MAX_LENGTH = 30;
const MAX_VALUES = 6;

export const getMessageType = (message: Value): string => (message as { readonly type: string }).type;

/** A digest does not count: it is data, and may be all that tells two messages apart. */
const isSignatureValue = (value: Value): boolean => typeof value === 'string' && isSignature(value);

/** Removes the fields that hold a signature, at any depth, and replaces a list of signatures with their count. */
export function omitSignatures(value: Value): Value {
  if (Array.isArray(value)) {
    const areSignatures = value.length > 0 && value.every(isSignatureValue);
    return areSignatures ? formatQuantity(value.length, 'signature') : value.map(omitSignatures);
  }
  if (!isPlain(value)) return isSignatureValue(value) ? 'signature' : value;
  const fields = listFields(value);
  const kept = fields.filter(([, inner]) => !isSignatureValue(inner));
  if (kept.length === 0 && fields.length > 0) return formatQuantity(fields.length, 'signature');
  return Object.fromEntries(kept.map(([name, inner]) => [name, omitSignatures(inner)]));
}

const listPayload = (message: Value) =>
  listFieldsRoundFirst(omitSignatures(message)).filter(([name]) => name !== 'type');

/**
 * Formats a message's type and values, the round first: `Last 2, (1, tea)`. Signatures are left out. A value that
 * is too long is named instead of cut: `Propose 2, tea, {votes ×3}`.
 */
export function formatArrowLabel(message: Value): string {
  const payload = listPayload(message);
  const values = payload.slice(0, MAX_VALUES).map(([name, value]) => ({
    text: formatCompact(value),
    summary: Array.isArray(value) ? `{${name} ×${value.length}}` : `{${name}}`,
  }));
  const more = payload.length > MAX_VALUES ? [`{${payload.length - MAX_VALUES} more}`] : [];
  const format = () =>
    `${getMessageType(message)} ${[...values.map(({ text }) => text), ...more].join(', ')}`;
  for (const value of values.toSorted((a, b) => b.text.length - a.text.length)) {
    if (format().length > MAX_LENGTH && value.summary.length < value.text.length) value.text = value.summary;
  }
  return format().trimEnd();
}

/** Labels a message of `inRounds` with its value alone. A traitor may send another traitor a message without one. */
export function formatSaidValue(message: Value): string {
  const { value } = message as { readonly value?: Value };
  return value === undefined ? formatArrowLabel(message) : truncate(formatCompact(value), MAX_LENGTH);
}

/** Names the values in the labels of each message type: `Last(round, accepted)`. */
export function listLabelFormats(messages: readonly Value[]): string[] {
  const formats = messages.flatMap((message) => {
    const fields = listPayload(message).map(([name]) => name);
    const isObvious = ['', 'value', getMessageType(message).toLowerCase()].includes(fields.join());
    return isObvious ? [] : [`${getMessageType(message)}(${fields.join(', ')})`];
  });
  return [...new Set(formats)];
}

/** The order of a Byzantine general that a bit stands for. */
export const formatOrder = (bit: unknown): string => (Number(bit) === 1 ? 'attack' : 'retreat');

/** Lists the ways to name a message, shortest first: `Begin`, `Begin 2` and `Begin 2, tea`. */
export function listLabels(message: Value): string[] {
  const type = getMessageType(message);
  const values = listFieldsRoundFirst(message)
    .filter(([name]) => name !== 'type')
    .map(([, value]) => formatCompact(value));
  return [type, ...values.map((_, i) => `${type} ${values.slice(0, i + 1).join(', ')}`)];
}
