/*
 * Runs the trials of `compare` for a protocol from `inRounds` a round at a time, through a table from a node's state and what it hears
 * to its next state. It draws the same random numbers as a `Simulation`, so a trial has the same result on both paths. It does not handle plans,
 * crashes during a run, or a network on which a message can arrive after its round. `../scenario.ts` defines casts, scripts and plans.
 *
 * The subclass in `round-trials.ts` computes the entries of the table. test/engines/compare/round-table.test.ts compares it with the
 * event loop that it replaces.
 *
 * The key of an entry has one digit for each sender: the position of its value in the round's alphabet, or 0 if nothing arrived.
 * If the values are 'yes' and 'no', a node that hears 'no' from node 0, nothing from node 1 and 'yes' from node 2 has the digits 2, 0, 1.
 */
import type { RoundState } from '../../../model/in-rounds.js';
import type { Network } from '../../../model/network.js';
import type { End, NodeEnd } from '../../../model/system.js';
import { addTime } from '../../../model/time.js';
import { deepEqual, type Value } from '../../../model/values/value.js';
import { isDownThroughout } from '../../faults/faulty-nodes.js';
import type { Cast } from '../../fuzz/timed/arena.js';
import { createRoundModel, isInRounds, NoProof, type RoundModel } from '../../question/round-model.js';
import type { StreamState } from '../../random/random-streams.js';
import { isUserError } from '../../shrink/goals.js';
import { getDefaultEventLimit } from '../../simulate/run-limits.js';
import { SimulatedNetwork } from '../../simulate/simulated-network.js';
import type { Lie } from '../../simulate/simulation.js';
import { createProblem } from '../attack-trials.js';
import type { Setup } from '../set-up.js';

/** A node between two rounds. */
export interface TableState<Source> {
  /** What the subclass keeps of it. */
  readonly source: Source;
  /** The index, in the next round's alphabet, of the value that it sends. This is its digit in its receivers' keys; 0 is silence. */
  readonly said: number;
  /** Identifies the node's list of decisions: equal lists have the same number, until the table is emptied. It is not a count. */
  readonly decisions: number;
  /** What properties see of it. The table notices if they read the state. */
  readonly end: NodeEnd;
  /** Its successor for each key that has occurred so far. */
  readonly next: Map<number, TableState<Source>>;
}

/** A round in which the table lacks the next state of some nodes. */
export interface OpenRound<Source> {
  /** From 0. */
  readonly round: number;
  readonly before: readonly TableState<Source>[];
  /** By node, the key of what it has received. The array is reused, so it is valid only during the call of `complete`. */
  readonly keys: ArrayLike<number>;
  /** Those of the whole script, and not only of this round. */
  readonly lies: readonly Lie[];
  /** The nodes whose entries are missing, in ascending order. */
  readonly nodes: readonly number[];
}

/** A node of a trie of decisions. It stands for all runs in which the same nodes make the same decisions in the same rounds. */
interface DecisionHistory<Result> {
  readonly next: Map<number, DecisionHistory<Result>>;
  /** The cached result of each judging function. A result is cached only if the function read no node's `state`. */
  readonly results: Map<object, Result>;
}

/** The table is emptied once it has this many entries. */
const MAX_ENTRIES = 200_000;

/** An entry of a decision history takes the memory of this many others. */
const HISTORY_SIZE = 4;

const createHistory = <Result>(): DecisionHistory<Result> => ({ next: new Map(), results: new Map() });

/** Returns null unless every message arrives within its round or is lost, and every crashed node is down throughout. */
export function findRoundModel(setup: Setup): RoundModel | null {
  const { system } = setup;
  if (!isInRounds(system) || !system.faults.crash.every(isDownThroughout)) return null;
  const faultFree = {
    ...system,
    network: { ...system.network, loss: 0 },
    faults: { ...system.faults, crash: [] },
  };
  try {
    const model = createRoundModel(createProblem({ ...setup, system: faultFree, timing: 'synchronous' }, 0));
    const hasExactKeys = model.alphabets.every(({ length }) => Number.isSafeInteger(length ** system.nodes));
    return hasExactKeys ? model : null;
  } catch (error) {
    if (error instanceof NoProof || isUserError(error)) return null;
    throw error;
  }
}

export abstract class RoundTable<Source, Result> {
  /** The counts of the last trial: the messages of the loyal nodes, and those that arrived. */
  sent = 0;
  private delivered = 0;
  /** Whether a property has read `heardSoFar` before the end of a run. It changes within a round, which the table does not show. */
  hasReadHearing = false;
  readonly model: RoundModel;
  /** The time in ms at which each round begins, and then the end of the last. */
  readonly times: readonly number[];
  /** The nodes of the last trial at each of those times. */
  private readonly states: TableState<Source>[][];
  /** The nodes that are down throughout. */
  protected readonly down: readonly number[];
  /** By round and sender, the place value of a digit. Each round has one more value at its end, which exceeds every key without lies. */
  protected readonly places: readonly (readonly number[])[];
  private known = new WeakMap<object, TableState<Source>>();
  private readonly decisionNumbers = new Map<string, number>();
  private emptyHistory = createHistory<Result>();
  /** That of the last trial. */
  private history = this.emptyHistory;
  private entries = 0;
  /** Counts the times that it has lacked entries or been emptied. */
  private changes = 0;
  private hasReadState = false;
  private readonly keys: Float64Array;
  private readonly networks = new WeakMap<Network, SimulatedNetwork>();
  /** A competition runs one script several times in a row. */
  private lastScript: { readonly lies: readonly Lie[]; readonly keys: readonly number[] | null } | null =
    null;

  constructor(model: RoundModel, { system }: Setup) {
    const times = [0];
    for (const _ of model.alphabets) times.push(addTime(times.at(-1) as number, model.roundLength));
    this.model = model;
    this.times = times;
    this.states = times.map(() => []);
    this.down = system.faults.crash.map(({ node }) => node);
    this.places = model.alphabets.map(({ length }) => {
      const places = [1];
      for (const _ of system.roles) places.push(length * (places.at(-1) as number));
      return places;
    });
    this.keys = new Float64Array(system.nodes);
  }

  /** Returns the nodes after their starts. */
  protected abstract begin(cast: Cast): TableState<Source>[];

  /** Returns the next state of each of the round's `nodes`. */
  protected abstract complete(open: OpenRound<Source>): TableState<Source>[];

  /** Adds a lie to the key of the earlier lies to its receiver in the round. Returns null if no key can express it. */
  protected abstract addLie(key: number, lie: Lie, round: number): number | null;

  /** Returns a function that runs one trial of a script, or null if the script needs a simulation. */
  prepare(
    { system, settings }: Setup,
    cast: Cast,
    lies: readonly Lie[],
  ): ((stream: StreamState) => void) | null {
    const mostEvents = this.down.length + lies.length + this.times.length * system.nodes ** 2;
    if (mostEvents >= (settings.limits.events ?? getDefaultEventLimit(system))) return null;
    if (this.lastScript?.lies !== lies) this.lastScript = { lies, keys: this.encodeLies(cast, lies) };
    const { keys } = this.lastScript;
    if (keys === null) return null;

    const network = this.networks.get(system.network) ?? new SimulatedNetwork(system);
    this.networks.set(system.network, network);
    const isTraitor = system.roles.map((_, node) => cast.traitors.includes(node));
    let first: TableState<Source>[] | undefined;
    let earlierChanges = 0;
    return (stream) => {
      if (this.entries > MAX_ENTRIES) this.clear();
      // A subclass may have replaced its states while it computed an entry.
      if (first === undefined || earlierChanges !== this.changes) first = this.begin(cast);
      earlierChanges = this.changes;
      this.states[0] = first;
      this.runRounds(stream, network, isTraitor, lies, keys);
    };
  }

  /** Counts the events that a simulation of the last trial would have: crashes, starts, timers, messages and lies. */
  countEvents({ traitors }: Cast, lies: readonly Lie[]): number {
    const { down, keys, model } = this;
    const timers = model.alphabets.length * (keys.length - down.length - traitors.length);
    return down.length + keys.length + timers + this.delivered + lies.length;
  }

  /** Returns the nodes of the last trial after this many rounds. */
  readEnd(rounds = this.model.alphabets.length): End {
    return { nodes: (this.states[rounds] as TableState<Source>[]).map(({ end }) => end) };
  }

  /**
   * Judges the last trial. A result for which no state was read also holds for later trials with the same decisions.
   *
   * @param judge is for one cast, and identifies the results that it has given
   */
  judge(judge: () => Result): Result {
    const { results } = this.history;
    const known = results.get(judge);
    if (known !== undefined) return known;
    this.hasReadState = false;
    const result = judge();
    if (!this.hasReadState) {
      results.set(judge, result);
      this.entries += HISTORY_SIZE;
    }
    return result;
  }

  protected clear(): void {
    this.known = new WeakMap();
    this.decisionNumbers.clear();
    this.emptyHistory = createHistory();
    this.entries = 0;
    this.changes++;
  }

  protected readDigit(key: number, round: number, sender: number): number {
    const places = this.places[round] as readonly number[];
    // A key may exceed 32 bits, where `%` is slow.
    const higher = Math.floor(key / (places[sender + 1] as number));
    return Math.floor(key / (places[sender] as number)) - higher * (places[1] as number);
  }

  /** @param identity the same object for equal states */
  protected intern(identity: object, source: Source, node: number, end: NodeEnd): TableState<Source> {
    const known = this.known.get(identity);
    if (known !== undefined) return known;
    const { currentRound = 0, heardSoFar = [] } = (end.state ?? {}) as Partial<RoundState>;
    const alphabet = this.model.alphabets[currentRound - 1];
    const text = JSON.stringify(end.decisions);
    if (!this.decisionNumbers.has(text)) this.decisionNumbers.set(text, this.decisionNumbers.size);
    const created = {
      source,
      said: alphabet?.findIndex((value) => deepEqual(value, heardSoFar[node])) ?? 0,
      decisions: this.decisionNumbers.get(text) as number,
      end: this.watch(end, alphabet !== undefined),
      next: new Map(),
    };
    this.known.set(identity, created);
    return created;
  }

  private watch({ state, decided, decisions, crashed, byzantine }: NodeEnd, isInRound: boolean): NodeEnd {
    const table = this;
    const watchHearing = (): RoundState =>
      Object.freeze({
        ...(state as RoundState),
        get heardSoFar(): Value[] {
          table.hasReadHearing = true;
          return (state as RoundState).heardSoFar;
        },
      });
    let shown = isInRound ? undefined : state;
    return {
      get state() {
        table.hasReadState = true;
        if (shown === undefined) shown = watchHearing();
        return shown;
      },
      decided,
      decisions,
      crashed,
      byzantine,
    };
  }

  /** Returns the part of each key that the lies make, by round and then by receiver. */
  private encodeLies({ traitors }: Cast, lies: readonly Lie[]): number[] | null {
    const { times } = this;
    const nodes = this.keys.length;
    const keys: number[] = Array(nodes * (times.length - 1)).fill(0);
    let round = 0;
    for (const lie of lies) {
      // A lie precedes the timers at its time.
      while (lie.time > (times[round + 1] ?? Infinity)) round++;
      if (round === times.length - 1 || !traitors.includes(lie.from) || traitors.includes(lie.to))
        return null;
      const key = this.addLie(keys[round * nodes + lie.to] as number, lie, round);
      if (key === null) return null;
      keys[round * nodes + lie.to] = key;
    }
    return keys;
  }

  private runRounds(
    stream: StreamState,
    network: SimulatedNetwork,
    isTraitor: readonly boolean[],
    lies: readonly Lie[],
    lieKeys: readonly number[],
  ): void {
    const { keys, states, times } = this;
    const nodes = keys.length;
    this.sent = this.delivered = 0;
    this.history = this.emptyHistory;
    for (let round = 0; round < times.length - 1; round++) {
      const before = states[round] as TableState<Source>[];
      const after = states[round + 1] as TableState<Source>[];
      const places = this.places[round] as readonly number[];
      for (let node = 0; node < nodes; node++) keys[node] = lieKeys[round * nodes + node] as number;
      for (let from = 0; from < nodes; from++) {
        const { said } = before[from] as TableState<Source>;
        if (said > 0) this.broadcast(from, said * (places[from] as number), stream, network);
      }

      let missing: number[] | undefined;
      for (let node = 0; node < nodes; node++) {
        const state = before[node] as TableState<Source>;
        const next = isTraitor[node] ? state : state.next.get(keys[node] as number);
        if (next !== undefined) after[node] = next;
        else if (missing === undefined) missing = [node];
        else missing.push(node);
      }
      if (missing !== undefined) this.addEntries({ round, before, keys, lies, nodes: missing }, after);

      for (let node = 0; node < nodes; node++) {
        const { decisions } = after[node] as TableState<Source>;
        if (decisions !== (before[node] as TableState<Source>).decisions) this.decide(node, round, decisions);
      }
    }
  }

  private broadcast(from: number, term: number, stream: StreamState, network: SimulatedNetwork): void {
    const { keys } = this;
    this.sent += keys.length - 1;
    for (let to = 0; to < keys.length; to++) {
      if (to !== from) {
        if (network.drawLoss(from, to, stream)) continue;
        // The delay makes no difference, but it uses up random numbers.
        if (network.hasRandomDelays) network.drawArrival(from, to, 0, false, stream);
        this.delivered++;
      }
      keys[to] = (keys[to] as number) + term;
    }
  }

  private addEntries(open: OpenRound<Source>, after: TableState<Source>[]): void {
    this.changes++;
    const completed = this.complete(open);
    for (const [i, node] of open.nodes.entries()) {
      const next = completed[i] as TableState<Source>;
      after[node] = next;
      open.before[node]?.next.set(open.keys[node] as number, next);
    }
    this.entries += completed.length;
  }

  private decide(node: number, round: number, decisions: number): void {
    const key = (decisions * this.times.length + round) * this.keys.length + node;
    let next = this.history.next.get(key);
    if (next === undefined) {
      next = createHistory();
      this.history.next.set(key, next);
      this.entries += HISTORY_SIZE;
    }
    this.history = next;
  }
}

/** The judges of this many casts are kept. */
const MAX_JUDGES = 1_024;

/** Returns the same judge for equal casts, so that they share their results in a table. */
export function memoizeJudges<Result>(create: (cast: Cast) => () => Result): (cast: Cast) => () => Result {
  const judges = new Map<string, () => Result>();
  let last: { readonly cast: Cast; readonly judge: () => Result } | undefined;
  return (cast) => {
    if (last?.cast === cast) return last.judge;
    const key = JSON.stringify(cast);
    if (!judges.has(key) && judges.size === MAX_JUDGES) judges.clear();
    last = { cast, judge: judges.get(key) ?? create(cast) };
    judges.set(key, last.judge);
    return last.judge;
  };
}
