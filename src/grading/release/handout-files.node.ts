/**
 * Chooses the files that go with a handout. A notebook with a folder of its own takes the files in it, and any other notebook
 * only those that it links or names in quotes.
 *
 * Some files would give solutions away, so they stay behind without a question: other notebooks, backups, the figures in `out`,
 * the notebook's slides and reports, and a file that only a solution or a removed cell names. So do hidden files.
 */
import { readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, posix } from 'node:path';
import { unescape as unescapeUrl } from 'node:querystring';
import { getSource, type Notebook } from '../../jupyter/notebook.js';
import { distinct } from '../../util/algorithms/collections.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { listFiles } from '../../util/files/release-files.node.js';
import { listImageLinks } from '../cells/markdown-prose.js';
import { NOT_RELEASED } from '../cells/remove-secrets.js';
import { hasOwnFolder } from '../settings/course-checks.node.js';
import { getNotebookName, type Release } from './create-release.node.js';
import type { Doubt } from './doubt.js';
import { isUnedited } from './find-edits.node.js';

/** The contents of files, by their paths from the notebook's folder, with `/` as separator. */
export type Files = ReadonlyMap<string, Uint8Array>;

/**
 * Reads the images that a handout links, and the other files beside its notebook. Each raises a doubt.
 *
 * @throws ArgumentError if an image is missing, or outside the notebook's folder
 */
export function readHandoutFiles(file: string, release: Release): { files: Files; doubts: Doubt[] } {
  const folder = dirname(file);
  const images = listImages(release.handout);
  for (const image of images) {
    const problem = isOutside(image) ? 'is outside its folder' : !isFile(folder, image) && 'does not exist';
    if (problem)
      throw new ArgumentError(
        `${file} shows the image '${image}', which ${problem}. ${NOT_RELEASED} Put the image into ${folder}, and link it by its name.`,
      );
  }
  const others = listOtherFiles(file, release).filter((path) => !images.includes(path));
  const files = new Map([...images, ...others].map((path) => [path, readFileSync(join(folder, path))]));
  const doubts = [...files.keys()].map((path) => ({
    summary: `The file ${path} is ${images.includes(path) ? 'shown in' : 'beside'} the notebook.`,
    content: Buffer.concat([Buffer.from(`${path}\n`), files.get(path) as Buffer]),
  }));
  return { files, doubts };
}

const isOutside = (path: string): boolean => /^(\.\.\/|\/|[a-z]:|file:)/i.test(path);

function isFile(folder: string, path: string): boolean {
  try {
    return statSync(join(folder, path)).isFile();
  } catch {
    // A text in quotes may be no valid path at all.
    return false;
  }
}

/** Matches an address on the web, an attachment or embedded data. A single letter is a drive of Windows. */
const NOT_A_FILE = /^(\/\/|(?!file:)[a-z][\w+.-]+:)/i;

function listImages({ cells }: Notebook): string[] {
  const links = cells.flatMap((cell) =>
    cell.cell_type === 'markdown' ? listImageLinks(getSource(cell)) : [],
  );
  return distinct(links.filter((link) => !NOT_A_FILE.test(link)).map(toPath));
}

const toPath = (link: string): string =>
  posix.normalize(
    unescapeUrl(
      link
        .replace(/[?#].*/, '')
        .replaceAll('&amp;', '&')
        .replace(/\\(?=[()_ ])/g, ''),
    ).replaceAll('\\', '/'),
  );

/** Matches a name with an extension between quotes or parentheses, as code and links have it. */
const QUOTED_NAME = /(?<=['"`(])[^'"`()\n]+\.\w+(?=['"`)])/g;

const listNamedFiles = (notebook: Notebook): string[] => [
  ...listImages(notebook),
  ...notebook.cells.flatMap((cell) => getSource(cell).match(QUOTED_NAME) ?? []).map(toPath),
];

function listOtherFiles(file: string, { handout, source }: Release): string[] {
  const folder = dirname(file);
  const edited = { cells: handout.cells.filter((cell) => !isUnedited(cell)) };
  // Any other folder may be as full as Downloads.
  const beside = hasOwnFolder(file)
    ? listFiles(folder)
    : distinct(listNamedFiles(edited)).filter((path) => !isOutside(path) && isFile(folder, path));
  const handedOut = [...handout.cells.map(getSource), ...listNamedFiles(handout)].join('\n');
  const ofSolutions = listNamedFiles(source).filter((path) => !handedOut.includes(path));
  const isExport = (path: string): boolean =>
    basename(path).startsWith(`${getNotebookName(file)}.`) && /\.(html|pdf|docx)$/.test(path);
  return beside
    .filter((path) => !/^out\/|\.ipynb$|(^|\/)(Thumbs\.db|desktop\.ini)$/i.test(path))
    .filter((path) => !isExport(path) && !ofSolutions.includes(path))
    .sort();
}
