import { send, setTimer, toss } from '../model/actions.js';
import { together } from '../model/compose-roles.js';
import { type AnyRole, role } from '../model/role.js';
import type { End } from '../model/system.js';
import { deepEqual, type Value } from '../model/values/value.js';
import { replicatedLog } from '../protocols/paxos/replicated-log.js';
import { list } from '../protocols/services/sequential-objects.js';
import { Ask, type AskMessage, type Service } from '../protocols/services/service-interface.js';
import { replicated } from '../protocols/services/state-machine-replication.js';
import { localCopies } from '../protocols/services/uncoordinated-replication.js';
import { experiment, OPTIONAL_LOSS } from './define-experiment.js';
import { requireDelayBound } from './parameter-checks.js';
import { REPLICAS } from './specifications.js';

/** The length of the window in which updates are made, in ms. */
const WINDOW = 10;

/** Creates a client role. Updates are assigned to nodes round-robin, and no two happen at the same instant. */
function createWriter(nodes: number, updates: number): AnyRole {
  const numbers = Array.from({ length: updates }, (_, number) => number);
  const named = <Handler>(name: string, handler: (number: number) => Handler) =>
    Object.fromEntries(numbers.map((number) => [`${name} ${number}`, handler(number)]));
  return role<object, AskMessage>({
    start: ({ id }) => [
      {},
      ...numbers.filter((number) => number % nodes === id).map((number) => toss(`moment ${number}`, WINDOW)),
    ],
    toss: named('moment', (number) => (me: object, face: number) => {
      return [me, setTimer(`update ${number}`, face + number / updates)] as const;
    }),
    timer: named('update', (number) => (me: object, { id }: { id: number }) => {
      return [me, send(id, Ask(`update ${number}`))] as const;
    }),
  });
}

/** Tests whether two lists conflict at some index. A prefix is only behind, and has not diverged. */
const haveDiverged = (a: readonly Value[], b: readonly Value[]): boolean =>
  a.some((item, i) => i < b.length && !deepEqual(item, b[i]));

/**
 * Replicas of a list that is updated at several nodes (slide "Consensus Problem"). Each update happens at a random time
 * within 10 ms, at the next node in turn. With `ordered: 'no'`, replicas apply updates on arrival, and two updates less
 * than one message delay d apart are applied in different orders. For integer d and at most one update per node, no two
 * updates collide with probability (1 − (updates − 1) d / 10)^updates. With `ordered: 'yes'`, updates go through a
 * replicated log and replicas never diverge. Under `loss` the log keeps retrying, so sample high rates with `until`.
 *
 * @throws ArgumentError if a parameter is out of range, or the log is used with an unbounded delay
 * @example
 * replicas({ nodes: 3, updates: 2, ordered: 'no' }).exact.diverged               // about 0.19
 * sample(replicas({ nodes: 3, updates: 2 }), { trials: 100_000 }).diverged.rate   // about 0.19
 * sample(replicas({ nodes: 3, updates: 2, ordered: 'yes' })).diverged.rate       // 0
 */
export const replicas = experiment({
  name: 'replicas',
  about: 'a list with a copy at each node, updated at several: do the copies become different?',
  slide: 'Consensus Problem',
  specification: REPLICAS,
  parameters: {
    nodes: { kind: 'whole', least: 2, most: 50, default: 3, about: 'nodes, a copy at each' },
    updates: {
      kind: 'whole',
      least: 1,
      most: 100,
      default: 3,
      about: 'total updates, assigned to the nodes in turn',
    },
    ordered: {
      kind: 'word',
      choices: ['no', 'yes'],
      default: 'no',
      about: 'whether a replicated log orders the updates',
    },
    loss: OPTIONAL_LOSS,
  },
  system: ({ nodes, updates, ordered, loss }, delay) => {
    const user = createWriter(nodes, updates);
    const copies = ({ nodes: ends }: End) =>
      ends.map(({ state }) => (state as { service: Service<readonly Value[]> } | null)?.service.copy ?? []);
    return {
      nodes,
      role:
        ordered === 'yes'
          ? together({
              user,
              service: replicated(list),
              log: replicatedLog({ timeout: 5 * requireDelayBound(delay, 'replicas') + 1 }),
            })
          : together({ user, service: localCopies(list) }),
      network: { loss, delay },
      outcomes: {
        diverged: (end: End) =>
          copies(end).some((one, _, all) => all.some((other) => haveDiverged(one, other))),
      },
    };
  },
  exact: ({ nodes, updates, ordered, loss }, delay) => {
    if (ordered === 'yes') return { diverged: 0 };
    if (loss > 0 || updates > nodes || delay.law !== 'constant' || !Number.isInteger(delay.delay)) return {};
    return { diverged: 1 - Math.max(0, 1 - ((updates - 1) * delay.delay) / WINDOW) ** updates };
  },
  unproven: ({ updates, ordered }) =>
    ordered === 'yes' || updates === 1 ? null : { range: "ordered 'yes'", expected: { diverged: false } },
});
