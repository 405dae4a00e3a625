/*
 * Searches for the most harmful script at every loss rate of a line. With setups that have `seeksHarm`, that is the one with the most
 * unsafe runs, and otherwise the one with the fewest successes.
 *
 * 1. Without loss a script needs only one run, so many are tried. Each loss rate starts with the worst of them, or its worst silence.
 * 2. The rates take *turns* until the budget is spent. A turn draws many splits, lets the best few *descend*, and compares the last of
 *    them with the scripts of all rates. A descent tries small changes on the same losses, and takes each that does at least as much
 *    harm. Changes that make no difference are taken too, because most lies matter only together. If runs are cheap, the descent
 *    ends with a *sweep*, which tries other inputs for each node, and other words for each node and round.
 * 3. The best script of each rate descends once more, on many trials, and loses the lies that make no difference.
 */
import { distinct } from '../../../util/algorithms/collections.js';
import { mix } from '../../../util/algorithms/pair-table.js';
import type { Random } from '../../random/random.js';
import type { Work } from '../../trials/scenario.js';
import type { Setup } from '../../trials/set-up.js';
import type { UnsafeScenarios } from '../../trials/unsafe-scenarios.js';
import { SHORTLIST } from '../competition.js';
import { type Harm, scoreHarm } from '../harm.js';
import { selectLowest } from '../successive-halving.js';
import { type DraftWriter, isMixed, toScript } from './drafts.js';
import { type Draft, hasLies, MOST_TRIALS, type Runs } from './runs.js';
import type { Word } from './vocabulary.js';

/** The splits of a turn, their first trials, how many fresh ones descend, and which turns give all nodes the same input. */
const TURN = { fresh: 100, variants: 40, drawTrials: 5, descents: 3, equalEvery: 4 };

/** A small protocol could afford more turns at one rate, but they seldom find anything. */
const MOST_TURNS = 16;

/** The trials of a turn's first descents. Each later descent has twice as many. */
const FIRST_TRIALS = { cheap: 32, costly: 20, least: 8 };

/** The probability that a change is combined with another. */
const CHANCE_OF_MORE = 0.2;

/** A descent tries this many changes for each node and round. */
const CHANGES_PER_SLOT = 3.6;

/** The trials that estimate a rate, those of the last descent on cheap and on costly runs, of the last choice, and of pruning. */
const TRIALS = { estimate: 128, cheapPolish: 340, costlyPolish: 80, cheapChoice: 2_048, pruning: 500 };

/** The first trials of each silent script at a rate with loss. */
const SILENT_TRIALS = 12;

/** The first trials of each starting point of a protocol with signatures. */
const SIGNED_TRIALS = 12;

/** No other script can gain much on one that leaves so small a share of its runs harmless. */
const HOPELESS = 0.01;

/** Below this share of harmless runs at every rate, the budget shrinks with what is left to gain. */
const FULL_EFFORT_SHARE = 0.1;

/** The last descents of each rate stop after this share of the budget that it would have alone, which matters where states seldom repeat. */
const POLISH_SHARE = 0.5;

/** In a grid with more rates, one without turns gets no last descent, because its neighbours' scripts are good enough. */
const MOST_POLISHED_RATES = 12;

/** A longer script is pruned only by whole words. */
const MOST_LIES_PRUNED_SINGLY = 60;

/** The search pauses after this much `work`, so that it can be interrupted. */
const WORK_PER_PAUSE = 32;

export interface Field {
  readonly lossless: Setup;
  /** The setup at each loss rate of the grid. */
  readonly setups: ReadonlyMap<number, Setup>;
  /** The rates that get turns even if runs are costly. */
  readonly rates: readonly number[];
  /** Scripts without lies. The first wins ties. */
  readonly silent: readonly Draft[];
  /** Scripts that are known to be harmful. They compete at every rate. */
  readonly known: readonly Draft[];
  /** Starting points for each rate, and further ones that count only if they break the protocol without loss. */
  readonly planned: readonly Draft[];
  readonly drawn: readonly Draft[];
  /** Whether a proof says that no script does harm without loss. */
  readonly withstandsLies: boolean;
  /** Whether each of `rates` gets only one turn, because the results are only starting points. */
  readonly isBrief?: boolean;
}

export interface Found {
  /** In the order of `setups`. */
  readonly drafts: readonly Draft[];
  readonly worstLossless: Draft;
  readonly silences: readonly Draft[];
}

interface Point {
  readonly setup: Setup;
  readonly hasTurns: boolean;
  readonly silence: Draft;
  draft: Draft;
  /** The share of harmless runs. */
  share: number;
  turns: number;
  /** The winners of other rates that have had their chance here. */
  readonly tried: Set<Draft>;
}

function takeUntried({ draft, tried }: Point, winners: readonly Draft[]): Draft[] {
  const untried = winners.filter((one) => one !== draft && !tried.has(one) && hasLies(one));
  for (const one of untried) tried.add(one);
  return untried;
}

export class LocalSearch {
  private readonly runs: Runs;
  private readonly writer: DraftWriter;
  private readonly random: Random;
  private readonly unsafe: UnsafeScenarios;
  private highestUnsafeShare = 0;
  private reportedWork: number;
  /** The `work` at which the current stage tries no more scripts. */
  private deadline = Infinity;

  /** @param unsafe gets scripts that make a run unsafe */
  constructor(runs: Runs, writer: DraftWriter, random: Random, unsafe: UnsafeScenarios) {
    this.runs = runs;
    this.writer = writer;
    this.random = random;
    this.unsafe = unsafe;
    this.reportedWork = runs.work;
  }

  /** @param exact has the last word without loss, where one run decides between 0% and 100% */
  *run(field: Field, exact: LocalSearch): Work<Found> {
    const { lossless, setups, rates, silent, known, planned, drawn, withstandsLies, isBrief } = field;
    const { runs } = this;
    const { firstTrials, winners } = SHORTLIST.cast;
    const quiet = yield* this.select(silent, lossless, firstTrials, winners);
    const breaking = withstandsLies
      ? []
      : yield* this.listBreaking([...known, ...planned, ...drawn], lossless);
    const finalists = [
      ...quiet,
      ...known,
      ...(yield* this.select(breaking, lossless, TURN.drawTrials, winners)),
    ];
    const worstLossless = yield* exact.selectOne(finalists, lossless, firstTrials);

    const hasTraitors = (silent[0] as Draft).cast.traitors.length > 0;
    const points: Point[] = [];
    const lossy = [...setups].filter(([, { system }]) => system.network.loss !== 0);
    const getsTurns = (rate: number): boolean => (runs.isCheap && !isBrief) || rates.includes(rate);
    for (const [rate, setup] of lossy)
      if (getsTurns(rate) && !(yield* this.isWorst(quiet.at(-1) as Draft, setup)))
        quiet.push(...(yield* this.select(silent, setup, SILENT_TRIALS, rates.includes(rate) ? winners : 1)));
    for (const [rate, setup] of lossy) {
      // Without traitors, nothing later improves on this choice.
      const trials = hasTraitors ? this.scale(TRIALS.estimate) : TRIALS.estimate;
      const silence = yield* this.selectOne(quiet, setup, trials);
      const draft = yield* this.selectOne(
        [silence, worstLossless, ...known],
        setup,
        this.scale(TRIALS.estimate),
      );
      const share = yield* this.estimate(draft, setup);
      points.push({ setup, hasTurns: getsTurns(rate), silence, draft, share, turns: 0, tried: new Set() });
    }

    const searched = points.filter(({ hasTurns }) => hasTurns && hasTraitors);
    const listWinners = (): Draft[] => distinct(points.map(({ draft }) => draft));
    // The rates with the most harmless runs get the most turns.
    const measureWait = ({ turns, share }: Point): number => (turns + 0.5) / share ** 0.7;
    for (const start = runs.work; ; ) {
      const open = searched
        .filter(({ share }) => share > HOPELESS)
        .sort((a, b) => measureWait(a) - measureWait(b));
      const budget = this.findBudget(open);
      const isSpent = isBrief || runs.work - start >= budget;
      const leastTurns = isBrief || !runs.isCheap ? 1 : 0;
      const point = open.find(({ turns }) => turns < (isSpent ? leastTurns : MOST_TURNS));
      if (point === undefined) break;
      const guests = [...(point.turns === 0 ? planned : []), ...(point.turns % 2 === 0 ? breaking : [])];
      // A turn that has begun is finished, unless it alone would take more than the budget.
      this.allow(budget);
      yield* this.takeTurn(point, guests, listWinners());
    }

    for (const [i, point] of hasTraitors ? points.entries() : []) {
      const neighbours = [points[i - 1], points[i + 1]].flatMap((one) => one?.draft ?? []);
      const isPolished = point.share > HOPELESS && (point.hasTurns || setups.size <= MOST_POLISHED_RATES);
      const { setup } = point;
      this.allow(POLISH_SHARE * this.findBudget([point]));
      const rivals = [point.silence, point.draft, ...listWinners()];
      const trials = this.scale(runs.isCheap ? TRIALS.cheapPolish : TRIALS.costlyPolish);
      for (const draft of isPolished && runs.isCheap ? takeUntried(point, neighbours) : [])
        rivals.push(yield* this.descend(draft, setup, trials / 4));
      const winner = yield* this.selectOne(rivals, setup, this.scale(TRIALS.estimate));
      let polished = isPolished ? yield* this.descend(winner, setup, trials) : winner;
      if (isPolished && runs.isCheap && !this.isOverdue) {
        // A lie that makes no difference now may be what keeps another change from doing harm.
        yield* this.load(yield* this.prune(polished, setup), setup, trials);
        polished = yield* this.sweep(setup.system.nodes);
      }
      const lastTrials = runs.isCheap ? this.scale(TRIALS.cheapChoice) : 3 * trials;
      point.draft = yield* this.selectOne([point.silence, winner, polished], setup, lastTrials);
    }
    const drafts: Draft[] = [];
    for (const setup of setups.values()) {
      const point = points.find((one) => one.setup === setup);
      if (point) drafts.push(yield* this.prune(point.draft, setup));
      else
        drafts.push(
          yield* exact.prune(
            yield* exact.selectOne([worstLossless, ...listWinners()], setup, firstTrials),
            setup,
          ),
        );
    }
    if (runs.witness) this.unsafe.add({ scenario: toScript(runs.witness), unsafe: 1, trials: MOST_TRIALS });
    return { drafts, worstLossless, silences: silent.filter((draft) => quiet.includes(draft)) };
  }

  /** Runs trials of a script, by default on new losses. */
  *load(draft: Draft, setup: Setup, wanted: number, seed = this.random.below(2 ** 30)): Work<Harm> {
    const trials = Math.min(MOST_TRIALS, Math.ceil(wanted));
    const { harmless, unsafe, delay } = this.runs.load(draft, setup, trials, seed);
    if (unsafe / (trials + 2) > this.highestUnsafeShare) {
      this.highestUnsafeShare = unsafe / (trials + 2);
      this.unsafe.add({ scenario: toScript(draft), unsafe, trials });
    }
    if (this.isPauseDue) yield this.report();
    // Among equally harmful silent traitors, the slowest win.
    return { harmless, unsafe, delay: draft.cast.traitors.length > 0 && !hasLies(draft) ? delay : undefined };
  }

  /** Returns the `work` that the turns of these points may take. */
  private findBudget(points: readonly Point[]): number {
    const stake = Math.min(1, Math.max(...points.map(({ share }) => share)) / FULL_EFFORT_SHARE);
    return stake * this.runs.getEffort(points.length).budget;
  }

  /** Starts a stage that may take this much `work`. */
  private allow(work: number): void {
    this.deadline = this.runs.work + work;
  }

  private get isOverdue(): boolean {
    return this.runs.work > this.deadline;
  }

  private get isPauseDue(): boolean {
    return this.runs.work >= this.reportedWork + WORK_PER_PAUSE;
  }

  private report(): number {
    const work = Math.floor(this.runs.work - this.reportedWork);
    this.reportedWork += work;
    return work;
  }

  private scale(count: number): number {
    return Math.ceil(count * this.runs.getEffort(1).scale);
  }

  private *estimate(draft: Draft, setup: Setup): Work<number> {
    return (yield* this.load(draft, setup, TRIALS.estimate)).harmless / TRIALS.estimate;
  }

  /** No script can be worse than one whose runs all fail and are unsafe. */
  private *isWorst(draft: Draft, setup: Setup): Work<boolean> {
    const { harmless, unsafe } = yield* this.load(draft, setup, TRIALS.estimate);
    return harmless === 0 && unsafe === TRIALS.estimate;
  }

  /** Keeps the most harmful scripts, by successive halving. Earlier ones win ties. */
  private select(
    drafts: readonly Draft[],
    setup: Setup,
    firstTrials: number,
    winners: number,
  ): Work<Draft[]> {
    const seed = this.random.below(2 ** 30);
    const load = (draft: Draft, trials: number) => this.load(draft, setup, trials, mix(seed, trials));
    return selectLowest(distinct(drafts), { firstTrials, winners }, function* (draft, trials) {
      let score = 0;
      for (let left = trials; left > 0; left -= MOST_TRIALS) score += scoreHarm(yield* load(draft, left));
      return score;
    });
  }

  private *selectOne(drafts: readonly Draft[], setup: Setup, firstTrials: number): Work<Draft> {
    return (yield* this.select(drafts, setup, firstTrials, 1))[0] as Draft;
  }

  /** Lists scripts that do harm in one run without loss, the unsafe ones first. One loss may spoil an attack, so it keeps many. */
  private *listBreaking(drafts: readonly Draft[], lossless: Setup): Work<Draft[]> {
    const { plans } = lossless.settings;
    const [unsafe, failing]: [Draft[], Draft[]] = [[], []];
    for (const draft of drafts) {
      const harm = yield* this.load(draft, lossless, 1);
      if (harm.harmless === 0) (harm.unsafe > 0 ? unsafe : failing).push(draft);
      if (unsafe.length === plans) break;
    }
    return [...unsafe, ...failing.slice(0, plans)];
  }

  /** @param guests compete with the splits */
  private *takeTurn(point: Point, guests: readonly Draft[], winners: readonly Draft[]): Work<void> {
    const { random, writer } = this;
    const { setup } = point;
    const choose = (drafts: readonly Draft[], count: number): Work<Draft[]> =>
      this.select(drafts, setup, Math.max(3, this.scale(TURN.drawTrials)), count);
    const draw = (count: number, parents: readonly (Draft | undefined)[]): Draft[] => {
      const drafts = Array.from({ length: this.scale(count) }, () => writer.draw(random.pick(parents)));
      // Equal inputs are an easy local optimum, so they get one descent from the worst silence, and later turns of their own.
      if ((point.turns + 1) % TURN.equalEvery === 0) return drafts.map((one) => writer.equalizeInputs(one));
      return drafts.some(isMixed) ? drafts.filter(isMixed) : drafts;
    };
    // No descent finds the one moment at which a signed lie does harm, so the few guests that have it must not drop out by chance.
    const signed = writer.vocabulary.hasSignatures ? guests : [];
    // Variants of the winners compete apart, since new splits show their strength only after a descent.
    let field = [
      ...(yield* this.select(signed, setup, SIGNED_TRIALS, 1)),
      ...(yield* choose([...draw(TURN.fresh, [undefined]), ...guests], TURN.descents)),
      ...(yield* choose(draw(TURN.variants, [point.draft, random.pick(winners)]), 1)),
      ...(yield* choose(takeUntried(point, winners), 1)),
    ];
    let trials = Math.max(
      FIRST_TRIALS.least,
      this.scale(FIRST_TRIALS[this.runs.isCheap ? 'cheap' : 'costly']),
    );
    const rivals = point.turns++ === 0 ? [yield* this.descend(point.silence, setup, 2 * trials)] : [];
    for (; field.length > 1; trials *= 2) {
      const descended: Draft[] = [];
      for (const draft of field) descended.push(yield* this.descend(draft, setup, trials));
      field = yield* this.select(descended, setup, 2 * trials, Math.ceil(field.length / 2));
    }
    const winner = yield* this.selectOne([point.draft, ...field, ...rivals, ...winners], setup, trials);
    point.draft = yield* this.selectOne(
      [point.draft, yield* this.descend(winner, setup, trials)],
      setup,
      3 * trials,
    );
    point.share = yield* this.estimate(point.draft, setup);
  }

  private *descend(start: Draft, setup: Setup, trials: number): Work<Draft> {
    if (this.isOverdue) return start;
    const { runs, random, writer } = this;
    const { nodes } = setup.system;
    const slots = writer.vocabulary.starts.length * nodes;
    const changes = Math.min(runs.getEffort(1).changes, CHANGES_PER_SLOT * slots);
    yield* this.load(start, setup, trials);
    for (let change = 0; change < changes && !this.isOverdue; change++) {
      let variant = writer.vary(runs.draft);
      while (random.chance(CHANCE_OF_MORE)) variant = writer.vary(variant);
      if (variant.cast === runs.draft.cast || isMixed(variant) || !isMixed(runs.draft)) runs.attempt(variant);
      if (this.isPauseDue) yield this.report();
    }
    return runs.isCheap ? yield* this.sweep(nodes) : runs.draft;
  }

  private *sweep(nodes: number): Work<Draft> {
    const { runs, writer } = this;
    const slots = writer.vocabulary.starts.length * nodes;
    for (let node = 0; node < nodes && !this.isOverdue; node++)
      for (const variant of writer.listRecasts(runs.draft, node))
        if (isMixed(variant) || !isMixed(runs.draft)) runs.attempt(variant);
    // The best lie in a round depends on the later ones, so the last come first.
    for (let slot = slots - 1; slot >= 0 && !this.isOverdue; slot--) {
      for (const variant of writer.listAlternatives(runs.draft, Math.floor(slot / nodes), slot % nodes))
        runs.attempt(variant);
      if (this.isPauseDue) yield this.report();
    }
    return runs.draft;
  }

  /** Cuts all lies, then those of each round, each word, and single lies of longer words, where that costs no harm. */
  private *prune(start: Draft, setup: Setup): Work<Draft> {
    if (!hasLies(start)) return start;
    const { runs } = this;
    const { vocabulary } = this.writer;
    const { cast, words } = start;
    // A script that leaves no harmless run must keep all its harm, and it takes more trials to see that a cut does.
    const trials = this.scale(TRIALS.pruning);
    if ((yield* this.load(start, setup, trials)).harmless === 0) yield* this.load(start, setup, 2 * trials);
    for (const size of [words.length, words.length / vocabulary.starts.length, 1])
      for (let at = 0; at < words.length; at += size) {
        if (runs.draft.words.slice(at, at + size).every((word) => word === vocabulary.silence)) continue;
        runs.attempt({ cast, words: [...runs.draft.words].fill(vocabulary.silence, at, at + size) });
        if (this.isPauseDue) yield this.report();
      }
    const kept = runs.draft.words;
    const doubtful = kept.flatMap(({ lies }, at) =>
      lies.length > 1 ? lies.map((_, i) => [at, i] as const) : [],
    );
    for (const [at, i] of doubtful.length <= MOST_LIES_PRUNED_SINGLY ? doubtful.toReversed() : []) {
      const { lies } = runs.draft.words[at] as Word;
      runs.attempt({ cast, words: runs.draft.words.with(at, vocabulary.intern(lies.toSpliced(i, 1))) });
      if (this.isPauseDue) yield this.report();
    }
    return runs.draft;
  }
}
