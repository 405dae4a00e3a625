/** Plotly, with the font that figures are laid out for. */

import regular from 'site:font';
import Plotly from 'plotly.js-basic-dist-min';

export const fontUrl = new URL(regular, import.meta.url);

const font = new FontFace('Source Sans 3', `url(${fontUrl})`);
document.fonts.add(font);
// Plotly measures text while drawing, so the font must be loaded first.
await font.load().catch(() => {});

export default Plotly;
