/**
 * Confidence intervals and means.
 *
 * @packageDocumentation
 */

export { type Estimate, wilson } from './confidence-interval.js';
export type { Measured } from './histogram.js';
