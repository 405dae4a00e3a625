import { expect, test } from 'vitest';
import { covering } from '../../../src/adversaries/covering.js';
import { relayVoter, ringAttack } from '../../../src/assignments/three-generals/ring-attack.js';

const grade = (scenario: unknown) => ringAttack(() => scenario as never);

test('the attack that covering() constructs earns full points', () => {
  const { run, ring, scenarios, shown } = covering(relayVoter, { nodes: 3, traitors: 1 });
  const traitor = run!.byzantine[0]!;
  const loyal = scenarios[shown!]!.loyal.map((place) => ring[place]!).sort((a, b) => a.id - b.id);
  const listBits = (type: string) =>
    loyal.map(({ id }) => {
      const sent = run!.messages.filter(({ from, to }) => from === traitor && to === id);
      return sent
        .map(({ message }) => message as { type: string; bit: number })
        .find((one) => one.type === type)!.bit;
    });
  const inputs = loyal.map(({ input }) => input);
  const scenario = { traitor: 'ABC'[traitor], inputs, first: listBits('Input'), second: listBits('Relay') };
  expect(grade(scenario)).toMatchObject({ verdict: 'right', points: 3 });
});

test('of all possible answers, only those of the two pairs with input 1 earn full points', () => {
  const pairs = [0, 1].flatMap((one) => [0, 1].map((other) => [one, other]));
  const answers = [...'ABC'].flatMap((traitor) =>
    pairs.flatMap((inputs) =>
      pairs.flatMap((first) => pairs.map((second) => ({ traitor, inputs, first, second }))),
    ),
  );
  // In the ring, the two reports of an input come from different copies, so every node decides 0.
  expect(answers.filter((answer) => grade(answer).points === 3)).toEqual([
    { traitor: 'A', inputs: [1, 1], first: [1, 0], second: [0, 0] },
    { traitor: 'C', inputs: [1, 1], first: [0, 1], second: [0, 0] },
  ]);
});

test.each([
  [
    'an attack that is not from the ring',
    [1, 1],
    [0, 0],
    [0, 0],
    1,
    /violates validity\. But no two neighbours/,
  ],
  ['a split that is not from the ring', [1, 1], [0, 0], [1, 0], 1, /violates agreement/],
  ['a scenario of the ring that does not fail', [0, 0], [1, 0], [1, 1], 0, /violates neither/],
  ['a list that is too short', [1], [0, 0], [0, 0], 0, /`inputs` must be a list of two bits/],
])('%s gets the expected points and feedback', (_, inputs, first, second, points, message) => {
  expect(grade({ traitor: 'C', inputs, first, second })).toMatchObject({
    points,
    message: expect.stringMatching(message),
  });
});
