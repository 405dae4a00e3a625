import { cancelTimer, send, setTimer } from '../../model/actions.js';
import { type Role, role, type Self } from '../../model/role.js';
import { checkInteger, checkNumber, checkOptionNames } from '../../util/argument-checks.js';
import { resolveAliases } from '../../util/option-aliases.js';
import { checkInitiators, createInitiatorTimers, type Initiator } from '../initiators.js';

/*
 * Who should be the leader? Of the nodes that are up, the one with the highest number: the bully (H. Garcia-Molina,
 * "Elections in a distributed computing system", IEEE Transactions on Computers 31 (1982)). It is made for a network that
 * loses no message, and in which who has not answered in time is down. Elsewhere there may be two leaders, or none. Two
 * differences from the paper:
 *
 * - A node that is asked by a lower one holds an election, too, as textbooks have it. In the paper it notices by itself
 *   that a leader is needed; and who waits for a higher one begins anew where that takes too long.
 * - There, a new coordinator first halts the lower nodes, and at last tells them what to do (Halt, Ready). Here a leader
 *   goes on until it hears of the next one.
 */

/** A node: whether it has asked who is there, and nobody has answered yet; and whom it takes for the leader. */
export interface BullyNode {
  readonly asking: boolean;
  /** A node's number; null while there is none. */
  readonly leader: number | null;
}

export type BullyMessage =
  | { readonly type: 'AreYouThere' }
  | { readonly type: 'IAmHere' }
  | { readonly type: 'NewCoordinator' };

export interface BullyOptions {
  /** How long a node waits for an answer, in ms: longer than a question and its answer can take. There is no default. */
  readonly timeout?: number | undefined;
  /** @deprecated the old name of `timeout` */
  readonly patience?: number | undefined;
  /** Who notices that a leader is needed, and when. Default: every node, at its start. */
  readonly initiators?: readonly Initiator[];
}

/**
 * An election by the bully algorithm. Who notices that a leader is needed asks all nodes with higher numbers whether they
 * are there. If one answers, it is for that one to go on. If none does, the node is the new coordinator, and tells all lower
 * ones. A node that comes back after a crash holds an election at once.
 *
 * Source: H. Garcia-Molina (1982).
 *
 * @param options `timeout`: how long to wait for an answer, in ms; `initiators`: who begins, and when, in ms after its
 *   start; default: everyone, at once
 * @throws ArgumentError for a timeout that is no number of at least 0, or an initiator that is none
 * @example
 * const electing = bully({ timeout: 3, initiators: [{ node: 0, at: 1 }] });
 * const crashed = system({ nodes: 4, role: electing, faults: { crash: [{ node: 3, at: 0 }] } });
 * run(crashed).end.nodes.map(({ state }) => (state as BullyNode | null)?.leader)   // [2, 2, 2, undefined]
 */
export function bully(options: BullyOptions): Role<BullyNode, BullyMessage> {
  const given = resolveAliases('bully', options, { patience: 'timeout' });
  checkOptionNames('bully', given, ['timeout', 'initiators']);
  const timeout = checkNumber('timeout of bully', given.timeout, 0);
  const initiators = given.initiators === undefined ? null : checkInitiators('bully', given.initiators);

  const numbers = ({ nodes }: Self) => Array.from({ length: nodes }, (_, node) => node);
  // The highest of all has nobody to ask. It waits all the same: so it announces itself once, to all who ask meanwhile.
  const holdElection = (self: Self) => {
    const higher = numbers(self).filter((node) => node > self.id);
    const questions = higher.map((node) => send<BullyMessage>(node, { type: 'AreYouThere' }));
    return [{ asking: true, leader: null }, ...questions, setTimer('patience', timeout)] as const;
  };
  const takeOver = (self: Self) => {
    const lower = numbers(self).filter((node) => node < self.id);
    const orders = lower.map((node) => send<BullyMessage>(node, { type: 'NewCoordinator' }));
    return [{ asking: false, leader: self.id }, ...orders] as const;
  };

  const notice = createInitiatorTimers(
    'notice',
    initiators ?? [],
    () => (_: BullyNode, self: Self) => holdElection(self),
  );
  return role<BullyNode, BullyMessage>({
    start: (self) =>
      initiators === null ? holdElection(self) : [{ asking: false, leader: null }, ...notice.set(self)],
    on: {
      AreYouThere: (me, _, from, self) => {
        const [after, ...questions] = me.asking ? [me] : holdElection(self);
        return [after, send(from, { type: 'IAmHere' }), ...questions];
      },
      // A higher node is up: it is for that one to go on. Should it fail, somebody will notice.
      IAmHere: (me) => (me.asking ? [{ ...me, asking: false }, cancelTimer('patience')] : me),
      NewCoordinator: (_, __, from) => [{ asking: false, leader: from }, cancelTimer('patience')],
    },
    timer: {
      ...notice.timer,
      // No higher node has answered, so all of them are down: if the timeout was long enough.
      patience: (_, self) => takeOver(self),
    },
    recover: (_, self) => holdElection(self),
  });
}

/**
 * How many messages an election by the bully algorithm takes, where one node notices that a leader is needed, all messages
 * take equally long, and the nodes from `up` on are down.
 *
 * Each of the m = up − first nodes that hold an election asks all higher ones, the dead too; those that are up answer; and
 * the new coordinator tells all lower ones: m (m − 1) + m (nodes − up) + up − 1. With all nodes up that is nodes − 1 where
 * the highest notices, and nodes² − 1 where the lowest does.
 *
 * @param nodes how many there are
 * @param first the node that notices
 * @param up how many are up: nodes 0 to up − 1; default: all
 * @throws ArgumentError where one of them is out of range
 * @example
 * bullyMessages(5, 4)      // 4
 * bullyMessages(5, 0)      // 24
 * bullyMessages(5, 0, 4)   // 19: node 4 has crashed
 */
export function bullyMessages(nodes: number, first: number, up: number = nodes): number {
  checkInteger('nodes of bullyMessages', nodes, 1);
  checkInteger('up of bullyMessages', up, 1, nodes);
  const electing = up - checkInteger('first of bullyMessages', first, 0, up - 1);
  return electing * (electing - 1) + electing * (nodes - up) + up - 1;
}
