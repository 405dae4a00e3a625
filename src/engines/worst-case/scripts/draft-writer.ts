/*
 * Proposes scripts of lies to the search: new ones, and small changes of those that it has. They are *drafts*, which hold one *word* for
 * each round, receiver and traitor (`draft.ts`). A word is all that the traitor says there, and a traitor's *seat* is its index among the
 * traitors.
 *
 * A new draft is a *split*, the usual attack on agreement: the loyal nodes form two *camps* with different inputs, and the traitors tell
 * each camp something else. For example, `listClassicSplits` has this draft for four nodes that vote once on a bit:
 *
 *   node                    0   1   2   3
 *   input                   1   1   0   (traitor)
 *   node 3's vote to it     1   1   0
 *
 * `vary` might then give node 1 the input 0, make node 3 silent towards node 0, or tell node 2 whatever node 0 is told.
 */
import type { Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import { listLiveNodes } from '../../faults/faulty-nodes.js';
import { placeFaulty } from '../../faults/suspects.js';
import type { Cast } from '../../fuzz/timed/arena.js';
import { takesInput } from '../../question/input-values.js';
import type { Random } from '../../random/random.js';
import type { Lie } from '../../simulate/simulation.js';
import type { Setup } from '../../trials/set-up.js';
import { type Draft, locateWord } from './draft.js';
import type { Vocabulary, Word } from './vocabulary.js';

/**
 * Chooses a word in any round and on any link, although those have different words on offer. It is one of:
 *
 * - `SILENCE`.
 * - An index into `Vocabulary.listWords`, modulo its length. Voice 0 usually argues for the first possible input, voice 1 for the second.
 * - From `FIRST_PLAN_VOICE` on, an index into `Vocabulary.planWords` in the same way, if the round has any.
 */
type Voice = number;

const SILENCE: Voice = -1;

/** Every length up to 10 divides it, so a random index below it favours no word of a short list. */
const FIRST_PLAN_VOICE: Voice = 5_040;

/** The voices for two camps. */
type VoicePair = readonly [Voice, Voice];

/** The classic splits give the second possible input to the lower nodes, and the first to the others. */
const CLASSIC_VOICES: VoicePair = [1, 0];

/** Divides the nodes: those whose rank is below the cut are in the first camp. */
interface Camps {
  /** By node. */
  readonly ranks: readonly number[];
  cut: number;
  voices: VoicePair;
}

const findVoice = ({ ranks, cut, voices }: Camps, node: number): Voice =>
  (ranks[node] ?? 0) < cut ? voices[0] : voices[1];

/**
 * The probabilities that a random voice is silence, argues for an input, or is that of a plan. The rest is for any word of a loyal node.
 */
const VOICE_CHANCES = { silence: 0.15, input: 0.6, plan: 0.07 };

/** The probabilities of the choices in `drawSplit`. */
const SPLIT_CHANCES = {
  keepFirstRounds: 0.3,
  keepTraitors: 0.7,
  scatterCamps: 0.15,
  keepRemainingRounds: 0.4,
  newVoices: 0.4,
  newCut: 0.4,
};

/** The probabilities of the choices in `vary`. */
const CHANGE_CHANCES = {
  input: 0.1,
  fromFirstRound: 0.15,
  copy: 0.3,
  furtherRound: 0.2,
  oneReceiver: 0.7,
  oneTraitor: 0.3,
};

/** The probability that a random classic split has its cut within one node of the middle. */
const CLOSE_CUT_CHANCE = 0.7;

/** The most words or inputs that are tried in one place. */
const MOST_ALTERNATIVES = 4;

export class DraftWriter {
  readonly vocabulary: Vocabulary;
  /** While it is false, `drawSplit` and `vary` choose only the traitors and the inputs, and `listOtherLies` lists nothing. */
  mayLie = false;
  /** Has the system, and in `values` the possible inputs, which are null if the inputs are fixed. */
  private readonly setup: Setup;
  private readonly traitorCount: number;
  private readonly random: Random;
  /** The nodes that are not down from the start. */
  private readonly live: readonly number[];
  private readonly nodes: number;
  private readonly rounds: number;

  constructor(vocabulary: Vocabulary, setup: Setup, traitorCount: number, random: Random) {
    this.vocabulary = vocabulary;
    this.setup = setup;
    this.traitorCount = traitorCount;
    this.random = random;
    this.live = listLiveNodes(setup.system);
    this.nodes = setup.system.nodes;
    this.rounds = vocabulary.rounds;
  }

  /**
   * Returns the draft that has these lies, except forgeries. Without any, its traitors are silent.
   *
   * @param cast the traitors, and each node's input
   */
  createDraft(cast: Cast, lies: readonly Lie[] = []): Draft {
    const { vocabulary } = this;
    const { traitors } = cast;
    const words: Word[] = Array(this.rounds * this.nodes * traitors.length).fill(vocabulary.silence);
    const locate = ({ time, to, from }: Lie): number =>
      locateWord(cast, vocabulary.findArrivalRound(time), to, traitors.indexOf(from));
    for (const [index, group] of groupBy(lies, locate))
      words[index] = vocabulary.intern(group.map(({ message, sent, time }) => ({ message, sent, time })));
    return this.removeForgeries({ cast, words });
  }

  /**
   * Draws a random split. At first each camp is told what it wants to hear, but the voices and the cut may change from round to round.
   *
   * @param parent may keep its traitors, and some of its first or last rounds
   */
  drawSplit(parent?: Draft): Draft {
    const { random, rounds } = this;
    const firstRound = parent && random.chance(SPLIT_CHANCES.keepFirstRounds) ? random.below(rounds) : 0;
    // The parent's first rounds make sense only with its traitors and inputs.
    const keptCast = firstRound > 0 ? parent?.cast : undefined;
    const traitors =
      parent && (keptCast || random.chance(SPLIT_CHANCES.keepTraitors))
        ? parent.cast.traitors
        : this.drawTraitors(parent?.cast.traitors.length ?? this.traitorCount);
    const camps = this.drawCamps();
    const cast = keptCast ?? this.assignInputs(traitors, (node) => findVoice(camps, node));

    const words = [...(parent ?? this.createDraft(cast)).words];
    for (let round = firstRound; this.mayLie && round < rounds; round++) {
      if (parent && round > firstRound && random.chance(SPLIT_CHANCES.keepRemainingRounds)) break;
      this.shiftCamps(camps);
      for (const to of this.live)
        for (const seat of traitors.keys()) this.setWord(words, cast, round, to, seat, findVoice(camps, to));
    }
    return this.removeForgeries({ cast, words });
  }

  /**
   * Lists *classic splits*, whose camps and voices are the same in every round. First comes every cut, with the traitors at the first nodes
   * and at the last. Then come `randomCount` splits in which each traitor has a random cut of its own.
   */
  listClassicSplits(randomCount: number): Draft[] {
    const { live, traitorCount, random } = this;
    const loyalCount = live.length - traitorCount;
    const drawCut = (): number =>
      random.chance(CLOSE_CUT_CHANCE) ? random.pick(this.listCloseCuts()) : random.below(loyalCount + 1);
    const systematic = this.listOuterTraitors().flatMap((traitors) =>
      Array.from({ length: loyalCount - 1 }, (_, i) =>
        this.writeClassicSplit(traitors, CLASSIC_VOICES, () => i + 1),
      ),
    );
    const drawn = Array.from({ length: randomCount }, () =>
      this.writeClassicSplit(this.drawTraitors(traitorCount), this.drawOpposedVoices(), drawCut),
    );
    return [...systematic, ...drawn];
  }

  /**
   * Lists the classic splits that divide the loyal nodes almost evenly. The first traitor has a cut of its own, so that the others can
   * leave a majority of one, which a single loss overturns.
   */
  listCloseSplits(): Draft[] {
    const cuts = this.listCloseCuts();
    return this.listOuterTraitors().flatMap((traitors) =>
      cuts.flatMap((firstCut) =>
        (traitors.length > 1 ? cuts : [firstCut]).map((otherCut) =>
          this.writeClassicSplit(traitors, CLASSIC_VOICES, (seat) => (seat === 0 ? firstCut : otherCut)),
        ),
      ),
    );
  }

  /** Returns a draft with one small random change: another input, the lies of one node copied to another, or other lies. */
  vary(draft: Draft): Draft {
    const { random } = this;
    const { values } = this.setup;
    const { cast } = draft;
    const loyal = this.listLoyal(cast.traitors);
    if (loyal.length === 0) return draft;
    const node = random.pick(loyal);
    const other = random.pick(loyal);
    if (!this.mayLie || cast.traitors.length === 0 || random.chance(CHANGE_CHANCES.input))
      return { cast: values ? this.replaceInput(cast, node, random.pick(values)) : cast, words: draft.words };

    const firstRound = random.chance(CHANGE_CHANCES.fromFirstRound) ? 0 : random.below(this.rounds);
    return random.chance(CHANGE_CHANCES.copy)
      ? this.copyLies(draft, firstRound, other, node)
      : this.replaceLies(draft, firstRound, node, loyal);
  }

  /**
   * Lists the drafts in which all traitors tell one node something else in one round: nothing, or one of the usual words. A last draft
   * swaps the node's lies up to that round with those of a node in the other camp, which keeps the size of each camp.
   */
  listOtherLies(draft: Draft, round: number, to: number): Draft[] {
    const { cast } = draft;
    const { traitors } = cast;
    if (!this.mayLie || traitors.length === 0 || traitors.includes(to)) return [];
    const usual = this.vocabulary.listWords(round, traitors[0] as number, to).slice(0, MOST_ALTERNATIVES);
    const drafts = [SILENCE, ...usual.keys()].map((voice) => {
      const words = [...draft.words];
      for (let seat = 0; seat < traitors.length; seat++) this.setWord(words, cast, round, to, seat, voice);
      return this.removeForgeries({ cast, words });
    });

    const readFirstWord = (node: number): Word | undefined => draft.words[locateWord(cast, round, node, 0)];
    const otherCamp = this.listLoyal(traitors).filter((node) => readFirstWord(node) !== readFirstWord(to));
    if (otherCamp.length > 0) drafts.push(this.swapLies(draft, round, to, this.random.pick(otherCamp)));
    return drafts;
  }

  /** Lists the drafts in which a loyal node has another input. */
  listOtherInputs({ cast: { traitors, inputs }, words }: Draft, node: number): Draft[] {
    const { values, system } = this.setup;
    if (!this.live.includes(node) || traitors.includes(node) || !takesInput(system, node)) return [];
    return (values ?? [])
      .filter((input) => input !== inputs[node])
      .slice(0, MOST_ALTERNATIVES)
      .map((input) => ({ cast: { traitors, inputs: inputs.with(node, input) }, words }));
  }

  /** Gives all nodes the same random input. */
  equalizeInputs({ cast, words }: Draft): Draft {
    const [voice] = this.drawOpposedVoices();
    return { cast: this.assignInputs(cast.traitors, () => voice), words };
  }

  /** Draws two values, and gives each node one of them, with a random bias. */
  drawCast(traitors: readonly number[]): Cast {
    const [first, second] = this.drawOpposedVoices();
    const bias = this.random.fraction();
    return this.assignInputs(traitors, () => (this.random.chance(bias) ? second : first));
  }

  /** Tells the node `to` what the node `source` is told, for some rounds. From round 0 on, it may get that node's input too. */
  private copyLies(draft: Draft, firstRound: number, source: number, to: number): Draft {
    const { random } = this;
    const { cast } = draft;
    const words = [...draft.words];
    const lastRound = firstRound + random.below(this.rounds - firstRound);
    for (let round = firstRound; round <= lastRound; round++) {
      const start = locateWord(cast, round, source, 0);
      words.copyWithin(locateWord(cast, round, to, 0), start, start + cast.traitors.length);
    }
    const copiesInput = firstRound === 0 && takesInput(this.setup.system, source) && random.chance(0.5);
    return { cast: copiesInput ? this.replaceInput(cast, to, cast.inputs[source] as Value) : cast, words };
  }

  /** Lets one traitor or all use a random voice for a few rounds, towards `node`, or half of the loyal nodes, or all of them. */
  private replaceLies(draft: Draft, firstRound: number, node: number, loyal: readonly number[]): Draft {
    const { random } = this;
    const { cast } = draft;
    let endRound = firstRound + 1;
    while (endRound < this.rounds && random.chance(CHANGE_CHANCES.furtherRound)) endRound++;
    const share = random.pick([0.5, 1]);
    const receivers = random.chance(CHANGE_CHANCES.oneReceiver)
      ? [node]
      : loyal.filter(() => random.chance(share));
    const seats = random.chance(CHANGE_CHANCES.oneTraitor)
      ? [random.below(cast.traitors.length)]
      : [...cast.traitors.keys()];
    const voice = this.drawVoice();

    const words = [...draft.words];
    for (let round = firstRound; round < endRound; round++)
      for (const to of receivers) for (const seat of seats) this.setWord(words, cast, round, to, seat, voice);
    return this.removeForgeries({ cast, words });
  }

  /** Swaps what two nodes are told, from round 0 up to and including `lastRound`. */
  private swapLies(draft: Draft, lastRound: number, node: number, other: number): Draft {
    const { cast } = draft;
    const words = [...draft.words];
    for (let round = 0; round <= lastRound; round++) {
      for (let seat = 0; seat < cast.traitors.length; seat++) {
        const here = locateWord(cast, round, node, seat);
        const there = locateWord(cast, round, other, seat);
        words[here] = draft.words[there] as Word;
        words[there] = draft.words[here] as Word;
      }
    }
    return { cast, words };
  }

  /** Returns the same object if nothing changes, because the scorers compare casts by identity. */
  private replaceInput(cast: Cast, node: number, input: Value): Cast {
    const { values, system } = this.setup;
    if (input === cast.inputs[node] || values === null || !takesInput(system, node)) return cast;
    return { traitors: cast.traitors, inputs: cast.inputs.with(node, input) };
  }

  /**
   * Each traitor uses the first voice towards as many loyal nodes as its cut says, from the lowest up, and the second towards the rest.
   *
   * @param chooseCut is called for each seat, and before that once more for seat 0, to divide the inputs
   */
  private writeClassicSplit(
    traitors: readonly number[],
    voices: VoicePair,
    chooseCut: (seat: number) => number,
  ): Draft {
    const loyal = this.listLoyal(traitors);
    const ranks = Array.from({ length: this.nodes }, (_, node) => loyal.indexOf(node));
    const inputCamps = { ranks, cut: chooseCut(0), voices };
    const cast = this.assignInputs(traitors, (node) => findVoice(inputCamps, node));
    const words = [...this.createDraft(cast).words];
    for (const seat of traitors.keys()) {
      const camps = { ranks, cut: chooseCut(seat), voices };
      for (let round = 0; round < this.rounds; round++)
        for (const to of loyal) this.setWord(words, cast, round, to, seat, findVoice(camps, to));
    }
    return this.removeForgeries({ cast, words });
  }

  /** Lists the three cuts around the middle of the loyal nodes. */
  private listCloseCuts(): number[] {
    const half = Math.floor((this.live.length - this.traitorCount) / 2);
    return [half - 1, half, half + 1];
  }

  /** Draws two camps, which usually consist of neighbours. */
  private drawCamps(): Camps {
    const { random, live } = this;
    const rotation = random.chance(0.5) ? 0 : random.below(live.length);
    const isScattered = random.chance(SPLIT_CHANCES.scatterCamps);
    const ranks: number[] = [];
    for (const [i, node] of live.entries())
      ranks[node] = isScattered ? random.below(live.length) : (i + rotation) % live.length;
    // Only a close vote can be split. The mean of two draws makes cuts near the middle the most likely.
    const cut = Math.round(((random.fraction() + random.fraction()) * live.length) / 2);
    return { ranks, cut, voices: this.drawOpposedVoices() };
  }

  /** May change the voices for the next round, and move the cut: by one node, to leave hardly any node in the first camp, or anywhere. */
  private shiftCamps(camps: Camps): void {
    const { random } = this;
    if (random.chance(SPLIT_CHANCES.newVoices)) camps.voices = [this.drawVoice(), this.drawVoice()];
    if (random.chance(SPLIT_CHANCES.newCut))
      camps.cut = random.pick([camps.cut - 1, camps.cut + 1, 0, 1, 2, random.below(this.live.length)]);
  }

  /** Draws the voices that argue for two different inputs. */
  private drawOpposedVoices(): VoicePair {
    const count = Math.max(2, this.setup.values?.length ?? 0);
    const first = this.random.below(count);
    return [first, (first + 1 + this.random.below(count - 1)) % count];
  }

  private drawVoice(): Voice {
    const { random } = this;
    const draw = random.fraction() - VOICE_CHANCES.silence;
    if (draw < 0) return SILENCE;
    if (draw < VOICE_CHANCES.input) return random.below(this.setup.values?.length ?? 2);
    const index = random.below(FIRST_PLAN_VOICE);
    return draw < VOICE_CHANCES.input + VOICE_CHANCES.plan ? FIRST_PLAN_VOICE + index : index;
  }

  /** Gives each node the input for which its voice argues, unless its input is fixed. */
  private assignInputs(traitors: readonly number[], chooseVoice: (node: number) => Voice): Cast {
    const { system, values } = this.setup;
    const chooseInput = (given: Value, node: number): Value =>
      values && takesInput(system, node) ? (values[chooseVoice(node) % values.length] as Value) : given;
    return { traitors, inputs: system.inputs.map(chooseInput) };
  }

  /** Favours the first and the last nodes, because leaders take their turns from one of the ends. */
  private drawTraitors(count: number): number[] {
    const { random, live } = this;
    const first = live.slice(0, count + 1);
    const last = live.slice(-count - 1);
    const candidates = random.pick([live, first, first, last]);
    const drawn = new Set<number>();
    while (drawn.size < count) drawn.add(random.pick(candidates));
    return this.placeTraitors(live.filter((node) => drawn.has(node)));
  }

  /** Lists two sets of traitors: the first nodes, and the last. */
  private listOuterTraitors(): number[][] {
    const { live, traitorCount } = this;
    return [live.slice(0, traitorCount), live.slice(-traitorCount)].map((end) => this.placeTraitors(end));
  }

  /** Moves the traitors to the nearest nodes that may be faulty, if the system restricts those. */
  private placeTraitors(wanted: readonly number[]): number[] {
    return placeFaulty(this.setup.system, wanted, this.traitorCount);
  }

  private listLoyal(traitors: readonly number[]): number[] {
    return this.live.filter((node) => !traitors.includes(node));
  }

  /** Sets what one traitor tells one node in one round. It says nothing if the round has no words. */
  private setWord(words: Word[], cast: Cast, round: number, to: number, seat: number, voice: Voice): void {
    const { vocabulary } = this;
    const planWords = voice >= FIRST_PLAN_VOICE ? vocabulary.planWords[round] : undefined;
    const offered = planWords?.length
      ? planWords
      : vocabulary.listWords(round, cast.traitors[seat] as number, to);
    const word = voice === SILENCE ? undefined : offered[voice % offered.length];
    words[locateWord(cast, round, to, seat)] = word ?? vocabulary.silence;
  }

  /** Leaves out the messages that bear the signature of a node that is loyal in this draft. */
  private removeForgeries(draft: Draft): Draft {
    const { vocabulary } = this;
    if (!vocabulary.hasSignatures) return draft;
    const { cast, words } = draft;
    return { cast, words: words.map((word) => vocabulary.removeForgeries(word, cast.traitors)) };
  }
}
