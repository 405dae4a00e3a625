/*
 * A directed search for sizes at which the exact one takes too long. In each round, the faulty nodes act as one, and split the others
 * into two camps: those before some position hear one thing, and the rest another. Against a protocol that counts votes, this
 * restriction loses little. Finding no attack proves nothing.
 */
import type { Value } from '../../model/values/value.js';
import { distinct, listNodes } from '../../util/algorithms/collections.js';
import type { FuzzVerdict } from '../fuzz/fuzz.js';
import type { Property } from '../properties/properties.js';
import { createRoundModel, NoProof, type RoundModel, type RoundProblem } from '../question/round-model.js';
import type { Stop } from '../simulate/crashing-simulation.js';
import { RowInterner } from '../state-space/interner.js';
import { createLie, type RoundLie } from './choose-faults.js';
import { listCrashPoints } from './crashed-states.js';
import { type Hearing, type NodeState, NodeStates } from './node-states.js';
import { endsInViolation, replayAttack, simulateAttack } from './replay-attack.js';
import { COST, WorkBudget } from './work-budget.js';

/** What one pass of the search keeps fixed. */
export interface FaultPlan {
  readonly inputs: readonly Value[];
  /** The traitors, or the nodes that may crash, in the order in which they do. */
  readonly faulty: readonly number[];
}

/** A node that is loyal and has not crashed. */
interface LiveNode {
  readonly state: NodeState;
  /** The number of crash points (see `crashed-states.ts`) that it has passed. */
  readonly points: number;
}

/** A run up to the start of some round. */
interface Path {
  /** Those that may still crash come first. */
  readonly live: readonly LiveNode[];
  /** As they were when they crashed. */
  readonly crashed: readonly LiveNode[];
  /** Absent at the start of the run. */
  readonly last?: Split;
}

/** The faults of one round. */
interface Split {
  readonly before: Path;
  /** How many of the live nodes crash while they send. Only one camp hears them. */
  readonly crashes: number;
  /** What each camp hears. */
  readonly hearings: readonly [Hearing, Hearing];
  /** The size of the first camp. */
  readonly cut: number;
}

/**
 * Returns an attack that the simulator has confirmed. Undefined if it finds none, or cannot search this protocol.
 *
 * @param work the limit of the `WorkBudget`, which all plans share
 */
export function attackTwoCamps(
  posed: RoundProblem,
  plans: readonly FaultPlan[],
  work: number,
): FuzzVerdict | undefined {
  try {
    const search = new TwoCampSearch(posed, new WorkBudget(work));
    for (const plan of plans) {
      const attack = search.findAttack(plan);
      if (attack !== undefined) return attack;
    }
  } catch (error) {
    if (!(error instanceof NoProof)) throw error;
  }
  return undefined;
}

class TwoCampSearch {
  private readonly posed: RoundProblem;
  private readonly budget: WorkBudget;
  private readonly model: RoundModel;
  private readonly nodes: NodeStates;
  private readonly ids: readonly number[];
  /** By their JSON. `NodeStates` memoizes only the transitions of interned hearings. */
  private readonly hearings = new Map<string, Hearing>();

  constructor(posed: RoundProblem, budget: WorkBudget) {
    this.posed = posed;
    this.budget = budget;
    this.model = createRoundModel(posed.problem);
    this.nodes = new NodeStates(this.model, budget, Infinity);
    this.ids = listNodes(this.model.system.nodes);
  }

  findAttack({ inputs, faulty }: FaultPlan): FuzzVerdict | undefined {
    const mayLie = this.posed.faults.conduct === 'lies';
    const correct = this.ids.filter((id) => !faulty.includes(id));
    const live = (mayLie ? correct : [...faulty, ...correct]).map((id): LiveNode => {
      const state = this.nodes.start(id, inputs[id] as Value);
      return { state, points: listCrashPoints(state, 0).length };
    });

    const paths = this.complete({ live, crashed: [] }, 0, faulty.length, new PathSet(live.length));
    return this.judge(paths, inputs, mayLie ? faulty.toSorted((a, b) => a - b) : []);
  }

  /** Yields the complete runs that continue a path. It goes depth first, so that some are judged even if the budget runs out. */
  private *complete(path: Path, roundsDone: number, faulty: number, seen: PathSet): Generator<Path> {
    const alphabet = this.model.alphabets[roundsDone];
    if (alphabet === undefined) {
      yield path;
      return;
    }
    const mayLie = this.posed.faults.conduct === 'lies';
    // By the number of further crashes. The same nodes crash wherever the cut is.
    const crashedKeys: number[] = [];
    for (const split of mayLie ? this.listLies(path, alphabet) : this.listCrashes(path, alphabet, faulty)) {
      const longer = this.advance(split);
      const crashedKey = crashedKeys[split.crashes] ?? seen.numberCrashed(longer.crashed);
      crashedKeys[split.crashes] = crashedKey;
      if (seen.add(longer.live, crashedKey)) yield* this.complete(longer, roundsDone + 1, faulty, seen);
    }
  }

  private *listLies(before: Path, alphabet: readonly Value[]): Generator<Split> {
    const hearings = alphabet.map((lie) => this.hear(before.live, alphabet, lie));
    for (const first of hearings) {
      yield { before, crashes: 0, hearings: [first, first], cut: 0 };
      for (const second of hearings.filter((other) => other !== first))
        for (let cut = 1; cut < before.live.length; cut++)
          yield { before, crashes: 0, hearings: [first, second], cut };
    }
  }

  private *listCrashes(before: Path, alphabet: readonly Value[], most: number): Generator<Split> {
    const whole = this.hear(before.live, alphabet, null);
    const remaining = most - before.crashed.length;
    // Attacks are mostly chains of single crashes, or have one mass crash. A round without any tends to reunite the nodes, so it comes last.
    const counts = distinct([Math.min(1, remaining), ...listNodes(remaining + 1).reverse()]);
    for (const crashes of counts) {
      const survivors = before.live.slice(crashes);
      const partial = this.hear(survivors, alphabet, null);
      const largestCut = partial === whole ? 0 : survivors.length;
      for (let cut = 0; cut <= largestCut; cut++) yield { before, crashes, hearings: [whole, partial], cut };
      // A silence is news too, so a chain can begin with a message that only the next node misses.
      if (crashes === 1 && largestCut > 1) yield { before, crashes, hearings: [partial, whole], cut: 1 };
    }
  }

  /** @param fromOthers what arrives from each node that is not among the speakers */
  private hear(speakers: readonly LiveNode[], alphabet: readonly Value[], fromOthers: Value): Hearing {
    const hearing = this.ids.map(() => fromOthers);
    for (const { state } of speakers) hearing[state.id] = alphabet[state.said] as Value;
    const key = JSON.stringify(hearing);
    if (!this.hearings.has(key)) this.hearings.set(key, hearing);
    return this.hearings.get(key) as Hearing;
  }

  private advance(split: Split): Path {
    const { before, crashes } = split;
    this.budget.spend(COST.world);
    const live = before.live.slice(crashes).map(({ state, points }, position): LiveNode => {
      const after = this.nodes.advance(state, selectHearing(split, position));
      return { state: after, points: points + listCrashPoints(after, state.local.decisions.length).length };
    });
    return { live, crashed: [...before.crashed, ...before.live.slice(0, crashes)], last: split };
  }

  /** Has the simulator judge one run for each combination of decisions. */
  private judge(
    paths: Iterable<Path>,
    inputs: readonly Value[],
    traitors: readonly number[],
  ): FuzzVerdict | undefined {
    const { system, properties } = this.posed.problem;
    const judged = new Set<string>();
    for (const path of paths) {
      const key = `${formatDecisions(path.live)} ${formatDecisions(path.crashed)}`;
      if (judged.has(key)) continue;
      judged.add(key);
      const splits = listSplits(path);
      const attack = {
        property: properties[0] as Property,
        cast: { traitors, inputs },
        lies: splits.flatMap((split) => this.toLies(split, traitors)),
        stops: splits.flatMap((split) => this.toStops(split)),
        losses: [],
        roundLength: this.model.roundLength,
      };
      const simulated = simulateAttack(system, attack);
      const property = properties.find((one) => endsInViolation(simulated, one));
      if (property !== undefined) return replayAttack(this.posed, { ...attack, property }, this.nodes.calls);
    }
    return undefined;
  }

  private toLies(split: Split, traitors: readonly number[]): RoundLie[] {
    return traitors.flatMap((from) =>
      split.before.live.flatMap(({ state: { id: to, round } }, position) => {
        const value = selectHearing(split, position)[from] as Value;
        return value === null ? [] : createLie(this.model, { round, from, to }, value);
      }),
    );
  }

  private toStops(split: Split): Stop[] {
    const { before, crashes } = split;
    const survivors = before.live.slice(crashes).map(({ state }) => state.id);
    const listHearers = (from: number): number[] =>
      survivors.filter((_, position) => selectHearing(split, position)[from] !== null);
    return before.live.slice(0, crashes).map(({ state, points }) => ({
      node: state.id,
      index: points - 1,
      // The last crash point of a silent node may be an earlier broadcast, which everybody has heard.
      reached: state.said === 0 ? this.ids.filter((id) => id !== state.id) : listHearers(state.id),
    }));
  }
}

/** Two paths count as one if their live nodes are in the same states, and the same decisions occur among their crashed ones. */
class PathSet {
  private readonly rows: RowInterner;
  private readonly row: Int32Array;
  private readonly crashedKeys = new Map<string, number>();

  constructor(mostLiveNodes: number) {
    this.rows = new RowInterner(1 + mostLiveNodes);
    this.row = new Int32Array(1 + mostLiveNodes);
  }

  /** Returns the key that `add` needs for these crashed nodes. */
  numberCrashed(crashed: readonly LiveNode[]): number {
    const decisions = formatDecisions(crashed);
    if (!this.crashedKeys.has(decisions)) this.crashedKeys.set(decisions, this.crashedKeys.size);
    return this.crashedKeys.get(decisions) as number;
  }

  /** Returns whether the path is new. */
  add(live: readonly LiveNode[], crashedKey: number): boolean {
    const { row, rows } = this;
    row[0] = crashedKey;
    for (let i = 1; i < row.length; i++)
      row[i] = i <= live.length ? (live[i - 1] as LiveNode).state.number : -1;
    const { size } = rows;
    return rows.number(row) === size;
  }
}

const selectHearing = ({ hearings, cut }: Split, position: number): Hearing =>
  hearings[position < cut ? 0 : 1];

const listSplits = ({ last }: Path): Split[] => (last ? [...listSplits(last.before), last] : []);

/** Returns a key for the decisions that occur, whoever has made them. */
const formatDecisions = (nodes: readonly LiveNode[]): string =>
  distinct(nodes.map(({ state }) => JSON.stringify(state.local.decisions)))
    .sort()
    .join();
