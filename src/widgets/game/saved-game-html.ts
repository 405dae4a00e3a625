import type { Saved } from '../../play/saved-game.js';
import { css } from './game-bundle.js';
import { script } from './saved-game-bundle.js';

/** A text as it stands in HTML, also in an attribute between single quotes. */
export const escapedHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll("'", '&#39;').replaceAll('<', '&lt;');

/**
 * A play as HTML with all that it needs. Where scripts are not run, as on GitHub and in a notebook that is not trusted, its goal is
 * read.
 */
export const savedPage = (saved: Saved): string =>
  `<div data-ql-saved='${escapedHtml(JSON.stringify(saved))}'>${escapedHtml(`To be played: run this cell. ${saved.goal}`.trimEnd())}</div>
<style>${css}</style>
<script type="module">${script}</script>`;
