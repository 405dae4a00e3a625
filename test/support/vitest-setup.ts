/** Vitest runs this before each test file. */
import fc from 'fast-check';
import { beforeEach } from 'vitest';
import { PROGRAM_TAGS, requireProgram } from './external-programs.ts';
import { SEED } from './seed.ts';

fc.configureGlobal({ seed: SEED });

// In strict mode a test whose program is missing is not skipped, and fails here.
beforeEach(({ task }) => {
  for (const tag of PROGRAM_TAGS) if (task.tags?.includes(tag)) requireProgram(tag);
});
