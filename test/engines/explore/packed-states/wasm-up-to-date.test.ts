/** What runs was made from the source that stands beside it. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sourceHash } from '../../../../loop/build.mjs';

test('the modules are as old as src/engines/explore/wasm/: if not, see loop/README.md', () => {
  const text = readFileSync(
    new URL('../../../../src/engines/explore/packed-states/modules/inline-wasm.ts', import.meta.url),
    'utf8',
  );
  expect(text).toContain(sourceHash());
});
