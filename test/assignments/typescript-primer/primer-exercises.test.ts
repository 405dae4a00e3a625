import { describe, expect, test } from 'vitest';
import { todo } from '../../../src/assignments/shared/feedback.js';
import {
  addVoter,
  countMessages,
  liveIds,
  readTimeout,
} from '../../../src/assignments/typescript-primer/language-exercises.js';
import { rollCall } from '../../../src/assignments/typescript-primer/roll-call.js';
import { machine } from '../../../src/model/machine/machine.js';

const mistake = (words: string) => ({
  verdict: 'known mistake',
  points: 0,
  message: expect.stringContaining(words),
});

describe('the checks of the language exercises', () => {
  test('accept correct answers, whatever the order of their fields', () => {
    const results = [
      countMessages((count) => `${count} message${count === 1 ? '' : 's'}`),
      liveIds((servers) => servers.flatMap(({ id, crashed }) => (crashed ? [] : [id]))),
      addVoter(({ question, voters }, voter) => ({ voters: [...new Set([...voters, voter])], question })),
      readTimeout(({ network }) => network?.timeout ?? 10),
    ];
    expect(results.map(({ points }) => points)).toEqual([1, 1, 1, 1]);
  });

  test('diagnose common beginner mistakes', () => {
    expect(countMessages(() => ['$', '{count} messages'].join(''))).toMatchObject(mistake('backticks'));
    expect(countMessages((count) => `${count} message${count > 1 ? 's' : ''}`)).toMatchObject(
      mistake('exactly 1'),
    );
    expect(liveIds((all) => all.filter(({ crashed }) => !crashed) as never)).toMatchObject(mistake('`map`'));
    expect(liveIds((all) => all.filter(({ crashed }) => crashed).map(({ id }) => id))).toMatchObject(
      mistake('has not crashed'),
    );
    expect(addVoter((poll, voter) => ({ ...poll, voters: [...poll.voters, voter] }))).toMatchObject(
      mistake('already listed'),
    );
    expect(readTimeout(({ network }) => network?.timeout || 10)).toMatchObject(mistake('treat 0 as false'));
  });

  test('reject an answer that mutates its argument through a shallow copy', () => {
    const result = addVoter((poll, voter) => {
      const copy = { ...poll };
      if (!copy.voters.includes(voter)) copy.voters.push(voter);
      return copy;
    });
    expect(result).toMatchObject(mistake('changes its argument'));
  });

  test('point to a missing return, and treat a stub as not started', () => {
    expect(countMessages((() => {}) as never).message).toContain('is a return missing?');
    expect(liveIds(todo).verdict).toBe('not started');
  });
});

describe('the roll call exercise', () => {
  const createCaller = (
    isComplete: (senders: number[], nodes: number) => boolean,
    { decision = 'complete', stores = true } = {},
  ) =>
    machine<{ present: number[] }, { type: 'Call' } | { type: 'Here' }>({
      state: () => ({ present: [] }),
      start: (_, node) => node.broadcast({ type: 'Call' }),
      on: {
        Here(me, _, from, node) {
          if (stores) me.present.push(from);
          if (isComplete(me.present, node.nodes)) node.decide(decision);
        },
      },
    });

  test('accepts a node that waits for replies from all other nodes by counting distinct senders', () => {
    expect(rollCall(createCaller((senders, nodes) => new Set(senders).size === nodes - 1)).points).toBe(1);
  });

  test('diagnoses a node that counts duplicate replies, or that waits for a reply from itself', () => {
    expect(rollCall(createCaller((senders, nodes) => senders.length === nodes - 1))).toMatchObject(
      mistake('same node twice'),
    );
    expect(rollCall(createCaller((senders, nodes) => new Set(senders).size === nodes))).toMatchObject(
      mistake('counts the caller'),
    );
  });

  test.each([
    [{ decision: 'done' }, "not the value 'complete'"],
    [{ stores: false }, 'still empty'],
  ])('does not blame the count of nodes for another fault: %j', (fault, words) => {
    const found = rollCall(createCaller((senders, nodes) => new Set(senders).size === nodes - 1, fault));
    expect(found).toMatchObject(mistake(words));
    expect(found.message).not.toContain('counts the caller');
  });

  test.each<[string, (replies: number, nodes: number) => boolean]>([
    ['a majority', (replies, nodes) => replies > nodes / 2],
    ['two thirds', (replies, nodes) => replies >= (2 * nodes) / 3],
  ])('rejects a caller that is content with %s', (_, isEnough) => {
    const caller = createCaller((senders, nodes) => isEnough(new Set(senders).size, nodes));
    expect(rollCall(caller)).toMatchObject({ points: 0, property: 'no decision while a node is silent' });
  });

  test('rejects a caller that waits only for the first and the last node', () => {
    const caller = createCaller((senders, nodes) => senders.includes(1) && senders.includes(nodes - 1));
    expect(rollCall(caller).points).toBe(0);
  });

  test('rejects a fixed number of replies, and treats a stub as not started', () => {
    expect(rollCall(createCaller((senders) => new Set(senders).size === 2)).points).toBe(0);
    expect(rollCall(createCaller(todo)).verdict).toBe('not started');
  });
});
