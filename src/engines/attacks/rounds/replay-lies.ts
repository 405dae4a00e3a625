/* Turns a violation that the exact search has found into an attack with few lies, and confirms it in the simulator. */
import { longestDelay } from '../../../model/network.js';
import type { System } from '../../../model/system.js';
import { roundTime } from '../../../model/time.js';
import { freezeCanonical } from '../../../model/values/freeze-canonical.js';
import type { Value } from '../../../model/values/value.js';
import { confirm } from '../../fuzz/counterexamples.js';
import { findModelMistake } from '../../fuzz/diagnostics/explain-violation.js';
import type { FuzzVerdict } from '../../fuzz/fuzz.js';
import type { Problem } from '../../fuzz/options.js';
import type { Cast } from '../../fuzz/timed/arena.js';
import { attackRecords } from '../../fuzz/timed/attack-record.js';
import type { Run } from '../../results/run-record.js';
import { createRunner } from '../../simulate/run.js';
import { getDefaultEventLimit } from '../../simulate/run-limits.js';
import type { Lie } from '../../simulate/simulation.js';
import { silenceNodes } from '../../state-space/fault-rules.js';
import { initialLocals } from '../../state-space/initial-local-states.js';
import type { Move } from '../../state-space/moves.js';
import { evaluatePredicate, judgesOutcomes, type Property } from '../../state-space/properties.js';
import { Replay } from '../../state-space/replay.js';
import type { Violation } from './judge-worlds.js';
import type { NodeState, NodeStates } from './node-states.js';
import { traceWorlds, type World } from './reachable-worlds.js';
import { NoProof, type RoundModel } from './round-model.js';

export interface RoundLie extends Lie {
  readonly round: number;
}

/** An attack on a protocol in rounds. The traitors send these messages, and nothing else. */
export interface RoundAttack {
  readonly property: Property;
  readonly cast: Cast;
  /** In order of time. */
  readonly lies: readonly RoundLie[];
}

/** Returns the fewest messages with which the traitors lead each node through the worlds of a violation. */
export function chooseLies(
  model: RoundModel,
  nodes: NodeStates,
  traitors: readonly number[],
  { world, inputList, ends }: Violation,
): RoundLie[] {
  const parts = traceWorlds(world, inputList).filter(({ hearings }) => hearings !== undefined);
  const lies = ends.flatMap((last, i) => {
    const statesAt = (part: World | undefined): readonly NodeState[] => part?.sets[i]?.states ?? last;
    let cheapest = new Map(statesAt(parts[0]).map((state): [NodeState, RoundLie[]] => [state, []]));
    for (const [index, { hearings = [] }] of parts.entries()) {
      const wanted = new Set(statesAt(parts[index + 1]));
      const next = new Map<NodeState, RoundLie[]>();
      for (const [state, told] of cheapest) {
        for (const hearing of hearings) {
          const after = nodes.advance(state, hearing);
          const liars = traitors.filter((from) => hearing[from] !== null);
          if (!wanted.has(after) || told.length + liars.length >= (next.get(after)?.length ?? Infinity))
            continue;
          next.set(after, [
            ...told,
            ...liars.map((from) => createLie(model, from, state, hearing[from] as Value)),
          ]);
        }
      }
      cheapest = next;
    }
    return [...cheapest.values()].sort((a, b) => a.length - b.length)[0] as RoundLie[];
  });
  return lies.sort((a, b) => a.round - b.round || a.from - b.from || a.to - b.to);
}

/** A lie leaves when its round begins, and takes as long as the slowest loyal message. */
function createLie({ system, roundLength }: RoundModel, from: number, to: NodeState, value: Value): RoundLie {
  const { round } = to;
  const sent = roundTime((round - 1) * roundLength);
  const message = freezeCanonical({ type: 'Say', round, value }, 'a message');
  return {
    from,
    to: to.id,
    message,
    round,
    sent,
    time: roundTime(sent + longestDelay(system.network.delay)),
  };
}

/**
 * Runs an attack in the simulator, and describes it as `fuzz` would.
 *
 * @throws NoProof or ArgumentError if the run does not violate the property
 */
export function replayAttack(
  problem: Problem,
  { property, cast, lies }: RoundAttack,
  steps: number,
): FuzzVerdict {
  const { traitors, inputs } = cast;
  const loyalSystem = { ...problem.system, inputs };
  const system = silenceNodes(loyalSystem, traitors);
  const simulate = createRunner({ ...system, outcomes: {} }, getDefaultEventLimit(loyalSystem), {
    lies,
    isSingleRun: true,
  });
  const timed = listMoves(simulate({ seed: problem.seed, point: 0, trial: 0 }));
  const moves = timed.map(({ move }) => move);
  const times = timed.map(({ time }) => time);
  // The search has seen only the end of the run, whereas it is enough for `eventually` to hold at some moment.
  const mayHoldEarlier = property.kind === 'eventually' && !property.isFinal && !judgesOutcomes(property);
  if (mayHoldEarlier && holdsOnce(system, property, moves))
    throw new NoProof(`the property '${property.name}' holds only in the middle of a run`);
  const run = confirm(system, property, moves);

  const delayBound = longestDelay(system.network.delay);
  const values = problem.timed?.values ?? inputs;
  attackRecords.set(run.events, {
    times,
    delayBound,
    endsInViolation: false,
    loyalSystem,
    values,
    isLockstep: true,
  });
  const listMessages = (node: number): Value[] => [
    ...new Map(
      lies.flatMap(({ from, message }) => (from === node ? [[JSON.stringify(message), message]] : [])),
    ).values(),
  ];
  const isLiveness = property.kind === 'eventually';
  const verdict: FuzzVerdict = {
    name: property.name,
    kind: property.kind,
    verdict: 'violated',
    steps: moves.length,
    cycle: isLiveness ? 0 : null,
    healedAfter: isLiveness ? 0 : null,
    foundAfter: steps,
    faults: { byzantine: Object.fromEntries(traitors.map((node) => [node, listMessages(node)])), inputs },
    run,
    moves,
    traitors,
    inputs,
    times,
    gst: 0,
    ...(traitors.length === 0 && { withoutTraitors: true }),
  };
  const cause = findModelMistake(problem, property, verdict);
  return cause === null ? verdict : { ...verdict, cause };
}

function holdsOnce(system: System, property: Property, moves: readonly Move[]): boolean {
  const replay = new Replay(system, initialLocals(system));
  return moves.some((move, time) => {
    replay.make(move, time);
    return evaluatePredicate(property, replay.end(), system);
  });
}

/** Lists the moves of a simulated run with their times. A silent traitor needs no move to start. */
function listMoves({ events, messages, byzantine }: Run): { readonly move: Move; readonly time: number }[] {
  const steps = events.flatMap(
    ({ kind, time, node, from, message, name }): { move: Move; time: number }[] => {
      if (kind === 'start') return byzantine.includes(node) ? [] : [{ move: { move: 'start', node }, time }];
      if (kind === 'timer') return [{ move: { move: 'timer', node, name: name as string }, time }];
      return [{ move: { move: 'deliver', from: from as number, to: node, message: message as Value }, time }];
    },
  );
  const lies = messages
    .filter(({ from }) => byzantine.includes(from))
    .map(({ from, to, message, sent }) => ({
      move: { move: 'lie', from, to, message } as const,
      time: sent,
    }));
  return [...steps, ...lies].sort((a, b) => a.time - b.time);
}
