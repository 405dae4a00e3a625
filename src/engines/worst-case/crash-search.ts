/*
 * Finds the worst crashes and inputs, for `crashed` and the strategy 'crash'. A *case* is a `Crashes` scenario: the inputs, where each faulty node
 * crashes, and whom its last broadcast still reaches. Harmful cases are rare, so each is first run only once. The stages are:
 *
 * 1. **Enumeration** of all cases without a crash, then with one, and so on, while the budget lasts.
 * 2. **Likely cases**, if that did not finish: those that the caller gives, and without loss, the chain from the proof that consensus
 *    needs f + 1 rounds, in which each crashing node reaches only the next.
 * 3. **Random cases**, if the enumeration did not finish or the runs depend on chance.
 * 4. **Selection.** If the runs depend on chance, successive halving keeps a few cases. Otherwise it is the most harmful case with the
 *    fewest crashes, or the slowest if none is harmful.
 *
 * Stages 1 to 3 stop at a case that fails and is unsafe, unless the runs depend on chance.
 *
 * A case grows by one crash at a time, because a crash changes what the other nodes send, and so where they can crash.
 */

import { deepEqual, type Value } from '../../model/values/value.js';
import { listLiveNodes } from '../faults/faulty-nodes.js';
import { mayFailTogether } from '../faults/suspects.js';
import { MIN_SYNCHRONOUS_RUNS } from '../fuzz/diagnostics/caveats.js';
import { hasBuiltInPredicate } from '../properties/properties.js';
import { fillInputs, takesInput } from '../question/input-values.js';
import { Random } from '../random/random.js';
import type { CrashPoint, Stop } from '../simulate/crashing-simulation.js';
import { type Extremes, evaluateOwnResults } from '../trials/extremes.js';
import type { Crashes, Work } from '../trials/scenario.js';
import type { Setup } from '../trials/set-up.js';
import { DEFAULT_PLANS } from '../trials/settings.js';
import { listOwnResults, type OwnResult } from '../trials/totals.js';
import { TrialRunner } from '../trials/trials.js';
import type { UnsafeEntry } from '../trials/unsafe-scenarios.js';
import { listInputs } from './casts.js';
import { compete, FIRST_COMPETITION_TRIAL } from './competition.js';
import type { Line } from './line.js';
import type { LosslessResult } from './lossless-search.js';

/** How much of the space of cases a search has covered. */
export interface Coverage {
  /** The number of cases that were run. */
  readonly cases: number;
  /** Whether every case is covered: by the exact search, or by a run of each that was complete and left nothing to chance. */
  readonly isExhaustive: boolean;
  /** Set if the exact search for a protocol in rounds has covered the cases. `isExhaustive` is then true, even if `cases` is 0. */
  readonly isExact?: true;
}

export interface WorstCrashes extends Coverage {
  /** The worst cases. There is only one, unless the runs depend on chance or `completeExact` adds the exact search's attack. */
  readonly candidates: readonly Crashes[];
  /** The cases that were unsafe. */
  readonly unsafe: readonly UnsafeEntry[];
  /** Whether it rests on too few random cases to rely on, by the rule of `tolerance`. */
  readonly hasFewRuns: boolean;
}

/**
 * The work of each stage with the default `plans`, in cached steps. A budget of time would make results depend on the machine. Stage 1
 * gets `exhaustive` instead of `enumeration` only while it can still end in an exhaustive result that no theorem gives; see `canAfford`.
 */
const BUDGETS = { exhaustive: 50e6, enumeration: 3e6, sampling: 5e6, competition: 4e6 };

/** Each combination of inputs has a simulation of its own, so random cases share theirs. */
const SAMPLES = { combinations: 64, perCombination: 24 };

const RULES = { firstTrials: 8, winners: 3 };
const ENTRANTS = { least: 12, most: 240 };
/** All the stages of a competition take about this many trials for each entrant. */
const TRIALS_PER_ENTRANT = 3 * RULES.firstTrials;

/** One crash ruins a protocol if it leaves no success in these trials, which without it have at least so many. Few cases are tried. */
const RUIN = { trials: 200, successes: 10, cases: 32 };

const RANDOM_PURPOSE = 98;

/** Lets nodes crash at their start, before they send anything. */
export const crashAtStart = (nodes: readonly number[], inputs: readonly Value[]): Crashes => ({
  kind: 'crash',
  cast: { traitors: [], inputs },
  stops: nodes.map((node) => ({ node, index: 0, reached: [] })),
});

const addStop = (crashes: Crashes, { node, index }: CrashPoint, reached: Stop['reached']): Crashes => ({
  kind: 'crash',
  cast: crashes.cast,
  stops: [...crashes.stops, { node, index, reached }],
});

const findSimplest = (cases: readonly Crashes[]): Crashes | undefined =>
  cases.toSorted((a, b) => a.stops.length - b.stops.length)[0];

const compareValues = (a: Value, b: Value): number =>
  typeof a === 'number' && typeof b === 'number'
    ? a - b
    : Number(JSON.stringify(a) > JSON.stringify(b)) - Number(JSON.stringify(a) < JSON.stringify(b));

/** Lists the inputs and the first nodes of chains. That node alone has the least or the greatest input, since protocols prefer those. */
function listChainStarts(
  { system, values }: Setup,
  most: number,
): { inputs: readonly Value[]; node: number }[] {
  const holders = listLiveNodes(system).filter(
    (node) => takesInput(system, node) && mayFailTogether(system, [node], most),
  );
  const listEnds = <Item>(items: readonly Item[]): Item[] => [
    ...new Set([...items.slice(0, 1), ...items.slice(-1)]),
  ];
  if (values === null) {
    const { inputs } = system;
    const sorted = holders.toSorted((a, b) => compareValues(inputs[a] as Value, inputs[b] as Value));
    return listEnds(sorted).map((node) => ({ inputs, node }));
  }
  const extremes = listEnds(values.toSorted(compareValues));
  return listEnds(holders).flatMap((node) =>
    extremes.map((value) => {
      const usual = extremes.find((other) => !deepEqual(other, value)) ?? value;
      return { inputs: fillInputs(system, usual).with(node, value), node };
    }),
  );
}

/** Such a criterion gains nothing from a crash just after a decision: one at the node's next point, or none, is as harmful. */
const hasStandardCriterion = ({ criterion: { source, properties, safety } }: Setup): boolean =>
  source === 'built-in' || [...properties, ...safety].every(hasBuiltInPredicate);

/**
 * Whether all messages arrive once, in the order of their sending. A crash then cannot change the state in which a node receives the
 * interrupted broadcast, so a recipient that it does not affect without the crash need not be tried both ways.
 */
const keepsOrder = ({ system: { network } }: Setup): boolean =>
  network.delay.law === 'constant' && network.duplication === 0 && network.partitions.length === 0;

type CrashLine = Pick<Line, 'traitors' | 'warn' | 'knownSteps' | 'withstandsCrashes'>;

/** The search at one loss rate. */
export class CrashSearch {
  private readonly setup: Setup;
  private readonly mostCrashes: number;
  private readonly isProven: boolean;
  private readonly runner: TrialRunner;
  private readonly random: Random;
  private readonly live: readonly number[];
  private readonly effort: number;
  /** The events of all the cases that it has tried. */
  steps = 0;
  private cases = 0;
  /** The random cases that have got all their crashes. */
  private samples = 0;
  private lastRunLength = 0;
  private hasChance = false;
  private hasCutOffRuns = false;
  /** The cases whose run failed and was unsafe, and those whose run failed otherwise, in the order of their discovery. */
  private readonly unsafe: Crashes[] = [];
  private readonly failed: Crashes[] = [];
  /** A user's outcome `success` may hold in an unsafe run. As in any competition, a failure counts as worse. */
  private readonly unsafeSuccesses: Crashes[] = [];
  /** The cases whose success came latest, from the slowest. They are the worst if no case does harm. */
  private readonly slowest: { readonly crashes: Crashes; readonly time: number }[] = [];

  /** Set by `findExtremes`: the system's own results, and their extremes in the cases so far. */
  private own: { readonly results: readonly OwnResult[]; readonly extremes: Extremes } | undefined;

  constructor(setup: Setup, { traitors, warn, knownSteps, withstandsCrashes }: CrashLine) {
    this.setup = setup;
    this.mostCrashes = traitors;
    this.isProven = withstandsCrashes;
    this.runner = new TrialRunner(setup, 0, warn, false, knownSteps);
    this.random = new Random(setup.settings.seed, RANDOM_PURPOSE);
    this.live = listLiveNodes(setup.system);
    this.effort = setup.settings.plans / DEFAULT_PLANS;
  }

  /** @param plain the caller's cases for stages 2 and 4. It must not be empty: the first is chosen if no case is harmful or slower. */
  *findWorst(plain: readonly Crashes[]): Work<WorstCrashes> {
    const hasTriedAll = yield* this.enumerate();
    for (const crashes of hasTriedAll || this.hasFoundWorst ? [] : plain) {
      this.tryCase(crashes);
      yield 1;
    }
    // Under loss, the winner without it competes anyway.
    if (!hasTriedAll && this.setup.system.network.loss === 0) yield* this.tryChains();
    if (!hasTriedAll || this.hasChance) yield* this.sample();
    const { cases, hasChance, hasCutOffRuns } = this;
    const candidates = yield* this.chooseCandidates(plain);
    const hasFewRuns = !hasTriedAll && this.samples < MIN_SYNCHRONOUS_RUNS;
    const unsafe = this.runner.unsafe.entries;
    return {
      candidates,
      unsafe,
      cases,
      hasFewRuns,
      isExhaustive: hasTriedAll && !hasChance && !hasCutOffRuns,
    };
  }

  /**
   * Tries every case, however harmful, for the system's own outcomes and measures, and returns whether that was exhaustive.
   *
   * @param wantsSamples whether to go on to stages 2 and 3 if it was not
   */
  *findExtremes(extremes: Extremes, wantsSamples: boolean): Work<boolean> {
    this.own = { results: listOwnResults(this.setup.system), extremes };
    if (yield* this.enumerate()) return true;
    if (wantsSamples && this.mostCrashes > 0) {
      yield* this.tryChains();
      yield* this.sample();
    }
    return false;
  }

  /** Adds what the exact search cannot tell: which harmless case is the slowest, and which harmful ones may survive a loss. */
  *completeExact(plain: readonly Crashes[], exact: NonNullable<LosslessResult['exact']>): Work<WorstCrashes> {
    const coverage = { isExhaustive: true, isExact: true, hasFewRuns: false } as const;
    if (exact.decidesAtOnce && hasStandardCriterion(this.setup))
      return { ...coverage, candidates: plain.slice(0, 1), unsafe: [], cases: 0 };
    const found = yield* this.findWorst(plain);
    const isMissed = exact.attack !== null && !found.isExhaustive && this.unsafe.length === 0;
    return {
      ...found,
      ...coverage,
      candidates: [...found.candidates, ...(isMissed ? [exact.attack as Crashes] : [])],
    };
  }

  /** Finds a node whose crash alone makes every run fail, among the cases that the search has seen to fail. */
  *findRuinousNode(candidates: readonly Crashes[]): Work<number | undefined> {
    const single = [...candidates, ...this.unsafe, ...this.failed].filter(({ stops }) => stops.length === 1);
    for (const crashes of single.slice(0, RUIN.cases)) {
      if (yield* this.hasSuccesses(crashes, 1)) continue;
      if (yield* this.hasSuccesses({ ...crashes, stops: [] }, RUIN.successes)) return crashes.stops[0]?.node;
    }
    return undefined;
  }

  private *hasSuccesses(crashes: Crashes, least: number): Work<boolean> {
    let successes = 0;
    for (let trial = 0; trial < RUIN.trials && successes < least; trial++) {
      const { verdict, isRandom } = this.runner.runTrial(crashes, FIRST_COMPETITION_TRIAL + trial);
      if (!isRandom) return verdict.success;
      successes += Number(verdict.success);
      yield 1;
    }
    return successes >= least;
  }

  private *chooseCandidates(plain: readonly Crashes[]): Work<Crashes[]> {
    if (this.hasChance) return yield* compete(this.runner, this.chooseEntrants(plain), RULES);
    const simplest = findSimplest(this.harmful[0] ?? []);
    if (simplest) return [simplest];
    return yield* compete(this.runner, this.listHarmlessEntrants(plain, 1), { ...RULES, winners: 1 });
  }

  /** Takes `count` plain cases, which win a tie, and as many of the slowest. */
  private listHarmlessEntrants(plain: readonly Crashes[], count: number): Crashes[] {
    return [...plain.slice(0, count), ...this.slowest.slice(0, count).map(({ crashes }) => crashes)];
  }

  /** The cases of each kind of harm that has occurred, from the worst kind to the mildest. */
  private get harmful(): Crashes[][] {
    return [this.unsafe, this.failed, this.unsafeSuccesses].filter(({ length }) => length > 0);
  }

  /** Nothing is worse for success than a case that fails and is unsafe in every run. */
  private get hasFoundWorst(): boolean {
    return this.unsafe.length > 0 && !this.hasChance && this.own === undefined;
  }

  /** Runs a case once, and returns the points at which one more node can crash. */
  private tryCase(crashes: Crashes): CrashPoint[] {
    const prepared = this.runner.crashes.prepare(crashes, crashes.stops.length < this.mostCrashes);
    const number = 2 * FIRST_COMPETITION_TRIAL + this.cases++;
    const trial = prepared.runTrial(number);
    const { verdict, time, isRandom, ending, eventsNeeded, measuredAt, laterPoints = [] } = trial;
    const isCutOff = ending !== 'rest' && ending !== 'time limit';
    this.lastRunLength = trial.events;
    this.steps += trial.events;
    this.runner.unsafe.add({ scenario: crashes, unsafe: Number(verdict.unsafe), trials: 1 });
    this.hasChance ||= isRandom;
    this.hasCutOffRuns ||= isCutOff;
    this.own?.extremes.add(evaluateOwnResults(this.own.results, trial), {
      scenario: crashes,
      stream: this.runner.point,
      trial: number,
    });
    if (!verdict.success) (verdict.unsafe ? this.unsafe : this.failed).push(crashes);
    else if (verdict.unsafe) this.unsafeSuccesses.push(crashes);
    else if (time !== null && crashes.stops.length > 0) this.rankByTime(crashes, time);
    if (crashes.stops.length === this.mostCrashes) return [];

    const up = this.live.filter((node) => !crashes.stops.some((stop) => stop.node === node));
    // An endless run has no last crash point, so only those before its success are tried.
    const lastEvent = isCutOff ? (eventsNeeded ?? Infinity) : Infinity;
    const lastTime = ending === 'time limit' ? (measuredAt ?? Infinity) : Infinity;
    const down = crashes.stops.map(({ node }) => node);
    const allowed = up.filter((node) =>
      mayFailTogether(this.setup.system, [...down, node], this.mostCrashes),
    );
    const isStandard = this.own === undefined && hasStandardCriterion(this.setup);
    const mayPrune = !isRandom && !isCutOff && keepsOrder(this.setup);
    const matters = (node: number, { affected }: CrashPoint): boolean =>
      up.includes(node) && (!mayPrune || affected.includes(node));
    return laterPoints
      .filter(({ isAfterDecision }) => !(isStandard && isAfterDecision))
      .filter(({ node }) => allowed.includes(node))
      .filter((point) => point.events <= lastEvent && point.time <= lastTime)
      .map((point) => ({ ...point, recipients: point.recipients.filter((node) => matters(node, point)) }));
  }

  /** Keeps several cases, because one run may have been slow by chance. */
  private rankByTime(crashes: Crashes, time: number): void {
    const place = this.slowest.findLastIndex((other) => other.time >= time) + 1;
    this.slowest.splice(place, 0, { crashes, time });
    if (this.slowest.length > ENTRANTS.least) this.slowest.pop();
  }

  /** Tries all cases without a crash, then all with one, and so on, while the budget allows. Returns whether it has finished. */
  private *enumerate(): Work<boolean> {
    const { runner } = this;
    const combinations = listInputs(this.setup);
    if (combinations === null) return false;

    let level: Iterable<Crashes> = combinations.map((inputs) => crashAtStart([], inputs));
    let size = combinations.length;
    for (let count = 0; count <= this.mostCrashes; count++) {
      const next = { branches: [] as Branch[], size: 0, steps: 0 };
      const start = runner.crashes.cost;
      let done = 0;
      for (const crashes of level) {
        for (const point of this.tryCase(crashes)) {
          next.size += 2 ** point.recipients.length;
          next.steps += 2 ** point.recipients.length * this.lastRunLength;
          if (this.canAfford(count + 1, next.steps)) next.branches.push({ crashes, point });
        }
        done++;
        // The estimate assumed cached steps. Once the true pace is known, a level that cannot finish is given up.
        const spent = runner.crashes.cost - start;
        const rest = spent > this.effort * BUDGETS.enumeration ? (spent / done) * (size - done) : 0;
        const isOver = this.own ? this.hasChance || this.hasCutOffRuns : this.hasFoundWorst;
        if (isOver || !this.canAfford(this.mostCrashes, rest)) return false;
        yield 1;
      }
      if (!this.canAfford(count + 1, next.steps)) return false;
      level = expandBranches(next.branches);
      size = next.size;
    }
    return true;
  }

  /** Whether the enumeration may spend further steps on the cases with this many crashes. */
  private canAfford(crashes: number, steps: number): boolean {
    const [small, large] = [this.effort * BUDGETS.enumeration, this.effort * BUDGETS.exhaustive];
    const mayBeExhaustive =
      !this.isProven &&
      !this.hasChance &&
      !this.hasCutOffRuns &&
      (crashes >= this.mostCrashes || steps <= small);
    return this.runner.crashes.cost + steps <= (mayBeExhaustive ? large : small);
  }

  /** Follows the proof that consensus needs f + 1 rounds: each node tells only the next, which crashes in its next broadcast. */
  private *tryChains(): Work<void> {
    for (const start of listChainStarts(this.setup, this.mostCrashes)) {
      let crashes = crashAtStart([], start.inputs);
      let next: number | undefined = start.node;
      let time = -Infinity;
      while (!this.hasFoundWorst) {
        const point = this.tryCase(crashes).find(
          (one) => one.node === next && one.time > time && one.recipients.length > 0,
        );
        yield 1;
        if (point === undefined) break;
        const recipients = point.recipients.toSorted((a, b) => a - b);
        const chain = [...crashes.stops.map(({ node }) => node), point.node];
        const isLast = chain.length === this.mostCrashes;
        const heirs = recipients.filter(
          (node) => isLast || mayFailTogether(this.setup.system, [...chain, node], this.mostCrashes),
        );
        next = heirs.find((node) => node > point.node) ?? heirs[0] ?? (recipients[0] as number);
        time = point.time;
        crashes = addStop(crashes, point, [next]);
      }
    }
  }

  private *sample(): Work<void> {
    const { runner, random, effort } = this;
    const limit = runner.crashes.cost + effort * BUDGETS.sampling;
    for (let batch = 0; batch < effort * SAMPLES.combinations; batch++) {
      const dissenter = random.pick(this.live);
      const faultFree = crashAtStart([], this.drawInputs(batch, dissenter));
      const firstPoints = this.tryCase(faultFree);
      for (let i = 0; i < SAMPLES.perCombination; i++) {
        let crashes = faultFree;
        for (let points = firstPoints; points.length > 0; points = this.tryCase(crashes)) {
          if (this.hasFoundWorst || runner.crashes.cost > limit) return;
          crashes =
            i % 2 === 0 ? this.extendChain(crashes, points, dissenter) : this.extendAtRandom(crashes, points);
          yield 1;
        }
        this.samples++;
      }
    }
  }

  /** Two batches in three give one node an input that no other has, which a crash can then hide from some. */
  private drawInputs(batch: number, dissenter: number): readonly Value[] {
    const { system, values } = this.setup;
    if (values === null) return system.inputs;
    const usual = values[batch % values.length] as Value;
    const others = values.length > 1 ? values.filter((value) => value !== usual) : values;
    const isMixed = this.random.chance(1 / 3);
    return fillInputs(system, usual).map((input, node) => {
      if (!takesInput(system, node)) return input;
      return isMixed ? this.random.pick(values) : node === dissenter ? this.random.pick(others) : input;
    });
  }

  /** Varies the textbook's chain: each node tells only one other, which crashes soon after. */
  private extendChain(crashes: Crashes, points: readonly CrashPoint[], dissenter: number): Crashes {
    const last = crashes.stops.at(-1);
    const own = points.filter(({ node }) => node === (last ? last.reached[0] : dissenter));
    const likely = own.find(({ index }) => index > (last?.index ?? -1));
    const point = likely && this.random.chance(0.8) ? likely : this.pickEarly(own.length > 0 ? own : points);
    return addStop(crashes, point, point.recipients.length > 0 ? [this.random.pick(point.recipients)] : []);
  }

  private extendAtRandom(crashes: Crashes, points: readonly CrashPoint[]): Crashes {
    const point = this.pickEarly(points);
    const share = this.random.fraction();
    return addStop(
      crashes,
      point,
      point.recipients.filter(() => this.random.chance(share)),
    );
  }

  /** An early crash leaves more points for the next one. */
  private pickEarly(points: readonly CrashPoint[]): CrashPoint {
    return points[this.random.below(1 + this.random.below(points.length))] as CrashPoint;
  }

  /** Draws as many of the plain and the harmful cases as the budget allows. */
  private chooseEntrants(plain: readonly Crashes[]): Crashes[] {
    const { random, runner, effort } = this;
    if (this.harmful.length === 0) return this.listHarmlessEntrants(plain, ENTRANTS.least);
    const affordable = BUDGETS.competition / (TRIALS_PER_ENTRANT * (runner.crashes.cost / this.cases));
    const count = Math.ceil(effort * Math.max(ENTRANTS.least, Math.min(ENTRANTS.most, affordable)));
    const draw = (cases: readonly Crashes[]): Crashes[] =>
      cases.filter((_, i) => i === 0 || random.chance(count / 2 / cases.length));
    const entrants = [...plain.slice(0, count), ...this.harmful.flatMap(draw)];
    return [...new Map(entrants.map((one) => [JSON.stringify(one), one])).values()];
  }
}

/** A case, and a point of its run at which one more node can crash. */
interface Branch {
  readonly crashes: Crashes;
  readonly point: CrashPoint;
}

function* expandBranches(branches: readonly Branch[]): Generator<Crashes> {
  for (const { crashes, point } of branches)
    for (let subset = 0; subset < 2 ** point.recipients.length; subset++) {
      const reached = point.recipients.filter((_, bit) => subset & (1 << bit));
      yield addStop(crashes, point, reached);
    }
}
