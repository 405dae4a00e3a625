// @module-tag long
import { describe, expect, test } from 'vitest';
import { oneValue } from '../../../src/assignments/paxos-rounds/consistency-property.js';
import { todo } from '../../../src/assignments/shared/feedback.js';
import {
  always,
  consistency,
  decides,
  eventually,
  sometimes,
  termination,
  validity,
} from '../../../src/engines/properties/properties.js';

// Answers are written as students write them: without types.
// biome-ignore lint/suspicious/noExplicitAny: as above
type Any = any;

describe('check.oneValue (consistency property)', () => {
  const check = (answer: unknown) => oneValue(answer as never);
  const checkPredicate = (holds: (at: Any, system: Any) => Any) => check(always('one value', holds as never));
  /** A correct answer, written independently of the library. */
  const oneAtMost = (nodes: Any) =>
    nodes.every((a: Any) =>
      nodes.every((b: Any) => a.decided === undefined || b.decided === undefined || a.decided === b.decided),
    );

  test('reports a stub as not started', () => {
    expect(checkPredicate(() => todo())).toMatchObject({
      verdict: 'not started',
      points: 0,
      of: 3,
      id: 'oneValue',
    });
  });

  test.each<[string, unknown, RegExp]>([
    [
      'undefined',
      undefined,
      /^The check needs a property, such as always\('one value', …\), but got undefined/,
    ],
    ['a function', () => true, /but got a function\.$/],
    ['a verdict object', { name: 'one value', verdict: 'holds' }, /but got an object/],
    [
      'an unknown kind of property',
      { name: 'one value', kind: 'never', holds: () => true },
      /but got an object/,
    ],
  ])('reports a malformed answer: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'wrong shape', points: 0 });
  });

  test.each<[string, (at: Any) => Any, RegExp]>([
    [
      'a missing return',
      () => {},
      /^At the beginning, nobody has decided\. .* must be true or false there, but is undefined \(is a return missing\?\)/,
    ],
    ['a number instead of a boolean', ({ nodes }) => nodes.length, /but is 5\.$/],
    ['an async function', async () => true, /is a Promise \(the function must not be async\)/],
    ['an async function that throws', async () => todo(), /is a Promise/],
    [
      'reading the state of a leader that has not started',
      ({ nodes }) => nodes[0].state.phase !== 'done',
      /^At the beginning, nobody has decided: your property threw TypeError: .*null/,
    ],
  ])('reports a malformed predicate: %s', (_, holds, message) => {
    const found = checkPredicate(holds);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'wrong shape', points: 0 });
    // Nothing has happened yet: there is nothing to be drawn.
    expect(found.run).toBeUndefined();
  });

  test("shows the run that leads to the state in which the student's predicate throws", () => {
    const found = checkPredicate(({ nodes }) => {
      if (nodes.some(({ decided }: Any) => decided !== undefined)) throw new RangeError('one too many');
      return true;
    });
    expect(found.message).toMatch(
      /^At the end of the run below, leader \d has decided \d: your property threw RangeError: one too many/,
    );
    expect(found).toMatchObject({ verdict: 'wrong shape', points: 0 });
    // Start, two Collects, two Lasts, two Begins, two Accepts.
    expect(found.run?.events).toHaveLength(9);
  });

  test.each<[string, unknown, RegExp]>([
    [
      'sometimes() with two decided values',
      sometimes('two', ({ nodes }) => !oneAtMost(nodes)),
      /^sometimes asks whether there is/,
    ],
    ['decides()', decides(1), /^sometimes asks/],
    [
      'eventually()',
      eventually('one', ({ nodes }) => oneAtMost(nodes)),
      /^eventually asks whether every run/,
    ],
    ['termination', termination, /^eventually asks/],
  ])('diagnoses a property of the wrong kind: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'known mistake', points: 0 });
  });

  const values = (nodes: Any) => new Set(nodes.map(({ decided }: Any) => decided));
  const isLeader = ({ state }: Any) => state === null || 'phase' in state;

  test.each<[string, (at: Any, system: Any) => boolean, RegExp]>([
    [
      'always true',
      ({ nodes }) => nodes.length > 0,
      /^Your property is true in every state.*leader \d has decided \d and leader \d has decided \d, so consistency is violated\. Your property is true there, and should be false\.$/,
    ],
    [
      'checking only that decisions are inputs',
      ({ nodes }) => nodes.every(({ decided }: Any) => decided === undefined || decided <= 3),
      /^Your property is true in every state/,
    ],
    ['the negation of consistency', ({ nodes }) => !oneAtMost(nodes), /opposite of consistency/],
    [
      'comparing undecided nodes too',
      ({ nodes }) => nodes.every(({ decided }: Any) => decided === nodes[0].decided),
      /^Your property counts undefined as a value\. .*acceptor.* leader \d has decided \d, so consistency holds\. Your property is false there, and should be true\.$/,
    ],
    [
      'a Set that includes undefined',
      ({ nodes }) => values(nodes).size === 1,
      /^Your property counts undefined as a value\. .*acceptor/,
    ],
    [
      "a Set of the leaders' decisions that includes undefined",
      ({ nodes }) => values(nodes.filter(isLeader)).size === 1,
      /^Your property counts undefined .* a leader that has not decided/,
    ],
    [
      'requiring every leader to decide',
      ({ nodes }) =>
        nodes.filter(isLeader).every(({ decided }: Any) => decided !== undefined) && oneAtMost(nodes),
      /^Your property also requires all leaders to decide/,
    ],
    [
      'allowing only one leader to decide',
      ({ nodes }) => nodes.filter(({ decided }: Any) => decided !== undefined).length <= 1,
      /^Several leaders may decide, as long as they decide the same value/,
    ],
    [
      'comparing only the first two leaders',
      ({ nodes: [one, two] }) =>
        one.decided === undefined || two.decided === undefined || one.decided === two.decided,
      /^Your property looks at only two leaders/,
    ],
    [
      'comparing accepted values',
      ({ nodes }) => {
        const accepted = nodes.flatMap(({ state }: Any) => (state?.accepted ? [state.accepted.value] : []));
        return accepted.every((value: Any) => value === accepted[0]);
      },
      /^Your property looks at accepted values/,
    ],
  ])('diagnoses a known mistake: %s', (_, holds, message) => {
    const found = checkPredicate(holds);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'known mistake', points: 0 });
  });

  test('tells a student who submits the validity property that it is true in every state', () => {
    expect(check(validity).message).toMatch(/^Your property is true in every state/);
  });

  test('diagnoses a property that keeps state in an outer variable', () => {
    const seen = new Set<string>();
    const found = checkPredicate(({ nodes }) => {
      const state = JSON.stringify(nodes);
      const isNew = !seen.has(state);
      seen.add(state);
      return isNew ? !oneAtMost(nodes) : oneAtMost(nodes);
    });
    expect(found).toMatchObject({ verdict: 'known mistake', points: 0 });
    expect(found.message).toMatch(/different results .* outside variable/);
  });

  test('illustrates a wrong predicate with a shortest run, in which leaders and acceptors are named', () => {
    const found = checkPredicate(({ nodes }) => values(nodes).size === 1);
    // The shortest decision takes nine steps: start, two Collects, two Lasts, two Begins, two Accepts.
    expect(found.run?.events).toHaveLength(9);
    expect(found.names).toEqual(['leader 1', 'leader 2', 'acceptor A', 'acceptor B', 'acceptor C']);
    // Two decisions take at least two such rounds.
    const blind = checkPredicate(() => true);
    expect(blind.run?.events).toHaveLength(18);
    expect(oneAtMost(blind.run?.end.nodes)).toBe(false);
  });

  test('tests a predicate with three leaders if two leaders reveal no mistake', () => {
    const found = checkPredicate(({ nodes: [one, two] }) => oneAtMost([one, two]));
    expect(found.names).toEqual(['leader 1', 'leader 2', 'leader 3', 'acceptor A']);
    // One acceptor is a majority: start, Collect, Last, Begin, Accept, twice.
    expect(found.run?.events).toHaveLength(10);
    expect(found.run?.end.nodes[2]?.decided).toBeDefined();
  });

  test.each<[string, (at: Any) => boolean]>([
    [
      'forbidding the decision 2',
      ({ nodes }) => oneAtMost(nodes) && nodes.every(({ decided }: Any) => decided !== 2),
    ],
    ['comparing only adjacent nodes', ({ nodes: [a, b, c] }) => oneAtMost([a, b]) && oneAtMost([b, c])],
    ['always false', () => false],
  ])('rejects a wrong answer: %s', (_, holds) => {
    const found = checkPredicate(holds);
    expect(found).toMatchObject({ verdict: 'wrong', points: 0 });
    expect(found.message).toMatch(/^At the (beginning|end of the run below), .* should be (true|false)\.$/);
  });

  test.each<[string, (at: Any, system: Any) => boolean]>([
    ['comparing all pairs', ({ nodes }) => oneAtMost(nodes)],
    [
      'a set without undefined',
      ({ nodes }) => new Set(nodes.flatMap(({ decisions }: Any) => decisions)).size <= 1,
    ],
    [
      'selecting leaders by their state',
      ({ nodes }) => {
        const done = nodes.filter(({ state }: Any) => state?.phase === 'done');
        return done.every(({ state }: Any) => state.value === done[0].state.value);
      },
    ],
    [
      'splicing the leaders out of the argument',
      ({ nodes }) => oneAtMost(nodes.splice(0, nodes.length > 4 ? 2 : 3)),
    ],
    [
      "selecting leaders by the system's parameters",
      ({ nodes }, { parameters: { leaders } }) => oneAtMost(nodes.slice(0, leaders)),
    ],
  ])('accepts a correct answer: %s', (_, holds) => {
    expect(checkPredicate(holds)).toMatchObject({ verdict: 'right', points: 3 });
  });

  test("accepts the library's consistency property", () => {
    expect(check(consistency)).toMatchObject({ verdict: 'right', points: 3 });
  });
});
