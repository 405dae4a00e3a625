#!/usr/bin/env node
// Extracts from plotly's schema the layout attributes that work in cells and in files. Run it after upgrading plotly,
// followed by `npm run format`.
import { writeFileSync } from 'node:fs';
import { loadPlotly } from '../export/dist/headless-plotly.js';

const SUPPORTED = `title font width height margin showlegend legend xaxis yaxis annotations shapes colorway
  paper_bgcolor plot_bgcolor separators hovermode hoverlabel dragmode`.split(/\s+/);
/** These need a browser, a template, or a kind of axis that our charts do not have. */
const UNSUPPORTED =
  /^(_|shadow|variant|textcase|lineposition|template|uirevision|range(slider|selector|breaks|mode)|categor|calendar|autotype|autorangeoptions|tickformatstops|matches|overlaying|.*divider|impliedEdits)/;

/** @param {any} attribute @returns {unknown} */
function summarize(attribute) {
  const { valType, values, items } = attribute;
  if (valType === 'enumerated')
    return values.some((/** @type {unknown} */ v) => /^\//.test(`${v}`)) ? 'string' : values;
  if (valType === 'number' || valType === 'integer') return 'number';
  if (valType)
    return /array|colorlist/.test(valType) ? 'array' : /^(boolean|color)$/.test(valType) ? valType : 'any';
  if (items) return summarize(Object.values(items)[0]);
  const children = Object.entries(attribute).filter(
    ([key, child]) => typeof child === 'object' && !UNSUPPORTED.test(key),
  );
  return Object.fromEntries(children.map(([key, child]) => [key, summarize(child)]));
}

export async function extractSchema() {
  const plotly = await loadPlotly([]);
  const attributes = JSON.parse(JSON.stringify(plotly.PlotSchema.get().layout.layoutAttributes));
  return Object.fromEntries(SUPPORTED.map((key) => [key, summarize(attributes[key])]));
}

/**
 * Returns the source of a module in which the font and the attributes of an axis appear only once.
 * @param {any} schema
 */
function formatModule(schema) {
  const { stringify } = JSON;
  const { font, xaxis, yaxis } = schema;
  const format = (/** @type {object} */ part) => stringify(part).replaceAll(stringify(font), 'FONT');
  const yOnly = Object.entries(yaxis).filter(([key, value]) => stringify(value) !== stringify(xaxis[key]));
  const layout = format(schema)
    .replace(format(yaxis), format(Object.fromEntries(yOnly)).replace('{', '{...AXIS,'))
    .replace(format(xaxis), 'AXIS');
  return `// Generated from plotly's schema by scripts/layout-schema.mjs.
const FONT = ${stringify(font)};\n
const AXIS = ${format(xaxis)};\n
export const LAYOUT_SCHEMA = ${layout};\n`;
}

if (process.argv[1] === import.meta.filename) {
  const file = new URL('../src/figures/core/layout-schema.ts', import.meta.url);
  writeFileSync(file, formatModule(await extractSchema()));
}
