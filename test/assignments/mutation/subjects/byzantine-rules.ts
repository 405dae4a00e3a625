/* The oracles build each inbox message by message, compare all pairs of nodes, and also try fewer traitors and other sizes. */
import { RULE_DESIGNS, RULE_NAMES, type RuleStage } from '../../byzantine-lab/rule-designs.ts';
import type { Subject } from '../subject.ts';

type Rule<Result> = (counts: number[], n: number, k: number) => Result;
type Choice = number | null;

/** An inbox is a sorted string with one character for each sender, which is '-' if nothing came. */
function extend(inboxes: string[], senders: number, choices: string): string[] {
  if (senders === 0) return inboxes;
  const longer = inboxes.flatMap((inbox) => [...choices].map((one) => [...inbox, one].sort().join('')));
  return extend([...new Set(longer)], senders - 1, choices);
}

const tally = (inbox: string): number[] => [...'012'].map((value) => inbox.split(value).length - 1);
const isValue = (value: unknown): boolean => value === 0 || value === 1 || value === 2;
const holdsForPairs = <T>(items: T[], holds: (a: T, b: T) => boolean): boolean =>
  items.every((a) => items.every((b) => holds(a, b)));

/** The nodes, the tolerated traitors and the actual traitors. */
const SYSTEMS = [
  [4, 1, 1],
  [4, 1, 0],
  [5, 1, 1],
  [6, 1, 1],
  [9, 1, 1],
  [7, 2, 2],
  [7, 2, 1],
  [8, 2, 2],
  [10, 2, 2],
  [11, 3, 3],
] as const;

const holdsAfterSupport = (
  support: Rule<Choice>,
  choices: string,
  holds: (echoes: string, inboxes: string[], n: number, k: number) => boolean,
): boolean =>
  SYSTEMS.every(([n, k, actual]) =>
    extend([''], n - actual, choices).every((echoes) => {
      const sent = [...new Set(extend([echoes], actual, '012-').map((inbox) => support(tally(inbox), n, k)))];
      if (!sent.every((value) => value === null || isValue(value))) return false;
      return extend([''], n - actual, sent.map((value) => value ?? '-').join('')).every((supports) =>
        holds(echoes, extend([supports], actual, '012-'), n, k),
      );
    }),
  );

const isUnanimous = (sent: string): boolean => /^(\d)\1*$/.test(sent);

const judgeGradecast = (rules: { support: Rule<Choice>; output: Rule<{ value: Choice; grade: number }> }) =>
  holdsAfterSupport(rules.support, '012-', (echoes, inboxes, n, k) => {
    const outputs = inboxes.map((inbox) => rules.output(tally(inbox), n, k));
    if (isUnanimous(echoes))
      return outputs.every(({ value, grade }) => value === Number(echoes[0]) && grade === 2);
    return holdsForPairs(
      outputs,
      (a, b) =>
        isValue(a.grade) &&
        a.grade - b.grade < 2 &&
        (a.grade * b.grade === 0 || (isValue(a.value) && a.value === b.value)),
    );
  });

const judgeAgreement = (rules: { support: Rule<Choice>; vote: Rule<number>; choose: Rule<Choice> }) =>
  holdsAfterSupport(rules.support, '012', (inputs, inboxes, n, k) => {
    const allowed = [...[...inputs].map(Number), ...(isUnanimous(inputs) ? [] : [null])];
    return [...new Set(inboxes.map((inbox) => rules.vote(tally(inbox), n, k)))].every((bit) => {
      const decisions = inboxes.map((inbox) => (bit === 1 ? rules.choose(tally(inbox), n, k) : null));
      return [0, 1].includes(bit) && holdsForPairs(decisions, (a, b) => a === b && allowed.includes(a));
    });
  });

function dropMessages(inboxes: string[], count: number): string[] {
  if (count === 0) return inboxes;
  const shorter = inboxes.flatMap((inbox) => [...new Set(inbox)].map((value) => inbox.replace(value, '')));
  return dropMessages([...new Set(shorter)], count - 1);
}

const FAST_SYSTEMS = [
  [8, 1, 1],
  [8, 1, 0],
  [9, 1, 1],
  [12, 1, 1],
  [17, 1, 1],
  [15, 2, 2],
  [15, 2, 1],
  [20, 2, 2],
  [23, 3, 3],
] as const;

const judgeFastPath = (rule: Rule<{ value: number; isDecided: boolean }>) =>
  FAST_SYSTEMS.every(([n, k, actual]) =>
    extend([''], n - actual, '012').every((inputs) => {
      const counts = tally(inputs);
      const leader = counts.findIndex((own) => counts.filter((other) => own > other + 6 * k).length === 2);
      const results = dropMessages(extend([inputs], actual, '012'), k).map((inbox) =>
        rule(tally(inbox), n, k),
      );
      if (leader >= 0) return results.every(({ value, isDecided }) => isDecided === true && value === leader);
      return holdsForPairs(
        results,
        (a, b) => isValue(a.value) && (a.isDecided === false || a.value === b.value),
      );
    }),
  );

const ORACLES = { gradecast: judgeGradecast, multivaluedAgreement: judgeAgreement, fastPath: judgeFastPath };

export const subjects: Subject[] = (Object.keys(ORACLES) as RuleStage[]).map((id) => ({
  id,
  designs: RULE_DESIGNS[id],
  argument: RULE_NAMES[id],
  oracle: ORACLES[id],
}));
