import { inRounds } from '../../../src/index.js';

/** Talks in every round, and in the last one decides what `choose` returns, unless that is undefined. */
export const waiting = (rounds: number, choose: (input: number) => number | undefined = () => 0) =>
  inRounds({
    rounds,
    values: [0, 1],
    send: () => 0,
    receive(_me, _heard, round, node) {
      // A system needs inputs only if `choose` takes one.
      const choice = round === rounds ? choose(choose.length > 0 ? node.input : 0) : undefined;
      if (choice !== undefined) node.decide(choice);
    },
  });
