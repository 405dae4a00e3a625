/* Complete small programs, which follow the error for a malformed protocol or property. */

import { ArgumentError } from '../util/arguments/errors.js';

export const MACHINE_EXAMPLE = `const role = machine({
  state: () => ({ votes: 0 }),
  start(me, node) {
    node.toEveryone({ type: 'Vote', bit: node.input });
  },
  on: {
    Vote(me, vote, from, node) {
      me.votes += 1;
      if (from === 0) node.decide(vote.bit);
    },
  },
});
const mine = system({ nodes: 3, role, inputs: [0, 1, 1], measures: { votes: (end) => end.nodes[1].state.votes } });
const rows = compare(mine, { loss: [0, 0.1] }, { properties: [consistency, termination] });`;

export const ROUNDS_EXAMPLE = `const role = inRounds({
  rounds: 1,
  values: [0, 1],
  state: ({ input }) => ({ bit: input }),
  send: (me) => me.bit,
  receive(me, heard, round, node) {
    node.decide(heard.includes(0) ? 0 : 1);
  },
});
const rows = compare(system({ nodes: 3, role, inputs: [0, 1, 1] }), { loss: [0, 0.1] });`;

export const PROPERTY_EXAMPLE = `const neverTwo = always('nobody decides 2', (end) => end.nodes.every((node) => node.decided !== 2));
const someone = atEnd('somebody decides', (end) => end.nodes.some((node) => node.decided !== undefined));
const rows = compare(paxosRound, { nodes: 3, loss: [0, 0.1] }, { properties: [neverTwo, someone] });`;

export const formatExample = (example: string): string =>
  `\nA complete example:\n${example.replace(/^/gm, '  ')}`;

/** Runs a check of a definition, and adds an example to the ArgumentError that it may throw. */
export function checkWithExample<Result>(example: string, check: () => Result): Result {
  try {
    return check();
  } catch (error) {
    if (!(error instanceof ArgumentError)) throw error;
    throw new ArgumentError(error.message + formatExample(example));
  }
}
