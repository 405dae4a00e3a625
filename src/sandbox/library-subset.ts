/** The part of the library that is available in the sandbox: constructors, but no engines. */
export { todo } from '../assignments/shared/feedback.js';
export { always, eventually, sometimes } from '../engines/state-space/properties.js';
export * from '../model/actions.js';
export { together } from '../model/compose-roles.js';
export { constant, exponential, pareto, uniform } from '../model/network.js';
export { role } from '../model/role.js';
export { stopping } from '../model/stop-after-sends.js';
export { lying, silent } from '../protocols/byzantine/traitors.js';
export { Accept, Begin, Collect, Last, majority } from '../protocols/paxos/paxos.js';
export { ArgumentError } from '../util/errors.js';
