import type { Run } from '../../engines/simulate/run.js';
import type { End } from '../../model/system.js';
import { A, B } from '../../protocols/two-generals.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import type { Finding } from '../shared/feedback.js';

export const NAMES = ['General A', 'General B'];

const attacks = ({ nodes }: End, who: number) => nodes[who]?.decided === 'attack';

export const outcomes = {
  both: (end: End) => attacks(end, A) && attacks(end, B),
  alone: (end: End) => attacks(end, A) !== attacks(end, B),
};

/** Creates a finding that is illustrated by a run of the two generals. */
export function withRun(verdict: 'known mistake' | 'wrong', message: string, run: Run): Finding {
  return { verdict, message, run, names: NAMES };
}

export const reportMistake = (message: string, run: Run): Finding => withRun('known mistake', message, run);

/** Returns a finding if a general decides twice. */
export function checkDecidesOnce(one: Run): Finding | null {
  const who = one.end.nodes.findIndex(({ decisions }) => decisions.length > 1);
  if (who < 0) return null;
  const decisions = one.end.nodes[who]?.decisions.map(formatValue).join(', then ');
  return reportMistake(`${NAMES[who]} decides twice: ${decisions}. A decision is final.`, one);
}

/** Returns a finding if a general decides something other than 'attack' in a run without loss. */
export function checkDecidesAttack(clean: Run): Finding | null {
  const who = clean.end.nodes.findIndex(({ decided }) => decided !== undefined && decided !== 'attack');
  if (who < 0) return null;
  const decided = formatValue(clean.end.nodes[who]?.decided);
  return reportMistake(`${NAMES[who]} decides ${decided}. To attack, it must decide 'attack'.`, clean);
}
