/**
 * Confidence intervals and means.
 *
 * @packageDocumentation
 */

export { type Estimate, wilson } from './confidence-interval.js';
export type { Distributed, Measured } from './histogram.js';
