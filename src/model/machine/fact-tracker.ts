/*
 * Makes sure that a `machine` does what its handlers would do on plain objects, or is refused.
 *
 * A step can leave facts that its state does not record (see hidden-facts.ts). Adding them to the state would split states that the
 * engines count as one, so they are remembered beside it, by node and state. A step from such a state is taken with the facts and
 * without them, and is refused if the results differ. Sharing an object is therefore allowed until it matters.
 *
 * `run` follows one history. The other engines merge equal states, so they refuse a step if any way to its state makes
 * it differ, even a way from an earlier call. For each machine they remember the first few thousand steps, and the
 * latest states with facts: 100,000 if the objects are always in the same places, and fewer than 1,000 if each state
 * has dozens in different places.
 *
 * `sample` and `fuzz` look for constants, comparisons by identity, hidden properties and getters in messages only in
 * the steps that they check. After a machine's first 1,000 calls, only `run` looks in every step for
 * `Object.defineProperty` on an existing object.
 */

import { MemoryError } from '../../util/resources/heap.js';
import { getEngineCall, isInFastPath, runMutedInEngine } from '../../util/side-effects/mute-console.js';
import type { Self } from '../role.js';
import { HandlerMistake } from '../step/handler-mistakes.js';
import { countCopiedValues, guardArrays } from '../step/step-limits.js';
import { copyData, copyOwnData, type Fields } from '../values/copy-data.js';
import { deepEqual } from '../values/value.js';
import { hashValue } from '../values/value-hash.js';
import { callMachineHandler, type Handle, type Result, retireState } from './call-handler.js';
import {
  areSameFacts,
  Backup,
  describeChangedInput,
  describeFact,
  type Fact,
  findFacts,
  getPart,
  isTrait,
  type Memory,
  NO_FACTS,
  restoreFacts,
} from './hidden-facts.js';

/** A handler with all its arguments. */
interface Step {
  readonly name: string;
  readonly before: Fields;
  readonly self: Self;
  readonly handle: Handle;
  /** Whether to look for the rarest mistakes too, which would slow down every step by a tenth. */
  readonly isSpotCheck: boolean;
  /** Whether to stop a loop that pushes onto the state. */
  readonly isGuarded: boolean;
}

/** The result of a step, and the facts that it leaves. */
interface Outcome {
  readonly result: Result;
  readonly facts: readonly Fact[];
}

/** The different lists of facts with which a node has reached a state, the latest one first. */
type Variants = readonly (readonly Fact[])[];

const NO_VARIANTS: Variants = [];
const MAX_VARIANTS = 8;

/** The size at which the older half of the table is forgotten. A state counts as 1, and its facts as {@link measureFacts} says. */
const MAX_TABLE_SIZE = 100_000;

/** The total size, in values, of the first steps, which are kept for {@link FactTracker.record}. */
const MAX_JOURNAL_SIZE = 200_000;

const FIRST_SPOT_CHECKS = 1000;

/** It is odd, because engines call each handler twice in a row. */
const SPOT_CHECK_INTERVAL = 31;

/**
 * The facts of a single run. It knows how each node reached its state, whereas a search must allow for every way.
 * While it has facts, its steps must not be cached.
 */
export class RunFacts {
  readonly tables = new Map<FactTracker, Map<number, Variants>>();

  readonly engineCall = getEngineCall();

  /** Takes a step of this run. */
  follow<Taken>(takeStep: () => Taken): Taken {
    currentRun = this;
    try {
      return takeStep();
    } finally {
      currentRun = null;
    }
  }
}

let currentRun: RunFacts | null = null;

/** An interrupted cell skips `finally` blocks, and so can leave its run behind. */
function forgetInterruptedRun(): void {
  if (currentRun !== null && currentRun.engineCall !== getEngineCall()) currentRun = null;
}

/** Takes the checked steps of one machine, and remembers the facts that they leave. */
export class FactTracker {
  private table = new Map<number, Variants>();
  private olderTable = new Map<number, Variants>();
  private tableSize = 0;
  /** The last new entry of the table, which the next one often equals. */
  private lastEntry = NO_VARIANTS;
  /** The first steps, and those among them that have been indexed by their state. */
  private readonly unindexed: Step[] = [];
  private readonly journal = new Map<number, Step[]>();
  private journalSize = 0;
  private calls = 0;
  private lastPlace: { readonly state: Fields; readonly self: Self; readonly hash: number } | null = null;
  private readonly openLoops: ReadonlySet<string>;
  /** The states in which nodes have just crashed, by the hash of their stable fields. */
  private readonly crashed = new Map<number, Fields>();

  /** @param openLoops the names of the handlers that have a loop that may never end */
  constructor(openLoops: ReadonlySet<string>) {
    this.openLoops = openLoops;
  }

  /** Whether its first calls, which get every check, are over. */
  get isPastFirstChecks(): boolean {
    return this.calls > FIRST_SPOT_CHECKS;
  }

  /** Runs the handler of a message, timer or toss. */
  step(name: string, before: Fields, self: Self, handle: Handle): Result {
    const step = this.createStep(name, before, self, handle);
    const size = countCopiedValues();
    const result = this.take(step, this.lookUp(before, self));
    if (this.journalSize < MAX_JOURNAL_SIZE && currentRun === null) {
      this.journalSize += countCopiedValues() - size + 32;
      this.unindexed.push(step);
    }
    return result;
  }

  /** Runs the first handler of a node, on the objects that `state` has returned and the input that it got. */
  start(name: string, memory: Memory, self: Self, handle: Handle): Result {
    const facts = surveyInitial(memory, self);
    const step = this.createStep(name, copyOwnData(memory.me, 'me') as Fields, self, handle);
    return this.take(step, facts.length === 0 ? NO_VARIANTS : [facts]);
  }

  /** Notes the state from which `kept` was selected, for the call of {@link readStorage} that follows. */
  noteCrash(state: Fields, kept: Fields): void {
    if (!this.hasFacts()) return;
    if (this.crashed.size > MAX_VARIANTS) this.crashed.clear();
    this.crashed.set(hashValue(kept), state);
  }

  /** Copies the stable fields of a node that recovers. Objects that they shared before the crash are shared again. */
  readStorage(kept: Fields, self: Self): Fields {
    const state = this.crashed.size === 0 ? undefined : this.crashed.get(hashValue(kept));
    if (state === undefined) return copyData(kept, 'me') as Fields;
    const memory = { me: copyData(state, 'me') as Fields, input: null };
    const shared = this.lookUp(state, self).flatMap((facts) =>
      facts.filter((fact) => fact.kind === 'shared' && fact.path[0] === 'me'),
    );
    restoreFacts(memory, shared, new Backup());
    return Object.fromEntries(Object.keys(kept).map((field) => [field, memory.me[field]]));
  }

  /** Whether any step has left facts: of the current run, if there is one. */
  hasFacts(): boolean {
    return currentRun === null ? this.lastEntry !== NO_VARIANTS : currentRun.tables.has(this);
  }

  /** Whether a node may have reached a state with facts. */
  hasFactsAt(state: Fields, self: Self): boolean {
    return this.lookUp(state, self).length > 0;
  }

  private lookUp(state: Fields, self: Self): Variants {
    if (!this.hasFacts()) return NO_VARIANTS;
    // The fast path asks first, and a traitor tries many lies on one state.
    if (this.lastPlace?.state !== state || this.lastPlace.self !== self)
      this.lastPlace = { state, self, hash: hashPlace(state, self) };
    return this.get(this.lastPlace.hash);
  }

  private get(place: number): Variants {
    if (currentRun !== null) return currentRun.tables.get(this)?.get(place) ?? NO_VARIANTS;
    return this.table.get(place) ?? this.olderTable.get(place) ?? NO_VARIANTS;
  }

  private createStep(name: string, before: Fields, self: Self, handle: Handle): Step {
    forgetInterruptedRun();
    const isWatched = ++this.calls <= FIRST_SPOT_CHECKS || currentRun !== null;
    const isSpotCheck = isWatched || this.calls % SPOT_CHECK_INTERVAL === 0;
    return { name, before, self, handle, isSpotCheck, isGuarded: isWatched || this.openLoops.has(name) };
  }

  private take(step: Step, variants: Variants): Result {
    // The grader's sandbox runs a machine apart from its engine, and in a slow interpreter.
    const isThorough = getEngineCall() === undefined ? step.isSpotCheck : !isInFastPath();
    const latest = variants[0] ?? NO_FACTS;
    const quick = latest === NO_FACTS || !isThorough ? runStep(step, latest, isThorough) : null;
    if (quick !== null) {
      this.record(step, latest, quick);
      return quick.result;
    }
    // The latest variant comes last, so that it stays the latest.
    const outcomes = variants.map((facts, i) =>
      i === 0 ? compareRuns(step, facts) : runMutedInEngine(() => compareRuns(step, facts)),
    );
    for (let i = variants.length - 1; i >= 0; i--)
      this.record(step, variants[i] as Fact[], outcomes[i] as Outcome);
    return (outcomes[0] as Outcome).result;
  }

  /**
   * Remembers the facts that a step has left. An engine may have cached the steps from the same state before it had these facts,
   * and would not take them again. So those in the journal are taken again here.
   */
  private record(step: Step, given: readonly Fact[], { result: [state], facts }: Outcome): void {
    if (currentRun !== null) {
      if (facts.length === 0 && !this.hasFacts()) return;
      const table = currentRun.tables.get(this) ?? new Map<number, Variants>();
      currentRun.tables.set(
        this,
        table.set(hashPlace(state, step.self), facts.length === 0 ? NO_VARIANTS : [facts]),
      );
      return;
    }
    if (facts.length === 0) return;
    for (const known of this.unindexed.splice(0)) {
      const place = hashPlace(known.before, known.self);
      this.journal.set(place, (this.journal.get(place) ?? []).concat(known));
    }
    const pending = [{ step, given, state, facts }];
    const replaced: [number, Variants][] = [];
    try {
      for (const next of pending) {
        const place = hashPlace(next.state, step.self);
        const known = this.get(place);
        const others = known.filter((variant) => !areSameFacts(variant, next.facts));
        if (others.length === MAX_VARIANTS) refuseInputAsMemory(next.step, next.given, next.facts);
        replaced.push([place, known]);
        const isKnown = others.length < known.length;
        this.set(place, next.facts, others.slice(0, MAX_VARIANTS - 1), !isKnown || !this.table.has(place));
        if (isKnown || known.length === MAX_VARIANTS) continue;
        for (const later of this.journal.get(place) ?? []) {
          const { result, facts: left } = runMutedInEngine(() => compareRuns(later, next.facts));
          if (left.length > 0)
            pending.push({ step: later, given: next.facts, state: result[0], facts: left });
        }
      }
    } catch (error) {
      // The engine repeats the step to explain the error, and must get it again.
      for (const [place, known] of replaced.reverse()) this.table.set(place, known);
      throw error;
    }
  }

  /** @param isNew whether the table lacks this variant of the state */
  private set(place: number, latest: readonly Fact[], others: Variants, isNew: boolean): void {
    const isRepeat =
      others.length === 0 && this.lastEntry.length === 1 && areSameFacts(this.lastEntry[0] as Fact[], latest);
    if (!isRepeat) this.lastEntry = [latest, ...others];
    this.table.set(place, this.lastEntry);
    if (isNew) this.tableSize += isRepeat ? 1 : 1 + measureFacts(latest);
    if (this.tableSize < MAX_TABLE_SIZE) return;
    this.olderTable = this.table;
    this.table = new Map();
    this.tableSize = 0;
  }
}

const hashPlace = (state: Fields, { id, nodes, input }: Self): number => hashValue([state, id, nodes, input]);

/** Estimates the memory that facts take, in units of about 100 bytes. */
function measureFacts(facts: readonly Fact[]): number {
  let size = 4 * facts.length;
  for (const fact of facts) {
    if (fact.kind === 'input') size += JSON.stringify(fact.value).length / 16;
    else if (fact.kind === 'changed') size += JSON.stringify(fact.contents).length / 16;
  }
  return size;
}

const findInput = (facts: readonly Fact[]): unknown =>
  facts[0]?.kind === 'input' ? facts[0].value : undefined;

/** Refuses a step that changes the input yet again on the way to the same state, since the variants cannot all be followed. */
function refuseInputAsMemory({ self }: Step, given: readonly Fact[], left: readonly Fact[]): void {
  const input = findInput(left);
  if (input !== undefined && !deepEqual(input, findInput(given)))
    throw new HandlerMistake(describeChangedInput(self.input, input));
}

function addInputFact(facts: readonly Fact[], { input }: Memory, self: Self): readonly Fact[] {
  if (deepEqual(input, self.input)) return facts;
  return [{ kind: 'input', value: copyData(input, 'node.input') }, ...facts];
}

function surveyInitial(memory: Memory, self: Self): readonly Fact[] {
  const facts = findFacts(memory, { copies: [], isThorough: !isInFastPath() });
  return addInputFact(facts, memory, self);
}

/**
 * Takes a step on a copy of the state, of which the facts are made true.
 *
 * @param isThorough false on the engines' fast path, which leaves rare mistakes to the spot checks
 * @returns null if the step is not thorough, and the facts may have mattered
 */
function runStep(step: Step, given: readonly Fact[], isThorough: boolean): Outcome | null {
  const { before, self } = step;
  const copies: object[] = [];
  const memory = {
    me: copyData(before, 'me', copies) as Fields,
    input: copyData(self.input, 'input', copies),
  };
  if (step.isGuarded) guardArrays(memory.me);
  if (given.length > 0) return runWithFacts(step, memory, copies, given, isThorough);
  const result = callMachineHandler(memory, self, step.handle, copies, isThorough);
  const facts = findFacts(memory, { copies, isThorough, isSpotCheck: step.isSpotCheck });
  if (isThorough) result[0] = retireState(memory.me);
  return { result, facts: addInputFact(facts, memory, self) };
}

function runWithFacts(
  { before, self, handle, isSpotCheck }: Step,
  memory: Memory,
  copies: object[],
  given: readonly Fact[],
  isThorough: boolean,
): Outcome | null {
  if (!isThorough && findInput(given) !== undefined) return null;
  const earlier = given.filter((fact) => fact.kind === 'changed');
  const backup = new Backup();
  try {
    restoreFacts(memory, isThorough ? given : given.filter((fact) => fact.kind !== 'changed'), backup);
    const shared = isThorough ? [] : given.filter((fact) => fact.kind === 'shared');
    const objects = shared.map(({ first }) => getPart(memory, first));
    const result = callMachineHandler(memory, self, handle, copies, isThorough);
    const changes = backup.listChanges();
    const original = { me: before, input: self.input };
    if (!isThorough && changes.length > 0) return null;
    if (shared.some(({ first }, i) => !deepEqual(objects[i], getPart(original, first)))) return null;

    const changed = isThorough
      ? [...earlier, ...changes].map(
          ({ object, path }): Fact => ({ kind: 'changed', path, object, contents: copyData(object, 'me') }),
        )
      : earlier;
    const found = findFacts(memory, {
      copies,
      isThorough: isThorough || given.some(isTrait),
      isSpotCheck,
      hasChangedConstant: changed.length > 0,
    });
    // The survey has added every object of the memory to `copies`.
    if (!isThorough && earlier.some(({ object }) => copies.includes(object))) return null;
    if (isThorough) result[0] = copyData(memory.me, 'me') as Fields;
    const facts = changed.length === 0 ? found : [...changed, ...found];
    return { result, facts: addInputFact(facts, memory, self) };
  } finally {
    backup.putBack();
  }
}

/**
 * Takes a step with facts and without them.
 *
 * @throws HandlerMistake if the results differ
 */
function compareRuns(step: Step, facts: readonly Fact[]): Outcome {
  const plain = runStep(step, facts, true) as Outcome;
  /** Takes the step with the first facts only. Returns null if it throws. */
  const tryWith = (count: number): Result | null => {
    try {
      return runMutedInEngine(() => runStep(step, facts.slice(0, count), true) as Outcome).result;
    } catch (error) {
      if (error instanceof HandlerMistake || error instanceof MemoryError) throw error;
      return null;
    }
  };
  const result = tryWith(0);
  if (result !== null && deepEqual(result, plain.result)) return { result, facts: plain.facts };
  // The engines have a better error for a handler that is not deterministic.
  if (result !== null && !deepEqual(result, tryWith(0))) return { result, facts: NO_FACTS };
  const cause = facts.find((_, i) => !deepEqual(result, tryWith(i + 1))) ?? (facts.at(-1) as Fact);
  throw new HandlerMistake(describeFact(cause, step.name, step.self.input));
}
