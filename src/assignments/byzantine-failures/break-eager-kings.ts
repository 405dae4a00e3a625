import { run } from '../../engines/simulate/run.js';
import { inRounds, type RoundMessage } from '../../model/in-rounds.js';
import { machine } from '../../model/machine/machine.js';
import type { AnyRole } from '../../model/role.js';
import { system } from '../../model/system.js';
import type { Bit } from '../../protocols/consensus/naive-protocols.js';
import { listNodes } from '../../util/algorithms/collections.js';
import { formatList } from '../../util/text/format-text.js';
import { assignment } from '../authoring/assignment.js';
import {
  AnswerError,
  type Finding,
  formatEntries,
  requireFields,
  requireFunction,
  wrongField,
} from '../shared/feedback.js';

const NAMES = ['A', 'B', 'C', 'D'];
const QUORUM = 3;
const ROUNDS = 6;
const ROUND_MS = 2;
const EXAMPLE = "{ traitor: 'B', inputs: [0, 0, 1], says: [[1, 1, 0], [0, null, 1]] }";

/** A run with one traitor. Each list of bits has an entry for each loyal node, in alphabetical order. */
export interface KingAttack {
  readonly traitor: string;
  readonly inputs: readonly Bit[];
  /** What the traitor says in each round. It is silent where an entry is null, and after the last list. */
  readonly says: readonly (readonly (Bit | null)[])[];
}

/** The phase king of notebook 09, in which a node decides as soon as it is sure. */
const eagerNode = inRounds({
  rounds: ROUNDS,
  roundLength: ROUND_MS,
  values: [0, 1],
  state: ({ input }) => ({ bit: input as number | null, isSure: false, hasDecided: false }),
  send: (me, round, node) => (round % 3 !== 0 || node.id === round / 3 - 1 ? me.bit : null),
  receive(me, heard, round, node) {
    const countVotes = (bit: number): number => heard.filter((one) => one === bit).length;
    const winner = countVotes(1) > countVotes(0) ? 1 : 0;
    const hasQuorum = countVotes(winner) >= QUORUM;
    if (round % 3 === 1) me.bit = hasQuorum ? winner : null;
    else if (round % 3 === 2) {
      me.bit = winner;
      me.isSure = hasQuorum;
    } else if (!me.isSure) me.bit = heard[round / 3 - 1] ?? me.bit;

    if (me.hasDecided || !(me.isSure || round === ROUNDS)) return;
    me.hasDecided = true;
    node.decide(me.bit);
  },
});

const createTraitor = (says: KingAttack['says'], loyal: readonly number[]): AnyRole =>
  machine<{ round: number }, RoundMessage>({
    state: () => ({ round: 0 }),
    start(_, node) {
      node.setTimer('speak', 0);
    },
    timer: {
      speak(me, node) {
        me.round += 1;
        for (const [i, to] of loyal.entries()) {
          const value = says[me.round - 1]?.[i] ?? null;
          if (value !== null) node.send(to, { type: 'Say', round: me.round, value });
        }
        if (me.round < says.length) node.setTimer('speak', ROUND_MS);
      },
    },
  });

const isTriple = (list: unknown, allowed: readonly unknown[]): boolean =>
  Array.isArray(list) && list.length === 3 && [...list].every((one) => allowed.includes(one));

function requireAttack(answer: unknown): KingAttack {
  const { traitor, inputs, says } = requireFields(
    answer,
    `the traitor's name, three inputs and a list for each round, such as ${EXAMPLE}`,
  );
  if (!NAMES.includes(traitor as string))
    throw wrongField('traitor', "the traitor's name, 'A', 'B', 'C' or 'D'", traitor);
  if (!isTriple(inputs, [0, 1]))
    throw wrongField(
      'inputs',
      'a list with 0 or 1 for each of the three loyal nodes, and none for the traitor',
      inputs,
    );
  if (!Array.isArray(says))
    throw wrongField('says', 'a list for each round, such as [[1, 1, 0], [0, null, 1]]', says);
  if (says.length > ROUNDS)
    throw new AnswerError(`The protocol has ${ROUNDS} rounds, but \`says\` has ${says.length} lists.`);
  const invalid = says.findIndex((said) => !isTriple(said, [0, 1, null]));
  if (invalid === -1) return answer as KingAttack;
  throw new AnswerError(
    `The list for round ${invalid + 1} needs 0, 1 or null for each of the three loyal nodes, but is ${formatEntries(says[invalid])}.`,
  );
}

function checkAttack({ traitor, inputs, says }: KingAttack): Finding {
  const loyal = listNodes(NAMES.length).filter((id) => NAMES[id] !== traitor);
  const attacked = run(
    system({
      name: 'eager phase king',
      nodes: NAMES.length,
      role: eagerNode,
      inputs: NAMES.map((_, id) => inputs[loyal.indexOf(id)] ?? 0),
      faults: { byzantine: { [NAMES.indexOf(traitor)]: createTraitor(says, loyal) } },
    }),
  );
  const evidence = { run: attacked, names: NAMES };
  const decisions = loyal.map((id) => attacked.end.nodes[id]?.decided);
  if (new Set(decisions).size === 1)
    return { verdict: 'wrong', message: `All loyal nodes decide ${decisions[0]}.`, ...evidence };
  const outcome = formatList(loyal.map((id, i) => `${NAMES[id]} decides ${decisions[i]}`));
  return { verdict: 'right', message: `${outcome}, which violates agreement.`, ...evidence };
}

/** Inputs and lies that split a phase king whose nodes decide as soon as they are sure. */
export const breakEagerKings = assignment<() => KingAttack>({
  name: 'breakEagerKings',
  points: 2,
  checks: (answer) => {
    requireFunction(answer, 'myLies()');
    return checkAttack(requireAttack(answer()));
  },
});
