/* A user's function builds each system of a sweep, and may forget a fault that the call names. The figure would still state it. */
import type { Parameters, System } from '../../model/system.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { findBuilder } from '../built-ins/changed-copies.js';
import { losesOnlyMarkers } from '../built-ins/specification.js';

/** The faults that a protocol may have to apply itself, and what to do if it does not. */
export const REMEDIES: { readonly [fault: string]: string } = {
  loss: 'Pass it on, as in system({ …, network: { loss } }).',
  duplication: 'Pass it on, as in system({ …, network: { duplication } }).',
  crash: 'Pass it on, as in system({ …, faults: { crash: [{ node: 0, at: 0, chance: crash }] } }).',
  crashed:
    'Call compare(build, grid), which searches for the worst crashes. For nodes that are down from the start, write `down`.',
  traitors: 'Call compare(build, grid), which searches for the worst traitors.',
};

export const createIgnoredError = (name: string): ArgumentError =>
  new ArgumentError(
    `\`${name}\` has no effect, because the protocol does not apply it. ${REMEDIES[name] ?? 'Pass it on to the system.'} If your handlers act it out, or it means something else, give it another name.`,
  );

/** Whether the handlers could lose or duplicate messages themselves, which takes a coin. */
export const mayTossForFaults = (system: System): boolean =>
  findBuilder(system) === undefined
    ? system.roles.some(({ toss = {} }) => Object.keys(toss).length > 0)
    : losesOnlyMarkers(system) && Number(system.parameters.loss) > 0;

export const mayLose = (system: System): boolean =>
  [system.network.loss].flat(2).some((rate) => rate > 0) || mayTossForFaults(system);

/** @throws ArgumentError if the parameters name a fault of the network that the system certainly lacks */
export function refuseIgnoredFaults(system: System, { loss, duplication }: Parameters): void {
  if (Number(loss) > 0 && !mayLose(system)) throw createIgnoredError('loss');
  if (Number(duplication) > 0 && system.network.duplication === 0 && !mayTossForFaults(system))
    throw createIgnoredError('duplication');
}
