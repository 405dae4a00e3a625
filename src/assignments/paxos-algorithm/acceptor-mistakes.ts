import { broadcast, send } from '../../model/actions.js';
import { Accept, acceptor, Last } from '../../protocols/paxos/paxos.js';

type Handlers = NonNullable<(typeof acceptor)['on']>;

/** The handlers that differ from the correct acceptor. */
interface Mutant extends Partial<Handlers> {
  readonly message: string;
  /** False if the mistake lets two leaders decide different values. The feedback then shows such a run. */
  readonly agrees?: false;
}

/**
 * The acceptor of L. Lamport, "Paxos made simple" (2001), section 2.2. Only a Collect raises the promise, and the
 * accepted value of the newest round is kept. It is as safe as the slide's acceptor with the promise check.
 */
export const LAMPORT_ACCEPTOR: Handlers = {
  ...acceptor.on,
  Begin: (me, { round, value }, from) => {
    if (round < me.promised) return me;
    const newest = me.accepted !== null && me.accepted.round > round ? me.accepted : { round, value };
    return [{ ...me, accepted: newest }, send(from, Accept(round, value))];
  },
};

/** Common wrong acceptors. */
export const MUTANTS: readonly Mutant[] = [
  {
    message:
      'This follows the slide literally: its step 4 accepts every Begin. But a Begin of an older round must be ignored. Otherwise a majority could accept its value after a majority has accepted another value in a newer round.',
    agrees: false,
    Begin: (me, { round, value }, from) => [
      { promised: Math.max(me.promised, round), accepted: { round, value } },
      send(from, Accept(round, value)),
    ],
  },
  {
    message: 'Collect is answered, but the promise is not stored in the state.',
    Collect: (me, { round }, from) =>
      round <= me.promised ? me : [me, send(from, Last(round, me.accepted))],
  },
  {
    message: 'Every Collect is answered, even one of a round older than the promised round.',
    Collect: (me, { round }, from) => [
      { ...me, promised: Math.max(me.promised, round) },
      send(from, Last(round, me.accepted)),
    ],
  },
  {
    message:
      'Last never reports the accepted value: either Begin does not store it in the state, or Collect does not send it.',
    Collect: (me, { round }, from) =>
      round <= me.promised ? me : [{ ...me, promised: round }, send(from, Last(round, null))],
  },
  {
    message: 'A Begin of exactly the promised round is ignored. Compare with <, not with <=.',
    Begin: (me, { round, value }, from) =>
      round <= me.promised
        ? me
        : [{ promised: round, accepted: { round, value } }, send(from, Accept(round, value))],
  },
  {
    message:
      'A Begin of a round newer than the promised round is ignored. It must be accepted: its Collect may have been lost, and it breaks no promise.',
    Begin: (me, { round, value }, from) =>
      round !== me.promised
        ? me
        : [{ promised: round, accepted: { round, value } }, send(from, Accept(round, value))],
  },
  {
    message:
      'A repeated Collect of the promised round is answered again. Answer only newer rounds, or a leader that counts answers would count this acceptor twice.',
    Collect: (me, { round }, from) =>
      round < me.promised ? me : [{ ...me, promised: round }, send(from, Last(round, me.accepted))],
  },
  {
    message:
      'A repeated Begin is not answered again. It must be accepted unless a newer round has been promised.',
    Begin: (me, { round, value }, from) =>
      round < me.promised || me.accepted?.round === round
        ? me
        : [{ promised: round, accepted: { round, value } }, send(from, Accept(round, value))],
  },
  {
    message: 'Last reports the accepted value without its round, so the leader cannot tell which is newest.',
    Collect: (me, { round }, from) =>
      round <= me.promised
        ? me
        : [
            { ...me, promised: round },
            send(from, { type: 'Last', round, accepted: me.accepted?.value ?? null } as never),
          ],
  },
  {
    message: 'The answers always go to node 0. They must go to the leader that asked.',
    Collect: (me, { round }) =>
      round <= me.promised ? me : [{ ...me, promised: round }, send(0, Last(round, me.accepted))],
    Begin: (me, { round, value }) =>
      round < me.promised
        ? me
        : [{ promised: round, accepted: { round, value } }, send(0, Accept(round, value))],
  },
  {
    message: 'The answers go to all nodes. They must go only to the leader that asked.',
    Collect: (me, { round }) =>
      round <= me.promised ? me : [{ ...me, promised: round }, broadcast(Last(round, me.accepted))],
    Begin: (me, { round, value }) =>
      round < me.promised
        ? me
        : [{ promised: round, accepted: { round, value } }, broadcast(Accept(round, value))],
  },
  {
    message: 'A Collect of a newer round makes the acceptor forget what it had accepted.',
    Collect: (me, { round }, from) =>
      round <= me.promised ? me : [{ promised: round, accepted: null }, send(from, Last(round, me.accepted))],
  },
  {
    message:
      'A Begin of a newer round is accepted, but does not raise the promise. So a Begin of an older round may come later and replace the newer value. Raise the promise, or keep the value of the newest round.',
    Begin: (me, { round, value }, from) =>
      round < me.promised ? me : [{ ...me, accepted: { round, value } }, send(from, Accept(round, value))],
  },
];
