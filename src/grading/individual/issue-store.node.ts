/**
 * A course's folder `issued`: its secret, and one file for each individual copy of each notebook or exam. What is stored
 * there is never drawn again, so neither a changed family nor a new version of the library changes a student's task.
 */
import crypto from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { CourseChecks } from '../../assignments/catalog.js';
import type { ExamDesign } from '../../assignments/problems/exam-design.js';
import type { SolvedProblem } from '../../assignments/problems/problem.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { writeFileAtomically } from '../../util/files/atomic-write.node.js';
import { ignoreInGit } from '../../util/files/ignore-in-git.node.js';
import { formatList } from '../../util/text/format-text.js';
import { readText, type Warn } from '../text/read-text.node.js';
import { isSimilarName } from '../text/student-names.js';
import { isSamePerson, type Recipient } from './recipients.node.js';

const FORMAT = 1;

/** What one recipient was given. */
export interface IssuedCopy {
  /** The recipient's name as a file name, unique among the copies. */
  readonly label: string;
  readonly recipient: Recipient;
  /** Identifies the copy in a submission. It reveals nothing of the secret. */
  readonly code: string;
  /** The name of the problem's family. */
  readonly family?: string;
  readonly solved?: SolvedProblem;
  /** Present in an exam, unless version 1.0.0 issued it, which drew a fault for each sheet. */
  readonly design?: ExamDesign | undefined;
  readonly cases?: NonNullable<CourseChecks['cases']>;
}

/**
 * Reads the stored copies of a notebook or an exam.
 *
 * @throws ArgumentError if a file is damaged, or from a newer version
 */
export function readIssuedCopies(course: string, name: string): IssuedCopy[] {
  const folder = join(course, 'issued', name);
  const files = existsSync(folder) ? readdirSync(folder).filter((file) => /^[^.].*\.json$/.test(file)) : [];
  return files.sort().map((file) => readCopy(join(folder, file)));
}

function readCopy(path: string): IssuedCopy {
  const text = readText(path);
  let stored: (Partial<IssuedCopy> & { readonly format?: number }) | null = null;
  try {
    stored = JSON.parse(text);
  } catch {
    // Reported below.
  }
  const { format = 0, ...copy } = stored ?? {};
  if (format > FORMAT)
    throw new ArgumentError(`${path} was written by a newer version of Quorumlab. Update this one.`);
  const hasTask = copy.cases !== undefined || (copy.solved?.problem && copy.solved.key);
  if (format === FORMAT && copy.label && copy.code && copy.recipient?.name && hasTask)
    return copy as IssuedCopy;
  throw new ArgumentError(
    `${path} is not the record of an issued copy, or is damaged. Restore it from a backup.`,
  );
}

/** Issues the copies of one notebook or exam. */
export class IssueStore {
  /** The stored copies, and those that `reserve` has added. */
  readonly copies: IssuedCopy[];
  readonly folder: string;
  private readonly name: string;
  private readonly secret: string;

  private constructor(course: string, name: string, secret: string) {
    this.copies = readIssuedCopies(course, name);
    this.folder = join(course, 'issued', name);
    this.name = name;
    this.secret = secret;
  }

  /** Creates the course's secret, if it has none yet. */
  static async open(course: string, name: string): Promise<IssueStore> {
    await ignoreInGit(join(course, 'issued'));
    const path = join(course, 'issued', 'secret.txt');
    if (!existsSync(path)) await writeFileAtomically(path, `${crypto.randomBytes(32).toString('hex')}\n`);
    const secret = readText(path).trim();
    if (secret === '')
      throw new ArgumentError(
        `${path} is empty. Restore it, or delete it to get a new secret for future copies.`,
      );
    return new IssueStore(course, name, secret);
  }

  /**
   * Returns the copy of each recipient: the stored one, or a new one without a task.
   *
   * @throws ArgumentError if the roster has changed so that it is unclear whose a stored copy is
   */
  reserve(recipients: readonly Recipient[], warn: Warn): IssuedCopy[] {
    const claimed = new Set<string>();
    const stored = [...this.copies];
    const reserved = recipients.map((recipient) => {
      const [found, another] = this.copies.filter((copy) => isSamePerson(copy.recipient, recipient));
      if (found !== undefined && (another !== undefined || claimed.has(found.label))) {
        throw new ArgumentError(
          `It is unclear which ${recipient.name} has the copy ${this.locate(found)}. Give the student the same email address in the roster and in that file's "recipient".`,
        );
      }
      const copy = found ?? this.createCopy(recipient, recipients);
      claimed.add(copy.label);
      if (listMembers(copy.recipient) !== listMembers(recipient))
        warn(
          `The members of ${copy.label} have changed since ${this.name} was issued. Its copy stays that of ${listMembers(copy.recipient)}.`,
        );
      return copy;
    });
    const added = reserved.filter((copy) => !stored.includes(copy)).map(({ label }) => label);
    const left = stored.map(({ label }) => label).filter((label) => !claimed.has(label));
    if (added.length > 0 && left.length > 0) {
      warn(
        `${this.name} has new copies for ${formatList(added)}, and nobody now has those of ${formatList(left)}. If only a name or an address has changed, delete the new file in ${this.folder}, and correct "recipient" in the old one.`,
      );
    }
    return reserved;
  }

  /** Returns a seed that nobody can predict without the secret. */
  deriveSeed(label: string, purpose: string): string {
    return crypto
      .createHmac('sha256', this.secret)
      .update(JSON.stringify([this.name, label, purpose]))
      .digest('hex');
  }

  save(copy: IssuedCopy): Promise<void> {
    return writeFileAtomically(this.locate(copy), `${JSON.stringify({ format: FORMAT, ...copy })}\n`);
  }

  private locate({ label }: IssuedCopy): string {
    return join(this.folder, `${label}.json`);
  }

  private createCopy(recipient: Recipient, all: readonly Recipient[]): IssuedCopy {
    const isTaken = (label: string): boolean =>
      this.copies.some((copy) => copy.label.toLowerCase() === label.toLowerCase());
    const plain = toFileName(recipient.name);
    const id = recipient.email ?? recipient.login;
    const hasNamesake = all.some((other) => other !== recipient && isSimilarName(other.name, recipient.name));
    let label = id && (hasNamesake || isTaken(plain)) ? `${plain} (${toFileName(id)})` : plain;
    for (let count = 2; isTaken(label); count++) label = `${plain} (${count})`;
    // Random, so that a copy of a deleted homework is not mistaken for a copy of its replacement.
    const copy = { label, recipient, code: crypto.randomBytes(8).toString('hex') };
    this.copies.push(copy);
    return copy;
  }
}

const listMembers = ({ members = [] }: Recipient): string =>
  formatList(members.map(({ name }) => name).sort());

const MAX_NAME_LENGTH = 50;

/** Removes what Windows does not allow in a name, and what would make a hidden file or a path of it. */
function toFileName(name: string): string {
  const allowed = name.normalize('NFC').replace(/[<>:"/\\|?*\p{Cc}\s]+/gu, ' ');
  const trimmed = [...allowed]
    .slice(0, MAX_NAME_LENGTH)
    .join('')
    .replace(/^[. ]+|[. ]+$/g, '');
  return /^(con|prn|aux|nul|com\d|lpt\d|) *(\.|$)/i.test(trimmed) ? `_${trimmed}` : trimmed;
}
