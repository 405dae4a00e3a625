/**
 * Once a reader saves a notebook, JupyterLite always shows that copy instead of the site's file. This module merges new
 * versions into the copy.
 */

import type { Notebook } from '../../../dist/jupyter/notebook.js';
import { tryParseNotebook } from '../../../dist/jupyter/parse-ipynb.js';
import { findRelease, readIdentity } from '../../../dist/updates/identify-copies.js';
import type { UpdateRequest } from '../../../dist/updates/plan-update.js';
import { readStamp, stampRelease } from '../../../dist/updates/release-stamp.js';
import type { CopyStore, Moves } from '../../../dist/updates/update-together.js';
import { decodeUnicode } from '../../../dist/util/text/decode-text.js';
import { backUp, runExclusively } from '../../../jupyterlab/backups.js';
import { base, site } from '../page/base-urls.js';
import type { Contents } from '../page/jupyterlab.js';
import { readText } from './browser-storage.js';

type Request = Pick<UpdateRequest, 'release' | 'reset' | 'name' | 'allowOlder'> & Moves;

/** Marks the notebooks that the reader has saved. Earlier releases stored a version under the same key. */
const SAVED = 'quorumlab:version:';

/** How earlier releases renamed a reader's copy when its notebook changed. */
const RENAMED = / \(mine, [^)]*\)(?=\.ipynb$)/;

const loadMerge = (): Promise<typeof import('./merge-bundle.js')> => import(new URL('merge.js', base).href);

export function trackSavedNotebooks({ fileChanged }: Contents): void {
  fileChanged.connect((_, { newValue }) => {
    const path = newValue?.path ?? '';
    if (/^notebooks\/[^/]+\.ipynb$/.test(path)) localStorage.setItem(SAVED + path, 'saved');
  });
}

/** Updates every saved notebook, and returns the messages for the reader. */
export async function updateSavedNotebooks(contents: Contents): Promise<string[]> {
  const listed = (await contents.get('notebooks', { content: true })).content as readonly { path: string }[];
  const paths = listed.map(({ path }) => path).sort();
  const listRenamed = (path: string): string[] =>
    paths.filter((other) => other !== path && other.replace(RENAMED, '') === path);
  const saved = paths.filter(
    (path) => listRenamed(path).length > 0 || localStorage.getItem(SAVED + path) !== null,
  );
  const originals = new Map<string, Promise<Notebook | undefined>>();
  const getOriginal = (path: string): Promise<Notebook | undefined> => {
    if (!originals.has(path)) originals.set(path, fetchOriginal(path));
    return originals.get(path) as Promise<Notebook | undefined>;
  };
  const messages: string[] = [];
  const reportFailure = (subject: string, error: unknown): void => {
    messages.push(`${subject} was not updated: ${(error as Error).message}. Reload the page to try again.`);
  };
  const store: CopyStore = {
    async prepare(name) {
      const path = FOLDER + name;
      // `update` meets the same error, and reports it.
      const release = await getOriginal(path).catch(() => undefined);
      return (
        release &&
        readRequest(contents, path, { ...FROM_SITE, name, release }, listRenamed(path)).catch(() => undefined)
      );
    },
    async loadReleases() {
      const notebooks = paths.filter((path) => path.endsWith('.ipynb'));
      const entries = await Promise.all(
        notebooks.map(async (path) => [getName(path), await getOriginal(path)]),
      );
      return new Map(entries.filter((entry): entry is [string, Notebook] => entry[1] !== undefined));
    },
    async update(name, moves) {
      const path = FOLDER + name;
      try {
        const release = await getOriginal(path);
        const message =
          release &&
          (await updateNotebook(
            contents,
            path,
            { ...FROM_SITE, name, release, ...moves },
            listRenamed(path),
          ));
        if (message !== undefined) messages.push(message);
        return message !== undefined;
      } catch (error) {
        reportFailure(path, error);
        return false;
      }
    },
  };
  await loadMerge()
    .then(({ updateTogether }) => updateTogether(saved.map(getName), store))
    .catch((error) => reportFailure('Your work', error));
  for (const path of saved.filter((one) => !RENAMED.test(one))) {
    try {
      if ((await getOriginal(path).catch(() => null)) !== undefined) continue;
      const message = await updateRenamedCopy(contents, path, store);
      if (message !== undefined) messages.push(message);
    } catch (error) {
      reportFailure(path, error);
    }
  }
  return messages;
}

/**
 * Up to 1.12, the site took an uploaded notebook for a damaged one, and its backup is base64. Makes each a notebook again.
 * Merging it could undo a later reset.
 *
 * @returns the paths of the recovered notebooks
 */
export async function recoverUploads(contents: Contents): Promise<string[]> {
  const folder = await contents.get(`${FOLDER}backups`, { content: true }).catch(() => undefined);
  const recovered: string[] = [];
  for (const { path } of (folder?.content ?? []) as readonly { path: string }[]) {
    const content = path.endsWith('.ipynb.bak') && tryDecodeUpload(await readText(contents, path));
    if (!content) continue;
    const notebook = path.slice(0, -'.bak'.length);
    await contents.save(notebook, { type: 'notebook', format: 'json', content });
    await contents.delete(path);
    recovered.push(notebook);
  }
  return recovered;
}

function tryDecodeUpload(base64: string): Notebook | undefined {
  try {
    return tryParseNotebook(decodeUnicode(Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))));
  } catch {
    return undefined;
  }
}

/** The site has only one version of a notebook. If that is an earlier one, its author has undone a change. */
const FROM_SITE = { allowOlder: true };

/** Updates a notebook whose name the site does not have, if it is a copy of one of the site's. */
async function updateRenamedCopy(
  contents: Contents,
  path: string,
  store: CopyStore,
): Promise<string | undefined> {
  const copy = tryParseNotebook(await readText(contents, path));
  const stamp = copy && readStamp(copy);
  if (copy === undefined || stamp === undefined || stamp.course) return undefined;
  const releases = await store.loadReleases();
  const identities = Array.from(releases, ([name, release]) => readIdentity(name, stampRelease(release)));
  const name = findRelease(readIdentity(getName(path), copy), identities)?.path;
  if (name === undefined) return undefined;
  return updateNotebook(contents, path, { ...FROM_SITE, name, release: releases.get(name) as Notebook });
}

const FOLDER = 'notebooks/';
export const getName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Returns the site's version of a notebook, or undefined if the notebook is the reader's own. */
export async function fetchOriginal(path: string): Promise<Notebook | undefined> {
  const url = new URL(`files/${path.split('/').map(encodeURIComponent).join('/')}`, site);
  const response = await fetch(url, { cache: 'no-cache' });
  if (response.status >= 500) throw new Error(`the server answered ${response.status}`);
  return response.ok ? tryParseNotebook(await response.text()) : undefined;
}

/**
 * Merges a release into the reader's copy, after making a backup.
 *
 * @param renamed other copies of the notebook, which are merged in and moved to the backups
 * @returns a message for the reader, if anything changed
 */
export async function updateNotebook(
  contents: Contents,
  path: string,
  request: Request,
  renamed: readonly string[] = [],
): Promise<string | undefined> {
  const { describeUpdate, planUpdate } = await loadMerge();
  const complete = await readRequest(contents, path, request, renamed);
  const { copy } = complete;
  const plan = await planUpdate(complete);
  if (plan.status === 'foreign') return undefined;
  if ('notebook' in plan) {
    if (plan.needsBackup) await backUp(contents, path);
    const isSaved = await runExclusively(path, async () => {
      // Another tab may have saved the notebook meanwhile.
      if ((await readText(contents, path)) !== copy) return false;
      await contents.save(path, { type: 'notebook', format: 'json', content: plan.notebook });
      return true;
    });
    if (!isSaved) return updateNotebook(contents, path, request, renamed);
  }
  for (const file of renamed) {
    await backUp(contents, file);
    await contents.delete(file);
    localStorage.removeItem(SAVED + file);
  }
  if (!('notebook' in plan)) return undefined;
  return `${describeUpdate(getName(path), plan)}${plan.needsBackup ? ' The folder backups has the old file.' : ''}`;
}

/** Adds the reader's copy, the `renamed` copies and the notebook's history to a request. */
async function readRequest(
  contents: Contents,
  path: string,
  request: Request,
  renamed: readonly string[],
): Promise<UpdateRequest & { readonly copy: string }> {
  const others = await Promise.all(renamed.map((file) => readText(contents, file)));
  return {
    ...request,
    copy: await readText(contents, path),
    sources: others.map((text) => ({ read: () => ({ text }) })),
    loadHistory: async () =>
      (await (await fetch(new URL('earlier-releases.json', base))).json())[request.name ?? getName(path)] ??
      [],
  };
}
