/* Joins the captions of panels into one, which says once what the panels share. */

import { distinct, groupBy } from '../../util/algorithms/collections.js';
import { formatList } from '../../util/text/format-text.js';
import type { FigureParts } from '../core/figure-types.js';
import { capitalizeName } from '../core/format-text.js';
import { findOpening, formatOpening, type Opening } from './caption-opening.js';

/** A sentence starts with a capital or a digit, or with a protocol's name and a colon. An abbreviation does not end one. */
const SENTENCE_BREAK = /(?<=[.!?])(?<!\b(?:Figs?|Eq|No|al|cf|vs|e\.g|i\.e)\.)\s+(?=[\p{Lu}\d]|[^.:]+:)/u;

/** What the panels' first sentences share opens the caption. Each panel's own words follow, and other shared sentences end it. */
export function joinCaptions(figures: readonly FigureParts[], labels: readonly string[]): string {
  const openings = figures.map(findOpening);
  const sentences = figures.map(({ caption }, i) => {
    const opening = openings[i];
    if (opening === undefined) return caption.split(SENTENCE_BREAK);
    const first = formatOpening(opening);
    return [first, ...caption.slice(first.length).trim().split(SENTENCE_BREAK).filter(Boolean)];
  });
  const common = openings.every((opening) => opening !== undefined) ? findCommonParts(openings) : undefined;

  const listPanels = (sentence: string): string[] =>
    labels.filter((_, i) => sentences[i]?.includes(sentence, 1));
  const isShared = (sentence: string): boolean => listPanels(sentence).length > 1;
  const nameSharers = (sentence: string): string => {
    const sharers = listPanels(sentence);
    if (sharers.length < figures.length) return `Panels ${formatList(sharers)}:`;
    return sharers.length === 2 ? 'Both panels:' : 'All panels:';
  };
  const shared = distinct(sentences.flatMap((own) => own.slice(1)))
    .filter(isShared)
    .sort((a, b) => listPanels(a).length - listPanels(b).length);

  // A diagram's opening has no parts, so it is shared only as a whole, and only if each panel has more to say.
  const firsts = distinct(sentences.map(([first]) => first));
  const isOpeningShared =
    figures.length > 1 && firsts.length === 1 && sentences.every((own) => !own.slice(1).every(isShared));
  const lead = isOpeningShared ? `Each panel: ${firsts[0]}` : [];

  const parts = sentences.map(([first, ...rest], i) => [
    labels[i],
    common
      ? capitalizeName(formatOpening(removeParts(openings[i] as Opening, common)))
      : isOpeningShared
        ? []
        : first,
    rest.filter((one) => !isShared(one)),
  ]);
  const start = common ? `${common.plotted ? '' : 'Results '}${formatOpening(common)}` : lead;
  return [start, ...parts, ...groupBy(shared, nameSharers)].flat(2).join(' ');
}

/** Undefined if the openings have nothing in common. */
function findCommonParts(openings: readonly Opening[]): Opening | undefined {
  const first = openings[0] as Opening;
  const findShared = (part: 'plotted' | 'protocols'): string =>
    openings.every((opening) => opening[part] === first[part]) ? first[part] : '';
  const inAll = {
    plotted: findShared('plotted'),
    protocols: findShared('protocols'),
    settings: first.settings.filter((text) => openings.every(({ settings }) => settings.includes(text))),
  };
  // If removing the shared parts would empty a panel's sentence, every panel keeps `plotted`.
  const leavesNothing = openings.some((opening) => isEmpty(removeParts(opening, inAll)));
  const common = leavesNothing ? { ...inAll, plotted: '' } : inAll;
  return isEmpty(common) ? undefined : common;
}

const removeParts = (opening: Opening, removed: Opening): Opening => ({
  plotted: removed.plotted ? '' : opening.plotted,
  protocols: removed.protocols ? '' : opening.protocols,
  settings: opening.settings.filter((text) => !removed.settings.includes(text)),
});

const isEmpty = ({ plotted, protocols, settings }: Opening): boolean =>
  plotted === '' && protocols === '' && settings.length === 0;
