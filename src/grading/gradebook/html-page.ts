import { escapeMarkup, unescapeMarkup } from '../../figures/core/format-text.js';
import { replaceMathText } from '../../jupyter/html-bundle.js';
import { omitNextCall } from '../../jupyter/next-call.js';
import { joinLines, toRecord } from '../../jupyter/parse-ipynb.js';
import { describeVerdict, renderMessage } from '../../notebook/display-feedback.js';
import type { Fields } from '../../util/arguments/argument-checks.js';
import type { CourseGrade, Gradebook } from './gradebook.js';
import type { AnswerVersion, ShownCell } from './review.js';

export interface PageOptions {
  /** The style sheet of typeset answers. */
  readonly answerStyle?: string | undefined;
  /** Renders the texts that `enableMath` has marked. Default: their formulas stay as they were typed. */
  readonly typeset?: ((text: string) => string) | undefined;
  readonly style?: string;
  /** The base64 SHA-256 hash of the only script that may run. */
  readonly scriptHash?: string;
}

/**
 * Renders a page that loads nothing and runs no script but our own, since it contains students' text. Paint containment
 * keeps whatever an answer draws inside its frame.
 */
export const renderPage = (
  title: string,
  body: string,
  { answerStyle = '', typeset = escapeMarkup, style = '', scriptHash }: PageOptions = {},
): string =>
  `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:; font-src data:; form-action 'none'; base-uri 'none'${scriptHash ? `; script-src 'sha256-${scriptHash}'` : ''}">
<meta name="referrer" content="no-referrer">
<meta http-equiv="x-dns-prefetch-control" content="off">
<title>${escapeMarkup(title)}</title>
<style>
body { font: 16px/1.5 system-ui, sans-serif; max-width: 60em; margin: 2em auto; padding: 0 1em; overflow-wrap: break-word; }
table { border-collapse: collapse; }
td, th { border-bottom: 1px solid #ccc; padding: .3em .8em; text-align: left; vertical-align: top; }
.number { text-align: right; white-space: nowrap; }
img { max-width: 100%; }
.beside { display: flex; gap: 1em; overflow-x: auto; }
.beside figure { flex: 1 0 20em; margin: 0; min-width: 0; }
pre { background: #f7f7f7; padding: .6em; white-space: pre-wrap; font-size: 13px; }
pre.output { background: none; }
.numbered { counter-reset: line; }
.numbered > span::before { counter-increment: line; content: counter(line); display: inline-block; width: 2em; margin-right: 1em; text-align: right; color: #57606a; }
.question { background: #f2f4f7; }
.text { white-space: pre-wrap; }
.pending { border-left: 6px solid #b45f00; padding: .1em 1em; margin: 1em 0; }
.note { background: #eef3fa; padding: .6em 1em; white-space: pre-wrap; }
.file { margin: .9em 0 .3em; color: #57606a; font-size: .85em; }
.answer { ${answerStyle} }
.answer { contain: paint; overflow-x: auto; padding: .2em 1em; border: 1px solid #e3e7eb; border-radius: 6px; }
.answer :is(h1, h2, h3, h4, h5, h6) { margin: .8em 0 .4em; font-size: 1.05em; }
.answer :is(pre, figcaption) { font-size: 13px; }
.answer table { font-size: 14px; }
.answer col { width: auto !important; }
.answer .rendering-notes { color: #57606a; font-size: 13px; }
${style}
</style>
<h1>${escapeMarkup(title)}</h1>
${replaceMathText(body, (html) => typeset(unescapeMarkup(html)))}
`;

/** Recognizes a page of any release by its policy, so that a teacher's own file is never taken for one. */
export const isGraderPage = (html: string): boolean =>
  html.startsWith('<!doctype html>') &&
  html.includes(`content="default-src 'none'; style-src 'unsafe-inline';`);

/** Renders the feedback for one answer, with the figure of the failing run if there is one. */
export const renderGrade = ({
  verdict,
  points,
  of,
  message,
  mistake,
  html,
}: Pick<CourseGrade, 'verdict' | 'points' | 'of' | 'message' | 'mistake' | 'html'>): string =>
  html ??
  `<p><strong>${describeVerdict(verdict, points)}</strong> (${points} of ${of} points). ${renderMessage(message, mistake)}</p>`;

export const renderQuestion = (text: string | undefined, questions: Gradebook['questions']): string =>
  text === undefined
    ? ''
    : `<div class="question answer">${questions?.get(text) ?? `<p class="text">${escapeMarkup(text)}</p>`}</div>\n`;

/** Renders code with the numbers of its lines, to which a syntax error refers. */
export const renderNumberedCode = (source: string): string =>
  `<pre class="numbered">${source
    .split(/\r?\n/)
    .map((line) => `<span>${escapeMarkup(line)}</span>`)
    .join('\n')}</pre>`;

export const renderCode = (source: string): string => `<pre>${escapeMarkup(source)}</pre>`;

export const renderList = (items: readonly string[], className = ''): string =>
  items.length === 0
    ? ''
    : `<ul${className && ` class="${className}"`}>${items.map((item) => `<li>${escapeMarkup(item)}</li>`).join('\n')}</ul>`;

/** Renders one version of an answer in its frame. */
export const renderVersion = ({ html, cells }: AnswerVersion): string =>
  `<div class="answer">${html ?? renderCells(cells)}</div>`;

/** Renders cells without `quorumlab-export`: Markdown stays plain text. */
export const renderCells = (cells: readonly ShownCell[]): string =>
  cells
    .flatMap(({ isCode, source, outputs, attachments }) => [
      source && (isCode ? renderCode(source) : `<p class="text">${escapeMarkup(source)}</p>`),
      ...outputs.map(({ data, text, ename, evalue }) =>
        renderBundle(data === undefined ? { 'text/plain': text ?? [ename, ': ', evalue] } : toRecord(data)),
      ),
      ...Object.values(attachments).map(toRecord).map(renderBundle),
    ])
    .join('\n');

function renderBundle(bundle: Fields): string {
  const type = ['image/svg+xml', 'image/png', 'image/jpeg', 'image/gif'].find((one) => one in bundle);
  if (type === undefined) return `<pre class="output">${escapeMarkup(omitNextCall(bundle))}</pre>`;
  const data = joinLines(bundle[type]);
  // An SVG in an img element cannot run scripts or load anything.
  const url = data.includes('<')
    ? `data:${type},${encodeURIComponent(data.replace(/\p{Surrogate}/gu, ''))}`
    : `data:${type};base64,${data.replace(/[^\w+/=]/g, '')}`;
  return `<img alt="A figure from the notebook" src="${escapeMarkup(url)}">`;
}
