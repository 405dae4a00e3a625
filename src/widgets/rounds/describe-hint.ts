import { formatQuantity } from '../../figures/core/format-text.js';
import type { RoundHint } from '../../play/rounds/round-game.js';
import { formatList } from '../../util/text/format-text.js';
import type { RoundsState } from './widget-state.js';

export function describeHint(
  hint: RoundHint,
  { rules, restriction }: Pick<RoundsState, 'rules' | 'restriction'>,
): string {
  const { nodes, inputs, traitors, crashes, isLossy } = rules;
  if (hint.status === 'win') return 'Yes. The table now shows a win.';
  if (hint.status === 'unknown') return `The search has no answer, because ${hint.reason}.`;
  const size = [
    formatQuantity(nodes, 'node'),
    traitors > 0 && formatQuantity(traitors, 'traitor'),
    crashes > 0 && `${crashes} ${crashes > 1 ? 'crashes' : 'crash'}`,
  ];
  const tried = [
    traitors > 0 && 'choice of traitors',
    inputs.some(({ length }) => length > 1) && 'input',
    traitors > 0 && 'lie',
    crashes > 0 && 'crash',
    isLossy && 'loss',
  ];
  const list = (words: readonly (string | false)[]): string =>
    formatList(words.filter((word) => word !== false));
  const proof = `No win exists with ${list(size)}. The search has tried every ${list(tried) || 'run'}.`;
  return [proof, restriction, hint.caveat].filter(Boolean).join(' ');
}
