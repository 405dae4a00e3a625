/*
 * Keeps every round of some trials of one script. A changed script is replayed from the first round in which it makes a node's state
 * differ, and only until the states are the same again. The losses depend on the trial, the round and the sender, so both scripts meet
 * the same ones.
 */
import type { NodeEnd } from '../../../model/system.js';
import { mix, PairTable } from '../../../util/algorithms/pair-table.js';
import { specifications } from '../../built-ins/specification.js';
import { markStoppedNodes } from '../../faults/faulty-nodes.js';
import { judgeEnd } from '../../question/criterion.js';
import { isUserError } from '../../shrink/goals.js';
import type { Setup } from '../../trials/set-up.js';
import { type Harm, scoreHarm } from '../harm.js';
import type { Lockstep, NodeState, Timed } from './lockstep.js';
import {
  type Draft,
  type Effort,
  getFirstDraw,
  getNextDraw,
  hasLies,
  isClearRise,
  MOST_TRIALS,
  type Runs,
  toThreshold,
} from './runs.js';
import type { Word } from './vocabulary.js';

/** The bits of a verdict. The first keeps it positive. */
const [JUDGED, SUCCESS, UNSAFE] = [1, 2, 4];

/** Costs in look-ups: of a change, a missing entry, a call of a handler, a verdict, and the unit of `work`. */
const COSTS = { change: 50, entry: 100, handler: 150, verdict: 300, trial: 1_000 };

/**
 * The `work` for all turns of a line, with the default number of `plans`: so much for each link and round, within bounds. A user's
 * protocol gets more, since the search was not tried on it.
 */
const BUDGET = { perLink: 45, least: { builtIn: 10_000, own: 24_000 }, most: 40_000 };

/** That budget is for up to this many loss rates. With more, it grows in proportion, by at most this factor. */
const WIDTH = { rates: 4, most: 2 };

/** Once missing entries take more than this share of the work, fewer scripts get fewer trials. */
const MOST_LEARNING = 0.7;

/** Runs are judged by the tally of their decisions once this many have confirmed that the tally settles the verdict. */
const CONFIRMATIONS = 300;

/** Indexed by `(trial * (rounds + 1) + round) * nodes + node`. The keys are without the lies. */
class Rows {
  readonly states: Int32Array;
  readonly keys: Int32Array;
  readonly verdicts: Uint8Array;
  /** By round and receiver, the part of the key that the lies make. */
  readonly lies: Int32Array;
  draft!: Draft;

  constructor(trials: number, size: number) {
    [this.states, this.keys] = [new Int32Array(trials * size), new Int32Array(trials * size)];
    [this.verdicts, this.lies] = [new Uint8Array(trials), new Int32Array(size)];
  }
}

export class StoredRuns implements Runs {
  readonly isCheap = true;
  readonly model: Lockstep;
  witness: Draft | null = null;
  /** Whether a property has read more of a node than its decisions. */
  private readsStates = false;
  private lookUps = 0;
  /** The cost of the missing entries, with their handlers. */
  private learning = 0;
  private readonly share: number;
  private readonly nodes: number;
  private readonly size: number;
  private readonly kept: Rows;
  private readonly tried: Rows;
  /** For each trial, the rounds between which `tried` differs from `kept`. */
  private readonly spans: Int32Array;
  private readonly verdicts = new PairTable();
  /** Verdicts by how many nodes have each input and each decision. */
  private readonly tallies = new PairTable();
  private doubts = CONFIRMATIONS;
  /** Of the script that is tried: its loyal nodes, their first states, and hashes of those and of the inputs. */
  private loyal: number[] = [];
  private starts: number[] = [];
  private castHash = 0;
  private inputTally = 0;
  private setup!: Setup;
  private trials = 0;
  private seed = 0;
  private threshold = 0;
  /** By verdict. Lower is more harmful. */
  private scores: readonly number[] = [];

  /** @param share multiplies the budget */
  constructor(model: Lockstep, share: number) {
    this.model = model;
    this.share = share;
    this.nodes = model.arena.nodes.length;
    this.size = (model.rounds + 1) * this.nodes;
    [this.kept, this.tried] = [new Rows(MOST_TRIALS, this.size), new Rows(MOST_TRIALS, this.size)];
    this.spans = new Int32Array(2 * MOST_TRIALS);
  }

  get work(): number {
    return (this.lookUps + this.learning) / COSTS.trial;
  }

  get draft(): Draft {
    return this.kept.draft;
  }

  getEffort(rates: number): Effort {
    const wanted = BUDGET.perLink * this.model.rounds * this.nodes ** 2;
    const least =
      BUDGET.least[specifications.has(this.model.arena.problem.system.outcomes) ? 'builtIn' : 'own'];
    const width = Math.min(WIDTH.most, Math.max(1, rates / WIDTH.rates));
    const budget = this.share * width * Math.min(BUDGET.most, Math.max(least, wanted));
    const ease = Math.min(1, (1 - this.learning / (this.lookUps + this.learning)) / (1 - MOST_LEARNING));
    return { budget, scale: Math.min(1, Math.sqrt(this.share * ease)), changes: Infinity };
  }

  load(draft: Draft, setup: Setup, trials: number, seed: number): Harm {
    const { kept } = this;
    const loss = setup.system.network.loss as number;
    const isHarmless = (verdict: number): boolean =>
      setup.seeksHarm ? verdict < UNSAFE : (verdict & SUCCESS) > 0;
    const judge = (verdict: number): Harm => ({
      harmless: Number(isHarmless(verdict)),
      unsafe: Number(verdict >= UNSAFE),
    });
    if (setup !== this.setup)
      this.scores = Array.from({ length: 2 * UNSAFE }, (_, one) => scoreHarm(judge(one)));
    [this.setup, this.trials, this.seed, this.threshold] = [
      setup,
      loss === 0 ? 1 : trials,
      seed,
      toThreshold(loss),
    ];
    this.loyal = this.model.arena.nodes.filter((node) => !draft.cast.traitors.includes(node));
    for (const rows of [kept.states, kept.keys, kept.lies]) rows.fill(0, 0, this.trials * this.size);
    kept.verdicts.fill(0, 0, this.trials);
    kept.draft = { cast: null as never, words: [] };
    this.attempt(draft, true);
    if (kept.draft !== draft) {
      [kept.draft, this.trials] = [draft, 0];
      return { harmless: trials, unsafe: 0 };
    }
    let [harmless, unsafe, successes, rounds] = [0, 0, 0, 0];
    const isSilent = !hasLies(draft);
    for (let trial = 0; trial < this.trials; trial++) {
      const verdict = kept.verdicts[trial] as number;
      harmless += Number(isHarmless(verdict));
      unsafe += Number(verdict >= UNSAFE);
      if (isSilent && verdict & SUCCESS)
        [successes, rounds] = [successes + 1, rounds + this.findLastDecision(trial)];
    }
    const times = trials / this.trials;
    return { harmless: times * harmless, unsafe: times * unsafe, delay: rounds / Math.max(1, successes) };
  }

  attempt(draft: Draft, isFirst = false): void {
    try {
      if (this.trials > 0 && this.replayAll(draft, isFirst)) this.keep(draft);
    } catch (error) {
      if (!isUserError(error) || !hasLies(draft)) throw error;
    }
  }

  /** Returns the last round of a kept trial in which a node decides. */
  private findLastDecision(trial: number): number {
    const { decisions } = this.model;
    const read = (round: number, node: number): number | undefined =>
      decisions[this.kept.states[trial * this.size + round * this.nodes + node] as number];
    let round = this.model.rounds;
    while (round > 0 && this.loyal.every((node) => read(round, node) === read(round - 1, node))) round--;
    return round;
  }

  /** Replays the trials into `tried`, and returns whether to keep them. */
  private replayAll(draft: Draft, isFirst: boolean): boolean {
    const { kept, tried, nodes, size, spans, scores, model, loyal, trials } = this;
    const { traitors } = draft.cast;
    const isRecast = draft.cast !== kept.draft.cast;
    if (draft.cast !== tried.draft?.cast) {
      this.starts = model.begin(draft.cast);
      this.castHash = this.starts.reduce(mix, 0);
      this.inputTally = loyal.reduce(
        (sum, node) => (sum + mix(model.identify(draft.cast.inputs[node]), 2)) | 0,
        0,
      );
    }
    tried.draft = draft;
    tried.lies.set(kept.lies);
    // The rounds and receivers whose lies have changed.
    const changed: number[] = [];
    for (let at = 0, { words } = draft, old = kept.draft.words; at < words.length; at++) {
      if (words[at] === old[at]) continue;
      const slot = Math.floor(at / traitors.length);
      let key = 0;
      for (let seat = 0; seat < traitors.length; seat++) {
        at = slot * traitors.length + seat;
        key =
          (key + model.hashWord(words[at] as Word, Math.floor(slot / nodes), traitors[seat] as number)) | 0;
      }
      tried.lies[slot] = key;
      if (key !== kept.lies[slot] && !traitors.includes(slot % nodes)) changed.push(slot);
    }
    const last = isRecast ? model.rounds : Math.floor((changed.at(-1) ?? 0) / nodes);

    let [rise, flips] = [0, 0];
    this.lookUps += COSTS.change;
    for (let trial = 0; trial < trials; trial++) {
      const base = trial * size;
      let first = isRecast ? 0 : -1;
      for (let i = 0; first < 0 && i < changed.length; i++) {
        const slot = changed[i] as number;
        const key = ((kept.keys[base + slot] as number) + (tried.lies[slot] as number)) | 0;
        if (model.table.get(kept.states[base + slot] as number, key) !== kept.states[base + slot + nodes])
          first = (slot / nodes) | 0;
        this.lookUps++;
      }
      spans[2 * trial] = first;
      if (first < 0) continue;
      for (let node = 0, at = base + first * nodes; node < nodes; node++)
        tried.states[at + node] = (isRecast ? this.starts[node] : kept.states[at + node]) as number;
      const verdict = this.replay(trial, first, last, loyal);
      tried.verdicts[trial] = verdict;
      if (verdict === kept.verdicts[trial]) continue;
      if (verdict & UNSAFE) this.witness = draft;
      rise += (scores[verdict] as number) - (scores[kept.verdicts[trial] as number] as number);
      if (!isFirst && isClearRise(rise, ++flips)) return false;
    }
    return isFirst || rise <= 0;
  }

  private keep(draft: Draft): void {
    const { kept, tried, nodes, size, spans, trials } = this;
    kept.draft = draft;
    kept.lies.set(tried.lies);
    for (let trial = 0; trial < trials; trial++) {
      const first = spans[2 * trial] as number;
      if (first < 0) continue;
      kept.verdicts[trial] = tried.verdicts[trial] as number;
      const end = trial * size + (spans[2 * trial + 1] as number) * nodes;
      for (let at = trial * size + first * nodes; at < end; at++) {
        kept.states[at] = tried.states[at] as number;
        kept.keys[at] = tried.keys[at] as number;
      }
    }
  }

  /** Returns the verdict of a trial. No lie has changed after the round `last`. */
  private replay(trial: number, first: number, last: number, loyal: readonly number[]): number {
    const { nodes, model } = this;
    const { posts, table, rounds } = model;
    const { states, keys, lies } = this.tried;
    const { states: oldStates, keys: oldKeys, lies: oldLies } = this.kept;
    let at = trial * this.size + first * nodes;
    for (let round = first; round < rounds; round++, at += nodes) {
      // Only the senders whose messages have changed alter the keys.
      for (let node = 0; node < nodes; node++) keys[at + node] = oldKeys[at + node] as number;
      for (let i = 0; i < loyal.length; i++) {
        const from = loyal[i] as number;
        const post = posts[states[at + from] as number] as Int32Array;
        const oldPost = posts[oldStates[at + from] as number] as Int32Array;
        if (post === oldPost) continue;
        const seed = getFirstDraw(this.seed, trial, round * nodes + from);
        this.deliver(post, seed, at, 1);
        this.deliver(oldPost, seed, at, -1);
      }
      let isSame = round >= last;
      for (let i = 0; i < loyal.length; i++) {
        const node = loyal[i] as number;
        const state = states[at + node] as number;
        const key = ((keys[at + node] as number) + (lies[round * nodes + node] as number)) | 0;
        let next = oldStates[at + nodes + node] as number;
        const oldKey = ((oldKeys[at + node] as number) + (oldLies[round * nodes + node] as number)) | 0;
        if (state !== oldStates[at + node] || key !== oldKey) {
          const found = table.get(state, key) || this.learn(trial, round, node, key);
          if (found !== next) isSame = false;
          next = found;
        }
        states[at + nodes + node] = next;
      }
      this.lookUps += nodes;
      this.spans[2 * trial + 1] = round + 1;
      if (isSame) return this.kept.verdicts[trial] as number;
    }
    this.spans[2 * trial + 1] = rounds + 1;
    return this.findVerdict(at);
  }

  /** @param at where the last states of a trial begin */
  private findVerdict(at: number): number {
    const { loyal, model } = this;
    const { states } = this.tried;
    let [hash, tally] = [0, 0];
    for (let i = 0; i < loyal.length; i++) {
      const state = states[at + (loyal[i] as number)] as number;
      const own = this.readsStates ? mix(state, 0) : (model.decisions[state] as number);
      hash = (Math.imul(hash, 0x01000193) + own) | 0;
      tally = (tally + own) | 0;
    }
    const alike = this.tallies.get(this.inputTally, tally);
    if (alike > 0 && this.doubts <= 0) return alike;
    const known = this.verdicts.get(this.castHash, hash);
    if (known > 0) return known;
    const verdict = this.judge(at, hash);
    if (alike === 0) this.tallies.add(this.inputTally, tally, verdict);
    else this.doubts += alike === verdict ? -1 : Infinity;
    return verdict;
  }

  private deliver(post: Int32Array, seed: number, at: number, sign: number): void {
    const { threshold } = this;
    const { keys } = this.tried;
    for (let i = 0, draw = seed; i < post.length; i += 2, draw = getNextDraw(draw)) {
      // All bits are set if it arrives. A branch would be unpredictable, and so slow.
      const mask = ~((draw >>> 1) - threshold) >> 31;
      (keys[at + (post[i] as number)] as number) += Math.imul(sign, post[i + 1] as number) & mask;
    }
    this.lookUps += post.length >> 3;
  }

  /** Adds the missing entry for a node of a trial to the model's table, and returns the node's next state. */
  private learn(trial: number, round: number, to: number, key: number): number {
    const { model, nodes } = this;
    const { draft, states } = this.tried;
    const { traitors } = draft.cast;
    const [at, slot] = [trial * this.size + round * nodes, (round * nodes + to) * traitors.length];
    const words = draft.words.slice(slot, slot + traitors.length);
    const heard: Timed[] = [];
    for (const from of this.loyal) {
      let draw = getFirstDraw(this.seed, trial, round * nodes + from);
      for (const message of (model.states[states[at + from] as number] as NodeState).outbox) {
        if (message.event.kind.node === to && draw >>> 1 >= this.threshold) heard.push(message);
        draw = getNextDraw(draw);
      }
    }
    const { misses } = model.arena.cache;
    const next = model.learn({ state: states[at + to] as number, key, round, to }, heard, traitors, words);
    this.learning += COSTS.entry + COSTS.handler * (model.arena.cache.misses - misses);
    return next;
  }

  private judge(at: number, hash: number): number {
    const { arena, states } = this.model;
    const { cast } = this.tried.draft;
    const { readsStates } = this;
    const nodes = this.starts.map((start, node): NodeEnd => {
      const { end } = (
        states[cast.traitors.includes(node) ? start : (this.tried.states[at + node] as number)] as NodeState
      ).local;
      return readsStates ? end : this.watch(end);
    });
    const system = arena.buildSystem(cast);
    const { success, unsafe } = judgeEnd(this.setup.criterion, system, markStoppedNodes(system, { nodes }));
    const verdict = JUDGED + Number(success) * SUCCESS + Number(unsafe) * UNSAFE;
    this.lookUps += COSTS.verdict;
    if (this.readsStates) this.doubts = Infinity;
    return readsStates === this.readsStates ? this.verdicts.add(this.castHash, hash, verdict) : verdict;
  }

  /** Notes whether a property reads more than the decisions. */
  private watch(end: NodeEnd): NodeEnd {
    const get = (target: NodeEnd, key: keyof NodeEnd): unknown => {
      this.readsStates ||= key === 'state';
      return target[key];
    };
    return new Proxy(end, { get });
  }
}
