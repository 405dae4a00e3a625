/*
 * Finds the worst scripts of a line. A *script* fixes the traitors, the inputs, and what each traitor tells each node in each round.
 *
 * `collect-words.ts` records what traitors can say, and `local-search.ts` searches among the scripts of `drafts.ts`. It scores them on
 * `StoredRuns` if the protocol runs in lockstep, and otherwise on `WholeRuns`. The caller measures the winners on fresh trials.
 *
 * A script cannot pass on a loyal signature, follow coins or choose delays. Where that could matter, the result has `needsPlans`, and
 * the caller lets plans compete as well. They are spared for a built-in protocol within its theorem, where they are no stronger.
 */
import { longestDelay } from '../../../model/network.js';
import { distinct } from '../../../util/algorithms/collections.js';
import { silenceHandlers } from '../../../util/side-effects/mute-console.js';
import { specifications } from '../../built-ins/specification.js';
import { Pacer } from '../../fuzz/pacer.js';
import { Arena, type Cast } from '../../fuzz/timed/arena.js';
import { judgesOutcomes } from '../../properties/properties.js';
import { isInRounds } from '../../question/round-model.js';
import { Random } from '../../random/random.js';
import { isUserError } from '../../shrink/goals.js';
import { createProblem } from '../../trials/attack-trials.js';
import type { Script, Work } from '../../trials/scenario.js';
import type { Setup } from '../../trials/set-up.js';
import { DEFAULT_PLANS } from '../../trials/settings.js';
import type { UnsafeScenarios } from '../../trials/unsafe-scenarios.js';
import type { Line } from '../line.js';
import { CachedTrials } from './cached-trials.js';
import { collectWords, type Words, type WordsProblem } from './collect-words.js';
import { toScript } from './drafts.js';
import { type Field, type Found, LocalSearch } from './local-search.js';
import { Lockstep, OutOfStep } from './lockstep.js';
import type { Draft, Runs } from './runs.js';
import { StoredRuns } from './stored-runs.js';
import { WholeRuns } from './whole-runs.js';

export interface ScriptProblem
  extends WordsProblem,
    Pick<Line, 'setups' | 'sharesHandlers' | 'knownSteps' | 'isSearched'> {
  /** As in `Field`. */
  readonly rates: readonly number[];
  /** The positions and inputs at which silent traitors are tried. The first wins ties. */
  readonly casts: readonly Cast[];
  /** Whether silent traitors get a search of their own for their inputs, before any with lies. */
  readonly searchesSilence: boolean;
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

/** The result of the search, and two ways to continue it that reuse its recordings and its steps. */
export interface FoundScripts extends WorstScripts {
  /** Tries further random scripts until one makes a run unsafe, for a small share of the work so far. */
  sampleForHarm(): Work<void>;
  /** Repeats the search with setups that have `seeksHarm`, starting from the scripts that were unsafe. */
  searchHarm(setups: Setups): Work<WorstScripts>;
}

type Setups = Pick<Line, 'lossless' | 'setups'>;

/**
 * The cached steps of whole runs at one rate. A user's protocol gets more, since the search was not tried on it. Long messages make each
 * step slower. With signatures or without synchronous timing, many plans usually compete as well, so scripts get only a share.
 */
const EFFORT = { builtIn: 4e6, own: 12e6, charactersPerStep: 200, shareBesidePlans: 0.3 };

/** For each plan, this many splits are tried without loss, and more if some attack is known to work there or runs are cheap. */
const SPLITS = { usual: 4, promising: 16 };

/** Against a protocol that seems right, this share of the plans supplies odd lies. They may still do harm under loss. */
const SHARE_OF_RECITALS = 0.25;

/** The sample for harm has this share of the work, and this many trials of each script at each rate. */
const HARM_SAMPLE = { share: 0.1, trials: 4 };

/** If after these batches of trials the model still lacks this share of its entries, states seldom repeat, and whole runs are faster. */
const PROBE = { batches: 3, trials: 32, missing: 0.3 };

/** The model is given up if, on so many trials of each script found, its counts differ from those of whole runs by more than this. */
const AUDIT = { trials: 8, errors: 1 };

/** A script matches an attack if it does the same harm in this many trials. */
const MATCHING_TRIALS = 200;

/** Keeps the stream of the search's own choices apart from those of the adversary. */
const PURPOSE = 96;

export interface ScriptSearch {
  /**
   * Whether the model serves the protocol, and no plan could do more than a script. The search then tries thousands of scripts without
   * loss. It turns false if `run` has to give the model up.
   */
  readonly isModelled: boolean;
  /** @param withstandsLies whether a theorem or the exact search says that no lie does harm without loss */
  run(withstandsLies: boolean): Work<FoundScripts>;
}

/** Records the words, and builds the model. The caller may add to the problem's `attacks` until it calls `run`. */
export const prepareScripts = (problem: ScriptProblem): ScriptSearch => new ScriptFinder(problem);

/** Keeps the handlers from printing, but not the caller during a pause. */
function* silence<Result>(work: Work<Result>): Work<Result> {
  for (;;) {
    const step = silenceHandlers(() => work.next());
    if (step.done) return step.value;
    yield step.value;
  }
}

class ScriptFinder implements ScriptSearch {
  private readonly problem: ScriptProblem;
  private readonly random: Random;
  private readonly caches = new Map<Setup, CachedTrials>();
  private readonly words: Words;
  private readonly whole: WholeRuns;
  /** Null if the protocol does not run in lockstep. */
  private stored: StoredRuns | null;
  /** Whether a plan might do what no script can. */
  private readonly exceedsScripts: boolean;
  /** Multiplies the budget. */
  private readonly share: number;
  private withstandsLies = false;
  private planned: Draft[] | undefined;

  constructor(problem: ScriptProblem) {
    const { lossless, knownSteps, mayLie } = problem;
    this.problem = problem;
    this.random = new Random(lossless.settings.seed, PURPOSE);
    this.words = collectWords(problem, this.getCache(lossless), this.random);
    const { writer, sample, hasLiars, hasCoins } = this.words;
    const { starts, hasSignatures } = writer.vocabulary;
    const characters = JSON.stringify(sample.speeches.map(({ message }) => message)).length;
    const stepCost = 1 + characters / Math.max(1, sample.events) / EFFORT.charactersPerStep;
    const steps = (specifications.has(lossless.system.outcomes) ? EFFORT.builtIn : EFFORT.own) / stepCost;
    const facesPlans = mayLie && (hasSignatures || lossless.timing !== 'synchronous');
    const share = ((facesPlans ? EFFORT.shareBesidePlans : 1) * lossless.settings.plans) / DEFAULT_PLANS;
    this.whole = new WholeRuns({
      getCache: (setup) => this.getCache(setup),
      knownSteps,
      starts,
      steps,
      share,
    });
    this.share = share;
    this.exceedsScripts = !hasLiars || hasCoins || facesPlans;
    this.stored = silenceHandlers(() => this.createStoredRuns(false));
  }

  get isModelled(): boolean {
    return this.stored !== null && !this.exceedsScripts;
  }

  *run(withstandsLies: boolean): Work<FoundScripts> {
    this.withstandsLies = withstandsLies;
    if (this.stored?.model.recallsSenders && this.expectsOddLies)
      this.stored = silenceHandlers(() => this.createStoredRuns(true));
    return {
      ...(yield* silence(this.search(this.problem))),
      sampleForHarm: () => silence(this.sampleForHarm()),
      searchHarm: (setups) => silence(this.search(setups)),
    };
  }

  private *search(setups: Setups): Work<WorstScripts> {
    const { traitors, isSearched } = this.problem;
    let found: Found | undefined;
    try {
      if (this.stored) found = this.audit(yield* this.searchOn(this.stored, setups), setups, this.stored);
    } catch (error) {
      if (!(error instanceof OutOfStep)) throw error;
      this.stored = null;
    }
    found ??= yield* this.searchOn(this.whole, setups);
    // In the search for harm, the caller has the attacks on safety. One on success would only ask for plans.
    const missesAttack = !setups.lossless.seeksHarm && !this.matchesAttacks(found.worstLossless);
    return {
      scripts: found.drafts.map(toScript),
      silences: found.silences.map(({ cast }) => cast),
      needsPlans: missesAttack || (traitors > 0 && isSearched && this.exceedsScripts),
    };
  }

  private *sampleForHarm(): Work<void> {
    const { lossless, setups, rates, unsafe } = this.problem;
    const runs = this.stored ?? this.whole;
    const search = this.createSearch(runs);
    const limit = (1 + HARM_SAMPLE.share) * runs.work;
    // The search for success does little work where silence leaves no success, so it alone cannot set the size.
    const isDue = (drawn: number): boolean => drawn < lossless.settings.plans || runs.work < limit;
    try {
      for (let drawn = 0; this.words.hasLiars && unsafe.entries.length === 0 && isDue(drawn); drawn++) {
        const draft = this.words.writer.draw();
        for (const rate of rates) yield* search.load(draft, setups.get(rate) ?? lossless, HARM_SAMPLE.trials);
      }
    } catch (error) {
      if (!(error instanceof OutOfStep)) throw error;
      this.stored = null;
      yield* this.sampleForHarm();
    }
  }

  /** A protocol in rounds declares all its words, and a built-in one with a theorem checks them. */
  private get mayHearOddLies(): boolean {
    return this.problem.isSearched && !isInRounds(this.problem.lossless.system);
  }

  /** Odd lies are likely to matter if the protocol is known to be faulty, or the user tests its validation. */
  private get expectsOddLies(): boolean {
    const { attacks, lossless } = this.problem;
    return this.mayHearOddLies && (attacks.length > 0 || lossless.settings.malformed === true);
  }

  /** Returns the number of random plans whose lies, which may be odd, become words. */
  private countRecitals(runs: Runs): number {
    const { plans } = this.problem.lossless.settings;
    if (!runs.isCheap || this.expectsOddLies) return plans;
    return this.mayHearOddLies && !this.stored?.model.recallsSenders
      ? Math.ceil(SHARE_OF_RECITALS * plans)
      : 0;
  }

  private getCache(setup: Setup): CachedTrials {
    const { sharesHandlers, lossless, traitors } = this.problem;
    const owner = sharesHandlers ? lossless : setup;
    const cached =
      this.caches.get(owner) ?? new CachedTrials(new Arena(createProblem(owner, traitors), new Pacer()));
    this.caches.set(owner, cached);
    return cached;
  }

  private createSearch(runs: Runs): LocalSearch {
    return new LocalSearch(runs, this.words.writer, this.random, this.problem.unsafe);
  }

  private createStoredRuns(hasOddLies: boolean): StoredRuns | null {
    const { lossless, setups, sharesHandlers, casts } = this.problem;
    const { writer, hasCoins } = this.words;
    const { vocabulary } = writer;
    const fits = ({ horizon, criterion, system }: Setup): boolean =>
      horizon === null &&
      criterion.transient.length === 0 &&
      longestDelay(system.network.delay) <= vocabulary.delay;
    const lossy = [...setups.values()].filter(({ system }) => system.network.loss !== 0);
    const isWorthwhile = lossy.length > 0 && sharesHandlers && vocabulary.isRegular && !hasCoins;
    if (!isWorthwhile || ![lossless, ...lossy].every(fits)) return null;
    try {
      const { arena } = this.getCache(lossless);
      const { system, criterion } = lossless;
      const showsStates = ![...criterion.properties, ...criterion.safety].every(judgesOutcomes);
      const options = { until: system.until ?? Infinity, hasOddLies, showsStates };
      const model = new Lockstep(arena, vocabulary, options, this.random);
      const runs = new StoredRuns(model, this.share);
      let earlier = 0;
      for (let batch = 0; batch < PROBE.batches; batch++) {
        earlier = model.table.size;
        runs.load(writer.follow(casts[0] as Cast), lossy[lossy.length >> 1] as Setup, PROBE.trials, batch);
      }
      const lookUps = PROBE.trials * model.rounds * arena.nodes.length;
      return model.table.size - earlier > PROBE.missing * lookUps ? null : runs;
    } catch (error) {
      if (error instanceof OutOfStep || isUserError(error)) return null;
      throw error;
    }
  }

  private *searchOn(runs: Runs, { lossless, setups }: Setups): Work<Found> {
    const { rates, casts, traitors, attacks, searchesSilence, unsafe } = this.problem;
    const { withstandsLies } = this;
    const { writer, hasLiars, recite } = this.words;
    const { plans } = lossless.settings;
    const search = this.createSearch(runs);
    const exact = runs === this.whole ? search : this.createSearch(this.whole);
    const draw = (perPlan: number): Draft[] =>
      Array.from({ length: traitors > 0 ? perPlan * plans : 0 }, () => writer.draw());
    const seen = lossless.seeksHarm ? unsafe.entries.map(({ scenario }) => scenario) : [];
    const known = seen.flatMap((one) =>
      'cast' in one ? writer.follow(one.cast, 'lies' in one ? one.lies : []) : [],
    );
    let field: Field = {
      lossless,
      setups,
      rates,
      silent: casts.map((cast) => writer.follow(cast)),
      known,
      planned: [],
      drawn: [],
      withstandsLies,
    };

    if (!hasLiars || (searchesSilence && !lossless.seeksHarm)) {
      writer.mayLie = false;
      const quiet = yield* search.run({ ...field, drawn: draw(SPLITS.usual), isBrief: hasLiars }, exact);
      field = { ...field, silent: distinct([...quiet.silences, ...quiet.drafts]) };
      if (!hasLiars) return { ...quiet, silences: field.silent };
    }
    writer.mayLie = true;
    this.planned ??= yield* recite(this.countRecitals(runs));
    const isPromising = attacks.length > 0 || runs.isCheap;
    const drawn = withstandsLies
      ? []
      : [...writer.listSteadySplits(plans), ...draw(isPromising ? SPLITS.promising : SPLITS.usual)];
    // Costly runs may afford only one turn, which would meet a close split only by chance.
    const planned = [...this.planned, ...(runs.isCheap ? [] : writer.listCloseSplits())];
    return yield* search.run({ ...field, planned, drawn }, exact);
  }

  /** @throws OutOfStep if the model has misjudged the scripts */
  private audit(found: Found, { setups }: Setups, stored: StoredRuns): Found {
    let errors = 0;
    for (const [point, setup] of [...setups.values()].entries()) {
      const count = (runs: Runs): number =>
        runs.load(found.drafts[point] as Draft, setup, AUDIT.trials, point).harmless;
      if (setup.system.network.loss !== 0) errors += Math.abs(count(stored) - count(this.whole));
    }
    if (errors > AUDIT.errors) throw new OutOfStep();
    return found;
  }

  /** An attack of `tolerance` that no script matches needs its own delays, or coins. */
  private matchesAttacks(draft: Draft): boolean {
    const { lossless, attacks } = this.problem;
    if (attacks.length === 0) return true;
    const { harmless, unsafe } = this.whole.load(draft, lossless, MATCHING_TRIALS, 0);
    const breaksSafety = lossless.criterion.properties.some(
      ({ name, kind }) => kind === 'always' && attacks.some(({ violates }) => violates === name),
    );
    return breaksSafety ? unsafe === MATCHING_TRIALS : harmless === 0;
  }
}
