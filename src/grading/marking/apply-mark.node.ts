import { formatAssignment } from '../../assignments/editions/editions.js';
import { awaitsMark, formatAnswerKey, type GradebookRow, isWrongCode } from '../gradebook/gradebook.js';
import { computeWorth, type Standing, type VersionLateness, type Worth } from '../gradebook/mark-worth.js';
import { hasChangedFigureOrDependency, hasNewFigure, omitPictures } from '../gradebook/marked-figures.js';
import {
  type AnswerVersion,
  addLateness,
  createAnswerId,
  differInLateness,
  isCovered,
  isExactChoice,
  joinAnswerIds,
  listFigures,
  listFingerprints,
  type Mark,
  NO_CHOICE,
  type Review,
  selectChosen,
} from '../gradebook/review.js';
import type { MarkRecord } from '../record/mark-record.node.js';
import type { Deadlines } from '../settings/deadlines.js';
import { formatAnswerId, type Override } from '../settings/override-rows.js';
import { isUnplacedFingerprint } from '../text/fingerprint.node.js';
import type { Warn } from '../text/read-text.node.js';

export interface MarkingContext {
  readonly record: MarkRecord;
  readonly deadlines: Deadlines | null;
  /** Picks the attempt that counts. */
  readonly pickBest: (attempts: readonly GradebookRow[]) => GradebookRow;
  readonly warn: Warn;
}

const findMarkRow = (rows: readonly Override[]): Override | undefined =>
  rows.find(({ points }) => points !== undefined) ?? rows.find(({ comment }) => comment);

/** Lets an unchanged answer keep the fingerprints under which an earlier release has marked or shown it. */
export function recognizeAnswer(
  attempt: GradebookRow,
  rows: readonly Override[],
  record: MarkRecord,
): GradebookRow {
  if (attempt.review === undefined) return attempt;
  const known = record.listKnown(attempt, findMarkRow(rows));
  const versions = attempt.review.versions.map(
    ({ listEarlierFingerprints, plotsWithGames = [], ...version }) => {
      const isSameText = known.length === 0 || known[0] === version.fingerprints[0];
      const all = [version.fingerprints, ...((!isSameText && listEarlierFingerprints?.()) || [])];
      const [fingerprints = version.fingerprints] = known.flatMap((one) =>
        all.filter(([first]) => first === one),
      );
      const isKnownWithGames = plotsWithGames.some((one) => known.includes(one));
      return {
        ...version,
        fingerprints: isKnownWithGames ? [...fingerprints.slice(0, 1), ...plotsWithGames] : fingerprints,
      };
    },
  );
  return { ...attempt, review: { ...attempt.review, versions } };
}

/**
 * Combines a student's attempts at one assignment with the teacher's rows for it. A mark applies only to the answer that
 * was marked: if that has changed, the grade awaits the teacher again.
 */
export function applyMark(
  attempts: readonly GradebookRow[],
  rows: readonly Override[],
  context: MarkingContext,
): GradebookRow {
  const { record, pickBest, warn } = context;
  const row = findMarkRow(rows);
  const mark: Mark = { points: row?.points, comment: rows.find(({ comment }) => comment)?.comment };
  const best = pickBest(attempts);
  const versions = collectVersions(best, attempts);
  const work = [...versions, ...(best.review?.unplaced ?? [])];
  const shown = createAnswerId(work);
  const former = [listFingerprints(versions), listFormerFingerprints(versions)];
  const marked = record.bind(best, shown, row, former, work);
  // A blank answer was marked for the work outside it, so the mark does not outlast that work.
  const isGone = (one: string): boolean =>
    isUnplacedFingerprint(one) && !best.review?.placedFigures?.includes(one);
  const isWithdrawn = !awaitsMark(best) && Boolean(mark.points) && marked.some(isGone);
  const holds =
    isCovered(shown, marked) && !isWithdrawn && !hasChangedFigureOrDependency(listFigures(versions), marked);

  const findCounted = (answerId: readonly string[] | undefined): GradebookRow => {
    const chosen = selectChosen(attempts, (one) => identifyAttempt(one, answerId), answerId);
    return chosen.length > 0 ? pickBest(chosen) : best;
  };
  const isMarked = holds && mark.points !== undefined;
  const counted = isMarked ? findCounted(row?.answerId) : best;
  const { review: own, ...grade } = counted;
  const { verdict, points, message } = grade;
  const listed = counted === best ? versions : collectVersions(best, attempts, counted);
  const otherLate = listed.slice(1).filter(({ late }) => late);
  const kept = holds ? undefined : findMarkedAttempt(attempts, row, marked, context);
  const standing = isMarked
    ? assessMarked(counted, mark.points, context)
    : assessUnmarked(attempts, mark.points, kept, context);
  const hasChoice = row?.answerId !== undefined && !row.answerId.includes(NO_CHOICE);
  if (isMarked && row?.answerId?.includes(NO_CHOICE) && differInLateness(listed))
    warn(
      `You marked the answer of ${row.student} to ${formatAssignment(grade)} in ${grade.notebook} before its versions differed in lateness, so ${listed[0]?.file} counts. Choose the version on the class page.`,
    );
  const review: Review = {
    ...own,
    versions: listed,
    automatic: { verdict, points, message },
    ...(row && (holds ? { mark } : { earlier: mark, earlierFile: kept?.review?.versions[0]?.file })),
    // A late version that only adds a figure keeps the mark, but is new to the marker.
    isChosen: isMarked && hasChoice && !hasNewFigure(listFigures(otherLate), marked),
    forecasts: [{ ...standing, student: grade.student, findLateness: (id) => readLateness(findCounted(id)) }],
  };
  const commented = holds && mark.comment !== undefined ? { ...grade, comment: mark.comment } : grade;
  if (mark.points === undefined) {
    if (!holds) warn(`${describeChange(grade, row)} your comment, which the student's page now leaves out.`);
    const isMarkable =
      verdict === 'by hand' ||
      verdict === 'stopped' ||
      isWrongCode(grade) ||
      grade.ungraded ||
      own?.isSkipped ||
      row !== undefined;
    return isMarkable ? { ...commented, review } : commented;
  }

  const { html: _, unmatched: __, ungraded: ___, ...rest } = commented;
  if (holds) {
    const reason = verdict === 'by hand' ? '' : `The automatic verdict was '${verdict}'. ${message}`;
    return { ...rest, verdict: 'set by teacher', points: mark.points, message: reason, review };
  }
  const answerId = formatAnswerId(joinAnswerIds([shown], undefined));
  const edit =
    row?.answerId === undefined
      ? `change the row's points, or keep them by adding '${answerId}' in a column named 'answer id'`
      : `set the row's points, and replace its answer id with '${answerId}'`;
  // A typed row cannot choose a version, so it would waive the penalty of a late correction.
  const remedy = differInLateness(versions)
    ? "The answer's versions differ in lateness, so choose the one that the points are for."
    : `Or, in the overrides file, ${edit}.`;
  warn(
    `${describeChange(grade, row)} your mark of ${mark.points}, and awaits you again. Mark it on the class page. ${remedy}`,
  );
  return { ...rest, verdict: 'by hand', points: 0, message: CHANGED, review };
}

/** Finds the attempt that a reopened mark was for, if it is still among the submissions. */
function findMarkedAttempt(
  attempts: readonly GradebookRow[],
  row: Override | undefined,
  marked: readonly string[],
  { pickBest }: MarkingContext,
): GradebookRow | undefined {
  const seen = attempts.filter(({ review }) => {
    const versions = review?.versions ?? [];
    return (
      versions.length > 0 &&
      isCovered(listFingerprints(versions), marked) &&
      !hasChangedFigureOrDependency(listFigures(versions), marked)
    );
  });
  // Unplaced work belongs to no version.
  const answerId = row?.answerId?.filter((one) => !isUnplacedFingerprint(one));
  const identify = (one: GradebookRow): string[] => identifyAttempt(one, answerId);
  const chosen = answerId
    ? selectChosen(seen, identify, answerId).filter((one) => isExactChoice(identify(one), answerId))
    : seen;
  return chosen.length > 0 ? pickBest(chosen) : undefined;
}

const readLateness = ({ late = 0, lateUnknown }: GradebookRow): VersionLateness => ({
  late,
  isUnknown: lateUnknown !== undefined,
});

const readPenalty = ({ deadlines }: MarkingContext): Standing['penalty'] =>
  deadlines && { freeDays: deadlines.freeDays, lostPerDay: deadlines.lostPerDay };

function assessMarked(counted: GradebookRow, points: number, context: MarkingContext): Standing {
  const penalty = readPenalty(context);
  return { penalty, earlier: undefined, grade: computeWorth(penalty, readLateness(counted), points) };
}

/**
 * Finds what a student stands to lose by a new mark: the last final grade, an earlier mark, or a version's automatic points.
 *
 * @param points those of the earlier mark
 * @param kept the attempt that it was for
 */
function assessUnmarked(
  attempts: readonly GradebookRow[],
  points: number | undefined,
  kept: GradebookRow | undefined,
  context: MarkingContext,
): Standing {
  const penalty = readPenalty(context);
  const last =
    attempts.some(awaitsMark) || points !== undefined ? findLastGrade(attempts, context) : undefined;
  const returned = last && { points: last.points ?? 0, isUpperBound: false };
  const assessEarlier = (earlier: number): Worth => {
    if (kept) return computeWorth(penalty, readLateness(kept), earlier);
    // Once the file has been replaced, only the record knows its penalty.
    return returned && last.basis?.mark === earlier
      ? returned
      : { points: earlier, isUpperBound: penalty !== null && earlier > 0 };
  };
  const earlier = points === undefined ? undefined : assessEarlier(points);
  const automatic = attempts.map((one) => computeWorth(penalty, readLateness(one), one.points));
  const grade = [returned ?? [], earlier ?? [], automatic]
    .flat()
    .reduce((most, one) => (one.points > most.points ? one : most));
  return { penalty, earlier, grade };
}

function findLastGrade(attempts: readonly GradebookRow[], { record }: MarkingContext) {
  const [first] = attempts as [GradebookRow];
  return record.history.grades.find(
    (one) =>
      one.student === first.student &&
      one.points !== null &&
      !one.isGone &&
      formatAnswerKey(one) === formatAnswerKey(first),
  );
}

/** Includes the student's cells without their pictures, so that the chosen version is found even with its outputs cleared. */
function identifyAttempt({ review }: GradebookRow, answerId: readonly string[] = []): string[] {
  const versions = review?.versions ?? [];
  // The mark may be older than the label above a sheet's experiment.
  const [text = '', ...rest] = versions[0]?.unlabelledFingerprints ?? [];
  return [
    ...(answerId.includes(text) ? [text, ...rest] : []),
    ...createAnswerId(versions),
    ...listFigures(versions).flatMap(({ edited }) => edited.map(omitPictures)),
  ];
}

const listFormerFingerprints = (versions: readonly AnswerVersion[]): string[] => [
  ...new Set(versions.flatMap((one) => one.formerFingerprints ?? one.fingerprints)),
];

const CHANGED = 'The answer has changed since it was marked.';

/** A row may name a group, which then gets one warning for all its members. */
const describeChange = (grade: GradebookRow, row: Override | undefined): string =>
  `The answer of ${(row ?? grade).student} to ${formatAssignment(grade)} in ${grade.notebook} has changed since`;

/**
 * Lists the distinct versions of an answer, starting with the one that counts. A blank one is listed only if all are blank.
 * A version is left out only if a better or earlier one has all its work, so that the teacher can always choose another penalty.
 */
function collectVersions(
  best: GradebookRow,
  attempts: readonly GradebookRow[],
  counted = best,
): AnswerVersion[] {
  const started = attempts.filter(({ verdict }) => verdict !== 'not started');
  const listed = (started.length > 0 ? started : attempts).toSorted((a, b) => (a.late ?? 0) - (b.late ?? 0));
  const all = moveToFront(listed, (one) => one === best).flatMap((attempt) =>
    (attempt.review?.versions ?? []).map((version) => ({ attempt, version })),
  );
  const distinct = all.filter(
    ({ attempt, version }, i) =>
      (attempt === counted && version === counted.review?.versions[0]) ||
      !all.slice(0, i).some((seen) => isRepeat(version, seen.version)),
  );
  return moveToFront(distinct, ({ attempt }) => attempt === counted).map(({ attempt, version }) =>
    addLateness(version, attempt),
  );
}

const moveToFront = <Item>(items: readonly Item[], isFirst: (item: Item) => boolean): Item[] => [
  ...items.filter(isFirst),
  ...items.filter((one) => !isFirst(one)),
];

function isRepeat(version: AnswerVersion, seen: AnswerVersion): boolean {
  const figures = listFigures([version]);
  const seenId = createAnswerId([seen]);
  return (
    isCovered(version.fingerprints, seenId) &&
    !hasNewFigure(figures, seenId) &&
    !hasChangedFigureOrDependency(figures, seenId)
  );
}
