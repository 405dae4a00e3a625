import { html, setAttributes } from '../../page/dom.js';

/** Creates a bar with one clickable mark per position, including undone moves. */
export function createHistoryBar() {
  const root = html('div', 'ways');
  return {
    root,
    /** Returns the number of moves at the mark `target`, or -1 if it is not a mark. */
    at: (target: Element): number => [...root.children].indexOf(target),
    draw(made: number, all: number): void {
      while (root.childElementCount > all + 1) root.lastElementChild?.remove();
      while (root.childElementCount < all + 1) root.append(html('button'));
      for (const [after, mark] of [...root.children].entries()) {
        const moves = `After ${after} move${after === 1 ? '' : 's'}`;
        setAttributes(mark, { class: after === made ? 'here' : after < made ? 'past' : '' });
        setAttributes(mark, { 'aria-label': moves, title: moves, tabindex: -1 });
      }
      root.style.visibility = all === 0 ? 'hidden' : '';
    },
  };
}
