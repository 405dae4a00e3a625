import { relative } from 'node:path';
import { stdout } from 'node:process';
import { fileURLToPath } from 'node:url';
import type { Command } from 'commander';
import { type FolderOptions, updateFolder } from '../../updates/update-folder.node.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { CommandError } from '../command-error.js';

export function addUpdate(program: Command): void {
  program
    .command('update')
    .description('merge a new release of notebooks into your copies, and keep your answers')
    .argument('[release]', "a folder, a zip file or a notebook (default: this clone's notebooks)")
    .option(
      '--to <folder>',
      'the folder with your copies, or the copy of one notebook (default without a release: work in this clone)',
    )
    .option(
      '--reset <notebook>',
      'back up your copy of this notebook or other file, and replace it with the original',
    )
    .option('--base <release>', 'the release that your copies came from, if they do not record it')
    .option('--allow-older', 'merge the release even if your copies have a newer one')
    .addHelpText(
      'after',
      `
Renamed copies are recognized by their cells, and missing files are created. If you and the release both changed a cell,
your version stays, with a note below it. The previous version of each copy is saved in the subfolder backups.

Cells are matched by id or, if a tool has replaced the ids, by their text, their place and the check that they call.
Line endings and whitespace at the end of a cell do not count as edits. If you update a single notebook, an answer whose
cell has moved to another stays where it is until you update both.

Older releases: a copy remembers its last 50 releases, and refuses to go back to one without --allow-older. Releases
carry no date, so an old one that your copy has never had counts as new. The site asks before it merges an older
file, and only warns if its own notebook has gone back.

Edited releases: edits to a released file could be a teacher's corrections or your answers. They come into your copy,
and then count as yours: if a later release differs, they stay, with a note. Only another edit of the same cell in the
same file replaces them. Teachers avoid these notes by correcting the source and releasing again.

Renamed releases: your copy is renamed too, unless you chose its name. A download called "sheet (1)" is merged into
"sheet", but "sheet-2" is merged into "sheet-1" only if it has nearly the same cells, or half of them and the same
assignments. A name that adds "solutions" is another notebook. The workbook is never merged into a teacher's notebook.
A release with both another name and another title is merged only if it has the same assignments.

Copies that do not record their release: the workbook's are compared with its closest earlier release, so cells that
you deleted or moved return to their places. For others, pass --base, or every cell that differs counts as yours.

Examples:
  quorumlab update corrected.zip --to my-course
  quorumlab update --reset 04-two-generals`,
    )
    .action(update);
}

async function update(release: string | undefined, flags: FolderOptions & { readonly to?: string }) {
  if (release !== undefined && flags.to === undefined)
    throw new ArgumentError(`Name the folder with your copies: quorumlab update ${release} --to FOLDER`);
  let isSilent = true;
  const failed = await updateFolder(
    release ?? locate('notebooks'),
    flags.to ?? locate('work'),
    flags,
    (message) => {
      isSilent = false;
      stdout.write(`${message}\n`);
    },
  );
  if (failed > 0) throw new CommandError('Some files were not updated. See the messages above.');
  if (isSilent) stdout.write('Your notebooks are up to date.\n');
}

/** A folder of the clone, relative to the current one. */
const locate = (folder: string): string =>
  relative('.', fileURLToPath(new URL(`../../../${folder}`, import.meta.url))) || '.';
