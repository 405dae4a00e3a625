import type { Run } from '../../../engines/simulate/run.js';
import type { Value } from '../../../model/values/value.js';
import {
  checkBoolean,
  checkInteger,
  checkOptionNames,
  checkString,
  formatValue,
} from '../../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import { formatList } from '../../../util/text/format-text.js';
import {
  describeMessage,
  findRoundField,
  formatCompact,
  listFields,
} from '../../narration/describe-value.js';
import { getMessageType } from '../../narration/message-labels.js';

/** What one acceptor did in one round of Paxos. */
export interface AcceptorGridRow {
  readonly acceptor: string;
  readonly round: number;
  /** The proposal that it reported in phase 1, or null if it reported none. Absent if it did not reply. */
  readonly reported?: { readonly round: number; readonly value: Value } | null;
  /** Whether the leader had not received that report when it proposed, or when the run ended. */
  readonly unheard?: boolean;
  /** The value that it accepted in phase 2. */
  readonly accepted?: Value;
  /** Whether it accepted only after it had replied in a higher round. */
  readonly late?: boolean;
  /** The value of a proposal that it received, but did not accept. */
  readonly ignored?: Value;
}

/** The content of a grid. */
export interface Grid {
  readonly acceptors: readonly string[];
  /** In a run, a report that was heard has `receivedBy`, the index of the event that received it. */
  readonly rows: readonly (AcceptorGridRow & { readonly receivedBy?: number })[];
  /** The proposals that were sent. Their rounds and those of `rows` are the columns. */
  readonly proposals: readonly { readonly round: number; readonly value: Value }[];
}

const FIELDS = ['acceptor', 'round', 'reported', 'unheard', 'accepted', 'late', 'ignored'];

/** Validates a user's rows, and infers the proposals from them. */
export function readRows(given: readonly unknown[]): Grid {
  const rows = given.map((one, i) => {
    const subject = `row ${i + 1} of acceptorGrid()`;
    const {
      acceptor,
      round,
      reported,
      unheard = false,
      late = false,
    } = checkOptionNames(subject, one, FIELDS);
    checkString(`\`acceptor\` in ${subject}`, acceptor);
    checkInteger(`\`round\` in ${subject}`, round, 0);
    checkBoolean(`\`unheard\` in ${subject}`, unheard);
    checkBoolean(`\`late\` in ${subject}`, late);
    const proposal = reported as AcceptorGridRow['reported'];
    if (proposal != null && (!Number.isInteger(proposal.round) || proposal.value === undefined)) {
      throw new ArgumentError(
        `\`reported\` in ${subject} must be null or a proposal such as { round: 1, value: 'x' }, but is ${formatValue(reported)}.`,
      );
    }
    return one as AcceptorGridRow;
  });
  return {
    acceptors: [...new Set(rows.map(({ acceptor }) => acceptor))],
    rows,
    proposals: rows.flatMap(({ round, accepted, ignored }) =>
      [accepted, ignored].flatMap((value) => (value === undefined ? [] : [{ round, value }])),
    ),
  };
}

/** Lists the values that `quorum` different acceptors have accepted in a round. */
export function listChosenValues({ rows }: Grid, round: number, quorum: number): string[] {
  const acceptances = rows.filter((row) => row.round === round && row.accepted !== undefined);
  const chosen = acceptances.filter(({ accepted }) => {
    const same = acceptances.filter((row) => JSON.stringify(row.accepted) === JSON.stringify(accepted));
    return new Set(same.map(({ acceptor }) => acceptor)).size >= quorum;
  });
  return formatDistinct(chosen.map(({ accepted }) => accepted));
}

/** Formats values, without those that are absent or repeated. */
export const formatDistinct = (values: readonly (Value | undefined)[]): string[] => [
  ...new Set(values.flatMap((value) => (value === undefined ? [] : [formatCompact(value)]))),
];

/** A protocol's own types for the four messages of Paxos. */
export interface PaxosMessageTypes {
  readonly Collect: string;
  readonly Last: string;
  readonly Begin: string;
  readonly Accept: string;
}

const SLIDE_TYPES: PaxosMessageTypes = { Collect: 'Collect', Last: 'Last', Begin: 'Begin', Accept: 'Accept' };
const STANDARD_TYPES: PaxosMessageTypes = {
  Collect: 'Prepare',
  Last: 'Promise',
  Begin: 'Accept',
  Accept: 'Accepted',
};

/** A message, with the indices of the events that sent and received it. */
interface Transfer {
  readonly from: number;
  readonly to: number;
  readonly message: Value;
  readonly sentBy: number;
  readonly receivedBy: number | null;
}

/** Reads a grid from the messages of a run. States are not used, since a faulty acceptor may not say what it stores. */
export function readRun(run: Run, names: readonly string[], givenTypes: unknown): Grid {
  const transfers = listTransfers(run);
  const types = resolveTypes(transfers, givenTypes);
  const select = (type: string): Transfer[] =>
    transfers.filter(({ message }) => getMessageType(message) === type);
  const collects = select(types.Collect);
  const lasts = select(types.Last);
  const begins = select(types.Begin);
  const accepts = select(types.Accept);
  const locate = (node: number, message: Value) => ({
    acceptor: names[node] as string,
    round: readRound(message),
  });
  const findAnswer = (begin: Transfer): Transfer | undefined =>
    accepts.find(({ sentBy }) => sentBy === begin.receivedBy);

  const reports = lasts.map(({ from, message, receivedBy }) => {
    const proposal = begins.find((begin) => readRound(begin.message) === readRound(message));
    const unheard = receivedBy === null || receivedBy > (proposal?.sentBy ?? Infinity);
    return {
      ...locate(from, message),
      reported: readReport(message),
      unheard,
      ...(!unheard && { receivedBy }),
    };
  });
  const acceptances = accepts.map(({ from, message, sentBy }): AcceptorGridRow => {
    const begin = begins.find(({ receivedBy }) => receivedBy === sentBy);
    const late = [...lasts, ...accepts].some(
      (reply) =>
        reply.from === from && reply.sentBy < sentBy && readRound(reply.message) > readRound(message),
    );
    // An Accept need not repeat the value of the Begin that it answers.
    const accepted = readValue(findValue(message) === undefined && begin ? begin.message : message);
    return { ...locate(from, message), accepted, late };
  });
  const refusals = begins
    .filter((begin) => begin.receivedBy !== null && findAnswer(begin) === undefined)
    .map(({ to, message }) => ({ ...locate(to, message), ignored: readValue(message) }));

  const acceptors = new Set([
    ...[...collects, ...begins].map(({ to }) => to),
    ...[...lasts, ...accepts].map(({ from }) => from),
  ]);
  return {
    acceptors: names.filter((_, node) => acceptors.has(node)),
    rows: [...reports, ...acceptances, ...refusals],
    proposals: begins.map(({ message }) => ({ round: readRound(message), value: readValue(message) })),
  };
}

/** Lists all messages in sending order, including those of a node to itself, which only the events record. */
function listTransfers({ messages, events }: Run): Transfer[] {
  const remote = messages.map((one) => ({ ...one, sentBy: one.sentBy ?? -1 }));
  const local = events.flatMap(({ kind, from, node, message = null, index }): Transfer[] => {
    if (kind !== 'message' || from !== node) return [];
    // A run does not record which event sent it. In Paxos, that is the node's previous event of the same round.
    const round = findRound(message);
    const earlier = events.findLast(
      (event) => event.index < index && event.node === node && findRound(event.message ?? null) === round,
    );
    return [{ from: node, to: node, message, sentBy: earlier?.index ?? index - 1, receivedBy: index }];
  });
  return [...remote, ...local].sort((a, b) => a.sentBy - b.sentBy);
}

function resolveTypes(transfers: readonly Transfer[], given: unknown): PaxosMessageTypes {
  const present = [...new Set(transfers.map(({ message }) => getMessageType(message)))];
  const isStandard = ['Prepare', 'Promise', 'Accepted'].some((type) => present.includes(type));
  const own = checkOptionNames('`types` of acceptorGrid()', given ?? {}, Object.keys(SLIDE_TYPES));
  for (const [name, type] of Object.entries(own)) checkString(`types.${name}`, type);
  const types = { ...(isStandard ? STANDARD_TYPES : SLIDE_TYPES), ...own };
  const expected = Object.values(types);
  const unknown = present.filter((type) => !expected.includes(type));
  const missing = expected.filter((type) => !present.includes(type));
  // A reply under another name would be drawn as silence. Explicit `types` say that the others are not replies.
  if (
    missing.length === expected.length ||
    (given === undefined && missing.length > 0 && unknown.length > 0)
  ) {
    throw new ArgumentError(
      `acceptorGrid() found no message of type ${missing.join(' or ')} in the run, which has ${formatList(present) || 'no messages'}. ` +
        "Name your protocol's messages, as in types: { Collect: 'Ask', Last: 'Tell', Begin: 'Offer', Accept: 'Vote' }.",
    );
  }
  return types;
}

function findRound(message: Value): Value | undefined {
  const field = findRoundField(message);
  return listFields(message).find(([name]) => name === field)?.[1];
}

const findValue = (message: Value): Value | undefined =>
  listFields(message).find(([name]) => name === 'value')?.[1];

function readRound(message: Value): number {
  const round = findRound(message);
  if (typeof round !== 'number') throw createUnreadableError(message, 'a number `round` or `ballot`');
  return round;
}

function readValue(message: Value): Value {
  const value = findValue(message);
  if (value === undefined) throw createUnreadableError(message, 'a field `value`');
  return value;
}

/** Reads `accepted: { round, value }`, or the flat form with fields such as `acceptedRound` and `acceptedValue`. */
function readReport(message: Value): NonNullable<AcceptorGridRow['reported']> | null {
  const fields = listFields(message).filter(([name]) => name !== 'type' && name !== findRoundField(message));
  const [only] = fields;
  const nested = (fields.length === 1 ? only : fields.find(([name]) => name === 'accepted'))?.[1];
  if (nested === null) return null;
  const findFlat = (pattern: RegExp) => fields.find(([name]) => pattern.test(name))?.[1];
  const round = nested === undefined ? findFlat(/(Round|Ballot)$/) : findRound(nested);
  const value = nested === undefined ? findFlat(/value$/i) : findValue(nested);
  if (value === null) return null;
  if (typeof round === 'number' && value !== undefined) return { round, value };
  throw createUnreadableError(message, 'a field `accepted` that is null or { round, value }');
}

const createUnreadableError = (message: Value, needed: string): ArgumentError =>
  new ArgumentError(
    `acceptorGrid() cannot read the message ${describeMessage(message)}, because it needs ${needed}. For other formats, pass rows instead of the run.`,
  );
