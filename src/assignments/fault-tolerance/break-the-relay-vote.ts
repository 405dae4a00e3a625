import { type Context, machine } from '../../model/machine/machine.js';
import { system } from '../../model/system.js';
import { formatList } from '../../util/text/format-text.js';
import { assignment } from '../authoring/assignment.js';
import { callAnswer, type Finding, requireFunction } from '../shared/feedback.js';
import { runWithout } from '../shared/lost-messages.js';
import { checkStudentCase } from '../shared/per-student-cases.js';

/** `known` has one character per node: its input, or '?' if that is not known. */
type Relay = { type: 'Inputs'; round: number; known: string };
type Voter = { known: string };

const LETTERS = ['A', 'B', 'C'];
/** In ms. A message takes 1 ms. */
const ROUND = 2;
/** An input stays hidden only if both direct messages and one link of the relayed path are lost. */
const FEWEST_LOSSES = 3;

function sendKnown(me: Voter, node: Context<Relay, number>, round: number): void {
  node.broadcast({ type: 'Inputs', round, known: me.known });
  node.setTimer(round === 1 ? 'relay' : 'decide', ROUND);
}

const relayVote = machine<Voter, Relay, number>({
  state: ({ id, input }) => ({ known: LETTERS.map((_, node) => (node === id ? input : '?')).join('') }),
  start: (me, node) => sendKnown(me, node, 1),
  on: {
    Inputs(me, { known }) {
      me.known = [...me.known].map((bit, node) => (bit === '?' ? known[node] : bit)).join('');
    },
  },
  timer: {
    relay: (me, node) => sendKnown(me, node, 2),
    decide(me, node) {
      const count = (bit: string): number => [...me.known].filter((one) => one === bit).length;
      node.decide(count('1') > count('0') ? 1 : 0);
    },
  },
});

/** One node has the input 0, and the others have 1. */
interface RelayCase {
  readonly zero: number;
  /** The node that must decide differently from the others. */
  readonly dissenter: number;
}

/**
 * The fewest lost messages that make one node of a two-round vote decide differently from the others.
 *
 * @param name the student's name, which selects the case
 */
export const breakRelayVote = assignment({
  name: 'breakRelayVote',
  points: 3,
  hints: [
    'Without loss, every node decides 1. Which inputs may the chosen node know if it is to decide 0?',
    'Pick one input to hide from it, and list every path by which that input can reach it in two rounds.',
  ],
  checks: (answer: () => readonly string[], name?: string) =>
    checkStudentCase<RelayCase>('3.5', name, {
      usual: { zero: 0, dissenter: 2 },
      own: (draw) => ({ zero: draw(3), dissenter: draw(3) }),
      task: (one) => ({
        text: `the inputs of A, B and C are ${listInputs(one).join(', ')}, and ${LETTERS[one.dissenter]} must decide differently from the other two.`,
      }),
      finding: (one) => {
        requireFunction(answer, 'relayLosses()');
        return checkLosses(callAnswer('relayLosses', answer), one);
      },
    }),
});

const listInputs = ({ zero }: RelayCase): number[] => LETTERS.map((_, node) => (node === zero ? 0 : 1));

function checkLosses(lost: unknown, relayCase: RelayCase): Finding {
  const inputs = listInputs(relayCase);
  const vote = system({ name: 'relay vote', nodes: 3, role: relayVote, inputs });
  const run = runWithout(
    vote,
    lost,
    'relayLosses()',
    (from, to, round) => `${LETTERS[from]}${LETTERS[to]}${round}`,
  );
  const evidence = {
    run,
    names: inputs.map((bit, node) => `${LETTERS[node]}, bit ${bit}`),
    diagram: { label: 'known', timerNames: false },
  };
  const { dissenter } = relayCase;
  const who = LETTERS[dissenter];
  const decisions = run.end.nodes.map(({ decided }) => decided);
  const outcome = `${formatList(decisions.map((value, node) => `${LETTERS[node]} decides ${value}`))}.`;
  const losses = run.messages.filter((message) => message.lost).length;

  if (decisions.every((value, node) => node === dissenter || value !== decisions[dissenter])) {
    if (losses > FEWEST_LOSSES)
      return {
        verdict: 'wrong',
        share: 2 / 3,
        message: `${outcome} But fewer than ${losses} losses are enough.`,
        ...evidence,
      };
    const message = `${outcome} The second round raises the number of losses that break the vote from one to three, but cannot make it safe.`;
    return { verdict: 'right', message, ...evidence };
  }
  const { known } = run.end.nodes.map(({ state }) => state)[dissenter] as Voter;
  const isCutOff = (from: number): boolean =>
    from !== dissenter && run.messages.every((one) => one.from !== from || one.to !== dissenter || one.lost);
  const relayed = LETTERS.find((_, node) => isCutOff(node) && known[node] !== '?');
  if (relayed !== undefined && decisions[dissenter] === 1) {
    const message = `${outcome} ${who} gets no message from ${relayed}, but the third node relays ${relayed}'s input in round 2.`;
    return { verdict: 'known mistake', message, ...evidence };
  }
  return {
    verdict: 'wrong',
    message: `${outcome} ${who} must differ from both others. Each arrow shows the inputs of A, B and C that its sender knows.`,
    ...evidence,
  };
}
