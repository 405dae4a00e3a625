import { broadcast, cancelTimer, setTimer } from '../model/actions.js';
import { type Role, role } from '../model/role.js';
import { checkInteger, checkNumber, checkOptionNames } from '../util/arguments/argument-checks.js';

/** A heartbeat. `number` counts from 1. */
export interface HeartbeatMessage {
  readonly type: 'Heartbeat';
  readonly number: number;
}

/** The state of a heartbeat sender: the number of heartbeats sent. */
export interface HeartbeatSender {
  readonly sent: number;
}

export interface HeartbeatSenderOptions {
  /** How many heartbeats it sends. Default 1. */
  readonly beats?: number;
  /** The interval between heartbeats, in ms. Default 1. */
  readonly every?: number;
}

/**
 * Creates a role that broadcasts heartbeats at a fixed interval.
 *
 * @param options `beats`: the number of heartbeats; `every`: the interval in ms
 * @throws ArgumentError for a number out of range
 * @example
 * const silent = role<{}, never>({ start: () => ({}) });
 * const pair = system({ nodes: 2, role: (id) => (id === 0 ? heartbeatSender({ beats: 3, every: 5 }) : silent) });
 * run(pair).messages.map(({ sent }) => sent)   // [0, 5, 10]
 */
export function heartbeatSender(
  options: HeartbeatSenderOptions = {},
): Role<HeartbeatSender, HeartbeatMessage> {
  checkOptionNames('heartbeatSender', options, ['beats', 'every']);
  const beats = checkInteger('beats of heartbeatSender', options.beats ?? 1, 1);
  const every = checkNumber('every of heartbeatSender', options.every ?? 1, 0);
  const beat = ({ sent }: HeartbeatSender) =>
    [
      { sent: sent + 1 },
      broadcast<HeartbeatMessage>({ type: 'Heartbeat', number: sent + 1 }),
      ...(sent + 1 < beats ? [setTimer('beat', every)] : []),
    ] as const;
  return role<HeartbeatSender, HeartbeatMessage>({ start: () => beat({ sent: 0 }), timer: { beat } });
}

/** The state of a failure detector for one other node. */
export interface FailureDetectorNode {
  readonly suspects: boolean;
  /** How often it suspected the other node and then got a heartbeat again. */
  readonly mistakes: number;
  /** How long it waits for the next heartbeat, in ms. */
  readonly timeout: number;
  /** The number of the latest heartbeat received, or 0. */
  readonly latest: number;
}

export interface FailureDetectorNodeOptions {
  /** How long it waits for a heartbeat, in ms. */
  readonly timeout: number;
  /** How many heartbeats there will be; after the last it stops. Default 1. */
  readonly beats?: number;
  /** How much longer it waits after each false suspicion, in ms. Default 0. */
  readonly grows?: number;
}

/**
 * Creates a timeout-based failure detector (slide "Consensus in Asynchronous Systems"). It suspects the other node
 * after `timeout` ms without a heartbeat, and trusts it again at the next one. It is complete: it eventually suspects
 * every crashed node. It may also suspect a live node, because a slow heartbeat looks like a missing one.
 *
 * With `grows`, the timeout increases after each false suspicion. If delays are bounded, even by an unknown bound,
 * there are then finitely many false suspicions: the detector is eventually accurate.
 *
 * Source: T. D. Chandra and S. Toueg, "Unreliable failure detectors for reliable distributed systems", Journal of the ACM
 * 43 (1996).
 *
 * @param options `timeout`: how long to wait, in ms; `beats`: how many heartbeats there will be; `grows`: by how many ms
 *   the timeout is longer after each false suspicion
 * @throws ArgumentError for a number out of range
 * @example
 * const pair = (timeout: number) =>
 *   system({
 *     nodes: 2,
 *     role: (id) => (id === 0 ? heartbeatSender() : failureDetectorNode({ timeout })),
 *     network: { delay: constant(3) },
 *   });
 * const [patient, hasty] = [4, 2].map((timeout) => run(pair(timeout)).end.nodes[1].state as FailureDetectorNode);
 * [patient.mistakes, hasty.mistakes]   // [0, 1]
 */
export function failureDetectorNode(
  options: FailureDetectorNodeOptions,
): Role<FailureDetectorNode, HeartbeatMessage> {
  checkOptionNames('failureDetectorNode', options, ['timeout', 'beats', 'grows']);
  const timeout = checkNumber('timeout of failureDetectorNode', options.timeout, 0);
  const beats = checkInteger('beats of failureDetectorNode', options.beats ?? 1, 1);
  const grows = checkNumber('grows of failureDetectorNode', options.grows ?? 0, 0);
  return role<FailureDetectorNode, HeartbeatMessage>({
    start: () => [{ suspects: false, mistakes: 0, timeout, latest: 0 }, setTimer('silence', timeout)],
    timer: { silence: (me) => ({ ...me, suspects: true }) },
    on: {
      Heartbeat: (me, { number }) => {
        const now: FailureDetectorNode = {
          suspects: false,
          mistakes: me.mistakes + Number(me.suspects),
          timeout: me.timeout + (me.suspects ? grows : 0),
          latest: Math.max(me.latest, number),
        };
        return [now, now.latest === beats ? cancelTimer('silence') : setTimer('silence', now.timeout)];
      },
    },
  });
}
