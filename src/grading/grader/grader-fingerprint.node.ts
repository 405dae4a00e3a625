import { hashTexts, libraryVersion } from '../../parallel/fingerprint.node.js';
import type { NotebookOptions } from './grade-notebook.node.js';

/** Hashes everything that grades depend on besides the submission: the grader, the library, the checks and the handouts. */
export const fingerprintGrader = ({
  handouts = [],
  course,
}: Pick<NotebookOptions, 'handouts' | 'course'>): string =>
  hashTexts([libraryVersion(), JSON.stringify(course ?? null), ...handouts]);
