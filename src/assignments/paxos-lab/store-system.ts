import type { TimedCall } from '../../engines/linearizability/history.js';
import { observed } from '../../engines/linearizability/instrument-system.js';
import { conflictIn } from '../../engines/linearizability/minimal-conflict.js';
import { perKey } from '../../engines/linearizability/per-key.js';
import { SearchLimitError } from '../../engines/linearizability/search-budget.js';
import { eventually, type Property } from '../../engines/properties/properties.js';
import type { Clients } from '../../engines/results/client-state.js';
import type { Run, RunEvent } from '../../engines/results/run-record.js';
import { MAX_BUDGET } from '../../engines/state-space/fault-rules.js';
import { type Action, cancelTimer, listOtherNodes, send, setTimer } from '../../model/actions.js';
import { uniform } from '../../model/network.js';
import { type AnyRole, restartRole, role, type Self, type Step, wrapHandlers } from '../../model/role.js';
import type { SequentialObject } from '../../model/sequential-object.js';
import { type End, type System, type SystemOptions, system } from '../../model/system.js';
import { formatList } from '../../util/text/format-text.js';
import type { Finding } from '../shared/feedback.js';
import { LOSSY } from './consensus-system.js';
import type { Schedule, Sent } from './schedule.js';

export const SERVERS = [0, 1, 2];
/** The node into which the clients are merged, which is also the number of the first client. */
export const CLIENTS = SERVERS.length;
export const RESTARTS = { ...LOSSY, crash: { nodes: SERVERS, atMost: MAX_BUDGET }, recover: MAX_BUDGET };

export const DELAY = uniform(1, 5);

const RETRY_MS = 200;
/** Feedback lists only the end of a longer history. */
const MAX_LISTED_CALLS = 10;

interface Operation {
  readonly op: 'get' | 'put' | 'append';
  readonly key: string;
  readonly value: string;
}

/** An operation, and the server that is asked first. */
type ScriptedCall = readonly [server: number, op: Operation['op'], key: string, value?: string];

/** The calls of each client. */
export type Scripts = readonly (readonly ScriptedCall[])[];

type Message =
  | { readonly type: 'Call'; readonly command: Operation & { readonly client: number; readonly seq: number } }
  | { readonly type: 'Reply'; readonly seq: number; readonly result: string };

type CallMessage = Extract<Message, { type: 'Call' }>;

interface ClientState {
  readonly server: number;
  readonly calls: readonly {
    readonly operation: Operation;
    readonly answer: string | null;
    readonly done: boolean;
  }[];
}

const cell: SequentialObject<string, Operation> = {
  name: 'key-value store',
  first: '',
  apply(old, { op, value }) {
    const result = op === 'put' ? value : old + value;
    return [result, result];
  },
};
const STORE = perKey(cell, ({ key }) => key);

/** Appends reveal lost and repeated calls, and the put keeps the values short. */
const CYCLE = ['append', 'append', 'get', 'append', 'append', 'append', 'put'] as const;
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/** Creates scripts of any length. Only a client's first and last call use the key m, whose value must outlive the log. */
export const createScripts = (clients: number, calls: number): Scripts =>
  Array.from({ length: clients }, (_, client) =>
    Array.from({ length: calls }, (_, i): ScriptedCall => {
      const op = CYCLE[i % CYCLE.length] as Operation['op'];
      const value = op === 'get' ? '' : LETTERS.charAt((i * clients + client) % LETTERS.length);
      return [(client + i) % SERVERS.length, op, i === 0 || i === calls - 1 ? 'm' : 'k', value];
    }),
  );

/** Runs the answer on three servers, with one client for each script. The clients are merged into the last node. */
export function buildStore(
  answer: AnyRole,
  scripts: Scripts,
  conditions: Pick<SystemOptions<never, unknown>, 'network' | 'faults' | 'until'> = {},
): System<'linearizable'> {
  const server = hideClients(answer);
  const plain = system({
    name: 'your store',
    nodes: SERVERS.length + scripts.length,
    role: (id) => (id < CLIENTS ? server : createClient(scripts[id - CLIENTS] ?? [])),
    ...conditions,
    network: { delay: DELAY, ...conditions.network },
  });
  return observed(plain, {
    clients: scripts.map((_, i) => CLIENTS + i),
    calls: ({ calls }: ClientState) => calls,
    object: STORE,
  });
}

/** Lists the calls that the clients have made, with their logical times. */
function listCalls({ nodes }: End) {
  const { clients = {}, callOrder = {} } = (nodes[CLIENTS]?.state ?? {}) as Partial<Clients>;
  return Object.entries(clients).flatMap(([client, state]) =>
    ((state as ClientState | null)?.calls ?? []).map((call, i) => {
      const [called, answered] = callOrder[Number(client)]?.[i] ?? [0, null];
      return { ...call, client, called, answered };
    }),
  );
}

export const countAnswers = (at: End): number => listCalls(at).filter(({ done }) => done).length;

export const requireAnswers = (scripts: Scripts): Property =>
  eventually('every call is answered', (at) => countAnswers(at) === scripts.flat().length);

/** Each client makes its first call on a timer. */
export function startClients(schedule: Schedule): void {
  for (const timer of schedule.listTimers(CLIENTS)) schedule.fire(timer);
}

/**
 * Returns the current call of the client with this index to a server. The client retries as often as it takes to reach that
 * server. Returns undefined if it has finished its script.
 */
export function findCall(schedule: Schedule, index: number, server: number): Sent | undefined {
  const client = CLIENTS + index;
  const getCommand = ({ pending }: Sent) =>
    (pending.event.event as { message: unknown } as { message: CallMessage }).message.command;
  const retry = schedule.listTimers(CLIENTS).find(({ event }) => event.kind.name.endsWith(` ${client}`));
  if (retry === undefined) return undefined;
  for (;;) {
    const calls = schedule.messages.filter(
      (sent) => sent.from === CLIENTS && getCommand(sent).client === client,
    );
    const { seq } = getCommand(calls.at(-1) as Sent);
    const call = calls.find((sent) => sent.to === server && getCommand(sent).seq === seq);
    if (call !== undefined) return call;
    schedule.fire(retry);
  }
}

const formatOperation = ({ op, key, value }: Operation): string =>
  `${op}(${key}${op === 'get' ? '' : `, '${value}'`})`;

/** Labels the arrival of a call or a reply, whose arrow has no room for its contents. */
function markClientMessage({ node, from, message }: RunEvent): string | null {
  const { command, result } = (message ?? {}) as { command?: Operation; result?: string };
  if (node === CLIENTS) return result === undefined ? null : `gets '${result}'`;
  return from === CLIENTS && command !== undefined ? formatOperation(command) : null;
}

const NAMES = [...SERVERS.map((id) => `server ${id}`), 'clients'];

/** Adds what the clients saw to a finding that has a run. */
export function addHistory(finding: Finding): Finding {
  return finding.run
    ? {
        ...finding,
        message: finding.message + describeHistory(finding.run),
        names: NAMES,
        servers: SERVERS.length,
        diagram: { ...finding.diagram, marks: markClientMessage },
      }
    : finding;
}

export const describeRuns = (total: number, answered: number): string =>
  `Checked linearizable in ${total.toLocaleString('en')} scripted runs, which is not exhaustive. A client got an answer in ${answered.toLocaleString('en')} of them.`;

/** Names the results that conflict, and then lists the calls, one per line. */
function describeHistory({ end }: Run): string {
  const calls = listCalls(end);
  const moments = new Set(calls.flatMap(({ called, answered }) => [called, answered ?? called]));
  const rank = (time: number): number => [...moments].filter((other) => other <= time).length;
  const lines = calls
    .toSorted((a, b) => a.called - b.called)
    .map(({ client, operation, answer, called, answered }) => {
      const result = answered === null ? 'has no answer' : `returns '${answer}'`;
      const times = `${rank(called)} to ${answered === null ? '…' : rank(answered)}`;
      return `${times.padEnd(12)}client ${client}: ${formatOperation(operation)} ${result}`;
    });
  const which = lines.length > MAX_LISTED_CALLS ? 'last calls' : 'calls';
  const heading = `These are the ${which}, with their starts and ends numbered in order of time:`;
  return [`${describeConflict(calls)} ${heading}`, ...lines.slice(-MAX_LISTED_CALLS)].join('\n');
}

/** Names a minimal set of calls that no single machine could have answered so. */
function describeConflict(calls: ReturnType<typeof listCalls>): string {
  const history = calls.map(({ client, operation, answer, called, answered }) => ({
    node: Number(client),
    operation,
    answer,
    called,
    answered,
  }));
  const results = findSmallConflict(history).map(
    ({ node, operation, answer }) => `'${answer}' for client ${node}'s ${formatOperation(operation)}`,
  );
  if (results.length === 0 || results.length > 2 * MAX_LISTED_CALLS) return '';
  return ` No order of the calls that respects their times gives ${formatList(results)}.`;
}

/** Many appends to one key have too many orders. The history alone must then do. */
function findSmallConflict(history: readonly TimedCall<Operation>[]): TimedCall<Operation>[] {
  try {
    return conflictIn(history, STORE, { limits: { steps: 20_000 } });
  } catch (error) {
    if (error instanceof SearchLimitError) return [];
    throw error;
  }
}

/** Makes `self.nodes` and `broadcast` cover only the servers, so that quorums are counted as in the warm-up. */
function hideClients(answer: AnyRole): AnyRole {
  const call = (self: Self, handler: (self: Self) => Step<unknown, unknown>) => {
    const amongServers = { ...self, nodes: SERVERS.length };
    const step = handler(amongServers);
    if (!Array.isArray(step)) return step;
    const expand = (action: Action) =>
      action?.action === 'broadcast'
        ? listOtherNodes(amongServers).map((to) => send(to, action.message))
        : [action];
    return [step[0], ...step.slice(1).flatMap(expand)];
  };
  return {
    ...answer,
    ...wrapHandlers(
      answer,
      (handler) =>
        (...args: unknown[]) =>
          call(args.at(-1) as Self, (self) => handler(...args.slice(0, -1), self)),
    ),
    start: (self) => call(self, answer.start),
    recover: (kept, self) => call(self, (own) => restartRole(answer, kept, own)),
  };
}

function createClient(script: readonly ScriptedCall[]): AnyRole {
  const transmit = (me: ClientState, { id }: Self): Step<ClientState, Message> => {
    const command = { ...(me.calls.at(-1)?.operation as Operation), client: id, seq: me.calls.length };
    return [me, send(me.server, { type: 'Call', command }), setTimer('retry', RETRY_MS)];
  };
  const callNext = (calls: ClientState['calls'], self: Self): Step<ClientState, Message> => {
    const next = script[calls.length];
    if (next === undefined) return [{ server: 0, calls }, cancelTimer('retry')];
    const [server, op, key, value = ''] = next;
    return transmit(
      { server, calls: [...calls, { operation: { op, key, value }, answer: null, done: false }] },
      self,
    );
  };
  return role<ClientState, Message>({
    start: (self) => callNext([], self),
    on: {
      Reply(me, { seq, result }, _, self) {
        if (typeof seq !== 'number' || typeof result !== 'string')
          throw new TypeError('A Reply needs the number `seq` of the call, and a string `result`.');
        const pending = me.calls.at(-1);
        if (seq !== me.calls.length || pending?.done !== false) return me;
        return callNext([...me.calls.slice(0, -1), { ...pending, answer: result, done: true }], self);
      },
    },
    timer: { retry: (me, self) => transmit({ ...me, server: (me.server + 1) % SERVERS.length }, self) },
  });
}
