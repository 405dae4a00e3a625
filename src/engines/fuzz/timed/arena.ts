/*
 * Holds what all timed runs of a search share (see `timed-runner.ts`), above all one cache of steps. It also catches a
 * handler that signs with another node's key.
 *
 * The runs differ in their casts: a node can be a traitor, or be loyal with any of the values as its input. So the
 * cache has several *variants* of the system, and each node of a run takes its steps in one of them. With the values
 * [0, 1], variant 0 is the system itself, in variant 1 all nodes are silent, and in variants 2 and 3 all have the input
 * 0 or 1. If the system's own inputs are [0, 0, 0], the cast `{ traitors: [2], inputs: [0, 1, 0] }` has the variants
 * [0, 3, 1].
 */

import { handlerName } from '../../../model/event.js';
import { type SignatureWatcher, watchSignatures } from '../../../model/signature-log.js';
import { localStep, UNSTARTED } from '../../../model/step/local-step.js';
import type { System } from '../../../model/system.js';
import { deepEqual, type Value } from '../../../model/values/value.js';
import { ProtocolError } from '../../../util/arguments/errors.js';
import { fillInputs, inventValue, listInputValues } from '../../question/input-values.js';
import type { Problem, TimedModel } from '../../question/problem.js';
import { applyFaults, silenceNodes } from '../../state-space/fault-rules.js';
import { TransitionCache } from '../../state-space/transition-cache.js';
import type { Pacer } from '../pacer.js';

/** Who the traitors of a run are, and what inputs the nodes have. */
export interface Cast {
  readonly traitors: readonly number[];
  readonly inputs: readonly Value[];
}

/** A handler signed with another node's key. Unlike other errors, a traitor's message does not excuse it. */
export class ImpersonationError extends ProtocolError {}

/** The variants of the cache are the system itself, the one in which all nodes are silent, and one for each value. */
const SILENT_VARIANT = 1;
const FIRST_VALUE_VARIANT = 2;

/** The systems for this many sets of traitors are kept. */
const MAX_SYSTEMS = 256;

export class Arena implements SignatureWatcher {
  readonly problem: Problem;
  readonly model: TimedModel;
  readonly cache: TransitionCache;
  readonly pacer: Pacer;
  readonly nodes: readonly number[];
  /** The inputs that twins can have: those of the loyal nodes, and an invented one if there would be only one. */
  readonly values: readonly Value[];
  /** The node whose handler is running, or −1. */
  actor = -1;
  /** The node for which the running handler has signed, if that is another one. */
  private victim: number | null = null;
  /** By their traitors. */
  private readonly systems = new Map<string, System>();

  constructor(problem: Problem, pacer: Pacer) {
    const { system } = problem;
    this.problem = problem;
    this.pacer = pacer;
    this.nodes = [...system.roles.keys()];
    this.model = problem.timed as TimedModel;
    const given = this.model.values ?? listInputValues(system);
    const invented = given.length === 1 && this.model.traitors ? [inventValue(given[0] as Value)] : [];
    this.values = [...given, ...invented.filter((value) => this.canStartWith(value))];
    const everyone = new Map(system.roles.map((_, node) => [node, []]));
    const variants = this.values.map((value) => ({
      ...system,
      inputs: fillInputs(this.problem.system, value),
    }));
    this.cache = new TransitionCache(
      system,
      false,
      [applyFaults(system, { byzantine: everyone }), ...variants],
      !problem.hasOnlyBuiltInPredicates,
    );
    // A start without effects is no step of any run.
    this.watch(() => {
      for (const node of system.roles.keys())
        this.act(node, () => localStep(system, node, UNSTARTED, { event: 'start' }));
    });
  }

  /** Returns the variant of the cache in which a node is loyal and has the given input. */
  findVariant(node: number, input: Value): number {
    if (deepEqual(input, this.problem.system.inputs[node])) return 0;
    return FIRST_VALUE_VARIANT + this.values.findIndex((value) => deepEqual(value, input));
  }

  /** Returns the index of a value, or null if it is none of `values`. */
  findValue(value: Value | undefined): number | null {
    const index = this.values.findIndex((one) => deepEqual(one, value));
    return index < 0 ? null : index;
  }

  listVariants({ traitors, inputs }: Cast): number[] {
    return inputs.map((input, node) =>
      traitors.includes(node) ? SILENT_VARIANT : this.findVariant(node, input),
    );
  }

  buildSystem({ traitors, inputs }: Cast): System {
    const key = traitors.join();
    let system = this.systems.get(key);
    if (system === undefined) {
      system = silenceNodes(this.problem.system, traitors);
      if (this.systems.size < MAX_SYSTEMS) this.systems.set(key, system);
    }
    return { ...system, inputs };
  }

  /** Runs `work` with this arena watching the signatures. */
  watch<Result>(work: () => Result): Result {
    return watchSignatures(this, work);
  }

  /**
   * Runs a step of a node.
   *
   * @throws ImpersonationError if the node signs for another
   */
  act<Result>(node: number, step: () => Result): Result {
    this.actor = node;
    this.victim = null;
    try {
      const result = step();
      if (this.victim !== null) throw this.createImpersonationError(node, this.victim);
      return result;
    } finally {
      this.actor = -1;
    }
  }

  onSign(node: number): void {
    // The user's own Byzantine strategies may share their keys.
    if (this.actor >= 0 && node !== this.actor && !(this.actor in this.problem.system.faults.byzantine))
      this.victim = node;
  }

  private createImpersonationError(node: number, victim: number): ImpersonationError {
    const event = this.cache.lastEvent?.kind.node === node ? this.cache.lastEvent.event : null;
    return new ImpersonationError(
      node,
      event === null ? 'start' : handlerName(event),
      `signed with the key of node ${victim}. A node has only its own key, so pass its own id to sign(). To check another node's signature, call isSignedBy(node, text, signature).`,
    );
  }

  private canStartWith(value: Value): boolean {
    const system = { ...this.problem.system, inputs: fillInputs(this.problem.system, value) };
    try {
      for (const node of system.roles.keys()) localStep(system, node, UNSTARTED, { event: 'start' });
      return true;
    } catch (error) {
      if (error instanceof ProtocolError) return false;
      throw error;
    }
  }
}
