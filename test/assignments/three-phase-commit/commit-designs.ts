/* Right answers to the design of a commit protocol. Each defines the argument of `inRounds`. */

export const SPREAD_READY = `const define = (nodes: number, crashes: number) => ({
  rounds: crashes + 2,
  roundName: (round: number) => (round === 1 ? 'votes' : 'relays'),
  values: ['yes', 'ready'],
  state: ({ input }: any) => ({ said: input === 'yes' ? 'yes' : null }),
  send: (me: any) => me.said,
  receive(me: any, heard: unknown[], round: number, node: any) {
    const isUnanimous = !heard.includes(null);
    if (round === 1) me.said = isUnanimous ? 'ready' : null;
    else if (heard.includes('ready')) me.said = 'ready';
    if (round === 2 && isUnanimous) node.decide('commit');
    if (round === crashes + 2) node.decide(me.said === 'ready' ? 'commit' : 'abort');
  },
});`;

const SPREAD_DOUBT = `const define = (nodes: number, crashes: number) => ({
  rounds: crashes + 1,
  values: ['yes', 'no'],
  state: ({ input }: any) => ({ vote: input }),
  send: (me: any) => me.vote,
  receive(me: any, heard: unknown[], round: number, node: any) {
    if (heard.includes('no') || (round === 1 && heard.includes(null))) me.vote = 'no';
    if (round > 1 && heard.every((vote) => vote === 'yes')) node.decide('commit');
    if (round > crashes) node.decide(me.vote === 'yes' ? 'commit' : 'abort');
  },
});`;

const FOLLOW_LEADERS = `const define = (nodes: number, crashes: number) => ({
  rounds: crashes + 2,
  values: ['commit', 'abort'],
  state: ({ input }: any) => ({ plan: input === 'yes' ? 'commit' : 'abort' }),
  send: (me: any, round: number, node: any) => (round <= 2 || node.id === round - 2 ? me.plan : null),
  receive(me: any, heard: unknown[], round: number, node: any) {
    const isUnanimous = heard.every((plan) => plan === 'commit');
    if (round === 1) me.plan = isUnanimous ? 'commit' : 'abort';
    else me.plan = heard[round - 2] ?? me.plan;
    if ((round === 2 && isUnanimous) || round === crashes + 2) node.decide(me.plan);
  },
});`;

export const COMMIT_DESIGNS = {
  'spreads ready': SPREAD_READY,
  'spreads doubt': SPREAD_DOUBT,
  'follows one leader in each round': FOLLOW_LEADERS,
};

/** Commits in round 2 if it hears more nodes that are ready than `threshold`. */
export const commitAbove = (threshold: string): string =>
  SPREAD_READY.replace('2 && isUnanimous', `2 && heard.filter(Boolean).length > ${threshold}`);

/** These are right at the sizes that earn points, but not at all sizes. */
export const COMMIT_RIVALS = {
  'commits if most are ready': commitAbove('nodes / 2'),
  'takes at most four rounds': SPREAD_READY.replaceAll('crashes + 2', 'Math.min(crashes + 2, 4)'),
  'spreads doubt for at most four rounds': SPREAD_DOUBT.replace(/crashes(?!:)/g, 'Math.min(crashes, 3)'),
};
