import { always, decisionsIn, type Property } from '../../engines/properties/properties.js';
import { MAX_BUDGET } from '../../engines/state-space/fault-rules.js';
import { send, setTimer } from '../../model/actions.js';
import type { NetworkOptions } from '../../model/network.js';
import {
  type AnyRole,
  normalizeStep,
  restartRole,
  type Self,
  type Step,
  wrapHandlers,
} from '../../model/role.js';
import { type System, system } from '../../model/system.js';
import { listNodes } from '../../util/algorithms/collections.js';
import type { Finding } from '../shared/feedback.js';

/** The requests that reach one node. */
export interface Client {
  /** Their values, in order. */
  readonly values: readonly string[];
  /** The value that is requested after each restart. Default: the last of `values`. */
  readonly afterRestart?: string;
  /** Whether the last request is repeated forever. */
  readonly repeats?: boolean;
}

export interface Scenario {
  readonly nodes: number;
  /** The client of each node that has one. */
  readonly clients: { readonly [node: number]: Client };
  readonly network?: NetworkOptions;
}

export const LOSSY = { lose: 'any', duplicate: MAX_BUDGET } as const;
export const RESTARTS = { ...LOSSY, crash: MAX_BUDGET, recover: MAX_BUDGET };

/** Runs without a decision satisfy agreement and validity whatever the answer does. */
export const NO_DECISION: Finding = {
  verdict: 'not checked',
  message:
    'No node decided in any run of one search, so it says nothing about agreement and validity. To get a verdict, start a ballot as soon as a request arrives.',
};

const REQUEST_INTERVAL_MS = 1000;

/** The value of the request that any node may get at the end of a counterexample. */
export const LATE_VALUE = 'late';

export const nameTimer = (value: string): string => `client: ${value || "''"}`;
export const isClientTimer = (name: string): boolean => name.startsWith('client: ');

/** Runs the answer on every node of a scenario. */
export const buildSystem = (answer: AnyRole, { nodes, clients, network = {} }: Scenario): System =>
  system({ name: 'your Paxos', nodes, network, role: (id) => addClient(answer, clients[id]) });

/** Returns the answer with one more client, which requests {@link LATE_VALUE}. */
export const addLateClient = (answer: AnyRole): AnyRole => addClient(answer, { values: [LATE_VALUE] });

/** The client is a chain of timers, so it needs no node and no state, and a counterexample shows only the answer's. */
function addClient(answer: AnyRole, client: Client | undefined): AnyRole {
  if (client === undefined) return answer;
  const { values, afterRestart = values.at(-1) as string, repeats = false } = client;
  const request =
    (value: string) =>
    (me: unknown, { id }: Self) => {
      const next =
        (values.includes(value) ? values[values.indexOf(value) + 1] : undefined) ??
        (repeats ? value : undefined);
      const later = next === undefined ? [] : [setTimer(nameTimer(next), REQUEST_INTERVAL_MS)];
      return [me, send(id, { type: 'Request', value }), ...later];
    };
  const schedule = (step: Step<unknown, unknown>, value: string) => [
    ...normalizeStep(step),
    setTimer(nameTimer(value), 0),
  ];
  const timers = [...values, afterRestart].map((value) => [nameTimer(value), request(value)]);
  return {
    ...answer,
    // The values come in requests. An answer that also reads its input gets null, and the searches judge it like any other.
    acceptsNullInput: true,
    start: (self) => schedule(answer.start(self), values[0] as string),
    recover: (kept, self) => schedule(restartRole(answer, kept, self), afterRestart),
    timer: { ...answer.timer, ...Object.fromEntries(timers) },
  };
}

/**
 * Returns the answer with timers that never fire: all of them, or the timeouts, which a handler sets while it sends
 * something. Its runs are runs of the answer, and usually finitely many.
 */
export function removeTimers(answer: AnyRole, which: 'timers' | 'timeouts'): AnyRole {
  const strip = (step: Step<unknown, unknown>) => {
    if (!Array.isArray(step)) return step;
    const [state, ...actions] = step;
    const sends = actions.some((one) => one?.action === 'send' || one?.action === 'broadcast');
    if (which === 'timeouts' && !sends) return step;
    return [state, ...actions.filter((one) => one?.action !== 'setTimer')];
  };
  return {
    ...answer,
    ...wrapHandlers(
      answer,
      (handler) =>
        (...args: unknown[]) =>
          strip(handler(...args)),
    ),
    start: (self) => strip(answer.start(self)),
    recover: (kept, self) => strip(restartRole(answer, kept, self)),
  };
}

/** Lists a node with a bare majority of its successors, and of its predecessors. With three nodes, these are all choices. */
export const listMajorities = (node: number, nodes: number): number[][] =>
  [1, nodes - 1].map((stride) =>
    listNodes(Math.floor(nodes / 2) + 1).map((i) => (node + i * stride) % nodes),
  );

export const agreement = always('agreement', (at) => decisionsIn(at).length <= 1);

/** For runs in which half of the nodes or more are down. */
export const quorum = always('quorum', (at) => decisionsIn(at).length === 0);

/** Returns agreement and validity. */
export function listSafetyProperties({ clients }: Scenario): Property[] {
  const requested: unknown[] = Object.values(clients).flatMap(({ values, afterRestart = [] }) =>
    values.concat(afterRestart),
  );
  return [agreement, always('validity', (at) => decisionsIn(at).every((value) => requested.includes(value)))];
}
