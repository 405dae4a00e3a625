/** What to say of an import that finds nothing, or of a name that only Node has. */
import type { Advice } from '../../../../kernel/src/diagnostics/missing-import-hints.js';

export const NODE_TYPES_HINT = 'Node has it. Here cells run in your browser.';

export const getPackageName = (specifier: string): string => specifier;
export const terminalHint = (): string => NODE_TYPES_HINT;

export const adviseOnMissingImport = (specifier: string): Advice => ({
  message: `There is no '${specifier}' here.`,
  details: ["In a page, cells import from 'quorumlab'."],
});
