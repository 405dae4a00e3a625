// @module-tag long
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { importFile } from '../../dist/loader/import-file.node.js';
import { machine, run, system } from '../../src/index.js';
import { root } from './run-cli.js';

// Test files share a process, so any of them may run after a command has registered the hooks.
test("the library's sources accept a deterministic handler after the loader's hooks are registered", async () => {
  await importFile(pathToFileURL(join(root, 'dist', 'index.js')).href);
  const role = machine({ state: () => ({}), start: (_, node) => node.decide(1) });
  expect(run(system({ nodes: 1, role })).end.nodes[0]?.decided).toBe(1);
});
