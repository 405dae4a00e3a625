/* Tells the engines that they are judging an answer, because a refusal is advice for the author of a call, and no verdict. */

/** Who wrote the check that is running: the workbook, or a course's teacher. */
export type CheckAuthor = 'workbook' | 'course';

let current: CheckAuthor | undefined;

export const getCheckAuthor = (): CheckAuthor | undefined => current;

export function runAsCheck<Result>(author: CheckAuthor, check: () => Result): Result {
  const outer = current;
  current = author;
  try {
    return check();
  } finally {
    current = outer;
  }
}

let restrictions = 0;

/** Records that a search obeys a system's `loyal` or `faulty`, which a check must not take from an answer. */
export function noteRestriction(): void {
  restrictions++;
}

export const countRestrictions = (): number => restrictions;
