/** Parsers are slow to load, and every thread loads its own. */
// @module-tag long
import { execFileSync } from 'node:child_process';
import * as modules from 'node:module';
import { expect, test } from 'vitest';
import { root } from '../cli/run-cli.js';

// Node 20 lacks `registerHooks`.
test.skipIf(modules.registerHooks === undefined).each(['index.js', 'parallel/batch-worker.node.js'])(
  'importing %s does not load a JavaScript parser',
  (file) => {
    const script = `
      import { registerHooks } from 'node:module';
      registerHooks({ load: (url, context, next) => (console.log(url), next(url, context)) });
      await import('./dist/${file}');`;
    const loaded = String(
      execFileSync(process.execPath, ['--input-type=module', '-e', script], { cwd: root }),
    );
    expect(loaded).toContain(`dist/${file}`);
    expect(loaded).not.toMatch(/node_modules\/(acorn|eslint-scope|sucrase)\//);
  },
);
