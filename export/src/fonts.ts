import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import * as fontkit from 'fontkit';

/** The bundled family, used unless the layout names another. */
export const fontFamily = 'Source Sans 3';

/** One weight and style of a font family. */
export interface Face {
  readonly family: string;
  readonly weight: number;
  readonly italic: boolean;
  /** Its font file. */
  readonly path: string;
  /** Its position in the file, if that is a collection. */
  readonly index?: number;
}

const locate = createRequire(import.meta.url).resolve;

function face(weight: Face['weight'], italic: boolean, variant: string): Face {
  return {
    family: fontFamily,
    weight,
    italic,
    path: locate(`@expo-google-fonts/source-sans-3/${variant}/SourceSans3_${variant}.ttf`),
  };
}

/** The bundled faces. Other CSS weights use the nearest one. */
export const faces: readonly Face[] = [
  face(400, false, '400Regular'),
  face(400, true, '400Regular_Italic'),
  face(600, false, '600SemiBold'),
  face(600, true, '600SemiBold_Italic'),
  face(700, false, '700Bold'),
  face(700, true, '700Bold_Italic'),
];

/** The files of the bundled faces and of `used`. */
export function listFontFiles(used: Iterable<Face>): string[] {
  return [...new Set([...faces, ...used].map(({ path }) => path))];
}

/** A face as a font file of its own: the subsetter reads no collections (.ttc). */
function readFace({ path, index = 0 }: Face): Buffer {
  const file = readFileSync(path);
  if (file.toString('latin1', 0, 4) !== 'ttcf') return file;
  // Puts the face's table directory (12 bytes, then 16 per table) in front, and shifts each table's offset.
  const start = file.readUInt32BE(12 + 4 * index);
  const length = 12 + 16 * file.readUInt16BE(start + 4);
  const font = Buffer.concat([file.subarray(start, start + length), file]);
  for (let at = 20; at < length; at += 16) font.writeUInt32BE(font.readUInt32BE(at) + length, at);
  return font;
}

interface Measures {
  readonly font: fontkit.Font;
  readonly widths: Map<string, number>;
}

const measured = new Map<Face, Measures>();

function measuresOf(one: Face): Measures {
  let found = measured.get(one);
  if (!found) {
    found = { font: fontkit.create(readFace(one)) as fontkit.Font, widths: new Map() };
    measured.set(one, found);
  }
  return found;
}

/** The height of a line above and below its baseline, as a share of the font size. */
export function lineHeights(one: Face): { ascent: number; descent: number } {
  const { font } = measuresOf(one);
  return { ascent: font.ascent / font.unitsPerEm, descent: -font.descent / font.unitsPerEm };
}

/** The size of each face's width cache: enough for hundreds of figures, in a few megabytes. */
const maximumWidths = 20_000;

/** The advance width of `text` in em, including kerning and ligatures. A missing glyph counts as one em. */
export function advance(one: Face, text: string): number {
  const { font, widths } = measuresOf(one);
  const known = widths.get(text);
  if (known !== undefined) return known;
  const lacking = listUnmapped(text, one);
  const own = [...text.replace(INVISIBLE, '')].filter((char) => !lacking.includes(char)).join('');
  const foreign = lacking.filter((char) => !/\p{M}/u.test(char)).length;
  const width = (own === '' ? 0 : font.layout(own).advanceWidth / font.unitsPerEm) + foreign;
  if (widths.size >= maximumWidths) widths.clear();
  widths.set(text, width);
  return width;
}

/** The visible characters of `text` that a face has no glyph for, each as often as it occurs. */
export function findMissingGlyphs(text: string, one: Face = faces[0] as Face): string[] {
  // Text shapers synthesize the spaces that a font lacks, such as the em space.
  return listUnmapped(text.replace(/\p{Zs}/gu, ''), one);
}

function listUnmapped(text: string, one: Face): string[] {
  const { font } = measuresOf(one);
  return [...text.replace(INVISIBLE, '')].filter(
    (char) => !font.hasGlyphForCodePoint(char.codePointAt(0) as number),
  );
}

const INVISIBLE = /[\p{Cc}\p{Default_Ignorable_Code_Point}]/gu;

/** Subsetting options; the font's other features would double its size. The subsetter's types lack these options. */
const SUBSET_OPTIONS = { keepFeatures: ['kern', 'liga', 'mark', 'ccmp'], noHinting: true };

/** Creates a WOFF2 font with only the glyphs for `characters`. The result is deterministic. */
export async function subset(one: Face, characters: Iterable<string>): Promise<Uint8Array> {
  const text = [...new Set(characters)].sort().join('');
  // Only SVG and HTML files need the subsetter.
  const { default: subsetFont } = await import('subset-font');
  return subsetFont(readFace(one), text, {
    targetFormat: 'woff2',
    // Other scripts need more features, such as the joining forms of Arabic.
    ...(one.family === fontFamily ? SUBSET_OPTIONS : {}),
  });
}
