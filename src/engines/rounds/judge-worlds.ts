/*
 * Evaluates the properties on the final worlds of the exact search. A *world* has a set of possible states for each loyal node, and
 * every combination of them is reachable (see `reachable-worlds.ts`).
 */
import type { Local } from '../../model/step/local-step.js';
import type { End, NodeEnd, System } from '../../model/system.js';
import { deepEqual } from '../../model/values/value.js';
import {
  evaluatePredicate,
  hasBuiltInPredicate,
  isAgreement,
  type Property,
} from '../properties/properties.js';
import { isExcused } from '../question/criterion.js';
import { NoProof } from '../question/round-model.js';
import { isCrashed, type State } from './crashed-states.js';
import { type EndRecord, EndTable, type StateClass } from './end-table.js';
import { NodeWatcher } from './node-watcher.js';
import type { World } from './reachable-worlds.js';
import { COST, type WorkBudget } from './work-budget.js';

export interface Violation {
  readonly property: Property;
  readonly world: World;
  /** The index of its inputs among the lists that `findFinalWorlds` was given. That bit is set in `world.inputs`. */
  readonly inputList: number;
  /** For each loyal node, those of its states in `world` that the property cannot tell apart. Any choice of one each violates it. */
  readonly ends: readonly (readonly State[])[];
}

/** For each loyal node, the result of `listMoments`. */
type Moments = readonly (readonly Local[])[];

/** The state of one call of `findViolations`. */
interface Pass {
  readonly property: Property;
  readonly watcher: NodeWatcher;
  readonly table: EndTable;
  readonly systems: readonly System[];
  /** Those of `systems` that the watcher has shown. */
  readonly shownSystems: System[];
  readonly allInputs: bigint;
  /** The ends that the worlds have reached so far. */
  readonly records: EndRecord[];
}

/** An end that has been reached from further lists of inputs. */
interface ReachedEnd {
  readonly record: EndRecord;
  /** One state of each class. */
  readonly loyal: readonly State[];
  /** Null if the end alone settles the property. */
  readonly moments: Moments | null;
  /** The indexes of those lists. */
  readonly inputLists: readonly number[];
}

/** How a traitor appears to a property. */
const TRAITOR: NodeEnd = Object.freeze({
  state: Object.freeze({}),
  decided: undefined,
  decisions: Object.freeze([]),
  crashed: false,
  byzantine: true,
});

/** The public fields accumulate over all calls of `findViolations`. They are complete only if every call has run to its end. */
export class WorldJudge {
  /** The most loyal nodes that have decided in one world. */
  mostDeciders = 0;
  /** Whether a loyal node has decided two different values in some world. */
  hasSecondDecision = false;
  /** Whether some end, as far as a property looks at it, can be reached from some lists of inputs but not from others. */
  dependsOnInputs = false;
  /** The properties that have looked at a decision. */
  readonly decisionReaders = new Set<Property>();
  private readonly budget: WorkBudget;
  private readonly watchers = new Map<Property, NodeWatcher>();
  /** Adversaries with the same traitors mostly follow each other, so only the table for the last ones is kept. */
  private readonly tables = new Map<Property, EndTable>();
  /** Memoizes `listMoments`. */
  private readonly moments = new Map<Local, readonly Local[]>();

  constructor(budget: WorkBudget) {
    this.budget = budget;
  }

  /**
   * Yields the violations of a property, and undefined when it is time to pause.
   *
   * Most properties read only decisions and crashes. So a node's states that agree in those form one class, and only one state of each
   * class is evaluated. That is unsound for a property that reads `state`, which cannot be known in advance. A `NodeWatcher` therefore
   * records the first such read. This method then discards that evaluation and starts again, with each state in a class of its own. It
   * restarts at most once for each property. The violations that it has already yielded stay valid, because they read no state, but
   * they may be yielded again.
   *
   * An end that has passed is paid for again, but not evaluated, when an adversary with more crashes reaches it, or when other inputs do
   * and the property has never read the inputs.
   *
   * @param systems the system for each list of inputs. They differ only in those, and are equal in all calls with the same traitors.
   * @throws NoProof if the ends of the runs do not settle the property
   */
  *findViolations(
    property: Property,
    worlds: readonly World[],
    traitors: readonly number[],
    systems: readonly System[],
  ): Generator<Violation | undefined> {
    const pass = this.beginPass(property, traitors, systems);
    for (const world of worlds) {
      for (const classes of this.listEnds(pass, world)) {
        const end = this.reach(pass, classes, world.inputs);
        if (end === null) continue;
        for (const inputList of end.inputLists) {
          const holds = this.judge(pass, end, inputList);
          if (pass.watcher.hasReadState !== pass.table.readsStates)
            return yield* this.findViolations(property, worlds, traitors, systems);
          if (!holds) yield { property, world, inputList, ends: classes.map(({ states }) => states) };
          if (this.budget.shouldPause()) yield;
        }
      }
    }
    this.dependsOnInputs ||= pass.records.some(({ reached }) => reached !== pass.allInputs);
  }

  private beginPass(property: Property, traitors: readonly number[], systems: readonly System[]): Pass {
    const watcher = this.watchers.get(property) ?? new NodeWatcher();
    this.watchers.set(property, watcher);
    let table = this.tables.get(property);
    if (table?.readsStates !== watcher.hasReadState || !deepEqual(table.traitors, traitors)) {
      table = new EndTable(traitors, (systems[0] as System).nodes - traitors.length, watcher.hasReadState);
      this.tables.set(property, table);
    }
    for (const record of table.records) record.reached = 0n;
    if (hasBuiltInPredicate(property)) this.decisionReaders.add(property);
    const allInputs = (1n << BigInt(systems.length)) - 1n;
    return { property, watcher, table, systems, shownSystems: [], allInputs, records: [] };
  }

  private listEnds({ table }: Pass, { sets }: World): StateClass[][] {
    const choices = sets.map((set) => table.classify(set));
    return this.budget.combine(choices, COST.world);
  }

  /** Records that some lists of inputs lead to an end. Returns null if this pass knows that already. */
  private reach(pass: Pass, classes: readonly StateClass[], inputs: bigint): ReachedEnd | null {
    const record = pass.table.lookUp(classes);
    const newInputs = inputs & ~record.reached;
    if (newInputs === 0n) return null;
    if (record.reached === 0n) this.budget.checkSize(pass.records.push(record));
    record.reached |= newInputs;
    const loyal = classes.map(({ states }) => states[0] as State);
    const deciders = loyal.filter(({ local }) => local.decisions.length > 0);
    this.mostDeciders = Math.max(this.mostDeciders, deciders.length);
    this.hasSecondDecision ||= deciders.some(({ local }) => local.decisions.length > 1);
    const moments = needsMoments(pass.property) ? loyal.map(({ local }) => this.listMoments(local)) : null;
    return { record, loyal, moments, inputLists: listBits(newInputs) };
  }

  /** Returns whether the property holds at an end with one list of inputs, and evaluates it only if that is not known. */
  private judge(pass: Pass, end: ReachedEnd, inputList: number): boolean {
    const { property, watcher, systems, shownSystems } = pass;
    const { record, moments } = end;
    const bit = 1n << BigInt(inputList);
    if ((record.passed & bit) !== 0n) {
      this.budget.spend(COST.property);
      if (moments !== null) this.payForMoments(moments);
      return true;
    }
    shownSystems[inputList] ??= watcher.showSystem(systems[inputList] as System);
    const holds = this.evaluate(pass, end, shownSystems[inputList]);
    if (watcher.decisionReads > 0) this.decisionReaders.add(property);
    if (holds) record.passed |= watcher.hasReadInputs ? bit : pass.allInputs;
    return holds;
  }

  private evaluate({ property, watcher }: Pass, { loyal, moments }: ReachedEnd, system: System): boolean {
    const hasCrashes = loyal.some(isCrashed);
    const isBuiltIn = hasBuiltInPredicate(property);
    const nodeCount = system.nodes;
    const holdsWith = (locals: readonly Local[]): boolean => {
      this.budget.spend(COST.property);
      watcher.restoreInputs();
      const nodes: NodeEnd[] = [];
      for (let id = 0; id < nodeCount; id++) nodes.push(TRAITOR);
      for (let i = 0; i < loyal.length; i++) {
        const local = locals[i] as Local;
        nodes[(loyal[i] as State).id] = isBuiltIn ? toNodeEnd(local) : watcher.showNode(local);
      }
      const end: End = { nodes };
      return evaluatePredicate(property, end, system) || (hasCrashes && isExcused(property, system, end));
    };
    const { decisionReads } = watcher;
    const holds = holdsWith(loyal.map(({ local }) => local));
    if (moments === null) return holds;

    // The moments differ only in decisions, so they matter only if it has read one.
    const readsDecisions = isBuiltIn || watcher.decisionReads > decisionReads;
    let holdsEarlier = true;
    if (holds && readsDecisions) {
      // The last moment is the end itself.
      holdsEarlier = this.budget.combine(moments, COST.lookup).slice(0, -1).every(holdsWith);
      if (holdsEarlier) this.budget.spend(COST.property);
    } else if (holds) this.payForMoments(moments);
    if (watcher.hasReadState)
      throw new NoProof(`the property '${property.name}' reads the states in the middle of a round`);
    if (!holdsEarlier)
      throw new NoProof(`the property '${property.name}' depends on the order of the decisions`);
    return holds;
  }

  /** A skipped evaluation costs as much as any other, so that the limit does not depend on what is skipped. */
  private payForMoments(moments: Moments): void {
    this.budget.payForCombinations(moments, COST.lookup + COST.property);
  }

  /** Lists a node before each of its decisions, and after the last. One that has crashed has only its end. */
  private listMoments(local: Local): readonly Local[] {
    let moments = this.moments.get(local);
    if (moments === undefined) {
      const { decisions, up } = local;
      const takeFirst = (_: unknown, count: number): Local => ({
        ...local,
        decisions: decisions.slice(0, count),
      });
      moments = up ? Array.from({ length: decisions.length + 1 }, takeFirst) : [local];
      this.moments.set(local, moments);
    }
    return moments;
  }
}

/**
 * Whether a property must hold at every moment, when each node has made only some of its decisions. A moment before a crash is also one
 * of a run without that crash, which is judged too.
 */
function needsMoments(property: Property): boolean {
  // A built-in safety property stays violated, so the end shows its verdict.
  const staysViolated =
    isAgreement(property) || (hasBuiltInPredicate(property) && property.sees === 'decisions');
  return property.kind === 'always' && !staysViolated;
}

const toNodeEnd = ({ state, decisions, up }: Local): NodeEnd => ({
  state,
  decided: decisions[0],
  decisions,
  crashed: !up,
  byzantine: false,
});

function listBits(bits: bigint): number[] {
  const digits = bits.toString(2);
  const positions: number[] = [];
  for (let position = 0; position < digits.length; position++)
    if (digits[digits.length - 1 - position] === '1') positions.push(position);
  return positions;
}
