/* The states of single nodes between rounds, and the step from one to the next. Each step is computed once. */

import type { NodeEvent } from '../../../model/event.js';
import {
  ROUND_TIMER,
  type RoundMessage,
  type RoundProtocol,
  type RoundState,
} from '../../../model/in-rounds.js';
import type { Context } from '../../../model/machine/machine.js';
import { describeHandlerFailure, HandlerMistake } from '../../../model/step/handler-mistakes.js';
import { findKeyOrderHandlers, type Local, localStep, UNSTARTED } from '../../../model/step/local-step.js';
import type { System } from '../../../model/system.js';
import { freezeCanonical } from '../../../model/values/freeze-canonical.js';
import { checkPlainValue, deepCopy, deepEqual, type Value } from '../../../model/values/value.js';
import { hashValue } from '../../../model/values/value-hash.js';
import { NoProof, type RoundModel } from './round-model.js';
import { COST, type WorkBudget } from './work-budget.js';

/** What a node hears in one round, by sender. Equal ones are the same object. */
export type Hearing = readonly Value[];

/** A node at the beginning of a round, when it has just sent its value. */
export interface NodeState {
  readonly number: number;
  readonly id: number;
  readonly round: number;
  /** An input that leads here. It is the only one if a handler has yet to read it. */
  readonly input: Value;
  readonly local: Local;
  /** The position of its value in the round's alphabet. */
  readonly said: number;
  /** How many times longer than usual a step from it takes. */
  readonly size: number;
  /** The state without `heardSoFar`, and not frozen, which makes it faster to copy. */
  readonly template: Value;
  readonly next: Map<Hearing, NodeState>;
}

/** A handler has read its input after the states had forgotten it, so the search must begin again. */
export class InputNeeded extends Error {
  readonly round: number;

  constructor(round: number) {
    super();
    this.round = round;
  }
}

/** The steps to the first states of each round, and then to one in so many, are repeated with all the simulator's checks. */
const AUDIT = { first: 16, every: 64 };

/** A state of this many characters takes as long to copy and compare as a handler takes to run. */
const CHARACTERS_PER_CALL = 200;

export class NodeStates {
  /** The number of times that `receive` has run. */
  calls = 0;
  private readonly model: RoundModel;
  private readonly budget: WorkBudget;
  private readonly lastRoundWithInput: number;
  /** By a hash. */
  private readonly known = new Map<number, readonly NodeState[]>();
  private count = 0;
  private readonly starts: Map<Value, NodeState>[];
  private readonly countsByRound: number[] = [];
  private readonly systems = new Map<Value, System>();

  /** @param lastRoundWithInput later states forget the input, so that runs from different inputs merge */
  constructor(model: RoundModel, budget: WorkBudget, lastRoundWithInput: number) {
    this.model = model;
    this.budget = budget;
    this.lastRoundWithInput = lastRoundWithInput;
    this.starts = model.protocols.map(() => new Map());
  }

  start(id: number, input: Value): NodeState {
    const starts = this.starts[id] as Map<Value, NodeState>;
    if (!starts.has(input)) {
      const { state, decisions } = this.simulate(id, input, UNSTARTED, { event: 'start' });
      starts.set(input, this.intern(id, 1, input, state, decisions));
    }
    return starts.get(input) as NodeState;
  }

  /** Returns the state of a node after a round in which it hears this. */
  advance(before: NodeState, hearing: Hearing): NodeState {
    const known = before.next.get(hearing);
    if (known !== undefined) return known;
    const { count } = this;
    const after = this.callHandlers(before, hearing);
    if (this.count > count) this.audit(before, hearing, after);
    before.next.set(hearing, after);
    return after;
  }

  /** Calls the role's own handler for the end of a round, without the messages that would have filled `heardSoFar`. */
  private callHandlers({ id, round, input, local, size, template }: NodeState, hearing: Hearing): NodeState {
    this.budget.spend(COST.call * size);
    this.calls++;
    const me = deepCopy(template) as unknown as RoundState;
    me.heardSoFar = deepCopy(hearing) as Value[];
    const node = new Recorder(id, hearing.length, input, local.decisions);
    let failure: unknown;
    try {
      const { endRound } = this.model.protocols[id] as RoundProtocol;
      if (endRound(me, node as unknown as Context<RoundMessage>) !== undefined)
        throw new HandlerMistake('`receive` must return nothing');
      if (!node.hasReadInput || round <= this.lastRoundWithInput)
        return this.intern(id, round + 1, input, me, node.decisions);
    } catch (error) {
      if (error instanceof NoProof) throw error;
      failure = error;
    }
    if (node.hasReadInput && round > this.lastRoundWithInput) throw new InputNeeded(round);
    const problem = describeHandlerFailure(failure).split(/\n|\.(?: |$)/)[0];
    throw new NoProof(
      `node ${id} fails when it hears ${JSON.stringify(hearing)} in round ${round}: ${problem}`,
    );
  }

  /** Most steps lead to a known state, so only a new one is validated and copied. */
  private intern(
    id: number,
    round: number,
    input: Value,
    me: unknown,
    decisions: readonly Value[],
  ): NodeState {
    const keepsInput = round <= this.lastRoundWithInput;
    const hash = hashValue([id, me, decisions]);
    const candidates = this.known.get(hash) ?? [];
    for (const known of candidates) {
      const isEqual = deepEqual(me, known.local.state) && deepEqual(decisions, known.local.decisions);
      if (isEqual && known.id === id && (!keepsInput || known.input === input)) return known;
    }

    const state = checkPlainValue('me', me);
    const size = 1 + JSON.stringify(state).length / CHARACTERS_PER_CALL;
    this.budget.spend(COST.state * size);
    const value = (state as unknown as RoundState).heardSoFar[id];
    const said = this.model.alphabets[round - 1]?.findIndex((one) => deepEqual(one, value)) ?? 0;
    const local = { state, decisions: Object.freeze(decisions), up: true, started: true };
    const template = { ...(deepCopy(state) as object), heardSoFar: null };
    const created = { number: this.count++, id, round, input, local, said, size, template, next: new Map() };
    this.known.set(hash, [...candidates, created]);
    return created;
  }

  /** Repeats a step message by message, which finds the mistakes that only the simulator's checks can. */
  private audit({ id, round, input, local }: NodeState, hearing: Hearing, after: NodeState): void {
    const count = (this.countsByRound[round] ?? 0) + 1;
    this.countsByRound[round] = count;
    if (count > AUDIT.first && count % AUDIT.every !== 0) return;
    let simulated = local;
    for (const [from, value] of hearing.entries()) {
      if (from === id || value === null) continue;
      const message = freezeCanonical({ type: 'Say', round, value }, 'a message');
      simulated = this.simulate(id, input, simulated, { event: 'message', from, message });
    }
    simulated = this.simulate(id, input, simulated, { event: 'timer', name: ROUND_TIMER });
    if (!deepEqual(simulated, after.local))
      throw new NoProof('a handler answers differently when it is called again');
  }

  private simulate(id: number, input: Value, before: Local, event: NodeEvent): Local {
    const { system } = this.model;
    if (!this.systems.has(input))
      this.systems.set(input, { ...system, inputs: system.inputs.map(() => input) });
    const step = localStep(this.systems.get(input) as System, id, before, event);
    if (findKeyOrderHandlers(step).length > 0) throw new NoProof('a handler depends on the order of keys');
    return step.after;
  }
}

/** The `node` of a handler. It records the decisions, and whether the input was read. The value that is sent is in the state. */
class Recorder {
  readonly id: number;
  readonly nodes: number;
  decisions: readonly Value[];
  hasReadInput = false;
  private value: Value;

  constructor(id: number, nodes: number, input: Value, decisions: readonly Value[]) {
    this.id = id;
    this.nodes = nodes;
    this.value = input;
    this.decisions = decisions;
  }

  get input(): Value {
    if (!this.hasReadInput) this.value = deepCopy(this.value);
    this.hasReadInput = true;
    return this.value;
  }

  readonly decide = (given: Value): void => {
    const value = checkPlainValue('the decision', given);
    if (!this.decisions.some((other) => deepEqual(other, value))) this.decisions = [...this.decisions, value];
  };

  broadcast(): void {}

  setTimer(): void {}
}
