/*
 * The steps from which `local-search.ts` builds its search. Each works at one loss rate, on *drafts*, which are scripts of lies in editable
 * form (`draft.ts`), and measures their harm with a `Scorer`.
 *
 * - `select` keeps the most harmful of some drafts.
 * - `descend` improves a draft by random small changes. It is hill climbing, downwards: the protocol's success is to fall.
 * - `sweep` improves it by trying the alternatives in each place, one place after another.
 * - `prune` removes the lies that make no difference, so that a user can read the attack.
 *
 * For example, let four nodes vote once, and decide 1 if they count three 1s. The loyal inputs are 1, 1, 0, and nothing is lost. With a
 * silent traitor, all decide 0. A descent finds that a vote for 1 to some nodes but not to all breaks agreement. It may also pick up votes
 * for 0, which change nothing. Pruning leaves a single vote for 1 to a single node.
 *
 * Most methods are generators of the type `Work`, so that a long search can show its progress and be interrupted. Read `yield* f()` as a
 * plain call of `f` that may pause.
 */
import { distinct } from '../../../util/algorithms/collections.js';
import { mix } from '../../../util/algorithms/pair-table.js';
import type { Random } from '../../random/random.js';
import type { Work } from '../../trials/scenario.js';
import type { Setup } from '../../trials/set-up.js';
import type { UnsafeScenarios } from '../../trials/unsafe-scenarios.js';
import { type Harm, scoreHarm } from '../harm.js';
import { selectLowest } from '../successive-halving.js';
import { type Draft, hasLies, hasMixedInputs, toScript } from './draft.js';
import type { DraftWriter } from './draft-writer.js';
import { MOST_TRIALS, type Scorer } from './scorer.js';
import type { Word } from './vocabulary.js';

/** A descent tries this many changes for each node and round. */
const CHANGES_PER_SLOT = 3.6;

/** The probability that a change is combined with a further one. */
const CHANCE_OF_FURTHER_CHANGE = 0.2;

const PRUNING_TRIALS = 500;

/** If the words of several messages have more than this many in all, they are pruned only as wholes. */
const MOST_LIES_PRUNED_SINGLY = 60;

/** The search pauses after this much `work`. */
const WORK_PER_PAUSE = 32;

/** Seeds are below this. */
const SEED_LIMIT = 2 ** 30;

export class DraftOptimizer {
  readonly scorer: Scorer;
  readonly writer: DraftWriter;
  readonly random: Random;
  private readonly unsafe: UnsafeScenarios;
  /** Of the drafts that `unsafe` has been told about. */
  private highestUnsafeShare = 0;
  private reportedWork: number;
  /** The scorer's `work` after which `descend` and `sweep` try no more changes. */
  private deadline = Infinity;

  /** @param unsafe is told about drafts that violate safety, from which a later search for unsafe runs can start */
  constructor(scorer: Scorer, writer: DraftWriter, random: Random, unsafe: UnsafeScenarios) {
    this.scorer = scorer;
    this.writer = writer;
    this.random = random;
    this.unsafe = unsafe;
    this.reportedWork = scorer.work;
  }

  /** Lets `descend` and `sweep` go on until this much further `work` has been done. */
  setDeadline(work: number): void {
    this.deadline = this.scorer.work + work;
  }

  get isOverdue(): boolean {
    return this.scorer.work > this.deadline;
  }

  /** Reduces a number of drafts or of trials to what the scorer can afford. */
  scale(count: number): number {
    return Math.ceil(count * this.scorer.getEffort(1).scale);
  }

  /** Runs trials of a draft, at most `MOST_TRIALS`, and makes it the scorer's current one. By default, they have new losses. */
  *evaluate(draft: Draft, setup: Setup, wantedTrials: number, seed = this.drawSeed()): Work<Harm> {
    const trials = Math.min(MOST_TRIALS, Math.ceil(wantedTrials));
    const { harmless, unsafe, delay } = this.scorer.evaluate(draft, setup, trials, seed);
    // The two added trials keep a single unsafe trial from outranking a high share of many.
    const unsafeShare = unsafe / (trials + 2);
    if (unsafeShare > this.highestUnsafeShare) {
      this.highestUnsafeShare = unsafeShare;
      this.unsafe.add({ scenario: toScript(draft), unsafe, trials });
    }
    if (this.isPauseDue) yield this.takeProgress();
    // Among equally harmful silent traitors, those that delay the decisions most win.
    const hasSilentTraitors = draft.cast.traitors.length > 0 && !hasLies(draft);
    return { harmless, unsafe, delay: hasSilentTraitors ? delay : undefined };
  }

  /** Reports the last unsafe draft that the scorer has seen. It may have been a rejected change, so it gets the lowest possible rate. */
  reportUnsafeDraft(): void {
    const { unsafeDraft } = this.scorer;
    if (unsafeDraft) this.unsafe.add({ scenario: toScript(unsafeDraft), unsafe: 1, trials: MOST_TRIALS });
  }

  /**
   * Returns the `winners` most harmful drafts, by successive halving: all get `firstTrials` on the same losses, the milder ones drop out,
   * and the rest get twice as many. Earlier drafts win ties.
   */
  select(drafts: readonly Draft[], setup: Setup, firstTrials: number, winners: number): Work<Draft[]> {
    const seed = this.drawSeed();
    const evaluate = (draft: Draft, trials: number): Work<Harm> =>
      this.evaluate(draft, setup, trials, mix(seed, trials));
    return selectLowest(distinct(drafts), { firstTrials, winners }, function* (draft, trials) {
      let score = 0;
      for (let left = trials; left > 0; left -= MOST_TRIALS) score += scoreHarm(yield* evaluate(draft, left));
      return score;
    });
  }

  *selectOne(drafts: readonly Draft[], setup: Setup, firstTrials: number): Work<Draft> {
    return (yield* this.select(drafts, setup, firstTrials, 1))[0] as Draft;
  }

  /**
   * Tries random changes on the same trials, and takes each that does at least as much harm. Changes that make no difference are taken too,
   * because most lies matter only together. If trials are cheap, a sweep follows.
   */
  *descend(start: Draft, setup: Setup, trials: number): Work<Draft> {
    if (this.isOverdue) return start;
    const { scorer, random, writer } = this;
    const { nodes } = setup.system;
    const slots = writer.vocabulary.rounds * nodes;
    const changes = Math.min(scorer.getEffort(1).changes, CHANGES_PER_SLOT * slots);
    yield* this.evaluate(start, setup, trials);
    for (let change = 0; change < changes && !this.isOverdue; change++) {
      let variant = writer.vary(scorer.current);
      while (random.chance(CHANCE_OF_FURTHER_CHANGE)) variant = writer.vary(variant);
      if (!this.equalizesInputs(variant)) scorer.tryChange(variant);
      if (this.isPauseDue) yield this.takeProgress();
    }
    return scorer.isCheap ? yield* this.sweep(nodes) : scorer.current;
  }

  /** Improves the scorer's current draft. It tries other inputs for each node, and then other lies to each node in each round. */
  *sweep(nodes: number): Work<Draft> {
    const { scorer, writer } = this;
    for (let node = 0; node < nodes && !this.isOverdue; node++)
      for (const variant of writer.listOtherInputs(scorer.current, node))
        if (!this.equalizesInputs(variant)) scorer.tryChange(variant);

    // The best lie in a round depends on the later ones, so the last round comes first.
    for (let round = writer.vocabulary.rounds - 1; round >= 0; round--) {
      for (let node = nodes - 1; node >= 0 && !this.isOverdue; node--) {
        for (const variant of writer.listOtherLies(scorer.current, round, node)) scorer.tryChange(variant);
        if (this.isPauseDue) yield this.takeProgress();
      }
    }
    return scorer.current;
  }

  /** Removes lies wherever that loses no harm, in ever smaller portions. A *word* is all that one traitor tells one node in one round. */
  *prune(start: Draft, setup: Setup): Work<Draft> {
    if (!hasLies(start)) return start;
    const trials = this.scale(PRUNING_TRIALS);
    const { harmless } = yield* this.evaluate(start, setup, trials);
    // A draft that leaves no harmless trial must keep all its harm, and it takes more trials to see that a removal does.
    if (harmless === 0) yield* this.evaluate(start, setup, 2 * trials);

    const allWords = start.words.length;
    const wordsPerRound = allWords / this.writer.vocabulary.rounds;
    for (const size of [allWords, wordsPerRound, 1]) yield* this.pruneWords(size);
    yield* this.pruneSingleLies();
    return this.scorer.current;
  }

  /** Tries silence in place of each block of this many words. */
  private *pruneWords(size: number): Work<void> {
    const { scorer } = this;
    const { silence } = this.writer.vocabulary;
    for (let start = 0; start < scorer.current.words.length; start += size) {
      const { cast, words } = scorer.current;
      if (words.slice(start, start + size).every((word) => word === silence)) continue;
      scorer.tryChange({ cast, words: [...words].fill(silence, start, start + size) });
      if (this.isPauseDue) yield this.takeProgress();
    }
  }

  /** Tries to do without each message of the words that have several. */
  private *pruneSingleLies(): Work<void> {
    const { scorer } = this;
    const candidates = scorer.current.words.flatMap(({ lies }, index) =>
      lies.length > 1 ? lies.map((_, position) => ({ index, position })) : [],
    );
    if (candidates.length > MOST_LIES_PRUNED_SINGLY) return;
    // Going backwards keeps the remaining positions valid after a removal.
    for (const { index, position } of candidates.toReversed()) {
      const { cast, words } = scorer.current;
      const shorter = this.writer.vocabulary.intern((words[index] as Word).lies.toSpliced(position, 1));
      scorer.tryChange({ cast, words: words.with(index, shorter) });
      if (this.isPauseDue) yield this.takeProgress();
    }
  }

  /** Equal inputs are a local optimum that is easy to reach and hard to leave. So a draft with mixed inputs must keep them mixed. */
  private equalizesInputs(variant: Draft): boolean {
    const { current } = this.scorer;
    return variant.cast !== current.cast && !hasMixedInputs(variant) && hasMixedInputs(current);
  }

  private drawSeed(): number {
    return this.random.below(SEED_LIMIT);
  }

  private get isPauseDue(): boolean {
    return this.scorer.work >= this.reportedWork + WORK_PER_PAUSE;
  }

  /** Returns the whole units of `work` since the last pause, and counts them as reported. */
  private takeProgress(): number {
    const work = Math.floor(this.scorer.work - this.reportedWork);
    this.reportedWork += work;
    return work;
  }
}
