/** The invalid arguments that the functions of `quorumlab/assignments` refuse. */
// @module-tag quick
import { start, talk } from './fixtures.js';
import { call, testRefusals } from './refusals.js';

testRefusals('assignments', {
  assignment: [
    [() => call.assignment({ name: 'two words' }), /`name` of assignment\(\) .* but is 'two words'/],
    [() => call.assignment({ name: 'a', points: -1 }), /`points` of the assignment 'a' .*-1/],
    [() => call.assignment({ name: 'a', points: 1, checks: {} }), /`checks` of the assignment 'a' is empty/],
    [() => call.assignment({ name: 'a', points: 1, checks: start, hiden: {} }), /hiden/],
    [
      () => call.assignment({ name: 'a', points: 1, checks: { b: { points: 2, run: start } } }),
      /earn 2 points/,
    ],
  ],
  writtenAnswer: [
    [() => call.writtenAnswer({ id: 'A 1' }), /`id` .* 'A 1'/],
    [() => call.writtenAnswer({ id: 'A.1', points: 1, rubric: 3 }), /`rubric` .* 3/],
  ],
  problemFamily: [
    [() => call.problemFamily({ name: 3 }), /`name` .* 3/],
    [
      () => call.problemFamily({ name: 'vote', title: 'voting', variant: () => 1, ideas: [] }),
      /`ideas` .* is empty/,
    ],
  ],
  storeCluster: [
    [() => call.storeCluster(3), /server .* 3/],
    [() => call.storeCluster({ start }, { loss: 0.1 }), /loss/],
    [() => call.storeCluster({ start }, { clients: 0 }), /`clients` .* 0/],
    [() => call.storeCluster({ start }, { calls: 1.5 }), /`calls` .* 1.5/],
    [() => call.storeCluster({ start }, { network: 0.1 }), /`network` .* 0.1/],
  ],
  verify: [
    [() => call.verify(3, {}), /3/],
    [() => call.verify(talk, { properties: [] }), /one property/],
  ],
  todo: 'takes nothing, and always throws NotStarted',
});
