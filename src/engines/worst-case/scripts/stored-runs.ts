/*
 * Scores scripts of lies incrementally. The search makes many small changes to a *draft*, which is a script in editable form (`draft.ts`),
 * and must know whether each does more harm over many *trials*, which are runs with different lost messages. So this class stores every
 * node's state in every round of the current draft's trials, and replays only what a change affects. Both drafts meet the same losses.
 *
 * It runs on the model of `lockstep.ts`, where a state is an id, an inbox is a *key* that sums the hashes of its messages, and a node's
 * round is the look-up (state, key) → next state.
 *
 * For example, let four nodes vote in each of three rounds, and adopt 1 if they count three 1s, and otherwise 0. A change makes the traitor
 * send node 0 a vote for 1 in round 0, where it was silent.
 *
 * - In a trial where node 0 counts one loyal 1, it adopts 0 as before. One look-up shows that, and the trial is not replayed.
 * - In a trial where it counts two, it now adopts 1, so the trial is replayed from round 0. If the other nodes hold 0, all adopt 0 again in
 *   round 1. The states then equal the stored ones, so the replay stops, and the old verdict stands.
 * - Only a trial whose states differ to the end is judged again.
 *
 * The loops over trials, rounds and nodes take most of the search's time, so they work on flat typed arrays and allocate nothing. `| 0`
 * makes a sum of hashes overflow like a 32-bit integer.
 */
import { specifications } from '../../built-ins/specification.js';
import { isUserError } from '../../shrink/goals.js';
import type { Setup } from '../../trials/set-up.js';
import { type Harm, scoreHarm } from '../harm.js';
import { type Draft, hasLies, locateWord } from './draft.js';
import { type KeyTerms, type Lockstep, NO_STATE } from './lockstep.js';
import type { NodeState, ScheduledEvent } from './round-stepper.js';
import {
  type Effort,
  getFirstDraw,
  getNextDraw,
  isClearlyMilder,
  isLost,
  MOST_TRIALS,
  type Scorer,
  toThreshold,
} from './scorer.js';
import {
  isSuccess,
  isUnsafe,
  NO_VERDICT,
  type PreparedCast,
  prepareCast,
  VERDICT_LIMIT,
  type Verdict,
  VerdictCache,
} from './verdict-cache.js';
import type { Word } from './vocabulary.js';

/** What things cost, in look-ups. `trial` is one simulated trial, which is the unit of `work`. */
const COSTS = { change: 50, newTransition: 100, handlerCall: 150, newVerdict: 300, trial: 1_000 };

/**
 * The budget, in `work`, with the default of the option `plans`: so much for each pair of nodes and each round, within bounds. A user's
 * protocol gets more, since the search was not tuned on it.
 */
const BUDGET = { perLink: 45, least: { builtIn: 10_000, own: 24_000 }, most: 40_000 };

/** That budget is for up to this many loss rates. With more, it grows in proportion, by at most this factor. */
const BUDGET_GROWTH = { rates: 4, most: 2 };

/** Once new transitions take more than this share of the work, the search tries fewer drafts on fewer trials. */
const MOST_LEARNING = 0.7;

/** In `firstRounds`, it marks a trial that the change does not affect. */
const UNAFFECTED = -1;

/** How the replay of a draft's trials has ended. */
type ReplayEnding = 'at least as harmful' | 'milder' | 'handler threw';

/**
 * The trials of one draft. A *slot* is a node in a round, and has the number `round * nodes + node`. Each trial has a row of slots for each
 * round, and one more for the last states. So with four nodes and two rounds, `states` is laid out like this:
 *
 *   trial   0                             1
 *   round   0        1        end         0            1            end
 *   cell    0 1 2 3  4 5 6 7  8 9 10 11   12 13 14 15  16 17 18 19  20 21 22 23
 *
 * A *cell* is `trial * slots + slot`, and the same node's cell in the next round is `cell + nodes`. The traitors' cells mean nothing.
 */
class TrialTable {
  /** By cell, the id of the node's state at the start of the round. */
  readonly states: Int32Array;
  /** By cell, the part of the node's key that comes from loyal nodes. */
  readonly loyalKeys: Int32Array;
  /** By slot, the part that comes from the traitors. Lies are never lost, so it is the same in all trials. */
  readonly lieKeys: Int32Array;
  /** By trial, whether it has succeeded, and whether it has violated safety. */
  readonly verdicts = new Uint8Array(MOST_TRIALS);
  /** Null while the table is empty. */
  draft: Draft | null = null;

  constructor(slots: number) {
    this.states = new Int32Array(MOST_TRIALS * slots);
    this.loyalKeys = new Int32Array(MOST_TRIALS * slots);
    this.lieKeys = new Int32Array(slots);
  }

  /** Leaves trials in which nobody sends anything. A first draft is then computed like any change, as its difference from those. */
  clear(trials: number): void {
    const cells = trials * this.lieKeys.length;
    this.states.fill(NO_STATE, 0, cells);
    this.loyalKeys.fill(0, 0, cells);
    this.lieKeys.fill(0);
    this.verdicts.fill(NO_VERDICT, 0, trials);
    this.draft = null;
  }
}

/** The search wants either the fewest successes, or with `seeksHarm`, the most unsafe trials. */
const isHarmless = (verdict: Verdict, { seeksHarm }: Setup): boolean =>
  seeksHarm ? !isUnsafe(verdict) : isSuccess(verdict);

/** Returns the score of one trial for each verdict. A lower score means more harm. */
const scoreVerdicts = (setup: Setup): number[] =>
  Array.from({ length: VERDICT_LIMIT }, (_, verdict) =>
    scoreHarm({ harmless: Number(isHarmless(verdict, setup)), unsafe: Number(isUnsafe(verdict)) }),
  );

/** `Scorer` documents the public members. `evaluate` and `tryChange` also throw `OutOfStep` if the protocol does not fit the model. */
export class StoredRuns implements Scorer {
  readonly isCheap = true;
  readonly model: Lockstep;
  unsafeDraft: Draft | null = null;
  private readonly budgetFactor: number;
  private readonly nodes: number;
  /** The number of slots in a trial. */
  private readonly slots: number;
  private readonly verdictCache: VerdictCache;

  /** The trials of the current draft. */
  private readonly stored: TrialTable;
  /** Those of the draft that is being tried. A trial has valid rows only from `firstRounds[trial]` to just before `endRounds[trial]`. */
  private readonly replayed: TrialTable;
  private readonly firstRounds = new Int32Array(MOST_TRIALS);
  private readonly endRounds = new Int32Array(MOST_TRIALS);
  /** The *cast* of the draft that is being tried: its traitors and inputs. */
  private prepared!: PreparedCast;

  // `evaluate` sets these, and they hold for all changes that follow.
  /** The system at one loss rate, with its properties. */
  private setup!: Setup;
  private trials = 0;
  private seed = 0;
  private lossThreshold = 0;
  private scoreByVerdict: readonly number[] = [];

  // The costs so far, in look-ups: of replaying, and of computing the transitions that the model lacked.
  private replayCost = 0;
  private learningCost = 0;

  constructor(model: Lockstep, budgetFactor: number) {
    this.model = model;
    this.budgetFactor = budgetFactor;
    this.nodes = model.arena.nodes.length;
    this.slots = (model.rounds + 1) * this.nodes;
    this.verdictCache = new VerdictCache(model);
    this.stored = new TrialTable(this.slots);
    this.replayed = new TrialTable(this.slots);
  }

  get work(): number {
    return this.totalCost / COSTS.trial;
  }

  get current(): Draft {
    return this.stored.draft as Draft;
  }

  private get totalCost(): number {
    return this.replayCost + this.learningCost + COSTS.newVerdict * this.verdictCache.misses;
  }

  getEffort(rates: number): Effort {
    const { model, budgetFactor } = this;
    const isBuiltIn = specifications.has(model.arena.problem.system.outcomes);
    const least = isBuiltIn ? BUDGET.least.builtIn : BUDGET.least.own;
    const wanted = BUDGET.perLink * model.rounds * this.nodes ** 2;
    const growth = Math.min(BUDGET_GROWTH.most, Math.max(1, rates / BUDGET_GROWTH.rates));
    const budget = budgetFactor * growth * Math.min(BUDGET.most, Math.max(least, wanted));

    // `speed` is 1 up to `MOST_LEARNING`, and then falls towards 0. The scale applies to both drafts and trials, hence the square root.
    const speed = Math.min(1, (1 - this.learningCost / this.totalCost) / (1 - MOST_LEARNING));
    return { budget, scale: Math.min(1, Math.sqrt(budgetFactor * speed)), changes: Infinity };
  }

  evaluate(draft: Draft, setup: Setup, trials: number, seed: number): Harm {
    const loss = setup.system.network.loss as number;
    if (setup !== this.setup) this.scoreByVerdict = scoreVerdicts(setup);
    this.setup = setup;
    // Without loss, all trials are the same.
    this.trials = loss === 0 ? 1 : trials;
    this.seed = seed;
    this.lossThreshold = toThreshold(loss);
    this.stored.clear(this.trials);

    if (this.replayDraft(draft) === 'handler threw') {
      // There are no trials to compare a change with, so the draft stays the current one.
      this.stored.draft = draft;
      this.trials = 0;
      return { harmless: trials, unsafe: 0 };
    }
    this.storeReplay();
    return this.countHarm(trials / this.trials);
  }

  tryChange(draft: Draft): void {
    if (this.trials > 0 && this.replayDraft(draft) === 'at least as harmful') this.storeReplay();
  }

  /** Replays a draft into `replayed`, and compares it with the stored one. With an empty `stored`, no draft is milder. */
  private replayDraft(draft: Draft): ReplayEnding {
    try {
      if (draft.cast !== this.prepared?.cast) this.prepared = prepareCast(this.model, draft.cast);
      this.replayed.draft = draft;
      return this.replayTrials(draft, this.updateLieKeys(draft));
    } catch (error) {
      if (isUserError(error) && hasLies(draft)) return 'handler threw';
      throw error;
    }
  }

  /** Computes `replayed.lieKeys`. Returns the slots of loyal nodes in which they differ from the stored ones, in ascending order. */
  private updateLieKeys({ cast: { traitors }, words }: Draft): number[] {
    const { stored, replayed, nodes, model } = this;
    const storedWords = stored.draft?.words ?? [];
    const changedSlots: number[] = [];
    replayed.lieKeys.set(stored.lieKeys);
    // A *word* is all that one traitor tells one node in one round. `words` has one from each traitor for slot 0, then for slot 1 …
    let index = 0;
    while (index < words.length) {
      if (words[index] === storedWords[index]) {
        index++;
        continue;
      }
      // A word has changed, so sum its whole slot again. That leaves `index` at the next slot.
      const slot = Math.floor(index / traitors.length);
      const round = Math.floor(slot / nodes);
      let key = 0;
      index = slot * traitors.length;
      for (const traitor of traitors)
        key = (key + model.hashWord(words[index++] as Word, round, traitor)) | 0;
      replayed.lieKeys[slot] = key;
      if (key !== stored.lieKeys[slot] && !traitors.includes(slot % nodes)) changedSlots.push(slot);
    }
    return changedSlots;
  }

  /** Replays each trial that the change affects, and stops as soon as the change is clearly milder than the stored draft. */
  private replayTrials(draft: Draft, changedSlots: readonly number[]): ReplayEnding {
    const { stored, replayed, nodes, slots, trials, firstRounds, scoreByVerdict } = this;
    const { firstStates } = this.prepared;
    const hasStoredDraft = stored.draft !== null;
    // Other inputs change the first states, so every trial is replayed from its start to its end.
    const hasNewCast = draft.cast !== stored.draft?.cast;
    const lastChangedRound = hasNewCast ? this.model.rounds : Math.floor((changedSlots.at(-1) ?? 0) / nodes);
    // How far the score has risen above that of the stored draft, and in how many trials the verdict has changed.
    let rise = 0;
    let flips = 0;
    this.replayCost += COSTS.change;

    for (let trial = 0; trial < trials; trial++) {
      const firstRound = hasNewCast ? 0 : this.findFirstAffectedRound(trial, changedSlots);
      firstRounds[trial] = firstRound;
      if (firstRound === UNAFFECTED) continue;

      // Fill in the row from which the replay starts. `row` is the cell of its node 0.
      const row = trial * slots + firstRound * nodes;
      for (let node = 0; node < nodes; node++)
        replayed.states[row + node] = (hasNewCast ? firstStates[node] : stored.states[row + node]) as number;
      const verdict = this.replayTrial(trial, firstRound, lastChangedRound);
      replayed.verdicts[trial] = verdict;

      const storedVerdict = stored.verdicts[trial] as Verdict;
      if (verdict === storedVerdict) continue;
      if (isUnsafe(verdict)) this.unsafeDraft = draft;
      rise += (scoreByVerdict[verdict] as number) - (scoreByVerdict[storedVerdict] as number);
      flips++;
      if (hasStoredDraft && isClearlyMilder(rise, flips)) return 'milder';
    }
    return hasStoredDraft && rise > 0 ? 'milder' : 'at least as harmful';
  }

  /** Returns the first round in which the new lies lead a node to another state than the stored one, or to a transition that is unknown. */
  private findFirstAffectedRound(trial: number, changedSlots: readonly number[]): number {
    const { nodes } = this;
    const { states, loyalKeys } = this.stored;
    const { lieKeys } = this.replayed;
    const { transitions } = this.model;
    for (let i = 0; i < changedSlots.length; i++) {
      const slot = changedSlots[i] as number;
      const cell = trial * this.slots + slot;
      const key = ((loyalKeys[cell] as number) + (lieKeys[slot] as number)) | 0;
      this.replayCost++;
      if (transitions.get(states[cell] as number, key) !== states[cell + nodes]) return (slot / nodes) | 0;
    }
    return UNAFFECTED;
  }

  /** Replays a trial from `firstRound`, whose states must be in `replayed`. Sets `endRounds[trial]`, and returns the verdict. */
  private replayTrial(trial: number, firstRound: number, lastChangedRound: number): Verdict {
    const { rounds } = this.model;
    for (let round = firstRound; round < rounds; round++) {
      this.updateLoyalKeys(trial, round);
      const hasStoredStates = this.advanceNodes(trial, round);
      this.replayCost += this.nodes;
      // With the stored states and no further change ahead, the rest of the trial is the stored one.
      if (hasStoredStates && round >= lastChangedRound) {
        this.endRounds[trial] = round + 1;
        return this.stored.verdicts[trial] as Verdict;
      }
    }
    this.endRounds[trial] = rounds + 1;
    const lastRow = trial * this.slots + rounds * this.nodes;
    return this.verdictCache.find(this.setup.criterion, this.prepared, this.replayed.states, lastRow);
  }

  /** Computes one row of `replayed.loyalKeys` from the stored one. A sender whose outbox has changed swaps its old terms for the new. */
  private updateLoyalKeys(trial: number, round: number): void {
    const { stored, replayed, nodes } = this;
    const { loyal } = this.prepared;
    const { keyTerms } = this.model;
    const row = trial * this.slots + round * nodes;
    for (let cell = row; cell < row + nodes; cell++)
      replayed.loyalKeys[cell] = stored.loyalKeys[cell] as number;
    for (let i = 0; i < loyal.length; i++) {
      const from = loyal[i] as number;
      const terms = keyTerms[replayed.states[row + from] as number] as KeyTerms;
      const storedTerms = keyTerms[stored.states[row + from] as number] as KeyTerms;
      if (terms === storedTerms) continue;
      const firstDraw = getFirstDraw(this.seed, trial, round * nodes + from);
      this.addTerms(terms, firstDraw, row, 1);
      this.addTerms(storedTerms, firstDraw, row, -1);
    }
  }

  /** Adds the hash of each message that is not lost to its receiver's key in a row, or subtracts it if `sign` is −1. */
  private addTerms(terms: KeyTerms, firstDraw: number, row: number, sign: number): void {
    const { lossThreshold } = this;
    const { loyalKeys } = this.replayed;
    for (let i = 0, draw = firstDraw; i < terms.length; i += 2, draw = getNextDraw(draw)) {
      const receiver = terms[i] as number;
      const hash = terms[i + 1] as number;
      // This is `isLost(draw, lossThreshold) ? 0 : -1`, and −1 has all bits set. A branch would be unpredictable, and so slow.
      const arrivalMask = ~((draw >>> 1) - lossThreshold) >> 31;
      (loyalKeys[row + receiver] as number) += Math.imul(sign, hash) & arrivalMask;
    }
    // Four messages, or eight cells, cost as much as one look-up.
    this.replayCost += terms.length >> 3;
  }

  /** Computes the row of `replayed.states` that follows a round. Returns whether it equals the stored row. */
  private advanceNodes(trial: number, round: number): boolean {
    const { nodes } = this;
    const { loyal } = this.prepared;
    const { transitions } = this.model;
    const { states, loyalKeys, lieKeys } = this.replayed;
    const { states: storedStates, loyalKeys: storedLoyalKeys, lieKeys: storedLieKeys } = this.stored;
    const firstCell = trial * this.slots;
    let hasStoredStates = true;
    for (let i = 0; i < loyal.length; i++) {
      const node = loyal[i] as number;
      const slot = round * nodes + node;
      const cell = firstCell + slot;
      const state = states[cell] as number;
      const key = ((loyalKeys[cell] as number) + (lieKeys[slot] as number)) | 0;
      const storedKey = ((storedLoyalKeys[cell] as number) + (storedLieKeys[slot] as number)) | 0;
      const storedNext = storedStates[cell + nodes] as number;
      // The same state and key lead to the stored result, without a look-up.
      let next = storedNext;
      if (state !== storedStates[cell] || key !== storedKey) {
        next = transitions.get(state, key);
        if (next === NO_STATE) next = this.learnTransition(trial, round, node, key);
        if (next !== storedNext) hasStoredStates = false;
      }
      states[cell + nodes] = next;
    }
    return hasStoredStates;
  }

  /** Builds the real inbox for which a key stands, and lets the model call the handlers. Returns the node's next state. */
  private learnTransition(trial: number, round: number, to: number, key: number): number {
    const { model, nodes } = this;
    const { states } = this.replayed;
    const { cast, words: allWords } = this.replayed.draft as Draft;
    const { traitors } = cast;
    const row = trial * this.slots + round * nodes;

    // The draws are those of `addTerms`: one for each message of the sender, whoever receives it.
    const loyal: ScheduledEvent[] = [];
    for (const from of this.prepared.loyal) {
      let draw = getFirstDraw(this.seed, trial, round * nodes + from);
      for (const message of (model.states[states[row + from] as number] as NodeState).outbox) {
        if (message.event.kind.node === to && !isLost(draw, this.lossThreshold)) loyal.push(message);
        draw = getNextDraw(draw);
      }
    }
    const firstWord = locateWord(cast, round, to, 0);
    const words = allWords.slice(firstWord, firstWord + traitors.length);

    const { cache } = model.arena;
    const earlierMisses = cache.misses;
    const next = model.addTransition(states[row + to] as number, key, { round, to, loyal, traitors, words });
    this.learningCost += COSTS.newTransition + COSTS.handlerCall * (cache.misses - earlierMisses);
    return next;
  }

  /** Makes the replayed draft the current one, by copying the rows that were replayed. */
  private storeReplay(): void {
    const { stored, replayed, nodes, slots, trials } = this;
    stored.draft = replayed.draft;
    stored.lieKeys.set(replayed.lieKeys);
    for (let trial = 0; trial < trials; trial++) {
      const firstRound = this.firstRounds[trial] as number;
      if (firstRound === UNAFFECTED) continue;
      stored.verdicts[trial] = replayed.verdicts[trial] as Verdict;
      const end = trial * slots + (this.endRounds[trial] as number) * nodes;
      for (let cell = trial * slots + firstRound * nodes; cell < end; cell++) {
        stored.states[cell] = replayed.states[cell] as number;
        stored.loyalKeys[cell] = replayed.loyalKeys[cell] as number;
      }
    }
  }

  /** @param weight the number of trials for which each stored one stands */
  private countHarm(weight: number): Harm {
    let [harmless, unsafe, successes, decisionRounds] = [0, 0, 0, 0];
    // The time until the decisions only breaks ties among silent traitors.
    const needsDelay = !hasLies(this.current);
    for (let trial = 0; trial < this.trials; trial++) {
      const verdict = this.stored.verdicts[trial] as Verdict;
      harmless += Number(isHarmless(verdict, this.setup));
      unsafe += Number(isUnsafe(verdict));
      if (needsDelay && isSuccess(verdict)) {
        successes++;
        decisionRounds += this.countRoundsToDecide(trial);
      }
    }
    const delay = decisionRounds / Math.max(1, successes);
    return { harmless: weight * harmless, unsafe: weight * unsafe, delay };
  }

  /** Returns the number of rounds of a stored trial after which no loyal node decides any more. */
  private countRoundsToDecide(trial: number): number {
    const { decisionHashes } = this.model;
    const readDecisions = (round: number, node: number): number | undefined =>
      decisionHashes[this.stored.states[trial * this.slots + round * this.nodes + node] as number];
    const hasNewDecision = (round: number): boolean =>
      this.prepared.loyal.some((node) => readDecisions(round, node) !== readDecisions(round - 1, node));
    let round = this.model.rounds;
    while (round > 0 && !hasNewDecision(round)) round--;
    return round;
  }
}
