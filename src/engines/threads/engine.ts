/**
 * What a thread of a crew has from the start: the steps of protocols, and what counts them. The build puts all of it into one file
 * with the thread's own code.
 */
export * from '../../model/actions.js';
export * from '../../model/answer.js';
export { BoundHandler, bindHandler, findHandler, getSelf } from '../../model/call.js';
export * from '../../model/check.js';
export * from '../../model/delay-text.js';
export * from '../../model/direct.js';
export * from '../../model/errors.js';
export * from '../../model/event.js';
export * from '../../model/faults.js';
export * from '../../model/grouped.js';
export * from '../../model/kept.js';
export * from '../../model/last.js';
export * from '../../model/listed.js';
export * from '../../model/needs.js';
export * from '../../model/network.js';
export * from '../../model/perhaps.js';
export * from '../../model/quietly.js';
export * from '../../model/renamed.js';
export * from '../../model/role.js';
export * from '../../model/sequential.js';
export * from '../../model/signers.js';
export * from '../../model/spot-check.js';
export * from '../../model/step.js';
export * from '../../model/stopping.js';
export * from '../../model/system.js';
export * from '../../model/together.js';
export * from '../../model/value.js';
export * from '../../model/voters.js';
export * from '../../stats/measured.js';
export * from '../../stats/stdlib/binomial-cdf.js';
export * from '../../stats/stdlib/special.js';
export * from '../count-outcomes.js';
export * from '../end.js';
export * from '../explore/properties.js';
export * from '../measure.js';
export * from '../run.js';
