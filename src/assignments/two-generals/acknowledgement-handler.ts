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
import { formatValue } from '../../util/argument-checks.js';
import { type Feedback, type Finding, feedback, notAFunction } from '../shared/feedback.js';
import { calledOff, otherWord, outcomes, told } from './decision-checks.js';

/**
 * 4.2: what B does with a proposal, where A resends until acknowledged. Checked by its behaviour:
 * over every pattern of losses with three tries, and where every answer to eight tries is lost, the
 * decisions, the acknowledgements and the count.
 */
export function acknowledge(
  answer: NonNullable<NonNullable<Role<General, ResentLetter>['on']>['Propose']>,
): Feedback {
  return feedback('4.2', 3, () => {
    const shape = notAFunction(answer, 'onPropose(me, letter, from)');
    if (shape !== null) return shape;
    const yours: AnyRole = { start: () => ({ arrived: 0 }), on: { Propose: answer } };
    const against = (general: AnyRole, tries: number) =>
      system({ nodes: 2, role: (id) => (id === A ? resendingGeneral(tries, 3) : general), outcomes });

    const clean = run(against(yours, 3), { lose: [] });
    const mistake = atFirst(clean);
    if (mistake !== null) return mistake;
    // Every pattern of losses: what A sees must be what he sees with an answer to each copy.
    for (const { tries, lose } of PATTERNS) {
      const mine = run(against(yours, tries), { lose });
      const copies = mine.messages.filter(({ to, lost }) => to === B && !lost).length;
      const answers = mine.messages.filter(({ from }) => from === B).length;
      if (answers < copies) {
        return told(
          'known mistake',
          `B got ${copies} copies of the proposal and answered ${answers}. An answer may be lost, so B must answer every copy.`,
          mine,
        );
      }
      if (answers > copies) {
        return told(
          'known mistake',
          `B got ${copies} ${copies === 1 ? 'copy' : 'copies'} of the proposal and sent ${answers} ${letters(mine)}. B must send one acknowledgement for each copy.`,
          mine,
        );
      }
      const twice = calledOff(mine);
      if (twice !== null) return twice;
      const model = run(against(acknowledgingGeneral, tries), { lose });
      if (mine.outcomes.both !== model.outcomes.both || mine.outcomes.alone !== model.outcomes.alone) {
        return told('wrong', 'With these lost messages the generals do not decide as they should.', mine);
      }
      if (arrivedAt(mine) !== copies) {
        return told(
          copies > 1 ? 'known mistake' : 'wrong',
          `B must count every copy of the proposal. ${copies} arrived, and \`arrived\` is ${formatValue(arrivedAt(mine))}.`,
          mine,
        );
      }
    }
    return {
      verdict: 'right',
      message: 'B answers every copy. So the plan can still succeed if one answer is lost.',
    };
  });
}

/** What is wrong already where nothing is lost. */
function atFirst(clean: Run): Finding | null {
  const letter = clean.messages.find(({ from }) => from === B);
  if (letter === undefined) {
    const toItself = clean.events.some(({ node, from }) => node === B && from === B);
    return told(
      'known mistake',
      `${toItself ? `B sends the acknowledgement to itself: B is node ${B}, and A is node ${A}.` : 'B sends no acknowledgement.'} So A proposes again until it has no tries left, and never attacks.`,
      clean,
    );
  }
  const other = otherWord(clean);
  if (other !== null) return other;
  if (clean.end.nodes[B]?.decided === undefined) {
    return told('known mistake', 'No message is lost, but B does not attack. It must decide.', clean);
  }
  const { type } = letter.message as { readonly type: string };
  if (type !== 'Acknowledge') {
    return told(
      'known mistake',
      `A waits for a message of type Acknowledge, but B sends one of type ${type}.`,
      clean,
    );
  }
  return null;
}

const arrivedAt = (one: Run): unknown => (one.end.nodes[B]?.state as Partial<General> | null)?.arrived;

/** What B sent: acknowledgements, or other letters too. */
function letters({ messages }: Run): string {
  const types = messages.flatMap(({ from, message }) =>
    from === B ? [(message as { type: string }).type] : [],
  );
  return types.every((type) => type === 'Acknowledge') ? 'acknowledgements' : 'letters';
}

/** All subsets, the small ones first. */
function subsets(of: readonly number[]): number[][] {
  const all = Array.from({ length: 2 ** of.length }, (_, bits) => of.filter((_, i) => (bits >> i) & 1));
  return all.sort((a, b) => a.length - b.length);
}

/** How often A tries, and which letters are lost. */
const PATTERNS = [
  ...subsets([1, 2, 3, 4, 5, 6]).map((lose) => ({ tries: 3, lose })),
  { tries: 8, lose: [2, 4, 6, 8, 10, 12, 14, 16] },
];
