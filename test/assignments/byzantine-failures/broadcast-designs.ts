/* Answers to the assignment broadcastInRounds. Each cell declares `define`, which returns the options of `inRounds` for a size. */

const TALLY = `function tally(heard) {
  const zeros = heard.filter((bit) => bit === 0).length;
  const ones = heard.filter((bit) => bit === 1).length;
  return ones > zeros ? { winner: 1, votes: ones } : { winner: 0, votes: zeros };
}`;

/** The commander is the first king, and the lieutenants 1 to k follow. */
export const COMMANDER_FIRST = `${TALLY}
function define({ nodes, traitors }) {
  const quorum = nodes - traitors;
  const rounds = 3 * traitors + 1;
  return {
    rounds,
    values: [0, 1],
    state: ({ input }) => ({ bit: input ?? 0, isSure: false }),
    send: (me, round, node) => (round % 3 !== 1 || node.id === (round - 1) / 3 ? me.bit : null),
    receive(me, heard, round, node) {
      const { winner, votes } = tally(heard);
      if (round % 3 === 2) me.bit = votes >= quorum ? winner : null;
      else if (round % 3 === 0) {
        me.bit = winner;
        me.isSure = votes >= quorum;
      } else if (!me.isSure) me.bit = heard[(round - 1) / 3] ?? me.bit;
      if (round === rounds) node.decide(me.bit);
    },
  };
}`;

/** The thresholds of Berman, Garay and Perry, with an explicit abstention. The last nodes are the kings. */
const PROPOSALS = `function define({ nodes, traitors }) {
  const findKing = (round) => (round === 1 ? 0 : nodes - (round - 1) / 3);
  return {
    rounds: 3 * traitors + 1,
    values: [0, 1, 'unsure'],
    state: ({ input }) => ({ bit: input ?? 1, proposal: 'unsure', isSure: false }),
    send(me, round, node) {
      if (round % 3 === 0) return me.proposal;
      return round % 3 === 2 || node.id === findKing(round) ? me.bit : null;
    },
    receive(me, heard, round, node) {
      const find = (most) => [0, 1].find((bit) => heard.filter((one) => one === bit).length > most);
      if (round % 3 === 2) me.proposal = find((nodes + traitors) / 2) ?? 'unsure';
      else if (round % 3 === 0) {
        me.bit = find(traitors) ?? me.bit;
        me.isSure = find(2 * traitors) !== undefined;
        me.proposal = 'unsure';
      } else if (!me.isSure) me.bit = heard[findKing(round)] === 0 ? 0 : 1;
      if (round === 3 * traitors + 1) node.decide(me.bit);
    },
  };
}`;

/** With one traitor, the lieutenants relay the order and take the majority. With more, the commander is the first king. */
const RELAYS = `${COMMANDER_FIRST.replace('function define', 'function defineKings')}
function define(size) {
  if (size.traitors > 1) return defineKings(size);
  return {
    rounds: 2,
    values: [0, 1],
    state: ({ input }) => ({ order: input }),
    send: (me) => me.order,
    receive(me, heard, round, node) {
      if (round === 1) me.order = heard[0] ?? 0;
      else node.decide(node.id === 0 ? me.order : tally(heard.slice(1)).winner);
    },
  };
}`;

export const BROADCAST_DESIGNS = {
  'the commander as the first king': COMMANDER_FIRST,
  'proposals with other thresholds': PROPOSALS,
  'relays against one traitor': RELAYS,
};

const withThresholds = (first: string, second: string): string =>
  COMMANDER_FIRST.replace('quorum ? winner', `${first} ? winner`).replace(
    'votes >= quorum;',
    `votes >= ${second};`,
  );

/** These are right at the sizes that earn points, but not at all sizes. */
export const BROADCAST_RIVALS = {
  'needs n / 2 + 1 in both votes': withThresholds('nodes / 2 + 1', 'nodes / 2 + 1'),
  'needs 2k + 1 in the first vote': withThresholds('2 * traitors + 1', 'quorum'),
  'needs (n + k) / 2 in the first vote': withThresholds('(nodes + traitors) / 2', 'quorum'),
  'needs half and k more in the first vote': withThresholds('Math.floor(nodes / 2) + traitors', 'quorum'),
  'needs n / 2 + 1 in the second vote': withThresholds('quorum', 'nodes / 2 + 1'),
  'has the last nodes as kings, and needs 2k + 1 in the first vote': PROPOSALS.replace(
    '(nodes + traitors) / 2',
    'traitors === 1 ? nodes - 2 : 2 * traitors',
  ),
};
