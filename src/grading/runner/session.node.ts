import { isNotStarted, NOT_STARTED } from '../../assignments/shared/feedback.js';
import { LIMITS, type Limit } from '../../sandbox/limits.js';
import { Sandbox } from '../../sandbox/quickjs-sandbox.node.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatThrown } from '../../util/arguments/user-values.js';
import {
  type Assignment,
  type Check,
  findAssignment,
  findAssignments,
  findCheck,
  isWarmUp,
} from '../cells/find-assignments.js';
import { type CompiledCell, compileCellWithout } from './compile-cell.node.js';
import type { DependencyGraph } from './dependency-graph.js';
import { type Doubt, Doubts, describeDoubt, type Examination } from './doubts.js';
import {
  flagAnswer,
  type Grade,
  type GradingJob,
  type JobCell,
  SYNTAX_ERROR,
  toSuggestion,
} from './grade.js';
import { type Judgement, judgeAnswer } from './judge-answer.node.js';

/** What the sessions of one notebook share. */
export interface Plan {
  readonly job: GradingJob;
  readonly graph: DependencyGraph;
  readonly maxSteps: number;
  /** The cells that get the full budget. The others are mostly experiments, and get a small part of it. */
  readonly needed: Set<number>;
  /** The cells that have broken a sandbox, with the statement before which they now stop. */
  readonly stops: Map<number, { readonly at: number; readonly limit: Limit }>;
  /** The cells whose feedback is not drawn, because that may have crashed an earlier run. */
  readonly undrawn: Set<number>;
  /** The grades of each cell that is done. */
  readonly grades: (readonly SessionGrade[])[];
  /** The statements that could not be run to their end, by cell. */
  readonly failed: Map<number, readonly number[]>;
  /** Whether to skip the `failed` statements instead of flagging answers. The grades are then only suggestions. */
  readonly isLenient: boolean;
}

export interface SessionGrade extends Grade {
  /** Set if the cell mentions the check, but ends without calling it. */
  readonly isUncalled?: true;
  /** Set if a lenient run may find a suggestion. */
  readonly isBlocked?: true;
}

const REDUCED_BUDGET = 1 / 20;
/** Keeps a loop from searching for an answer that passes hidden checks. */
const MAX_ATTEMPTS = 10;
/** Each skipped statement costs a new session. */
const MAX_SKIPPED = 50;

/** One run of a notebook's cells in one sandbox. */
export class Session {
  private sandbox!: Sandbox;
  private readonly plan: Plan;
  private readonly doubts: Doubts;
  /** The cell and statement that are running, and the cell's check calls so far. */
  private cell = 0;
  private statement = -1;
  private judgements: Judgement[] = [];
  private mustRestart = false;

  private constructor(plan: Plan) {
    this.plan = plan;
    this.doubts = new Doubts(plan.graph);
  }

  static async start(plan: Plan): Promise<Session> {
    const session = new Session(plan);
    session.sandbox = await Sandbox.create({
      onCheck: (name, given) => session.runCheck(name, given),
      onStatement: (index) => session.enterStatement(index),
    });
    return session;
  }

  skipCell(cell: number): void {
    this.sandbox.refill(this.plan.maxSteps);
    this.sandbox.bindImports(this.compile(cell));
  }

  private listSkipped(cell: number): readonly number[] {
    return this.plan.isLenient ? (this.plan.failed.get(cell) ?? []) : [];
  }

  private compile(cell: number): CompiledCell {
    return compileCellWithout((this.plan.job.cells[cell] as JobCell).source, this.listSkipped(cell));
  }

  /** Runs a cell and records its grades in the plan. Returns false if the notebook needs a new session. */
  async runCell(cell: number): Promise<boolean> {
    const { plan, sandbox } = this;
    const { source, isRefused, isHandout } = plan.job.cells[cell] as JobCell;
    [this.cell, this.statement, this.judgements] = [cell, -1, []];
    if (!plan.isLenient) plan.failed.delete(cell);
    for (const index of this.listSkipped(cell))
      this.doubts.add({ cell, problem: 'was skipped' }, index, index);
    if (isRefused && !plan.isLenient)
      this.doubts.add({ cell, problem: 'has a type error in the saved notebook', cause: 'refused' });
    const gradeUnreached = this.execute();
    if (this.mustRestart) return false;

    if (plan.grades[cell] === undefined) {
      const grades: SessionGrade[] = [];
      for (const { grade, html } of this.judgements)
        grades.push(html ? { ...grade, html: await html } : grade);
      for (const one of findAssignments(source, plan.job.course)) {
        if (isWarmUp(one) || grades.some(({ id }) => id === one.id)) continue;
        if (gradeUnreached) grades.push(gradeUnreached(one));
        else if (!isHandout)
          grades.push({ ...flagAnswer(one, 'This cell never calls its check.'), isUncalled: true });
      }
      plan.grades[cell] = grades;
    }
    if (!sandbox.isBroken) return true;
    // If stopping at the statement has not helped, an earlier one has started the trouble.
    plan.stops.set(cell, { at: plan.stops.has(cell) ? 0 : this.statement, limit: sandbox.limit ?? 'steps' });
    return false;
  }

  /** Runs the current cell. If it does not finish, returns the grade for the checks that it has not reached. */
  private execute(): ((one: Assignment) => Grade) | null {
    const { plan, sandbox, cell } = this;
    const compiled = this.compile(cell);
    const zero = (verdict: Grade['verdict'], message: string) => (one: Assignment) => ({
      ...one,
      verdict,
      points: 0,
      message,
    });
    const abandon = (doubt: Doubt, own = doubt) => {
      this.doubts.add(own, this.statement);
      this.noteFailure();
      return (one: Assignment) => this.flagDoubt(one, doubt);
    };
    if (plan.job.crashed?.includes(cell))
      return abandon({ cell, problem: 'made the grader crash or hang', cause: 'crashed' });
    if (plan.job.stalled?.includes(cell))
      return abandon({ cell, problem: "exceeded the grader's limit on CPU time" });
    if (compiled.failure?.isSyntaxError)
      return zero('wrong shape', `${SYNTAX_ERROR}: ${compiled.failure.message}`);
    if (compiled.failure)
      return abandon({ cell, problem: `cannot be parsed by the grader (${compiled.failure.message})` });

    const isNeeded = plan.needed.has(cell);
    sandbox.refill(plan.maxSteps * (isNeeded ? 1 : REDUCED_BUDGET));
    let error: unknown;
    try {
      sandbox.runCell(compiled);
      this.noteUnavailable();
      return null;
    } catch (thrown) {
      error = thrown;
    }
    const stop = plan.stops.get(cell);
    const limit = sandbox.limit ?? (stop && this.statement >= stop.at ? stop.limit : null);
    if (sandbox.unavailable !== null) return abandon(this.describeUnavailable());
    const { doubt, lateVariable, engine, simulatesOrDraws } = this.examine();
    if (doubt && doubt.cause !== 'refused')
      return abandon(doubt, { ...doubt, cell, problem: `depends on cell ${doubt.cell + 1}` });
    if (limit !== null) {
      const problem = `exceeded the grader's limit on ${limit}${engine ? ` with ${engine}()` : ''}`;
      const flag = abandon({ cell, problem, ...(limit === 'steps' && !isNeeded && { cause: 'cut short' }) });
      return engine ? flag : zero('stopped', LIMITS[limit]);
    }
    if (isNotStarted(error)) return zero('not started', NOT_STARTED);
    if (lateVariable) return (one) => flagAnswer(one, describeLate(lateVariable));
    // The student's version of the library may have accepted this call.
    if (error instanceof ArgumentError && simulatesOrDraws)
      return abandon({ cell, problem: `has a call that the library refuses (${error.message})` });
    return zero('wrong shape', `Your code threw ${formatThrown(error)}`);
  }

  /** Records that the current statement has failed. A lenient run starts over without it. */
  private noteFailure(): void {
    const { failed, stops, isLenient } = this.plan;
    if (this.statement < 0 || this.mustRestart || [...failed.values()].flat().length >= MAX_SKIPPED) return;
    failed.set(this.cell, [...(failed.get(this.cell) ?? []), this.statement]);
    if (!isLenient) return;
    stops.delete(this.cell);
    this.mustRestart = true;
  }

  private enterStatement(index: number): boolean {
    this.noteUnavailable();
    this.statement = index;
    return !this.mustRestart && index < (this.plan.stops.get(this.cell)?.at ?? Infinity);
  }

  /** Records that the current statement has caught the error of something unavailable. */
  private noteUnavailable(): void {
    if (this.sandbox.unavailable !== null)
      this.doubts.add(this.describeUnavailable(), this.statement, this.statement);
    this.sandbox.unavailable = null;
  }

  private describeUnavailable(): Doubt {
    return { cell: this.cell, problem: `needs ${this.sandbox.unavailable}, which the grader does not have` };
  }

  /** Examines the current statement. If it needs a cell that was cut short, that cell gets the full budget. */
  private examine(): Examination {
    const found = this.doubts.examine(this.cell, this.statement);
    const isOpen = this.plan.needed.has(this.cell) && this.plan.grades[this.cell] === undefined;
    if (found.doubt?.cause === 'cut short' && isOpen && !this.plan.needed.has(found.doubt.cell)) {
      this.plan.needed.add(found.doubt.cell);
      this.plan.stops.delete(found.doubt.cell);
      this.mustRestart = true;
    }
    return found;
  }

  private flagDoubt(one: Assignment, doubt: Doubt): SessionGrade {
    return {
      ...flagAnswer(one, describeDoubt(doubt, this.cell)),
      isBlocked: true,
      ...(doubt.cause === 'crashed' && { retry: true }),
    };
  }

  /** Returns the result of `check.NAME(…)` for the cell. It has no message, which could reveal a hidden check. */
  private runCheck(name: string, given: readonly unknown[]): object {
    const { plan, judgements } = this;
    const one = findAssignment(name, given[0], plan.job.course);
    if (one === undefined) throw new ArgumentError(`check.${name}() is not defined.`);
    if (isWarmUp(one)) return { ...one, verdict: 'not checked', points: 0, message: '' };
    const earlier = [...plan.grades.slice(0, this.cell).flat(), ...judgements.map(({ grade }) => grade)];
    const attempts = earlier.filter(({ id }) => id === one.id).length;
    const done = plan.grades[this.cell]?.[judgements.length];
    const tooMany = flagAnswer(one, `The notebook checks this assignment more than ${MAX_ATTEMPTS} times.`);
    const judgement =
      attempts >= MAX_ATTEMPTS ? { grade: tooMany } : done ? { grade: done } : this.judge(one, name, given);
    if (attempts <= MAX_ATTEMPTS) judgements.push(judgement);
    const { id, assignment, verdict, points, of } = judgement.grade;
    return { id, assignment, verdict, points, of, message: '' };
  }

  private judge(one: Assignment, name: string, given: readonly unknown[]): Judgement {
    const { plan, sandbox } = this;
    if (plan.job.cells[this.cell]?.isUntouchedRepair) {
      const { id, assignment, of } = one;
      const message = 'The protocol is unchanged.';
      return { grade: { id, assignment, verdict: 'not started', points: 0, of, message } };
    }
    this.noteUnavailable();
    const { doubt, lacksVariable, lateVariable, engine, buildsRole } = this.examine();
    if (this.mustRestart) throw new Error('The notebook has to start over.');
    const isLibrary = sandbox.gotOnlyLibraryFunctions && !buildsRole;
    const flag = (reason: string): Judgement => ({ grade: flagAnswer(one, reason) });
    let judgement: Judgement;
    try {
      const check = () => (findCheck(name, plan.job.course) as Check)(...given);
      const options = plan.undrawn.has(this.cell) ? { ...plan.job, pictures: false } : plan.job;
      judgement = sandbox.withOwnBudget(() => judgeAnswer(sandbox, check, options, plan.maxSteps));
    } catch (error) {
      return {
        grade: { ...flag(`The check failed on this answer: ${formatThrown(error)}`).grade, retry: true },
      };
    }
    if (judgement.isSpoiled) {
      plan.undrawn.add(this.cell);
      this.mustRestart = true;
    }
    const { verdict, points, message } = judgement.grade;
    if ((verdict === 'not started' && points === 0) || verdict === 'by hand') return judgement;
    // An answer that is wrong anyway loses nothing by its own type error.
    const isWrongAnyway = doubt?.cause === 'refused' && doubt.cell === this.cell && points === 0;
    const mayBeSpoiled = lacksVariable && verdict !== 'right';
    if (doubt && (plan.isLenient ? mayBeSpoiled : !isWrongAnyway)) {
      // A lenient run cannot improve on a right answer, so the check need not be repeated.
      const found = verdict === 'right' && !isLibrary ? toSuggestion(judgement.grade) : {};
      return { grade: { ...this.flagDoubt(one, doubt), ...found } };
    }
    if (verdict !== 'right' && lateVariable) return flag(describeLate(lateVariable));
    if (verdict === 'stopped' && engine)
      return flag(`Your answer uses ${engine}(), which is too slow in the grader.`);
    if (points > 0 && isLibrary) return flag("Your answer consists of the library's own functions.");
    return verdict === 'not checked' ? { grade: { ...flagAnswer(one, message), points } } : judgement;
  }
}

const describeLate = (name: string): string =>
  `Your answer uses ${name}, which is defined only in a later cell.`;
