import type { Feedback, Task, Verdict } from '../assignments/shared/feedback.js';
import type { Figure } from '../figures/core/figure.js';
import { escapeMarkup } from '../figures/core/format-text.js';
import { spaceTime } from '../figures/diagrams/space-time/space-time.js';
import { verdictMatrix } from '../figures/diagrams/verdict-matrix.js';
import { type Displayable, displaySymbol } from '../jupyter/display.js';
import { renderTable } from './table.js';

/** Feedback that a cell displays: the verdict, the score, the explanation and any figures. */
export type DisplayableFeedback = Feedback & Displayable;

function chooseStyle(verdict: Verdict): { readonly mark: string; readonly colour: string } {
  if (verdict === 'right') return { mark: '✓', colour: '#00674d' };
  if (verdict === 'not started') return { mark: '○', colour: '#595959' };
  return { mark: '✗', colour: '#a33b00' };
}

/** Wraps a check so that its feedback is displayable. */
export function withDisplay<Given extends unknown[]>(
  check: (...given: Given) => Feedback,
): (...given: Given) => DisplayableFeedback {
  return (...given) => {
    const feedback = check(...given);
    return { ...feedback, [displaySymbol]: () => renderFeedback(feedback) };
  };
}

async function renderFeedback(feedback: Feedback): Promise<Record<string, unknown>> {
  const { assignment, verdict, points, of, message, run, names, judged, task } = feedback;
  const score = `assignment ${assignment}, ${points} of ${of} ${of === 1 ? 'point' : 'points'}`;
  const { mark, colour } = chooseStyle(verdict);
  const box =
    `<div style="border-left:6px solid ${colour};padding:.5em 1em;background:#f7f7f7;color:#1a1a1a">` +
    `<strong style="color:${colour}">${mark} ${verdict}</strong> <span>(${score})</span><br>` +
    `${escapeMarkup(message)}</div>`;
  const plain = `${mark} ${verdict} (${score}). ${message}`;
  const name = `assignment-${assignment.replace('.', '-')}`;
  const figures = [
    ...(judged ? [verdictMatrix(judged, { name: `${name}-matrix` })] : []),
    ...(run ? [spaceTime(run, { name, ...(names ? { names } : {}) })] : []),
  ];
  const pictures = await Promise.all(figures.map(renderImage));
  const taskView = task ? renderTask(task) : { html: '', text: [] };
  return {
    'text/html': [box, taskView.html, ...pictures].join(''),
    'text/plain': [plain, ...taskView.text, ...figures.map(({ alt }) => alt)].join('\n'),
  };
}

function renderTask({ text, given }: Task): { readonly html: string; readonly text: readonly string[] } {
  const heading = `Your case: ${text}`;
  const rows = given ? renderTable(given) : { html: '', text: '' };
  return { html: `<p>${escapeMarkup(heading)}</p>${rows.html}`, text: [heading, rows.text].filter(Boolean) };
}

/** An `<img>` isolates the SVG from the page's styles and ids. */
async function renderImage(figure: Figure): Promise<string> {
  return `<img alt="${escapeMarkup(figure.alt)}" src="data:image/svg+xml;base64,${encodeBase64(await figure.svg())}">`;
}

function encodeBase64(text: string): string {
  return btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(''));
}
