/*
 * Recognizes the values to agree on in messages, so that the adversary of a timed run can tell which messages help
 * which value. It finds them in the fields that are known to carry them (see `protocol-profile.ts`), and as strings
 * that occur in the fault-free run of only one value, such as its digest.
 *
 * If the values are ['a', 'b'] and the field `value` carries them,
 * `{ type: 'Propose', value: 'b', proof: [{ value: 'a' }] }` has the stance `{ value: 1, mentions: [1, 0] }`.
 */

import { holdsSignature } from '../../../model/signature-formats.js';
import { deepEqual, type Value } from '../../../model/values/value.js';
import { type Container, findStrings, isIndex, isLeaf, listParts, replaceAt } from './message-parts.js';
import type { Message } from './timed-run.js';

/** Which of the values to agree on a message speaks for. They are given by their indices. */
export interface Stance {
  /** The outermost one, such as the value of a proposal as opposed to those in its proof. Null if it mentions none. */
  readonly value: number | null;
  /** Every mention, at any depth. */
  readonly mentions: readonly number[];
}

export class Stances {
  private readonly values: readonly Value[];
  private readonly valueFields: ReadonlySet<string>;
  /** The strings that stand for one value. */
  private readonly tokens = new Map<string, number>();
  private readonly known = new WeakMap<Message, Stance>();

  /** @param samples the messages of a fault-free run for each of the first values */
  constructor(
    values: readonly Value[],
    valueFields: ReadonlySet<string>,
    samples: readonly (readonly Message[])[],
  ) {
    this.values = values;
    this.valueFields = valueFields;
    const strings = samples.map(
      (messages) => new Set(findStrings(messages, (text) => !holdsSignature(text))),
    );
    for (const [index, own] of strings.length < 2 ? [] : strings.entries()) {
      for (const text of own)
        if (strings.every((other) => other === own || !other.has(text))) this.tokens.set(text, index);
    }
  }

  read(message: Message): Stance {
    let stance = this.known.get(message);
    if (stance === undefined) {
      const mentions = this.listMentions(message);
      stance = { value: mentions[0] ?? null, mentions };
      this.known.set(message, stance);
    }
    return stance;
  }

  /** Lists copies of a message in which the parts that mention another value are null: first its fields, then theirs. */
  listOmissions(message: Message, value: number): Value[] {
    const isRival = (name: string, part: Value): boolean =>
      this.listMentions(part, name).some((other) => other !== value);
    return [1, 2].flatMap((depth) => {
      const parts = listParts(message).filter(
        (part) => part.path.length === depth && isRival(part.name, part.value),
      );
      return parts.length === 0
        ? []
        : [parts.reduce<Value>((copy, { path }) => replaceAt(copy, path, null), message)];
    });
  }

  /** Searches breadth first, so that the outermost mention comes first. */
  private listMentions(whole: Value, wholeName = ''): number[] {
    const mentions: number[] = [];
    const parts: [name: string, part: Value][] = [[wholeName, whole]];
    for (const [name, part] of parts) {
      const index = this.valueFields.has(name) ? this.values.findIndex((one) => deepEqual(one, part)) : -1;
      const mention = index >= 0 ? index : typeof part === 'string' ? this.tokens.get(part) : undefined;
      if (mention !== undefined) mentions.push(mention);
      else if (Array.isArray(part)) for (const item of part) parts.push([`${name}[]`, item]);
      else if (!isLeaf(part))
        for (const key of Object.keys(part))
          parts.push([isIndex(key) ? `${name}[]` : key, (part as Container)[key] as Value]);
    }
    return mentions;
  }
}
