/* What a cell shows below a figure of the rows of `compare`: a table of what was run, an attack on each protocol, and one failing run. */
import { type Difference, describeDifferences, findDifferences } from '../engines/compare/differences.js';
import { FACTS, type Fact, type FactName, listFacts } from '../engines/compare/facts.js';
import {
  findFailingTrial,
  type ReplayRecord,
  replayRecords,
  replayTrial,
} from '../engines/compare/replay-trial.js';
import { listRowDetails, type RowDetails } from '../engines/compare/rows.js';
import type { Run } from '../engines/results/run-record.js';
import { describeCounting, describeHarm } from '../figures/charts/comparison/describe-method.js';
import { escapeMarkup } from '../figures/core/format-text.js';
import { spaceTime } from '../figures/diagrams/space-time/space-time.js';
import { hasAttack, tellAttackOfRow } from '../figures/narration/tell-script.js';
import { nameRow, nameTrial, tellTrial } from '../figures/narration/tell-trial.js';
import { displaySymbol, type MimeBundle } from '../jupyter/display.js';
import { distinct, groupBy } from '../util/collections.js';
import { ArgumentError, ProtocolError } from '../util/errors.js';
import { formatList } from '../util/format-text.js';
import { runMuted } from '../util/mute-console.js';
import { type Rendered, renderImage } from './display-run.js';
import { Explanation, explain } from './explain-run.js';
import { renderTable } from './table.js';

/** Marks a fact that makes the comparison unfair. */
const MARK = '≠';

/** Reports and the site's chapters leave out an output that begins like this, because the caption has its facts. */
const OPENING_TAG = '<div class="ql-evidence tex2jax_ignore mathjax_ignore" style="font-size:90%">';

export async function renderEvidence(given: readonly object[]): Promise<MimeBundle> {
  const rows = listRowDetails(given);
  const protocols = [...groupBy(rows, ({ label }) => label)];
  const differences = findDifferences(rows);
  const facts = tabulateFacts(protocols, differences);
  const notes = [
    ...(differences.length > 0 ? [`${MARK} ${describeDifferences(differences)}`] : []),
    ...describeCoincidences(protocols),
    ...[describeCounting, describeHarm].flatMap((describe) =>
      Array.from(
        groupBy(protocols, ([, own]) => describe(own)),
        ([text, group]) => text && `${formatList(group.map(([label]) => label))}: ${text}.`,
      ),
    ),
  ].filter(Boolean);
  const attacked = protocols.flatMap(([, own]) => chooseAttackedRow(own) ?? []);
  const attacks = attacked.map(renderAttack);
  const failure = await renderFailure(rows, attacked);
  return {
    'text/html': `${OPENING_TAG}${facts.html}${notes.map(renderParagraph).join('')}${attacks.map(({ html }) => html).join('')}${failure.html}</div>`,
    'text/plain': [facts.text, ...notes, ...attacks.flatMap(({ text }) => text), ...failure.text].join('\n'),
  };
}

const renderParagraph = (text: string): string => `<p style="margin:.3em 0">${escapeMarkup(text)}</p>`;

const HEADINGS: Partial<Record<FactName, string>> = { success: 'success means that' };

function tabulateFacts(
  protocols: readonly (readonly [string, readonly RowDetails[]])[],
  differences: readonly Difference[],
): ReturnType<typeof renderTable> {
  const described = protocols.map(([label, rows]) => ({ label, rows, facts: rows.map(listFacts) }));
  const shown = FACTS.filter((fact) =>
    described.some(({ facts }) => facts.some((one) => one[fact].text !== '')),
  );
  const hasDepth = described.some(({ rows }) => rows.some(({ depth }) => depth !== undefined));
  const lines = described.map(({ label, rows, facts }) => {
    const cells = shown.map((fact) => {
      const isMarked = differences.some((one) => one.fact === fact && one.labels.includes(label));
      const text = describeFact(
        facts.map((one) => one[fact]),
        fact === 'nodes' ? ', ' : '; ',
      );
      return [HEADINGS[fact] ?? fact, isMarked ? `${MARK} ${text}` : text];
    });
    const depths = distinct(rows.flatMap(({ depth }) => depth ?? [])).join(', ');
    if (hasDepth) cells.splice(1, 0, ['depth', depths || '–']);
    return { 'what was run': label, ...Object.fromEntries(cells) };
  });
  return renderTable(lines, (text) =>
    text.startsWith(`${MARK} `) ? `<b>${escapeMarkup(text)}</b>` : escapeMarkup(text),
  );
}

const MAX_CELL_LENGTH = 80;

/** Lists the values that a fact has in a protocol's rows. Of a long list, it keeps the first ones and the last. */
function describeFact(facts: readonly Fact[], separator: string): string {
  const all = distinct(facts.map(({ text }) => text || 'no further faults'));
  const summaries = distinct(facts.map(({ text, summary = text }) => summary || 'no further faults'));
  const texts = summaries.length < all.length ? summaries : all;
  if (texts.length <= 3 || texts.join(separator).length <= MAX_CELL_LENGTH) return texts.join(separator);
  return [texts[0], texts[1], '…', texts.at(-1)].join(separator);
}

/** In a figure, one of two such protocols hides the other. */
function describeCoincidences(protocols: readonly (readonly [string, readonly RowDetails[]])[]): string[] {
  const groups = groupBy(protocols, ([, rows]) =>
    JSON.stringify(rows.map(({ point, totals }) => [point, totals.verdicts.success])),
  );
  return [...groups.values()]
    .filter((group) => group.length > 1 && (group[0]?.[1].length ?? 0) > 1)
    .map(
      (group) =>
        `${formatList(group.map(([label]) => label))} have the same success rate at every point, so their lines of success coincide.`,
    );
}

/** Chooses a protocol's first point at which the attack leaves some successes and some failures, or else the first with a failure. */
function chooseAttackedRow(rows: readonly RowDetails[]): RowDetails | undefined {
  const failing = rows.filter((row) => hasAttack(row) && findFailingTrial(row) !== undefined);
  return failing.find(({ totals }) => totals.verdicts.success > 0) ?? failing[0];
}

function renderAttack(row: RowDetails): Rendered {
  const heading = `The attack on ${nameRow(row)}`;
  const sentences = tellAttackOfRow(row);
  const items = sentences.map((sentence) => `<li>${escapeMarkup(sentence)}</li>`).join('');
  return {
    html: `<details><summary>${escapeMarkup(heading)}</summary><ul>${items}</ul></details>`,
    text: [[`${heading}:`, ...sentences].join(' ')],
  };
}

/** Only the beginning of a longer run is told. A diagram of more arrows is unreadable, and slow to draw. */
const MAX_EVENTS = 300;
const MAX_ARROWS = 120;

/**
 * Shows the first row that did harm, or else the first that failed. That is usually the one with the fewest faults.
 *
 * @param told the rows whose attacks are shown already
 */
async function renderFailure(rows: readonly RowDetails[], told: readonly RowDetails[]): Promise<Rendered> {
  const row =
    rows.find(({ totals }) => totals.first.unsafe !== undefined) ??
    rows.find((one) => findFailingTrial(one) !== undefined);
  if (row === undefined) return renderLine('No run failed.');
  let run: Run;
  try {
    run = runMuted(() => replayTrial(row, undefined, MAX_EVENTS));
  } catch (error) {
    if (!(error instanceof ArgumentError || error instanceof ProtocolError)) throw error;
    return renderLine(`A failing run of ${row.label} cannot be shown. ${error.message.split('\n')[0]}`);
  }
  const record = replayRecords.get(run.events) as ReplayRecord;
  const heading = `A failing run: ${nameTrial(record)}`;
  const isDrawn =
    run.events.length > 0 && run.messages.length <= MAX_ARROWS && record.trial.events <= MAX_EVENTS;
  const { lines, closing, printed, opening, attack, highlighted } = explain(run);
  const details = { opening, highlighted, attack: told.includes(row) ? '' : attack };
  const story = new Explanation(lines, closing, printed, details)[displaySymbol]()['text/html'] as string;
  const diagram = isDrawn ? await renderImage(spaceTime(run)) : '';
  const hint = renderParagraph('For another point, choose its row, and call explain(row) or spaceTime(row).');
  // The diagram goes between the verdict and the steps.
  const body = story.replace('<ol', () => `${diagram}${hint}<ol`);
  return {
    html: `<details><summary>${escapeMarkup(heading)}</summary>${body}</details>`,
    text: [[`${heading}.`, ...tellTrial(record)].join(' ')],
  };
}

const renderLine = (text: string): Rendered => ({ html: renderParagraph(text), text: [text] });
