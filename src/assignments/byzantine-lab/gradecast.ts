/* Gradecast (Feldman and Micali) and multivalued from binary agreement (after Turpin and Coan), which share two rounds. */
import { assignment } from '../authoring/assignment.js';
import type { Finding } from '../shared/feedback.js';
import { VALUES } from './lab-model.js';
import {
  addCounts,
  bindRule,
  type Counts,
  formatCounts,
  isValue,
  listCounts,
  type Rule,
  reportViolation,
  type Size,
  searchSizes,
  VALUES_OR_SILENCE,
} from './vote-counts.js';

export interface GradecastRules {
  readonly support: Rule<number | null>;
  readonly output: Rule<{ readonly value: number | null; readonly grade: number }>;
}

export interface AgreementRules {
  readonly support: Rule<number | null>;
  readonly vote: Rule<number>;
  readonly choose: Rule<number | null>;
}

/** The runs in which the loyal nodes send certain echoes and supports. */
interface Exchange {
  readonly echoes: Counts;
  /** The value that all loyal nodes have echoed, if any. */
  readonly unanimous: number | undefined;
  /** The counts of supports that a loyal node can receive. */
  readonly views: readonly Counts[];
  readonly describe: () => string;
}

const SIZES: readonly Size[] = [
  [4, 1],
  [5, 1],
  [6, 1],
  [7, 1],
  [7, 2],
  [8, 2],
  [9, 2],
  [10, 3],
];

const bindValueRule = (name: string, rule: Rule<number | null>, size: Size) =>
  bindRule(name, rule, size, '0, 1, 2 or null', (value) => value === null || isValue(value));

function* listExchanges(
  rule: Rule<number | null>,
  size: Size,
  echoed: readonly (number | null)[],
): Generator<Exchange> {
  const [nodes, traitors] = size;
  const loyal = nodes - traitors;
  const support = bindValueRule('support', rule, size);
  const lies = listCounts(traitors, VALUES_OR_SILENCE);
  const listViews = (sent: Counts) => lies.map((lie) => addCounts(sent, lie));
  for (const echoes of listCounts(loyal, echoed)) {
    const causes = new Map(listViews(echoes).map((view) => [support(view), view]));
    const unanimous = VALUES.find((value) => echoes[value] === loyal);
    for (const supports of listCounts(loyal, [...causes.keys()])) {
      const describe = (): string => {
        const silent = supports.reduce((rest, count) => rest - count, loyal);
        const steps = [...causes].flatMap(([value, view]) => {
          const count = value === null ? silent : supports[value];
          return count
            ? `At ${count} of them, the echoes ${formatCounts(view)} lead to support for ${value ?? 'nothing'}.`
            : [];
        });
        return `The ${loyal} loyal nodes send the echoes ${formatCounts(echoes)}. ${steps.join(' ')}`;
      };
      yield { echoes, unanimous, views: listViews(supports), describe };
    }
  }
}

function searchGradecast(rules: GradecastRules, size: Size): Finding | undefined {
  const output = bindRule(
    'output',
    rules?.output,
    size,
    '{ value, grade }, with the grade 0, 1 or 2, and the value 0, 1 or 2 unless the grade is 0',
    (result) => result?.grade === 0 || ([1, 2].includes(result?.grade) && isValue(result.value)),
  );
  const tell = (view: Counts) =>
    `receives the supports ${formatCounts(view)} and outputs ${JSON.stringify(output(view))}`;
  for (const { unanimous, views, describe } of listExchanges(rules.support, size, VALUES_OR_SILENCE)) {
    const outputs = views.map((view) => ({ ...output(view), view }));
    const best = outputs.reduce((a, b) => (b.grade > a.grade ? b : a));
    for (const { value, grade, view } of outputs) {
      if (unanimous !== undefined && (value !== unanimous || grade !== 2))
        return reportViolation(
          'validity',
          size,
          `A loyal sender sends ${unanimous}. ${describe()} One ${tell(view)}.`,
        );
      if (grade === 0 ? best.grade === 2 : value !== best.value)
        return reportViolation(
          grade === 0 ? 'close grades' : 'consistency',
          size,
          `${describe()} One ${tell(best.view)}. Another ${tell(view)}.`,
        );
    }
  }
  return undefined;
}

function searchAgreement(rules: AgreementRules, size: Size): Finding | undefined {
  const vote = bindRule('vote', rules?.vote, size, '0 or 1', (bit) => bit === 0 || bit === 1);
  const choose = bindValueRule('choose', rules.choose, size);
  const tell = (view: Counts) =>
    `A loyal node with the supports ${formatCounts(view)} decides ${choose(view)}.`;
  for (const { echoes, unanimous, views, describe } of listExchanges(rules.support, size, VALUES)) {
    // The binary agreement may return any bit for which a loyal node has voted.
    const [against, inFavour] = [0, 1].map((bit) => views.find((view) => vote(view) === bit));
    const report = (property: string, voter: Counts, ending: string) =>
      reportViolation(
        property,
        size,
        `${describe()} One receives the supports ${formatCounts(voter)} and votes ${vote(voter)}, and the binary agreement returns that bit. ${ending}`,
      );
    if (against && unanimous !== undefined) return report('unanimity', against, 'All decide null.');
    if (!inFavour) continue;
    for (const view of views) {
      const value = choose(view);
      if (unanimous !== undefined && value !== unanimous) return report('unanimity', inFavour, tell(view));
      if (value !== null && echoes[value] === 0) return report('integrity', inFavour, tell(view));
      if (value !== choose(inFavour)) return report('agreement', inFavour, `${tell(inFavour)} ${tell(view)}`);
    }
  }
  return undefined;
}

/** The two rules of gradecast. */
export const gradecast = assignment<GradecastRules>({
  name: 'gradecast',
  points: 2,
  checks: (rules) => searchSizes(SIZES, (size) => searchGradecast(rules, size)),
});

/** The rules that turn binary agreement into agreement on three values. */
export const multivaluedAgreement = assignment<AgreementRules>({
  name: 'multivaluedAgreement',
  points: 2,
  checks: (rules) => searchSizes(SIZES, (size) => searchAgreement(rules, size)),
});
