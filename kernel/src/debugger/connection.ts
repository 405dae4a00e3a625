/** The debugger's connection to the main thread, which exists while a client debugs or inspects variables. */
import { Breakpoints } from './breakpoints.js';
import { Execution } from './execution-control.js';
import { Inspector } from './inspector-session.js';
import type { Emit } from './protocol-types.js';
import { Values } from './variables.js';

export interface Connection {
  readonly breakpoints: Breakpoints;
  readonly execution: Execution;
  readonly values: Values;
  /** Resumes the cell and releases all resources. */
  end(): Promise<void>;
}

/** Connects to the main thread, which is unaffected until `execution` is started. */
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
