/*
 * Searches for the script that leaves the fewest successes, by hill climbing. A *script* fixes the traitors, the inputs, and what each
 * traitor tells each node in each round. It is cheap to run, and short enough to read. The stages are:
 *
 * 1. **Recording.** The protocol runs without traitors, with equal inputs, mixed inputs and loss, and under some plans of the
 *    adversary. A traitor may tell any node in any round what was said there in any of these runs, or nothing (`phrase-book.ts`). These
 *    messages are the search's *words*. So it needs to know nothing about them, except whose signatures they bear (`signed-lies.ts`).
 * 2. **Starting points**, called the *field*: silent traitors at each position, the recorded plans, single signed lies and random
 *    scripts (`script-writer.ts`). If none of them breaks the protocol without loss, *splits* are tried, in which the traitors argue
 *    for one value to some nodes and for another to the rest.
 * 3. **Hill climbing**, at each positive rate of `rates`. The most harmful starting points become *climbers*. Each tries small changes
 *    on the same losses as itself, and takes one that does at least as much harm. Changes that make no difference are taken too,
 *    because most lies matter only together. Silent traitors among equal inputs are an easy local optimum, so most climbers have mixed
 *    inputs, and must keep them mixed. After each pass, the less harmful half is dropped, and the others get more trials for each
 *    change.
 * 4. **Selection.** At every loss rate of the grid, the last climbers and the most harmful silent traitors compete by successive
 *    halving. At a rate outside `rates`, the best of them climb a little first (see `POLISH`).
 * 5. **Pruning.** The winner loses the lies that make no difference.
 *
 * With setups that have `seeksHarm`, the same stages find the script that makes the most runs unsafe.
 *
 * The caller measures the chosen script on fresh trials. A script cannot pass on a loyal signature, follow coins or choose delays.
 * Where that could matter, the result has `needsPlans`, and the caller lets plans compete as well.
 */
import { distinct, groupBy, sum } from '../../../../util/collections.js';
import { type Competition, selectLowest } from '../../../attacks/successive-halving.js';
import type { Cast } from '../../../fuzz/timed/arena.js';
import { specifications } from '../../../specification.js';
import { Random } from '../../../state-space/random.js';
import type { KnownSteps } from '../../measure/known-steps.js';
import type { Script, Work } from '../../measure/scenario.js';
import type { UnsafeScenarios } from '../../measure/unsafe-scenarios.js';
import { DEFAULT_PLANS } from '../../options.js';
import type { Setup } from '../../setup/set-up.js';
import { FINAL, FIRST_COMPETITION_TRIAL, SHORTLIST } from '../competition.js';
import { scoreHarm } from '../harm.js';
import { collectWords, type Words, type WordsProblem } from './collect-words.js';
import type { LoyalRecording } from './record-runs.js';
import { type Score, ScriptScorer } from './script-scorer.js';
import type { Draft, ScriptWriter } from './script-writer.js';

export interface ScriptProblem extends WordsProblem {
  /** The setup at each loss rate of the grid. */
  readonly setups: ReadonlyMap<number, Setup>;
  /** Whether all rates have the same handlers. */
  readonly sharesHandlers: boolean;
  /** As in `Line`. */
  readonly knownSteps?: KnownSteps | undefined;
  /** The loss rates of stages 2 and 3, in ascending order. The first is 0, even if `setups` lacks it. */
  readonly rates: readonly number[];
  /** The positions and inputs at which silent traitors are tried. The first wins ties. */
  readonly casts: readonly Cast[];
  /** Casts in which silence is known to be harmful. They compete in stage 4 at every rate. */
  readonly silences: readonly Cast[];
  /** As in `Line`. If false, no splits are tried. */
  readonly isSearched: boolean;
  /** Whether it only finds starting points for a search with lies, which varies the inputs too. */
  readonly isPreliminary?: boolean;
  /** Gets the scripts that make a run unsafe. */
  readonly unsafe: UnsafeScenarios;
}

interface WorstScripts {
  /** The most harmful at each loss rate, in the order of `setups`. It may have no lies. */
  readonly scripts: readonly Script[];
  /** The casts in which silence does the most harm. */
  readonly silences: readonly Cast[];
  /** Whether a plan might do what no script can. */
  readonly needsPlans: boolean;
}

/** The result of the search, and two ways to continue it that reuse its recordings and its step cache. */
export interface FoundScripts extends WorstScripts {
  /** Tries further random scripts until one makes a run unsafe, for a small share of the work so far. */
  sampleForHarm(): Work<void>;
  /** Repeats the search with setups that have `seeksHarm`, starting from the scripts that were unsafe. */
  searchHarm(setups: Pick<ScriptProblem, 'lossless' | 'setups'>): Work<WorstScripts>;
}

/** The sample for harm has this share of the work, and this many trials of each script at each rate. */
const HARM_SAMPLE = { share: 0.1, trials: 4 };

/** The trials of each starting point in the first ranking, and the number of climbers that need not have mixed inputs. */
const FIELD = { trials: 6, anyInputs: 2 };

const CLIMB = {
  climbers: 16,
  /** The trials for each change in the first stage, the factor by which they grow with each stage, and the batches that they run in. */
  firstTrials: 24,
  growth: 1.6,
  batches: 3,
  changesPerLosses: 12,
  /** The probability that a change is combined with another. */
  chanceOfMore: 0.4,
  /** After a stage, the climbers are compared on this many times the trials of a change. */
  comparison: 5,
};

/**
 * The runs for climbing at one rate, with the default number of `plans`. Costlier runs get fewer, which together cost `work` cached
 * steps; a user's protocol gets more, since the search was not tried on it. Long messages make each step slower. With
 * signatures or without synchronous timing, many plans compete as well, so scripts get only a share.
 */
const EFFORT = {
  leastRuns: 2_000,
  mostRuns: 36_000,
  work: { builtIn: 4e6, own: 12e6, preliminary: 1.5e6 },
  charactersPerStep: 200,
  shareBesidePlans: 0.3,
};

/**
 * At a rate without a search of its own, this many candidates climb, each with this share of the runs. In a grid with more rates,
 * none does, because the neighbours' scripts are good enough.
 */
const POLISH = { climbers: 2, trials: 60, share: 0.1, mostRates: 12 };

/** For each plan, there are this many random scripts. Without loss a script needs only one run, so far more are tried. */
const RANDOM_SCRIPTS = { lossy: 4, lossless: 16 };

/** No other script can gain much on one that succeeds this seldom. */
const HOPELESS = { trials: 200, successes: 2 };

/** A script ends a competition if all its runs fail and are unsafe, in ever longer batches of up to this many trials. */
const UNBEATABLE_TRIALS = 400;

/** Pruning may cost this many successes in this many batches of trials. */
const PRUNING = { allowance: 1, batches: 6, trials: 60, trialsIfPerfect: 240 };

/** A longer script is pruned only by whole phrases. */
const MAX_LIES_PRUNED_SINGLY = 60;

/** Keep the streams of the search's own choices apart from those of the adversary. */
const PURPOSES = { splits: 97, writer: 98 };

/** Returns null if a script could forge a signature. */
export function* searchScripts(problem: ScriptProblem): Work<FoundScripts | null> {
  const { lossless, traitors, mayLie } = problem;
  const random = new Random(lossless.settings.seed, PURPOSES.writer);
  const shared = problem.sharesHandlers ? lossless : null;
  const scorer = new ScriptScorer(traitors, shared, problem.unsafe, problem.knownSteps);
  const words = yield* collectWords(problem, scorer.getCache(lossless), random);
  if (words === null) return null;
  const exceedsScripts = lossless.timing !== 'synchronous' || words.hasCoins || words.isSigned;
  function* run(search: ScriptSearch, planned: readonly Draft[]): Work<WorstScripts> {
    const found = yield* search.run(planned);
    return { ...found, needsPlans: found.needsPlans || (traitors > 0 && mayLie && exceedsScripts) };
  }

  const search = new ScriptSearch(problem, words, scorer, random);
  return {
    ...(yield* run(search, words.recited)),
    sampleForHarm: () => search.sampleForHarm(),
    searchHarm({ lossless: harmful, setups }) {
      const witnesses = problem.unsafe.entries.flatMap(
        ({ scenario }) => words.writer.findDraft(scenario) ?? [],
      );
      // The caller has the attacks on safety. One on success would only ask for plans.
      const changed = { ...problem, lossless: harmful, setups, attacks: [] };
      return run(new ScriptSearch(changed, words, scorer, random), [...witnesses, ...words.recited]);
    },
  };
}

function estimateStepCost({ events, speeches }: LoyalRecording): number {
  const characters = JSON.stringify(speeches.map(({ message }) => message)).length;
  return 1 + characters / Math.max(1, events) / EFFORT.charactersPerStep;
}

const isMixed = ({ cast }: Script): boolean =>
  new Set(
    cast.inputs.flatMap((input, node) =>
      input === null || cast.traitors.includes(node) ? [] : JSON.stringify(input),
    ),
  ).size > 1;

function rank({ harmless, unsafe, time }: Score, { cast, lies }: Script): number {
  const hasSilentTraitors = cast.traitors.length > 0 && lies.length === 0;
  return scoreHarm({ harmless, unsafe, delay: hasSilentTraitors ? time : undefined });
}

interface Batch {
  readonly setup: Setup;
  readonly trials: number;
  readonly from: number;
}

/** Keeps the first scripts, but at most half of them with the same traitors, as long as there are others. A position may show its strength late. */
function keepVaried(ranked: readonly Draft[], count: number): Draft[] {
  const byTraitors = groupBy(distinct(ranked), ({ cast }) => cast.traitors.join());
  const preferred = new Set([...byTraitors.values()].flatMap((own) => own.slice(0, Math.ceil(count / 2))));
  return distinct([...ranked.filter((script) => preferred.has(script)), ...ranked]).slice(0, count);
}

class ScriptSearch {
  private readonly problem: ScriptProblem;
  private readonly writer: ScriptWriter;
  private readonly scorer: ScriptScorer;
  private readonly random: Random;
  private readonly stepCost: number;
  private readonly share: number;
  /** Each comparison gets new trials, so that a winner's luck does not carry over. */
  private nextTrial = 2 * FIRST_COMPETITION_TRIAL;

  constructor(
    problem: ScriptProblem,
    { writer, sample, isSigned }: Words,
    scorer: ScriptScorer,
    random: Random,
  ) {
    this.problem = problem;
    this.writer = writer;
    this.scorer = scorer;
    this.random = random;
    this.stepCost = estimateStepCost(sample);
    const facesPlans = isSigned || (problem.mayLie && problem.lossless.timing !== 'synchronous');
    this.share = facesPlans ? EFFORT.shareBesidePlans : 1;
  }

  *run(planned: readonly Draft[]): Work<WorstScripts> {
    const { lossless, setups, rates, casts, traitors } = this.problem;
    const harmful = this.problem.silences.map((cast) => this.writer.follow(cast));
    const silent = distinct([...casts.map((cast) => this.writer.follow(cast)), ...harmful]);
    const drawn = this.draw(RANDOM_SCRIPTS.lossy);
    const quiet = new Set(harmful);
    const winners: { readonly loss: number; readonly script: Draft }[] = [];
    let needsPlans = false;
    for (const loss of rates) {
      const setup = setups.get(loss) ?? lossless;
      // A winner at a lower rate is the most likely to be unbeatable here.
      const leaders = traitors > 0 && loss > 0 ? [...quiet].reverse() : [];
      const own = yield* this.compete([...leaders, ...silent], setup, SHORTLIST.cast);
      for (const script of own) quiet.add(script);
      const known = [...own, ...harmful, ...winners.map(({ script }) => script)];
      let best = yield* this.compete(known, setup, { ...SHORTLIST.cast, winners: 1 });
      if (traitors > 0 && loss === 0) {
        drawn.push(...(yield* this.drawBreakingScripts()));
        const rules = { firstTrials: FIELD.trials, winners: 1 };
        best = yield* this.compete([...best, ...planned, ...drawn], lossless, rules);
        best = [yield* this.trySplits(best[0] as Draft)];
      } else if (traitors > 0 && !(yield* this.isHopeless(best[0] as Draft, setup))) {
        const affordable = this.problem.isPreliminary ? drawn.slice(0, this.scale(drawn.length)) : drawn;
        best = yield* this.climbAll([...best, ...known, ...planned, ...affordable], setup);
      }
      if (loss === 0) needsPlans = !(yield* this.matchesAttacks(best[0] as Draft));
      if (traitors > 0) winners.push(...best.map((script) => ({ loss, script })));
    }

    const silences = silent.filter((script) => quiet.has(script));
    const chosen: (readonly [Setup, Draft])[] = [];
    for (const [point, [loss, setup]] of [...setups].entries()) {
      // Where successes are rare, scripts tie, so those that won at the nearest rate come first.
      const nearest = winners.toSorted((a, b) => Math.abs(a.loss - loss) - Math.abs(b.loss - loss));
      const firstTrials = traitors > 0 ? this.scale(FINAL.cast.firstTrials) : FINAL.cast.firstTrials;
      const candidates = [...nearest.map(({ script }) => script), ...silences];
      const isPolished = traitors > 0 && !rates.includes(loss) && setups.size <= POLISH.mostRates;
      const entrants = isPolished ? yield* this.polish(candidates, setup) : candidates;
      const [script] = yield* this.compete(entrants, setup, { firstTrials, winners: 1 }, point);
      chosen.push([setup, script as Draft]);
    }
    return { scripts: yield* this.pruneAll(chosen), silences: silences.map(({ cast }) => cast), needsPlans };
  }

  *sampleForHarm(): Work<void> {
    const { lossless, setups, rates, traitors, mayLie, unsafe } = this.problem;
    const { scorer } = this;
    const limit = (1 + HARM_SAMPLE.share) * scorer.totalWork;
    // The search for success does little work where silence leaves no success, so it alone cannot set the size.
    const isDue = (drawn: number): boolean =>
      drawn < lossless.settings.plans || (scorer.totalWork < limit && drawn < EFFORT.mostRuns);
    for (let drawn = 0; mayLie && traitors > 0 && unsafe.entries.length === 0 && isDue(drawn); drawn++) {
      const script = this.writer.draw(traitors);
      for (const loss of rates) yield* this.test(script, setups.get(loss) ?? lossless, HARM_SAMPLE.trials);
    }
  }

  private draw(perPlan: number): Draft[] {
    const { lossless, traitors } = this.problem;
    return Array.from({ length: traitors > 0 ? perPlan * lossless.settings.plans : 0 }, () =>
      this.writer.draw(traitors),
    );
  }

  /** The runs for climbing at one rate, by the cost of those so far. */
  private get affordableRuns(): number {
    const { runs, work } = this.scorer;
    const { system, settings } = this.problem.lossless;
    const kind = specifications.has(system.outcomes) ? 'builtIn' : 'own';
    const budget = EFFORT.work[this.problem.isPreliminary ? 'preliminary' : kind];
    const affordable = work === 0 ? Infinity : (budget * runs) / (work * this.stepCost);
    return (
      (this.share * Math.min(EFFORT.mostRuns, Math.max(EFFORT.leastRuns, affordable)) * settings.plans) /
      DEFAULT_PLANS
    );
  }

  /** Adapts a number of trials or scripts to the effort. The two together are then in proportion to it. */
  private scale(count: number): number {
    return Math.ceil(count * Math.sqrt(this.affordableRuns / EFFORT.mostRuns));
  }

  private takeTrials(count: number): number {
    this.nextTrial += count;
    return this.nextTrial - count;
  }

  private test(script: Script, setup: Setup, trials: number): Work<Score> {
    return this.scorer.score(script, setup, trials, this.takeTrials(trials));
  }

  /** Uses the trials of a competition among casts, so that silent traitors get the same positions as under `strategy: 'silent'`. */
  private *compete(field: readonly Draft[], setup: Setup, rules: Competition, point = 0): Work<Draft[]> {
    const measure = (script: Draft, trials: number): Work<Score> =>
      this.scorer.score(script, setup, trials, FIRST_COMPETITION_TRIAL + trials, point);
    let unbeatable: Draft | undefined;
    const winners = yield* selectLowest(distinct(field), rules, function* (script, trials) {
      if (unbeatable) return 0;
      const first = yield* measure(script, trials);
      for (let [score, size] = [first, trials]; score.harmless === 0 && score.unsafe === size; ) {
        size *= 2;
        if (size > UNBEATABLE_TRIALS) unbeatable = script;
        else score = yield* measure(script, size);
      }
      return rank(first, script);
    });
    return unbeatable ? [unbeatable] : winners;
  }

  /** The attack that `tolerance` has found may be one that a single lost message spoils, so others that work without loss are sought. */
  private *drawBreakingScripts(): Work<Draft[]> {
    const { lossless, attacks } = this.problem;
    const breaking: Draft[] = [];
    for (const script of attacks.length > 0 ? this.draw(RANDOM_SCRIPTS.lossless) : []) {
      if (breaking.length < lossless.settings.plans && (yield* this.test(script, lossless, 1)).harmless === 0)
        breaking.push(script);
    }
    return breaking;
  }

  /** Among many nodes, random lies cancel out. Returns the first split that breaks the protocol without loss, unless `best` does. */
  private *trySplits(best: Draft): Work<Draft> {
    const { lossless, traitors, isSearched } = this.problem;
    const { plans, seed } = lossless.settings;
    const score = (script: Draft, trials: number): Work<Score> =>
      this.scorer.score(script, lossless, trials, FIRST_COMPETITION_TRIAL);
    const trials = SHORTLIST.cast.firstTrials;
    if (!isSearched || (yield* score(best, trials)).harmless === 0) return best;
    for (const split of this.writer.listSplits(traitors, plans, new Random(seed, PURPOSES.splits)))
      if ((yield* score(split, 1)).harmless === 0 && (yield* score(split, trials)).harmless === 0)
        return split;
    return best;
  }

  /** An attack of `tolerance` that no script matches needs its own delays, or coins. */
  private *matchesAttacks(script: Script): Work<boolean> {
    const { lossless, attacks } = this.problem;
    if (attacks.length === 0) return true;
    const { harmless, unsafe } = yield* this.test(script, lossless, HOPELESS.trials);
    const breaksSafety = lossless.criterion.properties.some(
      ({ name, kind }) => kind === 'always' && attacks.some(({ violates }) => violates === name),
    );
    return breaksSafety ? unsafe === HOPELESS.trials : harmless === 0;
  }

  /** Returns the last climbers, the most harmful first. */
  private *climbAll(field: readonly Draft[], setup: Setup): Work<Draft[]> {
    const { scorer } = this;
    // The first look at the field also shows what a run costs.
    scorer.resetCounts();
    const ranked = yield* this.sort(field, setup, FIELD.trials);
    const mixed = ranked.filter(isMixed);
    const select = (some: readonly Draft[], count: number): Work<Draft[]> =>
      this.keepWorst(keepVaried(some, 4 * count), setup, this.scale(4 * FIELD.trials), count);
    const best = yield* select([field[0] as Draft, ...ranked], FIELD.anyInputs);
    const others = yield* select(
      mixed.length > 0 ? mixed : ranked,
      Math.max(2, this.scale(CLIMB.climbers) - best.length),
    );
    let climbers = distinct([...best, ...others]);
    const stages = Math.max(1, Math.ceil(Math.log2(climbers.length)));
    for (let stage = 0; stage < stages; stage++) {
      const trials = CLIMB.firstTrials * CLIMB.growth ** stage;
      const runs = this.affordableRuns / stages / climbers.length;
      const climbed: Draft[] = [];
      for (const script of climbers) climbed.push(yield* this.climb(script, setup, trials, runs));
      const left = Math.max(2, Math.ceil(climbers.length / 2));
      climbers = yield* this.keepWorst(climbed, setup, this.scale(CLIMB.comparison * trials), left);
    }
    return climbers;
  }

  /** At a rate without a search of its own, the best candidates climb a little further. */
  private *polish(candidates: readonly Draft[], setup: Setup): Work<Draft[]> {
    const best = yield* this.keepWorst(
      candidates,
      setup,
      this.scale(FINAL.cast.firstTrials),
      POLISH.climbers,
    );
    if (yield* this.isHopeless(best[0] as Draft, setup)) return [...candidates];
    const climbed: Draft[] = [];
    for (const script of best)
      climbed.push(yield* this.climb(script, setup, POLISH.trials, POLISH.share * this.affordableRuns));
    return [...candidates, ...climbed];
  }

  private *isHopeless(script: Script, setup: Setup): Work<boolean> {
    return (yield* this.test(script, setup, HOPELESS.trials)).harmless <= HOPELESS.successes;
  }

  private *keepWorst(scripts: readonly Draft[], setup: Setup, trials: number, count: number): Work<Draft[]> {
    return keepVaried(yield* this.sort(scripts, setup, trials), count);
  }

  /** Sorts scripts by their harm on the same losses. */
  private *sort(scripts: readonly Draft[], setup: Setup, trials: number): Work<Draft[]> {
    const from = this.takeTrials(trials);
    const scores = new Map<Draft, number>();
    for (const script of distinct(scripts))
      scores.set(script, rank(yield* this.scorer.score(script, setup, trials, from), script));
    return [...scores].sort(([, a], [, b]) => a - b).map(([script]) => script);
  }

  private *climb(start: Draft, setup: Setup, trials: number, runs: number): Work<Draft> {
    const { writer, random } = this;
    const size = Math.ceil(trials / CLIMB.batches);
    let script = start;
    for (let spent = 0; spent < runs; ) {
      // New losses now and then keep a script from fitting the old ones.
      const batches = Array.from({ length: CLIMB.batches }, () => this.takeBatch(setup, size));
      let base = yield* this.scoreBatches(script, batches);
      spent += size * base.length;
      for (let change = 0; change < CLIMB.changesPerLosses && spent < runs; change++) {
        let variant = writer.vary(script);
        while (random.chance(CLIMB.chanceOfMore)) variant = writer.vary(variant);
        spent++;
        if (variant === script || isMixed(variant) !== isMixed(script)) continue;
        const scores = yield* this.scoreBatches(variant, batches, base, 1 + size / 10);
        spent += size * scores.length;
        if (scores.length === batches.length && sum(scores) <= sum(base)) [script, base] = [variant, scores];
      }
    }
    return script;
  }

  private takeBatch(setup: Setup, trials: number): Batch {
    return { setup, trials, from: this.takeTrials(trials) };
  }

  /** Scores a script on each batch. It stops early once the scores exceed those of `base` by more than `slack`. */
  private *scoreBatches(
    script: Script,
    batches: readonly Batch[],
    base: readonly number[] = [],
    slack = Infinity,
  ): Work<number[]> {
    const scores: number[] = [];
    for (const { setup, trials, from } of batches) {
      if (sum(scores) - sum(base.slice(0, scores.length)) > slack) break;
      scores.push(scoreHarm(yield* this.scorer.score(script, setup, trials, from)));
    }
    return scores;
  }

  /** A script is pruned once for all its lossy rates, since a lie may matter at only some of them. */
  private *pruneAll(chosen: readonly (readonly [Setup, Draft])[]): Work<Script[]> {
    const isLossy = ([setup]: readonly [Setup, Draft]): boolean => setup.system.network.loss !== 0;
    const scripts = new Map<Setup, Script>();
    for (const group of groupBy(chosen, (one) => isLossy(one) && one[1]).values()) {
      const setups = group.map(([setup]) => setup);
      const { cast, lies } = yield* this.prune(group[0]?.[1] as Draft, setups);
      for (const setup of setups) scripts.set(setup, { kind: 'script', cast, lies });
    }
    return chosen.map(([setup]) => scripts.get(setup) as Script);
  }

  private *prune(start: Draft, setups: readonly Setup[]): Work<Script> {
    if (start.lies.length === 0) return start;
    const takeBatches = (trials: number): Batch[] =>
      Array.from({ length: PRUNING.batches }, (_, i) =>
        this.takeBatch(
          setups[Math.floor((i * setups.length) / PRUNING.batches)] as Setup,
          this.scale(trials),
        ),
      );
    let batches = takeBatches(PRUNING.trials);
    let base = yield* this.scoreBatches(start, batches);
    // A script that leaves no success must keep all its harm, and it takes more trials to see that a cut does.
    const isPerfect = sum(base) <= 0;
    if (isPerfect) {
      batches = takeBatches(PRUNING.trialsIfPerfect);
      base = yield* this.scoreBatches(start, batches);
    }
    const limit = sum(base) + (isPerfect ? 0 : PRUNING.allowance);
    const slack = isPerfect ? 0 : 2 * PRUNING.allowance;
    const isAsHarmful = (scores: readonly number[]): boolean =>
      scores.length === batches.length && sum(scores) <= limit;
    let draft = start;
    for (const cut of this.writer.listCuts(start)) {
      const shorter = cut(draft);
      if (shorter !== draft && isAsHarmful(yield* this.scoreBatches(shorter, batches, base, slack)))
        draft = shorter;
    }

    // A phrase may have several lies, of which only some matter.
    const phrases = groupBy(draft.lies, ({ round, from, to }) => `${round} ${from} ${to}`);
    const doubtful = [...phrases.values()].filter((lies) => lies.length > 1).flat();
    let script: Script = draft;
    for (const lie of doubtful.length <= MAX_LIES_PRUNED_SINGLY ? doubtful.toReversed() : []) {
      const shorter = { ...script, lies: script.lies.filter((other) => other !== lie) };
      if (isAsHarmful(yield* this.scoreBatches(shorter, batches, base, slack))) script = shorter;
    }
    return script;
  }
}
