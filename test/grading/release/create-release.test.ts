import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createRelease } from '../../../src/grading/release/create-release.node.js';
import { getSource } from '../../../src/jupyter/notebook.js';

async function listWarnings(source: string) {
  const release = await createRelease(join(tmpdir(), 'sheet.ipynb'), {
    cells: [{ cell_type: 'code', source }],
  });
  return release.warnings;
}

test.each([
  ["import { twice } from './helpers';", './helpers'],
  ['import "../set-up.ts";', '../set-up.ts'],
  ["const { twice } = await import('./lib/helpers.js');", './lib/helpers.js'],
  ["const cases = require('./cases.json');", './cases.json'],
])('a release warns that students will lack the file in %s', async (source, path) => {
  expect(await listWarnings(source)).toEqual([
    expect.stringContaining(`imports '${path}', which is not part of the release`),
  ]);
});

test('a release keeps such an import, for a teacher who hands out the file separately', async () => {
  const source = "import { twice } from './helpers';";
  const { notebook } = await createRelease(join(tmpdir(), 'sheet.ipynb'), {
    cells: [{ cell_type: 'code', source }],
  });
  expect(notebook.cells.map(getSource)).toContain(source);
});

test('a release does not warn about packages, or about a file that only the solution imports', async () => {
  const source = [
    "import { role } from 'quorumlab';",
    '// BEGIN SOLUTION',
    "const { answer } = require('./answer');",
    '// END SOLUTION',
  ];
  expect(await listWarnings(source.join('\n'))).toEqual([]);
});

test.each([
  "import { twice } from '../assignments/double';",
  'import {\n  twice,\n} from\n  "../assignments/double";',
  "import * as double from '../assignments/double';",
  "import double from'../assignments/double';",
  "export { twice } from '../assignments/double';",
  "const { twice } = await import('../assignments/double');",
  "const { twice } = require( '../assignments/double' );",
  "import '../assignments/double'; import { twice } from '../assignments/double';",
])("a release refuses to take names from a course's assignments: %j", async (source) => {
  await expect(listWarnings(source)).rejects.toThrow("imports names from '../assignments/double'");
});

test.each([
  "import '../../assignments/double';\n",
  '  import "./assignments/double" // Loads the checks.\r\n',
])("a release removes the line that loads a course's checks: %j", async (line) => {
  const { notebook, warnings } = await createRelease(join(tmpdir(), 'sheet.ipynb'), {
    cells: [{ cell_type: 'code', source: `${line}const nodes = 3;` }],
  });
  expect(notebook.cells.map(getSource)).toEqual(['const nodes = 3;']);
  expect(warnings).toEqual([]);
});

test.each([
  "import '../assignments/double'; const nodes = 3;",
  "import '../assignments/double'; /* Loads the checks. */",
  "// import '../assignments/double';",
  "import '../assignments/double'; import '../assignments/double';",
  "import { twice } from './lib/assignments/double';",
  "import { twice } from '../assignments-2025/double';",
])(
  "a release only warns, once, of an import that takes no names from a course's assignments: %j",
  async (source) => {
    expect(await listWarnings(source)).toEqual([expect.stringContaining('which is not part of the release')]);
  },
);
