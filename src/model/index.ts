/**
 * The building blocks of protocols and systems: roles, actions, networks and faults.
 *
 * @packageDocumentation
 */

export { ArgumentError, ProtocolError } from '../util/arguments/errors.js';
export { runUnwatched } from '../util/side-effects/nondeterminism.js';
export {
  type Action,
  broadcast,
  cancelTimer,
  decide,
  flip,
  send,
  setTimer,
  toEveryone,
  toss,
} from './actions.js';
export { together } from './compose-roles.js';
export type { NodeEvent } from './event.js';
export type { Crash, FaultOptions } from './faults.js';
export { inRounds, type RoundContext, type RoundMessage, type Rounds } from './in-rounds.js';
export { type Context, type Machine, machine } from './machine/machine.js';
export {
  constant,
  type Delay,
  exponential,
  longestDelay,
  type NetworkOptions,
  type Partition,
  pareto,
  uniform,
} from './network.js';
export { type Perhaps, perhaps } from './probabilistic-traitor.js';
export { type AnyRole, type Role, role, type Self, type Step } from './role.js';
export type { Call, SequentialObject } from './sequential-object.js';
export { type Stopping, type StoppingOptions, stopping } from './stop-after-sends.js';
export {
  type End,
  type Measures,
  type NodeEnd,
  type Outcomes,
  type Parameters,
  type System,
  type SystemOptions,
  system,
} from './system.js';
export type { Value } from './values/value.js';
