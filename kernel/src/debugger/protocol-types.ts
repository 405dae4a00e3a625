/** What is used of the debug adapter protocol (microsoft.github.io/debug-adapter-protocol), and what Jupyter adds to it. */
import type { Content } from '../protocol/wire-format.js';

/** Where code stands: a cell's path is made from its text (`cell-path.ts`), and is no file. */
export interface Source {
  readonly name: string;
  readonly path: string;
}

export interface Variable {
  readonly name: string;
  readonly value: string;
  readonly type?: string;
  /** By this number, what is in it can be asked for; 0 where there is nothing. */
  readonly variablesReference: number;
  readonly evaluateName?: string;
}

export interface Breakpoint {
  readonly id: number;
  readonly verified: boolean;
  readonly line: number;
  readonly message?: string;
}

export interface StackFrame {
  readonly id: number;
  readonly name: string;
  readonly source: Source;
  readonly line: number;
  readonly column: number;
}

export type Emit = (event: string, body: Content) => void;

/** There is one thread to debug: the one that runs cells. */
export const THREAD = 1;
