/**
 * Decides how many days late a student's work is. The teacher's "days late" in the overrides come first, and otherwise the best
 * evidence of when it was handed in (`judge-by-evidence.node.ts`).
 *
 * Say that a notebook is due on Monday at noon, and each day costs 10%:
 *
 * | what is known of the file | lateness |
 * | --- | --- |
 * | its `timestamp.txt` says Wednesday at 9:00 | `{ late: 2 }` |
 * | the same, and the teacher has entered 1 day | `{ late: 1 }` |
 * | Canvas marks it as late, without a time | `{ late: 1, lateUnknown: 'Canvas marks …' }`: at least 1 day |
 *
 * Judging changes nothing. It returns the times that it has relied on, and the caller records them in the grading log.
 */
import type { Attempt, Lateness } from '../gradebook/gradebook.js';
import { countDaysLate } from '../settings/calendar.node.js';
import { differInPenalty } from '../settings/deadlines.js';
import { formatRowKey, type Override, parseRowKey } from '../settings/override-rows.js';
import { parseLocalizedTime } from '../settings/translate-time.node.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import { fingerprint } from '../text/fingerprint.node.js';
import { collectProblem } from '../text/read-text.node.js';
import { findVouchingTime, type Version } from './grading-log.node.js';
import { type Estimate, type Inquiry, judgeByEvidence, type Notes } from './judge-by-evidence.node.js';
import { findDecidingRow } from './student-deadlines.node.js';
import { findListings, findTrustedStamp, sightStamp, type Timing } from './timing.node.js';

/** A student's file, as work on one notebook. */
export interface Work {
  readonly student: string;
  readonly notebook: string;
  readonly file: Submission;
  /** An answer in the file. It keeps the time of an earlier file in which it was the same. */
  readonly attempt?: Attempt;
  /** All of the student's files. */
  readonly own: readonly Submission[];
  /** The student's rows of the overrides file. */
  readonly overrides: readonly Override[];
}

export interface Judgement extends Notes {
  readonly lateness: Lateness;
}

export function judgeLateness(timing: Timing, work: Work): Judgement {
  const { deadlines, studentDeadlines, log } = timing;
  const { student, notebook, file, attempt, own, overrides } = work;
  const row = findDecidingRow(overrides, notebook, 'daysLate');
  const due = deadlines?.due.get(notebook);
  if (due === undefined || deadlines === null) return judgeWithoutDeadline(timing, work, row);

  const notes: Notes = { sightings: [], assumptions: [], warnings: [] };
  const extended = studentDeadlines.find(student, notebook, overrides, (text) => notes.warnings.push(text));
  const inquiry = { timing, student, notebook, own, deadline: { due, until: due, ...extended }, notes };
  const version = log.findVersion(student, file, attempt);
  const { late, problems } =
    recallDaysLate(inquiry, work, row) ??
    (row === undefined ? judgeByEvidence(inquiry, version) : judgeByRow(inquiry, version, row));

  // What the teacher has settled is not reported as an assumption.
  const reported = row === undefined ? notes : { ...notes, assumptions: [], warnings: [] };
  if (problems.length === 0) return { ...reported, lateness: { late } };
  const reason = problems.join(' ');
  if (deadlines.lostPerDay > 0) return { ...reported, lateness: { late, lateUnknown: reason } };
  const warning = `${file.path} has no late penalty, and its days late are unknown. ${reason}`;
  return { ...reported, warnings: [...reported.warnings, warning], lateness: {} };
}

function judgeWithoutDeadline(
  timing: Timing,
  { student, file, own }: Work,
  row: Override | undefined,
): Judgement {
  // A deadline may be set later, so the log must know which versions came with this time.
  const stamp = findTrustedStamp(file, own);
  const sighting = stamp && sightStamp(timing, student, file, stamp, own);
  const isMarkedLate = file.isLate || findListings(timing, student, file).some((one) => one.row.isLate);
  return {
    lateness: timing.deadlines === null ? {} : { late: row?.daysLate ?? 0 },
    sightings: sighting ? [sighting] : [],
    assumptions: isMarkedLate ? [{ kind: 'unpenalized', file }] : [],
    warnings: [],
  };
}

/**
 * A removed file that only an earlier release has seen keeps its recorded days late, unless its time now gives fewer. Returns
 * undefined for any other file.
 */
function recallDaysLate(
  { timing: { timeZone }, deadline }: Inquiry,
  { file, attempt }: Work,
  row: Override | undefined,
): Estimate | undefined {
  const upgrade = file.recorded?.upgrade;
  if (!upgrade) return undefined;
  const text = upgrade.time;
  const time = text && collectProblem([], () => parseLocalizedTime(text, 'The time', timeZone));
  const late = time
    ? Math.min(attempt?.late ?? Infinity, countDaysLate(deadline.until, time, timeZone).most)
    : attempt?.late;
  return late === undefined ? undefined : { late: row?.daysLate ?? late, problems: [] };
}

/**
 * Applies the days late that the teacher has entered. They are meant for the latest version at that time. So a version that
 * came afterwards needs the teacher again, and an earlier one keeps its own days if they are fewer.
 */
function judgeByRow(inquiry: Inquiry, version: Version, row: Override): Estimate {
  const { timing, student, notebook, own, notes } = inquiry;
  const { deadlines, log } = timing;
  const { daysLate = 0, answerId = [], spelling } = row;
  const files = own.filter(
    (one) => one === version.file || one.handouts.some(({ name }) => name === notebook),
  );
  const all = log.listVersions(student, files);
  // A roster may rename the student, and a spreadsheet turns the notebook 04 into 4.
  const source = `days late ${formatRowKey({ ...parseRowKey(spelling), notebook })}`;
  notes.sightings.push({ source, value: [daysLate, ...answerId].join(' '), files });
  const entries = log.previewTimes(notes.sightings);
  const entered = findVouchingTime(entries, version, all);
  const judged = judgeByEvidence(inquiry, version);
  const isKnown = judged.problems.length === 0;

  // The version came after the row. That needs no decision if its own time gives the same penalty.
  const isSamePenalty = deadlines === null || !differInPenalty(deadlines, daysLate, judged.late);
  if (entered === undefined && isKnown && isSamePenalty) return judged;
  // A resubmission may have arrived after the teacher read the results, and typed a waiver for what was there.
  const isUnseen =
    version.run === entries.at(-1)?.run &&
    version.run > log.findStart(student, version.file, notebook) &&
    judged.late > daysLate &&
    isKnown;
  if (entered === undefined || isUnseen) {
    const id = fingerprint([entries.length]);
    const problem = `You entered ${daysLate} under "days late" before this version was first graded. Enter its own number there or, to keep this one, write '${id}' into that row, in a column named 'answer id'.`;
    return { late: Math.min(daysLate, judged.late), problems: [problem] };
  }

  // The row covers the version. If it also covers one that is certainly later, it was meant for that one.
  const days = Math.min(daysLate, Number.parseInt(entered, 10));
  const others = all.filter(
    (one) =>
      (one.file !== version.file || one.run !== version.run) &&
      findVouchingTime(entries, one, all) === entered,
  );
  const countKnownDays = (one: Version): number => {
    const { late, evidence, problems } = judgeByEvidence(inquiry, one);
    const hasEvidence = evidence !== 'none' || others.some(({ run }) => run > one.run);
    return hasEvidence && problems.length === 0 ? late : Infinity;
  };
  const known = countKnownDays(version);
  const isEarlier = others.some((other) => countKnownDays(other) > known);
  return { late: isEarlier ? Math.min(days, known) : days, problems: [] };
}
