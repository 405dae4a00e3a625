import type { Feedback, Task, Verdict } from '../assignments/shared/feedback.js';
import { formatItems, splitMessage } from '../assignments/shared/message-parts.js';
import { listSteps } from '../engines/results/list-steps.js';
import type { Run } from '../engines/results/run-record.js';
import { resolveNodeNames } from '../figures/core/check-arguments.js';
import { escapeMarkup, formatQuantity } from '../figures/core/format-text.js';
import { isTabular, listTableNames, roundTable } from '../figures/diagrams/round-table/round-table.js';
import { spaceTime } from '../figures/diagrams/space-time/space-time.js';
import { verdictMatrix } from '../figures/diagrams/verdict-matrix.js';
import type { Figure } from '../figures/figure/figure.js';
import { type Displayable, displaySymbol, type MimeBundle } from '../jupyter/display.js';
import { createHtmlBundle, enableMath } from '../jupyter/html-bundle.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { formatThrown } from '../util/arguments/user-values.js';
import { type Play, reviewCounterexample } from '../widgets/game/play.js';
import {
  drawFailedRun,
  NOTHING,
  type Rendered,
  renderImage,
  renderSteps,
  renderVerbatim,
} from './display-run.js';
import { renderTable } from './table.js';

/** Feedback that a cell displays: the verdict, the score, the explanation and any figures. */
export interface DisplayableFeedback extends Feedback, Displayable {
  /**
   * Opens the counterexample of a failed property as a game, to step through it or try other moves.
   *
   * @throws ArgumentError if the feedback has no such counterexample
   */
  play(): Play;
}

/** The MIME type under which a notebook stores a verdict for `myPoints`. */
export const VERDICT_TYPE = 'application/vnd.quorumlab.verdict+json';

const MISTAKES: readonly string[] = ['wrong', 'wrong shape', 'known mistake'] satisfies Verdict[];

/** Returns the words in which a student reads a verdict. Notebooks and gradebooks store the verdict itself. */
export const describeVerdict = (verdict: string, points: number): string =>
  points > 0 && MISTAKES.includes(verdict) ? 'partly right' : verdict;

/** Reports and slides recognize a verdict by one of these three marks. */
function chooseStyle(heading: string): { readonly mark: string; readonly colour: string } {
  if (heading === 'right') return { mark: '✓', colour: '#00674d' };
  if (heading === 'partly right') return { mark: '○', colour: '#7a5600' };
  if (['not started', 'not checked', 'incomplete'].includes(heading)) return { mark: '○', colour: '#595959' };
  return { mark: '✗', colour: '#a33b00' };
}

/** Makes feedback displayable. It is rendered on first use. */
export function toDisplayable(feedback: Feedback): DisplayableFeedback {
  let bundle: Promise<MimeBundle> | undefined;
  const displayable = { ...feedback, [displaySymbol]: () => (bundle ??= renderFeedback(feedback)) };
  // Not enumerable, so that feedback can be compared and serialized.
  return Object.defineProperty(displayable, 'play', { value: () => playWitness(feedback) }) as never;
}

function playWitness({ assignment, verdict, witness, names }: Feedback): Play {
  if (witness === undefined) {
    throw new ArgumentError(
      `There is no counterexample to play: the verdict on assignment ${assignment} is '${verdict}', and no run violates a property.`,
    );
  }
  const { system, faults, property, moves } = witness;
  return reviewCounterexample(system, moves, {
    faults,
    // A game is finite, so it cannot check liveness.
    properties: property.kind === 'eventually' ? [] : [property],
    goal: `This run violates '${property.name}'. Step back to see how it came about.`,
    ...(names ? { names } : {}),
  });
}

async function renderFeedback(feedback: Feedback): Promise<MimeBundle> {
  const { id, assignment, verdict, points, of, message, location, task, details = [], hints = [] } = feedback;
  const isExercise = of === 0 && assignment === id;
  const score = isExercise
    ? 'not graded'
    : `assignment ${assignment}, ${points} of ${of} ${of === 1 ? 'point' : 'points'}`;
  const heading = feedback.incomplete ? 'incomplete' : describeVerdict(verdict, points);
  const { mark, colour } = chooseStyle(heading);
  const { headline, items, verbatim } = splitMessage(message);
  const where = location === undefined ? verbatim : [location, ...verbatim];
  // All parts start before the first `await`: a figure may call the answer, which the grader allows only until then.
  const parts = await Promise.all([
    renderPart('Your case', () => (task ? renderTask(task) : NOTHING)),
    renderPart('The matrix', () => renderFigure(drawMatrix(feedback))),
    renderPart('The diagram', () => renderFigure(drawRun(feedback))),
    renderPart('The steps', () => renderRunSteps(feedback, findNames(feedback))),
    renderPart('The final states', () => renderFinalStates(feedback, findNames(feedback))),
  ]);
  const evidence = parts.map(({ html }) => html).join('');
  const isPass = verdict === 'right';
  const foldsEvidence = isPass && !feedback.caution;
  const box =
    `<div style="border-left:6px solid ${colour};padding:.5em 1em;background:#f7f7f7;color:#1a1a1a">` +
    `<strong style="color:${colour}">${mark} ${heading}</strong> <span>(${score})</span>${isPass ? ' ' : '<br>'}` +
    `${renderMessage(headline, feedback.mistake)}${renderList(items)}${where.length > 0 ? renderVerbatim(where) : ''}` +
    `${isPass ? foldDetails(details, foldsEvidence ? evidence : '') : ''}</div>`;
  const plain = `${mark} ${heading} (${score}). ${formatItems(headline, items)}`;
  return {
    ...createHtmlBundle(
      foldsEvidence ? box : box + evidence + renderHints(hints),
      // Plain text cannot be folded.
      [plain, ...where, ...(foldsEvidence ? [] : parts.flatMap(({ text }) => text))].join('\n'),
    ),
    [VERDICT_TYPE]: { id, assignment, verdict, points, of },
  };
}

/** A part that fails must not hide the verdict, or the other parts. */
async function renderPart(name: string, render: () => Rendered | Promise<Rendered>): Promise<Rendered> {
  try {
    return await render();
  } catch (error) {
    const notice = `${name} could not be shown, which does not affect the verdict. ${formatThrown(error)}`;
    return { html: `<p>${escapeMarkup(notice)}</p>`, text: [notice] };
  }
}

const renderLines = (text: string): string => escapeMarkup(text).replaceAll('\n', '<br>');

const renderList = (items: readonly string[]): string =>
  items.length === 0 ? '' : `<ul>${items.map((item) => `<li>${renderLines(item)}</li>`).join('')}</ul>`;

/** Keeps a message's lines. Typesets only the explanation of a known mistake, because the rest may quote the student. */
export function renderMessage(message: string, mistake = ''): string {
  const [prose = ''] = mistake.split('\n');
  const start = prose === '' ? -1 : message.indexOf(prose);
  if (start < 0) return renderLines(message);
  const [before, after] = [message.slice(0, start), message.slice(start + prose.length)];
  return renderLines(before) + enableMath(escapeMarkup(prose)) + renderLines(after);
}

function foldDetails(details: readonly string[], evidence: string): string {
  const content = renderList(details) + evidence;
  return content && `<details><summary>What was checked</summary>${content}</details>`;
}

const endsInError = (run: Run): boolean => run.events.at(-1)?.failed === true;

/** Returns the names by which the figure of the run calls its nodes, unless it numbers them. */
const findNames = ({ run, names, diagram }: Feedback): readonly string[] | undefined =>
  names ?? (run && !diagram && !endsInError(run) ? listTableNames(run) : undefined);

const nameFigure = (assignment: string): string =>
  ['assignment', ...(assignment.toLowerCase().match(/[a-z\d]+/g) ?? [])].join('-');

const drawMatrix = ({ assignment, judged }: Feedback): Figure | null =>
  judged ? verdictMatrix(judged, { name: `${nameFigure(assignment)}-matrix` }) : null;

function drawRun({ assignment, run, names, diagram }: Feedback): Figure | null {
  if (!run) return null;
  const naming = { name: nameFigure(assignment), ...(names ? { names } : {}) };
  const options = { ...diagram, ...naming };
  if (endsInError(run)) return drawFailedRun(run, options);
  return diagram === undefined && isTabular(run) ? roundTable(run, naming) : spaceTime(run, options);
}

const renderFigure = async (figure: Figure | null): Promise<Rendered> =>
  figure === null ? NOTHING : { html: await renderImage(figure), text: [figure.alt] };

/** Lists the steps that lead to an error, or else those that printed something. */
function renderRunSteps({ run }: Feedback, names: Feedback['names']): Rendered {
  if (!run) return NOTHING;
  const steps = listSteps(run, names);
  if (endsInError(run)) return renderSteps('This happened in the last of these steps:', steps);
  return renderSteps(
    'What the steps of this run printed:',
    steps.filter(({ printed }) => printed.length > 0),
  );
}

/** The rest of a longer state is folded. */
const UNFOLDED_STATE_CHARS = 400;

/** Shows the state in which a counterexample leaves each node, or in which a handler fails. */
function renderFinalStates({ witness, run, servers }: Feedback, names: Feedback['names']): Rendered {
  if (!run || !(witness || endsInError(run))) return NOTHING;
  const labels = resolveNodeNames(run.nodes, names);
  const format = (value: unknown): string => JSON.stringify(value, null, 1)?.replace(/\n */g, ' ') ?? '';
  const rows = renderTable(
    run.end.nodes.slice(0, servers).map(({ state, decisions, crashed }, node) => {
      // A step may fail after it has handled earlier messages to the node itself.
      const failed = run.events.find((event) => event.failed && event.node === node);
      const hasStarted = state !== null || run.events.some((event) => event.node === node);
      return {
        node: `${labels[node]}${crashed ? ' (crashed)' : ''}`,
        ...(servers === undefined && { decided: decisions.map(format).join(', then ') }),
        [witness ? 'final state' : 'state before the error']: hasStarted
          ? format(failed ? failed.before : state)
          : 'has taken no step',
      };
    }),
    foldLongText,
  );
  const advice = witness
    ? '<p>To step through this run, add <code>.play()</code> to the call of the check.</p>'
    : '';
  return { html: rows.html + advice, text: [rows.text] };
}

function foldLongText(text: string): string {
  if (text.length <= UNFOLDED_STATE_CHARS) return escapeMarkup(text);
  const end = text.lastIndexOf(' ', UNFOLDED_STATE_CHARS) + 1 || UNFOLDED_STATE_CHARS;
  const summary = formatQuantity(text.length - end, 'more character');
  return `${escapeMarkup(text.slice(0, end))}<details><summary>${summary}</summary>${escapeMarkup(text.slice(end))}</details>`;
}

/** Each hint contains the next, so that they open in order. */
const renderHints = (hints: readonly string[]): string =>
  hints.reduceRight(
    (later, hint, i) =>
      `<details><summary>Hint ${i + 1}</summary><p>${enableMath(escapeMarkup(hint))}</p>${later}</details>`,
    '',
  );

function renderTask({ text, given }: Task): Rendered {
  const heading = `Your case: ${text}`;
  const rows = given ? renderTable(given) : { html: '', text: '' };
  return { html: `<p>${escapeMarkup(heading)}</p>${rows.html}`, text: [heading, rows.text].filter(Boolean) };
}
