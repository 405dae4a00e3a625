/* Turns a violation that the exact search has found into an attack with few lies and few lost messages. */
import { longestDelay } from '../../model/network.js';
import { roundTime } from '../../model/time.js';
import { freezeCanonical } from '../../model/values/freeze-canonical.js';
import type { Value } from '../../model/values/value.js';
import type { Cast } from '../fuzz/timed/arena.js';
import type { Property } from '../properties/properties.js';
import type { RoundModel } from '../question/round-model.js';
import type { Stop } from '../simulate/crashing-simulation.js';
import type { Lie } from '../simulate/simulation.js';
import { isCrashed, listCrashPoints, type State } from './crashed-states.js';
import type { Violation } from './judge-worlds.js';
import type { Hearing, NodeState } from './node-states.js';
import { traceWorlds, type World, type WorldSearch } from './reachable-worlds.js';

/** A message, by its round and its link. */
export interface RoundLink {
  readonly round: number;
  readonly from: number;
  readonly to: number;
}

export type RoundLie = Lie & RoundLink;

/** An attack on a protocol in rounds. It has these faults, and no others. */
export interface RoundAttack {
  readonly property: Property;
  readonly cast: Cast;
  /** In order of time. The traitors send nothing else. */
  readonly lies: readonly RoundLie[];
  readonly losses: readonly RoundLink[];
  /** The crashes, at most one for each node. A message that a crash cuts off is not among the `losses`. */
  readonly stops: readonly Stop[];
  /** In ms. */
  readonly roundLength: number;
}

/** One node's history up to some state: what it has heard, and how many faults that takes. */
interface Path {
  /** What it has heard in each round that it has ended. */
  readonly hearings: readonly Hearing[];
  /** The number of lies and lost messages in those. */
  readonly faults: number;
  /** The number of crash points (see `crashed-states.ts`) that it has passed. Once it has crashed, this is its `Stop.index`. */
  readonly points: number;
  /** Present if it has crashed: the round of its last broadcast. */
  readonly crashRound?: number;
}

/**
 * Chooses concrete faults that lead to a violation. It follows one chain of worlds from the inputs to the violation, and finds each
 * loyal node's path through them with the fewest lies and losses. The paths are independent, because a world fixes what every loyal
 * node sends. Another chain of worlds may need fewer faults.
 */
export function chooseFaults(search: WorldSearch, cast: Cast, violation: Violation): RoundAttack {
  const { property, world, inputList, ends } = violation;
  const parts = traceWorlds(world, inputList).filter(({ speech }) => speech !== undefined);
  const nodes = ends.map((last, position) => {
    const { id } = last[0] as State;
    return { id, ...findCheapestPath(search, cast, parts, position, last) };
  });

  const received = nodes.flatMap(({ id: to, hearings }) =>
    hearings.flatMap((hearing, index) =>
      listFaultySenders(cast, parts[index] as World, hearing).map((from) => ({
        round: index + 1,
        from,
        to,
        value: hearing[from] as Value,
      })),
    ),
  );
  received.sort((a, b) => a.round - b.round || a.from - b.from || a.to - b.to);
  const stops = nodes.flatMap(({ id, points, crashRound }): Stop[] => {
    if (crashRound === undefined) return [];
    const reached = nodes.filter(({ hearings }) => (hearings[crashRound - 1]?.[id] ?? null) !== null);
    return [{ node: id, index: points, reached: reached.map((one) => one.id) }];
  });
  return {
    property,
    cast,
    lies: received.flatMap(({ value, ...link }) =>
      value === null ? [] : createLie(search.model, link, value),
    ),
    losses: received.flatMap(({ value, ...link }) => (value === null ? link : [])),
    stops,
    roundLength: search.model.roundLength,
  };
}

/** Lists the traitors that a node has heard, and the senders whose message to it was lost. One that is crashing may just not have sent it. */
function listFaultySenders({ traitors }: Cast, { sets }: World, hearing: Hearing): number[] {
  const speakers = sets.map(({ states }) => states[0] as State);
  const unheard = speakers.filter((one) => one.said !== 0 && hearing[one.id] === null && !isCrashed(one));
  return [...traitors.filter((from) => hearing[from] !== null), ...unheard.map(({ id }) => id)];
}

/**
 * @param position that of the node among the loyal ones
 * @param last the states in which it may end
 */
function findCheapestPath(
  { nodes, crashed }: WorldSearch,
  cast: Cast,
  parts: readonly World[],
  position: number,
  last: readonly State[],
): Path {
  const listWanted = (index: number): Set<State> => new Set(parts[index]?.sets[position]?.states ?? last);
  let wanted = listWanted(0);
  let paths = new Map<State, Path>();
  const offer = (state: State, path: Path): void => {
    if (wanted.has(state) && path.faults < (paths.get(state)?.faults ?? Infinity)) paths.set(state, path);
  };
  const mayCrash = (): boolean => isCrashed([...wanted][0] as State);
  /** Takes a step to `after`, or crashes in it. */
  const take = (after: NodeState, earlier: number, path: Path, crashes: boolean): void => {
    if (!crashes) offer(after, { ...path, points: path.points + listCrashPoints(after, earlier).length });
    else
      for (const [offset, state] of crashed.list(after, earlier).entries())
        offer(state, { ...path, points: path.points + offset, crashRound: after.round });
  };

  const { id } = last[0] as State;
  take(nodes.start(id, cast.inputs[id] as Value), 0, { hearings: [], faults: 0, points: 0 }, mayCrash());
  for (const [index, part] of parts.entries()) {
    const before = paths;
    [wanted, paths] = [listWanted(index + 1), new Map()];
    const crashes = mayCrash();
    const hearings = part.speech?.hearings[position] ?? [];
    const costs = hearings.map((hearing) => listFaultySenders(cast, part, hearing).length);
    for (const [state, path] of before) {
      if (isCrashed(state)) offer(crashed.advance(state), path);
      else
        for (const [i, hearing] of hearings.entries()) {
          const longer = {
            ...path,
            hearings: [...path.hearings, hearing],
            faults: path.faults + (costs[i] as number),
          };
          take(nodes.advance(state, hearing), state.local.decisions.length, longer, crashes);
        }
    }
  }
  return [...paths.values()].sort((a, b) => a.faults - b.faults)[0] as Path;
}

/** A lie leaves when its round begins, and takes as long as the slowest loyal message. */
export function createLie(
  { system, roundLength }: RoundModel,
  { round, from, to }: RoundLink,
  value: Value,
): RoundLie {
  const sent = roundTime((round - 1) * roundLength);
  const message = freezeCanonical({ type: 'Say', round, value }, 'a message');
  return { from, to, message, round, sent, time: roundTime(sent + longestDelay(system.network.delay)) };
}
