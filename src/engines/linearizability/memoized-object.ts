/*
 * Wraps the user's sequential object for `order-search.ts`, which tries the same operation in the same state many
 * times. States are interned as numbers, and transitions are memoized. An `operation` is an index into the list of
 * calls, and equal operations have the same *kind*: two reads of a register are one kind, whatever they answered.
 */
import type { SequentialObject } from '../../model/sequential-object.js';
import { canonicalJson, checkPlainValue, type Value } from '../../model/values/value.js';
import { checkFunction, formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { mayHideNull, type TimedCall } from './history.js';
import type { SearchBudget } from './search-budget.js';

/** The cost of a memoized transition, in steps. A call of `apply` is one step. */
const MEMOIZED_COST = 1 / 16;

/** The approximate size of a state or a transition in its table, besides its text. */
const ENTRY_BYTES = 128;

/** The next state, and the answer as canonical JSON. */
interface Transition {
  readonly state: number;
  readonly answer: string;
}

export class MemoizedObject {
  readonly first: number;
  private readonly object: SequentialObject;
  private readonly operations: readonly {
    readonly kind: number;
    /** As canonical JSON; null if the operation is pending. */
    readonly answer: string | null;
    readonly isAmbiguous: boolean;
  }[];
  /** The distinct operations, as canonical JSON. */
  private readonly kinds: readonly string[];
  private readonly states: string[] = [];
  private readonly numbers = new Map<string, number>();
  /** The memoized transitions, by `state * kinds.length + kind`. */
  private readonly transitions = new Map<number, Transition>();
  /** By kind, the answers with which it has changed a state. */
  private readonly writes: (Set<string> | undefined)[] = [];
  private readonly budget: SearchBudget | undefined;

  /**
   * @param budget is charged for each operation tried and each result kept, and may throw
   * @throws ArgumentError if `object` is not a sequential object
   */
  constructor(object: SequentialObject, calls: readonly TimedCall<unknown>[], budget?: SearchBudget) {
    const { first, apply } = (object ?? {}) as Partial<SequentialObject>;
    checkFunction('apply of a sequential object', apply, 'from a state and an operation to [state, answer]');
    this.object = object;
    this.budget = budget;
    const texts = calls.map(({ operation }) => canonicalJson(operation, 'an operation'));
    const kinds = new Map([...new Set(texts)].map((text, kind) => [text, kind]));
    this.kinds = [...kinds.keys()];
    this.operations = calls.map((call, i) => ({
      kind: kinds.get(texts[i] as string) as number,
      answer: call.answered === null ? null : canonicalJson(call.answer, 'an answer'),
      isAmbiguous: mayHideNull(call),
    }));
    this.first = this.intern(checkPlainValue('first of a sequential object', first));
  }

  /** Returns the state after an operation, or null if the object's answer differs from the recorded one. */
  after(state: number, operation: number): number | null {
    const { answer } = this.operations[operation] as (typeof this.operations)[number];
    const step = this.transition(state, operation);
    return answer === null || answer === step.answer ? step.state : null;
  }

  /** Applies an operation, whatever its recorded answer. */
  transition(state: number, operation: number): Transition {
    const { kind, isAmbiguous } = this.operations[operation] as (typeof this.operations)[number];
    const index = state * this.kinds.length + kind;
    let step = this.transitions.get(index);
    this.budget?.countSteps(step ? MEMOIZED_COST : 1);
    if (step === undefined) {
      step = this.apply(state, this.kinds[kind] as string);
      this.transitions.set(index, step);
      this.budget?.countBytes(ENTRY_BYTES + 2 * step.answer.length);
      if (step.state !== state) this.writes[kind] = (this.writes[kind] ?? new Set<string>()).add(step.answer);
    }
    if (isAmbiguous && step.answer === 'null') {
      throw new ArgumentError(
        `${formatValue(this.object.name)} can answer ${this.kinds[kind]} with null, which a node's call also uses for "pending". Add \`done: false\` to each call, and set it to true with the answer.`,
      );
    }
    return step;
  }

  /** @throws ArgumentError if a call that cannot express an answer of null would get one in the initial state */
  rejectHiddenNulls(): void {
    for (const [operation, { isAmbiguous }] of this.operations.entries())
      if (isAmbiguous) this.after(this.first, operation);
  }

  /** Whether an answered operation has been seen to change a state while giving its recorded answer. */
  isKnownWrite(operation: number): boolean {
    const { kind, answer } = this.operations[operation] as (typeof this.operations)[number];
    return this.writes[kind]?.has(answer as string) === true;
  }

  /** Returns a number that is equal for identical operations. */
  kindOf(operation: number): number {
    return (this.operations[operation] as (typeof this.operations)[number]).kind;
  }

  private apply(state: number, operation: string): Transition {
    // Pass copies, in case `apply` modifies its arguments.
    const given = [this.states[state] as string, operation].map((text) => JSON.parse(text) as Value);
    const answered: unknown = this.object.apply(...(given as [Value, Value]));
    const [next, answer] = Array.isArray(answered) ? answered : [];
    const what = `the \`apply\` function of ${formatValue(this.object.name)}`;
    if (!Array.isArray(answered) || answered.length !== 2) {
      throw new ArgumentError(
        `${what} must return [state, answer] as an array, but returned ${formatValue(answered)} for ${operation}.`,
      );
    }
    return {
      state: this.intern(checkPlainValue(`the state that ${what} returned`, next)),
      answer: canonicalJson(checkPlainValue(`the answer that ${what} returned`, answer), ''),
    };
  }

  private intern(state: Value): number {
    const text = canonicalJson(state, 'a state');
    const known = this.numbers.get(text);
    if (known !== undefined) return known;
    this.budget?.countBytes(ENTRY_BYTES + 2 * text.length);
    const number = this.states.push(text) - 1;
    this.numbers.set(text, number);
    return number;
  }
}
