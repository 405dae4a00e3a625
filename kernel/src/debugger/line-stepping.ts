/** Steps by source line. V8's own steps are smaller, and enter generated code. */
import type { Frame } from './stack-frames.js';

export type Step = 'stepOver' | 'stepInto' | 'stepOut';

/** A step in progress, and where it began. */
export interface Stepping {
  readonly kind: Step;
  readonly depth: number;
  readonly line: string;
  column: number;
  /** How many V8 steps it has taken. */
  v8Steps: number;
}

/** A loop may never leave its line. */
const MAX_V8_STEPS = 50;

export function beginStep(kind: Step, frames: readonly Frame[]): Stepping {
  const column = frames[0]?.place.column ?? 0;
  return { kind, depth: frames.length, line: lineKey(frames), column, v8Steps: 0 };
}

/**
 * Returns the V8 step that continues `step`, or undefined if it is complete.
 *
 * @param isUserFrame whether the innermost function is user code; if not, `frames` are its callers
 */
export function nextStep(step: Stepping, frames: readonly Frame[], isUserFrame: boolean): Step | undefined {
  if (step.v8Steps === MAX_V8_STEPS) return undefined;
  step.v8Steps += 1;
  // An exception led into a function that should be stepped over.
  if (step.kind !== 'stepInto' && frames.length > step.depth) return 'stepOut';
  if (!isUserFrame) return 'stepOut';
  // Continue along the starting line. A smaller column means that a loop has begun its next iteration.
  const column = frames[0]?.place.column ?? 0;
  if (lineKey(frames) !== step.line || column < step.column) return undefined;
  step.column = column;
  return step.kind;
}

/** Identifies a line at a call depth. */
function lineKey(frames: readonly Frame[]): string {
  return `${frames.length} ${frames[0]?.source.path} ${frames[0]?.place.line}`;
}
