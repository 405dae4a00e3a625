import { machine } from '../../model/machine/machine.js';
import type { Value } from '../../model/values/value.js';
import { Accept, Last, type PaxosMessage } from '../../protocols/paxos/paxos.js';
import { assignment } from '../authoring/assignment.js';
import {
  type BrokenLinks,
  checkBreakingScript,
  describeBrokenLinks,
  drawBrokenLinks,
  pickHighest,
  type Variant,
} from '../shared/paxos-variants.js';
import { checkStudentCase } from '../shared/per-student-cases.js';

/** Stores one round number, which serves as both its promise and the round of its accepted value. */
const singleCounter = machine<{ round: number; value: Value }, PaxosMessage>({
  state: () => ({ round: 0, value: null }),
  stable: ['round', 'value'],
  on: {
    Collect(me, { round }, from, node) {
      if (round <= me.round) return;
      node.send(from, Last(round, me.value === null ? null : { round: me.round, value: me.value }));
      me.round = round;
    },
    Begin(me, { round, value }, from, node) {
      if (round < me.round) return;
      me.round = round;
      me.value = value;
      node.send(from, Accept(round, value));
    },
  },
});

const VARIANT: Variant = {
  inputs: ['x', 'y', 'z'],
  acceptors: 3,
  acceptor: singleCounter,
  pickValue: pickHighest,
};

/**
 * A run that breaks an acceptor that stores a single round number.
 *
 * @param name the student's name, which selects the broken links
 */
export const breakSingleCounter = assignment({
  name: 'breakSingleCounter',
  points: 4,
  checks: (script: () => readonly string[], name?: string) =>
    checkStudentCase<BrokenLinks>('7.5', name, {
      usual: [
        ['leader 1', 'A'],
        ['leader 3', 'C'],
      ],
      own: (draw) => drawBrokenLinks(['leader 1', 'leader 3'], VARIANT.acceptors, draw),
      task: (links) => ({ text: describeBrokenLinks(links) }),
      finding: (links) => checkBreakingScript(script, VARIANT, links),
    }),
  hints: [
    'After which sequence of messages does this acceptor report something that the real one would not?',
    'Step 4 of the proof needs a report of round r to carry the value that was proposed in round r.',
    'A Collect can reach an acceptor whose reply the leader never hears.',
  ],
});
