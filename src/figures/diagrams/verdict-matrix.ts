import {
  ALL_CLAIMS,
  type Claim,
  type Fault,
  faults,
  type Judgement,
} from '../../experiments/consensus/judge-candidates.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { warnInCell } from '../../util/cells/warn-in-cell.js';
import { formatList, quoteLabel } from '../../util/text/format-text.js';
import type { PlotlyPart } from '../core/figure-types.js';
import { escapeLines, escapeMarkup, formatQuantity, formatSpan } from '../core/format-text.js';
import { FIGURE_OPTIONS, type FigureOptions, parseOptions } from '../core/options.js';
import { textWidth } from '../core/text-layout.js';
import { applyTheme, FONT_SIZE, INK, PAPER, pixelCanvas, WIDTH } from '../core/theme.js';
import { createTrace } from '../core/traces.js';
import type { Figure } from '../figure/figure.js';
import { createDiagram, drawText } from './create-diagram.js';

export interface VerdictMatrixOptions extends FigureOptions {
  /** Names the figure's files. Default 'verdict-matrix'. */
  readonly name?: string;
}

type Verdict = Judgement['verdict'];

/** Each verdict has its own symbol, colour and background. */
const STYLES: Record<Verdict, { sign: string; colour: string; fill: string }> = {
  holds: { sign: '✓', colour: '#00629a', fill: '#e3eef6' },
  violated: { sign: '✗', colour: '#a33b00', fill: '#fbd9c3' },
  open: { sign: '?', colour: INK, fill: PAPER },
};

/** Lengths are in pixels. */
const CELL_WIDTH = 52;
const ROW_HEIGHT = 46;
const CLAIM_GAP = 8;
const MARGIN = 8;
const HEADER_HEIGHT = 82;
const SIGN_SIZE = 25;
const SQUARE_SIZE = 40;

/**
 * Draws the results of `judge` as a matrix with a row for each candidate. Each claim has three columns: no
 * fault, one lost message, and one crash. In JupyterLab, hovering over a ✗ shows the inputs that violate the
 * claim.
 *
 * @param judgements the result of `judge`, or several results concatenated
 * @throws ArgumentError for an empty or invalid list, or an unknown option
 * @example
 * const figure = verdictMatrix(judge({ 'always 0': alwaysZero, 'own bit': ownBit }));
 * show(figure);
 * figure.rows.length                                              // 18
 * figure.rows.filter(({ verdict }) => verdict === 'violated').length   // 6
 */
export function verdictMatrix(judgements: readonly Judgement[], options: VerdictMatrixOptions = {}): Figure {
  checkJudgements(judgements);
  const style = parseOptions('verdictMatrix', options, { name: {}, ...FIGURE_OPTIONS });
  const candidates = [...new Set(judgements.map(({ candidate }) => candidate))];
  const claims = ALL_CLAIMS.filter((claim) => judgements.some((one) => one.claim === claim));
  const names = Math.ceil(Math.max(...candidates.map((name) => textWidth(name, FONT_SIZE)))) + 12;
  const columns = claims.length * faults.length * CELL_WIDTH + (claims.length - 1) * CLAIM_GAP;
  const width = Math.max(WIDTH, MARGIN + names + columns + MARGIN);
  const left = width - MARGIN - columns;
  const keyY = HEADER_HEIGHT + candidates.length * ROW_HEIGHT + 24;
  const height = keyY + 20;
  const isIncomplete = judgements.some(({ verdict }) => verdict === 'open');
  if (isIncomplete)
    warnInCell(
      'Some verdicts are open. If the search reached its limit, raise `limits.states` of judge(). Otherwise, give each message type a handler.',
    );

  const leftOf = (claim: Claim) => left + claims.indexOf(claim) * (faults.length * CELL_WIDTH + CLAIM_GAP);
  const placeOf = ({ candidate, claim, fault }: Judgement) => ({
    x: leftOf(claim) + (faults.indexOf(fault) + 0.5) * CELL_WIDTH,
    y: HEADER_HEIGHT + (candidates.indexOf(candidate) + 0.5) * ROW_HEIGHT,
  });
  const text = (label: string, x: number, y: number, xanchor = 'center'): PlotlyPart =>
    drawText(escapeLines(label), { x, y }, INK, { xanchor, yanchor: 'middle' });
  return createDiagram(style, {
    name: options.name ?? 'verdict-matrix',
    data: [...new Set(judgements.map(({ verdict }) => verdict))].map((verdict) => {
      const items = judgements.filter((one) => one.verdict === verdict);
      const { sign, colour, fill } = STYLES[verdict];
      return createTrace(items.map(placeOf), {
        mode: 'markers+text',
        meta: verdict,
        text: items.map(() => sign),
        textposition: 'middle center',
        textfont: { size: SIGN_SIZE, color: colour },
        marker: { symbol: 'square', size: SQUARE_SIZE, color: fill, opacity: 1 },
        hovertext: items.map((one) => escapeMarkup(formatHover(one))),
      });
    }),
    layout: applyTheme({
      ...pixelCanvas(width, height),
      annotations: [
        ...claims.flatMap((claim) => [
          text(claim, leftOf(claim) + (faults.length * CELL_WIDTH) / 2, 17),
          ...faults.map((fault, i) =>
            text(fault.replace(' ', '\n'), leftOf(claim) + (i + 0.5) * CELL_WIDTH, 56),
          ),
        ]),
        ...candidates.map((name, i) =>
          text(name, left - 10, HEADER_HEIGHT + (i + 0.5) * ROW_HEIGHT, 'right'),
        ),
        text(formatKey(judgements), width - MARGIN, keyY, 'right'),
      ],
    }),
    alt: formatAltText(candidates, claims, judgements),
    caption: [
      'The properties that each protocol keeps, with no fault, one lost message and one crash.',
      isIncomplete
        ? 'Where a verdict is open, the search ended before it had tried every order of events.'
        : 'Every order of events and every row of bits was tried.',
      ...describeSearched(judgements),
    ].join(' '),
    rows: judgements.map(({ candidate, claim, fault, verdict, bits }) => ({
      candidate,
      claim,
      fault,
      verdict,
      bits: bits?.join(' ') ?? null,
    })),
  });
}

/** The key for the verdicts that occur. */
function formatKey(judgements: readonly Judgement[]): string {
  const used = Object.entries(STYLES).filter(([verdict]) =>
    judgements.some((one) => one.verdict === verdict),
  );
  return used.map(([verdict, { sign }]) => `${sign} ${verdict}`).join('\u2003');
}

/** Says what the passes rest on. A handler is idle if it ran under none of the faults with which its candidate passes. */
function describeSearched(judgements: readonly Judgement[]): string[] {
  const passes = judgements.filter(({ verdict, states }) => verdict === 'holds' && states !== undefined);
  if (passes.length === 0) return [];
  const idle = [...groupBy(passes, ({ candidate }) => candidate)].flatMap(([candidate, own]) =>
    own[0]?.neverRan.some((name) => own.every(({ neverRan }) => neverRan.includes(name))) ? [candidate] : [],
  );
  return [
    `Each property that holds was checked in ${formatSpan(
      passes.map(({ states }) => states),
      'state',
    )}.`,
    ...(idle.length > 0 ? [`Some handlers of ${formatList(idle.map(quoteLabel))} never ran.`] : []),
  ];
}

function formatHover({ candidate, claim, fault, verdict, bits, states, neverRan }: Judgement): string {
  if (verdict !== 'violated' && states !== undefined) {
    const idle = neverRan.length === 0 ? '' : `; never ran: ${neverRan.join('; ')}`;
    return `${candidate}, ${claim}, ${fault}: ${verdict}, in ${formatQuantity(states, 'state')}${idle}`;
  }
  const inputs = bits === null ? '' : `, for one with the bits ${bits.join(' ')}`;
  return `${candidate}, ${claim}, ${fault}: ${verdict}${inputs}`;
}

function formatAltText(
  candidates: readonly string[],
  claims: readonly Claim[],
  judgements: readonly Judgement[],
): string {
  const broken = candidates.map((candidate) => {
    const against = claims.flatMap((claim) => {
      const items = judgements.filter(
        (one) => one.candidate === candidate && one.claim === claim && one.verdict === 'violated',
      );
      const when = items.length === faults.length ? '' : ` (${formatList(items.map(({ fault }) => fault))})`;
      return items.length === 0 ? [] : [`${claim}${when}`];
    });
    if (against.length > 0) return `${candidate} breaks ${formatList(against)}`;
    const isOpen = judgements.some((one) => one.candidate === candidate && one.verdict === 'open');
    return `${candidate} ${isOpen ? 'could not be searched completely' : 'breaks nothing'}`;
  });
  return (
    `Matrix of ${formatList(candidates)} against ${formatList(claims)}, each with ${formatList(faults)}. ` +
    `In it ${broken.join('; ')}.`
  );
}

function checkJudgements(given: unknown): void {
  const isJudgement = (one: unknown) => {
    const { candidate, claim, fault, verdict } = (one ?? {}) as Partial<Judgement>;
    return (
      typeof candidate === 'string' &&
      ALL_CLAIMS.includes(claim as Claim) &&
      faults.includes(fault as Fault) &&
      Object.hasOwn(STYLES, String(verdict))
    );
  };
  if (Array.isArray(given) && given.length > 0 && given.every(isJudgement)) return;
  throw new ArgumentError(
    `verdictMatrix takes the result of judge(), such as judge({ 'always 0': alwaysZero }), but was given ${formatValue(given)}.`,
  );
}
