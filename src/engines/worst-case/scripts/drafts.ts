/* Generates and changes the scripts of `local-search.ts`. */

import type { Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import { listLiveNodes } from '../../faults/faulty-nodes.js';
import { placeFaulty } from '../../faults/suspects.js';
import type { Cast } from '../../fuzz/timed/arena.js';
import { takesInput } from '../../question/input-values.js';
import type { Random } from '../../random/random.js';
import type { Lie } from '../../simulate/simulation.js';
import type { Script } from '../../trials/scenario.js';
import type { Setup } from '../../trials/set-up.js';
import type { Draft } from './runs.js';
import type { Vocabulary, Word } from './vocabulary.js';

/** A *voice* chooses a word on any link: it is an index among those of the link, or from `PLANNED` on, among those of plans. */
const [SILENCE, PLANNED] = [-1, 5_040];

/** The probabilities of the kinds of voice. The rest is for any word of a loyal node. */
const VOICES = { silence: 0.15, input: 0.6, planned: 0.07 };

/** The probabilities of the choices in `vary` and `draw`. */
const CHANGE = { input: 0.1, copy: 0.3, fromStart: 0.15, nextRound: 0.2, oneReceiver: 0.7, oneSeat: 0.3 };
const SPLIT = { late: 0.3, sameTraitors: 0.7, scattered: 0.15, keepRest: 0.4, newVoices: 0.4, newCut: 0.4 };

const MOST_ALTERNATIVES = 4;

export const isMixed = ({ cast }: Draft): boolean =>
  new Set(cast.inputs.filter((input, node) => input !== null && !cast.traitors.includes(node))).size > 1;

export function toScript({ cast, words }: Draft): Script {
  const { traitors, inputs } = cast;
  const lies = words.flatMap((word, at) => {
    const slot = Math.floor(at / traitors.length);
    const [from, to] = [traitors[at % traitors.length] as number, slot % inputs.length];
    const round = Math.floor(slot / inputs.length) + 1;
    return traitors.includes(to) ? [] : word.lies.map((lie) => ({ ...lie, from, to, round }));
  });
  return { kind: 'script', cast, lies: lies.sort((a, b) => a.time - b.time || a.from - b.from) };
}

export class DraftWriter {
  readonly vocabulary: Vocabulary;
  /** Without lies, it only varies the positions and the inputs. */
  mayLie = false;
  private readonly setup: Setup;
  private readonly traitors: number;
  private readonly random: Random;
  private readonly live: readonly number[];
  private readonly nodes: number;
  private readonly rounds: number;

  constructor(vocabulary: Vocabulary, setup: Setup, traitors: number, random: Random) {
    this.vocabulary = vocabulary;
    this.setup = setup;
    this.traitors = traitors;
    this.random = random;
    this.live = listLiveNodes(setup.system);
    this.nodes = setup.system.nodes;
    this.rounds = vocabulary.starts.length;
  }

  /** Writes the script with these lies, except forgeries. */
  follow(cast: Cast, lies: readonly Lie[] = []): Draft {
    const { vocabulary, nodes } = this;
    const { traitors } = cast;
    const words: Word[] = Array(this.rounds * nodes * traitors.length).fill(vocabulary.silence);
    const locate = ({ time, to, from }: Lie): number =>
      (vocabulary.findRound(time) * nodes + to) * traitors.length + traitors.indexOf(from);
    for (const [at, own] of groupBy(lies, locate))
      words[at] = vocabulary.intern(own.map(({ message, sent, time }) => ({ message, sent, time })));
    return this.finish(cast, words);
  }

  /**
   * Draws a *split*: the nodes form two camps with an input each, and the traitors tell each camp one thing in each round, often what it
   * wants to hear.
   *
   * @param parent may keep its traitors, and some of its first or last rounds
   */
  draw(parent?: Draft): Draft {
    const { random, live, rounds } = this;
    const first = parent && random.chance(SPLIT.late) ? random.below(rounds) : 0;
    const traitors =
      parent && (first > 0 || random.chance(SPLIT.sameTraitors))
        ? parent.cast.traitors
        : this.drawTraitors(parent?.cast.traitors.length ?? this.traitors);
    const offset = random.chance(0.5) ? 0 : random.below(live.length);
    const isScattered = random.chance(SPLIT.scattered);
    const places: number[] = [];
    for (const [i, node] of live.entries())
      places[node] = isScattered ? random.below(live.length) : (i + offset) % live.length;
    // Only a close vote can be split, so cuts near the middle are the most likely.
    let cut = Math.round(((random.fraction() + random.fraction()) * live.length) / 2);
    let voices = this.drawSides();
    const findVoice = (node: number): number => voices[Number((places[node] ?? 0) >= cut)] as number;
    const cast = parent && first > 0 ? parent.cast : this.assignInputs(traitors, findVoice);

    const words = [...(parent ?? this.follow(cast)).words];
    for (let round = first; this.mayLie && round < rounds; round++) {
      if (parent && round > first && random.chance(SPLIT.keepRest)) break;
      if (random.chance(SPLIT.newVoices)) voices = [this.drawVoice(), this.drawVoice()];
      if (random.chance(SPLIT.newCut))
        cut = random.pick([cut - 1, cut + 1, 0, 1, 2, random.below(live.length)]);
      for (const to of live)
        for (const seat of traitors.keys()) this.write(words, traitors, round, to, seat, findVoice(to));
    }
    return this.finish(cast, words);
  }

  /** Lists the classic splits. Each threshold is tried for all traitors together, and then `drawn` times each has its own. */
  listSteadySplits(drawn: number): Draft[] {
    const { live, traitors: count, random } = this;
    const loyalCount = live.length - count;
    const drawThreshold = (): number =>
      random.chance(0.7) ? Math.floor(loyalCount / 2) - 1 + random.below(3) : random.below(loyalCount + 1);
    return [
      ...this.listEnds().flatMap((traitors) =>
        Array.from({ length: loyalCount - 1 }, (_, i) => this.split(traitors, [1, 0], () => i + 1)),
      ),
      ...Array.from({ length: drawn }, () =>
        this.split(this.drawTraitors(count), this.drawSides(), drawThreshold),
      ),
    ];
  }

  /**
   * Lists the classic splits that divide the loyal nodes almost evenly. The first traitor has a threshold of its own, so that the others
   * can leave a majority of one, which a single loss overturns.
   */
  listCloseSplits(): Draft[] {
    const half = Math.floor((this.live.length - this.traitors) / 2);
    const thresholds = [half - 1, half, half + 1];
    return this.listEnds().flatMap((traitors) =>
      thresholds.flatMap((first) =>
        (traitors.length > 1 ? thresholds : [first]).map((other) =>
          this.split(traitors, [1, 0], (seat) => (seat === 0 ? first : other)),
        ),
      ),
    );
  }

  /** Changes an input or what some nodes are told, or treats one node like another. */
  vary(draft: Draft): Draft {
    const { random, rounds, nodes } = this;
    const { values, system } = this.setup;
    const { traitors, inputs } = draft.cast;
    const loyal = this.live.filter((node) => !traitors.includes(node));
    if (loyal.length === 0) return draft;
    const [node, other] = [random.pick(loyal), random.pick(loyal)];
    const give = (input: Value): Cast =>
      input === inputs[node] || values === null || !takesInput(system, node)
        ? draft.cast
        : { traitors, inputs: inputs.with(node, input) };
    if (!this.mayLie || traitors.length === 0 || random.chance(CHANGE.input))
      return { cast: give(values && random.pick(values)), words: draft.words };

    const words = [...draft.words];
    const first = random.chance(CHANGE.fromStart) ? 0 : random.below(rounds);
    let end = first + 1;
    if (random.chance(CHANGE.copy)) {
      end += random.below(rounds - first);
      for (let round = first; round < end; round++) {
        const source = (round * nodes + other) * traitors.length;
        words.copyWithin((round * nodes + node) * traitors.length, source, source + traitors.length);
      }
      const copiesInput = first === 0 && takesInput(system, other) && random.chance(0.5);
      return { cast: copiesInput ? give(inputs[other] as Value) : draft.cast, words };
    }
    while (end < rounds && random.chance(CHANGE.nextRound)) end++;
    const share = random.pick([0.5, 1]);
    const receivers = random.chance(CHANGE.oneReceiver) ? [node] : loyal.filter(() => random.chance(share));
    const seats = random.chance(CHANGE.oneSeat) ? [random.below(traitors.length)] : [...traitors.keys()];
    const voice = this.drawVoice();
    for (let round = first; round < end; round++)
      for (const to of receivers)
        for (const seat of seats) this.write(words, traitors, round, to, seat, voice);
    return this.finish(draft.cast, words);
  }

  /**
   * Lists the scripts in which the traitors tell one node something else in one round: nothing, or one of the usual words. In the last
   * one, it swaps all its lies up to that round with another node, which keeps the size of each camp.
   */
  listAlternatives(draft: Draft, round: number, to: number): Draft[] {
    const { nodes } = this;
    const { cast } = draft;
    const seats = cast.traitors.length;
    if (!this.mayLie || seats === 0 || cast.traitors.includes(to)) return [];
    const usual = this.vocabulary
      .listWords(round, cast.traitors[0] as number, to)
      .slice(0, MOST_ALTERNATIVES);
    const retold = [SILENCE, ...usual.keys()].map((voice) => {
      const words = [...draft.words];
      for (let seat = 0; seat < seats; seat++) this.write(words, cast.traitors, round, to, seat, voice);
      return this.finish(cast, words);
    });
    const read = (node: number): Word | undefined => draft.words[(round * nodes + node) * seats];
    const partners = this.live.filter((node) => !cast.traitors.includes(node) && read(node) !== read(to));
    if (partners.length === 0) return retold;
    const partner = this.random.pick(partners);
    const words = draft.words.map((word, at) => {
      const node = Math.floor(at / seats) % nodes;
      const source = node === to ? partner : node === partner ? to : node;
      return at < (round + 1) * nodes * seats ? (draft.words[at + (source - node) * seats] as Word) : word;
    });
    return [...retold, { cast, words }];
  }

  /** Lists the scripts in which a loyal node has another input. */
  listRecasts({ cast: { traitors, inputs }, words }: Draft, node: number): Draft[] {
    const { values, system } = this.setup;
    if (!this.live.includes(node) || traitors.includes(node) || !takesInput(system, node)) return [];
    return (values ?? [])
      .filter((input) => input !== inputs[node])
      .slice(0, MOST_ALTERNATIVES)
      .map((input) => ({ cast: { traitors, inputs: inputs.with(node, input) }, words }));
  }

  equalizeInputs({ cast, words }: Draft): Draft {
    const [side] = this.drawSides();
    return { cast: this.assignInputs(cast.traitors, () => side as number), words };
  }

  /** Draws one or two values, and gives them to the nodes at random. */
  drawCast(traitors: readonly number[]): Cast {
    const [sides, share] = [this.drawSides(), this.random.fraction()];
    return this.assignInputs(traitors, () => sides[Number(this.random.chance(share))] as number);
  }

  /**
   * Writes a *classic split*: in every round, a traitor argues for one value to the loyal nodes below its threshold, and for another to
   * the rest. A further threshold for the first seat divides the inputs.
   */
  private split(
    traitors: readonly number[],
    sides: readonly number[],
    chooseThreshold: (seat: number) => number,
  ): Draft {
    const loyal = this.live.filter((node) => !traitors.includes(node));
    const divide = (threshold: number) => (node: number) =>
      sides[Number(loyal.indexOf(node) >= threshold)] as number;
    const cast = this.assignInputs(traitors, divide(chooseThreshold(0)));
    const words = [...this.follow(cast).words];
    for (const seat of traitors.keys()) {
      const findVoice = divide(chooseThreshold(seat));
      for (let round = 0; round < this.rounds; round++)
        for (const to of loyal) this.write(words, traitors, round, to, seat, findVoice(to));
    }
    return this.finish(cast, words);
  }

  /** Places the traitors at the first live nodes, and at the last. */
  private listEnds(): number[][] {
    const { live, traitors: count } = this;
    return [live.slice(0, count), live.slice(-count)].map((end) => this.place(end));
  }

  /** Draws the positions of two values, which are also the voices that argue for them. */
  private drawSides(): number[] {
    const count = Math.max(2, this.setup.values?.length ?? 0);
    const side = this.random.below(count);
    return [side, (side + 1 + this.random.below(count - 1)) % count];
  }

  private assignInputs(traitors: readonly number[], findSide: (node: number) => number): Cast {
    const { system, values } = this.setup;
    const choose = (own: Value, node: number): Value =>
      values && takesInput(system, node) ? (values[findSide(node) % values.length] as Value) : own;
    return { traitors, inputs: system.inputs.map(choose) };
  }

  /** Leaders take their turns from the first node or from the last. */
  private drawTraitors(count: number): number[] {
    const { random, live } = this;
    const [first, last] = [live.slice(0, count + 1), live.slice(-count - 1)];
    const candidates = random.pick([live, first, first, last]);
    const placed = new Set<number>();
    while (placed.size < count) placed.add(random.pick(candidates));
    return this.place(live.filter((node) => placed.has(node)));
  }

  private place(drawn: readonly number[]): number[] {
    return placeFaulty(this.setup.system, drawn, this.traitors);
  }

  private drawVoice(): number {
    const { random } = this;
    const chance = random.fraction() - VOICES.silence;
    if (chance < 0) return SILENCE;
    if (chance < VOICES.input) return random.below(this.setup.values?.length ?? 2);
    return random.below(PLANNED) + (chance < VOICES.input + VOICES.planned ? PLANNED : 0);
  }

  private write(
    words: Word[],
    traitors: readonly number[],
    round: number,
    to: number,
    seat: number,
    voice: number,
  ): void {
    const { vocabulary } = this;
    const planned = voice >= PLANNED ? vocabulary.planned[round] : undefined;
    const known = planned?.length ? planned : vocabulary.listWords(round, traitors[seat] as number, to);
    const word = voice === SILENCE ? undefined : known[voice % known.length];
    words[(round * this.nodes + to) * traitors.length + seat] = word ?? vocabulary.silence;
  }

  private finish(cast: Cast, words: readonly Word[]): Draft {
    const { vocabulary } = this;
    if (!vocabulary.hasSignatures) return { cast, words };
    return { cast, words: words.map((word) => vocabulary.removeForgeries(word, cast.traitors)) };
  }
}
