/* The sentences of a caption that say what the traitors did, and what the search for their attack has shown. */
import type { RowDetails } from '../../../engines/compare/rows/rows.js';
import { distinct } from '../../../util/collections.js';
import { formatList } from '../../../util/format-text.js';
import { nameCompared } from '../describe-scope.js';

export function describeTraitors(rows: readonly RowDetails[], shown: readonly string[]): string {
  const isCost = shown.every((name) => name === 'messages' || name === 'time');
  const attacked = rows.filter(({ point }) => Number(point.traitors) > 0);
  const proved = attacked.filter(({ totals }) => totals.isProved);
  const scope = proved.some(({ setup }) => (setup.values?.length ?? 0) < 2)
    ? 'position and lie, on fixed inputs'
    : 'position, input and lie';
  if (proved.length === attacked.length)
    return `Success is proved for each size, by trying every ${scope}${isCost ? '; lies may cost more' : ''}.`;
  const isPerfect = ({ totals, setup }: RowDetails): boolean =>
    totals.first.failed === undefined && setup.system.network.loss === 0;
  const labels = formatList(distinct(proved.map((row) => nameCompared(row) || row.label)));
  const where =
    attacked.filter(isPerfect).length === proved.length
      ? ''
      : ` at ${proved.length} of the points of ${labels}`;
  const conduct = {
    silent: 'stay silent',
    random: 'lie at random',
    strongest: 'make the strongest attack found',
  };
  const used = Object.entries(conduct).filter(([name]) => attacked.some(({ strategy }) => strategy === name));
  return [
    `Traitors ${used.map(([, text]) => text).join(' or ')}`,
    attacked.some(({ setup }) => setup.system.network.loss !== 0) &&
      ', and their own messages are never lost',
    rows.some(({ scenario }) => scenario.kind === 'schedule') && ', and the attack chooses the delays',
    used.some(([name]) => name === 'strongest') &&
      (isCost ? '; other attacks may cost more' : '; a stronger one may exist'),
    '.',
    proved.length > 0 && ` Without loss, a success rate of 100% is proved${where}, by trying every ${scope}.`,
  ]
    .filter(Boolean)
    .join('');
}
