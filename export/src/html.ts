import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import type { Picture } from './clean-svg.js';
import type { Drawing, PlotlyPart } from './figure-types.js';
import { faces, fontFamily } from './fonts.js';
import { plotlySource } from './headless-plotly.js';
import { findSlider, removeSlider, STEP_SLIDER_CSS, TOOLBAR_CSS, TOOLBAR_HEIGHT } from './live-figure.js';
import { embedFonts, fontRules } from './render-svg.js';

/** The interactive plot. Unlike the static picture, it may have a slider. */
export interface LivePlot {
  readonly data: readonly PlotlyPart[];
  readonly layout: PlotlyPart;
  readonly config: PlotlyPart;
}

/** A content security policy that blocks all network requests. */
const policy = [
  "default-src 'none'",
  "script-src 'unsafe-inline'",
  "style-src 'unsafe-inline'",
  'font-src data:',
  'img-src data: blob:',
].join('; ');

/** Latin characters are always embedded, because hover text may need them. */
const usual = String.fromCharCode(...Array.from({ length: 0x17f - 0x20 }, (_, index) => 0x20 + index));

/** Renders the interactive plot, with the static picture as a `noscript` fallback and for the toolbar's download. */
export async function renderHtml(
  drawing: Drawing,
  picture: Picture,
  { data, layout: liveLayout, config }: LivePlot,
): Promise<string> {
  const { characters, width, height, page } = picture;
  const still = await embedFonts(picture);
  const shown = new Map(faces.map((face) => [face, new Set([...usual, ...(characters.get(face) ?? [])])]));
  const upright = [...shown].filter(([face]) => !face.italic && face.weight !== 600);
  const rules = await fontRules(new Map([...characters, ...upright]));
  const slider = findSlider(liveLayout);
  const layout = slider ? removeSlider(liveLayout) : liveLayout;
  // The interactive plot may be taller than the static one, to make room for its toolbar.
  const more = Number(layout.height) - Number(drawing.layout.height) || 0;
  const plot = [data, { ...layout, width, height: height + more }];
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width">
<title>${escapeText(drawing.name)}</title>
<style>${rules}${STEP_SLIDER_CSS}${TOOLBAR_CSS}
body { margin: 1rem; background: #fff; color: #222; font: 16px/1.4 '${fontFamily}', sans-serif; }
figure { margin: 0 auto; max-width: ${page?.width ?? width}${page?.unit ?? 'px'}; }
#frame { overflow: hidden; padding-top: ${(100 * TOOLBAR_HEIGHT) / width}%; }
#plot { width: ${width}px; transform-origin: 0 0; }
</style>
</head>
<body>
<figure>
<div id="frame" class="toolbar-above"><div id="plot"></div></div>
<noscript>${still}</noscript>
<figcaption>${escapeText(drawing.caption)}</figcaption>
</figure>
<pre id="licences" hidden>This page includes plotly.js, under this licence:

${escapeText(await readPlotlyLicence())}</pre>
<script>${(await plotlySource(data)).replaceAll('</script', '<\\/script')}</script>
<script type="module">
${await readFile(new URL('./live-figure.js', import.meta.url), 'utf8')}
const name = ${escapeJson(drawing.alt || drawing.caption || drawing.name)};
const slider = ${escapeJson(slider ?? null)};
const frame = document.getElementById('frame');
frame.style.aspectRatio = '${width} / ${height + more}';
const fit = () => { frame.firstChild.style.transform = 'scale(' + frame.getBoundingClientRect().width / ${width} + ')'; };
await Promise.allSettled([...document.fonts].map((font) => font.load()));
const config = addSvgButton(${escapeJson(config)}, () => document.querySelector('noscript').textContent);
const plot = await Plotly.newPlot('plot', ${plot.map(escapeJson).join(', ')}, config);
makePlotAccessible(plot, name);
letSwipesScroll(frame);
if (slider) frame.after(createStepSlider(slider, name, (step) => showStep(Plotly, plot, step)));
new ResizeObserver(fit).observe(frame);
</script>
</body>
</html>
`;
}

/** Plotly's script only names its licence. Both builds have the same one. */
function readPlotlyLicence(): Promise<string> {
  return readFile(createRequire(import.meta.url).resolve('plotly.js-basic-dist-min/LICENSE'), 'utf8');
}

function escapeText(text: string): string {
  return text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** JSON that cannot close its script element or open an HTML comment. */
function escapeJson(value: unknown): string {
  return JSON.stringify(value).replaceAll('<', '\\u003c');
}
