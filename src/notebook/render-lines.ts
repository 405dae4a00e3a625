import { escapeMarkup } from '../figures/core/format-text.js';
import { STORY_INDENT } from '../figures/narration/tell-attack.js';

/** Shows lines as paragraphs, and the indented lines of a story as lists. */
export function renderLines(lines: readonly string[]): string {
  const isItem = (line: string | undefined): boolean => line?.startsWith(STORY_INDENT) ?? false;
  const parts = lines.map((line, i) => {
    const text = escapeMarkup(line.trim());
    if (!isItem(line)) return `<p style="margin:.4em 0">${line.endsWith(':') ? `<b>${text}</b>` : text}</p>`;
    return `${isItem(lines[i - 1]) ? '' : '<ul style="margin:0">'}<li>${text}</li>${isItem(lines[i + 1]) ? '' : '</ul>'}`;
  });
  return parts.join('');
}
