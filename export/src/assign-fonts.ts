import { describeMissingGlyphs, isAvailable } from './font-fallback.js';
import { type Face, findMissingGlyphs, fontFamily } from './fonts.js';
import { findStart, type Run, runsOf } from './measure-svg-text.js';

/**
 * Replaces the font lists under `root` by the family that each stretch of text was measured in, so that the SVG, PNG and
 * PDF renderers all choose the same one. Text in the bundled family inherits it from the root.
 */
export function assignFonts(root: Element): { characters: Map<Face, Set<string>>; warnings: string[] } {
  const texts = new Map([...root.querySelectorAll('text')].map((text) => [text, runsOf(text)]));
  const runs = [...texts.values()].flat();
  const characters = new Map<Face, Set<string>>();
  const warnings = new Set<string>();
  for (const { face, words, request } of runs) {
    characters.set(face, new Set([...(characters.get(face) ?? []), ...words]));
    if (!isAvailable(request.families)) {
      warnings.add(
        `The font ${request.families} is not installed, so ${fontFamily} is used. Install it, or change font.family.`,
      );
    }
    if ((request.italic && !face.italic) || Math.abs(request.weight - face.weight) > 100) {
      const style = `${request.italic ? 'italic ' : ''}face of weight ${request.weight}`;
      warnings.add(`The font ${face.family} has no ${style}, so its nearest face is used.`);
    }
  }
  const missing = new Set(runs.flatMap(({ words, face }) => findMissingGlyphs(words, face)));
  if (missing.size > 0) warnings.add(describeMissingGlyphs([...missing]));

  for (const [text, itsRuns] of texts) rewriteText(text, itsRuns);
  return { characters, warnings: [...warnings] };
}

const RIGHT_TO_LEFT = /[\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Syriac}\p{sc=Thaana}\p{sc=Nko}]/u;

function rewriteText(text: Element, runs: readonly Run[]): void {
  const content = text.textContent ?? '';
  // The PNG and PDF renderers would set a whole line in its fallback font, unless each run has a position of its own.
  // Right-to-left text is left to them, since its runs must be reordered.
  const isPositioned = new Set(runs.map(({ face }) => face.family)).size > 1 && !RIGHT_TO_LEFT.test(content);
  // They also ignore plotly's `white-space: pre`.
  if (isPositioned || /^ | {2}| $/.test(content)) {
    text.setAttributeNS('http://www.w3.org/XML/1998/namespace', 'xml:space', 'preserve');
  }
  for (const run of runs) {
    const span = text.ownerDocument.createElementNS(text.namespaceURI, 'tspan');
    span.textContent = run.words;
    if (isPositioned) {
      span.setAttribute('x', String(findStart(run)));
      span.setAttribute('text-anchor', 'start');
    }
    if (run.face.family !== fontFamily) span.setAttribute('font-family', `'${run.face.family}'`);
    run.node.before(span.hasAttributes() ? span : run.words);
  }
  for (const { node } of runs) node.remove();
}
