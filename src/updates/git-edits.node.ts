/**
 * Finds the answers that a student typed into a git checkout: uncommitted, stashed, or caught in a conflict. It only reads,
 * because the same changes could be a contributor's.
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import type { Notebook } from '../jupyter/notebook.js';
import { tryParseNotebook } from '../jupyter/parse-ipynb.js';
import { decodeLeniently } from '../util/text/decode-text.js';
import { quoteForShell } from '../util/text/shell-quote.node.js';
import type { EditSource } from './plan-update.js';
import { readIfPresent } from './update-copy.node.js';

export interface Checkout {
  /** The notebooks whose files are not the published versions. */
  readonly changed: readonly string[];
  /** The commands that restore them, so that `git pull` works again. */
  readonly restoreCommands: readonly string[];
  /** Returns the committed version of a notebook, if there is a valid one. */
  readPublished(name: string): Notebook | undefined;
  listSources(name: string): EditSource[];
}

/** Returns undefined if git is not installed or `folder` is not in a repository. */
export function inspectCheckout(folder: string): Checkout | undefined {
  const git = (...args: string[]): string | undefined => {
    const { status, stdout } = spawnSync('git', ['--no-optional-locks', ...args], {
      ...{ cwd: folder, maxBuffer: Number.POSITIVE_INFINITY },
    });
    return status === 0 ? decodeLeniently(stdout) : undefined;
  };
  const stashes = git('stash', 'list', '--format=%H')?.split('\n').filter(Boolean).reverse();
  if (stashes === undefined) return undefined;
  const exists = (revision: string): boolean =>
    git('rev-parse', '--quiet', '--verify', revision) !== undefined;
  const diff = (...args: string[]): string[] =>
    (git('diff', '--name-only', '--relative', '--no-renames', '-z', ...args, '--', '.') ?? '')
      .split('\0')
      .filter((name) => /^[^/]+\.ipynb$/.test(name));
  const show = (revision: string, name: string): string =>
    git('cat-file', 'blob', `${revision}:./${name}`) ?? '';
  const parse = (name: string, ...revisions: string[]): Notebook[] =>
    revisions.flatMap((revision) => tryParseNotebook(show(revision, name)) ?? []);

  // During a merge, HEAD has the student's commits. In a rebase or `stash pop`, it already has the new release.
  const isMerging = exists('MERGE_HEAD');
  const published = isMerging ? 'MERGE_HEAD' : 'HEAD';
  const changed = diff('--diff-filter=M', published);
  const unmerged = changed.length > 0 ? diff('--diff-filter=U') : [];
  const stashed = stashes.map((stash) => ({ stash, names: diff('--diff-filter=M', `${stash}^`, stash) }));
  const root = git('rev-parse', '--show-prefix')?.trim() ?? '';
  const paths = changed.map((name) => quoteForShell(`${root}${name}`));
  const isRebasing = unmerged.length > 0 && exists('REBASE_HEAD');
  return {
    changed,
    restoreCommands: [
      `git checkout ${published} -- ${paths.join(' ')}`,
      ...(isMerging ? ['git commit --no-edit'] : isRebasing ? ['git rebase --continue'] : []),
    ],
    // The last commit can contain conflict markers.
    readPublished: (name) => parse(name, published)[0] ?? parse(name, '@{upstream}')[0],
    listSources(name) {
      const fromGit = (revision: string, base: string): ReturnType<EditSource['read']> => ({
        text: show(revision, name),
        originals: parse(name, base),
      });
      const sources: EditSource[] = stashed
        .filter(({ names }) => names.includes(name))
        .map(({ stash }) => ({ key: stash.slice(0, 12), read: () => fromGit(stash, `${stash}^`) }));
      const isUnmerged = unmerged.includes(name);
      // The index has both sides of a conflict, and their base as stage 1.
      if (isUnmerged) sources.push({ read: () => fromGit(isMerging ? ':2' : ':3', ':1') });
      const text = decodeLeniently(readIfPresent(join(folder, name)) ?? new Uint8Array());
      if (tryParseNotebook(text) === undefined) {
        if (!isUnmerged) sources.push({ read: () => ({ text }) });
      } else if (changed.includes(name)) {
        sources.push({
          read: () => ({ text, originals: parse(name, published, ...(isUnmerged ? [':1'] : [])) }),
        });
      }
      return sources;
    },
  };
}
