/*
 * Finds every state that the loyal nodes can reach against one adversary.
 *
 * The faults differ only in what a node can hear from a sender: anything from a traitor, and the true value or nothing over a lossy
 * link or from a node that is crashing. That is chosen separately for each receiver. So once it is known what the loyal nodes say in a
 * round, each of them has a small set of next states, and every combination of those can occur. A *world* is such a product: one
 * set for each loyal node. It stands for all the combinations without listing them. Each round has two steps:
 *
 * 1. Split each world into parts in which every loyal node has only one thing to say, and either has crashed or has not.
 * 2. In each part, give each node everything that it can hear, and collect its next states, with those in which it crashes.
 */

import type { Value } from '../../model/values/value.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { isRestricted, mayFailTogether } from '../faults/suspects.js';
import type { Paced } from '../fuzz/pacer.js';
import type { Adversary, RoundModel } from '../question/round-model.js';
import { RowInterner } from '../state-space/interner.js';
import { type CrashedStates, isCrashed, type State } from './crashed-states.js';
import type { Hearing, NodeStates } from './node-states.js';
import { COST, type WorkBudget } from './work-budget.js';

/** Some states of one node in one round. Equal sets are the same object. */
export interface StateSet {
  /** Identifies the set within its `WorldSearch`. */
  readonly number: number;
  /** Never empty. */
  readonly states: readonly State[];
  /** Its partition by the value that the node sends, and by whether it has crashed. Absent until `splitSet` computes it. */
  parts?: readonly StateSet[];
}

/**
 * What can be received in a round, given the value that each loyal node sends and which of them have crashed. All parts of one round
 * that agree in those share one object.
 */
interface Speech {
  /** By loyal node: every vector of values that the faults let it receive. Empty for a node that has crashed. */
  readonly hearings: readonly (readonly Hearing[])[];
  /** Whether a further node may crash at the end of the round. */
  readonly mayCrash: boolean;
  /** Memoizes `advanceSet`: the successors of a node's states under all its `hearings`. */
  readonly nextSets: Map<StateSet, StateSet>;
}

/** A set of global states, as the Cartesian product of `sets`. A *part*, which step 1 makes, has this type too. */
export interface World {
  /** One for each loyal node, in ascending order. Traitors are skipped, so an index here is not a node's id. */
  readonly sets: readonly StateSet[];
  /** Bit i is set if list i of the inputs leads here. Every combination of the states is then reachable from that list. */
  inputs: bigint;
  /**
   * For a part, the worlds that it was split from; otherwise the parts of the previous round that lead here. Empty for an initial
   * world. It has enough of them to cover every bit of `inputs`, which `traceWorlds` needs, and omits the rest.
   */
  readonly parents: World[];
  /** Set on a part when step 2 advances it. Absent on a world that is not a part, and on every final world. */
  speech?: Speech;
}

/** The bits for this many lists of inputs take as much time and memory as the rest of a world. */
const INPUTS_PER_WORLD = 4096;

/** The states of one part have the same key. */
const describeSpeaker = (state: State): number => 2 * state.said + Number(isCrashed(state));

const isDown = ({ states }: StateSet): boolean => isCrashed(states[0] as State);

export class WorldSearch {
  readonly model: RoundModel;
  readonly nodes: NodeStates;
  readonly crashed: CrashedStates;
  private readonly budget: WorkBudget;
  private readonly sets = new Map<string, StateSet>();
  private readonly hearings = new Map<string, Hearing>();

  constructor(model: RoundModel, nodes: NodeStates, crashed: CrashedStates, budget: WorkBudget) {
    this.model = model;
    this.nodes = nodes;
    this.crashed = crashed;
    this.budget = budget;
  }

  /** Returns the worlds after the last round. Now and then, it yields the share of the budget that is spent. */
  *findFinalWorlds(adversary: Adversary, inputLists: readonly (readonly Value[])[]): Paced<World[]> {
    const { budget, model } = this;
    const loyal = [...model.protocols.keys()].filter((id) => !adversary.traitors.includes(id));
    const worldSize = 1 + inputLists.length / INPUTS_PER_WORLD;
    budget.checkSize(inputLists.length * worldSize);
    budget.spend(inputLists.length * COST.world * worldSize);
    let worlds = inputLists.map(
      (inputs, i): World => ({
        sets: loyal.map((id) => this.startSet(id, inputs[id] as Value, adversary.crashes > 0)),
        inputs: 1n << BigInt(i),
        parents: [],
      }),
    );

    for (const round of model.alphabets.keys()) {
      const parts = yield* this.split(worlds, adversary, worldSize);
      const next = new WorldTable(loyal.length);
      const speeches: Speech[] = [];
      const keys = new RowInterner(loyal.length);
      const key = new Int32Array(loyal.length);
      for (const part of parts) {
        const speakers = part.sets.map(({ states }) => states[0] as State);
        for (let i = 0; i < key.length; i++) key[i] = describeSpeaker(speakers[i] as State);
        const number = keys.number(key);
        const speech = speeches[number] ?? this.createSpeech(round, speakers, adversary);
        speeches[number] = speech;
        part.speech = speech;
        budget.spend(COST.world * worldSize);
        next.add(
          part.sets.map((set, i) => this.advanceSet(set, speech, i)),
          part,
        );
        if (budget.shouldPause()) yield budget.progress;
      }
      worlds = next.worlds;
    }
    // Nodes can crash in their last step too, but not all of them together.
    return adversary.crashes > 0 ? yield* this.split(worlds, adversary, worldSize) : worlds;
  }

  private startSet(id: number, input: Value, mayCrash: boolean): StateSet {
    const state = this.nodes.start(id, input);
    return this.internSet([state, ...(mayCrash ? this.crashed.list(state, 0) : [])]);
  }

  private *split(worlds: readonly World[], adversary: Adversary, worldSize: number): Paced<World[]> {
    const { budget } = this;
    const { system } = this.model;
    const { crashes, mostCrashes = crashes } = adversary;
    const listDown = (sets: readonly StateSet[]): number[] =>
      sets.filter(isDown).map(({ states }) => (states[0] as State).id);
    const isFree = crashes === 0 || !isRestricted(system);
    const parts = new WorldTable(worlds[0]?.sets.length ?? 0);
    for (const world of worlds) {
      const choices = world.sets.map((set) => this.splitSet(set));
      for (const sets of this.combineParts(choices, crashes, COST.world * worldSize))
        if (isFree || mayFailTogether(system, listDown(sets), mostCrashes)) parts.add(sets, world);
      budget.checkSize(parts.worlds.length * worldSize);
      if (budget.shouldPause()) yield budget.progress;
    }
    return parts.worlds;
  }

  private splitSet(set: StateSet): readonly StateSet[] {
    set.parts ??= Array.from(groupBy(set.states, describeSpeaker).values(), (states) =>
      this.internSet(states),
    );
    return set.parts;
  }

  /** Lists every way to take one part for each node, in which at most `crashes` nodes are down. */
  private combineParts(
    choices: readonly (readonly StateSet[])[],
    crashes: number,
    cost: number,
  ): StateSet[][] {
    if (crashes === 0) return this.budget.combine(choices, cost);
    const combinations: StateSet[][] = [];
    const chosen: StateSet[] = [];
    const extend = (node: number, spare: number): void => {
      const parts = choices[node];
      if (parts === undefined) {
        this.budget.spend(cost);
        this.budget.checkSize(combinations.push([...chosen]));
        return;
      }
      for (const part of parts) {
        // A node that crashed in an earlier round has been counted already.
        const isNew = isDown(part) && !parts.every(isDown);
        if (isNew && spare === 0) continue;
        chosen[node] = part;
        extend(node + 1, spare - Number(isNew));
      }
    };
    extend(0, crashes - choices.filter((parts) => parts.every(isDown)).length);
    return combinations;
  }

  private createSpeech(roundIndex: number, speakers: readonly State[], adversary: Adversary): Speech {
    const { mayLie, isLossy, crashes } = adversary;
    const alphabet = this.model.alphabets[roundIndex] as readonly Value[];
    // Position 0 of an alphabet is silence.
    const ofTraitor = mayLie && adversary.traitors.length > 0 ? [...alphabet.keys()] : [0];
    const listFor = (receiver: State | null): Hearing[] => {
      const choices = this.model.protocols.map(() => ofTraitor);
      for (const sender of speakers) {
        const mayMiss = (isLossy && sender !== receiver) || isCrashed(sender);
        choices[sender.id] = mayMiss && sender.said !== 0 ? [sender.said, 0] : [sender.said];
      }
      return this.listHearings(roundIndex, choices);
    };
    // Only loss spares a node's message to itself, so without it all nodes can hear the same.
    const shared = isLossy ? null : listFor(null);
    return {
      hearings: speakers.map((receiver) => (isCrashed(receiver) ? [] : (shared ?? listFor(receiver)))),
      mayCrash: speakers.filter(isCrashed).length < crashes,
      nextSets: new Map(),
    };
  }

  /** @param choices for each sender, the positions in the round's alphabet of what can be heard from it */
  private listHearings(roundIndex: number, choices: readonly (readonly number[])[]): Hearing[] {
    const alphabet = this.model.alphabets[roundIndex] as readonly Value[];
    return this.budget.combine(choices, COST.world).map((positions) => {
      const key = `${roundIndex} ${positions.join()}`;
      let hearing = this.hearings.get(key);
      if (hearing === undefined) {
        this.budget.spend(COST.entry);
        hearing = positions.map((position) => alphabet[position] as Value);
        this.hearings.set(key, hearing);
      }
      return hearing;
    });
  }

  /** @param position that of the set's node among the loyal ones */
  private advanceSet(
    set: StateSet,
    { hearings: all, mayCrash, nextSets }: Speech,
    position: number,
  ): StateSet {
    const known = nextSets.get(set);
    if (known !== undefined) return known;
    const { states } = set;
    const hearings = all[position] as readonly Hearing[];
    this.budget.spend(COST.world + states.length * hearings.length * COST.lookup);
    const next = new Set<State>();
    for (const state of states) {
      if (isCrashed(state)) {
        next.add(this.crashed.advance(state));
        continue;
      }
      for (const hearing of hearings) {
        const after = this.nodes.advance(state, hearing);
        next.add(after);
        if (mayCrash)
          for (const crashed of this.crashed.list(after, state.local.decisions.length)) next.add(crashed);
      }
    }
    const nextSet = this.internSet([...next].sort((a, b) => a.number - b.number));
    nextSets.set(set, nextSet);
    return nextSet;
  }

  private internSet(states: readonly State[]): StateSet {
    const key = states.map(({ number }) => number).join();
    let set = this.sets.get(key);
    if (set === undefined) {
      this.budget.spend(COST.entry + states.length);
      set = { number: this.sets.size, states };
      this.sets.set(key, set);
    }
    return set;
  }
}

/** Distinct worlds, in the order in which they were added. */
class WorldTable {
  readonly worlds: World[] = [];
  private readonly rows: RowInterner;
  private readonly row: Int32Array;

  constructor(width: number) {
    this.rows = new RowInterner(width);
    this.row = new Int32Array(width);
  }

  add(sets: readonly StateSet[], parent: World): void {
    for (let i = 0; i < sets.length; i++) this.row[i] = (sets[i] as StateSet).number;
    const known = this.worlds[this.rows.number(this.row)];
    if (known === undefined) this.worlds.push({ sets, inputs: parent.inputs, parents: [parent] });
    else if ((known.inputs | parent.inputs) !== known.inputs) {
      known.inputs |= parent.inputs;
      known.parents.push(parent);
    }
  }
}

/** Lists a chain of worlds and their parts, in turn, from the initial world of one list of inputs to `last`. */
export function traceWorlds(last: World, inputList: number): World[] {
  const bit = 1n << BigInt(inputList);
  const path: World[] = [];
  for (let world: World | undefined = last; world; world = world.parents.find(({ inputs }) => inputs & bit))
    path.push(world);
  return path.reverse();
}
