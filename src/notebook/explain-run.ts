import type { Run } from '../engines/simulate/run.js';
import { checkRun } from '../figures/core/check-arguments.js';
import { escapeMarkup, formatNumeral, formatQuantity } from '../figures/core/format-text.js';
import { describeMessage } from '../figures/narration/describe-value.js';
import { createLabeller } from '../figures/narration/message-labels.js';
import { describeInFlight, narrateRun } from '../figures/narration/narrate-run.js';
import { resolveNodeNames } from '../figures/narration/node-names.js';
import { type Displayable, displaySymbol, type MimeBundle } from '../jupyter/display.js';
import type { Value } from '../model/value.js';
import { checkInteger, checkOptionNames } from '../util/argument-checks.js';

export interface ExplainOptions {
  /** What the nodes are called, one name each. Default: 'node 0', 'node 1', … */
  readonly names?: readonly string[];
  /** A message in words. Default: its type and its fields, such as 'Collect(round 1)'. */
  readonly label?: (message: Value) => string;
  /** After so many sentences it ends with a count of the rest. Default 200. */
  readonly most?: number;
}

/** A run as sentences. In a cell it shows itself as a numbered list; as a text it is that list, too. */
export class Explanation implements Displayable {
  /** The sentences, without their numbers: the first is number 1. */
  readonly lines: readonly string[];
  /** What is left to say after the last: how much was left out, and what is under way at the end. */
  readonly closing: readonly string[];

  constructor(lines: readonly string[], closing: readonly string[]) {
    this.lines = lines;
    this.closing = closing;
  }

  toString(): string {
    return [...this.lines.map((line, i) => `${i + 1}. ${line}`), ...this.closing].join('\n');
  }

  [displaySymbol](): MimeBundle {
    const items = this.lines.map((line) => `<li>${escapeMarkup(line)}</li>`).join('');
    const after = this.closing.map((line) => `<p>${escapeMarkup(line)}</p>`).join('');
    return { 'text/html': `<ol>${items}</ol>${after}`, 'text/plain': String(this) };
  }
}

/**
 * A run told in numbered sentences: what each node sees, what it sets in its state, which timers it sets and stops, what
 * it sends and decides; which messages are lost, and which are under way at the end. The sentences of a run that `explore` found are its steps.
 *
 * A node "ignores" a message where it neither changes its state nor sends, decides, tosses, or sets or stops a timer.
 *
 * @throws ArgumentError for what is no run, an unknown option, names that are not one a node, or a label that is
 *   no function to texts
 * @example
 * const one = run(twoGenerals({ messages: 1 }), { lose: [1] });
 * const story = explain(one, { names: ['General A', 'General B'] });
 * story.lines[0]   // 'General A starts, sends Propose(number 1) to General B, and decides attack.'
 * story.lines[1]   // 'The message Propose(number 1) from General A to General B is lost.'
 */
export function explain(run: Run, options: ExplainOptions = {}): Explanation {
  checkRun('explain', run);
  checkOptionNames('explain', options, ['names', 'label', 'most']);
  const names = resolveNodeNames(run.nodes, options.names);
  const label = createLabeller(options.label ?? describeMessage);
  const most = checkInteger('most', options.most ?? 200, 1);
  const lines = narrateRun(run, names, label).map(({ text }) => text);
  const left = lines.length - most;
  const underWay = describeInFlight(run, names, label);
  return new Explanation(lines.slice(0, most), [
    ...(left > 0 ? [`… and ${formatQuantity(left, 'more sentence')}.`] : []),
    ...(underWay === null ? [] : [underWay]),
    // A run that was found by exploring ends where it is shown; what is under way says that it could go on.
    ...(run.stoppedAt === undefined ? [] : [`The run was stopped at ${formatNumeral(run.stoppedAt)} ms.`]),
    ...(run.finished || underWay !== null ? [] : ['The run was cut off here, before its end.']),
  ]);
}
