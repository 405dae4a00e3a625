import type { Run } from '../../engines/simulate/run.js';
import type { Move } from '../../engines/state-space/moves.js';
import { send, setTimer } from '../../model/actions.js';
import { type AnyRole, role } from '../../model/role.js';
import type { Signers } from '../../model/signature-log.js';
import type { System } from '../../model/system.js';
import type { Value } from '../../model/value.js';
import { rerun, type Witness } from '../refutation.js';
import { findForgeries } from './forged-signatures.js';
import { type Place, runSynchronously, type SentMessage } from './synchronous-network.js';

/** A scenario in the real system. */
export interface RealScenario {
  /** Builds the real system with these strategies for the traitors. */
  readonly system: (byzantine: { readonly [node: number]: AnyRole }) => System;
  readonly nodes: number;
  /** The real numbers of the loyal nodes. */
  readonly loyal: readonly number[];
  /** What the traitors say in the ring to these nodes: `to` is a real number here. */
  readonly speeches: readonly SentMessage[];
  /** When the ring was looked at, in ms; Infinity where nothing more happens in it. */
  readonly until: number;
  readonly maxEvents: number;
  /** Whether anybody tosses a coin in the ring. */
  readonly tosses: boolean;
  readonly face: (id: number, toss: number) => number;
  readonly signers: Signers;
}

/** The run of a scenario, and whether the traitors would have had to forge signatures. Then they say nothing in their place. */
export interface RealRun {
  readonly run: Run;
  readonly witness: Witness;
  readonly forges: boolean;
}

/** By `run`: traitors are nodes that say at the right times what they have learnt by heart. All coins show 0. */
export const runScenario = (scenario: RealScenario): RealRun =>
  withoutForging(scenario, (speeches) => {
    const traitors = traitorsIn(scenario).map((id) => [
      id,
      reciting(speeches.filter(({ from }) => from === id)),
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
 * By `replay`, where a protocol minds in which order it sees what comes at the same time: in that of the ring. Each message takes its
 * time, and each timer too.
 */
export const replayScenario = (scenario: RealScenario): RealRun =>
  withoutForging(scenario, (speeches) => {
    const { loyal, nodes, until, maxEvents, face } = scenario;
    const traitors = traitorsIn(scenario);
    const system = inOrder(scenario.system({}));
    const places = loyal.map(
      (id): Place => ({
        system,
        id,
        neighbour: (other) => (loyal.includes(other) ? loyal.indexOf(other) : null),
        face: (toss) => face(id, toss),
      }),
    );
    const told = speeches.map((speech) => ({ ...speech, to: loyal.indexOf(speech.to) }));
    const timed = runSynchronously(places, maxEvents * nodes, told)
      .happenings.filter(({ time }) => time <= until)
      .flatMap(({ time, place, event, faces, isQuiet }): { time: number; move: Move }[] => {
        const node = loyal[place] as number;
        const shown = faces.length > 0 ? { faces } : {};
        if (event.event === 'timer')
          return [{ time, move: { move: 'timer', node, name: event.name, ...shown } }];
        // For `replay` a start without effects lies before the first move.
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
      speeches.filter(({ from }) => from === id).map(({ message }) => message),
    ]);
    return {
      system,
      moves: timed.map(({ move }) => move),
      times: timed.map(({ time }) => time),
      faults: { byzantine: Object.fromEntries(lies) },
    };
  });

/** Here messages keep their order, so nobody need insist on it, as `replay` would. */
const inOrder = (system: System): System => ({
  ...system,
  roles: system.roles.map(({ needs: _, ...role }) => role),
});

const traitorsIn = ({ nodes, loyal }: RealScenario): number[] =>
  [...Array(nodes).keys()].filter((id) => !loyal.includes(id));

/** Traitors can say anything, except what only a loyal node can sign and has not signed. */
function withoutForging(
  scenario: RealScenario,
  witnessOf: (speeches: readonly SentMessage[]) => Witness,
): RealRun {
  for (let { speeches } = scenario; ; ) {
    const witness = witnessOf(speeches);
    const run = rerun(witness);
    const forged = new Set(findForgeries(run, speeches, scenario.signers));
    if (forged.size === 0) return { run, witness, forges: speeches.length < scenario.speeches.length };
    speeches = speeches.filter((speech) => !forged.has(speech));
  }
}

/** A traitor: it says that at those times, whatever it hears. */
function reciting(speeches: readonly SentMessage[]): AnyRole {
  const times = [...new Set(speeches.map(({ time }) => time))];
  const saidAt = (now: number) =>
    speeches
      .filter(({ time }) => time === now)
      .map(({ to, message }) => send(to, message as { readonly type: string }));
  return role<Record<string, never>, { readonly type: string }>({
    start: () => [
      {},
      ...saidAt(0),
      ...times.filter((time) => time > 0).map((time) => setTimer(`${time} ms`, time)),
    ],
    timer: Object.fromEntries(times.map((time) => [`${time} ms`, () => [{}, ...saidAt(time)] as const])),
  });
}
