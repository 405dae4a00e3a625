import { markAsCache } from '../util/cache-marker.js';
import { ProtocolError } from '../util/errors.js';
import type { NodeEvent } from './event.js';
import { reverseKeys } from './key-order-check.js';
import type { AnyRole, Self } from './role.js';
import type { System } from './system.js';
import { deepCopy, firstDifference, type Value } from './value.js';

/**
 * A handler with its arguments, ready to be called. All ways throw a ProtocolError where it throws. (A class, since three
 * closures for each call would take longer than most handlers.)
 */
export class BoundHandler {
  private readonly call: Call;
  private readonly given: HandlerArguments;
  private readonly name: string;

  constructor(call: Call, given: HandlerArguments, name: string) {
    this.call = call;
    this.given = given;
    this.name = name;
  }

  /**
   * Calls the handler with copies of its arguments, and compares them afterwards, to check that it changes nothing.
   * Frozen data would not be enough: a notebook's cells run in sloppy mode, where writing to it fails in silence.
   *
   * @throws ProtocolError where the handler changes its arguments
   */
  checked(): unknown {
    const lent = this.lend();
    const answer = this.callWith(lent);
    const changed = firstDifference(this.given, lent, '');
    if (changed === null) return answer;
    throw new ProtocolError(
      this.given.self.id,
      this.name,
      `changed ${changed.slice(1)}, which it may only read; return a new state instead, such as { ...me, round: 2 }.`,
    );
  }

  /** Calls it with copies again, without the comparison. */
  again(): unknown {
    return this.callWith(this.lend());
  }

  /** Calls it with copies whose keys are in reverse order. */
  reversed(): unknown {
    const { state, message, self } = this.given;
    return this.callWith({
      state: reverseKeys(state),
      message: reverseKeys(message),
      self: { id: self.id, input: reverseKeys(self.input as Value), nodes: self.nodes },
    });
  }

  private lend(): HandlerArguments {
    return deepCopy(this.given as unknown as Value) as unknown as HandlerArguments;
  }

  private callWith(lent: HandlerArguments): unknown {
    try {
      return this.call(lent);
    } catch (error) {
      const thrown = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
      throw new ProtocolError(this.given.self.id, this.name, `threw ${thrown}`, { cause: error });
    }
  }
}

/** The handler for an event; null where the role has none for it. */
export function bindHandler(
  system: System,
  id: number,
  state: Value,
  event: NodeEvent,
  handler: string,
): BoundHandler | null {
  const call = findHandler(system.roles[id] as AnyRole, event);
  if (call === null) return null;
  const message = event.event === 'message' ? event.message : null;
  return new BoundHandler(call, { state, message, self: getSelf(system, id) }, handler);
}

const selves = markAsCache(new WeakMap<System, Self[]>());

/** What node `id` knows of itself: the same frozen object each time. */
export function getSelf(system: System, id: number): Self {
  let known = selves.get(system);
  if (known === undefined) {
    known = Array.from({ length: system.nodes }, (_, node) =>
      Object.freeze({ id: node, input: system.inputs[node] ?? null, nodes: system.nodes }),
    );
    selves.set(system, known);
  }
  return known[id] as Self;
}

export type Call = (given: HandlerArguments) => unknown;

export interface HandlerArguments {
  readonly state: Value;
  readonly message: Value;
  readonly self: Self;
}

export function findHandler(role: AnyRole, event: NodeEvent): Call | null {
  switch (event.event) {
    case 'start':
      return ({ self }) => role.start(self);
    case 'message': {
      const { type } = event.message as { type: string };
      // Only own properties count: a message of type 'toString' must not find the method that every object inherits.
      const handler = role.on !== undefined && Object.hasOwn(role.on, type) ? role.on[type] : undefined;
      return handler === undefined
        ? null
        : ({ state, message, self }) => handler(state, message, event.from, self);
    }
    case 'timer': {
      const handler = role.timer?.[event.name];
      return handler === undefined ? null : ({ state, self }) => handler(state, self);
    }
    case 'toss': {
      const handler = role.toss?.[event.name];
      return handler === undefined ? null : ({ state, self }) => handler(state, event.face, self);
    }
    case 'recover':
      return ({ state, self }) =>
        role.recover === undefined
          ? role.start(self)
          : role.recover((role.stable?.(state) ?? null) as never, self);
    default:
      return null;
  }
}
