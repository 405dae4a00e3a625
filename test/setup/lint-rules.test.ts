import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';

const repository = resolve(import.meta.dirname, '..', '..');
const folder = mkdtempSync(join(tmpdir(), 'quorumlab-imports-'));
const probes = new Map<string, string>();
let violations: { path: string; rule: string }[] = [];

/** Writes one file of a fake source tree. */
function probe(path: string, text: string): void {
  probes.set(path, text);
}

probe('src/model/file.ts', "import { readFileSync } from 'node:fs';\n\nexport const read = readFileSync;\n");
probe('src/model/old-file.ts', "import { readFileSync } from 'fs';\n\nexport const read = readFileSync;\n");
probe(
  'src/model/file.node.ts',
  "import { readFileSync } from 'node:fs';\n\nexport const read = readFileSync;\n",
);
probe('src/model/global.ts', 'export const where = process.cwd();\n');
probe('src/cli/file.ts', "import { readFileSync } from 'node:fs';\n\nexport const read = readFileSync;\n");
probe('kernel/src/contract.ts', "export type { A } from '../../src/jupyter/kernel-contract.js';\n");
probe('kernel/src/shows.ts', "import '../../src/jupyter/display.js';\n");
probe('kernel/src/package.ts', "import 'quorumlab';\n");
probe('export/src/draws.ts', "import '../../src/figures/figure/figure.js';\n");
probe('src/engines/one.ts', "import { two } from './two.js';\n\nexport const one = () => two;\n");
probe('src/engines/two.ts', "import { one } from './one.js';\n\nexport const two = () => one;\n");
probe('src/figures/itself.ts', "import 'quorumlab';\n");
const SHIPPED = ['src/cli', 'kernel/src', 'export/src', 'scripts/lib', 'web/build'];
for (const folder of [...SHIPPED, 'kernel/test']) {
  probe(`${folder}/remove.ts`, "import { rmSync } from 'node:fs';\n\nexport const remove = rmSync;\n");
}

beforeAll(() => {
  cpSync(join(repository, 'biome.json'), join(folder, 'biome.json'));
  for (const [path, text] of probes) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  const biome = join(repository, 'node_modules', '@biomejs', 'biome', 'bin', 'biome');
  const args = [biome, 'lint', '--reporter=json', '--max-diagnostics=none', '.'];
  const { stdout } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  const report = JSON.parse(stdout) as { diagnostics: { category: string; location: { path: unknown } }[] };
  violations = report.diagnostics.map(({ category, location }) => ({
    path: JSON.stringify(location.path).replaceAll('\\\\', '/'),
    rule: category.split('/').at(-1) ?? category,
  }));
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** The rules that a file broke. */
const broken = (path: string) =>
  violations.filter((violation) => violation.path.includes(path)).map(({ rule }) => rule);

test.each([
  ['src/figures/itself.ts', 'noRestrictedImports'],
  ['kernel/src/shows.ts', 'noRestrictedImports'],
  ['kernel/src/package.ts', 'noRestrictedImports'],
  ['export/src/draws.ts', 'noRestrictedImports'],
  ...SHIPPED.map((folder) => [`${folder}/remove.ts`, 'noRestrictedImports']),
  ['src/model/file.ts', 'noNodejsModules'],
  ['src/model/old-file.ts', 'noNodejsModules'],
  ['src/model/global.ts', 'noRestrictedGlobals'],
  ['src/engines/one.ts', 'noImportCycles'],
])('%s violates the lint rule %s', (path, rule) => {
  expect(broken(path)).toContain(rule);
});

test.each(['src/model/file.node.ts', 'src/cli/file.ts', 'kernel/src/contract.ts', 'kernel/test/remove.ts'])(
  '%s violates no lint rule',
  (path) => {
    expect(broken(path)).toEqual([]);
  },
);
