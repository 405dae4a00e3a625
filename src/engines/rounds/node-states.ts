/*
 * The transition function of a single node: from its state at the start of a round and the values that it receives, to its state at the
 * start of the next. States are interned, and transitions are memoized.
 *
 * For speed, a transition calls the handler for the end of the round directly, without delivering messages. An *audit* repeats a
 * transition in the simulator, message by message, and throws `NoProof` if the results differ.
 */

import { lastAction } from '../../model/actions.js';
import type { NodeEvent } from '../../model/event.js';
import {
  ROUND_TIMER,
  type RoundMessage,
  type RoundProtocol,
  type RoundState,
} from '../../model/in-rounds.js';
import type { FactTracker } from '../../model/machine/fact-tracker.js';
import { findFacts } from '../../model/machine/hidden-facts.js';
import { type Context, findMachineOrigin, type MachineOrigin } from '../../model/machine/machine.js';
import { describeHandlerFailure, HandlerMistake } from '../../model/step/handler-mistakes.js';
import { reverseKeys } from '../../model/step/key-order-check.js';
import { findKeyOrderHandlers, type Local, localStep, UNSTARTED } from '../../model/step/local-step.js';
import type { System } from '../../model/system.js';
import { copyData, type Fields, isObject } from '../../model/values/copy-data.js';
import { freezeCanonical } from '../../model/values/freeze-canonical.js';
import { checkPlainValue, deepCopy, deepEqual, type Value } from '../../model/values/value.js';
import { hashValue } from '../../model/values/value-hash.js';
import { MemoryError } from '../../util/resources/heap.js';
import { runMutedInEngine, setInFastPath } from '../../util/side-effects/mute-console.js';
import { NoProof, type RoundModel } from '../question/round-model.js';
import { COST, type WorkBudget } from './work-budget.js';

/**
 * The values that a node receives in one round, by sender, with null where nothing arrives. It includes the node's own value.
 * `NodeState.next` compares hearings by identity, so a caller that wants memoized transitions must intern them.
 */
export type Hearing = readonly Value[];

/** A node at the start of a round, when it has just sent its value. Within one `NodeStates`, equal states are the same object. */
export interface NodeState {
  /** Identifies the state among those of all nodes and rounds of its `NodeStates`. They count from 0, in order of creation. */
  readonly number: number;
  /** The node. */
  readonly id: number;
  /** From 1. A final state has the number of rounds plus 1. */
  readonly round: number;
  /**
   * Up to round `lastRoundWithInput`, this is part of the state's identity. In later rounds, states that differ only in their input are
   * merged, and this is merely the first input that led here. See {@link InputNeeded}.
   */
  readonly input: Value;
  readonly local: Local;
  /** The index of the value that it has sent, in the round's alphabet (`RoundModel.alphabets`). It is 0 if it has sent nothing. */
  readonly said: number;
  /** A factor of at least 1 on the `COST` of this state and of each transition from it. It grows with the length of the state's JSON. */
  readonly size: number;
  /** A copy of `local.state` whose `heardSoFar` is null. It is not frozen, which makes it faster to copy, but must not be changed. */
  readonly template: Value;
  /** Whether one of the user's fields holds an object or array. */
  readonly hasObjects: boolean;
  /** Whether one of the user's fields holds keys that can be in another order. */
  readonly hasKeyOrder: boolean;
  /** The transitions from this state that have been computed so far. */
  readonly next: Map<Hearing, NodeState>;
}

/**
 * Thrown if a handler reads its input in a round after `lastRoundWithInput`.
 *
 * The states of such a round have been merged across inputs, so the handler may have seen the wrong one. That cannot be repaired in
 * place. The caller must discard the `NodeStates`, and start again with a `lastRoundWithInput` of at least `round`.
 */
export class InputNeeded extends Error {
  readonly round: number;

  constructor(round: number) {
    super();
    this.round = round;
  }
}

/**
 * The steps to the first states of each round, and then to one in so many, are repeated with all the simulator's checks. So is every
 * step that a quick test finds suspicious.
 */
const AUDIT = { first: 16, every: 64 };

/** A state of this many characters takes as long to copy and compare as a handler takes to run. */
const CHARACTERS_PER_CALL = 200;

export class NodeStates {
  /** The number of times that `receive` has run. */
  calls = 0;
  /** The rounds that end with a decision in some step. A decision at the start counts as round 0. */
  readonly decidingRounds = new Set<number>();
  private readonly model: RoundModel;
  private readonly budget: WorkBudget;
  private readonly lastRoundWithInput: number;
  /** By a hash. */
  private readonly known = new Map<number, readonly NodeState[]>();
  private count = 0;
  private readonly starts: Map<Value, NodeState>[];
  private readonly countsByRound: number[] = [];
  private readonly systems = new Map<Value, System>();
  /** By node. */
  private readonly trackers: readonly FactTracker[];
  /**
   * For each state, the inputs with which the trackers have checked its transitions. Null until a step leaves a *hidden fact*:
   * something that the state's value does not record, such as one object in two places (see `fact-tracker.ts`). From then on, every
   * transition is checked, including the earlier ones, because merging equal states is sound only if no handler depends on such a fact.
   */
  private followed: Map<NodeState, Set<Value>> | null = null;
  /** By round, from index 0: whether a message holds keys that can be in another order. */
  private readonly hearsKeyOrder: readonly boolean[];
  /** Whether a handler has listed the fields of `me` itself. */
  private listsFields = false;
  private readonly fieldWatcher: ProxyHandler<Fields> = {
    // V8 is several times slower without these two traps.
    get: (me, field) => me[field as string],
    set: (me, field, value) => {
      me[field as string] = value;
      return true;
    },
    ownKeys: (me) => {
      this.listsFields = true;
      return Reflect.ownKeys(me);
    },
  };

  /** @param lastRoundWithInput states of later rounds are merged across inputs. With 0 all are, and with Infinity none. */
  constructor(model: RoundModel, budget: WorkBudget, lastRoundWithInput: number) {
    this.model = model;
    this.budget = budget;
    this.lastRoundWithInput = lastRoundWithInput;
    this.starts = model.protocols.map(() => new Map());
    this.trackers = model.system.roles.map(
      ({ start }) => (findMachineOrigin(start) as MachineOrigin).tracker,
    );
    this.hearsKeyOrder = model.alphabets.map(hasKeyOrder);
  }

  start(id: number, input: Value): NodeState {
    const starts = this.starts[id] as Map<Value, NodeState>;
    if (!starts.has(input)) {
      const { state, decisions } = this.simulate(id, input, UNSTARTED, { event: 'start' });
      if (decisions.length > 0) this.decidingRounds.add(0);
      starts.set(input, this.intern(id, 1, input, state, decisions));
      if (this.followed !== null || this.trackers[id]?.hasFacts()) this.followStarts();
    }
    return starts.get(input) as NodeState;
  }

  /** Returns the state of a node after a round in which it hears this. */
  advance(before: NodeState, hearing: Hearing): NodeState {
    const known = before.next.get(hearing);
    if (known !== undefined) return known;
    const { id, round, input, size } = before;
    const { count } = this;
    this.budget.spend(COST.call * size);
    this.calls++;
    let after: NodeState;
    let isSuspicious: boolean;
    let hasFacts: boolean;
    try {
      lastAction.name = null;
      const step = this.callHandlers(before, hearing);
      const hasDroppedAction = lastAction.name !== null;
      after = this.intern(id, round + 1, input, step.me, step.node.decisions);
      isSuspicious = hasDroppedAction || !this.ignoresKeyOrder(before, hearing, step);
      hasFacts = this.followed === null && leavesFacts(step, before, after);
    } catch (error) {
      throw explainFailure(error, before, hearing);
    }
    if ((this.count > count && this.isSampled(round)) || isSuspicious) this.audit(before, hearing, after);
    before.next.set(hearing, after);
    if (after.local.decisions.length > before.local.decisions.length) this.decidingRounds.add(round);
    if (hasFacts) this.followStarts();
    else for (const one of this.followed?.get(before) ?? []) this.track(before, hearing, after, one);
    return after;
  }

  /** Takes a step without the messages that would have filled `heardSoFar`. */
  private callHandlers(before: NodeState, hearing: Hearing): Step {
    const { id, input, local, template } = before;
    const copies: object[] = [];
    const me = copyData(template, 'me', copies) as RoundState;
    me.heardSoFar = copyData(hearing, 'message', copies) as Value[];
    const node = new Recorder(id, hearing.length, input, local.decisions);
    const isWatched = !this.listsFields;
    try {
      this.endRound(before, isWatched ? new Proxy(me, this.fieldWatcher as object) : me, node);
      return { me, node, copies };
    } catch (error) {
      if (!isWatched || endsSearch(error)) throw error;
      // The proxy may be to blame, because `structuredClone` refuses one.
      this.listsFields = true;
      return this.callHandlers(before, hearing);
    }
  }

  /** Calls the role's own handler for the end of a round. */
  private endRound({ id, round }: NodeState, me: RoundState, node: Recorder): void {
    const { endRound } = this.model.protocols[id] as RoundProtocol;
    const lacksInput = (): boolean => node.hasReadInput && round > this.lastRoundWithInput;
    setInFastPath(true);
    try {
      if (endRound(me, node as unknown as Context<RoundMessage>) !== undefined)
        throw new HandlerMistake('`receive` must return nothing');
    } catch (error) {
      if (endsSearch(error) || !lacksInput()) throw error;
    } finally {
      setInFastPath(false);
    }
    if (lacksInput()) throw new InputNeeded(round);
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
    this.budget.spend(said * COST.lookup);
    const local = { state, decisions: Object.freeze(decisions), up: true, started: true };
    const template = { ...(deepCopy(state) as object), heardSoFar: null };
    const fields = Object.values(template) as Value[];
    const created = {
      number: this.count++,
      id,
      round,
      input,
      local,
      said,
      size,
      template,
      hasObjects: fields.some(isObject),
      hasKeyOrder: hasKeyOrder(fields),
      next: new Map(),
    };
    this.known.set(hash, [...candidates, created]);
    return created;
  }

  /** Counts a step to a new state, and returns whether to audit it. */
  private isSampled(round: number): boolean {
    const count = (this.countsByRound[round] ?? 0) + 1;
    this.countsByRound[round] = count;
    return count <= AUDIT.first || count % AUDIT.every === 0;
  }

  /** Whether a step has the same result with all keys reversed. It is repeated only if the handlers could tell. */
  private ignoresKeyOrder(before: NodeState, hearing: Hearing, { me, node }: Step): boolean {
    const { id, round, input, local, template } = before;
    const canTell =
      this.listsFields ||
      before.hasKeyOrder ||
      this.hearsKeyOrder[round - 1] ||
      (node.hasReadInput && hasKeyOrder(input));
    if (!canTell) return true;
    const reversed = reverseKeys({ ...(template as object), heardSoFar: hearing }) as unknown as RoundState;
    const recorder = new Recorder(id, hearing.length, reverseKeys(input), local.decisions);
    try {
      this.endRound(before, reversed, recorder);
    } catch (error) {
      if (endsSearch(error)) throw error;
      return false;
    }
    return deepEqual(me, reversed) && deepEqual(node.decisions, recorder.decisions);
  }

  /** Has the trackers follow every step, so that they refuse one that depends on a shared object or a constant. */
  private followStarts(): void {
    this.followed ??= new Map();
    for (const starts of this.starts) for (const [input, state] of starts) this.follow(state, input);
  }

  /** A tracker keeps its facts by input, so a state that has forgotten its input is followed with each that leads to it. */
  private follow(state: NodeState, input: Value): void {
    const inputs = this.followed?.get(state) ?? new Set();
    if (inputs.has(input)) return;
    this.followed?.set(state, inputs.add(input));
    for (const [hearing, after] of state.next) this.track(state, hearing, after, input);
  }

  private track(before: NodeState, hearing: Hearing, after: NodeState, input: Value): void {
    const { id, local } = before;
    const { endRound } = this.model.protocols[id] as RoundProtocol;
    const self = { id, nodes: hearing.length, input };
    try {
      this.trackers[id]?.step(`timer ${ROUND_TIMER}`, local.state as Fields, self, (me, node, copies) => {
        me.heardSoFar = copyData(hearing, 'message', copies);
        return runMutedInEngine(() => endRound(me as unknown as RoundState, node as Context<RoundMessage>));
      });
    } catch (error) {
      throw explainFailure(error, before, hearing);
    }
    this.follow(after, input);
  }

  /** Repeats a step message by message, which finds the mistakes that only the simulator's checks can. */
  private audit({ id, round, input, local }: NodeState, hearing: Hearing, after: NodeState): void {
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

/** What the handlers have left at the end of a round. */
interface Step {
  readonly me: RoundState;
  readonly node: Recorder;
  /** The objects that were made for the call. */
  readonly copies: object[];
}

const hasKeyOrder = (value: Value): boolean =>
  isObject(value) && JSON.stringify(value) !== JSON.stringify(reverseKeys(value));

/** Whether an error is about the search or the machine, and so is no failure of a handler. */
const endsSearch = (error: unknown): boolean =>
  error instanceof NoProof || error instanceof InputNeeded || error instanceof MemoryError;

function explainFailure(error: unknown, { id, round }: NodeState, hearing: Hearing): unknown {
  if (endsSearch(error)) return error;
  const problem = describeHandlerFailure(error).split(/\n|\.(?: |$)/)[0];
  return new NoProof(
    `node ${id} fails when it hears ${JSON.stringify(hearing)} in round ${round}: ${problem}`,
  );
}

/**
 * Whether a step has left something that its state does not record, such as one object in two places.
 *
 * @throws HandlerMistake if the state is not plain data, although it may look like a known one
 */
function leavesFacts({ me, node, copies }: Step, before: NodeState, after: NodeState): boolean {
  const input = node.hasReadInput ? node.input : null;
  if (node.hasReadInput && !deepEqual(input, before.input)) return true;
  if (!after.hasObjects) return false;
  copyData(me, 'me');
  // The library has just made this array, so it needs no inspection.
  copies.push(me.heardSoFar);
  return findFacts({ me: me as unknown as Fields, input }, { copies, isThorough: true }).length > 0;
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
