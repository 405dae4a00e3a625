/** Runs a cell after the lines above it that it needs. A provided package decides which those are. */
import { randomUUID } from 'node:crypto';
import type { CellRunner, Outcome } from '../compiler/cell-runner.js';
import type { CellSource } from '../compiler/cell-source.js';
import type { CellPlan, CellPlanner, PageCell } from '../contract.js';
import { type CellError, InterruptedError } from '../diagnostics/format-errors.js';
import { omitRunAbove } from '../diagnostics/merge-unknown-names.js';
import type { Interruption } from '../interrupt/interruptible-tasks.js';
import { critical } from '../interrupt/shared-state.js';
import { log, withOutput } from '../output/capture-streams.js';
import { OutputStamp, TRANSIENT } from '../output/output-metadata.js';
import type { CellOutput } from '../output/output-queue.js';
import type { Content } from '../protocol/wire-format.js';
import { createPrerequisiteError, SuppliedRun } from './supplied-run.js';

export class Prerequisites {
  readonly #loadPlanner: () => CellPlanner | undefined;
  readonly #interruption: Interruption;
  #planner: CellPlanner | undefined;
  /** The code that has run since the last plan. It waits here, because most front ends never need the planner. */
  readonly #unplanned: string[] = [];
  /** Set while lines of a cell above are running. */
  hiddenRun: SuppliedRun | undefined;

  constructor(loadPlanner: () => CellPlanner | undefined, interruption: Interruption) {
    this.#loadPlanner = loadPlanner;
    this.#interruption = interruption;
  }

  /** @param page the code cells up to the requested one, as the front end has sent them */
  async run(runner: CellRunner, cell: CellSource, page: unknown, output: CellOutput): Promise<Outcome> {
    const { code } = cell;
    const plan = Array.isArray(page) ? await this.#plan(page, code) : undefined;
    if (plan?.refusal) return { ok: false, error: createPrerequisiteError(plan.refusal) };
    const warn = (text: string): void => output.write('stderr', `Warning: ${text}\n`);
    const mismatch = plan?.warning;
    if (plan?.note) output.message('display_data', createNote(plan.note));
    // Before the work, which may take hours with the wrong value.
    if (mismatch) warn(mismatch.text);
    const restore = runner.scope.preserve(plan?.borrowed ?? []);
    let hasStarted = false;
    try {
      const error = plan?.supplied.length ? await this.#supply(runner, plan, output) : undefined;
      if (error) return { ok: false, error };
      const outcome = await withOutput(output, () =>
        runner.run(cell, {
          onStart: () => {
            hasStarted = true;
            if (plan?.stamp) output.stamp = new OutputStamp(plan.stamp);
            if (plan) plan.record();
            else this.#unplanned.push(code);
          },
          onOutdated(warnings) {
            for (const { name, text } of warnings) if (!mismatch?.names.includes(name)) warn(text);
          },
        }),
      );
      return plan && !plan.note && !hasStarted && !outcome.ok
        ? { ...outcome, error: omitRunAbove(outcome.error) }
        : outcome;
    } finally {
      if (!hasStarted) {
        restore();
        plan?.giveBack();
      }
      if (mismatch && output.hasCleared) warn(mismatch.text);
    }
  }

  /**
   * Lists the ids of the cells whose outputs are out of date. It runs nothing.
   * @param page all code cells with the stamps of their outputs, as the front end has sent them
   */
  async findOutdated(page: unknown): Promise<string[]> {
    if (!Array.isArray(page)) return [];
    const planner = critical(() => this.#getPlanner());
    return await this.#interruption.task(() => planner?.findOutdated?.(page) ?? []);
  }

  #getPlanner(): CellPlanner | undefined {
    this.#planner ??= this.#loadPlanner();
    return this.#planner;
  }

  async #plan(page: readonly PageCell[], code: string): Promise<CellPlan | undefined> {
    // An extension may send only a part of the cell.
    if (page.at(-1)?.source !== code) return undefined;
    try {
      critical(() => {
        const planner = this.#getPlanner();
        while (planner && this.#unplanned.length > 0)
          planner.recordUnplanned(this.#unplanned.shift() as string);
      });
      return await this.#interruption.task(() => this.#planner?.plan(page));
    } catch (error) {
      if (error instanceof InterruptedError) throw error;
      log(`ran a cell without the lines above it, because planning failed: ${error}`);
      return undefined;
    }
  }

  async #supply(
    runner: CellRunner,
    { supplied, summary }: CellPlan,
    output: CellOutput,
  ): Promise<CellError | undefined> {
    const transient = { display_id: randomUUID() };
    const showNote = (type: string, text: string): void => output.message(type, createNote(text, transient));
    showNote('display_data', `Running first, from the cells above: ${summary}…`);
    let error: CellError | undefined;
    try {
      for (const lines of supplied) {
        this.hiddenRun = new SuppliedRun(lines, output);
        error = await this.hiddenRun.run(runner);
        if (error) break;
      }
    } finally {
      this.hiddenRun = undefined;
    }
    showNote('update_display_data', `${error ? 'Needed' : 'Ran'} first, from the cells above: ${summary}.`);
    return error;
  }
}

/** Returns the content of a display that is not saved. The classes keep MathJax from typesetting names with dollar signs. */
function createNote(text: string, transient: Content = {}): Content {
  const escaped = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  const html = `<small class="tex2jax_ignore mathjax_ignore" style="opacity: 0.75">${escaped}</small>`;
  return { data: { 'text/plain': text, 'text/html': html }, metadata: TRANSIENT, transient };
}
