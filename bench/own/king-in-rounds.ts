/* A student's phase king in rounds, and a plain loop over its handlers. */
import type { RoundContext } from 'quorumlab';

interface Size {
  readonly nodes: number;
  /** The number of traitors that the protocol tolerates. */
  readonly depth: number;
  readonly traitors: number;
}

export const SIZES: { readonly [name: string]: Size } = {
  '5 nodes, no traitor': { nodes: 5, depth: 1, traitors: 0 },
  '5 nodes, one traitor': { nodes: 5, depth: 1, traitors: 1 },
  '7 nodes, one traitor': { nodes: 7, depth: 1, traitors: 1 },
  '9 nodes, two traitors': { nodes: 9, depth: 2, traitors: 2 },
};

interface State {
  bit: number;
  isSure: boolean;
}

type Heard = (number | null)[];

const count = (heard: Heard, bit: number): number => heard.filter((one) => one === bit).length;

export const defineKing = (depth: number) => ({
  rounds: 2 * (depth + 1),
  values: [0, 1],
  state: ({ input }: { input: unknown }): State => ({ bit: input as number, isSure: false }),
  send: (me: State, round: number, node: RoundContext): number | null =>
    round % 2 === 1 || node.id === round / 2 - 1 ? me.bit : null,
  receive(me: State, heard: Heard, round: number, node: RoundContext): void {
    if (round % 2 === 1) {
      me.bit = count(heard, 1) > node.nodes / 2 ? 1 : 0;
      me.isSure = count(heard, me.bit) > node.nodes / 2 + depth;
    } else if (!me.isSure) me.bit = heard[round / 2 - 1] ?? 0;
    if (round === 2 * (depth + 1)) node.decide(me.bit);
  },
});

/** Returns the rate of success against traitors that always say 0. It searches for no attack, and checks nothing. */
export function runPlainRounds({ nodes, depth, traitors }: Size, loss: number, trials: number): number {
  const { rounds, state, send, receive } = defineKing(depth);
  const decided: unknown[] = [];
  const contexts = Array.from({ length: nodes }, (_, id): RoundContext => {
    const decide = (value: unknown): void => {
      decided[id] = value;
    };
    return { id, nodes, input: 1, decide };
  });
  let successes = 0;
  for (let trial = 0; trial < trials; trial++) {
    const states = contexts.map(() => state({ input: 1 }));
    for (let round = 1; round <= rounds; round++) {
      const said = states.map((me, id) => (id < traitors ? 0 : send(me, round, contexts[id]!)));
      for (let id = traitors; id < nodes; id++) {
        const arrives = (from: number): boolean => from < traitors || from === id || Math.random() >= loss;
        const heard = said.map((value, from) => (arrives(from) ? value : null));
        receive(states[id]!, heard, round, contexts[id]!);
      }
    }
    successes += Number(decided.slice(traitors).every((bit) => bit === 1));
  }
  return successes / trials;
}
