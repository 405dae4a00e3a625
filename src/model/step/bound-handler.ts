import { markAsCache } from '../../util/algorithms/memoize.js';
import { ProtocolError } from '../../util/arguments/errors.js';
import { MemoryError } from '../../util/resources/heap.js';
import { watchSources } from '../../util/side-effects/nondeterminism.js';
import type { NodeEvent } from '../event.js';
import { findMachineOrigin } from '../machine/machine.js';
import type { AnyRole, Self } from '../role.js';
import type { System } from '../system.js';
import { deepCopy, firstDifference, type Value } from '../values/value.js';
import { createSourceError, describeHandlerFailure } from './handler-mistakes.js';
import { reverseKeys } from './key-order-check.js';
import { ActionCounter, runningHandler } from './step-limits.js';

/**
 * A handler bound to its arguments. Every method throws a ProtocolError if the handler throws, draws a random number or
 * reads the clock. This is a class because allocating three closures per call would take longer than most handlers.
 */
export class BoundHandler {
  private readonly call: Call;
  private readonly args: HandlerArguments;
  private readonly name: string;
  private readonly makesOwnCopies: boolean;

  /** @param makesOwnCopies whether the handler is known to leave its arguments unchanged */
  constructor(call: Call, args: HandlerArguments, name: string, makesOwnCopies = false) {
    this.makesOwnCopies = makesOwnCopies;
    this.call = call;
    this.args = args;
    this.name = name;
  }

  /**
   * Calls the handler on copies of its arguments and checks that it left them unchanged. Freezing them is not enough:
   * notebook cells run in sloppy mode, where a write to a frozen object fails silently.
   *
   * @throws ProtocolError if the handler mutates its arguments
   */
  checked(): unknown {
    const copy = this.copyArguments();
    const answer = this.callWith(copy);
    const changed = firstDifference(this.args, copy, '');
    if (changed === null) return answer;
    throw new ProtocolError(
      this.args.self.id,
      this.name,
      `changed ${changed.slice(1)}, which is read-only. Return a new state instead, such as { ...me, round: 2 }. To assign to the state, define the role with machine().`,
    );
  }

  /** Calls the handler on fresh copies, without the mutation check. */
  again(): unknown {
    return this.callWith(this.copyArguments());
  }

  /** Calls the handler on copies whose keys are in reverse order. */
  reversed(): unknown {
    const { state, message, self } = this.args;
    return this.callWith({
      state: reverseKeys(state),
      message: reverseKeys(message),
      self: { id: self.id, input: reverseKeys(self.input as Value), nodes: self.nodes },
    });
  }

  private copyArguments(): HandlerArguments {
    if (this.makesOwnCopies) return this.args;
    return deepCopy(this.args as unknown as Value) as unknown as HandlerArguments;
  }

  private callWith(copy: HandlerArguments): unknown {
    const node = this.args.self.id;
    const call = (): unknown => {
      runningHandler.counter = new ActionCounter(node, this.name);
      try {
        return this.call(copy);
      } catch (error) {
        if (error instanceof MemoryError) throw error;
        throw new ProtocolError(node, this.name, describeHandlerFailure(error), { cause: error });
      } finally {
        runningHandler.counter = null;
      }
    };
    // This replaces an exception from the handler, which the random number may have caused.
    return watchSources(call, (use) => {
      throw createSourceError(node, this.name, use);
    });
  }
}

/** Binds the handler for an event. Returns null if the role has none. */
export function bindHandler(
  system: System,
  id: number,
  state: Value,
  event: NodeEvent,
  handler: string,
): BoundHandler | null {
  const role = system.roles[id] as AnyRole;
  const call = findHandler(role, event);
  if (call === null) return null;
  const message = event.event === 'message' ? event.message : null;
  const args = { state, message, self: getSelf(system, id) };
  return new BoundHandler(call, args, handler, isHandledByMachine(role, event));
}

/** Tests the handler itself, because a role may mix those of a machine with others. */
function isHandledByMachine(role: AnyRole, event: NodeEvent): boolean {
  const handler =
    event.event === 'message'
      ? role.on?.[(event.message as { type: string }).type]
      : event.event === 'timer' && role.timer?.[event.name];
  return typeof handler === 'function' && findMachineOrigin(handler) !== undefined;
}

const selves = markAsCache(new WeakMap<System, Self[]>());

/** Returns the frozen, cached `self` argument of node `id`. */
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

export type Call = (args: HandlerArguments) => unknown;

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
