import { expect, test, vi } from 'vitest';
import { suggestImports } from '../../web/src/stand-ins/compiler/import-suggestions.js';

vi.mock('site:declarations', () => ({
  default: {
    '/quorumlab/index.d.ts': "export { run } from './run.js';\nexport * from './model/index.js';",
    '/quorumlab/model/index.d.ts': "export { type Role, createRole as role } from './role.js';",
  },
}));

test.each(['run', 'Role', 'role'])('the site suggests importing %s', (name) => {
  expect(suggestImports(undefined, name)).toEqual([`import { ${name} } from 'quorumlab';`]);
});

test('the site suggests no import for a name that is not exported', () => {
  expect(suggestImports(undefined, 'createRole')).toEqual([]);
});
