/** Text, native equations and images in a Word paragraph. */
import { ExternalHyperlink, ImageRun, InternalHyperlink, type ParagraphChild, TextRun } from 'docx';
import { describeMissingGlyphs, findFallbackFonts } from '../font-fallback.js';
import { faces, fontFamily } from '../fonts.js';
import { rasterize } from '../rasterize.js';
import { type Image, type Inline, isRightToLeft, type Text, type Warn } from './document-model.js';
import { omitImage } from './images.js';
import { writeOmml } from './math/omml.js';
import { showAsSource } from './math/parse-equation.js';

const FALLBACK_DPI = 300;
const CRASH_ADVICE =
  'Run the cell again if an earlier version drew the figure. Otherwise, use a PNG image or export the report as PDF';

/** @param maxWidth of an image, in points */
export function writeRuns(content: readonly Inline[], maxWidth: number, warn: Warn): ParagraphChild[] {
  return content.flatMap((inline) => {
    if (inline.type === 'text') return writeText(inline);
    if (inline.type === 'break') return new TextRun({ break: 1 });
    const warnInCell = (message: string): void => warn(message, inline.cell);
    try {
      return inline.type === 'image' ? writeImage(inline, maxWidth, warnInCell) : writeOmml(inline.math);
    } catch (error) {
      return writeText(
        inline.type === 'image'
          ? omitImage(inline.alt, error, warnInCell)
          : showAsSource(inline.source, error, warnInCell),
      );
    }
  });
}

function writeText(node: Text): ParagraphChild {
  const { text, bold, italic, underline, strike, code, script, color, highlight, link } = node;
  // An explicit `false` would override the paragraph's style.
  const run = new TextRun({
    text,
    ...(bold && { bold }),
    ...(italic && { italics: true }),
    ...(underline && { underline: {} }),
    ...(strike && { strike }),
    ...(code && { style: 'InlineCode' }),
    ...(script === 'sub' && { subScript: true }),
    ...(script === 'super' && { superScript: true }),
    ...(color && { color }),
    ...(highlight && { shading: { type: 'clear', fill: highlight } }),
    ...(isRightToLeft([node]) && { rightToLeft: true }),
  });
  if (link?.startsWith('#')) return new InternalHyperlink({ anchor: link.slice(1), children: [run] });
  return link ? new ExternalHyperlink({ link, children: [run] }) : run;
}

function writeImage(
  { format, bytes, width, height, alt, text }: Image,
  maxWidth: number,
  warn: (message: string) => void,
): ImageRun {
  if (format === 'webp') throw new Error('Word files cannot hold WebP. Convert it to PNG');
  const scale = (Math.min(1, maxWidth / width) * 96) / 72;
  const options = {
    transformation: { width: width * scale, height: height * scale },
    altText: { name: 'Image', description: alt },
  };
  if (format !== 'svg') return new ImageRun({ ...options, type: format, data: bytes });

  const { paths, missing } = findFallbackFonts(text);
  if (missing.length > 0) warn(describeMissingGlyphs(missing));
  const fontFiles = [...faces.map(({ path }) => path), ...paths];
  const rendering = {
    fitTo: { mode: 'width', value: Math.ceil((width * FALLBACK_DPI) / 72) },
    font: {
      loadSystemFonts: false,
      fontFiles,
      defaultFontFamily: fontFamily,
      sansSerifFamily: fontFamily,
    },
  } as const;
  const { png, outlined } = rasterize(new TextDecoder().decode(bytes), rendering, CRASH_ADVICE);
  // Word ignores fonts embedded in an SVG, so it gets resvg's copy, whose text is outlined. Older readers show the PNG.
  return new ImageRun({
    ...options,
    type: 'svg',
    data: Buffer.from(outlined),
    fallback: { type: 'png', data: png },
  });
}
