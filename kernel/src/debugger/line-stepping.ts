/** Steps as people think of them, from line to line of what was typed. V8's are smaller, and lead into the compiler's own code. */
import type { Frame } from './stack-frames.js';

export type Step = 'stepOver' | 'stepInto' | 'stepOut';

/** A step that has not come to its end, and where it began. */
export interface Stepping {
  readonly kind: Step;
  readonly depth: number;
  readonly line: string;
  column: number;
  /** How often V8 has gone on. */
  turns: number;
}

/** How often it goes on at most: a loop may never leave its line. */
const TURNS = 50;

export function beginStep(kind: Step, frames: readonly Frame[]): Stepping {
  const column = frames[0]?.place.column ?? 0;
  return { kind, depth: frames.length, line: lineOf(frames), column, turns: 0 };
}

/**
 * What takes a step on from `frames`; undefined where it is at its end.
 *
 * @param isTyped whether the innermost function was typed: else `frames` are those that called it
 */
export function nextStep(step: Stepping, frames: readonly Frame[], isTyped: boolean): Step | undefined {
  if (step.turns === TURNS) return undefined;
  step.turns += 1;
  // An error led into a function that was to be passed over.
  if (step.kind !== 'stepInto' && frames.length > step.depth) return 'stepOut';
  if (!isTyped) return 'stepOut';
  // Further on in the line where it began; where it is back in it, a loop begins anew.
  const column = frames[0]?.place.column ?? 0;
  if (lineOf(frames) !== step.line || column < step.column) return undefined;
  step.column = column;
  return step.kind;
}

/** A line, and how deep in calls it is. */
function lineOf(frames: readonly Frame[]): string {
  return `${frames.length} ${frames[0]?.source.path} ${frames[0]?.place.line}`;
}
