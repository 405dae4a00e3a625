/*
 * The step cache numbers local states and events separately for each node. Symmetry reduction (`detect-symmetry.ts`)
 * must compare them across nodes and move them from one node to another, so this file gives each a *shape*: a number
 * for its content, without its node or sender. Equal local states of different nodes have the same shape, and so do
 * equal messages between different nodes. Node numbers inside the content remain, so `{ voters: [1] }` and
 * `{ voters: [2] }` have different shapes.
 */
import type { NodeEvent } from '../../../model/event.js';
import type { Local } from '../../../model/step/local-step.js';
import { canonicalJson, WRAPPER_DEPTH } from '../../../model/values/value.js';
import type { StepCache } from '../../simulate/step-cache.js';

/** The node number that means "none". */
export const NO_NODE = -1;

export class Shapes {
  private readonly tables: StepCache;
  private readonly nodes: number;
  private readonly locals: number[] = [];
  private readonly events: number[] = [];
  /** One local state or event of each shape. */
  private readonly examples: number[] = [];
  private readonly interned = new Map<string | number, number>();

  constructor(tables: StepCache, nodes: number) {
    this.nodes = nodes;
    this.tables = tables;
  }

  ofLocal(local: number): number {
    this.locals[local] ??= this.number(
      canonicalJson(this.tables.locals[local], 'local', WRAPPER_DEPTH),
      local,
    );
    return this.locals[local];
  }

  /** Returns the local state of `node` that has this shape. */
  local(shape: number, node: number): number {
    return this.intern(this.placeKey(shape, node, NO_NODE), () =>
      this.tables.local(node, this.tables.locals[this.examples[shape] as number] as Local),
    );
  }

  ofEvent(event: number): number {
    if (this.events[event] === undefined) {
      const { from: _, ...rest } = this.tables.events[event] as NodeEvent & { from?: number };
      this.events[event] = this.number(canonicalJson(rest, 'event', WRAPPER_DEPTH), event);
    }
    return this.events[event];
  }

  /** Returns the event at node `to` that has this shape. `from` is the sender, for a message. */
  event(shape: number, to: number, from: number): number {
    return this.intern(this.placeKey(shape, to, from), () => {
      const example = this.tables.events[this.examples[shape] as number] as NodeEvent;
      return this.tables.event(to, example.event === 'message' ? { ...example, from } : example);
    });
  }

  from(event: number): number {
    const one = this.tables.events[event] as NodeEvent;
    return one.event === 'message' ? one.from : NO_NODE;
  }

  /** A numeric key is much faster than a string. */
  private placeKey(shape: number, to: number, from: number): number {
    return (shape * (this.nodes + 1) + from + 1) * this.nodes + to;
  }

  private intern(key: string | number, make: () => number): number {
    let number = this.interned.get(key);
    if (number === undefined) {
      number = make();
      this.interned.set(key, number);
    }
    return number;
  }

  private number(text: string, example: number): number {
    return this.intern(text, () => this.examples.push(example) - 1);
  }
}
