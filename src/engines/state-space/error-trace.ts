/*
 * When a user's handler or property throws during `explore` or `fuzz`, the error alone does not show how the system got
 * there. This file replays the search's moves (`replay.ts`), and attaches the resulting run to the error.
 */

import { isPossibleFace, type NodeEvent, type Toss } from '../../model/event.js';
import { getFailedCalls, type Local, localStep, UNSTARTED } from '../../model/step/local-step.js';
import type { System } from '../../model/system.js';
import { type ArgumentError, ProtocolError } from '../../util/arguments/errors.js';
import { runMuted } from '../../util/side-effects/mute-console.js';
import { attachRun, getFailedRun } from '../results/failed-run.js';
import type { Position } from './fault-rules.js';
import { initialLocals } from './initial-local-states.js';
import type { Move } from './moves.js';
import { Replay } from './replay.js';

/** A handler that keeps tossing is not followed further than this. */
const MAX_TRIED_STEPS = 10_000;

/**
 * Returns the error of a handler or a predicate, with the run that leads to it.
 *
 * @param moves the moves to the state in which the predicate fails, or from which the handler fails. They may
 *   include the move that fails.
 */
export function addTrace(
  error: ProtocolError | ArgumentError,
  system: System,
  moves: readonly Move[],
): Error {
  return runMuted(() => {
    let replayed: Replay;
    try {
      replayed = new Replay(system, initialLocals(system), 'lenient');
      for (const [time, move] of moves.entries()) replayed.make(move, time);
      const last = error instanceof ProtocolError && findFailingMove(error, system, replayed.position());
      if (last) replayed.make(last, moves.length);
    } catch (again) {
      // With symmetry, this error may name another node than the search's, and only this one matches the run.
      return again instanceof ProtocolError && getFailedRun(again) ? again : error;
    }
    return attachRun(error, replayed.describePartialRun());
  });
}

/** Runs a search. A node's start fails before the search has a state to trace, so this adds its one step to the error. */
export function* traceFailedStart<Progress, Result, Request>(
  system: System,
  steps: Generator<Progress, Result, Request>,
): Generator<Progress, Result, Request> {
  try {
    return yield* steps;
  } catch (error) {
    const isStart = getFailedCalls(error)[0]?.event.event === 'start';
    if (error instanceof ProtocolError && isStart && !getFailedRun(error)) {
      const unstarted = system.roles.map(() => UNSTARTED);
      // If the handler fails again, that error has the step.
      new Replay(system, unstarted, 'lenient').make({ move: 'start', node: error.node }, 0);
    }
    throw error;
  }
}

/** Finds the move on which a handler fails. A search knows only the state that it was expanding. */
function findFailingMove(error: ProtocolError, system: System, position: Position): Move | undefined {
  let tried = 0;
  /** Returns the results of the tosses with which the step fails in the same handler, or null. */
  const findFaces = (node: number, before: Local, event: NodeEvent, waiting: Toss[]): number[] | null => {
    if (tried++ > MAX_TRIED_STEPS) return null;
    try {
      const { after, effects } = localStep(system, node, before, event);
      const [toss, ...later] = [...waiting, ...effects.filter((effect) => effect.action === 'toss')];
      for (let face = 0; toss !== undefined && face < toss.sides && tried <= MAX_TRIED_STEPS; face++) {
        if (!isPossibleFace(toss, face)) continue;
        const faces = findFaces(node, after, { event: 'toss', name: toss.name, face }, later);
        if (faces !== null) return [face, ...faces];
      }
      return null;
    } catch (other) {
      return other instanceof ProtocolError && other.handler === error.handler ? [] : null;
    }
  };
  const candidates = listCandidates(position, system.network.fifo).sort(
    (a, b) => Number(b.node === error.node) - Number(a.node === error.node),
  );
  for (const { node, event, move } of candidates) {
    const faces = findFaces(node, position.locals[node] as Local, event, []);
    if (faces !== null) return { ...move, faces } as Move;
  }
  return undefined;
}

interface Candidate {
  readonly node: number;
  readonly event: NodeEvent;
  readonly move: Move;
}

/** Lists the moves that call a handler. */
function listCandidates({ locals, messages, timers }: Position, isFifo: boolean): Candidate[] {
  const deliverable = messages.filter(
    (one) =>
      locals[one.to]?.started &&
      (!isFifo || one === messages.find(({ from, to }) => from === one.from && to === one.to)),
  );
  return [
    ...deliverable.map(
      ({ from, to, message }): Candidate => ({
        node: to,
        event: { event: 'message', from, message },
        move: { move: 'deliver', from, to, message },
      }),
    ),
    ...timers.map(
      ({ node, name }): Candidate => ({
        node,
        event: { event: 'timer', name },
        move: { move: 'timer', node, name },
      }),
    ),
    ...locals.flatMap(({ up, started }, node): Candidate[] => {
      const kind = up ? 'start' : 'recover';
      return up && started ? [] : [{ node, event: { event: kind }, move: { move: kind, node } }];
    }),
  ];
}
