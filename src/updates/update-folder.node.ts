import { statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, sep } from 'node:path';
import { hideGuessResults } from '../grading/cells/hide-guess-results.js';
import type { Notebook } from '../jupyter/notebook.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { isSameFile } from '../util/files/same-file.node.js';
import { quoteForShell } from '../util/text/shell-quote.node.js';
import { type Checkout, inspectCheckout } from './git-edits.node.js';
import { type Location, locateCopies } from './locate-copies.node.js';
import { describeUpdate } from './plan-update.js';
import { readRelease } from './read-release.node.js';
import { readStamp } from './release-stamp.js';
import {
  type CopyRequest,
  completeRequest,
  parseLeniently,
  readIfPresent,
  updateCopy,
} from './update-copy.node.js';
import { OLDER_RELEASE, updateOtherFiles } from './update-other-files.node.js';
import { updateTogether } from './update-together.js';

export interface FolderOptions {
  /** A file to reset to the release: its name, or the start of a notebook's. */
  readonly reset?: string | undefined;
  /** The release that copies without a stamp were made from. */
  readonly base?: string | undefined;
  /** Whether to merge a release that the copies have had before. */
  readonly allowOlder?: boolean | undefined;
}

/** The content of a release's files, by relative path. */
type Files = ReadonlyMap<string, Uint8Array>;
type Print = (message: string) => void;

const isNotebook = (name: string): boolean => name.endsWith('.ipynb');

/**
 * Creates or updates the copies in the folder `to` from the release `from`. A notebook that fails does not stop the others.
 *
 * @param to for a release of one notebook, this may also be the copy itself
 * @param print receives each message for the student
 * @returns the number of files that failed or were refused
 * @throws ArgumentError if the release cannot be read, or the options do not fit it
 */
export async function updateFolder(
  from: string,
  to: string,
  options: FolderOptions,
  print: Print,
): Promise<number> {
  const files = await readRelease(from);
  const isFolder = statSync(from).isDirectory();
  const folder = isNotebook(to) ? dirname(to) : to;
  if (isFolder && isInside(folder, from)) throw createOverwriteError(from);
  const bases = options.base === undefined ? undefined : await readRelease(options.base);
  const checkout = isFolder ? inspectCheckout(from) : undefined;
  const names = [...files.keys()].filter(isNotebook);
  const releases = parseReleases(files, checkout);
  const locations = isNotebook(to)
    ? locateChosenCopy(names, to)
    : await locateCopies(folder, releases, from, print);
  const getFile = (name: string): string => locations.get(name)?.file ?? name;
  if (names.some((name) => isSameFile(from, join(folder, getFile(name))))) throw createOverwriteError(from);
  const reset = options.reset === undefined ? undefined : findResetFile(options.reset, files, locations);

  function createRequest(name: string): CopyRequest {
    const release = releases.get(name);
    if (release === undefined)
      throw new ArgumentError(`'${join(from, name)}' is not a valid notebook. Get it again.`);
    const sources = checkout?.listSources(name) ?? [];
    const base = bases && parseLeniently(findBase(bases, names, name, getFile(name)));
    return { name, release, sources, base, reset: name === reset, allowOlder: options.allowOlder };
  }

  const withoutBase: string[] = [];
  /** An update records the release in the copy, after which --base could not be given again. */
  function checkBase(path: string, { name, base, reset }: CopyRequest): void {
    const copy = parseLeniently(readIfPresent(path));
    if (!copy || readStamp(copy) || reset) withoutBase.push(path);
    else if (!base) {
      throw new ArgumentError(
        `--base '${options.base}' has no valid notebook for ${name}. Update that notebook alone, with the notebook that the copy came from as --base, or leave out --base.`,
      );
    }
  }

  let created = 0;
  let failed = 0;
  const backupFolders = new Set<string>();
  const statuses = new Map<string, string>();
  /** Returns whether the file was written. */
  async function updateFile(name: string, file: string, changes: Partial<CopyRequest>): Promise<boolean> {
    const path = join(folder, file);
    try {
      const request = { ...createRequest(name), ...changes };
      if (bases) checkBase(path, request);
      const plan = await updateCopy(path, request);
      if (plan.status === 'older') throw new ArgumentError(OLDER_RELEASE);
      if (plan.status === 'foreign') print(`${path} comes from your teacher, so it was left as it is.`);
      if (!('notebook' in plan)) return false;
      statuses.set(file, plan.status);
      if (plan.status === 'created' && plan.ownCells === 0) created += 1;
      else print(describeUpdate(file === name ? path : `${path}, your copy of ${name},`, plan));
      if (plan.status === 'created' && file !== name && !isNotebook(to))
        print(`${join(folder, name)} is another notebook, so the new one was saved as ${path}.`);
      if (plan.needsBackup) backupFolders.add(join(dirname(path), 'backups'));
      return true;
    } catch (error) {
      if (!(error instanceof ArgumentError)) throw error;
      print(`${path} was not updated: ${error.message}`);
      failed += 1;
      return false;
    }
  }

  await updateTogether(names, {
    loadReleases: async () => releases,
    async prepare(name) {
      try {
        return completeRequest(join(folder, getFile(name)), createRequest(name));
      } catch (error) {
        // `update` meets the same error, and reports it.
        if (error instanceof ArgumentError) return undefined;
        throw error;
      }
    },
    update: (name, { arrivals = [], departures = [] }) =>
      updateFile(name, getFile(name), {
        arrivals,
        departures: departures.map((move) => ({ ...move, to: getFile(move.to) })),
      }),
  });
  for (const [name, { file, duplicates, similar }] of locations) {
    for (const duplicate of duplicates) await updateFile(name, duplicate, { sources: [], reset: false });
    for (const other of similar.map((path) => join(folder, path))) {
      if (statuses.get(file) === 'created') print(describeSimilar(join(folder, file), other));
      if (statuses.get(file) === 'updated') print(describeSkipped(name, other));
    }
  }
  const otherFiles = new Map([...files].filter(([name]) => !isNotebook(name)));
  failed += await updateOtherFiles(otherFiles, folder, { ...options, reset }, print);
  if (created > 0)
    print(
      `Copied ${created} ${created === 1 ? 'notebook' : 'notebooks'} to '${folder}'. Work on these copies.`,
    );
  if (withoutBase.length > 0)
    print(
      `--base was not used for ${withoutBase.join(', ')}. It applies only to merging a copy that does not record its release.`,
    );
  if (backupFolders.size > 0) print(`The previous versions are in ${[...backupFolders].join(', ')}.`);
  if (checkout?.changed.length && failed === 0) {
    print(
      `The originals in '${from}' have changes that can stop git pull. The edits have been copied to '${folder}'.\nUnless you mean to change the originals, restore them in the repository's top folder:\n  ${checkout.restoreCommands.join('\n  ')}`,
    );
  }
  return failed;
}

const describeSimilar = (created: string, other: string): string =>
  `${created} is new, but resembles ${other}. If that has your work on the same notebook, run this, and then delete the new file:\n  npx --no-install quorumlab update ${quoteForShell(created)} --to ${quoteForShell(other)}`;

const describeSkipped = (name: string, other: string): string =>
  `${other} resembles ${name}, but was not updated. If it has your work, run quorumlab update on the new ${name} with --to ${quoteForShell(other)}.`;

function isInside(path: string, folder: string): boolean {
  const within = relative(folder, path);
  return (within.split(sep)[0] !== '..' && !isAbsolute(within)) || isSameFile(path, folder);
}

const createOverwriteError = (from: string): ArgumentError =>
  new ArgumentError(`The copies would overwrite or lie inside '${from}'. Choose another folder with --to.`);

/**
 * In a git checkout, the release of a notebook that has been edited is its committed version. A notebook without a stamp
 * is an original, which shows the results of its guesses.
 */
function parseReleases(files: Files, checkout: Checkout | undefined): Map<string, Notebook> {
  const releases = new Map<string, Notebook>();
  for (const name of [...files.keys()].filter(isNotebook)) {
    const file = parseLeniently(files.get(name));
    const release =
      !file || checkout?.changed.includes(name) ? (checkout?.readPublished(name) ?? file) : file;
    if (release !== undefined) releases.set(name, readStamp(release) ? release : hideGuessResults(release));
  }
  return releases;
}

/** A base is paired with a release by its name, or by that of the copy. Single notebooks are paired whatever their names. */
function findBase(
  bases: Files,
  names: readonly string[],
  name: string,
  copy: string,
): Uint8Array | undefined {
  const [only = '', ...others] = [...bases.keys()].filter(isNotebook);
  return names.length === 1 && others.length === 0 ? bases.get(only) : (bases.get(name) ?? bases.get(copy));
}

function locateChosenCopy([name = '', ...others]: readonly string[], copy: string): Map<string, Location> {
  if (others.length > 0)
    throw new ArgumentError(`--to is the notebook '${copy}', but the release has several. Name a folder.`);
  return new Map([[name, { file: basename(copy), duplicates: [], similar: [] }]]);
}

/** Returns the name in the release of the file that `--reset` names. */
function findResetFile(wanted: string, files: Files, locations: ReadonlyMap<string, Location>): string {
  const path = `/${wanted.replaceAll('\\', '/')}`;
  const [exact] = [...files.keys()]
    .filter((name) => path.endsWith(`/${locations.get(name)?.file ?? name}`))
    .sort((a, b) => b.length - a.length);
  if (exact !== undefined) return exact;
  const names = [...files.keys()].filter(isNotebook);
  const start = basename(wanted, '.ipynb');
  for (const ending of ['.ipynb', '-', '']) {
    const [name, ...others] = names.filter((one) => basename(one).startsWith(start + ending));
    if (name !== undefined && others.length === 0) return name;
  }
  throw new ArgumentError(
    `--reset needs one file of the release, but got '${wanted}'. Choose from: ${[...files.keys()].join(', ')}.`,
  );
}
