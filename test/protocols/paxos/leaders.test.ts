// @module-tag long
import { describe, expect, test } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import { consistency, decides, decisionsIn } from '../../../src/engines/properties/properties.js';
import { run } from '../../../src/engines/simulate/run.js';
import { send, setTimer } from '../../../src/model/actions.js';
import { together } from '../../../src/model/compose-roles.js';
import { exponential, uniform } from '../../../src/model/network.js';
import { role } from '../../../src/model/role.js';
import { system } from '../../../src/model/system.js';
import type { Value } from '../../../src/model/values/value.js';
import { acceptorTelling, learner } from '../../../src/protocols/paxos/learner.js';
import { leader, type PaxosMessage } from '../../../src/protocols/paxos/paxos.js';
import {
  backoffs,
  type PaxosNodeMessage,
  Propose,
  ProposeFirst,
  paxosNode,
} from '../../../src/protocols/paxos/paxos-node.js';
import { Append, type LogMessage, replicatedLog } from '../../../src/protocols/paxos/replicated-log.js';

const proposer = role<object, PaxosNodeMessage, string | null>({
  start: ({ id, input }) => (input === null ? {} : [{}, send(id, Propose(input))]),
});

describe('competing Paxos leaders', () => {
  const member = (backoff: (typeof backoffs)[number], rounds?: number) =>
    together({
      wish: proposer,
      paxos: paxosNode({ timeout: 6, backoff, ...(rounds === undefined ? {} : { rounds }) }),
    });

  test.each(backoffs)('with back-off "%s" never decide two values in any two-round execution', (backoff) => {
    const three = system({ nodes: 2, role: member(backoff, 2), inputs: ['tea', 'coffee'] });
    const found = explore(three, {
      properties: [consistency, decides('tea'), decides('coffee')],
      faults: { lose: 1 },
    });
    expect(found.complete).toBe(true);
    expect(found.properties.map(({ verdict }) => verdict)).toEqual(['holds', 'found', 'found']);
  });

  test('livelock without back-off, even if no message is lost', () => {
    const two = system({ nodes: 5, role: member('none'), inputs: ['tea', 'coffee', null, null, null] });
    const { end, messages, finished } = run(two, { limits: { events: 1_000 } });
    expect([finished, decisionsIn(end)]).toEqual([false, []]);
    // A new round starts every ms, which is the delay of the rival's Collect.
    const begun = messages.filter(
      ({ to, message }) => to === 2 && (message as PaxosMessage).type === 'Collect',
    );
    expect(begun.slice(0, 6).map(({ sent }) => sent)).toEqual([0, 0, 1, 2, 3, 4]);
  });

  test.each(['random', 'exponential'] as const)('with %s back-off eventually decide one value', (backoff) => {
    for (let seed = 0; seed < 15; seed++) {
      const all = system({ nodes: 5, role: member(backoff), inputs: ['a', 'b', 'c', 'd', 'e'] });
      const { end, finished } = run(all, { seed });
      expect(finished).toBe(true);
      expect(new Set(end.nodes.map(({ decided }) => decided)).size).toBe(1);
      expect(all.inputs).toContain(end.nodes[0]?.decided);
    }
  });
});

describe('a Paxos learner', () => {
  test('learns the decision at the same time as the leader, with one extra message per acceptor', () => {
    const telling = acceptorTelling([3]);
    const leading = together({ leader: leader(1, 5), acceptor: telling });
    const roles = [leading, telling, telling, together({ learner, acceptor: telling })];
    const { end, events, messages } = run(
      system({ nodes: 4, role: (id) => roles[id] as never, inputs: ['tea', null, null, null] }),
    );
    expect(end.nodes.map(({ decided }) => decided)).toEqual(['tea', undefined, undefined, 'tea']);
    expect(events.filter(({ decided }) => decided !== undefined).map(({ time }) => time)).toEqual([4, 4]);
    // The round has 4 · 3 messages, and nodes 0, 1 and 2 each notify node 3.
    expect(messages).toHaveLength(15);
  });

  test('agrees with the leader in every two-round execution with losses and a crash', () => {
    const curious = together({ learner, acceptor: acceptorTelling([2]) });
    const leading = together({ leader: leader(2, 5), acceptor: acceptorTelling([2]) });
    const roles = [leading, acceptorTelling([2]), curious];
    const three = system({ nodes: 3, role: (id) => roles[id] as never, inputs: ['tea', null, null] });
    const found = explore(three, {
      properties: [consistency, decides('tea')],
      faults: { lose: 2, crash: { nodes: [1], atMost: 1 }, recover: 1 },
    });
    expect(found.complete).toBe(true);
    expect(found.properties.map(({ verdict }) => verdict)).toEqual(['holds', 'found']);
  });
});

describe('a Paxos proposal in round 0, which skips phase 1 (Collect),', () => {
  const first = role<object, PaxosNodeMessage, string | null>({
    start: ({ id, input }) =>
      input === null ? {} : [{}, send(id, (id === 0 ? ProposeFirst : Propose)(input))],
  });

  test("never conflicts with another leader's decision in any execution with up to one lost message", () => {
    const member = together({ first, paxos: paxosNode({ timeout: 6, rounds: 1 }) });
    const three = system({ nodes: 3, role: member, inputs: ['tea', 'coffee', null] });
    const found = explore(three, {
      properties: [consistency, decides('tea'), decides('coffee')],
      faults: { lose: 1 },
    });
    expect(found.complete).toBe(true);
    expect(found.properties.map(({ verdict }) => verdict)).toEqual(['holds', 'found', 'found']);
  });

  test('stays consistent if the leader recovers from a crash and proposes another value', () => {
    const forgetful: typeof first = {
      ...first,
      recover: (_: null, { id }) => [{}, send(id, ProposeFirst('water'))],
    };
    const member = together({ forgetful, paxos: paxosNode({ timeout: 6, rounds: 1 }) });
    const three = system({ nodes: 3, role: member, inputs: ['tea', 'coffee', null] });
    const found = explore(three, {
      properties: [consistency, decides('tea'), decides('coffee')],
      faults: { crash: { nodes: [0], atMost: 1 }, recover: 1 },
    });
    expect(found.complete).toBe(true);
    expect(found.properties.map(({ verdict }) => verdict)).toEqual(['holds', 'found', 'found']);
  });

  const clerk = (commands: number, every: number) =>
    role<{ read: Value[] }, LogMessage, boolean>({
      start: ({ input }) => [{ read: [] }, ...(input ? [setTimer('command 1', 0)] : [])],
      on: { Entry: (me, { command }) => ({ read: [...me.read, command] }) },
      timer: Object.fromEntries(
        Array.from({ length: commands }, (_, i) => [
          `command ${i + 1}`,
          (me: { read: Value[] }, { id }: { id: number }) =>
            [
              me,
              send(id, Append(`${id}.${i + 1}`)),
              ...(i + 1 < commands ? [setTimer(`command ${i + 2}`, every)] : []),
            ] as const,
        ]),
      ),
      recover: () => ({ read: [] }),
    });

  test('lets a stable leader commit later log entries in two message delays instead of four', () => {
    const measureLog = (steady: boolean) => {
      const { messages, end } = run(
        system({
          nodes: 3,
          role: together({ clerk: clerk(4, 10), log: replicatedLog({ timeout: 6, steady }) }),
          inputs: [true, false, false],
        }),
      );
      const states = end.nodes.map(({ state }) => state as { clerk: { read: Value[] } });
      for (const { clerk } of states) expect(clerk.read).toEqual(['0.1', '0.2', '0.3', '0.4']);
      const success = messages.filter(({ message }) => (message as PaxosNodeMessage).type === 'Success');
      return { sent: messages.length, told: [...new Set(success.map(({ sent }) => sent))] };
    };
    // A round takes 8 messages plus 2 Success messages, or 4 plus 2 without Collect and Last. The first entry needs a
    // full round.
    expect(measureLog(false)).toEqual({ sent: 40, told: [4, 14, 24, 34] });
    expect(measureLog(true)).toEqual({ sent: 28, told: [4, 12, 22, 32] });
  });

  test("keeps every replica's log a prefix of the longest log under concurrent appends, crashes and recoveries", () => {
    let read = 0;
    for (let seed = 0; seed < 60; seed++) {
      const { end } = run(
        system({
          nodes: 3,
          role: together({
            clerk: clerk(3, 7),
            log: replicatedLog({
              timeout: 12,
              steady: true,
              rounds: 30,
              ...(seed % 2 ? { backoff: 'random' } : {}),
            }),
          }),
          inputs: [true, seed % 3 !== 0, seed % 5 === 0],
          network: { loss: 0.2, delay: seed % 4 === 0 ? exponential(2) : uniform(0, 3) },
          faults: {
            crash: [
              { node: 0, at: seed % 31, recoverAfter: seed % 17 },
              { node: 1, at: seed % 23, recoverAfter: seed % 13 },
            ],
          },
        }),
        { seed },
      );
      const logs = end.nodes.map(({ state }) => (state as { clerk: { read: Value[] } }).clerk.read);
      const longest = logs.reduce((a, b) => (b.length > a.length ? b : a));
      for (const log of logs) expect(log).toEqual(longest.slice(0, log.length));
      read += longest.length;
    }
    expect(read).toBeGreaterThan(200);
  });
});
