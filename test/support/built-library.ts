/** Makes the tests run the library as it is shipped. Its sources alone neither sample in place nor inspect closures. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import type { Plugin } from 'vitest/config';
import type { TestProject } from 'vitest/node';

const ROOT = resolve(import.meta.dirname, '../..');

/** Resolves the matching imports from `src` to `dist`. A page's modules are shipped only inside a bundle, so they stay in `src`. */
export const resolveToBuild = (imports: RegExp = /\.js$/): Plugin => ({
  name: 'built-library',
  enforce: 'pre',
  resolveId(source, importer) {
    if (importer === undefined || !source.startsWith('.') || !imports.test(source)) return null;
    const [top, ...path] = relative(ROOT, resolve(dirname(importer), source)).split(sep);
    if (top !== 'src' || path.includes('page')) return null;
    return join(ROOT, 'dist', ...path).replaceAll(sep, '/');
  },
});

/** Vitest's global set-up: rebuilds what is out of date, so that a stale build cannot pass. */
export function setup(project: TestProject): void {
  if (!project.isRootProject()) return;
  const others = ['export', 'kernel'].filter((folder) => existsSync(join(ROOT, folder, 'dist')));
  const packages = ['quorumlab', ...others.map((folder) => `quorumlab-${folder}`)];
  const build = (): void =>
    void execFileSync(process.execPath, [join(ROOT, 'scripts/build.mjs'), '--if-changed', ...packages], {
      stdio: 'inherit',
    });
  // `npm test` has just built what its tests need.
  if (process.env.QUORUMLAB_COUNTS === undefined) build();
  project.onTestsRerun(build);
}
