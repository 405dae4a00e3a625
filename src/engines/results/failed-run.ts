/* Connects the error of a handler or a predicate with the run that led to it. */

import { getFailedCalls } from '../../model/step/local-step.js';
import { markAsCache } from '../../util/algorithms/memoize.js';
import { ProtocolError } from '../../util/arguments/errors.js';
import { attachDisplay } from '../../util/cells/result-display.js';
import { formatLoneStep, formatSteps, listSteps } from './list-steps.js';
import { type Run, type RunEvent, toRunEvent } from './run-record.js';

export interface FailedRun {
  /** If a handler failed, its event is the last one, and is marked as `failed`. */
  readonly run: Run;
  /** The error's message without the list of steps. */
  readonly headline: string;
}

const failedRuns = markAsCache(new WeakMap<object, FailedRun>());

export const getFailedRun = (error: unknown): FailedRun | undefined => failedRuns.get(error as object);

/**
 * Lists the steps of `run` in the error's message, and lets a cell draw it. The error is changed in place, so that it keeps
 * its class, its cause and its stack.
 */
export function attachRun<Thrown extends Error>(error: Thrown, run: Run): Thrown {
  const known = failedRuns.get(error);
  const headline = known?.headline ?? error.message;
  replaceMessage(error, describeFailure(headline, run));
  failedRuns.set(error, { run, headline });
  return known === undefined && run.events.length > 0 && !isTrivial(run)
    ? attachDisplay('error', error)
    : error;
}

/** Adds the step that failed to the error of a handler whose engine knows no run, such as `solve`. Ignores any other error. */
export function attachLoneStep(error: unknown): void {
  if (!(error instanceof ProtocolError) || failedRuns.has(error)) return;
  const event = listFailedEvents(error, 0, 0, error.node, undefined).at(-1);
  if (event === undefined || (event.kind === 'start' && event.printed === undefined)) return;
  const step = formatLoneStep(event).join('\n');
  // The error may pass through several nested searches.
  if (!error.message.endsWith(step)) replaceMessage(error, `${error.message}\n${step}`);
}

export function replaceMessage(error: Error, message: string): void {
  const { stack } = error;
  if (stack !== undefined) error.stack = stack.replace(error.message, () => message);
  error.message = message;
}

/** Whether the first handler call failed, so that there is nothing to add to the error. */
export const isTrivial = ({ events: [first] }: Run): boolean =>
  first?.failed === true && first.kind === 'start' && first.printed === undefined;

function describeFailure(headline: string, run: Run): string {
  if (isTrivial(run)) return headline;
  const sentence = headline.replace(/[^.!?]$/, '$&.');
  const steps = listSteps(run);
  if (steps.length === 0) return `${sentence} This happened in the initial state.`;
  const when = run.events.at(-1)?.failed ? 'in the last of' : 'after';
  return [sentence, `This happened ${when} these steps${describeTrial(run)}:`, ...formatSteps(steps)].join(
    '\n',
  );
}

/** Names the options with which `run` repeats a trial. */
function describeTrial({ seed, point, trial }: Run): string {
  if (point === 0 && trial === 0) return '';
  return ` (seed ${JSON.stringify(seed)}${point === 0 ? '' : `, point ${point}`}, trial ${trial})`;
}

/**
 * Converts the handler calls of the step that threw `error` to events. Returns none for any other error.
 *
 * @param number identifies the delivered message, if any
 */
export function listFailedEvents(
  error: unknown,
  index: number,
  time: number,
  node: number,
  number: number | undefined,
): RunEvent[] {
  const calls = getFailedCalls(error);
  return calls.map((call, i) => ({
    ...toRunEvent(call, index + i, time, node, i === 0 ? number : undefined),
    ...(i === calls.length - 1 && { failed: true }),
  }));
}
