/*
 * Finds what a node ignores, so that the model in `lockstep.ts` can merge cases and keep its table small. The protocol's source is not
 * read. Instead, single nodes get random inboxes, round by round, and the tests watch what they do. There are two reductions:
 *
 * - A list or dictionary in a node's state is a *dead field* in a round if the node never reads it again. States that differ only in dead
 *   fields are merged.
 * - A round is *anonymous* if a node only counts the votes for each value, and ignores who has sent which. Inboxes with the same counts
 *   are merged. This is a symmetry reduction.
 *
 * For example, let nodes vote twice, store the votes by sender in `votes[0]` and `votes[1]`, and count each ballot once, at the end of its
 * round. Then both rounds are anonymous, and `votes[0]` is dead from round 1 on. If some node decides by `votes[0]` in the end, that field
 * is not dead in round 1. A round in which nodes adopt the vote of the lowest sender is not anonymous.
 *
 * Random tests can miss a dependence. The model then misjudges some attacks, which `model-checks.ts` looks out for.
 */
import { addTime } from '../../../model/time.js';
import { type Fields, isObject } from '../../../model/values/copy-data.js';
import type { Value } from '../../../model/values/value.js';
import { takesInput } from '../../question/input-values.js';
import type { Random } from '../../random/random.js';
import { isUserError } from '../../shrink/goals.js';
import type { CachedLocal } from '../../state-space/transition-cache.js';
import type { NodeState, RoundStepper, ScheduledEvent } from './round-stepper.js';
import type { Word } from './vocabulary.js';

/** The keys that lead from a state to one of its fields, such as `['votes', '0']`. */
type FieldPath = readonly string[];

/** One round of one node in the test for dead fields. */
interface TestedRound {
  readonly node: number;
  readonly round: number;
  readonly before: NodeState;
  readonly inbox: readonly ScheduledEvent[];
  readonly after: NodeState;
}

/** A copy of a node in the test of anonymity. In one round it has got the node's votes from other senders, and later the same inboxes. */
interface Twin {
  /** That round. */
  readonly round: number;
  readonly state: NodeState;
}

/** Divided by the number of nodes, it is the number of random runs that test anonymity. */
const ANONYMITY_TESTS = 600;

/** The random runs of each node that test for dead fields. */
const FIELD_TESTS = 4;

/** Reaches a field such as `votes[phase]`. */
const FIELD_DEPTH = 2;

/** A twin may differ from its node for this many rounds after the one in which they have parted, if it behaves the same. */
const ROUNDS_TO_CONVERGE = 2;

/** Lists the fields that are a list or a dictionary in all of these states. A node that is down has no state, and is left out. */
function listCollections(states: readonly Value[], depth: number): FieldPath[] {
  if (depth === 0) return [];
  const objects = states.filter(isObject) as Fields[];
  return Object.keys(objects[0] ?? {}).flatMap((key) => {
    const parts = objects.map((object) => object[key] as Value);
    if (!parts.every(isObject)) return [];
    return [[key], ...listCollections(parts, depth - 1).map((path) => [key, ...path])];
  });
}

/** Returns a frozen copy that has null in the field, if it has that field at all. */
function clearField(state: Value, [key, ...rest]: FieldPath): Value {
  if (key === undefined) return null;
  if (!isObject(state) || !Object.hasOwn(state, key)) return state;
  const part = clearField((state as Fields)[key] as Value, rest);
  return Object.freeze(
    Array.isArray(state) ? state.with(Number(key), part) : { ...state, [key]: part },
  ) as Value;
}

const rotate = (words: readonly Word[], shift: number): Word[] =>
  words.map((_, i) => words[(i + shift) % words.length] as Word);

export class StateReductions {
  /**
   * Whether a state still shows who has sent which vote after an anonymous round has ended. The senders make no difference among loyal
   * nodes, but a traitor might replace its earlier vote by a late one.
   */
  recallsSenders = false;
  /** By round, the possible votes if it is anonymous, and otherwise null. */
  private readonly votes: (readonly Word[] | null)[];
  /** By round, the fields that are dead at its start. A further entry is for the end of the run. */
  private readonly deadFields: readonly (readonly FieldPath[])[];
  private readonly stepper: RoundStepper;
  private readonly random: Random;

  /**
   * Runs the tests.
   *
   * @param showsStates whether a property of the user's may read the states, so that no field is dead
   * @throws OutOfStep if a node does not run in lockstep
   */
  constructor(stepper: RoundStepper, showsStates: boolean, random: Random) {
    this.stepper = stepper;
    this.random = random;
    const { arena, vocabulary } = stepper;
    const nodes = arena.nodes.length;
    const links = (nodes - (arena.model.down?.length ?? 0)) * (nodes - 1);
    // Every round in which all nodes vote counts as anonymous until a test refutes that. With two nodes, there are no senders to swap.
    this.votes = vocabulary.roundStarts.map((_, round) =>
      nodes > 2 ? vocabulary.listVotes(round, links) : null,
    );
    this.deadFields = showsStates ? [] : this.findDeadFields();
    for (let test = 0; test * nodes < ANONYMITY_TESTS && this.votes.some(Boolean); test++)
      this.testAnonymity();
  }

  /** Returns the possible votes of an anonymous round, or null for any other round. */
  getAnonymousVotes(round: number): readonly Word[] | null {
    return this.votes[round] ?? null;
  }

  /** Returns the same number for two states of a node if they differ only in fields that are dead at the start of the round. */
  identifyLocal(local: CachedLocal, node: number, round: number): number {
    const dead = this.deadFields[round];
    return dead?.length ? this.clearFields(local, node, dead).id : local.id;
  }

  /** Returns the result of the test for dead fields, in the layout of `deadFields`. */
  private findDeadFields(): FieldPath[][] {
    const { arena, vocabulary } = this.stepper;
    const nodes = arena.nodes.length;
    const runs = Array.from({ length: FIELD_TESTS * nodes }, (_, test) => this.runRandomly(test % nodes));

    // After the last round, only the decisions count, so every collection is dead.
    const dead: FieldPath[][] = [];
    const lastStates = runs.map((run) => (run.at(-1) as TestedRound).after.local.state);
    dead[vocabulary.rounds] = listCollections(lastStates, 1);

    // Before that, a field is dead if the round overwrites it, or leaves it unread and it is dead afterwards. So we work backwards.
    for (let round = vocabulary.rounds - 1; round >= 0; round--) {
      const deadAfter = dead[round + 1] as FieldPath[];
      const tests = runs.map((run) => run[round] as TestedRound);
      const states = tests.map(({ before }) => before.local.state);
      dead[round] = listCollections(states, FIELD_DEPTH).filter((field) =>
        tests.every((test) => this.ignoresField(test, field, deadAfter)),
      );
    }
    return dead;
  }

  /** Takes a node through all rounds with random inboxes. */
  private runRandomly(node: number): TestedRound[] {
    let state = this.startRandomly(node);
    return this.stepper.vocabulary.roundStarts.map((_, round) => {
      const inbox = this.buildInbox(node, this.drawWords(round, node));
      const before = state;
      state = this.stepper.advance(before, inbox, round);
      return { node, round, before, inbox, after: state };
    });
  }

  /**
   * Repeats a round with null in place of a field, and returns whether the result is the same. Nearly any use of the collection then
   * throws, even where its content would have made no difference in this test.
   */
  private ignoresField(test: TestedRound, field: FieldPath, deadAfter: readonly FieldPath[]): boolean {
    const { node, round, before, inbox, after } = test;
    const summarize = (state: NodeState): string =>
      `${this.clearFields(state.local, node, deadAfter).id} ${this.describeBehaviour(state)}`;
    try {
      const local = this.clearFields(before.local, node, [field]);
      return summarize(this.stepper.advance({ ...before, local }, inbox, round)) === summarize(after);
    } catch (error) {
      if (isUserError(error)) return false;
      throw error;
    }
  }

  /** Takes a random node and its twins through all rounds. A round is not anonymous if one of its twins goes another way. */
  private testAnonymity(): void {
    const { stepper, random } = this;
    const node = random.pick(stepper.arena.nodes);
    let state = this.startRandomly(node);
    let twins: Twin[] = [];
    for (let round = 0; round < stepper.vocabulary.rounds; round++) {
      const words = this.drawWords(round, node);
      const inbox = this.buildInbox(node, words);
      const shift = 1 + random.below(words.length - 1);
      const lateInbox = this.postpone(this.buildInbox(node, rotate(words, shift + 1)), round);

      // The node and its older twins get the same inbox. If the round may be anonymous, two new twins get its words from other senders:
      // one as early as lies arrive, and one as late as loyal messages do.
      twins = twins.map((twin) => ({ ...twin, state: stepper.advance(twin.state, inbox, round) }));
      if (this.votes[round])
        for (const shuffled of [this.buildInbox(node, rotate(words, shift)), lateInbox])
          twins.push({ round, state: stepper.advance(state, shuffled, round) });
      state = stepper.advance(state, inbox, round);

      // A twin must behave like the node at once. Its state may differ for a while, because it may store the votes by sender.
      const hasOtherState = ({ state: { local } }: Twin): boolean =>
        this.identifyLocal(local, node, round + 1) !== this.identifyLocal(state.local, node, round + 1);
      for (const twin of twins) {
        const hasStayedApart = round - twin.round >= ROUNDS_TO_CONVERGE && hasOtherState(twin);
        if (hasStayedApart || this.describeBehaviour(twin.state) !== this.describeBehaviour(state))
          this.votes[twin.round] = null;
      }

      // A twin has no more to show once its round is refuted, or it has reached the node's state.
      twins = twins.filter((twin) => this.votes[twin.round] && hasOtherState(twin));
      this.recallsSenders ||= twins.length > 0;
    }
  }

  /** Lets the messages take the whole delay. */
  private postpone(inbox: readonly ScheduledEvent[], round: number): ScheduledEvent[] {
    const { roundStarts, delay } = this.stepper.vocabulary;
    const causedAt = roundStarts[round] as number;
    return inbox.map(({ event }) => ({ event, time: addTime(causedAt, delay), causedAt }));
  }

  /** Starts a node with a random input. */
  private startRandomly(node: number): NodeState {
    const { arena } = this.stepper;
    const hasInput = arena.values.length > 0 && takesInput(arena.problem.system, node);
    return this.stepper.start(node, hasInput ? arena.findVariant(node, this.random.pick(arena.values)) : 0);
  }

  /** Draws what each other node tells this one. Often most of them agree, as they do in a real run. */
  private drawWords(round: number, to: number): Word[] {
    const { random } = this;
    const { vocabulary } = this.stepper;
    const senders = this.listSenders(to);
    const draw = (from: number): Word =>
      random.pick([vocabulary.silence, ...vocabulary.listWords(round, from, to)]);
    const commonWord = draw(senders[0] as number);
    const agreement = random.fraction() ** 2;
    return senders.map((from) => (random.chance(agreement) ? commonWord : draw(from)));
  }

  /** @param words one for each other node */
  private buildInbox(to: number, words: readonly Word[]): ScheduledEvent[] {
    return this.listSenders(to).flatMap((from, i) => this.stepper.toMessages(words[i] as Word, from, to));
  }

  private listSenders(to: number): number[] {
    return this.stepper.arena.nodes.filter((node) => node !== to);
  }

  /**
   * Describes what a node has decided, sent and set, and its simple fields. Collections are left out, because they may list the senders.
   */
  private describeBehaviour({ local, outbox, pending }: NodeState): string {
    return JSON.stringify([
      local.decisions,
      this.stepper.hashEvents([...outbox, ...pending], 0),
      Object.values(local.state ?? {}).filter((one) => typeof one !== 'object'),
    ]);
  }

  /** Returns the local state that has null in these fields. */
  private clearFields(local: CachedLocal, node: number, fields: readonly FieldPath[]): CachedLocal {
    return this.stepper.arena.cache.replaceState(local, node, fields.reduce(clearField, local.state));
  }
}
