import { replayRecords } from '../../../engines/compare/rows/replay-trial.js';
import { attackRecords } from '../../../engines/fuzz/timed/attack-record.js';
import type { Run, RunMessage } from '../../../engines/simulate/run.js';
import type { Partition } from '../../../model/network.js';
import type { Value } from '../../../model/values/value.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import { resolveNodeNames } from '../../core/check-arguments.js';
import { formatQuantity } from '../../core/format-text.js';
import { createCondenser, isSignerField } from '../../narration/certificates.js';
import { listFields } from '../../narration/describe-value.js';
import { mergeLateStarts } from '../../narration/late-starts.js';
import {
  createLabeller,
  formatArrowLabel,
  formatSaidValue,
  getMessageType,
} from '../../narration/message-labels.js';
import { isInLockstep } from '../../narration/round-states.js';
import type { Round } from '../../narration/rounds.js';
import { type Fate, listFates, listWaiting } from '../../narration/run-ending.js';
import { isLieOrLoss } from '../../narration/tell-trial.js';
import { findViolations, type Violation } from '../../narration/violations.js';
import { MAX_ARROWS } from '../label-placement.js';
import { type AnalysedCut, analyseCuts } from './cuts.js';
import {
  listChosenNotes,
  listMarkNotes,
  listSelfMessageNotes,
  listStateNotes,
  listViolationNotes,
  type Note,
} from './event-notes.js';
import { viewOrders } from './generals-orders.js';
import { type Bar, listBars, listPartitions } from './intervals.js';
import { buildArrows } from './message-arrows.js';
import { chooseEmphasis, type Emphasis } from './message-styles.js';
import type { SpaceTimeOptions } from './options.js';
import { findLongPauses, hasSteepArrows, type Pause } from './pauses.js';
import {
  areTimersRounds,
  chooseRounds,
  findIdleEnd,
  orderSteps,
  renameValues,
  selectWindow,
  type TimeWindow,
} from './prepare-run.js';
import { type SnapshotView, viewSnapshots } from './snapshots.js';

/** More events and messages than this are unreadable, and would block a browser for minutes. */
export const MAX_DRAWN = 20_000;
const MAX_NOTED_EVENTS = 1_000;

/** In characters. If steep arrows have a longer label, all show only their type. */
const MAX_STEEP_LABEL_LENGTH = 16;

/** What a diagram shows, in times and nodes. It has no pixels and no caption. */
export type Scene = Contents & Span & Labels;

interface Contents extends Emphasis {
  /** The run and the options as the user gave them. What is known of a run's origin is stored under this one. */
  readonly source: Run;
  readonly given: SpaceTimeOptions;
  /** The whole run, reordered and renamed, and the options with the defaults of its protocol. */
  readonly run: Run;
  readonly options: SpaceTimeOptions;
  readonly names: readonly string[];
  readonly rounds: readonly Round[];
  readonly isAttack: boolean;
  /** For an attack with timeouts, the simulated time of each step. */
  readonly clock: readonly number[] | undefined;
  readonly timerNames: boolean;
  readonly notes: readonly Note[];
  readonly violations: readonly Violation[];
  readonly bars: readonly Bar[];
  readonly partitions: readonly Partition[];
  readonly cuts: readonly AnalysedCut[];
  readonly snapshots: SnapshotView | null;
  readonly fates: readonly Fate[];
  /** Says what a large diagram leaves out. */
  readonly omission?: string;
}

/** The part of the run that is shown. */
interface Span {
  readonly window: TimeWindow;
  readonly selectPart: (from?: number, to?: number) => TimeWindow;
  readonly showsEnd: boolean;
  readonly pauses: readonly Pause[];
}

interface Labels {
  readonly label: (message: Value) => string;
  /** What a label gives of its message. It is the type if the arrows are too steep for more. */
  readonly labelling: 'custom' | 'value' | 'type' | 'fields';
  readonly condense: (message: Value) => Value;
}

export function buildScene(source: Run, given: SpaceTimeOptions): Scene {
  const names = resolveNodeNames(source.nodes, given.names);
  const ordered = orderSteps(source, given.orderBy);
  const renamed = renameValues(ordered, given.values);
  const snapshots = given.cuts === undefined ? viewSnapshots(renamed, names) : null;
  const run = snapshots?.run ?? renamed;
  const options: SpaceTimeOptions = {
    ...snapshots?.defaults,
    ...viewOrders(source, given),
    ...(replayRecords.has(source.events) && { highlight: (message) => isLieOrLoss(source, message) }),
    ...Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined)),
  };
  // Reordered steps no longer have their times.
  const times = options.orderBy === undefined ? attackRecords.get(source.events)?.times : undefined;
  const isAttack = times !== undefined;
  const hasRounds = isAttack || showsValues(source, options);
  const rounds = chooseRounds(options.orderBy === undefined ? source : run, options.rounds, hasRounds);
  const violations = options.marks === undefined ? findViolations(source, ordered) : [];
  const contents: Contents = {
    source,
    given,
    run,
    options,
    names,
    snapshots,
    isAttack,
    rounds,
    violations,
    clock: source.events.some(({ kind }) => kind === 'timer') ? times : undefined,
    timerNames: options.timerNames ?? !areTimersRounds(source, rounds),
    partitions: listPartitions(source, options.partitions),
    cuts: analyseCuts(run, options.cuts ?? {}),
    ...chooseEmphasis(run, options, times),
    notes: [
      ...listStateNotes(run, options.state),
      ...listChosenNotes(run, options.chosen),
      ...listMarkNotes(run, options, 'marks'),
      ...listViolationNotes(violations),
      ...listMarkNotes(run, options, 'notes'),
    ],
    bars: listBars(run, options.bars),
    fates: listFates(source),
  };
  const span = chooseSpan(contents);
  const labels = chooseLabels(contents, span);
  const notes = [...contents.notes, ...listSelfMessageNotes(run, options, labels.label)];
  const bars = contents.bars.filter(({ from, until }) => from <= span.window.to && until > span.window.from);
  return thinOut({ ...contents, ...span, ...labels, notes, bars });
}

/** Leaves out the automatic notes of a diagram that is too large to read them. */
function thinOut(scene: Scene): Scene {
  const { events, messages } = scene.window.run;
  if (messages.length <= MAX_ARROWS && events.length <= MAX_NOTED_EVENTS) return scene;
  return {
    ...scene,
    notes: scene.notes.filter(({ kind, quote }) => kind !== 'self' && (kind !== 'state' || quote)),
    timerNames: false,
    omission: `With ${formatQuantity(messages.length, 'message')} and ${formatQuantity(events.length, 'event')}, the diagram is too crowded for states, the names of timers and tosses, and messages to oneself, and leaves them out.`,
  };
}

function chooseSpan({ run, options, hidden, notes, bars, partitions, cuts, rounds, fates }: Contents): Span {
  const visible = { ...mergeLateStarts(run), messages: run.messages.filter((one) => !hidden.has(one)) };
  const arrows = buildArrows(visible, partitions);
  const selectPart: Span['selectPart'] = (from, to) => selectWindow(visible, arrows, from, to);
  const isDivided = cuts.length > 0 || rounds.length > 0;
  // A user's own shapes and ticks are in milliseconds.
  const isToScale = options.toScale ?? (isDivided || options.layout !== undefined);
  const moments = [
    ...notes.map(({ x }) => x),
    ...[...partitions, ...bars].map(({ from }) => from),
    // A timeout that cannot help is part of why a node waits, but to scale it would squeeze the messages.
    ...(isToScale ? [] : listWaiting(fates)).flatMap(
      (id) => run.events.find(({ node, kind }) => node === id && kind === 'timer')?.time ?? [],
    ),
  ];
  const isFramed = options.from !== undefined || isDivided;
  const to = options.to ?? (isFramed ? undefined : findIdleEnd(visible, arrows, moments));
  const window = selectPart(options.from, to);
  checkLength(window.run);
  const pauses = isToScale ? [] : findLongPauses(window, [...moments, ...partitions.map((one) => one.until)]);
  return { window, selectPart, pauses, showsEnd: options.to === undefined || options.to >= window.length };
}

function checkLength({ events, messages, finished }: Run): void {
  if (events.length + messages.length <= MAX_DRAWN) return;
  throw new ArgumentError(
    `This run has ${events.length} events and ${messages.length} messages${finished ? '' : ', and was cut off'}, but spaceTime can draw at most ${MAX_DRAWN} in total. ` +
      'Draw its beginning with run(system, { limits: { events: 100 } }) or spaceTime(run, { to: 10 }).',
  );
}

/** The bands show the rounds of `inRounds`, so an arrow needs only its value. */
const showsValues = (source: Run, { label, rounds = true }: SpaceTimeOptions): boolean =>
  label === undefined && rounds === true && isInLockstep(source);

function chooseLabels({ source, run, options, isAttack }: Contents, { window, pauses }: Span): Labels {
  const condense = isAttack ? createMessageCondenser(source, options.names) : (message: Value) => message;
  const fields = (message: Value): string => formatArrowLabel(condense(message));
  const isLong = ({ message }: RunMessage): boolean => fields(message).length > MAX_STEEP_LABEL_LENGTH;
  let labelling: Labels['labelling'] = 'fields';
  if (options.label !== undefined) labelling = 'custom';
  else if (showsValues(source, options)) labelling = 'value';
  else if (hasSteepArrows(window, pauses) && run.messages.some(isLong)) labelling = 'type';
  const formats = { custom: options.label ?? fields, value: formatSaidValue, type: getMessageType, fields };
  return { label: createLabeller(formats[labelling]), labelling, condense };
}

/** Shortens the messages of an attack for their labels: a certificate shows its signers, and a lone record its fields. */
function createMessageCondenser(run: Run, names: readonly string[] | undefined): (message: Value) => Value {
  const condense = createCondenser(run, (node) => names?.[node] ?? String(node));
  return (message) => {
    const fields = listFields(condense(message)).filter(([name]) => name !== 'type');
    const inner = fields.length === 1 ? listFields(fields[0]?.[1]) : [];
    // Nearly every signed message bears its sender's signature, which the arrow implies.
    const shown = (inner.length > 0 ? inner : fields).filter(([name, value]) => !isSignerField(name, value));
    // A value that follows a list of signers would look like one more of them.
    const isCertificate = (value: Value): boolean =>
      typeof value === 'string' && value.startsWith('signed by ');
    shown.sort(([, a], [, b]) => Number(isCertificate(a)) - Number(isCertificate(b)));
    return { ...Object.fromEntries(shown), type: getMessageType(message) };
  };
}
