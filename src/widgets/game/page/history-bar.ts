import { html, put } from '../../page/dom.js';

/** A mark for each move, those that were taken back too: a click goes there. */
export function waysOf() {
  const root = html('div', 'ways');
  return {
    root,
    /** After how many moves the mark at `target` is; -1 where there is none. */
    at: (target: Element): number => [...root.children].indexOf(target),
    draw(made: number, all: number): void {
      while (root.childElementCount > all + 1) root.lastElementChild?.remove();
      while (root.childElementCount < all + 1) root.append(html('button'));
      for (const [after, mark] of [...root.children].entries()) {
        const moves = `After ${after} move${after === 1 ? '' : 's'}`;
        put(mark, { class: after === made ? 'here' : after < made ? 'past' : '' });
        put(mark, { 'aria-label': moves, title: moves, tabindex: -1 });
      }
      root.style.visibility = all === 0 ? 'hidden' : '';
    },
  };
}
