import { escapedHtml } from './game/saved-game-html.js';
import { type SnapshotWidget, type StaticView, snapshotWidget } from './snapshot-widget.js';
import type { WidgetOptions } from './widget.js';

/**
 * A widget that also works where there is no kernel, such as in a page that nbconvert made: its HTML has its module and its state in
 * it. The module must draw by itself, and ask the kernel for nothing.
 *
 * @param kind tells the widgets of this module from others in the page
 * @param parts `about` is read where scripts are not run
 */
export function standingWidget<State extends object>(
  kind: string,
  parts: Required<WidgetOptions<State>>,
  view: Omit<StaticView<State>, 'html'>,
): SnapshotWidget<State> {
  return snapshotWidget(parts, { ...view, html: (state) => htmlOf(kind, parts, state) });
}

const htmlOf = (
  kind: string,
  { esm, css, about }: Omit<Required<WidgetOptions<object>>, 'state'>,
  state: object,
): string =>
  `<div data-ql-${kind}='${escapedHtml(JSON.stringify(state))}'>${escapedHtml(about)}</div>
<style>${css}</style>
<script type="module">
const text = ${JSON.stringify(esm).replaceAll('</', '<\\/')};
const url = URL.createObjectURL(new Blob([text], { type: 'text/javascript' }));
const { render } = (await import(url)).default;
for (const el of document.querySelectorAll('[data-ql-${kind}]')) {
  const state = JSON.parse(el.getAttribute('data-ql-${kind}'));
  el.removeAttribute('data-ql-${kind}');
  const model = { get: (key) => state[key], set: (key, value) => { state[key] = value; }, save_changes() {}, on() {} };
  render({ model, el });
}
</script>`;
