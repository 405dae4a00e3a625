import { initialLocals } from '../../engines/state-space/initial-locals.js';
import type { Move } from '../../engines/state-space/moves.js';
import type { NodeEvent } from '../../model/event.js';
import { type Local, localStep } from '../../model/local-step.js';
import type { System } from '../../model/system.js';
import { canonicalJson, type Value, WRAPPER_DEPTH } from '../../model/value.js';

/**
 * A configuration, as the proof has it: where the nodes stand, and what is due. What is due may happen at any time, and must happen
 * at some time: messages, timers that run, and the start of a node. (Were all nodes sure to start, their inputs would all be under
 * way from the beginning, and no crash could hold one back.)
 */
export interface Configuration {
  /** Of each node, the number of its local state. */
  readonly locals: readonly number[];
  /** The numbers of events, the oldest first. */
  readonly due: readonly number[];
}

interface Due {
  readonly node: number;
  readonly event: NodeEvent;
}

/** What a node does on an event. */
interface Reaction {
  readonly local: number;
  readonly sent: readonly number[];
  readonly timers: readonly { readonly event: number; readonly runs: boolean }[];
}

/** Thrown where a node tosses a coin: then nobody can choose what happens. */
export class CoinTossed extends Error {
  readonly node: number;
  constructor(node: number) {
    super();
    this.node = node;
  }
}

/** All configurations of an asynchronous system that have been met. */
export class Configurations {
  readonly system: System;
  private readonly locals = new Numbers<Local>();
  private readonly events = new Numbers<Due>();
  private readonly reactions = new Map<string, Reaction>();

  constructor(system: System) {
    this.system = system;
  }

  /** Nobody has done anything that another node could notice. */
  first(): Configuration {
    const locals = initialLocals(this.system);
    const waiting = [...locals.keys()].filter((node) => !locals[node]?.started);
    return {
      locals: locals.map((local) => this.locals.of(local)),
      due: waiting.map((node) => this.events.of({ node, event: { event: 'start' } })),
    };
  }

  /** The node that an event happens to. */
  nodeOf(event: number): number {
    return this.due(event).node;
  }

  /** What an event is about: a timer, or the node that sent a message; null for a start. */
  causeOf(event: number): number | 'timer' | null {
    const { event: what } = this.due(event);
    return what.event === 'message' ? what.from : what.event === 'timer' ? 'timer' : null;
  }

  decisions({ locals }: Configuration, node: number): readonly Value[] {
    return (this.locals.items[locals[node] as number] as Local).decisions;
  }

  /** What can happen next, each once, the oldest first. */
  possible(configuration: Configuration): number[] {
    return [...new Set(configuration.due)].filter((event) => this.isPossible(configuration, event));
  }

  /** Whether what is due can happen now: before its start, nothing else happens to a node. */
  isPossible({ locals }: Configuration, number: number): boolean {
    const { node, event } = this.due(number);
    return event.event === 'start' || this.locals.items[locals[node] as number]?.started === true;
  }

  after({ locals, due }: Configuration, event: number): Configuration {
    const node = this.nodeOf(event);
    const { local, sent, timers } = this.reaction(node, locals[node] as number, event);
    const left = due.toSpliced(due.indexOf(event), 1);
    for (const timer of timers) {
      const at = left.indexOf(timer.event);
      // One that is set again keeps its place: who restarts a timer for ever does not put it off for ever.
      if (timer.runs && at < 0) left.push(timer.event);
      if (!timer.runs && at >= 0) left.splice(at, 1);
    }
    return { locals: locals.with(node, local), due: [...left, ...sent] };
  }

  /** The same, where a node has crashed: what is due to it is dropped. */
  without({ locals, due }: Configuration, crashed: number | null): Configuration {
    return { locals, due: crashed === null ? due : due.filter((event) => this.nodeOf(event) !== crashed) };
  }

  /** Equal for configurations that differ only in the age of what is due. */
  key({ locals, due }: Configuration): string {
    return `${locals.join()};${[...due].sort((a, b) => a - b).join()}`;
  }

  /** Events as `replay` takes them. */
  moves(events: readonly number[]): Move[] {
    return events.map((number): Move => {
      const { node, event } = this.due(number);
      if (event.event === 'message')
        return { move: 'deliver', from: event.from, to: node, message: event.message };
      return event.event === 'timer' ? { move: 'timer', node, name: event.name } : { move: 'start', node };
    });
  }

  private due(event: number): Due {
    return this.events.items[event] as Due;
  }

  private reaction(node: number, local: number, number: number): Reaction {
    const key = `${local} ${number}`;
    const known = this.reactions.get(key);
    if (known !== undefined) return known;
    const { event } = this.due(number);
    const { after, effects } = localStep(this.system, node, this.locals.items[local] as Local, event);
    const sent: number[] = [];
    const timers: { event: number; runs: boolean }[] = [];
    for (const effect of effects) {
      if (effect.action === 'toss') throw new CoinTossed(node);
      if (effect.action === 'send') {
        const message: NodeEvent = { event: 'message', from: node, message: effect.message };
        sent.push(this.events.of({ node: effect.to, event: message }));
      } else {
        const timer = this.events.of({ node, event: { event: 'timer', name: effect.name } });
        timers.push({ event: timer, runs: effect.action === 'setTimer' });
      }
    }
    const reaction = { local: this.locals.of(after), sent, timers };
    this.reactions.set(key, reaction);
    return reaction;
  }
}

/** Numbers for values, from 0: equal ones have the same. */
class Numbers<Item> {
  readonly items: Item[] = [];
  private readonly known = new Map<string, number>();

  of(item: Item): number {
    const key = canonicalJson(item, 'a state', WRAPPER_DEPTH);
    const known = this.known.get(key);
    if (known !== undefined) return known;
    this.known.set(key, this.items.length);
    return this.items.push(item) - 1;
  }
}
