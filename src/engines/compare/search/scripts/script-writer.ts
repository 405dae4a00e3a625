/* Generates and mutates the scripts of `script-search.ts`: from a recorded plan, as a split, at random, or by changing another. */
import type { Value } from '../../../../model/values/value.js';
import type { Cast } from '../../../fuzz/timed/arena.js';
import { takesInput } from '../../../fuzz/timed/inputs.js';
import { listLiveNodes } from '../../../question/faulty-nodes.js';
import type { Random } from '../../../state-space/random.js';
import type { Scenario, Script } from '../../measure/scenario.js';
import type { Setup } from '../../setup/set-up.js';
import type { Phrase, PhraseBook } from './phrase-book.js';

/**
 * A script with the choices that made it. A writer returns the same object for scripts with the same traitors, loyal inputs and lies,
 * so `voices` and the traitors' own inputs are those with which it was first written.
 */
export interface Draft extends Script {
  /**
   * A *voice* is the index of the recording from which a traitor takes its messages to one node in one round, or `SILENCE`. It is at
   * `(round * traitors + seat) * nodes + receiver`, where rounds count from 0 and `seat` is the traitor's index in `cast.traitors`.
   */
  readonly voices: readonly number[];
}

/** The voice of a traitor that says nothing. */
const SILENCE = -1;

/** The indices of a phrase book's recordings, by their kinds. */
export interface Sources {
  /** Runs without loss in which all nodes have the same input. Their messages argue plainly for one value. */
  readonly unanimous: readonly number[];
  /** Runs with mixed inputs or with loss, and *rehearsals*, in which only would-be traitors run, so that they can sign every message. */
  readonly troubled: readonly number[];
  readonly plans: readonly number[];
}

/** The probabilities with which a new voice is silence, or comes from each kind of recording. The rest is for plans. */
const VOICE_CHANCES = { silence: 0.12, unanimous: 0.6, troubled: 0.2 };

/** The probabilities of the changes to a script. The rest is for new words in one round. */
const CHANGE_CHANCES = { input: 0.2, position: 0.04, allRounds: 0.1 };

export class ScriptWriter {
  private readonly book: PhraseBook;
  private readonly sources: Sources | null;
  private readonly setup: Setup;
  private readonly random: Random;
  private readonly live: readonly number[];
  private readonly drafts = new Map<string, Draft>();

  /** @param sources null for traitors that stay silent */
  constructor(book: PhraseBook, sources: Sources | null, setup: Setup, random: Random) {
    this.book = book;
    this.sources = sources;
    this.setup = setup;
    this.random = random;
    this.live = listLiveNodes(setup.system);
  }

  /** Lets all traitors follow one recording throughout. Without one, they are silent. */
  follow(cast: Cast, recording = SILENCE): Draft {
    return this.write(
      cast,
      Array(this.book.rounds * cast.traitors.length * cast.inputs.length).fill(recording),
    );
  }

  /** Returns the draft of a scenario, if it is one of this writer's or has silent traitors. */
  findDraft(scenario: Scenario): Draft | undefined {
    if (scenario.kind === 'silent') return this.follow(scenario.cast);
    return [...this.drafts.values()].find((draft) => draft === scenario);
  }

  /** Draws traitors that tell two groups of nodes different things, and sometimes regroup them between rounds. */
  draw(count: number): Draft {
    const { random, live } = this;
    const placed = new Set<number>();
    // Leaders take their turns from the first node or from the last.
    const candidates = random.pick([
      live,
      live.slice(0, count + 1),
      live.slice(0, count + 1),
      live.slice(-count - 1),
    ]);
    while (placed.size < count) placed.add(random.pick(candidates));
    const traitors = live.filter((node) => placed.has(node));
    const cast = this.drawCast(traitors);
    const voices: number[] = [];
    let ofRound: number[] = [];
    for (let round = 0; round < this.book.rounds; round++) {
      if (round === 0 || random.chance(0.6)) {
        const [group, inside, outside] = [this.drawReceivers(cast), this.drawVoice(), this.drawVoice()];
        ofRound = cast.inputs.map((_, node) => (group.includes(node) ? inside : outside));
      }
      for (const _ of traitors) voices.push(...ofRound);
    }
    return this.write(cast, voices);
  }

  /** Draws inputs that have one or two values. */
  drawCast(traitors: readonly number[]): Cast {
    const { random } = this;
    const { system, values } = this.setup;
    const [pair, share] = [values && [random.pick(values), random.pick(values)], random.fraction()];
    const inputs = system.inputs.map((own, node) =>
      pair && takesInput(system, node) ? (pair[Number(random.chance(share))] as Value) : own,
    );
    return { traitors, inputs };
  }

  /**
   * Lists the classic splits: in every round, a traitor argues for one value to the loyal nodes below its threshold, and for
   * another to the rest. Each threshold is tried for all traitors together, and then `drawn` times each has its own.
   */
  *listSplits(count: number, drawn: number, random: Random): Generator<Draft> {
    const { live } = this;
    const sides = this.sources?.unanimous.length ?? 0;
    if (sides < 2) return;
    const loyal = live.length - count;
    const ends = [live.slice(0, count), live.slice(-count)];
    for (const traitors of ends)
      for (let threshold = 1; threshold < loyal; threshold++)
        yield this.split(traitors, [1, 0], () => threshold);
    for (let i = 0; i < drawn; i++) {
      const placed = new Set(random.pick(ends).filter(() => random.chance(0.7)));
      while (placed.size < count) placed.add(random.pick(live));
      const side = random.below(sides);
      const otherSide = (side + 1 + random.below(sides - 1)) % sides;
      // Only a close vote can be split, so most thresholds are near the middle.
      const drawThreshold = (): number =>
        random.chance(0.7) ? Math.floor(loyal / 2) - 1 + random.below(3) : random.below(loyal + 1);
      yield this.split(
        live.filter((node) => placed.has(node)),
        [side, otherSide],
        drawThreshold,
      );
    }
  }

  /** @param sides the positions of two values, between which the inputs are split too */
  private split(
    traitors: readonly number[],
    sides: readonly [number, number],
    chooseThreshold: () => number,
  ): Draft {
    const { system, values } = this.setup;
    const loyal = this.listLoyal({ traitors, inputs: system.inputs });
    const divide = (threshold: number): number[] =>
      system.inputs.map((_, node) => sides[loyal.indexOf(node) < threshold ? 0 : 1]);
    const inputs = divide(chooseThreshold()).map(
      (side, node) =>
        (values && takesInput(system, node) ? values[side % values.length] : system.inputs[node]) as Value,
    );
    const ofRound = traitors
      .flatMap(() => divide(chooseThreshold()))
      .map((side) => this.sources?.unanimous[side] as number);
    return this.write({ traitors, inputs }, Array(this.book.rounds).fill(ofRound).flat());
  }

  /** Changes an input, a traitor's position, or what some nodes are told. */
  vary({ cast, voices }: Draft): Draft {
    const { random, book } = this;
    const { system, values } = this.setup;
    const node = random.pick(this.listLoyal(cast));
    let chance = random.fraction() * (this.sources ? 1 : CHANGE_CHANCES.input + CHANGE_CHANCES.position);
    const isChosen = (probability: number): boolean => {
      chance -= probability;
      return chance < 0;
    };
    if (isChosen(CHANGE_CHANCES.input) && values !== null && takesInput(system, node))
      return this.write({ ...cast, inputs: cast.inputs.with(node, random.pick(values)) }, voices);
    if (cast.traitors.length === 0) return this.write(cast, voices);
    if (chance >= 0 && isChosen(CHANGE_CHANCES.position))
      return this.swap(cast, voices, random.pick(cast.traitors), node);

    const round = chance >= 0 && isChosen(CHANGE_CHANCES.allRounds) ? null : random.below(book.rounds);
    const seat = random.chance(0.3) ? random.below(cast.traitors.length) : null;
    const [receivers, voice] = [this.drawReceivers(cast), this.drawVoice()];
    const changed = voices.map((own, index) => {
      const place = this.locate(cast, index);
      const isChanged =
        (round ?? place.round) === place.round &&
        (seat ?? place.seat) === place.seat &&
        receivers.includes(place.to);
      return isChanged ? voice : own;
    });
    return this.write(cast, changed);
  }

  /** Lists the script without each of its rounds, and then without each of its phrases, as functions of what is left of it. */
  listCuts({ cast, voices }: Draft): ((draft: Draft) => Draft)[] {
    const cut = (isCut: (index: number) => boolean) => (draft: Draft) =>
      this.write(
        cast,
        draft.voices.map((own, index) => (isCut(index) ? SILENCE : own)),
      );
    return [
      cut(() => true),
      ...Array.from({ length: this.book.rounds }, (_, round) =>
        cut((index) => this.locate(cast, index).round === round),
      ),
      ...voices.map((_, phrase) => cut((index) => index === phrase)),
    ];
  }

  private swap(cast: Cast, voices: readonly number[], traitor: number, loyal: number): Draft {
    const { system } = this.setup;
    const exchange = (node: number): number => (node === traitor ? loyal : node === loyal ? traitor : node);
    const areAlike = this.setup.values !== null && takesInput(system, traitor) && takesInput(system, loyal);
    const inputs = areAlike
      ? cast.inputs.map((_, node) => cast.inputs[exchange(node)] as Value)
      : cast.inputs;
    const moved = voices.map((_, index) => {
      const { to } = this.locate(cast, index);
      return voices[index - to + exchange(to)] as number;
    });
    return this.write({ traitors: cast.traitors.map(exchange).sort((a, b) => a - b), inputs }, moved);
  }

  private locate({ traitors, inputs }: Cast, index: number): { round: number; seat: number; to: number } {
    const row = Math.floor(index / inputs.length);
    return {
      round: Math.floor(row / traitors.length),
      seat: row % traitors.length,
      to: index % inputs.length,
    };
  }

  private listLoyal({ traitors }: Cast): number[] {
    return this.live.filter((node) => !traitors.includes(node));
  }

  private drawReceivers(cast: Cast): number[] {
    const { random } = this;
    const loyal = this.listLoyal(cast);
    const kind = random.below(4);
    if (kind === 0) return loyal;
    return kind === 1 ? loyal.filter(() => random.chance(0.5)) : [random.pick(loyal)];
  }

  private drawVoice(): number {
    const { random, sources } = this;
    const { silence, unanimous, troubled } = VOICE_CHANCES;
    const chance = random.fraction();
    if (sources === null || chance < silence) return SILENCE;
    if (chance < silence + unanimous) return random.pick(sources.unanimous);
    return random.pick(
      chance < silence + unanimous + troubled || sources.plans.length === 0
        ? sources.troubled
        : sources.plans,
    );
  }

  private write(cast: Cast, voices: readonly number[]): Draft {
    const loyal = this.listLoyal(cast);
    // A search writes tens of thousands of scripts, and `flatMap` is several times slower than these loops.
    const phrases: Phrase[] = [];
    for (let index = 0; index < voices.length; index++) {
      const voice = voices[index] as number;
      const { round, seat, to } = this.locate(cast, index);
      if (voice === SILENCE || !loyal.includes(to)) continue;
      const phrase = this.book.find(voice, round, cast.traitors, seat, to);
      if (phrase.lies.length > 0) phrases.push(phrase);
    }
    // A traitor's own input makes no difference.
    const inputs = cast.inputs.map((input, node) => (cast.traitors.includes(node) ? null : input));
    const key = JSON.stringify([cast.traitors, inputs, phrases.map(({ id }) => id)]);
    let draft = this.drafts.get(key);
    if (draft === undefined) {
      const lies: Script['lies'][number][] = [];
      for (const phrase of phrases) for (const lie of phrase.lies) lies.push(lie);
      lies.sort((a, b) => a.time - b.time);
      draft = { kind: 'script', cast, lies, voices };
      this.drafts.set(key, draft);
    }
    return draft;
  }
}
