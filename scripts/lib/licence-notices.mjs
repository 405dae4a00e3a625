/**
 * Generates the licence notices of a bundle from the files that went into it. Most licences require their text to
 * accompany every copy, and a minifier drops it.
 */
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

/**
 * @typedef {{ packages: string[], texts: string[] }} Notice
 *   the packages that share their licence files, each as "name version", and the texts that must accompany them
 */

const NOTICES_FILE = 'NOTICES.txt';
/** Lists the other packages' files that a `dist` folder contains, for a build that bundles that folder again. */
const BUNDLED_FILES = 'bundled-files.json';

const OWN_LICENCE = fileURLToPath(new URL('../../LICENSE', import.meta.url));
const root = dirname(OWN_LICENCE);

const LICENCE_FILE = /^(licen[cs]e|copying|unlicense)(?!.*\.([cm]?[jt]s|json)$)/i;
const NOTICE_FILE = /^(notice|third.?party)(?!.*\.([cm]?[jt]s|json)$)/i;
const README_LICENCE =
  /^(?:#+ *licen[cs]e\b.*|licen[cs]e\b.*\n[-=]+)\n([\s\S]*?)(?=^#|^.+\n[-=]{3,}$|(?![\s\S]))/im;
const SOURCE_FILE = /\.([cm]?[jt]s|css|vue)$/;
/** A comment that starts a line. Anywhere else, only a parser could tell it from the contents of a string. */
const COMMENT = /^[ \t]*\/\*[\s\S]*?\*\/|(?:^[ \t]*\/\/.*\n)+/gm;
const LEGAL_WORDS = /\bcopyright\b|©|\(c\) \d{4}|@license|\blicen[cs]ed under\b|^\s*\/\*!/i;

/**
 * Lists the files of which esbuild's output contains some part.
 * @param {import('esbuild').Metafile} metafile
 * @param {string} folder the build's `absWorkingDir`
 */
export function listBundledFiles({ outputs }, folder) {
  return Object.values(outputs)
    .flatMap(({ inputs }) => Object.entries(inputs))
    .filter(([, { bytesInOutput }]) => bytesInOutput > 0)
    .map(([path]) => resolve(folder, path));
}

/**
 * Reads the notices of the packages that contain `files`. The project's own files are skipped.
 * @param {readonly string[]} files absolute paths
 * @returns {Notice[]} sorted by package
 * @throws Error if a package has no licence text
 */
export function collectNotices(files) {
  /** @type {Map<string, { packages: Set<string>, texts: Set<string> }>} by the text of the licence files */
  const notices = new Map();
  const unlicensed = [];
  const packages = [...groupByPackage(files)].map(([folder, used]) => {
    const { name, version } = readManifest(folder);
    return { label: `${name} ${version}`, folder, used };
  });
  for (const { label, folder, used } of packages.sort((a, b) => (a.label < b.label ? -1 : 1))) {
    const texts = readLicenceTexts(folder);
    if (texts.length === 0) unlicensed.push(`${label}, in ${folder}`);
    const notice = notices.get(texts.join()) ?? { packages: new Set(), texts: new Set(texts) };
    notices.set(texts.join(), notice);
    notice.packages.add(label);
    for (const comment of used.flatMap(readLegalComments)) notice.texts.add(comment);
  }
  if (unlicensed.length > 0) throw createUnlicensedError(unlicensed);
  return Array.from(notices.values(), ({ packages, texts }) => ({
    packages: [...packages],
    texts: [...texts],
  }));
}

/**
 * Reads the notice of an installed Python package.
 * @param {string} sitePackages
 * @param {string} name as in the name of its `.dist-info` folder
 * @returns {Notice}
 * @throws Error if it has no licence text
 */
export function readWheelNotice(sitePackages, name) {
  const info = readdirSync(sitePackages).find(
    (one) => one.startsWith(`${name}-`) && one.endsWith('.dist-info'),
  );
  const folder = join(sitePackages, info ?? `${name}-VERSION.dist-info`, 'licenses');
  const texts = existsSync(folder) ? readLicenceTexts(folder) : [];
  if (info === undefined || texts.length === 0) throw createUnlicensedError([`${name}, in ${folder}`]);
  return { packages: [basename(info, '.dist-info').replace('-', ' ')], texts };
}

/** @param {readonly string[]} packages */
const createUnlicensedError = (packages) =>
  new Error(
    `These packages have no licence text, in a LICENSE file or in their README:\n  ${packages.join('\n  ')}\n` +
      'They cannot be distributed without it. Use a version that includes its licence, or another package.',
  );

/** @returns {Notice} */
export const readOwnNotice = () => ({ packages: ['Quorumlab'], texts: [readText(OWN_LICENCE)] });

/**
 * Writes the notices of a package into its build output.
 * @param {string} dist
 * @param {readonly string[]} files the files that were bundled into it
 */
export function writeNotices(dist, files) {
  const introduction =
    "Quorumlab's licence, followed by those of the packages that are bundled in this folder.";
  const notices = formatNotices([readOwnNotice(), ...collectNotices(files)]);
  writeFileSync(join(dist, NOTICES_FILE), `${introduction}\n\n${notices}\n`);
  const paths = files.filter(findPackageFolder).map((file) => relative(root, file).replaceAll(sep, '/'));
  writeFileSync(join(dist, BUNDLED_FILES), JSON.stringify([...new Set(paths)].sort()));
}

/**
 * Returns the files of other packages that {@link writeNotices} recorded in `dist`.
 * @param {string} dist
 * @returns {string[]}
 */
export function readBundledFiles(dist) {
  const paths = JSON.parse(readFileSync(join(dist, BUNDLED_FILES), 'utf8'));
  return paths.map((/** @type {string} */ path) => resolve(root, path));
}

/**
 * Returns the notices as a comment for a script or style sheet that is embedded in pages, or '' if there are none.
 * @param {readonly string[]} files the files that were bundled into it
 */
export function formatNoticeComment(files) {
  // Neither the comment nor the element around it may end early.
  const text = formatNotices(collectNotices(files))
    .replaceAll('*/', '* /')
    .replace(/<(?=\/|!--|script)/gi, '< ');
  return text && `/*! This includes code from these packages:\n\n${text}\n*/\n`;
}

/** @param {readonly Notice[]} notices */
function formatNotices(notices) {
  const rule = '='.repeat(80);
  return notices
    .map(({ packages, texts }) => [rule, ...packages, rule, texts.join('\n\n---\n\n')].join('\n'))
    .join('\n\n');
}

/**
 * @param {readonly string[]} files
 * @returns {Map<string, string[]>} a package's folder → its files
 */
function groupByPackage(files) {
  /** @type {Map<string, string[]>} */
  const packages = new Map();
  /** @type {Set<string>} */
  const prebundled = new Set();
  for (const file of [...new Set(files)].sort()) {
    const folder = findPackageFolder(file);
    if (folder === undefined) continue;
    packages.set(folder, [...(packages.get(folder) ?? []), file]);
    // A minified file may have its dependencies built in, where our bundler cannot see them.
    if (basename(file).includes('.min.')) prebundled.add(folder);
  }
  // Iterating over a set also visits the elements that are added meanwhile.
  for (const folder of prebundled) {
    if (!packages.has(folder)) packages.set(folder, []);
    for (const name of Object.keys(readManifest(folder).dependencies ?? {})) {
      if (!name.startsWith('@types/')) prebundled.add(findDependency(folder, name));
    }
  }
  return packages;
}

/**
 * Not the nearest package.json, because many packages have further ones in their subfolders.
 * @param {string} file
 */
function findPackageFolder(file) {
  const [folder] = /^(.*[\\/])?node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/.exec(relative(root, file)) ?? [];
  return folder === undefined ? undefined : resolve(root, folder);
}

/**
 * Not `require.resolve`, because a package need not export its package.json.
 * @param {string} dependent
 * @param {string} name
 */
function findDependency(dependent, name) {
  for (let folder = dependent; folder !== dirname(folder); folder = dirname(folder)) {
    if (existsSync(join(folder, 'node_modules', name))) return join(folder, 'node_modules', name);
  }
  throw new Error(
    `Cannot read the licence of ${name}, which ${dependent} needs. Run npm run setup to install it.`,
  );
}

/**
 * Returns a package's licence and notice files, or nothing if it has no licence.
 * @param {string} folder
 */
function readLicenceTexts(folder) {
  const names = readdirSync(folder).sort();
  const read = (/** @type {RegExp} */ pattern) =>
    names
      .filter((name) => pattern.test(name) && statSync(join(folder, name)).isFile())
      .map((name) => readText(join(folder, name)))
      .filter((text) => text !== '');
  let licences = read(LICENCE_FILE);
  if (licences.length === 0) {
    // A section that only names a licence is not its text.
    licences = read(/^readme/i)
      .map((text) => README_LICENCE.exec(text)?.[1]?.trim() ?? '')
      .filter((section) => /\bpermi(ssion|tted)\b/i.test(section));
  }
  return licences.length === 0 ? [] : [...licences, ...read(NOTICE_FILE)];
}

/**
 * Returns the comments that state a copyright or a licence, without their markers. They credit the code that a package
 * took from others, or that arrives prebundled.
 * @param {string} file
 */
function readLegalComments(file) {
  if (!SOURCE_FILE.test(file)) return [];
  return Array.from(`${readText(file)}\n`.match(COMMENT) ?? [])
    .filter((comment) => LEGAL_WORDS.test(comment))
    .map((comment) =>
      comment
        .replace(/^\s*\/\*+!?|\*+\/$/g, '')
        .replace(/^[ \t]*(\/\/|\*(?!\))) ?/gm, '')
        .trim(),
    );
}

/**
 * @param {string} folder
 * @returns {{ name: string, version: string, dependencies?: Record<string, string> }}
 */
const readManifest = (folder) => JSON.parse(readText(join(folder, 'package.json')));

/**
 * A browser changes CRLF in an inline script, which would then no longer match the hash in its page's security policy.
 * @param {string} file
 */
const readText = (file) =>
  readFileSync(file, 'utf8')
    .replace(/\r\n?/g, '\n')
    .replace(/^\uFEFF?\n*/, '')
    .trimEnd();
