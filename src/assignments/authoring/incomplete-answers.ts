/** Runs a check on an answer with open parts, without the check having to know about them. */
import type { Fields } from '../../util/argument-checks.js';
import { isRole } from '../shared/dropped-action-hint.js';
import { NOT_STARTED, NotStarted, type OpenFinding, passes, reportNotStarted } from '../shared/feedback.js';
import { callWithOpenParts, hasParts, listLeaves, mapParts, OPEN } from '../shared/open-parts.js';

type Run = (given: readonly unknown[]) => OpenFinding;
/** Returns what a check reads in an open part. `place` identifies the call and the part. */
type Reader = (place: string) => unknown;

/** The engines refuse these, so trying them on an untouched answer starts no search. */
const INVALID_VALUES: readonly unknown[] = [OPEN, Number.NaN];

/** Some of these are wrong under any likely comparison, and some pass a test for a number, a bit, a boolean or a string. */
const VALID_VALUES: readonly unknown[] = [0, 1, -1, 1000, false, true, '', '?'];

/** Each open part costs a run of the check for each wrong value. */
const MAX_FILLED_PARTS = 64;

export const hasReachedTodo = ({ verdict, message }: OpenFinding): boolean =>
  verdict === 'not started' && message.endsWith(NOT_STARTED);

/**
 * Runs a check. If it reaches a `todo()`, runs it again on an answer that throws only when an open part is read, so that
 * a check of the other parts can pass.
 */
export function runOnAnsweredParts(run: Run, given: readonly unknown[]): OpenFinding {
  const thrown = NotStarted.count;
  const first = run(given);
  // A check that expects an exception may have taken that of `todo()` for it.
  const isSuspect = first.verdict === 'right' && NotStarted.count > thrown;
  if (!(hasReachedTodo(first) || isSuspect) || !passes(() => given.some(hasFunctions))) return first;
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
  const share = hasReachedTodo(second) && !second.reached && !second.share ? findLowestShare(answer) : 0;
  if (!answer.isStarted) return { ...(isSuspect ? finding : first), reached: [...answer.names] };
  return { ...finding, ...(share > 0 && { share }), open: [...answer.names] };
}

/** A role's handlers are left alone, because the engines read all that they return. */
const hasFunctions = (answer: unknown): boolean =>
  typeof answer === 'function' ||
  (hasParts(answer) && !isRole(answer) && Object.values(answer).some((part) => typeof part === 'function'));

/**
 * Returns the lowest `share` that the check gives with wrong values in the open parts. It varies one part at a time,
 * because a single value may happen to be right for some of them.
 */
function findLowestShare(answer: IncompleteAnswer): number {
  let lowest = 1;
  let worst: Reader | undefined;
  const tryReader = (read: Reader): void => {
    if (lowest === 0) return;
    const { verdict, share } = answer.check(read);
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

/** An answer's functions, and what their calls have shown so far. */
class IncompleteAnswer {
  readonly places = new Set<string>();
  /** The names of the open parts. They leave out the arguments, which may be those of a hidden check. */
  readonly names = new Set<string>();
  /** Whether any call has returned anything other than open parts. */
  isStarted = false;
  private readonly run: Run;
  private readonly given: readonly unknown[];

  constructor(run: Run, given: readonly unknown[]) {
    this.run = run;
    this.given = given;
  }

  check(read: Reader): OpenFinding {
    return this.run(this.given.map((one) => (hasFunctions(one) ? this.wrap(one, '', read) : one)));
  }

  private wrap(answer: unknown, name: string, read: Reader, owner?: Fields): unknown {
    if (typeof answer !== 'function') {
      const parts = answer as Fields;
      return mapParts(parts, (part, key) =>
        typeof part === 'function' ? this.wrap(part, nameKey(parts, '', key), read, parts) : part,
      );
    }
    return new Proxy(answer, {
      apply: (target, receiver, args) => {
        const call = formatArguments(args);
        const result = callWithOpenParts(
          (...copy) => Reflect.apply(target, owner ?? receiver, copy),
          ...args,
        );
        this.isStarted ||= listLeaves(result).some((leaf) => leaf !== OPEN);
        return this.guard(result, name, call, read)();
      },
    });
  }

  /** Returns a getter for `value`, in which `read` supplies the open parts. */
  private guard(value: unknown, name: string, call: string, read: Reader): () => unknown {
    if (value === OPEN) {
      const place = `${call} ${name}`;
      this.places.add(place);
      if (name !== '') this.names.add(name);
      return () => read(place);
    }
    if (!hasParts(value) || !listLeaves(value).includes(OPEN)) return () => value;
    const copy = mapParts(value, (part) => part);
    for (const [key, part] of Object.entries(value))
      Object.defineProperty(copy, key, { get: this.guard(part, nameKey(value, name, key), call, read) });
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
