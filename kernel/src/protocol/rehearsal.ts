/** Does a typical first cell's work while the user reads, so that the real one finds its code loaded and compiled. */
import { critical } from '../interrupt/shared-state.js';
import { loadProvidedPlanner, loadProvidedRehearsal } from '../modules/provided-packages.js';
import { clearTimeout, setTimeout } from '../util/native-timers.js';

/** The pause between two steps, in which the kernel receives the requests that have arrived. */
const PAUSE_MS = 10;

/** Runs a provided package's rehearsal at most once, a step at a time. */
export class Rehearsal {
  /** Undefined if none may run any more. */
  #steps: Iterator<void> | undefined;
  #timer: NodeJS.Timeout | undefined;

  /** @param compile compiles a cell without running or remembering it */
  constructor(compile: (code: string) => void) {
    // Only Jupyter Server sets this name. Elsewhere, nobody is likely to pause before the first cell.
    const isWanted = Boolean(process.env.JPY_SESSION_NAME) && process.env.QUORUMLAB_REHEARSE !== '0';
    if (isWanted) this.#steps = rehearse(compile);
  }

  /** Takes the remaining steps, if there are any. */
  start(): void {
    clearTimeout(this.#timer);
    if (this.#steps) this.#timer = setTimeout(() => this.#advance(), PAUSE_MS);
  }

  /** Drops the remaining steps. */
  end(): void {
    clearTimeout(this.#timer);
    this.#steps = undefined;
  }

  #advance(): void {
    try {
      // An interrupt must not leave a module or the compiler half initialized.
      if (critical(() => this.#steps?.next().done)) this.end();
      else this.start();
    } catch {
      // A cell that meets the same error reports it.
      this.end();
    }
  }
}

function* rehearse(compile: (code: string) => void): Generator<void> {
  for (const source of loadProvidedRehearsal()) {
    yield;
    if (source === undefined) continue;
    // A planner of its own, because the session's planner remembers the cells that it has seen.
    loadProvidedPlanner()?.plan([{ id: '', source }]);
    yield;
    compile(source);
    yield;
  }
}
