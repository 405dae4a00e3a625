/** Runs a check on an answer with open parts, without the check having to know about them. */
import type { Fields } from '../../util/arguments/argument-checks.js';
import { isRole } from '../shared/dropped-action-hint.js';
import {
  catchFinding,
  NOT_STARTED,
  NotStarted,
  type OpenFinding,
  passes,
  reportNotStarted,
} from '../shared/feedback.js';
import { callWithOpenParts, hasParts, listLeaves, mapParts, OPEN } from '../shared/open-parts.js';
import { Placeholders, type Reader } from './placeholders.js';

type Run = (given: readonly unknown[]) => OpenFinding;

/** The engines refuse these, so trying them on an untouched answer starts no search. */
const INVALID_VALUES: readonly unknown[] = [OPEN, Number.NaN];

/** Some of these are wrong under any likely comparison, and some pass a test for a number, a bit, a boolean or a string. */
const VALID_VALUES: readonly unknown[] = [0, 1, -1, 1000, false, true, '', '?'];

const VALUES_BY_TYPE: readonly (readonly unknown[])[] = [
  [0, 1, -1, 1e6, -1e6],
  [false, true],
  ['', '?'],
];

/** Each open part costs a run of the check for each wrong value. */
const MAX_FILLED_PARTS = 64;

/** The result of a check that passes, but perhaps only because a part is missing. */
export const UNDETERMINED: OpenFinding = {
  verdict: 'not checked',
  message:
    'A check reads both answered and unanswered parts, and cannot judge them separately. Fill in the rest, even with a guess.',
};

export const hasReachedTodo = ({ verdict, message }: OpenFinding): boolean =>
  verdict === 'not started' && message.endsWith(NOT_STARTED);

/**
 * Runs a check. If it reaches a `todo()`, runs it again on an answer that throws only when an open part is read, so that
 * a check of the other parts can pass.
 *
 * @param mayIgnoreParts whether a check can also pass if it reads an open part without using it
 */
export function runOnAnsweredParts(
  run: Run,
  given: readonly unknown[],
  mayIgnoreParts: boolean,
): OpenFinding {
  const thrown = NotStarted.count;
  const first = run(given);
  // A check that expects an exception may have taken that of `todo()` for it.
  const isSuspect = first.verdict === 'right' && NotStarted.count > thrown;
  if (!(hasReachedTodo(first) || isSuspect) || !mayHaveOpenParts(given)) return first;
  const answer = new IncompleteAnswer(run, given);
  let hasReadOpenPart = false;
  const second = answer.check(() => {
    hasReadOpenPart = true;
    throw new NotStarted(NOT_STARTED);
  });
  if (answer.places.size === 0 || (isSuspect && !hasReadOpenPart)) return first;
  const isFalsePass = second.verdict === 'right' && (hasReadOpenPart || !answer.isStarted);
  const finding = isFalsePass ? reportNotStarted(null) : second;
  // Inside a protocol, each wrong value would cost a search.
  const canFill = hasReachedTodo(second) && !second.reached && !second.share;
  const pass = canFill && mayIgnoreParts ? findIndependentPass(answer) : undefined;
  if (pass !== undefined) return { ...pass, open: [...answer.names], ignoresOpenParts: true };
  const share = canFill ? findLowestShare(answer) : 0;
  if (!answer.isStarted) return { ...(isSuspect ? finding : first), reached: [...answer.names] };
  // With values in the open parts, only another `todo()` can stop the check.
  const isUnnamed =
    hasReachedTodo(second) &&
    (!hasReadOpenPart || (canFill && hasReachedTodo(answer.probe(() => Number.NaN))));
  return { ...finding, ...(share > 0 && { share }), open: [...answer.names], isUnnamed };
}

export const mayHaveOpenParts = (given: readonly unknown[]): boolean =>
  passes(() => given.some(hasFunctions));

/** A role's handlers are left alone, because the engines read all that they return. */
const hasFunctions = (answer: unknown): boolean =>
  typeof answer === 'function' ||
  (hasParts(answer) && !isRole(answer) && Object.values(answer).some((part) => typeof part === 'function'));

/**
 * Returns the pass of a check that reads open parts, as destructuring does, but judges only answered ones. A placeholder
 * cannot see `===`, `typeof` or a test for truth, so the check must also pass with a range of values.
 */
function findIndependentPass(answer: IncompleteAnswer): OpenFinding | undefined {
  const placeholders = new Placeholders();
  const isPass = ({ verdict }: OpenFinding): boolean => verdict === 'right' && !placeholders.isUsed;
  const finding = answer.probe(placeholders.read);
  const places = placeholders.listInnermost().slice(0, MAX_FILLED_PARTS);
  if (placeholders.isUsed || !answer.isStarted) return undefined;
  if (!isPass(finding)) return findTypedPass(answer);
  // The answered values expose a check that two parts differ.
  const answered = [...answer.values].slice(0, MAX_FILLED_PARTS);
  const values = [...new Set([...VALID_VALUES, undefined, null, [], ...answered])];
  const readers = [
    ...values.map(
      (value): Reader =>
        () =>
          value,
    ),
    ...places.flatMap((place): Reader[] => [(one) => one === place, (one) => one !== place]),
  ];
  if (!readers.every((read) => isPass(answer.probe(placeholders.fill(read))))) return undefined;
  // No range of values refutes `open !== 7`, but such a check does not depend on an answered part either.
  const replaced = new Placeholders();
  const dependsOnAnswered = [replaced.read, ...values.map((value) => replaced.fill(() => value))].some(
    (replace) => !isPass(answer.probe(placeholders.read, replace)) || replaced.isUsed,
  );
  if (dependsOnAnswered) return finding;
  // If it has read an answered part too, it may be about either.
  return replaced.listInnermost().length > 0 ? UNDETERMINED : undefined;
}

/** The same for a check that first tests the types of all parts: it must pass with all values of one type. */
function findTypedPass(answer: IncompleteAnswer): OpenFinding | undefined {
  const isPass = (read: Reader, replace?: Reader): boolean => answer.probe(read, replace).verdict === 'right';
  // An answered part keeps its type, or a mere test of types would seem to judge it.
  const replacers = [0, 1, -2, -1].map(
    (i): Reader =>
      (_, own) =>
        Array.isArray(own) ? [] : (VALUES_BY_TYPE.find(([one]) => typeof one === typeof own)?.at(i) ?? own),
  );
  for (const [first, second, ...others] of VALUES_BY_TYPE) {
    const answered = [...answer.values].filter((value) => typeof value === typeof first);
    const uniform = [first, second, ...others, ...answered].slice(0, MAX_FILLED_PARTS).map(
      (value): Reader =>
        () =>
          value,
    );
    const mixed = [...answer.places].slice(0, MAX_FILLED_PARTS).map(
      (place): Reader =>
        (one) =>
          one === place ? first : second,
    );
    if (
      [...uniform, ...mixed].every((read) => isPass(read)) &&
      replacers.some((replace) => !isPass(() => first, replace))
    )
      return answer.probe(() => first);
  }
  return undefined;
}

/**
 * Returns the lowest `share` that the check gives with wrong values in the open parts. It varies one part at a time,
 * because a single value may happen to be right for some of them.
 */
function findLowestShare(answer: IncompleteAnswer): number {
  let lowest = 1;
  let worst: Reader | undefined;
  const tryReader = (read: Reader): void => {
    if (lowest === 0) return;
    const { verdict, share } = answer.probe(read);
    // A value that the check refuses says nothing about the other parts.
    const isJudged = verdict !== 'wrong shape' || share !== undefined;
    if (verdict === 'right') worst ??= read;
    else if (isJudged && (share ?? 0) < lowest) [lowest, worst] = [share ?? 0, read];
    if (answer.places.size > MAX_FILLED_PARTS) lowest = 0;
  };
  for (const value of INVALID_VALUES) tryReader(() => value);
  if (!answer.isStarted) return 0;
  for (const value of VALID_VALUES) tryReader(() => value);
  for (const place of answer.places.size > 1 ? answer.places : []) {
    const others = worst;
    if (others === undefined) break;
    for (const value of VALID_VALUES) tryReader((one) => (one === place ? value : others(one)));
  }
  return lowest < 1 ? lowest : 0;
}

interface Readers {
  readonly read: Reader;
  readonly replace: Reader | undefined;
}

/** An answer's functions, and what their calls have shown so far. */
class IncompleteAnswer {
  readonly places = new Set<string>();
  /** The names of the open parts. They leave out the arguments, which may be those of a hidden check. */
  readonly names = new Set<string>();
  /** The answered parts that the calls have returned. */
  readonly values = new Set<unknown>();
  private readonly run: Run;
  private readonly given: readonly unknown[];

  constructor(run: Run, given: readonly unknown[]) {
    this.run = run;
    this.given = given;
  }

  get isStarted(): boolean {
    return this.values.size > 0;
  }

  /** Runs the check with `read` for the open parts. `replace` supplies the answered ones in place of the student's. */
  check(read: Reader, replace?: Reader): OpenFinding {
    const readers = { read, replace };
    return this.run(this.given.map((one) => (hasFunctions(one) ? this.wrap(one, '', '', readers) : one)));
  }

  /** Runs the check on invented values. These may make it return something invalid, which is not its author's mistake. */
  probe(read: Reader, replace?: Reader): OpenFinding {
    return catchFinding(() => this.check(read, replace));
  }

  private wrap(answer: unknown, name: string, outerCall: string, readers: Readers, owner?: Fields): unknown {
    if (typeof answer !== 'function') {
      const parts = answer as Fields;
      return mapParts(parts, (part, key) =>
        typeof part === 'function' ? this.wrap(part, nameKey(parts, '', key), '', readers, parts) : part,
      );
    }
    return new Proxy(answer, {
      apply: (target, receiver, args) => {
        const call = outerCall + formatArguments(args);
        let result: unknown;
        try {
          result = callWithOpenParts((...copy) => Reflect.apply(target, owner ?? receiver, copy), ...args);
        } catch (error) {
          // An exception is an answer too, since a check may expect one.
          this.values.add(undefined);
          if (!readers.replace) throw error;
        }
        return this.guard(result, name, call, readers, hasFunctions(result))();
      },
    });
  }

  /**
   * Returns a getter for `value`, in which `readers` supply the parts.
   *
   * @param wraps whether to look for open parts in its functions too. Those further inside a result are left alone, because
   * they often belong to the library's objects, such as a system.
   */
  private guard(
    value: unknown,
    name: string,
    call: string,
    readers: Readers,
    wraps: boolean,
    owner?: Fields,
  ): () => unknown {
    const place = `${call} ${name}`;
    if (value === OPEN) {
      this.places.add(place);
      if (name !== '') this.names.add(name);
      return () => readers.read(place);
    }
    if (wraps && typeof value === 'function') {
      const wrapped = this.wrap(value, name, call, readers, owner);
      return () => wrapped;
    }
    const leaves = listLeaves(value);
    const isOpen = leaves.includes(OPEN);
    if (!hasParts(value) || !(isOpen || wraps)) {
      for (const leaf of leaves) this.values.add(leaf);
      return () => (readers.replace ? readers.replace(place, value) : value);
    }
    const copy = mapParts(value, (part) => part);
    for (const [key, part] of Object.entries(value)) {
      const isMethod = wraps && typeof part === 'function';
      const get = this.guard(part, nameKey(value, name, key), call, readers, isMethod, isOpen ? copy : value);
      // A method may have assigned to the field since.
      Object.defineProperty(copy, key, { get: () => (Object.is(value[key], part) ? get() : value[key]) });
    }
    return () => copy;
  }
}

/** Names a part as code would: `percent`, `sizes[2]`, `plan.first`. */
const nameKey = (parent: Fields, name: string, key: string): string =>
  Array.isArray(parent) ? `${name || 'result'}[${key}]` : name === '' ? key : `${name}.${key}`;

function formatArguments(args: readonly unknown[]): string {
  try {
    return JSON.stringify(args);
  } catch {
    return '';
  }
}
