import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { runInNewContext } from 'node:vm';
import { build } from 'esbuild';
import { describe, expect, test } from 'vitest';
import {
  collectNotices,
  formatNoticeComment,
  listBundledFiles,
  readWheelNotice,
} from '../../scripts/lib/licence-notices.mjs';
import { challenge } from '../../src/widgets/game/play.js';
import { folderWith } from '../support/temp-folder.js';

const root = resolve(import.meta.dirname, '..', '..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n').trim();

/** The files of a package at `path`, which ends in its name. */
function createPackage(path: string, files: Record<string, string>, manifest = {}): Record<string, string> {
  const name = path.split('node_modules/').at(-1);
  const all = {
    'package.json': JSON.stringify({ name, version: '1.0.0', license: 'MIT', ...manifest }),
    'index.js': 'export default Math.random();',
    ...files,
  };
  return Object.fromEntries(
    Object.entries(all).map(([file, text]) => [`node_modules/${path}/${file}`, text]),
  );
}

/** Bundles a program that uses the modules `imported`, and returns the bundled files. */
async function bundle(imported: string[], files: Record<string, string>): Promise<string[]> {
  const main = imported.map((name, i) => `import x${i} from '${name}'; console.log(x${i});`).join('\n');
  const folder = folderWith({ 'main.js': main, ...files });
  const options = { bundle: true, write: false, metafile: true, logLevel: 'silent' } as const;
  const { metafile } = await build({ ...options, entryPoints: ['main.js'], absWorkingDir: folder });
  return listBundledFiles(metafile, folder);
}

describe('the notices of a bundle', () => {
  test('have the licence and notice files of scoped and nested packages, and nothing of unused code', async () => {
    const files = await bundle(['@scope/outer/esm/main.js'], {
      ...createPackage('@scope/outer', {
        'esm/package.json': '{"type":"module"}',
        'esm/main.js': "import 'unused'; export { default } from 'inner'; console.log();",
        'LICENSE.md': 'Outer licence\r\nin two lines\r\n',
        LICENSE_FONT: 'Font licence',
        NOTICE: 'Outer notice',
        'license.js': 'not a licence',
      }),
      ...createPackage('@scope/outer/node_modules/inner', { COPYING: 'Inner licence' }, { version: '2.0.0' }),
      ...createPackage('unused', {}, { sideEffects: false }),
    });
    expect(collectNotices(files)).toEqual([
      {
        packages: ['@scope/outer 1.0.0'],
        texts: ['Outer licence\nin two lines', 'Font licence', 'Outer notice'],
      },
      { packages: ['inner 2.0.0'], texts: ['Inner licence'] },
    ]);
  });

  test('state a shared licence once', async () => {
    const files = await bundle(['b', 'a'], {
      ...createPackage('a', { LICENSE: 'Shared' }),
      ...createPackage('b', { LICENSE: 'Shared' }),
    });
    expect(collectNotices(files)).toEqual([{ packages: ['a 1.0.0', 'b 1.0.0'], texts: ['Shared'] }]);
  });

  test('credit prebundled code by its comments and by the dependencies of its package', async () => {
    const code =
      '/**\n * Copyright Ada\n */\n// Adds.\nexport default Math.random();\n// (c) 2020 Bob\n// MIT';
    const files = await bundle(['big/big.min.js'], {
      ...createPackage('big', { 'big.min.js': code, LICENSE: 'Big' }, { dependencies: { direct: '1' } }),
      ...createPackage('direct', { LICENSE: 'Direct' }, { dependencies: { indirect: '1', big: '1' } }),
      ...createPackage('indirect', { LICENSE: 'Indirect' }),
    });
    expect(collectNotices(files).map(({ texts }) => texts)).toEqual([
      ['Big', 'Copyright Ada', '(c) 2020 Bob\nMIT'],
      ['Direct'],
      ['Indirect'],
    ]);
  });

  test.each([
    '# A\n\n## License\n\nPermission is granted.\n\nTo all.\n\n## Thanks\n\nTo you.',
    'A\n===\n\nLICENCE (MIT)\n---\n\nPermission is granted.\n\nTo all.\n',
  ])('take the licence from a README if there is no file: %j', async (readme) => {
    const files = await bundle(['a'], createPackage('a', { 'README.md': readme }));
    expect(collectNotices(files)[0]?.texts).toEqual(['Permission is granted.\n\nTo all.']);
  });

  test.each<[string, Record<string, string>]>([
    ['no licence file', {}],
    ['an empty licence file', { LICENSE: '\n' }],
    ['only a notice file', { NOTICE: 'Made by Ada' }],
    ['a README that only names a licence', { 'README.md': '## License\n\nMIT' }],
  ])('are refused for packages with %s, which are all named', async (_, contents) => {
    const files = await bundle(['a', 'b'], {
      ...createPackage('a', contents),
      ...createPackage('b', contents),
    });
    expect(() => collectNotices(files)).toThrow(
      /no licence text.*\n {2}a 1\.0\.0, in .*\n {2}b 1\.0\.0, in /,
    );
  });

  test('end neither their comment nor their script element, whatever a licence says', async () => {
    const licence = 'First */ throw 1; </SCRIPT> <!-- <script> last';
    const comment = formatNoticeComment(await bundle(['a'], createPackage('a', { LICENSE: licence })));
    expect(comment).toMatch(/First.*last/);
    expect(comment).not.toMatch(/<\/?script|<!--/i);
    expect(runInNewContext(`${comment}6 * 7`)).toBe(42);
  });

  test("add nothing to a bundle of the project's own code", async () => {
    const files = await bundle(['./own.js'], { 'own.js': '// Copyright Ada\nexport default Math.random();' });
    expect(formatNoticeComment(files)).toBe('');
  });
});

test('a Python package has the licence of its wheel, and is refused without one', () => {
  const folder = folderWith({ 'a-1.2.dist-info/licenses/LICENSE': 'Of a', 'a_b-3.dist-info/METADATA': '' });
  expect(readWheelNotice(folder, 'a')).toEqual({ packages: ['a 1.2'], texts: ['Of a'] });
  expect(() => readWheelNotice(folder, 'a_b')).toThrow(/no licence text.*\n {2}a_b, in /);
});

test('the build fails for a bundled package without a licence, and succeeds once it has one', () => {
  const clone = folderWith({
    'kernel/src/index.ts': 'export {};',
    'kernel/node_modules/left/package.json': '{"name":"left","version":"1.0.0"}',
    'kernel/node_modules/left/index.js': '',
    'kernel/bundle.mjs': `import { createRequire } from 'node:module';
      export const bundle = () => [createRequire(import.meta.url).resolve('left')];`,
    'kernel/tsconfig.build.json': '{"compilerOptions":{"rootDir":"src","types":[],"lib":["es5"]}}',
  });
  for (const path of ['LICENSE', 'package.json', 'package-lock.json', 'kernel/package.json', 'scripts']) {
    cpSync(join(root, path), join(clone, path), { recursive: true });
  }
  symlinkSync(join(root, 'node_modules'), join(clone, 'node_modules'), 'junction');
  const runBuild = () =>
    spawnSync(process.execPath, [join(clone, 'scripts', 'build.mjs'), 'quorumlab-kernel'], {
      encoding: 'utf8',
    });

  expect(runBuild()).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(/no licence text.*\n {2}left 1\.0\.0/),
  });
  expect(existsSync(join(clone, 'kernel', 'dist'))).toBe(false);
  writeFileSync(join(clone, 'kernel', 'node_modules', 'left', 'LICENSE'), 'The licence of left');
  expect(runBuild().status).toBe(0);
  expect(readFileSync(join(clone, 'kernel', 'dist', 'NOTICES.txt'), 'utf8')).toContain('The licence of left');
});

describe('what we distribute', () => {
  test.each(['.', 'kernel', 'export'])("has the project's licence in %s/dist", (folder) => {
    expect(read(`${folder}/dist/NOTICES.txt`)).toContain(read('LICENSE'));
  });

  test("has the licence of every package that a bundler's comment in the library names", () => {
    const code = readdirSync(join(root, 'dist'), { recursive: true, encoding: 'utf8' })
      .filter((file) => /(shared|stdlib)[\\/].*\.js$/.test(file))
      .map((file) => read(`dist/${file}`))
      .join('\n');
    const comments = code.matchAll(
      /^\s*\/\/(?:#region)? [./]*(node_modules\/(?:.*node_modules\/)?(?:@[^/]+\/)?[^/]+)/gm,
    );
    const folders = new Set(Array.from(comments, ([, folder]) => folder));
    expect([...folders]).toEqual(
      expect.arrayContaining(['node_modules/@noble/curves', 'node_modules/@stdlib/math-base-special-erfinv']),
    );
    const notices = read('dist/NOTICES.txt');
    expect([...folders].filter((folder) => !notices.includes(read(`${folder}/LICENSE`)))).toEqual([]);
  });

  test("has the compiler's licence and notices in the kernel", () => {
    for (const file of ['LICENSE.txt', 'ThirdPartyNoticeText.txt']) {
      expect(read('kernel/dist/NOTICES.txt')).toContain(
        read(`node_modules/@tslab/typescript-for-tslab/${file}`),
      );
    }
  });

  test('has the licence of the random generator in a saved game, if and only if it has the generator', () => {
    const { html } = challenge('lone attack');
    // The multiplier of alea.
    const hasGenerator = html.includes('2091639');
    expect(/David Bau\.\s+Permission is hereby granted.*Johannes Baagøe/s.test(html)).toBe(hasGenerator);
  });

  test.each(['csv-parse', 'd3-dsv', '@exodus/bytes'])(
    'has the licence of %s in the marking page',
    async (name) => {
      const { script } = await import(join(root, 'dist/modules/grading/marking/marking-bundle.js'));
      expect(script).toContain(read(`node_modules/${name}/LICENSE`));
    },
  );
});
