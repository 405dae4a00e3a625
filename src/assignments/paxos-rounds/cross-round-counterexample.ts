import type { Move } from '../../engines/state-space/moves.js';
import { replay } from '../../engines/state-space/replay.js';
import { referencePaxos } from '../../experiments/paxos/reference-paxos.js';
import type { Value } from '../../model/value.js';
import {
  Accept,
  type Accepted,
  Begin,
  Collect,
  Last,
  type PaxosMessage,
} from '../../protocols/paxos/paxos.js';
import type { Evidence } from '../shared/feedback.js';

/** The ids of the acceptors, which follow the four leaders. */
const [A, B, C] = [4, 5, 6] as const;

const deliver = (from: number, to: number, message: PaxosMessage): Move => ({
  ...{ move: 'deliver', from, to },
  message: message as unknown as Value,
});

/** Returns the moves of a round in which the acceptors in `replies` answer Collect, and those in `accepting` accept. */
function playRound(
  number: number,
  value: number,
  replies: { readonly [acceptor: number]: Accepted | null },
  accepting: readonly number[],
): readonly Move[] {
  const leader = number - 1;
  return [
    { move: 'start', node: leader },
    ...Object.entries(replies).flatMap(([acceptor, accepted]) => [
      deliver(leader, Number(acceptor), Collect(number)),
      deliver(Number(acceptor), leader, Last(number, accepted)),
    ]),
    ...accepting.map((acceptor) => deliver(leader, acceptor, Begin(number, value))),
  ];
}

/** Builds a run in which two of three acceptors accept the value 1 in different rounds, and yet 2 is decided. */
export function buildCrossRoundRun(): Evidence {
  const [one, two] = [1, 2].map((number) => ({ round: number, value: number })) as [Accepted, Accepted];
  const moves = [
    ...playRound(1, 1, { [A]: null, [B]: null }, [A]),
    ...playRound(2, 2, { [B]: null, [C]: null }, [C]),
    ...playRound(3, 1, { [A]: one, [B]: null }, [B]),
    ...playRound(4, 2, { [A]: one, [C]: two }, [A, C]),
    ...[A, C].map((acceptor) => deliver(acceptor, 3, Accept(4, 2))),
  ];
  return {
    run: replay(referencePaxos({ leaders: 4, acceptors: 3 }), moves),
    names: ['leader 1', 'leader 2', 'leader 3', 'leader 4', 'acceptor A', 'acceptor B', 'acceptor C'],
  };
}
