/** Plotly, with the font that figures are laid out for. */

import Plotly from 'plotly.js-basic-dist-min';
import { addFont, type LocateFace, loadFont } from '../../../jupyterlab/figure-font.js';

export const locateFace: LocateFace = ({ name }) => new URL(`fonts/${name}.woff2`, import.meta.url);

// The reading edition loads this bundle without the extension.
addFont(locateFace);
await loadFont();

export default Plotly;
