/**
 * `node scripts/record-release.mjs COMMIT` stores a release's public names, anchors and notebooks in test/stored/COMMIT,
 * where the tests of compatibility find them. A file that is already there is kept.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, posix, relative } from 'node:path';
import { gzipSync } from 'node:zlib';
import { remove } from './lib/file-operations.mjs';
import { findFigureAnchors, readAnchors, readLinks } from './lib/markdown-links.mjs';
import { places } from './lib/paths.mjs';

/** The project's own compiler has no programming interface. */
const ts = createRequire(import.meta.url)('@tslab/typescript-for-tslab');

const PAGE = /\.(md|ipynb)$/;
/** The site also has a page for each source file that a notebook or the manual links to. */
const SOURCE = /\.(ts|mjs|js|py)$/;

/** Inside the clone, so that the release's sources find the installed packages. */
const checkout = join(places.setup, 'release');

/** @param {string} file */
const readJson = (file) => JSON.parse(readFileSync(join(checkout, file), 'utf8'));

/**
 * @param {string} folder
 * @param {string} extension
 */
const listFiles = (folder, extension) =>
  readdirSync(join(checkout, folder))
    .filter((name) => name.endsWith(extension))
    .sort()
    .map((name) => `${folder}/${name}`);

/** @returns {Record<string, string>} each entry's names, written as in an import statement */
function listPublicNames() {
  /** @type {[string, { types?: string }][]} */
  const exported = Object.entries(readJson('package.json').exports);
  const entries = exported.flatMap(([key, { types }]) => {
    if (!types || key.includes('*')) return [];
    const source = join(checkout, types.replace('dist', 'src').replace('.d.ts', '.ts'));
    return [{ specifier: posix.join('quorumlab', key), source }];
  });
  const program = ts.createProgram(
    entries.map(({ source }) => source),
    { module: ts.ModuleKind.NodeNext },
  );
  const checker = program.getTypeChecker();
  const formatName = (/** @type {{ name: string, flags: number }} */ symbol) => {
    const target = symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
    const isValue = target.flags & ts.SymbolFlags.Value && !checker.getTypeOnlyAliasDeclaration(symbol);
    return isValue ? symbol.name : `type ${symbol.name}`;
  };
  return Object.fromEntries(
    entries.map(({ specifier, source }) => {
      const symbols = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(source)));
      return [specifier, symbols.map(formatName).sort().join(', ')];
    }),
  );
}

/** @returns {Record<string, string[]>} the files that have a page on the site, with their anchors */
function listAnchors() {
  const files = new Set([...listFiles('notebooks', '.ipynb'), 'README.md', ...listFiles('docs', '.md')]);
  // The loop also visits the files that it adds.
  for (const file of files) {
    if (PAGE.test(file)) for (const linked of listLinkedFiles(file)) files.add(linked);
  }
  return Object.fromEntries([...files].sort().map((file) => [file, listStableAnchors(file)]));
}

/** @param {string} file */
function listStableAnchors(file) {
  // The site replaces a moved page with a redirect.
  if (!PAGE.test(file) || file in readJson('docs/redirects.json')) return [];
  const anchors = [...readAnchors(join(checkout, file))];
  // The API reference's numbered anchors change whenever a name is added.
  if (file.startsWith('docs/api/')) return anchors.filter((anchor) => !/-\d+$/.test(anchor));
  const undrawn = file.endsWith('.ipynb') ? listUndrawnFigures(file) : [];
  return anchors.filter((anchor) => !undrawn.includes(anchor));
}

/**
 * A lab's figure may need the student's answer. The site then has no picture for its caption, and so no anchor.
 * @param {string} notebook
 */
function listUndrawnFigures(notebook) {
  /** @type {{ source: string | string[], outputs?: unknown[] }[]} */
  const cells = readJson(notebook).cells;
  return cells
    .filter((_, i) => cells[i - 1]?.outputs?.length === 0)
    .flatMap(({ source }) => findFigureAnchors([source].flat().join('')));
}

/** @param {string} page */
function listLinkedFiles(page) {
  const findEntry = (/** @type {string} */ file) => statSync(join(checkout, file), { throwIfNoEntry: false });
  const showsSources = /^(notebooks|docs)\/[^/]+$/.test(page);
  return readLinks(join(checkout, page))
    .filter((link) => !link.startsWith('#'))
    .map((link) => posix.join(posix.dirname(page), link.replace(/#.*/, '')))
    .map((file) => (findEntry(file)?.isDirectory() ? posix.join(file, 'README.md') : file))
    .filter((file) => (PAGE.test(file) || (showsSources && SOURCE.test(file))) && findEntry(file));
}

/** @returns {Record<string, object>} the notebooks by name, without their outputs */
function listNotebooks() {
  return Object.fromEntries(
    listFiles('notebooks', '.ipynb').map((file) => {
      const notebook = readJson(file);
      for (const cell of notebook.cells) {
        if (cell.cell_type === 'code') Object.assign(cell, { outputs: [], execution_count: null });
      }
      return [posix.basename(file), notebook];
    }),
  );
}

/** @param {string} commit */
async function recordRelease(commit) {
  const git = (/** @type {string[]} */ ...args) => execFileSync('git', args, { stdio: 'inherit' });
  await remove(checkout);
  try {
    git('clone', '--quiet', '--shared', '--no-checkout', places.root, checkout);
    git('-C', checkout, 'checkout', '--quiet', '--detach', commit);
    const records = {
      'public-names.json': `${JSON.stringify(listPublicNames(), null, 2)}\n`,
      'anchors.json.gz': gzipSync(JSON.stringify(listAnchors())),
      'notebooks.json.gz': gzipSync(JSON.stringify(listNotebooks())),
    };
    const folder = join(places.root, 'test', 'stored', commit);
    mkdirSync(folder, { recursive: true });
    for (const [name, content] of Object.entries(records)) {
      const file = join(folder, name);
      const exists = existsSync(file);
      if (!exists) writeFileSync(file, content);
      console.log(`${exists ? 'Kept' : 'Wrote'} ${relative(process.cwd(), file)}`);
    }
  } finally {
    await remove(checkout);
  }
}

const [commit = ''] = process.argv.slice(2);
if (/^[0-9a-f]{7,40}$/.test(commit)) {
  await recordRelease(commit);
} else {
  console.error('Give the hash of the released commit: node scripts/record-release.mjs 5e66c656');
  process.exitCode = 2;
}
