/* The errors that tell `solve.ts` whether to try again without symmetry reduction. */
import { ArgumentError } from '../../util/arguments/errors.js';

/** Thrown when a system cannot be solved, so that retrying without symmetry reduction is pointless. */
export class NoSolutionError extends ArgumentError {}

/** Thrown when nodes that were assumed to be interchangeable are not. */
export class AsymmetryError extends Error {
  override readonly name = 'AsymmetryError';
}
