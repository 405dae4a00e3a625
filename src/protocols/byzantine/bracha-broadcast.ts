import { type Action, decide, toEveryone } from '../../model/actions.js';
import { type Role, role, type Self } from '../../model/role.js';
import { type Voters, withVoter } from '../../model/voter-set.js';
import { checkBoolean, checkInteger, checkOptionNames } from '../../util/arguments/argument-checks.js';
import { type Bit, isBit } from '../consensus/naive-protocols.js';

/*
 * Reliable broadcast (G. Bracha, "Asynchronous Byzantine agreement protocols", Information and Computation 75 (1987)).
 * Node 0 broadcasts a bit. The protocol is asynchronous: nodes wait for quorums, never for timeouts. With k traitors
 * among more than 3k nodes, either all loyal nodes deliver the same bit or none delivers. If node 0 is loyal, they
 * deliver its bit.
 *
 * 1. The sender sends Initial to everyone.
 * 2. On Initial, or Echo from more than (n + k)/2 nodes, or Ready from k + 1: send Echo to everyone, once.
 * 3. On Echo from more than (n + k)/2 nodes, or Ready from k + 1: send Ready to everyone, once.
 * 4. On Ready from 2k + 1 nodes: deliver, once.
 */

export type BrachaMessage =
  | { readonly type: 'Initial'; readonly bit: Bit }
  | { readonly type: 'Echo'; readonly bit: Bit }
  | { readonly type: 'Ready'; readonly bit: Bit };

export const SENDER = 0;

export interface BrachaNode {
  /** The sender's bit; null for all others. */
  readonly input: Bit | null;
  readonly echoed: boolean;
  readonly ready: boolean;
  /** The senders of Echo and of Ready, indexed by bit. */
  readonly echoes: readonly [Voters, Voters];
  readonly readies: readonly [Voters, Voters];
}

/**
 * Creates a node of Bracha's reliable broadcast. Node 0 is the sender, and its input is the bit. A node delivers by
 * deciding.
 *
 * @param traitors k, the number of traitors to tolerate
 * @param options.amplify false for a broken control, in which Ready messages make no node ready. It violates totality.
 *   Default: true.
 * @throws ArgumentError unless `traitors` is an integer of at least 0, or for an invalid option
 * @example
 * const four = system({ nodes: 4, role: brachaNode(1), inputs: [1, null, null, null] });
 * const { end, messages } = run(four);
 * end.nodes.map(({ decided }) => decided)   // [1, 1, 1, 1]
 * messages.length                           // 27
 */
export function brachaNode(
  traitors: number,
  options: { readonly amplify?: boolean } = {},
): Role<BrachaNode, BrachaMessage, Bit> {
  checkInteger('traitors of brachaNode', traitors, 0);
  checkOptionNames('brachaNode', options, ['amplify']);
  const amplify = checkBoolean('amplify of brachaNode', options.amplify ?? true);
  /** Applies rules 2 to 4 after a message about `bit`. */
  const react = (me: BrachaNode, bit: Bit, isInitial: boolean, self: Self) => {
    const echoes = me.echoes[bit].length;
    const readies = me.readies[bit].length;
    const enough = echoes > (self.nodes + traitors) / 2 || (amplify && readies > traitors);
    const actions: Action<BrachaMessage>[] = [];
    if (!me.echoed && (isInitial || enough))
      actions.push(...toEveryone<BrachaMessage>(self, { type: 'Echo', bit }));
    if (!me.ready && enough) actions.push(...toEveryone<BrachaMessage>(self, { type: 'Ready', bit }));
    // More than k traitors can give both bits a quorum. Only the first is delivered.
    const quorums = me.readies.filter((voters) => voters.length > 2 * traitors).length;
    if (readies > 2 * traitors && quorums === 1) actions.push(decide(bit));
    return [
      { ...me, echoed: me.echoed || isInitial || enough, ready: me.ready || enough },
      ...actions,
    ] as const;
  };
  const addVoter = ([zeros, ones]: readonly [Voters, Voters], bit: Bit, from: number) =>
    bit === 0 ? ([withVoter(zeros, from), ones] as const) : ([zeros, withVoter(ones, from)] as const);
  return role<BrachaNode, BrachaMessage, Bit>({
    start: (self) => {
      const first: BrachaNode = {
        input: self.id === SENDER ? self.input : null,
        echoed: false,
        ready: false,
        echoes: [[], []],
        readies: [[], []],
      };
      return self.id === SENDER
        ? [first, ...toEveryone<BrachaMessage>(self, { type: 'Initial', bit: self.input })]
        : first;
    },
    on: {
      // The sender's own input is not filtered, so that one that is no bit is an error, and not a silent run.
      Initial: (me, { bit }, from, self) =>
        from === SENDER && (isBit(bit) || self.id === SENDER) ? react(me, bit, true, self) : me,
      Echo: (me, { bit }, from, self) =>
        isBit(bit) ? react({ ...me, echoes: addVoter(me.echoes, bit, from) }, bit, false, self) : me,
      Ready: (me, { bit }, from, self) =>
        isBit(bit) ? react({ ...me, readies: addVoter(me.readies, bit, from) }, bit, false, self) : me,
    },
  });
}
