import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { stderr, stdout } from 'node:process';
import { formatQuantity } from '../../figures/core/format-text.js';
import {
  createKey,
  createSheet,
  type ExamKey,
  type ExamSheet,
} from '../../grading/individual/exam/exam-pages.js';
import { type IssuedCopy, readIssuedCopies } from '../../grading/individual/issue-store.node.js';
import { listRecipients, type Recipient } from '../../grading/individual/recipients.node.js';
import { getNotebookName } from '../../grading/release/create-release.node.js';
import { readCourseChecks } from '../../grading/settings/course-checks.node.js';
import { checkIssueName, readHomework } from '../../grading/settings/homework-settings.node.js';
import { checkChoice, checkInteger } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { ensureWritable, writeFileAtomically } from '../../util/files/atomic-write.node.js';
import { ignoreInGit } from '../../util/files/ignore-in-git.node.js';
import { isWithin } from '../../util/files/same-file.node.js';
import { loadTypesetter } from '../load-typesetter.js';
import { parseNumber } from '../parameter-flags.js';
import { createProgressLine } from '../progress-line.js';
import { issueWithProgress } from './individual-copies.js';
import { listNotebooks } from './list-notebooks.js';

interface ExamFlags {
  readonly family: string;
  readonly to: string;
  readonly name: string;
  readonly variants?: string;
  readonly paper: string;
}

/** `quorumlab-export/report/exam`. The library builds without that package. */
interface Typesetter {
  createExamWriter(options: { name: string; paper: string; asksName: boolean }): {
    writeSheets(sheets: readonly ExamSheet[]): Uint8Array;
    writeKeys(keys: readonly ExamKey[]): Uint8Array;
    listWarnings(): string[];
  };
}

const MAX_VARIANTS = 1_000;

/** Runs `course exam`. */
export async function writeExam(
  course: string,
  { family, to, name, variants, paper }: ExamFlags,
): Promise<void> {
  checkChoice('--paper', paper, ['a4', 'letter']);
  if (!existsSync(join(course, 'course.json')))
    throw new ArgumentError(
      `'${course}' is not a course: it has no course.json. Create one with quorumlab course new.`,
    );
  checkExamName(course, name);
  const recipients = variants === undefined ? listRecipients(course) : listVariants(variants);
  // Apart from homework, so that a past or future homework of this name does not share the exam's problems.
  const storedName = `exams/${name}`;
  const keyPath = join(course, 'issued', storedName, 'KEY-do-not-hand-out.pdf');
  if (isWithin(keyPath, to))
    throw new ArgumentError(
      `The folder '${to}' would also contain the key, ${keyPath}. Name a separate folder for the sheets with --to.`,
    );
  const printPath = join(to, `${name}-all-sheets.pdf`);
  const typesetter = await loadTypesetter<Typesetter>('quorumlab-export/report/exam', printPath, 'exam');
  await ensureWritable(printPath);

  const checks = await readCourseChecks(course);
  const issued = await issueWithProgress(course, {
    course: checks,
    name: storedName,
    family,
    recipients,
    isExam: true,
  });
  const design = issued[0]?.design;
  // A sheet of an earlier call may be in print already, so it stays in the key.
  const earlier = readIssuedCopies(course, storedName).filter(
    ({ label }) => !issued.some((copy) => copy.label === label),
  );
  const writer = typesetter.createExamWriter({ name, paper, asksName: variants !== undefined });
  const sheets: ExamSheet[] = [];
  const keys: ExamKey[] = [];
  const progress = createProgressLine();
  try {
    for (const copy of [...issued, ...earlier]) {
      progress.draw(`${name}: ${keys.length} of ${issued.length + earlier.length} keys are drawn.`);
      if (copy.solved) keys.push(await createKey(nameOwner(copy), copy.solved, !design));
    }
    // The folder may have other files of the teacher's.
    await ignoreInGit(to, [`/${name}/`, `/${name}-all-sheets.pdf`]);
    await writeFileAtomically(keyPath, writer.writeKeys(keys));
    for (const copy of issued) {
      progress.draw(`${name}: ${sheets.length} of ${issued.length} sheets are written.`);
      const sheet = createSheet(nameOwner(copy), copy.solved.problem, !design);
      await writeFileAtomically(join(to, name, `${copy.label}.pdf`), writer.writeSheets([sheet]));
      sheets.push(sheet);
    }
    await writeFileAtomically(printPath, writer.writeSheets(sheets));
  } finally {
    progress.clear();
  }
  for (const warning of writer.listWarnings()) stderr.write(`warning: ${warning}\n`);
  stdout.write(`${join(to, name)}: ${formatQuantity(sheets.length, 'sheet')}\n`);
  stdout.write(`${printPath}: all sheets, for printing on both sides\n`);
  stdout.write(`${keyPath}: the key, for markers only\n`);
  if (design) stdout.write(describeDesign(design));
}

const describeDesign = ({ idea, quorums, moves }: NonNullable<IssuedCopy['design']>): string => `
Every sheet has the same fault. To draw again, choose another --name.
  Fault: ${idea.fault}
${quorums === undefined ? '' : `  Quorums: ${quorums}, in the repaired protocol\n`}  Break: ${formatQuantity(moves, 'move')}
`;

function checkExamName(course: string, name: string): void {
  checkIssueName('--name', name);
  const taken = [
    ...readHomework(course).map((homework) => homework.name),
    ...listNotebooks(course, { mayBeEmpty: true }).map(getNotebookName),
  ];
  if (taken.some((other) => other.toLowerCase() === name.toLowerCase()))
    throw new ArgumentError(
      `The course has a homework or a notebook named '${name}', which students may have seen. Give the exam another name with --name.`,
    );
}

/** The logins tell the variants apart, since names are compared only for similarity. */
function listVariants(count: string): Recipient[] {
  const length = checkInteger('--variants', parseNumber('variants', count), 1, MAX_VARIANTS);
  return Array.from({ length }, (_, i) => ({ name: `Variant ${i + 1}`, login: `Variant ${i + 1}` }));
}

/** Adds an identifier, because students can be namesakes. */
function nameOwner({ recipient: { name, email, login, canvasId } }: IssuedCopy): string {
  const identifier = email || login || canvasId;
  return identifier && identifier !== name ? `${name} (${identifier})` : name;
}
