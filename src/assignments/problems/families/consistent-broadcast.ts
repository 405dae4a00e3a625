/**
 * Byzantine consistent broadcast by echoes (Cachin, Guerraoui and Rodrigues 2011, section 3.10): its harmless variations,
 * its fault ideas, and what a repair must keep. Only two nodes count echoes, which keeps the search exhaustive.
 */

import { formatList } from '../../../util/text/format-text.js';
import type { Picker } from '../../shared/per-student-questions.js';
import {
  type FaultIdea,
  type ProblemFamily,
  type ProtocolFeature,
  type ProtocolVariant,
  selectLines,
} from '../family.js';

export interface BroadcastChoices {
  /** The witness and the receiver to which the options apply. Applying them to all would make the search too large. */
  readonly witness: 'A' | 'B' | 'C';
  readonly receiver: 'X' | 'Y';
  /** The value that a witness echoes if it tires of waiting. */
  readonly fallback: 'attack' | 'retreat';
  /** The witness may restart, and then repeats its echo. */
  readonly restarts: boolean;
  /** The witness has a timeout. */
  readonly defaults: boolean;
  /** Another witness passes the sender's value on to the witness. */
  readonly forwards: boolean;
  /** The receiver asks the witness to repeat its echo. */
  readonly asks: boolean;
  /** The receiver tells the other receiver its decision. */
  readonly announces: boolean;
}

const LOYAL = ['A', 'B', 'C'];
const VALUES = ['attack', 'retreat'];

const getForwarder = ({ witness }: BroadcastChoices): string => (witness === 'A' ? 'B' : 'A');
const getListener = ({ receiver }: BroadcastChoices): string => (receiver === 'X' ? 'Y' : 'X');

function writeSource(choices: BroadcastChoices): string {
  const { witness, receiver, fallback } = choices;
  const template = `
import { machine, type Context } from 'quorumlab';

type Choice = 'attack' | 'retreat';
type Message =
#if forwards
  | { type: 'Forward'; value: Choice }
#end
#if asks
  | { type: 'Repeat' }
#end
#if announces
  | { type: 'Done'; value: Choice }
#end
  | { type: 'Initial'; value: Choice }
  | { type: 'Echo'; value: Choice };
type Witness = { backed: Choice | null };
type Receiver = { votes: Record<Choice, number[]>; finished: boolean };
type Node = Context<Message>;

// The sender S is also a witness.
const [S, A, B, C, X, Y] = [0, 1, 2, 3, 4, 5];
const WITNESSES = [S, A, B, C];
const TRAITORS = 1;

function isQuorum(nodes: number[]) {
  return nodes.length > (WITNESSES.length + TRAITORS) / 2;
}

function tellReceivers(node: Node, value: Choice) {
  node.send(X, { type: 'Echo', value });
  node.send(Y, { type: 'Echo', value });
}

const witness = machine<Witness, Message>({
  state: () => ({ backed: null }),
  stable: ['backed'],
#if restarts
  recover(me, node) {
    if (me.backed !== null) tellReceivers(node, me.backed);
  },
#end
#if defaults
  start(me, node) {
    if (node.id === ${witness}) node.setTimer('patience', 10);
  },
  timer: {
    patience(me, node) {
      if (me.backed !== null) return;
      me.backed = '${fallback}';
      tellReceivers(node, '${fallback}');
    },
  },
#end
  on: {
    Initial(me, { value }, from, node) {
      if (from !== S || me.backed !== null) return;
      me.backed = value;
      tellReceivers(node, value);
#if forwards
      if (node.id === ${getForwarder(choices)}) node.send(${witness}, { type: 'Forward', value });
#end
    },
#if forwards
    Forward(me, { value }, from, node) {
      if (me.backed !== null) return;
      me.backed = value;
      tellReceivers(node, value);
    },
#end
#if asks
    Repeat(me, message, from, node) {
      if (me.backed === null) return;
      node.send(from, { type: 'Echo', value: me.backed });
    },
#end
  },
});

function finish(me: Receiver, node: Node, value: Choice) {
  me.finished = true;
  me.votes = { attack: [], retreat: [] };
  node.decide(value);
#if announces
  if (node.id === ${receiver}) node.send(${getListener(choices)}, { type: 'Done', value });
#end
}

const receiver = machine<Receiver, Message>({
  state: () => ({ votes: { attack: [], retreat: [] }, finished: false }),
#if asks
  start(me, node) {
    if (node.id === ${receiver}) node.setTimer('remind', 20);
  },
  timer: {
    remind(me, node) {
      if (me.finished) return;
      node.send(${witness}, { type: 'Repeat' });
    },
  },
#end
  on: {
    Echo(me, { value }, from, node) {
      if (me.finished) return;
      const heard = [...me.votes.attack, ...me.votes.retreat];
      if (heard.includes(from)) return;
      me.votes[value] = [...me.votes[value], from].sort();
      if (isQuorum(me.votes[value])) finish(me, node, value);
    },
#if announces
    Done(me, { value }, from, node) {
      if (me.finished || node.id !== ${getListener(choices)}) return;
      if (from === ${receiver}) finish(me, node, value);
    },
#end
  },
});`;
  return selectLines(template, { ...choices });
}

function listFeatures(choices: BroadcastChoices): ProtocolFeature[] {
  const { witness, receiver, fallback } = choices;
  const all = LOYAL.join(', ');
  const others = LOYAL.filter((name) => name !== witness).join(', ');
  const features: ProtocolFeature[] = [];
  const add = (text: string, ...script: string[]): void => void features.push({ text, script });

  for (const value of VALUES) {
    const inform = (names: string): string => `S -> ${names}: Initial ${value}`;
    const count = (names: string): string => `${names} -> X, Y: Echo ${value}`;
    for (const silent of ['S', ...LOYAL]) {
      const quorum = ['S', ...LOYAL].filter((name) => name !== silent);
      for (const order of [quorum, quorum.toReversed()])
        add(
          'A receiver can decide although any one witness stays silent.',
          inform(all),
          count(order.join(', ')),
        );
    }
    const opposite = VALUES.find((other) => other !== value);
    add(
      'One conflicting Echo does not keep a receiver from deciding.',
      inform(all),
      `S -> X, Y: Echo ${opposite}`,
      count(all),
    );
    if (choices.restarts) {
      const restart = [`${witness} crashes`, `${witness} recovers`];
      const text = `After a restart, ${witness} repeats its Echo.`;
      add(text, inform(all), `${witness} -x X, Y: Echo`, ...restart, count(all));
    }
    if (choices.defaults && value === fallback)
      add(
        `If ${witness} times out before it has a value, it backs ${fallback}.`,
        `${witness} times out`,
        inform(others),
        count(all),
      );
    if (choices.forwards)
      add(
        'Forward makes up for a lost Initial.',
        inform(others),
        `${getForwarder(choices)} -> ${witness}: Forward`,
        count(all),
      );
    if (choices.asks) {
      const reminder = [`${receiver} times out`, `${receiver} -> ${witness}: Repeat`];
      add(
        'Repeat makes up for a lost Echo.',
        inform(all),
        `${witness} -x ${receiver}: Echo`,
        ...reminder,
        count(all),
      );
    }
    if (choices.announces) {
      const listener = getListener(choices);
      add(
        `${listener} can learn the decision from ${receiver}.`,
        inform(all),
        `${all} -> ${receiver}: Echo`,
        `${receiver} -> ${listener}: Done`,
      );
    }
  }
  return features;
}

const THRESHOLD = 'nodes.length > (WITNESSES.length + TRAITORS) / 2';
const FORWARDED = 'Forward(me, { value }, from, node) {\n      ';
const GUARD = 'if (me.backed !== null) return;\n      ';
const REPEATING =
  "if (me.backed === null) return;\n      node.send(from, { type: 'Echo', value: me.backed });";
const TWO_QUORUMS = 'so each value gets a quorum with the help of the traitor.';

const IDEAS: FaultIdea[] = [
  {
    fault: 'Two quorums need not have a loyal witness in common.',
    effect: 'The traitor splits the loyal witnesses, and completes a different quorum at each receiver.',
    edits: [
      [THRESHOLD, 'nodes.length >= WITNESSES.length / 2'],
      [THRESHOLD, 'nodes.length >= TRAITORS + 1'],
      [THRESHOLD, 'nodes.length >= WITNESSES.length - 2 * TRAITORS'],
    ],
  },
  {
    fault: 'A receiver counts one witness twice.',
    effect: 'The traitor repeats its Echo, so a receiver decides without a real quorum.',
    edits: [
      [
        'const heard = [...me.votes.attack, ...me.votes.retreat];\n      if (heard.includes(from))',
        "const other = value === 'attack' ? 'retreat' : 'attack';\n      if (me.votes[other].includes(from))",
      ],
    ],
  },
  {
    fault: 'A witness lets a second Initial change its value.',
    effect: `The sender has one loyal witness back both values, ${TWO_QUORUMS}`,
    edits: [
      ['from !== S || me.backed !== null', "from !== S || me.backed === value || me.backed === 'attack'"],
      ['from !== S || me.backed !== null', "from !== S || me.backed === value || me.backed === 'retreat'"],
    ],
  },
  {
    fault: 'A witness forgets in a restart which value it has backed.',
    effect: `It then backs the other value too, ${TWO_QUORUMS}`,
    edits: [["  stable: ['backed'],\n  recover", '  recover']],
  },
  {
    fault: 'A restarted witness backs a default value without recording it.',
    effect: `A later Initial makes it back the other value too, ${TWO_QUORUMS}`,
    edits: VALUES.map((value) => [
      'if (me.backed !== null) tellReceivers(node, me.backed);',
      `tellReceivers(node, me.backed ?? '${value}');`,
    ]),
  },
  {
    fault: 'A witness backs the default at its timeout, although it has backed another value.',
    effect: `One loyal witness votes for both values, ${TWO_QUORUMS}`,
    edits: VALUES.map((value) => [
      `${GUARD}me.backed = '${value}';`,
      `if (me.backed === '${value}') return;\n      me.backed = '${value}';`,
    ]),
  },
  {
    fault: 'A witness does not record the default that it backs at its timeout.',
    effect: `A later Initial makes it back the other value too, ${TWO_QUORUMS}`,
    edits: VALUES.map((value) => [`      me.backed = '${value}';\n`, '']),
  },
  {
    fault: 'A witness backs a forwarded value, although it has backed another.',
    effect: `The sender reaches that witness directly and through another, ${TWO_QUORUMS}`,
    edits: [[FORWARDED + GUARD, `${FORWARDED}if (me.backed === value) return;\n      `]],
  },
  {
    fault: 'A witness does not record a forwarded value that it backs.',
    effect: `A later Initial makes it back the other value too, ${TWO_QUORUMS}`,
    edits: [[`${FORWARDED}${GUARD}me.backed = value;\n      `, FORWARDED + GUARD]],
  },
  {
    fault: 'A witness without a value answers Repeat with a default, and does not record it.',
    effect: `A later Initial makes it back the other value too, ${TWO_QUORUMS}`,
    edits: VALUES.map((value) => [
      REPEATING,
      `node.send(from, { type: 'Echo', value: me.backed ?? '${value}' });`,
    ]),
  },
  {
    fault: 'A receiver believes Done from any node.',
    effect: 'The traitor lets one receiver decide by a quorum, and announces the opposite to the other.',
    edits: ['X', 'Y'].map((receiver) => [`if (from === ${receiver}) finish(`, 'finish(']),
  },
  {
    fault: 'At its timeout, a receiver settles for less than a quorum.',
    effect:
      'Those votes show only that one loyal witness backs the value, and the other value can still get a quorum.',
    edits: VALUES.map((value) => [
      'if (me.finished) return;\n      node.send(',
      `if (me.finished) return;\n      if (me.votes.${value}.length > TRAITORS) finish(me, node, '${value}');\n      else node.send(`,
    ]),
  },
];

function choose(pick: Picker): BroadcastChoices {
  for (;;) {
    const choices = {
      witness: pick(['A', 'B', 'C']),
      receiver: pick(['X', 'Y']),
      fallback: pick(['attack', 'retreat']),
      restarts: pick([false, true]),
      defaults: pick([false, true]),
      forwards: pick([false, true]),
      asks: pick([false, true]),
      announces: pick([false, true]),
    };
    // Without an option, the textbook protocol would be a repair. With many, the search is too large.
    const options = Object.values(choices).filter((choice) => choice === true).length;
    if (options === 2 && !(choices.restarts && choices.asks)) return choices;
  }
}

export function createBroadcastVariant(choices: BroadcastChoices): ProtocolVariant {
  const witnesses = ['S', ...LOYAL];
  const types = ['Initial', 'Echo', ...(choices.announces ? ['Done'] : [])];
  const restart = { crash: { nodes: [witnesses.indexOf(choices.witness)], atMost: 1 }, recover: 1 };
  const crashes = choices.restarts
    ? `Witness ${choices.witness} may crash and restart, once; only its stable fields survive.`
    : 'Nobody crashes.';
  return {
    source: writeSource(choices),
    model: `The protocol is the first half of reliable broadcast: the witnesses echo the sender's value, so that a lying sender cannot make the receivers decide differently. X and Y are the receivers, and the others are witnesses. The sender S is a traitor: it can send ${formatList(types)} with either value, to any node and any number of times, but only in its own name. ${crashes}`,
    nodes: [
      ...witnesses.map((name) => ({ name, role: 'witness' })),
      ...['X', 'Y'].map((name) => ({ name, role: 'receiver' })),
    ],
    faults: {
      byzantine: { 0: types.flatMap((type) => VALUES.map((value) => ({ type, value }))) },
      ...(choices.restarts && restart),
    },
    values: VALUES,
    features: listFeatures(choices),
    quorums: '3 of 4 witnesses',
  };
}

/** On a sheet, a constant that no line uses would point at the fault. */
const EXAM_IDEAS: FaultIdea[] = [
  {
    ...(IDEAS[0] as FaultIdea),
    edits: [
      [THRESHOLD, 'nodes.length > (WITNESSES.length - TRAITORS) / 2'],
      [THRESHOLD, 'nodes.length >= WITNESSES.length - 2 * TRAITORS'],
    ],
  },
  ...IDEAS.slice(1),
];

export const broadcastFamily: ProblemFamily = {
  name: 'broadcast',
  title: 'Byzantine broadcast by echoes',
  variant: (pick) => createBroadcastVariant(choose(pick)),
  ideas: IDEAS,
  moves: [6, 12],
  vocabularies: [
    ['Initial', 'Echo', 'Forward', 'Repeat', 'Done', 'attack', 'retreat'],
    ['Order', 'Confirm', 'Relay', 'Again', 'Settled', 'buy', 'sell'],
    ['Propose', 'Vote', 'Gossip', 'Remind', 'Final', 'north', 'south'],
    ['Submit', 'Attest', 'Pass', 'Query', 'Result', 'red', 'blue'],
    ['Offer', 'Endorse', 'Share', 'Poll', 'Chosen', 'train', 'ferry'],
    ['Claim', 'Vouch', 'Copy', 'Ask', 'Verdict', 'apple', 'pear'],
  ],
  exam: { ideas: EXAM_IDEAS },
};
