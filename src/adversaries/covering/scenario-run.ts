import type { Run } from '../../engines/simulate/run.js';
import type { Move } from '../../engines/state-space/moves.js';
import { send, setTimer } from '../../model/actions.js';
import { type AnyRole, role } from '../../model/role.js';
import type { System } from '../../model/system.js';
import type { Value } from '../../model/value.js';
import { rerun, type Witness } from '../refutation.js';
import { findForgeries } from './forged-signatures.js';
import type { Problem } from './problem-parameters.js';
import { type Place, runSynchronously, type SentMessage } from './synchronous-network.js';

/** A scenario in the real system. */
export interface RealScenario extends Problem {
  /** Builds the real system with these strategies for the traitors. */
  readonly system: (byzantine: { readonly [node: number]: AnyRole }) => System;
  /** The ids of the loyal nodes. */
  readonly loyal: readonly number[];
  /** The messages that the traitors must send. Here `to` is a node id, not a ring position. */
  readonly sentMessages: readonly SentMessage[];
  /** The time at which the ring was stopped, in ms; Infinity if it ran to its end. */
  readonly until: number;
  /** Whether any node tosses a coin in the ring. */
  readonly tosses: boolean;
}

/** The run of a scenario. `forges` says whether messages were omitted because they needed forged signatures. */
export interface RealRun {
  readonly run: Run;
  readonly witness: Witness;
  readonly forges: boolean;
}

/** Runs a scenario with `run`, using scripted traitors. All tosses show 0. */
export const runScenario = (scenario: RealScenario): RealRun =>
  runWithoutForgeries(scenario, (sentMessages) => {
    const traitors = listTraitors(scenario).map((id) => [
      id,
      createScriptedRole(sentMessages.filter(({ from }) => from === id)),
    ]);
    const { until, maxEvents, tosses } = scenario;
    return {
      system: scenario.system(Object.fromEntries(traitors)),
      options: {
        maxEvents,
        faces: tosses ? Array<number>(maxEvents).fill(0) : [],
        ...(until === Infinity ? {} : { until }),
      },
    };
  });

/**
 * Runs a scenario with `replay`, for protocols that depend on the order of simultaneous events. Order and timing
 * match the ring.
 */
export const replayScenario = (scenario: RealScenario): RealRun =>
  runWithoutForgeries(scenario, (sentMessages) => {
    const { loyal, nodes, until, maxEvents, face } = scenario;
    const traitors = listTraitors(scenario);
    const system = dropNetworkNeeds(scenario.system({}));
    const places = loyal.map(
      (id): Place => ({
        system,
        id,
        neighbour: (other) => (loyal.includes(other) ? loyal.indexOf(other) : null),
        face: (toss) => face(id, toss),
      }),
    );
    const scripted = sentMessages.map((sent) => ({ ...sent, to: loyal.indexOf(sent.to) }));
    const timed = runSynchronously(places, maxEvents * nodes, scripted)
      .handled.filter(({ time }) => time <= until)
      .flatMap(({ time, place, event, faces, isQuiet }): { time: number; move: Move }[] => {
        const node = loyal[place] as number;
        const shown = faces.length > 0 ? { faces } : {};
        if (event.event === 'timer')
          return [{ time, move: { move: 'timer', node, name: event.name, ...shown } }];
        // `replay` treats a start without effects as already done.
        if (event.event !== 'message')
          return isQuiet ? [] : [{ time, move: { move: 'start', node, ...shown } }];
        const { from, message } = event;
        const arrival = { time, move: { move: 'deliver', from, to: node, message, ...shown } } as const;
        return traitors.includes(from)
          ? [{ time: time - 1, move: { move: 'lie', from, to: node, message } }, arrival]
          : [arrival];
      })
      .sort((a, b) => a.time - b.time);
    const lies = traitors.map((id): [number, Value[]] => [
      id,
      sentMessages.filter(({ from }) => from === id).map(({ message }) => message),
    ]);
    return {
      system,
      moves: timed.map(({ move }) => move),
      times: timed.map(({ time }) => time),
      faults: { byzantine: Object.fromEntries(lies) },
    };
  });

/**
 * Drops the roles' network requirements. These moves keep messages in order, but `replay` would insist on a FIFO
 * network.
 */
const dropNetworkNeeds = (system: System): System => ({
  ...system,
  roles: system.roles.map(({ needs: _, ...role }) => role),
});

const listTraitors = ({ nodes, loyal }: RealScenario): number[] =>
  [...Array(nodes).keys()].filter((id) => !loyal.includes(id));

function runWithoutForgeries(
  scenario: RealScenario,
  witnessOf: (sentMessages: readonly SentMessage[]) => Witness,
): RealRun {
  for (let { sentMessages } = scenario; ; ) {
    const witness = witnessOf(sentMessages);
    const run = rerun(witness);
    const forged = new Set(findForgeries(run, sentMessages, scenario.signers));
    if (forged.size === 0)
      return { run, witness, forges: sentMessages.length < scenario.sentMessages.length };
    sentMessages = sentMessages.filter((sent) => !forged.has(sent));
  }
}

/** Creates a traitor that sends fixed messages at fixed times, whatever it receives. */
function createScriptedRole(sentMessages: readonly SentMessage[]): AnyRole {
  const times = [...new Set(sentMessages.map(({ time }) => time))];
  const sendsAt = (now: number) =>
    sentMessages
      .filter(({ time }) => time === now)
      .map(({ to, message }) => send(to, message as { readonly type: string }));
  return role<Record<string, never>, { readonly type: string }>({
    start: () => [
      {},
      ...sendsAt(0),
      ...times.filter((time) => time > 0).map((time) => setTimer(`${time} ms`, time)),
    ],
    timer: Object.fromEntries(times.map((time) => [`${time} ms`, () => [{}, ...sendsAt(time)] as const])),
  });
}
