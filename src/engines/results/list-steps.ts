/* Lists the steps of a run briefly, with what they printed, for error messages and feedback. */

import type { Value } from '../../model/values/value.js';
import { listNodes } from '../../util/algorithms/collections.js';
import { escapeControls, formatPrinted } from '../../util/text/format-printed.js';
import { listStartedClients } from './client-state.js';
import type { Run, RunEvent, RunMessage } from './run-record.js';

export interface ListedStep {
  /** Starts at 1. In a run that was built from moves, the events of one move share its number, as in the diagram. */
  readonly number: number;
  readonly text: string;
  readonly printed: readonly string[];
}

/** The fate of an `unsent` message, which may be from an earlier step than its sender's last. */
export const NEVER_LEFT = 'never left, because its sender crashed while it was still queued';

const MAX_LISTED = 40;
/** Longer messages are truncated. The one on which a handler fails matters most. */
const MAX_MESSAGE_LENGTH = 120;
const MAX_FAILED_LENGTH = 1_000;

/** Names each node 'node 0', 'node 1', …, except the one into which `observed` has merged the clients. */
export const nameNodes = ({ end }: Run): string[] =>
  end.nodes.map(({ state }, node) => (listStartedClients(state) ? 'clients' : `node ${node}`));

/** Lists the events of a run. A run that was built from moves also has steps for the faults of the network. */
export function listSteps(run: Run, names: readonly string[] = nameNodes(run)): ListedStep[] {
  const isTimed = run.seed !== 'explore';
  const merged = run.end.nodes.findIndex(({ state }) => listStartedClients(state));
  const parties = new Parties(names, merged);
  const events = run.events.map((event) => ({
    number: 1 + (isTimed ? event.index : event.time),
    text: `${isTimed ? `at ${Number(event.time.toFixed(3))} ms, ` : ''}${parties.describeEvent(event)}`,
    printed: event.printed ?? [],
  }));
  const faults = isTimed ? [] : run.messages.flatMap((message) => parties.listFaults(message));
  return [...events, ...faults].sort((a, b) => a.number - b.number);
}

/** Formats the last steps as indented lines. */
export function formatSteps(steps: readonly ListedStep[]): string[] {
  const shown = steps.slice(-MAX_LISTED);
  const width = String(shown.at(-1)?.number).length;
  const lines = shown.flatMap(({ number, text, printed }, i) => [
    shown[i - 1]?.number === number
      ? `  ${' '.repeat(width)}  then ${text}`
      : `  ${String(number).padStart(width)}. ${text}`,
    ...formatPrintedLines(printed, width),
  ]);
  return steps.length > shown.length
    ? [`  (${steps.length - shown.length} earlier ones are omitted)`, ...lines]
    : lines;
}

/** Describes an event that is not part of a recorded run, with the node's state before it and what it printed. */
export function formatLoneStep(event: RunEvent): string[] {
  const names = listNodes(1 + Math.max(event.node, event.from ?? 0)).map((node) => `node ${node}`);
  return [
    `The step: ${new Parties(names, -1).describeEvent(event)}`,
    ...formatPrintedLines(event.printed ?? [], 0),
    `The state before it: ${shorten(formatPrinted([event.before], MAX_FAILED_LENGTH), MAX_FAILED_LENGTH)}`,
  ];
}

const shorten = (text: string, limit: number): string =>
  escapeControls(text.length > limit ? `${text.slice(0, limit)}…` : text);

/** Sets printed lines apart, under a step whose number has `width` digits. */
export const formatPrintedLines = (printed: readonly string[], width: number): string[] =>
  printed.map((line) => `  ${' '.repeat(width)}    | ${line}`);

/** Describes who does what. `observed` puts a client's number into the names of its messages and timers; this takes it out. */
class Parties {
  private readonly names: readonly string[];
  /** The node into which the clients are merged, or −1. */
  private readonly merged: number;

  constructor(names: readonly string[], merged: number) {
    this.names = names;
    this.merged = merged;
  }

  describeEvent({ kind, node, from = node, message = null, name = '', face, failed }: RunEvent): string {
    if (kind === 'message') {
      const { what, sender, receiver } = this.describeRoute(
        { from, to: node, message },
        failed ? MAX_FAILED_LENGTH : MAX_MESSAGE_LENGTH,
      );
      return `${receiver} receives ${what} from ${from === node ? 'itself' : sender}`;
    }
    const isMerged = node === this.merged;
    const starting = isMerged ? /^node (\d+) starts$/.exec(name) : null;
    if (starting) return `client ${starting[1]} starts`;
    const [, own = name, client] = (isMerged && /^(.*) of node (\d+)$/.exec(name)) || [];
    const who = client === undefined ? this.names[node] : `client ${client}`;
    if (kind === 'timer') return `${who} handles its timer ${escapeControls(own)}`;
    if (kind === 'toss') return `${who} tosses ${escapeControls(own)} and gets ${face}`;
    if (kind === 'start' && isMerged) return 'the clients are created';
    return `${who} ${kind === 'crash' ? 'crashes' : `${kind}s`}`;
  }

  listFaults(one: RunMessage): ListedStep[] {
    const { what, sender, receiver } = this.describeRoute(one, MAX_MESSAGE_LENGTH);
    const route = `${what} from ${sender} to ${receiver}`;
    const isForged = one.sentBy === null && one.duplicatedAt === undefined;
    const faults = [
      [one.duplicatedAt, `the network duplicates ${route}`],
      [isForged ? one.sent : null, `${sender} forges ${what} for ${receiver}`],
      [one.lostAt, one.unsent ? `${route} ${NEVER_LEFT}` : `the network loses ${route}`],
      [one.receivedBy === null ? one.arrived : null, `${route} is dropped, because its receiver is down`],
    ] as const;
    return faults.flatMap(([time, text]) =>
      typeof time === 'number' ? { number: time + 1, text, printed: [] } : [],
    );
  }

  private describeRoute({ from, to, message }: { from: number; to: number; message: Value }, limit: number) {
    const { type, ...fields } = message as { readonly type: string };
    const hasClient = from === this.merged || to === this.merged;
    const [, own = type, side, client] = (hasClient && /^(.*) (from|to) node (\d+)$/.exec(type)) || [];
    const parts = Object.keys(fields).length === 0 ? [own] : [own, fields];
    const text = parts.map((part) => formatPrinted([part], limit)).join(' ');
    return {
      what: shorten(text, limit),
      sender: side === 'from' ? `client ${client}` : this.names[from],
      receiver: side === 'to' ? `client ${client}` : this.names[to],
    };
  }
}
