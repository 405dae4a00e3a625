import type { WidgetOptions } from './widget.js';
import { type SnapshotWidget, type StaticView, snapshotWidget } from './widget-state-snapshot.js';

/** Escapes text for an element's content or a single-quoted attribute. */
const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll("'", '&#39;').replaceAll('<', '&lt;');

/**
 * Returns self-contained HTML that stores `state` in the attribute `data-ql-KIND`, for `script` to read. `about` is the
 * fallback text where scripts do not run, as on GitHub and in an untrusted notebook.
 */
export function embedState(
  kind: string,
  state: object,
  { about, css, script }: { readonly about: string; readonly css: string; readonly script: string },
): string {
  return `<div data-ql-${kind}='${escapeHtml(JSON.stringify(state))}'>${escapeHtml(about)}</div>
<style>${css}</style>
<script type="module">${script}</script>`;
}

/**
 * Creates a widget that also works without a kernel, such as in nbconvert's output. Its module must export
 * `createLocalModel`, and must never wait for the kernel. A game's module also exports `warnOfUnsavedMoves`.
 *
 * @param kind distinguishes this module's widgets from others in the page
 */
export function standaloneWidget<State extends object>(
  kind: string,
  options: Required<WidgetOptions<State>>,
  view: Omit<StaticView<State>, 'html'>,
): SnapshotWidget<State> {
  const script = `
const text = ${JSON.stringify(options.esm).replaceAll('</', '<\\/')};
const url = URL.createObjectURL(new Blob([text], { type: 'text/javascript' }));
const { default: { render }, createLocalModel, warnOfUnsavedMoves } = await import(url);
for (const el of document.querySelectorAll('[data-ql-${kind}]')) {
  const state = JSON.parse(el.getAttribute('data-ql-${kind}'));
  el.removeAttribute('data-ql-${kind}');
  const model = createLocalModel(state);
  render({ model, el });
  warnOfUnsavedMoves?.(el, model, '${view.input}');
}
`;
  return snapshotWidget(options, {
    ...view,
    html: (state) => embedState(kind, state, { ...options, script }),
  });
}
