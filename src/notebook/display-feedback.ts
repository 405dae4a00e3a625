import type { Feedback, Task, Verdict } from '../assignments/shared/feedback.js';
import type { Figure } from '../figures/core/figure.js';
import { escapeMarkup } from '../figures/core/format-text.js';
import { spaceTime } from '../figures/diagrams/space-time/space-time.js';
import { verdictMatrix } from '../figures/diagrams/verdict-matrix.js';
import { type Displayable, displaySymbol } from '../jupyter/display.js';
import { tableOf } from './table.js';

/** Feedback that shows itself in a cell: a mark, a word, an explanation, and a run where there is one. */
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

/** Makes a check show what it finds. */
export function shown<Given extends unknown[]>(
  check: (...given: Given) => Feedback,
): (...given: Given) => DisplayableFeedback {
  return (...given) => {
    const feedback = check(...given);
    return { ...feedback, [displaySymbol]: () => bundle(feedback) };
  };
}

async function bundle(feedback: Feedback): Promise<Record<string, unknown>> {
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
  const pictures = await Promise.all(figures.map(pictureOf));
  const asked = task ? shownTask(task) : { html: '', text: [] };
  return {
    'text/html': [box, asked.html, ...pictures].join(''),
    'text/plain': [plain, ...asked.text, ...figures.map(({ alt }) => alt)].join('\n'),
  };
}

function shownTask({ text, given }: Task): { readonly html: string; readonly text: readonly string[] } {
  const says = `Your case: ${text}`;
  const rows = given ? tableOf(given) : { html: '', text: '' };
  return { html: `<p>${escapeMarkup(says)}</p>${rows.html}`, text: [says, rows.text].filter(Boolean) };
}

/** As an image, so that nothing in the picture can reach the page's styles or ids. */
async function pictureOf(figure: Figure): Promise<string> {
  return `<img alt="${escapeMarkup(figure.alt)}" src="data:image/svg+xml;base64,${base64(await figure.svg())}">`;
}

function base64(text: string): string {
  return btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(''));
}
