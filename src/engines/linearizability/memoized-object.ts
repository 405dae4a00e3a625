import type { Call, SequentialObject } from '../../model/sequential-object.js';
import { canonicalJson, checkPlainValue, type Value } from '../../model/value.js';
import { checkFunction, formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';

/** A sequential object whose states are interned as numbers and whose transitions are memoized. */
export class MemoizedObject {
  readonly first: number;
  private readonly object: SequentialObject;
  private readonly operations: readonly { readonly kind: number; readonly answer: string | null }[];
  /** The distinct operations, as canonical JSON. */
  private readonly kinds: readonly string[];
  private readonly states: string[] = [];
  private readonly numbers = new Map<string, number>();
  /** The memoized transitions, by state and kind. */
  private readonly transitions: { readonly state: number; readonly answer: string }[][] = [];

  /** @throws ArgumentError if `object` is not a sequential object */
  constructor(object: SequentialObject, calls: readonly Call<unknown>[]) {
    const { first, apply } = (object ?? {}) as Partial<SequentialObject>;
    checkFunction('apply of a sequential object', apply, 'from a state and an operation to [state, answer]');
    this.object = object;
    const texts = calls.map(({ operation }) => canonicalJson(operation, 'an operation'));
    const kinds = new Map([...new Set(texts)].map((text, kind) => [text, kind]));
    this.kinds = [...kinds.keys()];
    this.operations = calls.map(({ answer }, i) => ({
      kind: kinds.get(texts[i] as string) as number,
      answer: answer === null ? null : canonicalJson(answer, 'an answer'),
    }));
    this.first = this.intern(checkPlainValue('first of a sequential object', first));
  }

  /** Returns the state after an operation, or null if the object's answer differs from the recorded one. */
  after(state: number, operation: number): number | null {
    const { kind, answer } = this.operations[operation] as (typeof this.operations)[number];
    this.transitions[state] ??= [];
    const steps = this.transitions[state];
    steps[kind] ??= this.apply(state, this.kinds[kind] as string);
    const step = steps[kind];
    return answer === null || answer === step.answer ? step.state : null;
  }

  /** Returns a number that is equal for identical operations. */
  kindOf(operation: number): number {
    return (this.operations[operation] as (typeof this.operations)[number]).kind;
  }

  private apply(state: number, operation: string): { readonly state: number; readonly answer: string } {
    // Pass copies, in case `apply` modifies its arguments.
    const given = [this.states[state] as string, operation].map((text) => JSON.parse(text) as Value);
    const answered: unknown = this.object.apply(...(given as [Value, Value]));
    const [next, answer] = Array.isArray(answered) ? answered : [];
    const what = `the \`apply\` function of ${formatValue(this.object.name)}`;
    if (!Array.isArray(answered) || answered.length !== 2 || answer === null) {
      throw new ArgumentError(
        `${what} must return [state, answer] with a non-null answer, but returned ${formatValue(answered)} for ${operation}.`,
      );
    }
    return {
      state: this.intern(checkPlainValue(`the state that ${what} returned`, next)),
      answer: canonicalJson(checkPlainValue(`the answer that ${what} returned`, answer), ''),
    };
  }

  private intern(state: Value): number {
    const text = canonicalJson(state, 'a state');
    const number = this.numbers.get(text) ?? this.states.push(text) - 1;
    this.numbers.set(text, number);
    return number;
  }
}
