import { readFileSync } from 'node:fs';
import type { NodeCompiler } from '@myriaddreamin/typst-ts-node-compiler';
import type { Picture } from './clean-svg.js';
import type { Drawing } from './figure-types.js';
import { listFontFiles } from './fonts.js';
import { loadTypst } from './load-typst.js';
import { measureInMillimetres } from './print-size.js';

/** One page, as large as the picture. */
const page = `
#let size = (width: float(sys.inputs.width) * 1mm, height: float(sys.inputs.height) * 1mm)
#set document(title: sys.inputs.name, description: sys.inputs.caption, date: none)
#set page(..size, margin: 0pt, fill: none)
#image(bytes(sys.inputs.svg), format: "svg", alt: sys.inputs.alt, ..size)
`;

let cached: { readonly key: string; readonly compiler: NodeCompiler } | undefined;

function getCompiler(fontFiles: readonly string[]): NodeCompiler {
  const key = fontFiles.join();
  if (cached?.key !== key) {
    const fontBlobs = fontFiles.map((path) => readFileSync(path));
    cached = { key, compiler: loadTypst().NodeCompiler.create({ fontArgs: [{ fontBlobs }] }) };
  }
  return cached.compiler;
}

/** Renders a one-page vector PDF with the used glyphs embedded. */
export function renderPdf(picture: Picture, { name, alt, caption }: Drawing): Uint8Array {
  const typst = getCompiler(listFontFiles(picture.characters.keys()));
  const { width, height } = measureInMillimetres(picture);
  const inputs = { name, alt, caption, svg: picture.svg, width: String(width), height: String(height) };
  // A fixed time: the same figure gives the same bytes. pdfLaTeX warns about any version above 1.5.
  const made = typst.pdf({ mainFileContent: page, inputs }, { creationTimestamp: 0, pdfStandard: '1.5' });
  typst.evictCache(10);
  return made;
}
