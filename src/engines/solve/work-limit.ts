/*
 * A deterministic limit on the work of `solve`. Counting states bounds neither time nor memory, since a state may hold
 * thousands of messages and its probability thousands of terms. So every loop whose length depends on the system charges
 * for it. One unit is about the cost of updating one coefficient; the other weights are relative to that.
 */
import { NoSolutionError } from './errors.js';

export const DEFAULT_WORK_LIMIT = 150_000_000;

interface Budget {
  spent: number;
  readonly limit: number;
  readonly system: string;
}

/** Module state, so that the algebra needs no extra argument. It is set only while a solver's generator runs. */
let active: Budget | undefined;

let totalWork = 0;

/** Returns the work of all solvers so far. It is a whole number, so a difference does not depend on earlier work. */
export const readTotalWork = (): number => totalWork;

/** Thrown when a system is too large to solve within the work limit. */
export class WorkLimitError extends NoSolutionError {
  /** The message without the advice, which differs on the command line. */
  readonly reason: string;
  readonly limit: number;

  constructor(system: string, limit: number) {
    const reason = `${system} is too large to solve exactly: it exceeds the work limit of ${limit.toLocaleString('en-US')} units.`;
    super(
      `${reason} Estimate the probabilities with sample, solve a smaller system, or raise the limit with ` +
        `limits: { work: ${10 * limit} }.`,
    );
    this.reason = reason;
    this.limit = limit;
  }
}

/** Charges the running solver, if there is one. @throws WorkLimitError when its budget is spent */
export function chargeWork(units: number): void {
  if (active === undefined) return;
  active.spent += units;
  if (active.spent > active.limit) throw new WorkLimitError(active.system, active.limit);
}

/** Runs a generator on its own budget. Code that runs between its steps, such as another solver, is not charged to it. */
export function* limitWork<Progress, Result, Request>(
  steps: Generator<Progress, Result, Request | undefined>,
  limit: number,
  system: string,
): Generator<Progress, Result, Request | undefined> {
  const budget = { spent: 0, limit, system };
  const resume = (request?: Request): IteratorResult<Progress, Result> => {
    const [outer, before] = [active, budget.spent];
    active = budget;
    try {
      return steps.next(request);
    } finally {
      active = outer;
      totalWork += Math.ceil(budget.spent - before);
    }
  };
  let step = resume();
  while (!step.done) step = resume(yield step.value);
  return step.value;
}
