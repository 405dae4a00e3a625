import { NO_MATH_CLASSES } from '../jupyter/html-bundle.js';
import type { WidgetOptions } from './widget.js';
import { type SnapshotWidget, type StaticView, snapshotWidget } from './widget-state-snapshot.js';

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
 * Returns self-contained HTML that stores `state` in the attribute `data-ql-KIND`, for `script` to read. `about` is the
 * fallback text where scripts do not run, as on GitHub and in an untrusted notebook.
 *
 * @param prelude code that runs first. Unlike `script`, it may await something
 */
export function embedState(
  kind: string,
  state: object,
  { about, css, script }: { readonly about: string; readonly css: string; readonly script: string },
  prelude = '',
): string {
  return `<div data-ql-${kind}='${escapeHtml(JSON.stringify(state))}' class="${NO_MATH_CLASSES}">${escapeHtml(about)}</div>
<script>${reserveWidget(kind)}</script>
<style>${css}</style>
<script type="module">${prelude}${releaseWidgets(kind)}
${script}</script>`;
}

/**
 * Returns self-contained HTML that renders a widget's module with `state`. The module must export `createLocalModel`, and
 * must then never wait for the kernel. A game's module also exports `warnOfUnsavedMoves`.
 *
 * @param kind distinguishes this module's widgets from others in the page
 * @param input the part of the state that the reader changes
 */
export function embedWidget<State extends object>(
  kind: string,
  options: Required<WidgetOptions<State>>,
  input: keyof State & string,
): string {
  const prelude = `
const text = ${JSON.stringify(options.esm).replaceAll('</', '<\\/')};
const url = URL.createObjectURL(new Blob([text], { type: 'text/javascript' }));
const { default: { render }, createLocalModel, warnOfUnsavedMoves } = await import(url);
`;
  const script = `for (const el of document.querySelectorAll('[data-ql-${kind}]')) {
  const state = JSON.parse(el.getAttribute('data-ql-${kind}'));
  el.removeAttribute('data-ql-${kind}');
  const model = createLocalModel(state);
  render({ model, el });
  if (!state.isChallenge) warnOfUnsavedMoves?.(el, model, '${input}');
}
`;
  return embedState(kind, options.state, { ...options, script }, prelude);
}

/** Creates a widget that also works without a kernel, such as in nbconvert's output. See {@link embedWidget}. */
export function standaloneWidget<State extends object>(
  kind: string,
  options: Required<WidgetOptions<State>>,
  view: Omit<StaticView<State>, 'html'>,
): SnapshotWidget<State> {
  return snapshotWidget(options, {
    ...view,
    html: (state) => embedWidget(kind, { ...options, state }, view.input),
  });
}
