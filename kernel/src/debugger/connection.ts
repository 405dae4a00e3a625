/** What is there while someone debugs, or looks at variables. */
import { Breakpoints } from './breakpoints.js';
import { Execution } from './execution-control.js';
import { Inspector } from './inspector-session.js';
import type { Emit } from './protocol-types.js';
import { Values } from './variables.js';

export interface Connection {
  readonly breakpoints: Breakpoints;
  readonly execution: Execution;
  readonly values: Values;
  /** Lets the cell run on, and leaves nothing behind. */
  end(): Promise<void>;
}

/** Connects to the main thread, which runs as before until `execution` is started. */
export function connect(emit: Emit): Connection {
  const inspector = new Inspector();
  const breakpoints = new Breakpoints(inspector);
  const execution = new Execution(inspector, breakpoints, emit);
  const values = new Values(inspector, execution);
  return {
    breakpoints,
    execution,
    values,
    async end() {
      await execution.end();
      await values.forget();
      inspector.close();
    },
  };
}
