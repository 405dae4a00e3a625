/** Whether `npm test` was given a selection of files, and what the set-up must provide for them. */
import { relative, resolve, sep } from 'node:path';
import { places } from './paths.mjs';
import { WORKBOOK } from './setup.mjs';

/** @typedef {import('./setup.mjs').Part} Part */
/** @typedef {{ path: string, project: string }} TestFile `path` is relative to the clone, with forward slashes */

/** @type {readonly Part[]} */
const LIBRARY = ['quorumlab', 'quorumlab-export'];

/** The folders whose tests need only the library, as do all tests of the project `quick`. */
const LIBRARY_TESTS = /^test\/(assignments|data|engines|experiments|figures|protocols)\//;

/**
 * The tests that need more than the workbook.
 * @type {readonly [RegExp, readonly Part[]][]}
 */
const EXTRAS = [
  [
    /^kernel\/test\/(clients\/|protocol\/conformance)|nbgrader|^test\/setup\/python-checks/,
    ['pythonTestTools'],
  ],
  [/^test\/site\//, ['siteLibraries', 'siteGenerators']],
  [/^test\/examples\/api-reference/, ['apiReference']],
  [/^test\/setup\/lint-rules/, ['formatter']],
];

/**
 * @param {readonly TestFile[]} files
 * @returns {Part[]}
 */
export function listPartsFor(files) {
  const parts = files.flatMap(({ path, project }) => [
    ...(project === 'quick' || LIBRARY_TESTS.test(path) ? LIBRARY : WORKBOOK),
    ...EXTRAS.flatMap(([pattern, extras]) => (pattern.test(path) ? extras : [])),
  ]);
  return [...new Set(parts)];
}

/**
 * Whether these arguments name the files, as opposed to being options or their values. Vitest matches a filter
 * anywhere in a file's path, and takes a line number after a colon.
 * @param {readonly TestFile[]} files all files that Vitest selected
 * @param {readonly string[]} args
 */
export function isNamedBy(files, args) {
  const filters = args
    .filter((word) => !word.startsWith('-'))
    .map((word) => relative(places.root, resolve(places.root, word.replace(/:\d+$/, ''))))
    .map((filter) => filter.replaceAll(sep, '/').toLowerCase());
  return files.every(({ path }) => filters.some((filter) => path.toLowerCase().includes(filter)));
}
