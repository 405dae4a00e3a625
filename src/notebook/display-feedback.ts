import type { Feedback, Task, Verdict } from '../assignments/shared/feedback.js';
import type { Figure } from '../figures/core/figure.js';
import { escapeMarkup } from '../figures/core/format-text.js';
import { spaceTime } from '../figures/diagrams/space-time/space-time.js';
import { verdictMatrix } from '../figures/diagrams/verdict-matrix.js';
import { type Displayable, displaySymbol } from '../jupyter/display.js';
import { renderTable } from './table.js';

/** Feedback that a cell displays: the verdict, the score, the explanation and any figures. */
export type DisplayableFeedback = Feedback & Displayable;

const MARKS: { readonly [verdict in Verdict]: string } = {
  'not started': '○',
  'wrong shape': '✗',
  'known mistake': '✗',
  wrong: '✗',
  right: '✓',
};

const COLOURS: { readonly [verdict in Verdict]: string } = {
  'not started': '#595959',
  'wrong shape': '#a33b00',
  'known mistake': '#a33b00',
  wrong: '#a33b00',
  right: '#00674d',
};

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
  const box =
    `<div style="border-left:6px solid ${COLOURS[verdict]};padding:.5em 1em;background:#f7f7f7;color:#1a1a1a">` +
    `<strong style="color:${COLOURS[verdict]}">${MARKS[verdict]} ${verdict}</strong> <span>(${score})</span><br>` +
    `${escapeMarkup(message)}</div>`;
  const plain = `${MARKS[verdict]} ${verdict} (${score}). ${message}`;
  const name = `assignment-${assignment.replace('.', '-')}`;
  const figures = [
    ...(judged ? [verdictMatrix(judged, { name: `${name}-matrix` })] : []),
    ...(run ? [spaceTime(run, { name, ...(names ? { names } : {}) })] : []),
  ];
  const pictures = await Promise.all(figures.map(renderImage));
  const asked = task ? renderTask(task) : { html: '', text: [] };
  return {
    'text/html': [box, asked.html, ...pictures].join(''),
    'text/plain': [plain, ...asked.text, ...figures.map(({ alt }) => alt)].join('\n'),
  };
}

function renderTask({ text, given }: Task): { readonly html: string; readonly text: readonly string[] } {
  const says = `Your case: ${text}`;
  const rows = given ? renderTable(given) : { html: '', text: '' };
  return { html: `<p>${escapeMarkup(says)}</p>${rows.html}`, text: [says, rows.text].filter(Boolean) };
}

/** An `<img>` isolates the SVG from the page's styles and ids. */
async function renderImage(figure: Figure): Promise<string> {
  return `<img alt="${escapeMarkup(figure.alt)}" src="data:image/svg+xml;base64,${base64(await figure.svg())}">`;
}

function base64(text: string): string {
  return btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(''));
}
