/** Chooses a font for each character as a browser does: the requested families in order, then any that has the glyph. */
import { type Face, faces, findMissingGlyphs, fontFamily } from './fonts.js';
import { listSystemFaces } from './system-fonts.js';

export interface FontRequest {
  /** A CSS `font-family` list. */
  readonly families: string;
  readonly weight: number;
  readonly italic: boolean;
}

/** A stretch of text that one face draws. */
export interface Segment {
  readonly face: Face;
  readonly text: string;
}

/** What plotly asks for when the layout names no font. */
const PLOTLY_DEFAULT = 'open sans,verdana,arial,sans-serif';

const GENERIC = new Map([
  ['sans-serif', [fontFamily]],
  ['serif', ['Times New Roman', 'Times', 'Liberation Serif', 'Noto Serif', 'DejaVu Serif']],
  [
    'monospace',
    ['Consolas', 'Menlo', 'DejaVu Sans Mono', 'Liberation Mono', 'Noto Sans Mono', 'Courier New'],
  ],
]);

/** Fonts with the same metrics, which browsers substitute too. */
const EQUIVALENT = [
  ['arial', 'helvetica', 'liberation sans'],
  ['times new roman', 'times', 'liberation serif'],
  ['courier new', 'courier', 'liberation mono'],
];

function parseFamilies(list: string): string[] {
  const names = list.split(',').map((name) => name.replace(/['"]/g, '').trim());
  return names.join().toLowerCase() === PLOTLY_DEFAULT ? [fontFamily] : names;
}

function findFamily(name: string): readonly Face[] {
  const key = name.toLowerCase();
  const candidates = GENERIC.get(key) ?? [key, ...(EQUIVALENT.find((group) => group.includes(key)) ?? [])];
  for (const candidate of candidates) {
    const matches = ({ family }: Face): boolean => family.toLowerCase() === candidate.toLowerCase();
    const found = faces.some(matches) ? faces : listSystemFaces().filter(matches);
    if (found.length > 0) return found;
  }
  return [];
}

/** Whether any family of a CSS list can be used. */
export const isAvailable = (families: string): boolean =>
  parseFamilies(families).some((name) => findFamily(name).length > 0);

function sortByStyle(candidates: readonly Face[], { weight, italic }: FontRequest): Face[] {
  const distance = (face: Face): number =>
    (face.italic === italic ? 0 : 1000) + Math.abs(face.weight - weight);
  return candidates.toSorted((a, b) => distance(a) - distance(b));
}

/** Undefined if no font has all of `text`. System fonts are not read as long as the bundled one is enough. */
function findFace(text: string, request: FontRequest): Face | undefined {
  const covers = (face: Face): boolean => findMissingGlyphs(text, face).length === 0;
  for (const name of [...parseFamilies(request.families), fontFamily]) {
    const [face] = sortByStyle(findFamily(name), request);
    if (face && covers(face)) return face;
  }
  const candidates = listSystemFaces().filter(({ codePoints }) =>
    codePoints.includes(text.codePointAt(0) ?? 0),
  );
  const sans = candidates.filter(({ family }) => /sans/i.test(family));
  return sortByStyle([...sans, ...candidates], request).find(covers);
}

/** Splits `text` by the face that draws it. A character that no font has stays in the first font. */
export function segmentByFace(text: string, request: FontRequest): Segment[] {
  const first = findFace('', request) as Face;
  if (findMissingGlyphs(text, first).length === 0) return [{ face: first, text }];
  const segments: { face: Face; text: string }[] = [];
  for (const { segment } of new Intl.Segmenter('en').segment(text)) {
    const face = findFace(segment, request) ?? first;
    const last = segments.at(-1);
    if (last?.face === face) last.text += segment;
    else segments.push({ face, text: segment });
  }
  return segments;
}

/** The system fonts for the characters of `text` that the bundled font lacks, and the characters that no font has. */
export function findFallbackFonts(text: string): { paths: string[]; families: string[]; missing: string[] } {
  const request = { families: fontFamily, weight: 400, italic: false };
  const characters = [...new Set(findMissingGlyphs(text))];
  const found = characters.map((character) => findFace(character, request));
  return {
    paths: [...new Set(found.flatMap((face) => face?.path ?? []))],
    families: [...new Set(found.flatMap((face) => face?.family ?? []))],
    missing: characters.filter((_, i) => found[i] === undefined),
  };
}

export function describeMissingGlyphs(missing: readonly string[]): string {
  const listed = missing.slice(0, 8).map((character) => {
    const code = (character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
    return `${character} (U+${code})`;
  });
  const more = missing.length > listed.length ? ` and ${missing.length - listed.length} more` : '';
  return `No usable font has a glyph for ${listed.join(', ')}${more}, so boxes may appear. Install a font that does, such as one of the Noto family, and restart the kernel or command.`;
}
