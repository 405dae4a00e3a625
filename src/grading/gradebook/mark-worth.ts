/** Tells the marker what a mark is worth after the late penalty. The class page runs this in the browser. */
import { groupBy } from '../../util/algorithms/collections.js';
import { applyLatePenalty, type LatePenalty } from '../settings/deadlines.js';

export interface Worth {
  readonly points: number;
  /** Whether the late penalty may turn out to be larger. */
  readonly isUpperBound: boolean;
}

/** The days late of the version that a mark is for. If they are unknown, `late` is the least that they can be. */
export interface VersionLateness {
  readonly late: number;
  readonly isUnknown: boolean;
}

/** What a new mark is compared with. */
export interface Standing {
  /** Null if the course has no deadlines. */
  readonly penalty: LatePenalty | null;
  /** What the mark of an earlier answer is worth. */
  readonly earlier: Worth | undefined;
  /** The student's grade for the answer. While that is open, it is the best that the student has had or can keep. */
  readonly grade: Worth;
}

/** One student's part in a card. A group's members may have different extensions. */
export interface Stake extends Standing {
  readonly student: string;
  /** For each version on the card. */
  readonly lateness: readonly VersionLateness[];
}

export const computeWorth = (
  penalty: LatePenalty | null,
  { late, isUnknown }: VersionLateness,
  points: number,
): Worth => ({
  points: penalty === null ? points : applyLatePenalty(penalty, late, points),
  isUpperBound: isUnknown && points > 0,
});

export interface WorthNote {
  readonly text: string;
  readonly isWarning: boolean;
}

/**
 * Describes a mark once for all the students to whom it means the same.
 *
 * @param points undefined until the marker has typed a valid number
 * @param version undefined until the marker has chosen one
 */
export function describeWorth(
  stakes: readonly Stake[],
  points: number | undefined,
  version: number | undefined,
): WorthNote[] {
  const described = stakes.map((stake) => {
    const lateness = version === undefined ? undefined : stake.lateness[version];
    const worth =
      lateness && points !== undefined ? computeWorth(stake.penalty, lateness, points) : undefined;
    const warning = worth && warnOfLoss(worth, stake.grade);
    const sentences = [
      lateness &&
        worth &&
        `Your points are worth ${formatWorth(worth)}${explainPenalty(stake.penalty, lateness)}.`,
      stake.earlier && `The earlier mark is worth ${formatWorth(stake.earlier)}.`,
      warning,
    ];
    return { student: stake.student, text: sentences.filter(Boolean).join(' '), isWarning: Boolean(warning) };
  });
  const groups = groupBy(described, ({ text }) => text);
  return [...groups]
    .filter(([text]) => text !== '')
    .map(([text, same]) => ({
      text: groups.size > 1 ? `${same.map(({ student }) => student).join('; ')}: ${text}` : text,
      isWarning: same.some(({ isWarning }) => isWarning),
    }));
}

const formatWorth = ({ points, isUpperBound }: Worth): string => `${isUpperBound ? 'at most ' : ''}${points}`;

function explainPenalty(penalty: LatePenalty | null, lateness: VersionLateness): string {
  if (lateness.isUnknown) return ', but the days late are still unknown';
  return computeWorth(penalty, lateness, 100).points < 100
    ? ' after the late penalty'
    : ', with no late penalty';
}

function warnOfLoss(worth: Worth, grade: Worth): string | undefined {
  const isLower = worth.points < grade.points;
  if (isLower && !grade.isUpperBound)
    return `This would lower the student's grade from ${grade.points} to ${formatWorth(worth)}.`;
  return isLower || (worth.isUpperBound && grade.points > 0)
    ? `This may lower the student's grade, which is ${formatWorth(grade)}.`
    : undefined;
}
