/*
 * The entry to the search for scripts, by which `compare` finds the worst that traitors can do to a protocol at each loss rate. A *script*
 * fixes in advance who the traitors are, each node's input, and the *lies*: every message that a traitor sends. Which messages of the loyal
 * nodes are lost is left to chance, so a script is judged on many *trials*.
 *
 * For example, let four nodes broadcast a bit, and decide 1 if they count three 1s, their own included. Against one traitor and without
 * loss, the search returns a script like this: "Node 3 is the traitor, and the others have the inputs 1, 1, 0. In round 1, node 3 tells
 * node 0 that it votes 1." Node 0 then decides 1, and the others 0.
 *
 * The search takes three steps:
 *
 * 1. **Collect words** (`collect-words.ts`). Runs without lies are recorded. Whatever one node has told another in one round of them is a
 *    *word* that a traitor can say. A *draft* is a script as a table of words (`draft.ts`).
 * 2. **Choose a scorer** (`model-checks.ts`), which runs the trials of drafts. `StoredRuns` is fast, but works on a *model* that fits only
 *    some protocols. `WholeRuns` fits all. If the model fails later, the search starts again without it.
 * 3. **Search** (`local-search.ts`). Many drafts are drawn, and the most harmful are improved by small changes.
 *
 * The caller then measures the winners on fresh trials.
 *
 * A script cannot react to the run: it cannot pass on a loyal node's signature, answer a coin toss or choose delays. A *plan*, which is a
 * strategy of the adversary of `fuzz`, can. Where that could matter, the result has `needsPlans`, and the caller lets plans compete as
 * well.
 *
 * Long computations are generators of the type `Work`. Read `yield* f()` as a plain call of `f` that may pause to report progress.
 */
import { distinct } from '../../../util/algorithms/collections.js';
import { silenceHandlers } from '../../../util/side-effects/mute-console.js';
import { specifications } from '../../built-ins/specification.js';
import { Pacer } from '../../fuzz/pacer.js';
import { Arena, type Cast } from '../../fuzz/timed/arena.js';
import { isInRounds } from '../../question/round-model.js';
import { Random } from '../../random/random.js';
import { createProblem } from '../../trials/attack-trials.js';
import type { Script, Work } from '../../trials/scenario.js';
import type { Setup } from '../../trials/set-up.js';
import { DEFAULT_PLANS } from '../../trials/settings.js';
import type { UnsafeScenarios } from '../../trials/unsafe-scenarios.js';
import type { Line } from '../line.js';
import { CachedTrials } from './cached-trials.js';
import { type CollectedWords, collectWords, type WordsProblem } from './collect-words.js';
import { type Draft, toScript } from './draft.js';
import { DraftOptimizer } from './draft-optimizer.js';
import { type SearchResult, type SearchTask, searchLocally } from './local-search.js';
import { passesAudit, tryCreateStoredRuns } from './model-checks.js';
import { OutOfStep } from './round-stepper.js';
import type { Scorer } from './scorer.js';
import type { StoredRuns } from './stored-runs.js';
import { WholeRuns } from './whole-runs.js';

/** A `Setup` is a system with its properties and the options of the call. These are the one without loss, and one for each loss rate. */
type Setups = Pick<Line, 'lossless' | 'setups'>;

/**
 * From `Line`, `isSearched` says whether an attack without loss may exist, which a theorem rules out for some built-in protocols.
 * `sharesHandlers` says whether all loss rates have the same handlers.
 */
export interface ScriptProblem
  extends WordsProblem,
    Pick<Line, 'setups' | 'sharesHandlers' | 'knownSteps' | 'isSearched'> {
  /** The few loss rates that get a search of their own even if trials are costly. */
  readonly mainRates: readonly number[];
  /** A *cast* is a choice of traitors and inputs. Silent traitors are tried with each of these. The first wins ties. */
  readonly casts: readonly Cast[];
  /** Whether silent traitors get a search of their own for their inputs, before any with lies. */
  readonly searchesSilence: boolean;
  /** Is told about the scripts that violate safety in some trial. */
  readonly unsafe: UnsafeScenarios;
}

interface WorstScripts {
  /** The most harmful at each loss rate, in the order of `setups`. It may have no lies. */
  readonly scripts: readonly Script[];
  /** The traitors and inputs with which silence does the most harm. */
  readonly silences: readonly Cast[];
  /** Whether a plan might do what no script can. */
  readonly needsPlans: boolean;
}

/**
 * The scripts that leave the fewest successes. Others may violate safety more often, so there are two ways to go on, which reuse the words
 * and the cached steps.
 */
export interface FoundScripts extends WorstScripts {
  /** Tries further random scripts until one violates safety, for a small share of the work so far. It reports to the problem's `unsafe`. */
  sampleForHarm(): Work<void>;
  /** Searches for the most unsafe trials, starting from the scripts in the problem's `unsafe`. The setups must have `seeksHarm`. */
  searchHarm(setups: Setups): Work<WorstScripts>;
}

export interface ScriptSearch {
  /**
   * Whether the model fits the protocol, and no plan could do more than a script. The search then tries thousands of scripts without
   * loss. It turns false if `run` has to give the model up.
   */
  readonly isModelled: boolean;
  /**
   * Takes step 3.
   *
   * @param withstandsLies whether a theorem or the exact search says that no lie does harm without loss
   */
  run(withstandsLies: boolean): Work<FoundScripts>;
}

/** Takes steps 1 and 2. The caller may add to the problem's `attacks` until it calls `run`. */
export const prepareScripts = (problem: ScriptProblem): ScriptSearch => new ScriptFinder(problem);

/** The budget of `WholeRuns` at one loss rate, in cached steps. A user's protocol gets more, since the search was not tuned on it. */
const STEPS_PER_RATE = { builtIn: 4e6, own: 12e6 };

/** This many characters of messages cost as much time as a further step. */
const CHARACTERS_PER_STEP = 200;

/** If many plans will compete as well, scripts get only this share of their budget. */
const SHARE_BESIDE_PLANS = 0.3;

/**
 * The random drafts that are tried without loss, as a multiple of the option `plans`, which sets the effort. There are more if some attack
 * is known to work, or if trials are cheap.
 */
const RANDOM_DRAFTS = { usual: 4, many: 16 };

/** Against a protocol that seems right, only this share of the plans is recorded for their odd lies. Those may still do harm under loss. */
const SHARE_OF_RECORDED_PLANS = 0.25;

/** `sampleForHarm` adds this share to the work, and gives each script this many trials at each main rate. */
const HARM_SAMPLE = { share: 0.1, trials: 4 };

/** A script matches a known attack if it does the same harm in all of this many trials. */
const MATCHING_TRIALS = 200;

/** An arbitrary number that keeps this search's random choices apart from the other uses of the seed. */
const RANDOM_PURPOSE = 96;

/** Keeps the handlers from printing while `work` runs, but not the caller during a pause. */
function* muteHandlers<Result>(work: Work<Result>): Work<Result> {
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
  private readonly words: CollectedWords;
  /** Whether a plan might do what no script can, as far as the recorded runs show. */
  private readonly plansCanDoMore: boolean;
  /** 1 for a search with the default effort. */
  private readonly budgetFactor: number;
  private readonly wholeRuns: WholeRuns;
  /** Null if the model does not fit the protocol. */
  private storedRuns: StoredRuns | null;
  private withstandsLies = false;
  /** The attacks of plans as drafts. They are recorded once, by the first search with lies. */
  private recordedAttacks: Draft[] | undefined;

  constructor(problem: ScriptProblem) {
    const { lossless, mayLie } = problem;
    this.problem = problem;
    this.random = new Random(lossless.settings.seed, RANDOM_PURPOSE);
    this.words = collectWords(problem, this.getCache(lossless), this.random);

    const { writer, hasLiars, hasCoins } = this.words;
    const facesManyPlans = mayLie && (writer.vocabulary.hasSignatures || lossless.timing !== 'synchronous');
    this.plansCanDoMore = !hasLiars || hasCoins || facesManyPlans;
    this.budgetFactor = ((facesManyPlans ? SHARE_BESIDE_PLANS : 1) * lossless.settings.plans) / DEFAULT_PLANS;

    this.wholeRuns = this.createWholeRuns();
    this.storedRuns = this.createStoredRuns({ hasOddLies: false });
  }

  get isModelled(): boolean {
    return this.storedRuns !== null && !this.plansCanDoMore;
  }

  *run(withstandsLies: boolean): Work<FoundScripts> {
    this.withstandsLies = withstandsLies;
    // Only now are all `attacks` known. If they call for odd lies, the model may have to tell the traitors apart.
    if (this.storedRuns?.model.recallsSenders && this.expectsOddLies)
      this.storedRuns = this.createStoredRuns({ hasOddLies: true });
    return {
      ...(yield* muteHandlers(this.search(this.problem))),
      sampleForHarm: () => muteHandlers(this.sampleForHarm()),
      searchHarm: (setups) => muteHandlers(this.search(setups)),
    };
  }

  /** Finds the scripts with the fewest successes, or if the setups have `seeksHarm`, those with the most unsafe trials. */
  private *search(setups: Setups): Work<WorstScripts> {
    const { traitors, isSearched } = this.problem;
    const result = (yield* this.searchWithModel(setups)) ?? (yield* this.searchWith(this.wholeRuns, setups));
    // When it seeks unsafe trials, the caller has the attacks on safety. Missing one on success is then no reason for plans.
    const missesAttack = !setups.lossless.seeksHarm && !this.matchesKnownAttacks(result.worstLossless);
    // Against a built-in protocol within its theorem, which lacks `isSearched`, plans are no stronger than scripts.
    const needsPlans = missesAttack || (traitors > 0 && isSearched && this.plansCanDoMore);
    return {
      scripts: result.drafts.map(toScript),
      silences: result.silences.map(({ cast }) => cast),
      needsPlans,
    };
  }

  /** Returns null if there is no model, or if it fails during the search or in the audit. It is then given up for good. */
  private *searchWithModel(setups: Setups): Work<SearchResult | null> {
    const { storedRuns, wholeRuns } = this;
    if (storedRuns === null) return null;
    try {
      const result = yield* this.searchWith(storedRuns, setups);
      if (passesAudit(storedRuns, wholeRuns, result.drafts, [...setups.setups.values()])) return result;
    } catch (error) {
      if (!(error instanceof OutOfStep)) throw error;
    }
    this.storedRuns = null;
    return null;
  }

  /** Runs the local search: without lies if they are impossible or the problem asks for that, and then with lies if they are possible. */
  private *searchWith(scorer: Scorer, { lossless, setups }: Setups): Work<SearchResult> {
    const { mainRates, casts, searchesSilence } = this.problem;
    const { writer, hasLiars } = this.words;
    const optimizer = this.createOptimizer(scorer);
    const exactOptimizer = scorer === this.wholeRuns ? optimizer : this.createOptimizer(this.wholeRuns);
    const known = lossless.seeksHarm ? this.listUnsafeDrafts() : [];
    const common = { lossless, setups, mainRates, known, withstandsLies: this.withstandsLies };
    let silent = casts.map((cast) => writer.createDraft(cast));

    if (!hasLiars || (searchesSilence && !lossless.seeksHarm)) {
      writer.mayLie = false;
      const speculative = this.drawDrafts(RANDOM_DRAFTS.usual);
      const task = { ...common, silent, promising: [], speculative, isBrief: hasLiars };
      const result = yield* searchLocally(task, optimizer, exactOptimizer);
      silent = distinct([...result.silences, ...result.drafts]);
      if (!hasLiars) return { ...result, silences: silent };
    }

    writer.mayLie = true;
    const task = { ...common, silent, ...(yield* this.proposeLies(scorer)), isBrief: false };
    return yield* searchLocally(task, optimizer, exactOptimizer);
  }

  /** Lists the drafts from which the search with lies starts. In a *split*, the traitors tell two camps of nodes different things. */
  private *proposeLies(scorer: Scorer): Work<Pick<SearchTask, 'promising' | 'speculative'>> {
    const { lossless, attacks } = this.problem;
    const { writer } = this.words;
    this.recordedAttacks ??= yield* this.words.recordAttacks(this.countPlansToRecord(scorer));
    const perPlan = attacks.length > 0 || scorer.isCheap ? RANDOM_DRAFTS.many : RANDOM_DRAFTS.usual;
    const speculative = this.withstandsLies
      ? []
      : [...writer.listClassicSplits(lossless.settings.plans), ...this.drawDrafts(perPlan)];
    // With costly trials, a rate may afford only one batch of random splits, which would include a close one only by chance.
    const promising = [...this.recordedAttacks, ...(scorer.isCheap ? [] : writer.listCloseSplits())];
    return { promising, speculative };
  }

  private drawDrafts(perPlan: number): Draft[] {
    const { traitors, lossless } = this.problem;
    const length = traitors > 0 ? perPlan * lossless.settings.plans : 0;
    return Array.from({ length }, () => this.words.writer.drawSplit());
  }

  /** Returns as drafts the scenarios that have violated safety so far. Plans are left out, because they have no fixed cast. */
  private listUnsafeDrafts(): Draft[] {
    return this.problem.unsafe.entries.flatMap(({ scenario }) => {
      if (!('cast' in scenario)) return [];
      return this.words.writer.createDraft(scenario.cast, 'lies' in scenario ? scenario.lies : []);
    });
  }

  /**
   * Whether *odd lies* can matter: messages that no loyal node sends in their round, such as a late, repeated or invented vote. They cannot
   * for a protocol from `inRounds`, which declares all its words, or for a built-in one within its theorem, which checks them.
   */
  private get mayHearOddLies(): boolean {
    return this.problem.isSearched && !isInRounds(this.problem.lossless.system);
  }

  /** Odd lies are likely to matter if the protocol is known to be faulty, or the user tests its validation. */
  private get expectsOddLies(): boolean {
    const { attacks, lossless } = this.problem;
    return this.mayHearOddLies && (attacks.length > 0 || lossless.settings.malformed === true);
  }

  /** Returns the number of random plans whose messages become words. They are the source of odd lies. */
  private countPlansToRecord(scorer: Scorer): number {
    const { plans } = this.problem.lossless.settings;
    if (!scorer.isCheap || this.expectsOddLies) return plans;
    // A model that `recallsSenders` would misjudge odd lies, since it has not been built for them.
    if (!this.mayHearOddLies || this.storedRuns?.model.recallsSenders) return 0;
    return Math.ceil(SHARE_OF_RECORDED_PLANS * plans);
  }

  /** Whether a draft is as harmful without loss as the problem's `attacks`. If not, those need something that only a plan can do. */
  private matchesKnownAttacks(draft: Draft): boolean {
    const { lossless, attacks } = this.problem;
    if (attacks.length === 0) return true;
    const { harmless, unsafe } = this.wholeRuns.evaluate(draft, lossless, MATCHING_TRIALS, 0);
    const breaksSafety = lossless.criterion.properties.some(
      ({ name, kind }) => kind === 'always' && attacks.some(({ violates }) => violates === name),
    );
    return breaksSafety ? unsafe === MATCHING_TRIALS : harmless === 0;
  }

  private *sampleForHarm(): Work<void> {
    const { lossless, setups, mainRates, unsafe } = this.problem;
    if (!this.words.hasLiars) return;
    const scorer = this.storedRuns ?? this.wholeRuns;
    const optimizer = this.createOptimizer(scorer);
    const workLimit = (1 + HARM_SAMPLE.share) * scorer.work;
    // The first search does little work where silence already leaves no success, so the sample also has a least size.
    const hasBudget = (drawn: number): boolean => drawn < lossless.settings.plans || scorer.work < workLimit;
    try {
      for (let drawn = 0; unsafe.entries.length === 0 && hasBudget(drawn); drawn++) {
        const draft = this.words.writer.drawSplit();
        for (const rate of mainRates)
          yield* optimizer.evaluate(draft, setups.get(rate) ?? lossless, HARM_SAMPLE.trials);
      }
    } catch (error) {
      if (!(error instanceof OutOfStep)) throw error;
      // Start again without the model.
      this.storedRuns = null;
      yield* this.sampleForHarm();
    }
  }

  private createWholeRuns(): WholeRuns {
    const { lossless, knownSteps } = this.problem;
    const { writer, sample } = this.words;
    const characters = JSON.stringify(sample.messages.map(({ message }) => message)).length;
    const stepCost = 1 + characters / Math.max(1, sample.events) / CHARACTERS_PER_STEP;
    const isBuiltIn = specifications.has(lossless.system.outcomes);
    return new WholeRuns({
      getCache: (setup) => this.getCache(setup),
      knownSteps,
      roundStarts: writer.vocabulary.roundStarts,
      stepsPerRate: (isBuiltIn ? STEPS_PER_RATE.builtIn : STEPS_PER_RATE.own) / stepCost,
      budgetFactor: this.budgetFactor,
    });
  }

  private createStoredRuns({ hasOddLies }: { readonly hasOddLies: boolean }): StoredRuns | null {
    const { words, budgetFactor } = this;
    const { lossless, setups, sharesHandlers, casts } = this.problem;
    const { arena } = this.getCache(lossless);
    const cast = casts[0] as Cast;
    const request = { lossless, setups, sharesHandlers, arena, words, cast, hasOddLies, budgetFactor };
    return silenceHandlers(() => tryCreateStoredRuns(request, this.random));
  }

  private createOptimizer(scorer: Scorer): DraftOptimizer {
    return new DraftOptimizer(scorer, this.words.writer, this.random, this.problem.unsafe);
  }

  /** Returns the runner of trials for a setup. All setups share one, and with it the cached steps, if they have the same handlers. */
  private getCache(setup: Setup): CachedTrials {
    const { sharesHandlers, lossless, traitors } = this.problem;
    const owner = sharesHandlers ? lossless : setup;
    const cached =
      this.caches.get(owner) ?? new CachedTrials(new Arena(createProblem(owner, traitors), new Pacer()));
    this.caches.set(owner, cached);
    return cached;
  }
}
