/** Plotly with all its types of traces, for a student's own plots. It is four times as large as the basic bundle. */

export { default } from 'plotly.js-dist-min';
// That bundle also loads the font.
export { locateFace } from './plotly-bundle.js';
