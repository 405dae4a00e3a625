import { formatValue } from '../../util/arguments/argument-checks.js';
import { assignment, writtenAnswer } from '../authoring/assignment.js';
import {
  AnswerError,
  callAnswer,
  describeResult,
  type Finding,
  type Mistake,
  reportWrong,
  requireFunction,
} from '../shared/feedback.js';
import { findRepeated } from '../shared/find-repeated.js';
import { checkStudentCase } from '../shared/per-student-cases.js';
import { shuffle } from '../shared/shuffle.js';

interface Proposal {
  readonly round: number;
  readonly command: string;
}

/** What the three acceptors of an info-quorum report for one slot. */
type Reports = readonly (Proposal | null)[];

const NO_OP = 'no-op';
const NEW_COMMAND = 'z';
const ACCEPTORS = ['P', 'Q', 'R'];

/**
 * Which of two earlier rounds each acceptor reports for a slot. The first acceptor never reports the older round, so
 * with the two acceptors outside the info-quorum it can have been the newer leader's info-quorum. That makes every
 * case reachable. The last slot is empty, so it is not a gap.
 */
const PATTERNS = [
  ['newer', 'older', 'older'],
  [null, null, 'older'],
  [null, null, null],
  [null, 'older', 'newer'],
  ['newer', 'newer', null],
] as const;

function createCase(draw: (below: number) => number): Reports[] {
  const older = 1 + draw(4);
  const rounds = { older, newer: older + 1 + draw(4) };
  const commands = shuffle([...'abcdefghkmnp'], draw);
  const order = shuffle([0, 1, 2], draw);
  const [last, ...others] = shuffle(PATTERNS.toSpliced(2, 1), draw);
  const patterns = [...shuffle([...others, PATTERNS[2]], draw), last, PATTERNS[2]];
  return patterns.map((pattern, slot) =>
    order.map((acceptor) => {
      const age = pattern?.[acceptor] ?? null;
      return age && { round: rounds[age], command: commands[2 * slot + Number(age === 'newer')] as string };
    }),
  );
}

const listProposals = (reports: Reports): Proposal[] => reports.filter((report) => report !== null);

/** Selects the command for a slot from the proposals that are reported for it. */
type Rule = (proposals: readonly Proposal[], isLast: boolean) => string;

const propose: Rule = (proposals, isLast) =>
  proposals.toSorted((a, b) => b.round - a.round)[0]?.command ?? (isLast ? NEW_COMMAND : NO_OP);

/**
 * What a new Multi-Paxos leader proposes in each slot, given the reports of its info-quorum.
 *
 * @param name the student's name, which selects the case
 */
export const takeOver = assignment({
  name: 'takeOver',
  points: 3,
  checks: (answer: () => readonly string[], name?: string) =>
    checkStudentCase<Reports[]>('7b.5', name, {
      usual: createCase((below) => Math.floor(0.4 * below)),
      own: createCase,
      task: (slots) => ({
        text: 'the Last messages of P, Q and R report these (round, command) pairs. A dash means that nothing was accepted.',
        given: ACCEPTORS.map((acceptor, row) => ({
          acceptor,
          ...Object.fromEntries(slots.map((reports, i) => [`slot ${i + 1}`, formatReport(reports[row])])),
        })),
      }),
      finding: (slots) => {
        requireFunction(answer, 'proposals()');
        return checkProposals(requireCommands(callAnswer('proposals', answer), slots.length), slots);
      },
    }),
  hints: [
    'Each slot is an instance of Paxos of its own. Look at one column at a time.',
    'Two of the five acceptors have not answered. Could a reported command be chosen without the leader knowing?',
    'Empty columns are of two kinds: those with a reported slot after them, and those without.',
  ],
});

/** Why a leader may fill only unreported slots with no-ops. */
export const noOpArgument = writtenAnswer({
  id: 'no-op-argument',
  points: 2,
  rubric:
    'Gives a run in which the one reporting acceptor and the two outside the info-quorum have accepted the command in one round, so that it is chosen, and the no-op is then chosen in the same slot (1). For an unreported slot, argues that every accept-quorum meets the info-quorum, whose members have accepted nothing there and have promised to ignore lower rounds, so no lower round has chosen or can choose a command (1).',
});

const formatReport = (report: Proposal | null | undefined): string =>
  report ? `(${report.round}, ${report.command})` : '–';

function requireCommands(answer: unknown, slots: number): readonly string[] {
  if (Array.isArray(answer) && answer.every((command) => typeof command === 'string')) return answer;
  throw new AnswerError(
    `The check needs an array of strings for slots 1 to ${slots}, such as ['a', '${NO_OP}', …], but got ${describeResult(answer)}.`,
  );
}

/** The feedback names a slot only for a command that is no candidate there, or a few tries would reveal each answer. */
function checkProposals(proposed: readonly string[], slots: readonly Reports[]): Finding {
  if (proposed.length !== slots.length) {
    return {
      verdict: 'wrong',
      message: `Give one command for each of the slots 1 to ${slots.length}. Your array has ${proposed.length}.`,
    };
  }
  for (const [i, reports] of slots.entries()) {
    const candidates = [NO_OP, NEW_COMMAND, ...listProposals(reports).map(({ command }) => command)];
    if (!candidates.includes(proposed[i] as string))
      return {
        verdict: 'wrong',
        message: `Nobody has asked for ${formatValue(proposed[i])} in slot ${i + 1}.`,
      };
  }
  const follows = (rule: Rule): boolean =>
    slots.every((reports, i) => proposed[i] === rule(listProposals(reports), i === slots.length - 1));
  if (!follows(propose)) {
    return reportWrong(
      MISTAKES.find(({ rule }) => follows(rule)),
      "At least one slot differs from what the notebook's leader proposes.",
    );
  }
  return {
    verdict: 'right',
    message:
      'Each reported slot gets the command with the highest round, the gap gets a no-op, and the new command follows the last reported slot.',
  };
}

const MISTAKES: readonly Mistake<Rule>[] = [
  {
    rule: (proposals, isLast) =>
      findRepeated(proposals.map(({ command }) => command)) ?? propose(proposals, isLast),
    message: 'The number of reports does not matter. Compare their rounds.',
  },
  {
    rule: (proposals, isLast) => propose(proposals.length > 1 ? proposals : [], isLast),
    message:
      'If one acceptor reports a command, the two that did not answer may have accepted it too, and then it is chosen.',
  },
  {
    rule: (proposals) => propose(proposals, false),
    message: 'An empty slot is a gap only if a later slot is in use, and a client is waiting.',
  },
  ...[
    (proposals: readonly Proposal[]) => propose(proposals, true),
    (proposals: readonly Proposal[], isLast: boolean) => propose(proposals, !isLast),
  ].map((rule) => ({
    rule,
    message:
      'Our leader appends new commands after the last reported slot, and fills gaps at once without waiting for a client.',
  })),
];
