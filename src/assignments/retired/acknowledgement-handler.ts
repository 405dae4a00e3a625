import { type Run, run } from '../../engines/simulate/run.js';
import type { AnyRole, Role } from '../../model/role.js';
import { system } from '../../model/system.js';
import {
  A,
  acknowledgingGeneral,
  B,
  type General,
  type ResentLetter,
  resendingGeneral,
} from '../../protocols/two-generals.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { assignment } from '../authoring/assignment.js';
import { DROPPED_ACTION_HINT } from '../shared/dropped-action-hint.js';
import { type Finding, requireFunction } from '../shared/feedback.js';
import {
  checkDecidesAttack,
  checkDecidesOnce,
  outcomes,
  reportMistake,
  withRun,
} from '../two-generals/decision-checks.js';

/**
 * B's handler for a proposal that A resends until it is acknowledged. Checks the decisions, acknowledgements and
 * count under every loss pattern with three tries, and with eight tries whose acknowledgements are all lost.
 */
export const acknowledge = assignment({
  name: 'acknowledge',
  points: 3,
  checks: (answer: NonNullable<NonNullable<Role<General, ResentLetter>['on']>['Propose']>) => {
    requireFunction(answer, 'onPropose(me, letter, from)');
    const yours: AnyRole = { start: () => ({ arrived: 0 }), on: { Propose: answer } };
    const createSystem = (general: AnyRole, tries: number) =>
      system({ nodes: 2, role: (id) => (id === A ? resendingGeneral(tries, 3) : general), outcomes });

    const lossless = run(createSystem(yours, 3), { lose: [] });
    const mistake = checkLosslessRun(lossless);
    if (mistake !== null) return mistake;
    for (const { tries, lose } of PATTERNS) {
      const actual = run(createSystem(yours, tries), { lose });
      const copies = actual.messages.filter(({ to, lost }) => to === B && !lost).length;
      const answers = actual.messages.filter(({ from }) => from === B).length;
      if (answers < copies) {
        return reportMistake(
          `B got ${copies} copies of the proposal and answered ${answers}. An answer may be lost, so B must answer every copy.`,
          actual,
        );
      }
      if (answers > copies) {
        return reportMistake(
          `B got ${copies} ${copies === 1 ? 'copy' : 'copies'} of the proposal and sent ${answers} ${describeReplies(actual)}. B must send one acknowledgement for each copy.`,
          actual,
        );
      }
      const twice = checkDecidesOnce(actual);
      if (twice !== null) return twice;
      const model = run(createSystem(acknowledgingGeneral, tries), { lose });
      if (actual.outcomes.both !== model.outcomes.both || actual.outcomes.alone !== model.outcomes.alone) {
        return withRun(
          'wrong',
          'With these lost messages the generals do not decide as they should.',
          actual,
        );
      }
      if (arrivedAt(actual) !== copies) {
        return withRun(
          copies > 1 ? 'known mistake' : 'wrong',
          `B must count every copy of the proposal. ${copies} arrived, and \`arrived\` is ${formatValue(arrivedAt(actual))}.`,
          actual,
        );
      }
    }
    return {
      verdict: 'right',
      message: 'B answers every copy. So the plan can still succeed if one answer is lost.',
    };
  },
});

/** Checks the run in which no message is lost. */
function checkLosslessRun(lossless: Run): Finding | null {
  const letter = lossless.messages.find(({ from }) => from === B);
  if (letter === undefined) {
    const toItself = lossless.events.some(({ node, from }) => node === B && from === B);
    return reportMistake(
      `${toItself ? `B sends the acknowledgement to itself: B is node ${B}, and A is node ${A}.` : 'B sends no acknowledgement.'} So A proposes again until it has no tries left, and never attacks.${toItself ? '' : ` ${DROPPED_ACTION_HINT}`}`,
      lossless,
    );
  }
  const other = checkDecidesAttack(lossless);
  if (other !== null) return other;
  if (lossless.end.nodes[B]?.decided === undefined) {
    return reportMistake('No message is lost, but B does not attack. It must decide.', lossless);
  }
  const { type } = letter.message as { readonly type: string };
  if (type !== 'Acknowledge') {
    return reportMistake(
      `A waits for a message of type Acknowledge, but B sends one of type ${type}.`,
      lossless,
    );
  }
  return null;
}

const arrivedAt = (one: Run): unknown => (one.end.nodes[B]?.state as Partial<General> | null)?.arrived;

function describeReplies({ messages }: Run): string {
  const types = messages.flatMap(({ from, message }) =>
    from === B ? [(message as { type: string }).type] : [],
  );
  return types.every((type) => type === 'Acknowledge') ? 'acknowledgements' : 'messages';
}

/** Returns all subsets, smallest first. */
function subsets(of: readonly number[]): number[][] {
  const all = Array.from({ length: 2 ** of.length }, (_, bits) => of.filter((_, i) => (bits >> i) & 1));
  return all.sort((a, b) => a.length - b.length);
}

/** The number of tries, and the numbers of the lost messages. */
const PATTERNS = [
  ...subsets([1, 2, 3, 4, 5, 6]).map((lose) => ({ tries: 3, lose })),
  { tries: 8, lose: [2, 4, 6, 8, 10, 12, 14, 16] },
];
