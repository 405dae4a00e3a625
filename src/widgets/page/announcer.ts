import { html, setAttributes, setText } from './dom.js';

/** Has a screen reader say a text. An urgent one goes before whatever else it has to say. */
export type Announce = (text: string, isUrgent?: boolean) => void;

/**
 * Appends a hidden live region to a widget. It stays empty until the widget is used, because otherwise every game of a notebook
 * would speak as it opens. There is only one, since screen readers read several in any order.
 */
export function createAnnouncer(root: HTMLElement): Announce {
  const region = root.appendChild(html('div'));
  setAttributes(region, { 'aria-live': 'polite', 'aria-atomic': 'true' });
  region.style.position = 'relative';
  const spoken = region.appendChild(html('span', 'spoken'));
  spoken.style.cssText =
    'position:absolute;bottom:0;width:1px;height:1px;overflow:hidden;clip-path:inset(50%);white-space:nowrap;user-select:none';
  let isUsed = false;
  const start = (): void => {
    isUsed = true;
  };
  // A screen reader can click a button without focusing it.
  for (const type of ['focusin', 'click', 'input']) root.addEventListener(type, start, { capture: true });
  return (text, isUrgent = false) => {
    if (!isUsed) return;
    setAttributes(region, { 'aria-live': isUrgent ? 'assertive' : 'polite' });
    setText(spoken, text);
  };
}
