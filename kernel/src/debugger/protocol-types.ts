/** The types that we use from the Debug Adapter Protocol (microsoft.github.io/debug-adapter-protocol). */
import type { Content } from '../protocol/wire-format.js';

/** A cell's path is derived from its text (`cell-source-path.ts`) and is not a real file. */
export interface Source {
  readonly name: string;
  readonly path: string;
}

export interface Variable {
  readonly name: string;
  readonly value: string;
  readonly type?: string;
  /** The handle for requesting the children, or 0 if there are none. */
  readonly variablesReference: number;
  readonly evaluateName?: string;
}

export interface Breakpoint {
  readonly id: number;
  readonly verified: boolean;
  readonly line: number;
  readonly message?: string;
}

export type Emit = (event: string, body: Content) => void;

/** Only the main thread is debugged. */
export const THREAD = 1;
