import { describeMissingGlyphs, isAvailable } from './font-fallback.js';
import { type Face, findMissingGlyphs, fontFamily } from './fonts.js';
import { findStart, type Run, runsOf } from './measure-svg-text.js';
import { type Fragment, positionText, RIGHT_TO_LEFT, wrapInSpan } from './position-text.js';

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

  for (const [text, itsRuns] of texts) {
    const content = text.textContent;
    positionText(text, rewriteText(text, itsRuns));
    // The PNG and PDF renderers apply a shift from left to right, so in right-to-left text it moves only one letter.
    if (text.querySelector('[dy]')) {
      warnings.add(
        `PNG and PDF files misplace subscripts and superscripts in the right-to-left text '${content}'. Use Unicode characters such as ² instead.`,
      );
    }
  }
  return { characters, warnings: [...warnings] };
}

const BEGIN_RIGHT_TO_LEFT = '\u202b';
const END_DIRECTION = '\u202c';

/** Replaces the text nodes by one for each run, and returns those. */
function rewriteText(text: Element, runs: readonly Run[]): Fragment[] {
  const content = text.textContent ?? '';
  // The PNG and PDF renderers ignore plotly's `white-space: pre`.
  if (/^ | {2}| $/.test(content)) {
    text.setAttributeNS('http://www.w3.org/XML/1998/namespace', 'xml:space', 'preserve');
  }
  const isRightToLeft = RIGHT_TO_LEFT.test(/\p{L}/u.exec(content)?.[0] ?? '');
  const fragments = runs.map((run, index) => {
    // Renderers assume that a line runs from left to right, which would put a final "(%)" at its beginning.
    const opens = isRightToLeft && runs[index - 1]?.chunk !== run.chunk;
    const closes = isRightToLeft && runs[index + 1]?.chunk !== run.chunk;
    const words = (opens ? BEGIN_RIGHT_TO_LEFT : '') + run.words + (closes ? END_DIRECTION : '');
    const node = text.ownerDocument.createTextNode(words);
    run.node.before(node);
    if (run.face.family !== fontFamily) wrapInSpan(node).setAttribute('font-family', `'${run.face.family}'`);
    return { node, x: findStart(run), y: run.baseline };
  });
  for (const { node } of runs) node.remove();
  return fragments;
}
