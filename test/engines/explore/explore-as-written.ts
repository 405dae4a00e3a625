import { runAsCheck } from '../../../src/engines/faults/check-scope.js';
import { explore } from '../../../src/index.js';

/** Explores as a check does. A random protocol may seem to misspell a message type, which would leave its verdicts open. */
export const exploreAsWritten: typeof explore = (system, options) =>
  runAsCheck(() => explore(system, options));
