/*
 * Searches for the most harmful script of lies at each of several loss rates. That is the one that leaves the fewest *harmless* trials:
 * successes, or if the setups have `seeksHarm`, trials that are safe. Scripts are handled as *drafts* (`draft.ts`).
 *
 * This file decides which drafts get the effort, and at which rate. `draft-optimizer.ts` has the steps: to *select* the worst of some
 * drafts, to *descend* from one by small changes, and to *prune* its useless lies. The stages are:
 *
 * 1. **Without loss** a draft needs only one run, so many are tried.
 * 2. **Start.** Each rate with loss takes the worst draft of stage 1, or its own worst draft with silent traitors.
 * 3. **Turns.** The rates take turns until the budget is spent. A turn draws many *splits*, in which the traitors tell two camps of nodes
 *    different things. The best few descend, and the best of those challenges the rate's draft.
 * 4. **Polish.** Each rate's draft descends once more, on many trials.
 * 5. **Prune.**
 *
 * For example, take the rates 0, 0.1 and 0.3, and suppose that after stage 2, 80% of the trials are harmless at 0.1, and 20% at 0.3.
 * There is more to gain at 0.1, so while those shares last, it gets about 2.6 turns for each turn at 0.3. A good attack at one rate is
 * often good at the next, so every turn also tries the other rates' drafts. The result has three drafts, one for each rate.
 *
 * The methods are generators of the type `Work`. Read `yield* f()` as a plain call of `f` that may pause to report progress.
 */
import { distinct } from '../../../util/algorithms/collections.js';
import type { Work } from '../../trials/scenario.js';
import type { Setup } from '../../trials/set-up.js';
import { SHORTLIST } from '../competition.js';
import { type Draft, hasLies, hasMixedInputs } from './draft.js';
import type { DraftOptimizer } from './draft-optimizer.js';

export interface SearchTask {
  /** The system and its properties, without loss. */
  readonly lossless: Setup;
  /** The same at each loss rate for which a draft is wanted. */
  readonly setups: ReadonlyMap<number, Setup>;
  /** The few rates that get turns even if trials are costly. */
  readonly mainRates: readonly number[];
  /** Drafts without lies, which differ in their traitors and inputs. The first wins ties. */
  readonly silent: readonly Draft[];
  /** Drafts that are known to be harmful. They compete at every rate. */
  readonly known: readonly Draft[];
  /** Drafts that are tried without loss, and in the first turn of each rate. */
  readonly promising: readonly Draft[];
  /** Drafts that are tried without loss, and dropped unless they break the protocol there. */
  readonly speculative: readonly Draft[];
  /** Whether a proof says that no script does harm without loss. */
  readonly withstandsLies: boolean;
  /** Whether only the main rates get a turn, and only one each, because the results are just the start of another search. */
  readonly isBrief: boolean;
}

export interface SearchResult {
  /** The most harmful draft at each rate, in the order of `setups`. */
  readonly drafts: readonly Draft[];
  /** The winner of stage 1. */
  readonly worstLossless: Draft;
  /** Those of `silent` that are among the worst at some rate. */
  readonly silences: readonly Draft[];
}

/** The result of stage 1. */
interface LosslessFindings {
  readonly worst: Draft;
  /** The worst few of the silent drafts. */
  readonly silences: readonly Draft[];
  /** Drafts that break the protocol. One loss may spoil such an attack, so many are kept. */
  readonly breaking: readonly Draft[];
}

/** The state of the search at one rate with loss. */
interface Point {
  readonly setup: Setup;
  /** If not, it only borrows the drafts of other rates. */
  readonly getsTurns: boolean;
  /** Its worst draft without lies. */
  readonly silence: Draft;
  /** Its worst draft so far. */
  best: Draft;
  /** The share of harmless trials under `best`, as of its last turn. */
  harmlessShare: number;
  turns: number;
  /** The drafts of other rates that have had their chance here. */
  readonly tried: Set<Draft>;
}

/** The trials and the number of winners in the selections of stage 1. They are those for scenarios without lies elsewhere. */
const FINALISTS = SHORTLIST.cast;

const TURN = {
  /** The number of new splits, and how many of them descend. */
  newSplits: 100,
  descents: 3,
  /** The number of splits that are derived from the best drafts. One of them descends. */
  derivedSplits: 40,
  /** Every so many turns, all splits get equal inputs. */
  equalInputsEvery: 4,
};

/** A small protocol could afford more turns at one rate, but they seldom find anything. */
const MOST_TURNS = 16;

/** A rate's turns are in proportion to its share of harmless trials, raised to this power. */
const TURN_EXPONENT = 0.7;

/** Numbers of trials. For a selection, it is the number in its first stage. Most are scaled down if the scorer cannot afford them. */
const TRIALS = {
  /** To estimate the harm of a draft, or to select among a few good ones. */
  estimate: 128,
  /** To select among the silent drafts at a rate with loss. */
  silences: 12,
  /** To select among many splits. */
  splits: { usual: 5, least: 3 },
  /** To select among the given drafts of a protocol with signatures. */
  signed: 12,
  /** For the first descents of a turn. Each later descent has twice as many. */
  descent: { cheap: 32, costly: 20, least: 8 },
  /** For the descent of stage 4. */
  polish: { cheap: 340, costly: 80 },
  /** To choose between its result and its start, if trials are cheap. */
  lastChoice: 2_048,
};

/** A challenger must prove itself on this many times the trials of its descent, to which it has been fitted. */
const CONFIRMATION_FACTOR = 3;

/** In stage 4, a neighbouring rate's draft descends on this share of the trials. */
const NEIGHBOUR_SHARE = 0.25;

/** No other draft can gain much on one that leaves so small a share of its trials harmless. */
const NOTHING_TO_GAIN = 0.01;

/** Below this share of harmless trials at every rate, the budget shrinks with what is left to gain. */
const FULL_EFFORT_SHARE = 0.1;

/** Stage 4 stops at a rate after this share of the budget that the rate would have alone. That matters where states seldom repeat. */
const POLISH_SHARE = 0.5;

/** With more rates than this, one without turns does not descend in stage 4, because its neighbours' drafts are good enough. */
const MOST_POLISHED_RATES = 12;

/** The point with the lowest value has the next turn. The half turn makes the shares count from the first turn on. */
const rankForTurn = ({ turns, harmlessShare }: Point): number =>
  (turns + 0.5) / harmlessShare ** TURN_EXPONENT;

/** Returns those of the other rates' drafts that are new to a point and have lies, and marks them as tried. */
function takeUntried({ best, tried }: Point, drafts: readonly Draft[]): Draft[] {
  const untried = drafts.filter((draft) => draft !== best && !tried.has(draft) && hasLies(draft));
  for (const draft of untried) tried.add(draft);
  return untried;
}

/**
 * Runs the five stages.
 *
 * @param optimizer does most of the work, perhaps on a model of the protocol
 * @param exactOptimizer runs the protocol itself. It has the last word without loss, where one run decides between 0% and 100%.
 */
export const searchLocally = (
  task: SearchTask,
  optimizer: DraftOptimizer,
  exactOptimizer: DraftOptimizer,
): Work<SearchResult> => new LocalSearch(task, optimizer, exactOptimizer).run();

class LocalSearch {
  private readonly task: SearchTask;
  private readonly optimizer: DraftOptimizer;
  private readonly exactOptimizer: DraftOptimizer;
  /** Whether trials run on the fast model, so that the search can afford more. */
  private readonly isCheap: boolean;
  private readonly hasTraitors: boolean;
  /** The rates with loss, and their setups. */
  private readonly lossy: readonly (readonly [number, Setup])[];
  /** One for each of those, from stage 2 on. */
  private readonly points: Point[] = [];

  constructor(task: SearchTask, optimizer: DraftOptimizer, exactOptimizer: DraftOptimizer) {
    this.task = task;
    this.optimizer = optimizer;
    this.exactOptimizer = exactOptimizer;
    this.isCheap = optimizer.scorer.isCheap;
    this.hasTraitors = (task.silent[0] as Draft).cast.traitors.length > 0;
    this.lossy = [...task.setups].filter(([, { system }]) => system.network.loss !== 0);
  }

  *run(): Work<SearchResult> {
    const { task, points } = this;
    const lossless = yield* this.searchWithoutLoss();

    const silences = yield* this.addLossySilences(lossless.silences);
    for (const [rate, setup] of this.lossy)
      points.push(yield* this.startPoint(rate, setup, silences, lossless.worst));

    if (this.hasTraitors) {
      yield* this.takeTurns(lossless.breaking);
      for (const [i, point] of points.entries()) {
        const neighbours = [points[i - 1], points[i + 1]].flatMap((one) => one?.best ?? []);
        point.best = yield* this.polish(point, neighbours);
      }
    }

    const drafts: Draft[] = [];
    for (const setup of task.setups.values()) drafts.push(yield* this.pruneBest(setup, lossless.worst));
    this.optimizer.reportUnsafeDraft();
    return {
      drafts,
      worstLossless: lossless.worst,
      silences: task.silent.filter((draft) => silences.includes(draft)),
    };
  }

  /** Stage 1. */
  private *searchWithoutLoss(): Work<LosslessFindings> {
    const { optimizer } = this;
    const { lossless, silent, known, promising, speculative, withstandsLies } = this.task;
    const { firstTrials, winners } = FINALISTS;
    const silences = yield* optimizer.select(silent, lossless, firstTrials, winners);
    const breaking = withstandsLies ? [] : yield* this.listBreaking([...known, ...promising, ...speculative]);
    const worstBreaking = yield* optimizer.select(breaking, lossless, TRIALS.splits.usual, winners);
    const finalists = [...silences, ...known, ...worstBreaking];
    const worst = yield* this.exactOptimizer.selectOne(finalists, lossless, firstTrials);
    return { worst, silences, breaking };
  }

  /** Lists drafts that do harm in one run without loss: first unsafe ones, then others. The option `plans` limits each kind. */
  private *listBreaking(drafts: readonly Draft[]): Work<Draft[]> {
    const { lossless } = this.task;
    const limit = lossless.settings.plans;
    const unsafe: Draft[] = [];
    const failing: Draft[] = [];
    for (const draft of drafts) {
      const harm = yield* this.optimizer.evaluate(draft, lossless, 1);
      if (harm.harmless === 0) (harm.unsafe > 0 ? unsafe : failing).push(draft);
      if (unsafe.length === limit) break;
    }
    return [...unsafe, ...failing.slice(0, limit)];
  }

  /** Stage 2 begins here. Inputs that are harmless without loss may be the worst with it, so each rate adds its worst silent drafts. */
  private *addLossySilences(losslessSilences: readonly Draft[]): Work<Draft[]> {
    const { optimizer } = this;
    const { silent, mainRates } = this.task;
    const silences = [...losslessSilences];
    for (const [rate, setup] of this.lossy) {
      if (!this.getsTurns(rate)) continue;
      // No draft can be worse than one whose trials all fail and are unsafe.
      const { harmless, unsafe } = yield* optimizer.evaluate(
        silences.at(-1) as Draft,
        setup,
        TRIALS.estimate,
      );
      if (harmless === 0 && unsafe === TRIALS.estimate) continue;
      const winners = mainRates.includes(rate) ? FINALISTS.winners : 1;
      silences.push(...(yield* optimizer.select(silent, setup, TRIALS.silences, winners)));
    }
    return silences;
  }

  /** Completes stage 2 for one rate. */
  private *startPoint(
    rate: number,
    setup: Setup,
    silences: readonly Draft[],
    worstLossless: Draft,
  ): Work<Point> {
    const { optimizer } = this;
    // Without traitors, nothing later improves on this choice, so it gets all its trials.
    const trials = this.hasTraitors ? optimizer.scale(TRIALS.estimate) : TRIALS.estimate;
    const silence = yield* optimizer.selectOne(silences, setup, trials);
    const candidates = [silence, worstLossless, ...this.task.known];
    const best = yield* optimizer.selectOne(candidates, setup, optimizer.scale(TRIALS.estimate));
    const harmlessShare = yield* this.estimateHarmlessShare(best, setup);
    const getsTurns = this.getsTurns(rate);
    return { setup, getsTurns, silence, best, harmlessShare, turns: 0, tried: new Set() };
  }

  /**
   * Stage 3.
   *
   * @param breaking the drafts that break the protocol without loss. They enter every second turn of a rate.
   */
  private *takeTurns(breaking: readonly Draft[]): Work<void> {
    const { optimizer } = this;
    const { isBrief, promising } = this.task;
    const startWork = optimizer.scorer.work;
    // If only the main rates get turns, each has one even after the budget is spent.
    const guaranteedTurns = isBrief || !this.isCheap ? 1 : 0;
    for (;;) {
      const open = this.points
        .filter(({ getsTurns, harmlessShare }) => getsTurns && harmlessShare > NOTHING_TO_GAIN)
        .sort((a, b) => rankForTurn(a) - rankForTurn(b));
      const budget = this.computeBudget(open);
      const isSpent = isBrief || optimizer.scorer.work - startWork >= budget;
      const point = open.find(({ turns }) => turns < (isSpent ? guaranteedTurns : MOST_TURNS));
      if (point === undefined) return;

      const given = [...(point.turns === 0 ? promising : []), ...(point.turns % 2 === 0 ? breaking : [])];
      // A turn that has begun is finished, unless it alone would take more than the budget.
      optimizer.setDeadline(budget);
      yield* this.takeTurn(point, given);
    }
  }

  /** @param given drafts that compete with the splits */
  private *takeTurn(point: Point, given: readonly Draft[]): Work<void> {
    const { optimizer } = this;
    const { setup } = point;
    const bestDrafts = this.listBestDrafts();
    let contenders = yield* this.selectContenders(point, given, bestDrafts);
    const { cheap, costly, least } = TRIALS.descent;
    let trials = Math.max(least, optimizer.scale(this.isCheap ? cheap : costly));

    // Splits mostly have mixed inputs, but the worst silence may have equal ones. So it gets a descent of its own, once.
    const fromSilence = point.turns === 0 ? [yield* optimizer.descend(point.silence, setup, 2 * trials)] : [];

    // All contenders descend, and the better half goes on with twice the trials, until one is left.
    for (; contenders.length > 1; trials *= 2) {
      const descended: Draft[] = [];
      for (const draft of contenders) descended.push(yield* optimizer.descend(draft, setup, trials));
      contenders = yield* optimizer.select(descended, setup, 2 * trials, Math.ceil(contenders.length / 2));
    }

    // It meets the best drafts so far. The winner descends once more, and then challenges the point's draft.
    const finalists = [point.best, ...contenders, ...fromSilence, ...bestDrafts];
    const winner = yield* optimizer.selectOne(finalists, setup, trials);
    const challenger = yield* optimizer.descend(winner, setup, trials);
    point.best = yield* optimizer.selectOne([point.best, challenger], setup, CONFIRMATION_FACTOR * trials);
    point.harmlessShare = yield* this.estimateHarmlessShare(point.best, setup);
    point.turns++;
  }

  /**
   * Chooses the drafts that descend in a turn. Each source has places of its own, because a new split shows its strength only after a
   * descent, and would lose against any draft that has had one.
   */
  private *selectContenders(
    point: Point,
    given: readonly Draft[],
    bestDrafts: readonly Draft[],
  ): Work<Draft[]> {
    const { optimizer } = this;
    const { setup } = point;
    const select = (drafts: readonly Draft[], winners: number): Work<Draft[]> => {
      const trials = Math.max(TRIALS.splits.least, optimizer.scale(TRIALS.splits.usual));
      return optimizer.select(drafts, setup, trials, winners);
    };

    // No descent finds the one moment at which a signed lie does harm, so the few given drafts that have it must not drop out by chance.
    const { hasSignatures } = optimizer.writer.vocabulary;
    const signed = yield* optimizer.select(hasSignatures ? given : [], setup, TRIALS.signed, 1);

    const newSplits = this.drawSplits(point, TURN.newSplits, [undefined]);
    const fresh = yield* select([...newSplits, ...given], TURN.descents);

    const parents = [point.best, optimizer.random.pick(bestDrafts)];
    const derived = yield* select(this.drawSplits(point, TURN.derivedSplits, parents), 1);

    const borrowed = yield* select(takeUntried(point, bestDrafts), 1);
    return [...signed, ...fresh, ...derived, ...borrowed];
  }

  /** @param parents each split keeps a part of a random one of these. Undefined stands for none. */
  private drawSplits({ turns }: Point, count: number, parents: readonly (Draft | undefined)[]): Draft[] {
    const { writer, random } = this.optimizer;
    const length = this.optimizer.scale(count);
    const splits = Array.from({ length }, () => writer.drawSplit(random.pick(parents)));
    // Equal inputs are an easy local optimum, which would crowd out the mixed ones. So they have turns of their own.
    if ((turns + 1) % TURN.equalInputsEvery === 0) return splits.map((split) => writer.equalizeInputs(split));
    return splits.some(hasMixedInputs) ? splits.filter(hasMixedInputs) : splits;
  }

  /**
   * Stage 4. Returns the point's final draft.
   *
   * @param neighbours the best drafts of the rates before and after it
   */
  private *polish(point: Point, neighbours: readonly Draft[]): Work<Draft> {
    const { optimizer, isCheap } = this;
    const { setup, silence } = point;
    const descends =
      point.harmlessShare > NOTHING_TO_GAIN &&
      (point.getsTurns || this.task.setups.size <= MOST_POLISHED_RATES);
    const isThorough = descends && isCheap;
    const trials = optimizer.scale(isCheap ? TRIALS.polish.cheap : TRIALS.polish.costly);
    optimizer.setDeadline(POLISH_SHARE * this.computeBudget([point]));

    // Start from the best draft of any rate. A neighbour's may need a short descent to adapt to this rate.
    const candidates = [silence, point.best, ...this.listBestDrafts()];
    if (isThorough)
      for (const draft of takeUntried(point, neighbours))
        candidates.push(yield* optimizer.descend(draft, setup, NEIGHBOUR_SHARE * trials));
    const start = yield* optimizer.selectOne(candidates, setup, optimizer.scale(TRIALS.estimate));

    let polished = descends ? yield* optimizer.descend(start, setup, trials) : start;
    if (isThorough && !optimizer.isOverdue) {
      // A lie that makes no difference now may be what keeps another change from doing harm. So prune, and then try all changes again.
      const pruned = yield* optimizer.prune(polished, setup);
      yield* optimizer.evaluate(pruned, setup, trials);
      polished = yield* optimizer.sweep(setup.system.nodes);
    }

    const lastTrials = isCheap ? optimizer.scale(TRIALS.lastChoice) : CONFIRMATION_FACTOR * trials;
    return yield* optimizer.selectOne([silence, start, polished], setup, lastTrials);
  }

  /** Stage 5. Returns the draft to report for one of the setups. */
  private *pruneBest(setup: Setup, worstLossless: Draft): Work<Draft> {
    const point = this.points.find((one) => one.setup === setup);
    if (point) return yield* this.optimizer.prune(point.best, setup);
    // This setup has no loss. The turns at the other rates may have found an attack that stage 1 has missed.
    const { exactOptimizer } = this;
    const candidates = [worstLossless, ...this.listBestDrafts()];
    const worst = yield* exactOptimizer.selectOne(candidates, setup, FINALISTS.firstTrials);
    return yield* exactOptimizer.prune(worst, setup);
  }

  private getsTurns(rate: number): boolean {
    return (this.isCheap && !this.task.isBrief) || this.task.mainRates.includes(rate);
  }

  private listBestDrafts(): Draft[] {
    return distinct(this.points.map(({ best }) => best));
  }

  /** Returns the `work` that the turns of these points may take together. */
  private computeBudget(points: readonly Point[]): number {
    const mostToGain = Math.max(...points.map(({ harmlessShare }) => harmlessShare));
    return (
      Math.min(1, mostToGain / FULL_EFFORT_SHARE) * this.optimizer.scorer.getEffort(points.length).budget
    );
  }

  private *estimateHarmlessShare(draft: Draft, setup: Setup): Work<number> {
    const { harmless } = yield* this.optimizer.evaluate(draft, setup, TRIALS.estimate);
    return harmless / TRIALS.estimate;
  }
}
