/* What `compare`, `sweep` and `tolerance` take: a protocol, and a grid of parameters with which to build its systems. */

import type { System } from '../../model/system.js';
import { NODE_FAULTS } from '../built-ins/default-size.js';

/** A function that builds a system from parameters, such as an experiment. */
// biome-ignore lint/suspicious/noExplicitAny: each builder names its own parameters
export type Build<Outcome extends string = string> = (parameters: any) => System<Outcome>;

/** A parameter grid: one value or a list of values for each parameter. */
export type Grid = {
  readonly [name: string]: number | string | boolean | readonly (number | string | boolean)[];
};

/** A built-in experiment, a function from parameters to a system, or a system. */
export type ComparedProtocol = Build | System;

/** The parameters that `compare` applies itself. */
export const FAULTS = ['loss', ...NODE_FAULTS];
