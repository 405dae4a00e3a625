/** The bundled font, as JupyterLab and the site load it. */

export const FONT_FAMILY = 'Source Sans 3';
export const FONT_PACKAGE = '@expo-google-fonts/source-sans-3';

/** @typedef {{ name: string, weight: string, style: string }} Face `name` is its folder in the font's package. */
/** @typedef {(face: Face) => URL} LocateFace returns the address of a face's file */

/** @type {readonly Face[]} */
export const FACES = ['400Regular', '600SemiBold', '700Bold'].flatMap((name) => [
  { name, weight: name.slice(0, 3), style: 'normal' },
  { name: `${name}_Italic`, weight: name.slice(0, 3), style: 'italic' },
]);

/**
 * Returns the path of a face's file below `node_modules`.
 * @param {Face} face
 */
export const getFacePath = ({ name }) => `${FONT_PACKAGE}/${name}/SourceSans3_${name}.ttf`;

/**
 * Adds the font to the page. A face is fetched when it is first used.
 * @param {LocateFace} locateFace
 */
export function addFont(locateFace) {
  if ([...document.fonts].some(({ family }) => family.includes(FONT_FAMILY))) return;
  for (const face of FACES) {
    const { weight, style } = face;
    document.fonts.add(
      new FontFace(FONT_FAMILY, `url("${locateFace(face)}")`, { weight, style, display: 'swap' }),
    );
  }
}

/** Loads the faces that figures use. Plotly measures text while drawing, so this must come first. */
export async function loadFont() {
  // If a file cannot be fetched, a figure in a fallback font is better than none.
  await Promise.allSettled(
    ['normal', 'bold', 'italic'].map((style) => document.fonts.load(`${style} 1em "${FONT_FAMILY}"`)),
  );
}
