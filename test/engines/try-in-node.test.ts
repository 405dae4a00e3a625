/** A module that fails to load switches off a fast path or a purity check without an error. Only the built library loads them. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { NODE_MODULE_PATHS } from '../../src/engines/closures/try-in-node.js';

test('the built library finds every module that it loads only in Node', () => {
  const script = `
    import { NODE_MODULE_PATHS, tryInNode } from '${new URL('../../dist/engines/closures/try-in-node.js', import.meta.url)}';
    const loaded = Object.keys(NODE_MODULE_PATHS).filter((name) => tryInNode((load) => load(name)));
    console.log(JSON.stringify(loaded));`;
  const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '--eval', script], {
    encoding: 'utf8',
  });
  expect(stdout, stderr).toBe(`${JSON.stringify(Object.keys(NODE_MODULE_PATHS))}\n`);
});
