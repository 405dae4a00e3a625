/** The edits that a release makes to manifests, sources and docs. Repeating an edit changes nothing. */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { crc32 } from 'node:zlib';
import { UserError } from './errors.mjs';
import { places } from './paths.mjs';

/** @typedef {Record<string, Record<string, string | null>>} Edition the assignments' numbers, by notebook and id */

export const FILES = {
  changelog: 'CHANGELOG.md',
  version: 'src/util/package/version.ts',
  currentEdition: 'src/assignments/editions/current-edition.ts',
  releasedEditions: 'src/assignments/editions/released-editions.ts',
  checksums: 'src/grading/marking/handed-out.node.ts',
  versions: 'test/stored/README.md',
};

/** The formatter puts this many on a line. */
const CHECKSUMS_PER_LINE = 9;

/** @param {string} file relative to the root of the clone */
export const readProjectFile = (file) =>
  readFileSync(join(places.root, file), 'utf8').replaceAll('\r\n', '\n');

/** @param {Date} date */
const formatDay = (date) => date.toLocaleDateString('en-GB', { dateStyle: 'long', timeZone: 'UTC' });

/**
 * Replaces the first match, and refuses to skip an edit silently if the file's layout has changed.
 * @param {string} file its name, for the error
 * @param {string} text
 * @param {RegExp} pattern
 * @param {(match: string) => string} replace
 */
function replaceRequired(file, text, pattern, replace) {
  if (pattern.test(text)) return text.replace(pattern, replace);
  throw new UserError(
    `Cannot update ${file}: nothing in it matches ${pattern}. Restore its layout, or adapt scripts/lib/release-edits.mjs. Commit that, then run the same command again.`,
  );
}

/**
 * Returns a file's text with the new version, or undefined for a file that never states the version.
 * @param {string} file relative to the root of the clone, with forward slashes
 * @param {string} version
 * @param {Date} date that of the release, for the changelog
 */
export function setVersion(file, version, date) {
  // Fixtures and the files of earlier releases have versions of their own.
  if (/^(test|bench)\//.test(file)) return undefined;
  const replaceVersion = (/** @type {RegExp} */ pattern) =>
    replaceRequired(file, readProjectFile(file), pattern, () => version);
  const name = posix.basename(file);
  if (file === FILES.version) return replaceVersion(/(?<=VERSION = ')[^']+/);
  if (file === FILES.changelog) return dateHeading(readProjectFile(file), version, date);
  if (name === 'package.json') return replaceVersion(/(?<=^ {2}"version": ")[^"]+/m);
  if (name === 'pyproject.toml') return replaceVersion(/(?<=^version = ")[^"]+/m);
  if (name === 'package-lock.json') return setLockfileVersion(readProjectFile(file), version);
  if (!name.endsWith('.md')) return undefined;
  return readProjectFile(file).replace(/(?<=quorumlab[\w-]*-)\d+\.\d+\.\d+/g, version);
}

/**
 * Writes the date into a version's heading in the changelog. It replaces the date of an attempt that failed on an earlier day.
 * @param {string} text
 * @param {string} version
 * @param {Date} date
 */
function dateHeading(text, version, date) {
  const heading = new RegExp(`^## ${version.replaceAll('.', '\\.')}( \\(.*\\))?$`, 'm');
  if (heading.test(text)) return text.replace(heading, `## ${version} (${formatDay(date)})`);
  throw new UserError(
    `${FILES.changelog} has no heading "## ${version}". Write that section, as CONTRIBUTING.md describes. Commit it, then run the same command again.`,
  );
}

/**
 * @param {string} text
 * @param {string} version
 */
function setLockfileVersion(text, version) {
  const lockfile = JSON.parse(text);
  lockfile.version = version;
  for (const [path, entry] of Object.entries(lockfile.packages)) {
    if (!path.includes('node_modules')) entry.version = version;
  }
  return `${JSON.stringify(lockfile, null, 2)}\n`;
}

/**
 * Returns the commit that the table of versions has for a version, if it has been released.
 * @param {string} version
 */
export function findReleasedCommit(version) {
  const rows = readProjectFile(FILES.versions).matchAll(/^\| ([\d.]+) \| `([\da-f]+)` \|/gm);
  return [...rows].find(([, listed]) => listed === version)?.[2];
}

/**
 * Appends a row to the table of versions.
 * @param {string} text
 * @param {string} version
 * @param {string} commit
 * @param {Date} date
 */
export function addVersionRow(text, version, commit, date) {
  const row = `| ${version} | \`${commit}\` | ${formatDay(date)} |\n`;
  const table = /^\| version \| commit \| date \|\n(?:\|.*\n)+/m;
  return replaceRequired(FILES.versions, text, table, (rows) => (rows.includes(row) ? rows : rows + row));
}

/**
 * Appends an edition to `RELEASED_EDITIONS`, with the notebooks whose numbering has changed since they were last released.
 * @param {string} text
 * @param {string} commit
 * @param {Edition} current
 * @param {Record<string, Edition>} released
 */
export function addEdition(text, commit, current, released) {
  if (commit in released) return text;
  /** @type {Edition} */
  const previous = Object.assign({}, ...Object.values(released));
  // The order of a notebook's assignments counts too.
  const changed = Object.entries(current).filter(
    ([notebook, numbering]) => JSON.stringify(numbering) !== JSON.stringify(previous[notebook]),
  );
  const entry = formatProperty(commit, Object.fromEntries(changed), '  ');
  return replaceRequired(FILES.releasedEditions, text, /(?<=\n)};\n*$/, (end) => entry + end);
}

/**
 * Writes a property of an object literal as the formatter would.
 * @param {string} key
 * @param {object | string | null} value
 * @param {string} indent
 * @returns {string}
 */
function formatProperty(key, value, indent) {
  const start = `${indent}${/^[a-z]\w*$/i.test(key) ? key : `'${key}'`}: `;
  if (value === null) return `${start}null,\n`;
  if (typeof value === 'string') return `${start}'${value}',\n`;
  const lines = Object.entries(value).map(([name, inner]) => formatProperty(name, inner, `${indent}  `));
  return lines.length === 0 ? `${start}{},\n` : `${start}{\n${lines.join('')}${indent}},\n`;
}

/**
 * Adds the checksums by which the grader recognizes a release's notebooks/README.md among a student's files.
 * @param {string} text
 * @param {string} commit
 * @param {string} readme
 */
export function addChecksums(text, commit, readme) {
  const added = ['\n', '\r\n']
    .map((ending) => crc32(readme.replace(/\r?\n/g, ending)))
    .map((checksum) => `0x${checksum.toString(16).padStart(8, '0')}`);
  const array = /(?<=const RELEASED_READMES = \[\n)[^\]]+/;
  const extended = replaceRequired(FILES.checksums, text, array, (listed) => {
    const checksums = [...new Set([...(listed.match(/0x\w+/g) ?? []), ...added])];
    let lines = '';
    while (checksums.length > 0) lines += `  ${checksums.splice(0, CHECKSUMS_PER_LINE).join(', ')},\n`;
    return lines;
  });
  // The array's comment may list the releases.
  return text.includes(commit)
    ? extended
    : extended.replace(/ and ([\da-f]{7,})(?=, each with LF)/, (_, last) => `, ${last} and ${commit}`);
}
