import { ArgumentError } from '../../util/errors.js';

/** Thrown where a question has no answer, so that it is no use to try again without symmetry. */
export class NoSolutionError extends ArgumentError {}
