import { always, eventually } from '../../engines/properties/properties.js';
import { machine } from '../../model/machine/machine.js';
import type { AnyRole } from '../../model/role.js';
import { type System, system } from '../../model/system.js';
import { isRecord } from '../../util/arguments/argument-checks.js';
import { assignment } from '../authoring/assignment.js';
import { verify } from '../authoring/verify.js';
import type { Finding } from '../shared/feedback.js';

const member = machine<object, { type: 'Call' } | { type: 'Here' }, 'present' | 'absent'>({
  state: () => ({}),
  on: {
    Call(_me, _call, from, node) {
      if (node.input === 'present') node.send(from, { type: 'Here' });
    },
  },
});

/** Node 0 calls the roll. */
const createRollCall = (caller: AnyRole, members: readonly ('present' | 'absent')[]): System =>
  system({
    nodes: members.length + 1,
    role: (id) => (id === 0 ? caller : member),
    inputs: [null, ...members],
  });

const completes = eventually("node 0 decides 'complete'", ({ nodes }) => nodes[0]?.decided === 'complete');
const waits = always('no decision while a node is silent', ({ nodes }) => nodes[0]?.decided === undefined);

/** Returns node 0 at the end of a run in which everybody replies, but it does not decide 'complete'. */
const getStuckCaller = ({ property, run }: Finding) =>
  property === completes.name ? run?.end.nodes[0] : undefined;

/** Counts the distinct nodes that a stuck caller has listed, if it has kept the stub's field `present`. */
function countPresent(failure: Finding): number | undefined {
  const state = getStuckCaller(failure)?.state;
  return isRecord(state) && Array.isArray(state.present) ? new Set(state.present).size : undefined;
}

/** A first handler, which must count distinct senders. */
export const rollCall = assignment<AnyRole>({
  name: 'rollCall',
  points: 1,
  checks: {
    'everybody replies': (caller) =>
      verify(
        [
          createRollCall(caller, ['present', 'present']),
          createRollCall(caller, ['present', 'present', 'present']),
        ],
        { properties: [completes], faults: { duplicate: 1 } },
      ),
    'one node is silent': (caller) =>
      verify(
        [
          createRollCall(caller, ['present', 'absent']),
          createRollCall(caller, ['absent', 'present', 'present']),
        ],
        { properties: [waits], faults: { duplicate: 2 } },
      ),
    // Among three or four nodes, a majority or two thirds are the same as all the others.
    'one of six nodes is silent': (caller) => {
      const members = Array<'present' | 'absent'>(5).fill('present');
      const rollCalls = members.map((_, silent) => createRollCall(caller, members.with(silent, 'absent')));
      return verify(rollCalls, { properties: [waits] });
    },
  },
  mistakes: [
    {
      when: (_, { property, run }) =>
        property === waits.name && run?.messages.some((one) => one.duplicatedAt !== undefined) === true,
      message: 'The network duplicated a message, and your handler counted the same node twice.',
    },
    {
      when: (_, failure) => getStuckCaller(failure)?.decided !== undefined,
      message: "Node 0 decides, but not the value 'complete'.",
    },
    {
      when: (_, failure) => countPresent(failure) === 0,
      message: 'All other nodes have replied, but `me.present` is still empty.',
    },
    {
      when: (_, failure) => countPresent(failure) === (failure.run?.nodes ?? 0) - 1,
      message:
        '`me.present` lists all other nodes, but node 0 has not decided. If you compare with `node.nodes`, remember that it also counts the caller.',
    },
  ],
  hints: [
    '`from` is the id of the sender, and `me.present` is there to remember who has replied.',
    'Ignore a sender whom you already know. Otherwise store it, then ask whether anybody is missing.',
  ],
});
