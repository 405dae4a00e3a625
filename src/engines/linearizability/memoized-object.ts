import type { Call, SequentialObject } from '../../model/sequential-object.js';
import { canonicalJson, checkPlainValue, type Value } from '../../model/value.js';
import { checkFunction, formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';

/**
 * An object on a single machine, and operations that are tried on it in many orders. Its states are numbers here, and
 * what it has once been asked it is not asked again.
 */
export class MemoizedObject {
  readonly first: number;
  private readonly object: SequentialObject;
  private readonly operations: readonly { readonly kind: number; readonly answer: string | null }[];
  /** What is asked for, each different operation once. */
  private readonly kinds: readonly string[];
  private readonly states: string[] = [];
  private readonly numbers = new Map<string, number>();
  /** By state and kind. */
  private readonly known: { readonly state: number; readonly answer: string }[][] = [];

  /** @throws ArgumentError for what is no object; when it is used, also where the object gives no state and answer */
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
    this.first = this.numberOf(checkPlainValue('first of a sequential object', first));
  }

  /** The state after an operation, by its number; null where the object gives another answer than came. */
  after(state: number, operation: number): number | null {
    const { kind, answer } = this.operations[operation] as (typeof this.operations)[number];
    this.known[state] ??= [];
    const steps = this.known[state];
    steps[kind] ??= this.ask(state, this.kinds[kind] as string);
    const step = steps[kind];
    return answer === null || answer === step.answer ? step.state : null;
  }

  /** What was asked for: the same number for the same operation. */
  kindOf(operation: number): number {
    return (this.operations[operation] as (typeof this.operations)[number]).kind;
  }

  private ask(state: number, operation: string): { readonly state: number; readonly answer: string } {
    // Copies: what it does to them changes nothing here.
    const given = [this.states[state] as string, operation].map((text) => JSON.parse(text) as Value);
    const answered: unknown = this.object.apply(...(given as [Value, Value]));
    const [next, answer] = Array.isArray(answered) ? answered : [];
    if (!Array.isArray(answered) || answered.length !== 2 || answer === null) {
      throw new ArgumentError(
        `apply of ${formatValue(this.object.name)} must give [state, answer], with an answer that is not null, but gave ${formatValue(answered)} for ${operation}.`,
      );
    }
    return {
      state: this.numberOf(
        checkPlainValue(`the state that apply of ${formatValue(this.object.name)} gave`, next),
      ),
      answer: canonicalJson(
        checkPlainValue(`the answer that apply of ${formatValue(this.object.name)} gave`, answer),
        '',
      ),
    };
  }

  private numberOf(state: Value): number {
    const text = canonicalJson(state, 'a state');
    const number = this.numbers.get(text) ?? this.states.push(text) - 1;
    this.numbers.set(text, number);
    return number;
  }
}
