/*
 * Lets `judge-worlds.ts` evaluate a property once for all final states of the exact search that look the same to it.
 * Unless the property reads `state`, it sees only a node's decisions and whether it has crashed. Suppose that each of
 * three loyal nodes can end in three states, of which two have decided 0 and one has decided 1. Each node then has two
 * classes, and the 27 combinations of states make 8 ends.
 *
 * The search covers all lists of inputs at once, and gives each a bit. `reached: 0b101n` means that lists 0 and 2 lead
 * to an end.
 */

import { groupBy } from '../../util/algorithms/collections.js';
import { RowInterner } from '../state-space/interner.js';
import type { State } from './crashed-states.js';
import type { StateSet } from './reachable-worlds.js';

/** States of one node that a property cannot tell apart. */
export interface StateClass {
  /** Equal for the classes of different sets that look the same to the property. */
  readonly number: number;
  readonly states: readonly State[];
}

/** What is known of one end. Each field is a set of lists of inputs, as bits. */
export interface EndRecord {
  /** The present adversary has reached it from these. */
  reached: bigint;
  /** The property is known to hold with these. */
  passed: bigint;
}

/** The ends that one property can tell apart, against one set of traitors. An end has one class for each loyal node. */
export class EndTable {
  readonly traitors: readonly number[];
  readonly readsStates: boolean;
  readonly records: EndRecord[] = [];
  private readonly rows: RowInterner;
  private readonly row: Int32Array;
  private readonly outcomes = new Map<string, number>();
  private readonly classesBySet = new Map<StateSet, StateClass[]>();

  constructor(traitors: readonly number[], loyalNodes: number, readsStates: boolean) {
    this.traitors = traitors;
    this.readsStates = readsStates;
    this.rows = new RowInterner(loyalNodes);
    this.row = new Int32Array(loyalNodes);
  }

  /** Partitions a set into the classes that the property cannot tell apart. */
  classify(set: StateSet): readonly StateClass[] {
    let classes = this.classesBySet.get(set);
    if (classes === undefined) {
      const groups = groupBy(set.states, (state) => this.identify(state));
      classes = Array.from(groups, ([number, states]) => ({ number, states }));
      this.classesBySet.set(set, classes);
    }
    return classes;
  }

  /** Returns the record of an end, which is empty at first. */
  lookUp(classes: readonly StateClass[]): EndRecord {
    for (let i = 0; i < classes.length; i++) this.row[i] = (classes[i] as StateClass).number;
    const number = this.rows.number(this.row);
    if (number === this.records.length) this.records.push({ reached: 0n, passed: 0n });
    return this.records[number] as EndRecord;
  }

  private identify({ number, local }: State): number {
    if (this.readsStates) return number;
    const outcome = JSON.stringify([local.up, local.decisions]);
    if (!this.outcomes.has(outcome)) this.outcomes.set(outcome, this.outcomes.size);
    return this.outcomes.get(outcome) as number;
  }
}
