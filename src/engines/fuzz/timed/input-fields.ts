/* Finds the fields of messages that carry an input, by comparing runs that differ only in their inputs. */
import { holdsSignature } from '../../../model/signature-formats.js';
import { deepEqual, type Value } from '../../../model/values/value.js';
import { isIndex, isLeaf } from './message-parts.js';
import type { Message } from './timed-run.js';

/** A field holds an input as it is, or encoded, as in `sign: input ? 1 : -1`. */
type InputForm = 'plain' | 'encoded';

/** The fields that carry an input, by the names of `nameField`. */
export type InputFields = ReadonlyMap<string, InputForm>;

/** The loyal messages of runs with the same faults and delays. */
export interface RunsByInput {
  /** One run for each of the first values, in which all nodes have that input. */
  readonly unanimous: readonly (readonly Message[])[];
  /** A run with different inputs. It is empty if there is none. */
  readonly mixed: readonly Message[];
}

/** Returns the name that an entry shares with the others of its list: `votes[]` for `votes[2]`. */
const omitIndex = (name: string): string => name.replace(/\[\d+\]$/, '[]');

/** Names a part of a message, as in `bit`, `pair[1]` or `pairs[][1]`. */
export const nameField = (parent: string, key: string): string =>
  isIndex(key) ? `${omitIndex(parent)}[${key}]` : key;

/** Names all entries of a list at once. */
export const nameEntries = (list: string): string => `${omitIndex(list)}[]`;

/** The distinct contents of each field in one run, by the type of message and the field's name. */
type Contents = Map<string, { readonly name: string; readonly parts: Set<Value> }>;

export function findInputFields(groups: readonly RunsByInput[], values: readonly Value[]): InputFields {
  const fields = new Map<string, InputForm>();
  const add = (name: string, form: InputForm): void => {
    for (const one of [name, omitIndex(name)]) if (fields.get(one) !== 'plain') fields.set(one, form);
  };
  const unanimousNames = new Set<string>();
  for (const { unanimous } of groups) {
    const runs = unanimous.map((messages) => listContents(messages, values));
    for (const [i, run] of runs.entries()) {
      for (const [key, { name, parts }] of run) {
        if ([...parts].some((part) => part !== null)) unanimousNames.add(omitIndex(name));
        for (const [j, other] of runs.slice(0, i).entries()) {
          const form = compareContents(parts, other.get(key)?.parts, [
            values[i] as Value,
            values[j] as Value,
          ]);
          if (form !== null) add(name, form);
        }
      }
    }
  }
  // A field that is filled only when the inputs differ depends on them too.
  for (const { mixed } of groups) {
    for (const { name, parts } of listContents(mixed, values).values())
      if (!unanimousNames.has(omitIndex(name)) && [...parts].some((part) => part !== null))
        add(name, 'encoded');
  }
  return fields;
}

/** Compares what a field holds in the runs for two inputs. Returns null if that shows no input. */
function compareContents(
  first: ReadonlySet<Value>,
  second: ReadonlySet<Value> | undefined,
  inputs: readonly [Value, Value],
): InputForm | null {
  if (second === undefined) return null;
  const onlyFirst = [...first].filter((part) => !second.has(part));
  const onlySecond = [...second].filter((part) => !first.has(part));
  const holdsInputs = first.has(inputs[0]) && second.has(inputs[1]);
  if (holdsInputs && (onlyFirst.includes(inputs[0]) || onlySecond.includes(inputs[1]))) return 'plain';
  // A run that only lasts longer has further round numbers, but lacks none.
  return onlyFirst.length > 0 && onlySecond.length > 0 ? 'encoded' : null;
}

/** Leaves out signatures, which differ with the input but do not carry it, and lists and objects that are no input. */
function listContents(messages: readonly Message[], values: readonly Value[]): Contents {
  const contents: Contents = new Map();
  const visit = (type: string, part: Value, name: string): void => {
    const content = isLeaf(part) ? part : values.find((value) => deepEqual(value, part));
    if (content !== undefined && !(typeof content === 'string' && holdsSignature(content))) {
      const key = `${type} ${name}`;
      const field = contents.get(key) ?? { name, parts: new Set() };
      field.parts.add(content);
      contents.set(key, field);
    }
    if (!isLeaf(part))
      for (const [key, inner] of Object.entries(part)) visit(type, inner, nameField(name, key));
  };
  for (const message of new Set(messages))
    for (const [key, part] of Object.entries(message)) visit(message.type, part, key);
  return contents;
}
