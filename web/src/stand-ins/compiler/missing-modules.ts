/** Advice for an unresolved import, or for a name that exists only in Node. */
import type { Advice } from '../../../../kernel/src/diagnostics/missing-import-hints.js';
import { adviseOnTableImport } from '../../../../kernel/src/diagnostics/table-import-hint.js';
import { adviseOnPlotlyImport } from '../../../../kernel/src/modules/plotly-stand-in.js';

export const NODE_TYPES_HINT =
  'This name exists only in Node, but cells on this site run in your browser. Use a local installation.';

export const getPackageName = (specifier: string): string => specifier;
export const terminalHint = (): string => NODE_TYPES_HINT;

export const adviseOnMissingImport = (specifier: string): Advice =>
  adviseOnTableImport(specifier) ??
  adviseOnPlotlyImport(specifier) ?? {
    message: `Cannot find module '${specifier}'.`,
    details: ["On this site, cells can import only from 'quorumlab' and 'plotly.js-dist-min'."],
  };
