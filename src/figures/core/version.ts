import type { FigureProvenance, FigureSource } from './figure-types.js';

/** A constant because figures are built synchronously, also in a page. A test compares it with package.json. */
export const VERSION = '0.1.0';

/** The provenance of a figure that this version of the library draws from `sources`. */
export function createProvenance(sources: readonly FigureSource[]): FigureProvenance {
  return { version: VERSION, sources };
}
