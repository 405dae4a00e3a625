import type { Local } from '../../../model/step/local-step.js';
import type { NodeEnd } from '../../../model/system.js';
import type { Value } from '../../../model/values/value.js';

/** A node as a property sees it. */
interface View {
  readonly node: NodeEnd;
  /** Undoes any change to the node's list of decisions. */
  restore(): void;
}

/**
 * Shows nodes to one property of a user, through getters that record what it reads. The soundness of `WorldJudge` depends on them.
 *
 * V8 is slow to create an object with getters, so evaluations share the nodes. But a property in plain JavaScript may change a node.
 * A proxy notices the first change, and every later evaluation gets new nodes.
 */
export class NodeWatcher {
  hasReadState = false;
  /** Counts the reads of `decided` and `decisions`. */
  decisionReads = 0;
  /** Null once sharing has stopped. */
  private shared: Map<Local, View> | null = new Map();

  /** An assignment ends in `defineProperty` too. */
  private readonly traps: ProxyHandler<NodeEnd> = {
    defineProperty: this.noticeChange(Reflect.defineProperty),
    deleteProperty: this.noticeChange(Reflect.deleteProperty),
    preventExtensions: this.noticeChange(Reflect.preventExtensions),
    setPrototypeOf: this.noticeChange(Reflect.setPrototypeOf),
  };

  /** Runs an evaluation that gets its nodes from `show`. */
  watch(evaluate: () => boolean): boolean {
    if (this.shared === null) return evaluate();
    try {
      return evaluate();
    } catch {
      // The proxy may be to blame, because `structuredClone` refuses one.
      this.shared = null;
      return evaluate();
    }
  }

  show(local: Local): NodeEnd {
    if (this.shared === null) return this.createView(local).node;
    let view = this.shared.get(local);
    if (view === undefined) {
      view = this.createView(local);
      this.shared.set(local, view);
    }
    view.restore();
    // The proxy is new, so that a cache with nodes as its keys cannot hide a read.
    return new Proxy(view.node, this.traps);
  }

  private createView({ state, decisions, up }: Local): View {
    const watcher = this;
    const isFrozen = Object.isFrozen(decisions);
    let copy: readonly Value[] | null = null;
    const node = {
      get state(): unknown {
        watcher.hasReadState = true;
        return state;
      },
      get decided(): Value | undefined {
        watcher.decisionReads++;
        return decisions[0];
      },
      get decisions(): readonly Value[] {
        watcher.decisionReads++;
        copy ??= isFrozen ? decisions : decisions.slice();
        return copy;
      },
      crashed: !up,
      byzantine: false,
    };
    const restore = (): void => {
      copy = null;
    };
    return { node, restore };
  }

  private noticeChange<Args extends unknown[]>(
    change: (...args: Args) => boolean,
  ): (...args: Args) => boolean {
    return (...args) => {
      this.shared = null;
      return change(...args);
    };
  }
}
