/* The diagram that a cell draws, unasked, below the summary of a run. */
import type { Run } from '../../engines/results/run-record.js';
import { isTabular, roundTable } from '../../figures/diagrams/round-table/round-table.js';
import { MAX_DRAWN } from '../../figures/diagrams/space-time/scene.js';
import { spaceTime } from '../../figures/diagrams/space-time/space-time.js';
import type { Figure } from '../../figures/figure/figure.js';
import { type Displayable, displaySymbol, type MimeBundle } from '../../jupyter/display.js';
import { getKernel } from '../../jupyter/kernel-bridge.js';
import { formatThrown } from '../../util/arguments/user-values.js';

/** A larger diagram is unreadable, and slow to draw. */
const LIMITS = { nodes: 12, events: 200, messages: 150 };
/** A table of rounds has room for more. */
const MAX_TABLE_EVENTS = 1_000;
/** So that a loop over many runs stays fast. */
const MAX_DIAGRAMS_PER_CELL = 10;

const PLOT = 'application/vnd.plotly.v1+json';

const drawnByCell = new WeakMap<object, number>();

export interface DiagramPlan {
  /** Absent if the run is not drawn. */
  readonly draw?: () => Promise<MimeBundle>;
  /** Says why it is not. */
  readonly note?: string;
  /** Names the call that draws or saves it. */
  readonly next: string;
}

/** @param subject the code that stands for the run */
export function planDiagram(run: Run, subject: string): DiagramPlan {
  const { nodes, events, messages } = run;
  if (events.length === 0) return { next: '' };
  const isTable = events.length <= MAX_TABLE_EVENTS && isTabular(run);
  const fits = nodes <= LIMITS.nodes && events.length <= LIMITS.events && messages.length <= LIMITS.messages;
  if (!isTable && !fits) return { note: 'The run is too large to draw whole.', next: namePart(run, subject) };
  const call = `${isTable ? 'roundTable' : 'spaceTime'}(${subject})`;
  const cell = getKernel()?.getCell?.() ?? {};
  const countDrawn = (): number => drawnByCell.get(cell) ?? 0;
  if (countDrawn() >= MAX_DIAGRAMS_PER_CELL) {
    return {
      note: `The run is not drawn, because a cell draws only ${MAX_DIAGRAMS_PER_CELL} diagrams automatically.`,
      next: `\`show(${call})\` draws it.`,
    };
  }
  return {
    draw() {
      drawnByCell.set(cell, countDrawn() + 1);
      return renderDiagram(() => (isTable ? roundTable(run) : spaceTime(run)));
    },
    next: `\`${call}.save('run.svg')\` saves its diagram.`,
  };
}

/** Names a call that draws the beginning of a run. */
function namePart({ events, messages }: Run, subject: string): string {
  const countUntil = (to: number): number =>
    events.filter(({ time }) => time <= to).length + messages.filter(({ sent }) => sent <= to).length;
  const isSlow = (to: number): boolean => countUntil(to) > LIMITS.events + LIMITS.messages;
  // A part is legible if it has about half of what the limits allow.
  const crowded = Math.min(
    events[LIMITS.events / 2]?.time ?? Infinity,
    messages[LIMITS.messages / 2]?.sent ?? Infinity,
  );
  const firstStep = events.find(({ time }) => time > 0)?.time ?? 1;
  const end = Math.max(events.findLast(({ time }) => time < crowded)?.time ?? 0, firstStep);
  // What is sent at time 0 crosses every part, so none can have less.
  const to = Number((isSlow(end) ? firstStep / 2 : end).toPrecision(3));
  if (countUntil(to) > MAX_DRAWN)
    return 'Too much happens at once to draw even a part, so run a smaller system.';
  return `\`spaceTime(${subject}, { from: 0, to: ${to} })\` draws a part of it${isSlow(to) ? ', slowly' : ''}.`;
}

/** The figure is marked, so that a report can warn if it takes a caption that was meant for another. */
async function renderDiagram(create: () => Figure): Promise<MimeBundle> {
  try {
    const bundle = await (create() as unknown as Displayable)[displaySymbol]();
    const plot = bundle[PLOT] as { readonly layout: { readonly meta: object } };
    const layout = { ...plot.layout, meta: { ...plot.layout.meta, isAutomatic: true } };
    return { ...bundle, [PLOT]: { ...plot, layout } };
  } catch (error) {
    // Nobody has asked for the diagram, so it must not fail the cell.
    return { 'text/plain': `The run cannot be drawn. ${formatThrown(error)}` };
  }
}
