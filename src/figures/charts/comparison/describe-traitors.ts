/* The sentences of a caption that say what the traitors did, and what the search for their attack has shown. */
import { formatInput, formatInputs } from '../../../engines/compare/rows/facts.js';
import { type RowDetails, selectHarmful } from '../../../engines/compare/rows/rows.js';
import { listInputValues } from '../../../engines/fuzz/timed/inputs.js';
import { hasOwnOutcome } from '../../../engines/question/criterion.js';
import { distinct, groupBy } from '../../../util/collections.js';
import { formatList } from '../../../util/format-text.js';
import { capitalize, formatSettings } from '../../core/format-text.js';
import { AGREEMENT_ONLY } from '../../narration/format-tolerance.js';
import { nameCompared } from '../describe-scope.js';

/** The rates that the exact search can prove: the name of each claim, the rate that it means, and the trial that would refute it. */
const CLAIMS = {
  success: { name: 'success', rate: 'a success rate of 100%', refutation: 'failed' },
  unsafe: { name: 'safety', rate: 'an unsafe rate of 0%', refutation: 'unsafe' },
} as const;

type Claim = keyof typeof CLAIMS;

const CONDUCT = {
  silent: 'stay silent',
  random: 'lie at random',
  strongest: 'make the strongest attack found',
};

const listAttacked = (rows: readonly RowDetails[]): RowDetails[] =>
  rows.filter(({ point, strategy }) => Number(point.traitors) > 0 && strategy !== 'crash');

const listClaims = (shown: readonly string[]): Claim[] =>
  (Object.keys(CLAIMS) as Claim[]).filter((claim) => shown.includes(claim));

/** Whether some rows have traitors, and each of their shown rates is proved. */
export function isProvedThroughout(rows: readonly RowDetails[], shown: readonly string[]): boolean {
  const [attacked, claims] = [listAttacked(rows), listClaims(shown)];
  const isProved = ({ proved }: RowDetails): boolean => claims.every((claim) => proved.includes(claim));
  return attacked.length > 0 && claims.length > 0 && attacked.every(isProved);
}

/** @param shown the columns of the figure. Only those can be called proved. */
export function describeTraitors(rows: readonly RowDetails[], shown: readonly string[]): string {
  const [attacked, claims] = [listAttacked(rows), listClaims(shown)];
  if (isProvedThroughout(rows, shown)) {
    const names = capitalize(formatList(claims.map((claim) => CLAIMS[claim].name)));
    return `${names} ${claims.length > 1 ? 'are' : 'is'} proved for each size, ${describeScope(attacked)}.`;
  }

  const isCost = shown.every((name) => name === 'messages' || name === 'time');
  const used = Object.entries(CONDUCT).filter(([name]) => attacked.some(({ strategy }) => strategy === name));
  const proofs = claims.flatMap((claim) => describeProof(attacked, claim) ?? []);
  const proved = attacked.filter((row) => row.proved.some((claim) => claims.includes(claim)));
  return [
    `Traitors ${used.map(([, text]) => text).join(' or ')}`,
    attacked.some(({ setup }) => setup.system.network.loss !== 0) &&
      ', and their own messages are never lost',
    rows.some(
      (row) =>
        (shown.includes('unsafe') && row.harm?.scenario.kind === 'schedule') ||
        row.scenario.kind === 'schedule',
    ) && ', and the attack chooses the delays',
    used.some(([name]) => name === 'strongest') &&
      (isCost ? '; other attacks may cost more' : '; a stronger one may exist'),
    '.',
    describeFixedInputs(attacked),
    proofs.length > 0 && ` Without loss, ${proofs.join(', and ')}, ${describeScope(proved)}.`,
  ]
    .filter(Boolean)
    .join('');
}

/** With inputs that differ, the rate depends on whose input the traitors replace. */
function describeFixedInputs(rows: readonly RowDetails[]): string {
  const fixed = rows.filter(({ setup }) => setup.values === null && listInputValues(setup.system).length > 1);
  const inputs = distinct(fixed.map(({ setup }) => formatInputs(setup.system.inputs)));
  if (inputs.length === 0) return '';
  const name = (row: RowDetails): string => nameCompared(row) || row.label;
  const labels = distinct(fixed.map(name));
  const whose = rows.every((row) => labels.includes(name(row))) ? '' : ` of ${formatList(labels)}`;
  return ` They take the worst positions found, and the inputs${whose} are fixed${inputs.length === 1 ? ` at ${inputs[0]}` : ''}.`;
}

/**
 * Returns a clause such as 'a success rate of 100% is proved', or null if no row has that proof. If some row without loss shows the
 * same rate but has no proof, the clause adds at how many points, and of which protocols, it is proved.
 */
function describeProof(rows: readonly RowDetails[], claim: Claim): string | null {
  const { rate, refutation } = CLAIMS[claim];
  const proved = rows.filter((row) => row.proved.includes(claim));
  if (proved.length === 0) return null;
  const perfect = rows
    .map((row) => (claim === 'unsafe' ? selectHarmful(row) : row))
    .filter(({ totals, setup }) => totals.first[refutation] === undefined && setup.system.network.loss === 0);
  const labels = formatList(distinct(proved.map((row) => nameCompared(row) || row.label)));
  return `${rate} is proved${perfect.length === proved.length ? '' : ` at ${proved.length} of the points of ${labels}`}`;
}

function describeScope(proved: readonly RowDetails[]): string {
  const fixed = proved.filter(({ setup }) => (setup.values?.length ?? 0) < 2);
  if (fixed.length === 0) return 'by trying every position, input and lie';
  const inputs = distinct(
    fixed.map(({ setup, totals }) => formatInputs(totals.cast?.inputs ?? setup.system.inputs)),
  );
  return `by trying every position and lie, on fixed inputs${inputs.length === 1 && inputs[0] !== 'none' ? ` (${inputs[0]})` : ''}`;
}

/** Names a row by what tells it from the others, such as 'Paxos, 5 nodes'. */
function namePoint({ label, point }: RowDetails, all: readonly RowDetails[], omitted?: string): string {
  const varies = (read: (row: RowDetails) => unknown): boolean => distinct(all.map(read)).length > 1;
  const settings = Object.entries(point).filter(
    ([name]) => name !== omitted && varies((row) => row.point[name]),
  );
  return [varies((row) => row.label) && label, formatSettings(Object.fromEntries(settings))]
    .filter(Boolean)
    .join(', ');
}

/**
 * Says which protocols are proved safe under any loss, and which have an unsafe run that the trials have missed. The search skips those
 * whose trials were often unsafe. Unless the figure shows that, they are named too, or they would seem to be the safe ones.
 */
export function describeAnyLoss(rows: readonly RowDetails[], showsUnsafe: boolean): string {
  const lossy = rows.filter(({ setup }) => setup.system.network.loss !== 0);
  if (lossy.every(({ anyLoss }) => anyLoss === undefined)) return '';
  const nameLine = (row: RowDetails): string => namePoint(row, lossy, 'loss');
  const unsafeLines = new Set(
    lossy.filter((row) => selectHarmful(row).totals.verdicts.unsafe > 0).map(nameLine),
  );
  const describe = (row: RowDetails): string =>
    describeSafety(row) ||
    (!showsUnsafe && unsafeLines.has(nameLine(row)) ? 'not safe: some trials were unsafe' : '');
  const sentences = Array.from(groupBy(lossy, describe), ([claim, own]) => {
    if (claim === '') return '';
    const subjects = [...groupBy(own, ({ label }) => label)].map(([label, claimed]) => {
      const all = lossy.filter((row) => row.label === label);
      const name = nameCompared(claimed[0] as RowDetails) || 'the protocol';
      return claimed.length === all.length ? name : `${name} (${listSettings(claimed, all)})`;
    });
    return `${capitalize(formatList(subjects))} ${subjects.length > 1 ? 'are' : 'is'} ${claim}.`;
  });
  const isAgreementOnly = lossy.some(
    ({ anyLoss, setup }) =>
      anyLoss?.attack === null &&
      setup.criterion.source === 'outcome' &&
      !hasOwnOutcome(setup.system, 'unsafe'),
  );
  return [...sentences, isAgreementOnly && AGREEMENT_ONLY].filter(Boolean).join(' ');
}

/** Tells some rows of a protocol from the others. The loss rate counts only if the protocol is built differently for it. */
function listSettings(some: readonly RowDetails[], all: readonly RowDetails[]): string {
  const others = new Set(all.filter((row) => !some.includes(row)).map((row) => namePoint(row, all, 'loss')));
  const name = (row: RowDetails): string =>
    others.has(namePoint(row, all, 'loss'))
      ? `as built for ${namePoint(row, all)}`
      : namePoint(row, all, 'loss');
  return distinct(some.map(name)).join('; ');
}

const TRAITORS_UNDER_LOSS = {
  lies: ' and any lies',
  silence: ' with silent traitors',
  crashes: ' and any crashes',
};

/** Completes "The protocol is …". Empty if the exact search has not settled the row. */
function describeSafety({ anyLoss, setup, point }: RowDetails): string {
  if (anyLoss === undefined) return '';
  const { attack, values, needsOtherInputs } = anyLoss;
  if (attack)
    return needsOtherInputs
      ? 'not safe: an unsafe run exists with other inputs than those of the trials'
      : 'not safe: an unsafe run exists, even where no trial met one';
  const kept = formatInputs(setup.system.inputs);
  const inputs = values
    ? `, for all inputs among ${formatList(values.map(formatInput))}`
    : kept === 'none'
      ? ''
      : `, only for these inputs: ${kept}`;
  return `proved safe under any loss${Number(point.traitors) > 0 ? TRAITORS_UNDER_LOSS[setup.conduct] : ''}${inputs}`;
}

/** Further points are only counted. */
const MAX_NAMED_POINTS = 3;

/** Says where `unsafe` was measured with another scenario than the other columns. Empty if nowhere, or if it is not shown. */
export function describeSecondAttacks(rows: readonly RowDetails[], shown: readonly string[]): string {
  const differing = rows.filter(({ harm }) => harm !== undefined);
  if (differing.length === 0 || !shown.includes('unsafe')) return '';
  const names = differing.map((row) => namePoint(row, rows));
  const points = `At ${differing.length} of ${rows.length} points${names.length > MAX_NAMED_POINTS ? '' : ` (${names.join('; ')})`}, the`;
  const hasLiars = rows.some(({ point, strategy }) => Number(point.traitors) > 0 && strategy !== 'crash');
  const kind = hasLiars ? 'attack' : 'case';
  return `${differing.length === rows.length ? 'The' : points} unsafe rate is that of the most harmful ${kind} found, which differs from the ${kind} that leaves the fewest successes.`;
}
