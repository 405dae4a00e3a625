import { NO_MATH_CLASSES } from '../jupyter/html-bundle.js';

/** Escapes text for an element's content or a single-quoted attribute. */
const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll("'", '&#39;').replaceAll('<', '&lt;');

/**
 * A module starts every widget of its kind that it finds, so one that an earlier release stored in the same page would draw
 * this release's games in its own look. A classic script runs before any module, and hides its widget under another attribute.
 */
const reserveWidget = (kind: string): string =>
  `{ const el = document.currentScript.previousElementSibling; el.setAttribute('data-ql-reserved', '${kind} v4'); el.qlState = el.getAttribute('data-ql-${kind}'); el.removeAttribute('data-ql-${kind}'); }`;

/** Undoes {@link reserveWidget} for a script that reads the states at once. */
const releaseWidgets = (kind: string): string =>
  `for (const el of document.querySelectorAll('[data-ql-reserved="${kind} v4"]')) { el.removeAttribute('data-ql-reserved'); el.setAttribute('data-ql-${kind}', el.qlState); }`;

/**
 * Returns the element that stores `state` in the attribute `data-ql-KIND`. With the scripts of its kind after it, it works without
 * a kernel. `about` is the fallback text where scripts do not run, as on GitHub and in an untrusted notebook.
 */
export const embedState = (kind: string, state: object, about: string): string =>
  `<div data-ql-${kind}='${escapeHtml(JSON.stringify(state))}' class="${NO_MATH_CLASSES}">${escapeHtml(about)}</div>`;

/** Reads what {@link embedState} has stored at the start of `html`. */
export function readState(html: string): { readonly kind: string; readonly state: unknown } | undefined {
  const [, kind, text] = /^<div data-ql-(\w+)='([^']*)'/.exec(html) ?? [];
  if (kind === undefined || text === undefined) return undefined;
  const json = text.replaceAll('&lt;', '<').replaceAll('&#39;', "'").replaceAll('&amp;', '&');
  return { kind, state: JSON.parse(json) };
}

/**
 * Returns the HTML that follows the element of {@link embedState}, and starts it with `script`.
 *
 * @param prelude code that runs first. Unlike `script`, it may await something
 */
export function embedScript(
  kind: string,
  { css, script }: { readonly css: string; readonly script: string },
  prelude = '',
): string {
  return `
<script>${reserveWidget(kind)}</script>
<style>${css}</style>
<script type="module">${prelude}${releaseWidgets(kind)}
${script}</script>`;
}

/**
 * Like {@link embedScript}, for a widget's module. The module must export `createLocalModel`, and must then never wait for the
 * kernel. A game's module also exports `reportMoves`.
 */
export function embedModule(
  kind: string,
  { css, esm }: { readonly css: string; readonly esm: string },
): string {
  const prelude = `
const text = ${JSON.stringify(esm).replaceAll('</', '<\\/')};
const url = URL.createObjectURL(new Blob([text], { type: 'text/javascript' }));
const { default: { render }, createLocalModel, reportMoves } = await import(url);
`;
  const script = `for (const el of document.querySelectorAll('[data-ql-${kind}]')) {
  const state = JSON.parse(el.getAttribute('data-ql-${kind}'));
  el.removeAttribute('data-ql-${kind}');
  const model = createLocalModel(state);
  render({ model, el });
  reportMoves?.(el, model, state);
}
`;
  return embedScript(kind, { css, script }, prelude);
}
