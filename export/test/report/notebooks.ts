/** Builds small notebooks and opens their reports. */
import { Resvg } from '@resvg/resvg-js';
import { strFromU8, unzipSync } from 'fflate';
import { DOMParser } from 'linkedom';
import { createReport, type FileReportOptions } from '../../src/report/index.js';

export const SVG = '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"><circle r="9"/></svg>';
export const PNG = new Resvg(SVG, { font: { loadSystemFonts: false } }).render().asPng();

export const markdown = (source: string, more: object = {}) => ({ cell_type: 'markdown', source, ...more });
export const code = (source: string, ...outputs: object[]) => ({ cell_type: 'code', source, outputs });
export const display = (data: object) => ({ output_type: 'display_data', data });
export const stream = (text: string) => ({ output_type: 'stream', name: 'stdout', text });
export const plot = (meta: object) =>
  display({ 'image/svg+xml': SVG, 'application/vnd.plotly.v1+json': { layout: { meta } } });

const parser = new DOMParser() as unknown as globalThis.DOMParser;

/** linkedom accepts any text, but Word refuses malformed XML. So does resvg, which skips elements that it does not know. */
export function checkWellFormed(xml: string): void {
  const svg = SVG.replace('</svg>', () => `${xml.replace(/^<\?xml.*?\?>/, '')}</svg>`);
  new Resvg(svg, { font: { loadSystemFonts: false } });
}

export async function openReport(cells: readonly unknown[], options: Partial<FileReportOptions> = {}) {
  const { content, warnings } = await createReport({ cells }, { format: 'html', ...options });
  const source = typeof content === 'string' ? content : strFromU8(unzipSync(content)['word/document.xml']!);
  if (typeof content !== 'string') checkWellFormed(source);
  const document = parser.parseFromString(source, typeof content === 'string' ? 'text/html' : 'text/xml');
  const texts = (tag: string): string[] =>
    [...document.getElementsByTagName(tag)].map((element) => element.textContent ?? '');
  return { source, warnings, texts, text: [...texts('main'), ...texts('w:body')].join('') };
}
