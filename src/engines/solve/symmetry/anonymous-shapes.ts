import type { NodeEvent } from '../../../model/event.js';
import type { Local } from '../../../model/local-step.js';
import { canonicalJson, WRAPPER_DEPTH } from '../../../model/value.js';
import type { StepCache } from '../../simulate/step-cache.js';

/** In place of a node's number: there is none. */
export const NO_NODE = -1;

/**
 * Local states and events without the nodes that they belong to. Two nodes have the same shape when their local states
 * are equal, and a message has the same shape whoever sends it, and to whom.
 */
export class Shapes {
  private readonly tables: StepCache;
  private readonly nodes: number;
  private readonly locals: number[] = [];
  private readonly events: number[] = [];
  /** Of each shape an example, and the numbers by shape and nodes. */
  private readonly examples: number[] = [];
  private readonly named = new Map<string | number, number>();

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

  /** The local state of that shape of a node. */
  local(shape: number, node: number): number {
    return this.known(this.placeKey(shape, node, NO_NODE), () =>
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

  /** The event of that shape at a node; of a message, from another one. */
  event(shape: number, to: number, from: number): number {
    return this.known(this.placeKey(shape, to, from), () => {
      const example = this.tables.events[this.examples[shape] as number] as NodeEvent;
      return this.tables.event(to, example.event === 'message' ? { ...example, from } : example);
    });
  }

  from(event: number): number {
    const one = this.tables.events[event] as NodeEvent;
    return one.event === 'message' ? one.from : NO_NODE;
  }

  /** A number is a much faster key than a text. */
  private placeKey(shape: number, to: number, from: number): number {
    return (shape * (this.nodes + 1) + from + 1) * this.nodes + to;
  }

  private known(key: string | number, make: () => number): number {
    let number = this.named.get(key);
    if (number === undefined) {
      number = make();
      this.named.set(key, number);
    }
    return number;
  }

  private number(text: string, example: number): number {
    return this.known(text, () => this.examples.push(example) - 1);
  }
}
