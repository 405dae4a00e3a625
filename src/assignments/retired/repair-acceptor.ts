import { consistency, sometimes } from '../../engines/properties/properties.js';
import { run } from '../../engines/simulate/run.js';
import type { ExploreFaults } from '../../engines/state-space/fault-rules.js';
import type { Move } from '../../engines/state-space/moves.js';
import { replay } from '../../engines/state-space/replay.js';
import { formatArrowLabel } from '../../figures/narration/message-labels.js';
import { machine } from '../../model/machine/machine.js';
import { type AnyRole, checkRole } from '../../model/role.js';
import { type System, system } from '../../model/system.js';
import { deepEqual, type Value } from '../../model/values/value.js';
import { Accept, Begin, Collect, Last, type PaxosMessage } from '../../protocols/paxos/paxos.js';
import { assignment } from '../authoring/assignment.js';
import { verify } from '../authoring/verify.js';
import type { Finding } from '../shared/feedback.js';
import { createVariantSystem, nameVariantNodes, pickHighest } from '../shared/paxos-variants.js';

const TEA = { round: 1, value: 'tea' };

/** Rounds in which the leader sends every request twice, and the reply that each request needs. */
const EXCHANGES = [
  [Collect(1), Last(1, null)],
  [Begin(1, 'tea'), Accept(1, 'tea')],
  [Collect(2), Last(2, TEA)],
  [Begin(2, 'tea'), Accept(2, 'tea')],
  [Collect(3), Last(3, { ...TEA, round: 2 })],
].flatMap((exchange) => [exchange, exchange]) as [PaxosMessage, PaxosMessage][];

const retransmitter = machine<object, PaxosMessage>({
  state: () => ({}),
  start(_, node) {
    for (const [request] of EXCHANGES) node.send(1, request);
  },
});

const createPair = (acceptor: AnyRole, network: { readonly fifo: boolean }): System =>
  system({ nodes: 2, role: (id) => (id === 0 ? retransmitter : acceptor), network });

/** Returns a failure unless the acceptor answers every request. One that stays silent would be safe. */
function findMissingReply(acceptor: AnyRole): Finding | undefined {
  const result = run(createPair(acceptor, { fifo: true }));
  for (const [i, [request, expected]] of EXCHANGES.entries()) {
    const replies = result.messages.filter(({ sentBy }) => sentBy === result.messages[i]?.receivedBy);
    if (replies.length === 1 && deepEqual(replies[0]?.message as Value, expected as Value)) continue;
    const given = replies.map(({ message }) => formatArrowLabel(message)).join(' and ') || 'nothing';
    return {
      verdict: 'wrong',
      message: `To the ${i % 2 === 0 ? 'first' : 'repeated'} ${formatArrowLabel(request as Value)}, your acceptor replies with ${given}. The leader needs ${formatArrowLabel(expected as Value)}.`,
      run: result,
      names: ['leader', 'acceptor'],
    };
  }
  return undefined;
}

const deliver = (message: PaxosMessage): Move => ({
  move: 'deliver',
  from: 0,
  to: 1,
  message: message as Value,
});

/** What may happen between a Begin and its retransmission. */
const INTERRUPTIONS = {
  'an outdated Collect': [deliver(Collect(1))],
  'an outdated Begin': [deliver(Begin(1, 'tea'))],
  'a restart': [
    { move: 'crash', node: 1 },
    { move: 'recover', node: 1 },
  ],
} satisfies Record<string, Move[]>;

type Interruption = keyof typeof INTERRUPTIONS;

/** Returns a failure if the acceptor stops answering the current round, which no search for two values would notice. */
function findAbandonedRound(acceptor: AnyRole, interruption: Interruption): Finding | undefined {
  const begin = deliver(Begin(2, 'tea'));
  const result = replay(createPair(acceptor, { fifo: false }), [
    { move: 'start', node: 0 },
    deliver(Collect(2)),
    begin,
    ...INTERRUPTIONS[interruption],
    begin,
  ]);
  const accepts = result.messages.filter(({ message }) => deepEqual(message, Accept(2, 'tea') as Value));
  if (accepts.length >= 2) return undefined;
  return {
    verdict: 'wrong',
    message: `Your acceptor promises round 2, and gets its Begin before and after ${interruption}. It must answer both with Accept, but answers ${accepts.length === 0 ? 'neither' : 'only one'}.`,
  };
}

/**
 * Each leader addresses fixed majorities, which keeps the search of a faulty acceptor small. Rounds 1 and 2 meet in B.
 * With three rounds, A gets the Begin of round 2 without its Collect, and is the only link to round 3.
 */
const TWO_ROUNDS = [
  ['AB', 'AB'],
  ['BC', 'BC'],
] as const;
const THREE_ROUNDS = [
  ['AB', 'AB'],
  ['BC', 'AB'],
  ['AC', 'AC'],
] as const;

const checkWith =
  (recipients: typeof TWO_ROUNDS | typeof THREE_ROUNDS, faults: ExploreFaults, interruption: Interruption) =>
  (acceptor: AnyRole): Finding => {
    checkRole('The acceptor', acceptor);
    const inputs = ['tea', 'coffee', 'water'].slice(0, recipients.length);
    const variant = { inputs, acceptors: 3, acceptor, pickValue: pickHighest, recipients };
    // Consistency would hold trivially if the acceptors served only the first leader.
    const lastLeaderDecides = sometimes(
      `leader ${inputs.length} decides`,
      ({ nodes }) => nodes[inputs.length - 1]?.decided !== undefined,
    );
    // No reduction: its analysis would repeat each request without end, and a correct acceptor may list every one.
    const finding =
      findMissingReply(acceptor) ??
      verify(createVariantSystem(variant), {
        properties: [consistency, lastLeaderDecides],
        names: nameVariantNodes(variant),
        faults,
      });
    if (finding.verdict !== 'right') return finding;
    return findAbandonedRound(acceptor, interruption) ?? finding;
  };

const hasRestart = ({ run: failed }: Finding): boolean =>
  failed?.events.some(({ kind }) => kind === 'recover') ?? false;

/** The repair of an acceptor that answers retransmitted requests. */
export const repairAcceptor = assignment<AnyRole>({
  name: 'repairAcceptor',
  points: 5,
  checks: {
    'two rounds': { points: 2, run: checkWith(TWO_ROUNDS, { duplicate: 1 }, 'an outdated Collect') },
    'a restart': {
      points: 1,
      run: checkWith(TWO_ROUNDS, { crash: { nodes: [2, 3, 4], atMost: 1 }, recover: 1 }, 'a restart'),
    },
    'three rounds': { points: 2, run: checkWith(THREE_ROUNDS, {}, 'an outdated Begin') },
  },
  mistakes: [
    {
      when: (_, { message }) => /repeated Collect.*with nothing/.test(message),
      message: 'Ignoring a repeated Collect is safe, but then a retransmission cannot replace a lost Last.',
    },
    {
      when: (_, failure) => hasRestart(failure),
      message: 'Compare what the acceptor knows before its crash and after it.',
    },
  ],
  hints: [
    'In the run that the check draws, follow the promise and the accepted proposal of each acceptor. Does one of them ever go back?',
    'A repeated Collect and an outdated Collect are different cases.',
  ],
});
