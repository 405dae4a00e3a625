import { describe, expect, test } from 'vitest';
import { ringMessages } from '../../../src/assignments/consensus-problem/ring-election-messages.js';
import { todo } from '../../../src/assignments/shared/feedback.js';

type Count = (names: number[]) => number;

describe("2.2, the candidates' messages of a ring", () => {
  const check = (answer: unknown) => ringMessages(answer as never);

  /** One message after the other, as they are sent. */
  const sent: Count = (names) => {
    const under = names.map((name, at) => ({ name, at }));
    let count = 0;
    for (let one = under.pop(); one !== undefined; one = under.pop()) {
      count += 1;
      const at = (one.at + 1) % names.length;
      if ((names[at] as number) < one.name) under.push({ name: one.name, at });
    }
    return count;
  };

  test('not started', () => {
    expect(check(() => todo())).toMatchObject({
      verdict: 'not started',
      points: 0,
      of: 3,
      assignment: '2.2',
    });
  });

  test.each<[string, unknown, RegExp]>([
    ['a number', 5, /needs a function that it can call as ringMessages\(\[3, 1, 2\]\), but got 5/],
    [
      'no return',
      () => {},
      /^ringMessages\(\[1, 2\]\) must be a number of messages, such as 5, but is undefined \(is a return missing/,
    ],
    ['NaN', () => Number.NaN, /but is NaN/],
    ['a list', (names: number[]) => names, /but is an array of length 2/],
    ['async', async () => 3, /is a Promise \(the function must not be async\)/],
    ['no whole number', (names: number[]) => names.length / 3, /but is 0\.666/],
    ['below 0', (names: number[]) => -names.length, /but is -2\.$/],
    [
      'throwing',
      (names: number[]) => {
        if (names.length > 4) throw new RangeError('no');
        return 1;
      },
      /^ringMessages\(\[40, 7, 23, 91, 12\]\) threw RangeError: no/,
    ],
  ])('wrong shape: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'wrong shape', points: 0 });
  });

  let count = 0;
  const smaller: Count = (names) => sent(names.map((name) => -name));
  test.each<[string, Count, RegExp]>([
    [
      'all go all the way',
      ({ length }) => length * length,
      /A node with a larger number does not forward it/,
    ],
    ['the most', ({ length: n }) => (n * (n + 1)) / 2, /the worst case/],
    ['the least', ({ length }) => 2 * length - 1, /the best case/],
    [
      'the average',
      ({ length }) => {
        let mean = 0;
        for (let k = 1; k <= length; k++) mean += length / k;
        return mean;
      },
      /the average over all orders/,
    ],
    ['one a node', ({ length }) => length, /one message per node/],
    ['the news, too', (names) => sent(names) + names.length, /the messages that announce the leader/],
    ['no last steps', (names) => sent(names) - names.length, /one too few per node/],
    ['no last steps but of the largest', (names) => sent(names) - names.length + 1, /also counts\. ringM/],
    ['the largest stops before its node', (names) => sent(names) - 1, /return to its own node/],
    [
      'the other way round',
      (names) => sent([...names].reverse()),
      /first node in the list sends to the second/,
    ],
    ['the smallest wins', smaller, /the largest number wins/],
    [
      'a line',
      (names) => {
        let all = 0;
        for (let i = 0; i < names.length; i++) {
          for (let j = i + 1; j < names.length; j++) {
            all += 1;
            if ((names[j] as number) > (names[i] as number)) break;
          }
        }
        return all;
      },
      /the last one sends to the first/,
    ],
    [
      'a variable outside',
      (names) => {
        count += sent(names);
        return count;
      },
      /^Two calls of ringMessages\(\[1, 2\]\) return different results/,
    ],
  ])('known mistake: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'known mistake', points: 0 });
  });

  test('wrong: the smallest ring where it is off, with the election in it', () => {
    const found = check((names: number[]) => sent(names) + (names.length > 3 ? 2 : 0));
    expect(found).toMatchObject({ verdict: 'wrong', points: 0 });
    expect(found.message).toBe(
      'ringMessages([1, 2, 3, 4]) is 9, but the run below sends 7 messages. Follow each number in turn: where does it stop?',
    );
    expect(found.names).toEqual(['node 1', 'node 2', 'node 3', 'node 4']);
    expect(found.run?.messages.map(({ message }) => (message as { type: string }).type)).toEqual(
      Array(7).fill('Candidate'),
    );
  });

  test.each<[string, Count]>([
    ['message by message', sent],
    [
      'the way to the next larger name',
      (names) =>
        names
          .map((name, i) => {
            const next = [...names, ...names].findIndex((other, j) => j > i && other >= name);
            return next - i;
          })
          .reduce((a, b) => a + b),
    ],
    [
      'from the largest name on, in a list that it turns',
      (names) => {
        const largest = Math.max(...names);
        while (names[0] !== largest) names.push(names.shift() as number);
        let all = names.length;
        for (let i = 1; i < names.length; i++) {
          let way = 1;
          while (i + way < names.length && (names[i + way] as number) < (names[i] as number)) way += 1;
          all += way;
        }
        return all;
      },
    ],
  ])('right: %s', (_, answer) => {
    expect(check(answer)).toMatchObject({ verdict: 'right', points: 3 });
  });
});
