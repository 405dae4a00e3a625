import { type Run, run } from '../../engines/simulate/run.js';
import { machine } from '../../model/machine/machine.js';
import type { AnyRole } from '../../model/role.js';
import { system } from '../../model/system.js';
import { type Voters, withVoter } from '../../model/voter-set.js';
import type { BrachaMessage } from '../../protocols/byzantine/bracha-broadcast.js';
import { listNodes } from '../../util/algorithms/collections.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { formatList } from '../../util/text/format-text.js';
import { assignment } from '../authoring/assignment.js';
import { AnswerError, type Finding, requireFunction } from '../shared/feedback.js';
import { formatItems } from '../shared/message-parts.js';

/** A message that the traitorous sender sends to some of the loyal nodes. */
export type SenderLie = BrachaMessage & { readonly to: readonly number[] };

/** A broadcast with the thresholds that the notebook calls E, A and D. */
interface Thresholds {
  readonly nodes: number;
  readonly echo: number;
  readonly amplify: number;
  readonly deliver: number;
}

const SYSTEMS = {
  // Two echo quorums may share only the traitor.
  five: { nodes: 5, echo: 3, amplify: 2, deliver: 3 },
  // A delivery needs only two loyal nodes to be ready, and two make nobody else ready.
  six: { nodes: 6, echo: 5, amplify: 3, deliver: 3 },
} as const satisfies Record<string, Thresholds>;

type SystemName = keyof typeof SYSTEMS;
type Answer = () => { readonly [name in SystemName]: readonly SenderLie[] };

const TYPES = ['Initial', 'Echo', 'Ready'];
const MAX_LIES = 50;

interface State {
  hasEchoed: boolean;
  ready: 0 | 1 | null;
  echoes: [Voters, Voters];
  readies: [Voters, Voters];
}

/** Follows the notebook's four rules. `brachaNode` has fixed thresholds, echoes in more cases, and never delivers both bits. */
const createNode = ({ echo, amplify, deliver }: Thresholds): AnyRole =>
  machine<State, BrachaMessage>({
    state: () => ({ hasEchoed: false, ready: null, echoes: [[], []], readies: [[], []] }),
    on: {
      Initial(me, { bit }, _, node) {
        if (me.hasEchoed) return;
        me.hasEchoed = true;
        node.toEveryone({ type: 'Echo', bit });
      },
      Echo(me, { bit }, from, node) {
        me.echoes[bit] = withVoter(me.echoes[bit], from);
        if (me.ready !== null || me.echoes[bit].length < echo) return;
        me.ready = bit;
        node.toEveryone({ type: 'Ready', bit });
      },
      Ready(me, { bit }, from, node) {
        me.readies[bit] = withVoter(me.readies[bit], from);
        if (me.readies[bit].length >= deliver) node.decide(bit);
        if (me.ready !== null || me.readies[bit].length < amplify) return;
        me.ready = bit;
        node.toEveryone({ type: 'Ready', bit });
      },
    },
  });

const createSender = (lies: readonly SenderLie[]): AnyRole =>
  machine<object, BrachaMessage>({
    state: () => ({}),
    start(_, node) {
      for (const { type, bit, to } of lies) for (const receiver of to) node.send(receiver, { type, bit });
    },
  });

function requireLies(answer: Answer, name: SystemName): readonly SenderLie[] {
  requireFunction(answer, 'myLies()');
  const example = "{ type: 'Echo', bit: 1, to: [1, 2] }";
  const lies = answer()?.[name];
  if (!Array.isArray(lies) || lies.length > MAX_LIES) {
    throw new AnswerError(
      `The field \`${name}\` must be a list of at most ${MAX_LIES} messages, such as [${example}], but is ${formatValue(lies)}.`,
    );
  }
  const loyal = listNodes(SYSTEMS[name].nodes).slice(1);
  for (const lie of lies) {
    const { type, bit, to } = lie ?? {};
    const hasReceivers =
      Array.isArray(to) && to.length <= loyal.length && to.every((id) => loyal.includes(id));
    if (TYPES.includes(type) && [0, 1].includes(bit) && hasReceivers) continue;
    throw new AnswerError(
      `${JSON.stringify(lie)} is not a message such as ${example}. The types are ${formatList(TYPES)}, and the loyal nodes of \`${name}\` are 1 to ${loyal.length}.`,
    );
  }
  return lies;
}

function describeLoyalNodes({ end }: Run): string[] {
  return end.nodes.slice(1).map(({ state, decisions }, i) => {
    const { ready } = state as unknown as State;
    const readiness = ready === null ? 'is not ready' : `is ready for ${ready}`;
    return `Node ${i + 1} ${readiness}, and delivers ${decisions.join(' and ') || 'nothing'}.`;
  });
}

const checkSystem =
  (name: SystemName) =>
  (answer: Answer): Finding => {
    const { nodes } = SYSTEMS[name];
    const byzantine = { 0: createSender(requireLies(answer, name)) };
    const attacked = run(system({ name, nodes, role: createNode(SYSTEMS[name]), faults: { byzantine } }));
    const loyal = attacked.end.nodes.slice(1);
    const delivered = new Set(loyal.flatMap(({ decisions }) => decisions));
    const isPartial = delivered.size > 0 && loyal.some(({ decisions }) => decisions.length === 0);
    const violated = delivered.size > 1 ? 'agreement' : isPartial ? 'totality' : null;
    const result = violated === null ? 'Agreement and totality both hold.' : `This violates ${violated}.`;
    // A diagram of the run would have some fifty arrows.
    return {
      verdict: violated === null ? 'wrong' : 'right',
      message: formatItems(result, describeLoyalNodes(attacked)),
    };
  };

/** The messages with which a traitorous sender breaks two versions of Bracha's broadcast that have wrong thresholds. */
export const breakThresholds = assignment<Answer>({
  name: 'breakThresholds',
  points: 0,
  checks: { five: checkSystem('five'), six: checkSystem('six') },
});
