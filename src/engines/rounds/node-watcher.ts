/*
 * The exact search skips evaluations of a property that differ only in something that the property does not read. A
 * user's property is an opaque function, so `judge-worlds.ts` finds out what it reads by watching it run.
 */

import type { Local } from '../../model/step/local-step.js';
import type { NodeEnd, System } from '../../model/system.js';
import { Identity } from '../../model/values/freeze-canonical.js';
import type { Value } from '../../model/values/value.js';

/** Shows nodes and inputs to one property, through getters that record what it reads. The soundness of `WorldJudge` depends on them. */
export class NodeWatcher {
  hasReadState = false;
  hasReadInputs = false;
  /** Counts the reads of `decided` and `decisions`. */
  decisionReads = 0;
  /** The present evaluation's copy of the inputs, which it may sort or change. */
  private inputs: readonly Value[] | null = null;

  /** Returns a new object each time, because a property in plain JavaScript may change it. */
  showNode(local: Local): NodeEnd {
    return new WatchedNode(this, local) as object as NodeEnd;
  }

  showSystem(system: System): System {
    const watcher = this;
    return {
      ...system,
      get inputs(): readonly Value[] {
        watcher.hasReadInputs = true;
        watcher.inputs ??= system.inputs.slice();
        return watcher.inputs;
      },
    };
  }

  /** Must be called before each evaluation. */
  restoreInputs(): void {
    this.inputs = null;
  }
}

/** It takes half the time of `Object.defineProperty`. */
const { __defineGetter__: defineGetter } = Object.prototype as {
  __defineGetter__(key: string, get: () => unknown): void;
};

/**
 * A plain object whose getters are its own, so that a copy has their values. All nodes share the same three functions, because V8 is
 * several times slower to create an object literal with getters. They throw on another receiver, such as a proxy, which gives no proof.
 */
class WatchedNode extends Identity {
  declare crashed: boolean;
  declare byzantine: boolean;
  readonly #watcher: NodeWatcher;
  readonly #local: Local;
  #decisions: readonly Value[] | null = null;

  constructor(watcher: NodeWatcher, local: Local) {
    super({});
    this.#watcher = watcher;
    this.#local = local;
    defineGetter.call(this, 'state', WatchedNode.readState);
    defineGetter.call(this, 'decided', WatchedNode.readDecided);
    defineGetter.call(this, 'decisions', WatchedNode.readDecisions);
    this.crashed = !local.up;
    this.byzantine = false;
  }

  private static readonly readState = function (this: WatchedNode): Value {
    this.#watcher.hasReadState = true;
    return this.#local.state;
  };

  private static readonly readDecided = function (this: WatchedNode): Value | undefined {
    this.#watcher.decisionReads++;
    return this.#local.decisions[0];
  };

  private static readonly readDecisions = function (this: WatchedNode): readonly Value[] {
    this.#watcher.decisionReads++;
    const { decisions } = this.#local;
    // A change to the list must not reach another evaluation.
    this.#decisions ??= Object.isFrozen(decisions) ? decisions : decisions.slice();
    return this.#decisions;
  };
}
