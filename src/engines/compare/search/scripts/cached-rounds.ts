/*
 * Runs the trials of `CachedTrials` a round at a time, for a protocol in rounds. The misses of the step cache decide how long a
 * search goes on, so they must stay the same. An entry of the table therefore stands for a sequence of steps of
 * `TransitionCache`, and a missing one takes those steps in the order of the event loop.
 */
import { ROUND_TIMER } from '../../../../model/in-rounds.js';
import { longestDelay } from '../../../../model/network.js';
import { addTime } from '../../../../model/time.js';
import type { RoundModel } from '../../../attacks/rounds/round-model.js';
import type { Cast } from '../../../fuzz/timed/arena.js';
import { judgeEnd, type Verdict } from '../../../question/criterion.js';
import type { Lie } from '../../../simulate/simulation.js';
import type { AddressedEvent, CachedLocal, Transition } from '../../../state-space/transition-cache.js';
import {
  findRoundModel,
  memoizeJudges,
  type OpenRound,
  RoundTable,
  type TableState,
} from '../../measure/rounds/round-table.js';
import type { Setup } from '../../setup/set-up.js';
import type { CachedTrials } from './cached-trials.js';

/** A step that has led to a state. Its targets are the messages that the state sends. */
type Source = Pick<Transition, 'after' | 'targets'>;

/** Scripts that need further sequences of lies take the event loop. */
const MAX_SEQUENCES = 50_000;

/** Returns null unless the protocol is in rounds. With random delays, the order of the steps would differ from trial to trial. */
export function createCachedRounds(cached: CachedTrials, setup: Setup): CachedRounds | null {
  const model = setup.system.network.delay.law === 'constant' ? findRoundModel(setup) : null;
  return model && new CachedRounds(model, setup, cached);
}

export class CachedRounds extends RoundTable<Source, Verdict> {
  readonly getJudge: (cast: Cast) => () => Verdict;
  private readonly cached: CachedTrials;
  /** By round, the time at which the loyal nodes' messages arrive. */
  private readonly arrivals: readonly number[];
  /** Numbers the sequences of lies that a node gets in one round: by the last lie, and then by the rest. The empty one is 0. */
  private readonly sequences = new WeakMap<AddressedEvent, Map<number, number>>();
  private sequenceCount = 0;

  constructor(model: RoundModel, setup: Setup, cached: CachedTrials) {
    super(model, setup);
    this.cached = cached;
    this.getJudge = memoizeJudges((cast) => {
      const system = cached.arena.buildSystem(cast);
      return () => judgeEnd(setup.criterion, system, this.readEnd());
    });
    this.arrivals = this.times.map((time) => addTime(time, longestDelay(setup.system.network.delay)));
  }

  /** Counts the events of the last trial as the event loop does, which delivers nothing to a traitor. */
  countSteps(cast: Cast, lies: readonly Lie[]): number {
    return this.countEvents(cast, lies) - this.deliveredToTraitors;
  }

  protected begin(cast: Cast): TableState<Source>[] {
    const { arena } = this.cached;
    const { cache } = arena;
    const locals = cache.begin(arena.listVariants(cast));
    for (const node of this.down)
      locals[node] = cache.step(locals[node] as CachedLocal, cache.events.control(node, 'crash')).after;
    return locals.map((local, node) =>
      this.adopt(
        node,
        local.started
          ? { after: local, targets: [] }
          : cache.step(local, cache.events.control(node, 'start')),
      ),
    );
  }

  protected complete({ round, before, keys, lies, nodes }: OpenRound<Source>): TableState<Source>[] {
    const { cache } = this.cached.arena;
    const locals = before.map(({ source }) => source.after);
    const deliver = (event: AddressedEvent): void => {
      const { node } = event.kind;
      locals[node] = cache.step(locals[node] as CachedLocal, event).after;
    };
    const tellLies = (after: number, until: number): void => {
      for (const lie of lies)
        if (lie.time > after && lie.time <= until && nodes.includes(lie.to))
          deliver(this.cached.address(lie));
    };

    const arrival = this.arrivals[round] as number;
    tellLies(round === 0 ? -Infinity : (this.times[round] as number), arrival);
    for (const { source } of before) {
      for (const target of source.targets as readonly AddressedEvent[]) {
        const { from, node } = target.kind;
        if (from >= 0 && nodes.includes(node) && this.readDigit(keys[node] as number, round, from) > 0)
          deliver(target);
      }
    }
    tellLies(arrival, this.times[round + 1] as number);
    return nodes.map((node) => {
      const state = before[node] as TableState<Source>;
      // A node that is down never changes, but a key stands for other messages in each round, so each needs a state of its own.
      if (this.down.includes(node)) return this.intern(state, state.source, node, state.source.after.end);
      return this.adopt(node, cache.step(locals[node] as CachedLocal, cache.events.timer(node, ROUND_TIMER)));
    });
  }

  /** Even a lie that is ignored is a step, so the key has the number of the whole sequence, above the senders' digits. */
  protected addLie(key: number, lie: Lie, round: number): number | null {
    const place = this.places[round]?.at(-1) as number;
    const event = this.cached.address(lie);
    let numbers = this.sequences.get(event);
    if (numbers === undefined) {
      numbers = new Map();
      this.sequences.set(event, numbers);
    }
    const rest = 2 * (key / place) + Number(lie.time <= (this.arrivals[round] as number));
    let number = numbers.get(rest);
    if (number === undefined) {
      if (this.sequenceCount === MAX_SEQUENCES) return null;
      number = ++this.sequenceCount;
      numbers.set(rest, number);
    }
    return Number.isSafeInteger((number + 1) * place) ? number * place : null;
  }

  private adopt(node: number, source: Source): TableState<Source> {
    return this.intern(source.after, source, node, source.after.end);
  }
}
