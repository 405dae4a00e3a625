/* A user's function builds each system of a sweep, and may forget a fault that the call names. The figure would still state it. */
import type { Parameters, System } from '../../model/system.js';
import { ArgumentError } from '../../util/errors.js';
import { findBuilder, hasOwnTraitors } from '../changed-copies.js';
import { listStoppingNodes } from '../question/faulty-nodes.js';
import { losesOnlyMarkers } from '../specification.js';

/** The faults that a grid can name, and how a function passes each on. */
const REMEDIES: { readonly [fault: string]: string } = {
  loss: 'Pass it on, as in system({ …, network: { loss } }), or call compare(build, grid), which applies it.',
  duplication: 'Pass it on, as in system({ …, network: { duplication } }).',
  crash: 'Pass it on, as in system({ …, faults: { crash: [{ node: 0, at: 0, chance: crash }] } }).',
  crashed: 'Call compare(build, grid), which applies it.',
  down: 'Call compare(build, grid), which applies it.',
  traitors: 'Call compare(build, grid), which applies it.',
};

/** Lists the faults to which the parameters give a positive value. */
export const listNamedFaults = (parameters: Parameters): string[] =>
  Object.keys(REMEDIES).filter((name) => Number(parameters[name]) > 0);

export const createIgnoredError = (name: string): ArgumentError =>
  new ArgumentError(
    `\`${name}\` has no effect, because your function does not apply it. ${REMEDIES[name] ?? 'Pass it on to the system.'} If it means something else, give it another name.`,
  );

/** Whether the handlers could lose or duplicate messages themselves, which takes a coin. */
export const mayTossForFaults = (system: System): boolean =>
  findBuilder(system) === undefined
    ? system.roles.some(({ toss = {} }) => Object.keys(toss).length > 0)
    : losesOnlyMarkers(system) && Number(system.parameters.loss) > 0;

export const mayLose = (system: System): boolean =>
  [system.network.loss].flat(2).some((rate) => rate > 0) || mayTossForFaults(system);

export const hasFaultyNodes = (system: System): boolean =>
  system.faults.crash.some(({ chance }) => chance !== 0) ||
  hasOwnTraitors(system) ||
  listStoppingNodes(system).length > 0;

/** @throws ArgumentError if the parameters name a fault that the system certainly lacks */
export function refuseIgnoredFaults(system: System, parameters: Parameters): void {
  const isApplied = (name: string): boolean => {
    if (name === 'loss') return mayLose(system);
    if (name === 'duplication') return system.network.duplication > 0 || mayTossForFaults(system);
    // The handlers of a user's own role may imitate a crash or tell a lie.
    return findBuilder(system) === undefined || hasFaultyNodes(system);
  };
  const ignored = listNamedFaults(parameters).find((name) => !isApplied(name));
  if (ignored !== undefined) throw createIgnoredError(ignored);
}
