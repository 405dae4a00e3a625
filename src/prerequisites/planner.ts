/**
 * Decides which statements of the cells above run before a cell. It simulates the cell in the kernel's state, compares that
 * with Run All, and adds the statements that mend each difference. The user's own values are never mended, only reported.
 */
import { hashText } from '../jupyter/cell-fingerprint.js';
import type {
  CellPlan,
  CellPlanner,
  PageCell,
  StampedCell,
  SuppliedLines,
} from '../jupyter/kernel-contract.js';
import {
  areNamesakes,
  blankOut,
  type CellStatement,
  MAX_STATEMENTS,
  readStatements,
} from './cell-statements.js';
import {
  describeBrokenChange,
  describeCell,
  describeMismatches,
  describeRefusal,
  describeSkippedTiming,
  summarizeSupply,
  TOO_LONG,
} from './describe-plan.js';
import { type Changes, findChanges } from './evident-changes.js';
import { findMismatches, type Mismatch, type Moment } from './find-mismatches.js';
import { type Binding, type Execution, NotebookState, type Step } from './notebook-state.js';
import { hashSteps, isOutdated, MISMATCHED, toStamp } from './output-stamps.js';
import { listStepsSinceStart, listTimed, readsClock, skipsWork } from './stopwatches.js';

export const createPlanner = (): CellPlanner => new Planner();

/** Lists the stamp that each cell's outputs get in Run All, as far as the cells are planned. */
export const listStamps = (cells: readonly PageCell[]): string[] => new Planner().listStamps(cells);

/** A cell in Run All. */
interface ExpectedCell extends PageCell {
  readonly steps: readonly Step[];
  /** The steps that read the clock. */
  readonly readings: readonly Step[];
  /** For each step that ends a stopwatch, what it times, in this cell or above. */
  readonly timed: ReadonlyMap<Step, readonly Execution[]>;
  readonly moments: ReadonlyMap<Step, Moment>;
  readonly after: NotebookState;
  /** What the stamp of its outputs covers. */
  readonly hashes: readonly string[];
}

/** The steps of one cell in a simulation. */
interface Batch {
  readonly cell: number;
  readonly steps: readonly Step[];
  /** The variables that they declare or change. */
  readonly names: readonly string[];
  readonly before: NotebookState;
  readonly after: NotebookState;
}

interface Simulation {
  readonly supplied: readonly Batch[];
  readonly after: NotebookState;
  readonly mismatches: readonly Mismatch[];
  /** Describes all that the requested cell can reach. */
  readonly inputs: string;
  /** The supplied steps that would change a value of the user's. */
  readonly intruders: readonly Step[];
}

/** The version of a step that did not finish. No step has it in Run All. */
const UNFINISHED = 'unfinished';

const EMPTY_PLAN: CellPlan = { supplied: [], summary: '', borrowed: [], record() {}, giveBack() {} };

class Planner implements CellPlanner {
  /** The page at the last plan. The cells above an edit need not be simulated again. */
  #page: readonly ExpectedCell[] = [];
  /** The statements of each cell, by its id. A cell below an edit need not be parsed again. */
  readonly #parsed = new Map<string, { source: string; statements: readonly CellStatement[] }>();
  #kernel = new NotebookState();
  /** The steps of each cell, by its id, when the user last ran it. */
  readonly #lastRuns = new Map<string, readonly Step[]>();
  /** The versions of all the steps that have run. */
  readonly #finished = new Set<string | undefined>();

  plan(cells: readonly PageCell[]): CellPlan | undefined {
    const page = this.#readPage(cells);
    if (page.length < cells.length)
      return {
        ...EMPTY_PLAN,
        note: TOO_LONG,
        record: () => this.recordUnplanned((cells.at(-1) as PageCell).source),
      };
    const { id, steps: requested, hashes } = page.at(-1) as ExpectedCell;
    if (requested.some(({ kind }) => kind === 'unparsable')) return undefined;
    const alone = this.#simulate(page, new Set(requested));
    const { simulation, conflicts } = this.#mend(page, requested, alone);
    const label = (cell: number): string => describeCell(cells[cell] as PageCell, page[cell]?.steps ?? []);
    const missing = conflicts.find(({ cause }) => cause === 'missing');
    if (missing) return { ...EMPTY_PLAN, refusal: describeRefusal(missing, label) };

    // Work that would give the same values is not repeated.
    const { supplied, after } = simulation.inputs === alone.inputs ? alone : simulation;
    const borrowed = supplied
      .flatMap(({ names }) => names.flatMap((name) => this.#kernel.names.get(name) ?? []))
      .filter((one) => this.#kernel.isOwn(one));
    const due = new Set([...supplied.flatMap(({ steps }) => steps), ...requested]);
    const warning = this.#findWarning(page, conflicts, due, after, label);
    return {
      supplied: supplied.map((batch) =>
        this.#toLines(batch, cells[batch.cell] as PageCell, label(batch.cell)),
      ),
      summary: summarizeSupply(supplied),
      warning,
      stamp: warning ? MISMATCHED : toStamp(hashes),
      borrowed: borrowed.map(({ name }) => name),
      record: () => {
        this.#kernel = after;
        this.#lastRuns.set(id, requested);
        for (const step of due) this.#finished.add(page[step.cell]?.moments.get(step)?.execution.version);
      },
      giveBack: () => {
        this.#kernel = this.#kernel.restore(borrowed);
      },
    };
  }

  recordUnplanned(source: string): void {
    const steps = readStatements(source).map((one) => ({ ...one, cell: -1, cellId: '' }));
    this.#kernel = runSteps(this.#kernel, steps, true, findVersion);
  }

  listStamps(cells: readonly PageCell[]): string[] {
    return this.#readPage(cells).map(({ hashes }) => toStamp(hashes));
  }

  findOutdated(cells: readonly StampedCell[]): string[] {
    const judged = cells.slice(0, cells.findLastIndex(({ stamps }) => stamps.length > 0) + 1);
    const page = this.#readPage(judged).map(({ hashes }, index) => ({
      ...(judged[index] as StampedCell),
      hashes,
    }));
    return page.filter((_, index) => isOutdated(page, index)).map(({ id }) => id);
  }

  /** Gives one reason why the requested cell may not compute what it does in Run All. */
  #findWarning(
    page: readonly ExpectedCell[],
    conflicts: readonly Mismatch[],
    due: ReadonlySet<Step>,
    after: NotebookState,
    label: (cell: number) => string,
  ): CellPlan['warning'] {
    const listTimedSteps = (end: Step): Step[] =>
      page[end.cell]?.timed.get(end)?.map(({ step }) => step) ?? [];
    // Running only the end of a stopwatch again would measure the time since its old start.
    const restarted = conflicts.map((one) => ({
      ...one,
      steps: one.steps.flatMap((step) => [...listTimedSteps(step), step]),
    }));
    const mismatch = describeMismatches(restarted, this.#kernel, page.length - 1, label);
    if (mismatch) return mismatch;
    const broken = findBrokenChange(page);
    if (broken) return describeBrokenChange(broken.name, broken.step, label);
    const [end] =
      page
        .flatMap(({ timed }) => [...timed])
        .find(([step, work]) => due.has(step) && skipsWork(work, due, this.#finished)) ?? [];
    if (!end) return undefined;
    const [start = end] = listTimedSteps(end);
    // So the next cell that needs this stopwatch gets it anew, and warns too.
    for (const { declaration } of after.names.values())
      if (!declaration.isOwn && [start, end].includes(declaration.step)) declaration.version = UNFINISHED;
    return describeSkippedTiming(start, label);
  }

  /** Simulates Run All. It stops above the cell with which the statements become too many. */
  #readPage(cells: readonly PageCell[]): readonly ExpectedCell[] {
    const edited = cells.findIndex(
      ({ id, source }, index) => this.#page[index]?.id !== id || this.#page[index].source !== source,
    );
    if (edited < 0) return this.#page.slice(0, cells.length);
    const page = this.#page.slice(0, edited);
    let count = countStatements(page.flatMap(({ steps }) => steps));
    const executions = page.flatMap(({ moments }) =>
      Array.from(moments.values(), ({ execution }) => execution),
    );
    for (const { id, source } of cells.slice(edited)) {
      const steps = this.#parse(id, source).map((one) => ({ ...one, cell: page.length, cellId: id }));
      count += countStatements(steps);
      if (count > MAX_STATEMENTS) break;
      const moments = new Map<Step, Moment>();
      const timed = new Map<Step, Execution[]>();
      const after = runSteps(page.at(-1)?.after ?? new NotebookState(), steps, false, (execution, state) => {
        moments.set(execution.step, { execution, state });
        const work = listTimed({ execution, state }, executions);
        executions.push(execution);
        if (work.length === 0) return findVersion(execution, state);
        timed.set(execution.step, work);
        return hashText(`${findVersion(execution, state)} ${work.map(({ version }) => version)}`);
      });
      const inOrder = [...moments.values()];
      const readings = inOrder.flatMap(({ execution }) => (readsClock(execution) ? execution.step : []));
      page.push({ id, source, steps, readings, timed, moments, after, hashes: hashSteps(inOrder) });
    }
    this.#page = page;
    return page;
  }

  #parse(id: string, source: string): readonly CellStatement[] {
    const known = this.#parsed.get(id);
    if (known?.source === source) return known.statements;
    const statements = readStatements(source);
    this.#parsed.set(id, { source, statements });
    return statements;
  }

  /** Adds steps until every difference is mended, or is a conflict: mending it would touch a value of the user's. */
  #mend(
    page: readonly ExpectedCell[],
    requested: readonly Step[],
    alone: Simulation,
  ): { simulation: Simulation; conflicts: Mismatch[] } {
    const kernel = this.#kernel;
    const intruders = new Set<Step>();
    // The requested cell is about to replace its own names anyway.
    const replaced = new Set(requested.flatMap(({ declares }) => declares));
    const isProtected = (name: string): boolean =>
      kernel.isOwn(kernel.names.get(name)) && !replaced.has(name);
    const isAbove = ({ cell }: Step): boolean => cell < page.length - 1;
    const companions = new Map<Step, Step[]>();
    const getCompanions = (step: Step): Step[] => {
      if (!companions.has(step)) companions.set(step, listCompanions(step, page[step.cell] as ExpectedCell));
      return companions.get(step) as Step[];
    };
    const listRemedy = ({ steps, keepers }: Mismatch): Step[] =>
      [...steps, ...keepers.map(({ step }) => step)].filter(isAbove).flatMap(getCompanions);
    const isConflict = (mismatch: Mismatch): boolean =>
      mismatch.keepers.some(({ held, step }) => kernel.isOwn(held) && isAbove(step)) ||
      listRemedy(mismatch).some((step) => intruders.has(step) || step.declares.some(isProtected));

    let due = new Set(requested);
    let simulation = alone;
    for (;;) {
      const more = simulation.mismatches.filter((one) => !isConflict(one)).flatMap(listRemedy);
      if (more.some((step) => !due.has(step))) {
        due = new Set([...due, ...more]);
        simulation = this.#simulate(page, due);
      } else if (simulation.intruders.length > 0) {
        for (const step of simulation.intruders) intruders.add(step);
        due = new Set(requested);
        simulation = alone;
      } else return { simulation, conflicts: simulation.mismatches.filter(isConflict) };
    }
  }

  #simulate(page: readonly ExpectedCell[], due: ReadonlySet<Step>): Simulation {
    const supplied: Batch[] = [];
    const mismatches: Mismatch[] = [];
    const intruders: Step[] = [];
    let inputs = '';
    let after = this.#kernel;
    for (const [cell, { steps: all, moments }] of page.entries()) {
      const steps = all.filter((step) => due.has(step));
      if (steps.length === 0) continue;
      const isRequested = cell === page.length - 1;
      const names = new Set(steps.flatMap(({ declares }) => declares));
      const before = after;
      after = runSteps(before, steps, isRequested, (execution, state, changes) => {
        const expected = moments.get(execution.step) as Moment;
        const found = findMismatches(expected, { execution, state }, (step) => this.#isWithdrawn(step, page));
        mismatches.push(...found);
        for (const one of [...changes.assigned, ...changes.modified])
          if (state.names.get(one.name) === one) names.add(one.name);
        if (isRequested) inputs += `${describeReach(execution, state)};`;
        else if (touchesOwnValue(changes, state)) intruders.push(execution.step);
        // Without a mismatch, the step gets the page's version. A change that the user has added by hand then labels no output.
        return found.length === 0 ? (expected.execution.version as string) : findVersion(execution, state);
      });
      if (!isRequested) supplied.push({ cell, steps, names: [...names], before, after });
    }
    return { supplied, after, mismatches, inputs, intruders };
  }

  #isWithdrawn({ cellId, signature }: Step, page: readonly ExpectedCell[]): boolean {
    const isIn = (steps: readonly Step[] = []): boolean => steps.some((one) => one.signature === signature);
    const above = page.slice(0, -1).find(({ id }) => id === cellId);
    return above !== undefined && !isIn(above.steps) && isIn(this.#lastRuns.get(cellId));
  }

  #toLines({ steps, names, before, after }: Batch, { source }: PageCell, label: string): SuppliedLines {
    const record = (hasFinished: boolean): void => {
      this.#kernel = hasFinished ? after : runSteps(before, steps, false, () => UNFINISHED).forget(names);
    };
    return { label, source, code: extractSteps(source, steps), names, record };
  }
}

const countStatements = (steps: readonly Step[]): number => steps.reduce((sum, { count }) => sum + count, 0);

const findVersion = (execution: Execution, state: NotebookState): string =>
  state.hash(execution, state.listInputs(execution));

/**
 * Returns the state after some steps of one cell.
 * @param getVersion is called for each step in turn, with the state before it
 */
function runSteps(
  before: NotebookState,
  steps: readonly Step[],
  isOwn: boolean,
  getVersion: (execution: Execution, state: NotebookState, changes: Changes) => string,
): NotebookState {
  let { state, executions } = before.declare(steps, isOwn);
  for (const execution of executions) {
    const changes = findChanges(execution, state);
    execution.version = getVersion(execution, state, changes);
    state = state.change([...changes.assigned, ...changes.modified], execution);
  }
  return state;
}

/** Lists a step with the statements of its cell without which it may not compile, and those that it times. */
function listCompanions(step: Step, cell: ExpectedCell): Step[] {
  const guards = (other: Step): boolean =>
    other.isGuard &&
    other.start < step.start &&
    other.uses.some(({ name }) => step.uses.some((use) => use.name === name));
  const neighbours = cell.steps.filter(
    (other) => other === step || areNamesakes(step, other) || guards(other),
  );
  return [...neighbours, ...listStepsSinceStart(step, cell.steps, cell.readings)];
}

/** Finds a variable that the last cell reads, and that text with a syntax error would change. */
function findBrokenChange(page: readonly ExpectedCell[]): { name: string; step: Step } | undefined {
  const changes = page.flatMap(({ steps, after }) =>
    steps
      .filter(({ kind }) => kind === 'unparsable')
      .flatMap((step) => step.changes.map(({ name }) => ({ step, binding: after.names.get(name ?? '') }))),
  );
  if (changes.length === 0) return undefined;
  const { moments } = page.at(-1) as ExpectedCell;
  const needed = new Set<Binding | undefined>(
    [...moments.values()].flatMap(({ execution, state }) => state.listInputs(execution)),
  );
  // Python's `f(trials=trials)` looks like an assignment, but a constant cannot have one.
  const found = changes.find(
    ({ binding }) => needed.has(binding) && binding?.declaration.step.kind === 'code',
  );
  return found?.binding && { name: found.binding.name, step: found.step };
}

/** Describes all the values and types that an execution can reach. */
function describeReach(root: Execution, state: NotebookState): string {
  const found = new Set<Binding | undefined>([...root.kept.values(), ...state.reach(root)]);
  for (const one of found)
    for (const type of one?.declaration.step.types ?? []) found.add(one?.declaration.kept.get(type));
  const bindings = [...found].filter((one) => one !== undefined);
  // The same line may have given the user another value.
  const own = bindings.filter((one) => one.declaration.isOwn && state.names.get(one.name) === one);
  return `${state.describe(bindings)} ${own.map(({ name }) => name)}`;
}

function touchesOwnValue({ assigned, modified }: Changes, state: NotebookState): boolean {
  if ([...assigned, ...modified].some((one) => state.isOwn(one))) return true;
  if (modified.length === 0) return false;
  // After `const mine = list`, a change to the list is a change to `mine`.
  return [...state.names.values()]
    .filter((one) => state.isOwn(one))
    .flatMap((one) => state.listMakers(one))
    .flatMap((maker) => state.reach(maker, ({ time, isStored }) => isStored && time === 'now'))
    .some((one) => modified.includes(one));
}

/** Returns the steps at their lines and columns, so that errors name the right place. */
function extractSteps(source: string, steps: readonly Step[]): string {
  const countBreaks = (text: string): number => text.split('\n').length - 1;
  let code = '';
  let previous = { start: 0, text: '' };
  for (const step of steps) {
    const { start, text } = step;
    const breaks = countBreaks(source.slice(previous.start, start)) - countBreaks(previous.text);
    if (breaks > 0 || code === '')
      code +=
        '\n'.repeat(breaks) + blankOut(source.slice(source.slice(0, start).lastIndexOf('\n') + 1, start));
    code += text.endsWith(';') ? text : `${text};`;
    previous = step;
  }
  return code;
}
