/** Looking for a module that exports an unknown name must not print Node's warnings into the cell. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

test('a built-in module that a later Node adds, as Node 26 added node:ffi, is not loaded', () => {
  const script = `
    const modules = require('node:module');
    modules.builtinModules = [...modules.builtinModules, 'node:future'];
    modules.syncBuiltinESMExports();
    const load = process.getBuiltinModule;
    process.getBuiltinModule = (name) => (name === 'node:future' ? process.emitWarning('experimental') : load(name));
    import(process.argv[1]).then(({ suggestImports }) => console.log(suggestImports(undefined, 'gzipSync').join()));`;
  const module = new URL('../../dist/diagnostics/suggest-imports.js', import.meta.url).href;
  expect(spawnSync(process.execPath, ['-e', script, module], { encoding: 'utf8' })).toMatchObject({
    stdout: "import { gzipSync } from 'node:zlib';\n",
    stderr: '',
  });
});
