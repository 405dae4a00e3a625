import { describe, expect, test } from 'vitest';
import {
  type AnyRole,
  bracha,
  consistency,
  explore,
  fuzz,
  majorityVoter,
  obedience,
  oralMessages,
  phaseKing,
  promising,
  role,
  run,
  type System,
  send,
  setTimer,
  signedGeneral,
  signedMessages,
  signingWith,
  silent,
  sometimes,
  system,
  termination,
} from '../../../src/index.js';

const INVALID = [0.5, -1, 2, '1', 'attack', true, null, [1], { bit: 1 }];
const { sign } = signingWith('symbolic');

/** A traitor that sends the same messages to every other node, in each of the first rounds. */
function repeatMessages(messages: readonly object[]): AnyRole {
  return role<number, never>({
    start: () => [0, setTimer('round', 0)],
    timer: {
      round: (round, { id, nodes }) => [
        round + 1,
        ...Array.from({ length: nodes }, (_, to) => to)
          .filter((to) => to !== id)
          .flatMap((to) => messages.map((message) => send(to, message as never))),
        ...(round < 4 ? [setTimer('round', 2)] : []),
      ],
    },
  });
}

/** Returns what the loyal nodes send and decide. */
function observe(protocol: System, traitor: number, messages: readonly object[]): unknown {
  const attacker = repeatMessages(messages);
  const attacked = {
    ...protocol,
    roles: protocol.roles.with(traitor, attacker),
    faults: { ...protocol.faults, byzantine: { [traitor]: attacker } },
  };
  const played = run(attacked);
  return {
    sent: played.messages
      .filter(({ from }) => from !== traitor)
      .map(({ from, to, message }) => [from, to, message]),
    decided: played.end.nodes.map(({ decided }) => decided),
  };
}

const signOrder = (bit: unknown, signers: readonly number[]): object => ({
  type: 'Order',
  bit,
  signers,
  signatures: signers.map((signer, i) =>
    sign(signer, [JSON.stringify(bit), ...signers.slice(0, i + 1)].join(':')),
  ),
});

const withTypes =
  (...types: string[]) =>
  (bit: unknown): object[] =>
    types.map((type) => ({ type, bit }));

const signed = signedMessages({ traitors: 0, depth: 2, signatures: 'symbolic' });

const listOpinions = (bit: unknown): object[] => [{ type: 'Opinion', round: 1, bit }];
const { role: king } = promising.covering.find(({ name }) => name === 'a king')!;

test.each<[string, System, (value: unknown) => object[]]>([
  // A string of bits is the valid form here.
  [
    'oral messages',
    oralMessages({ traitors: 0 }),
    (bit) => [{ type: 'Orders', orders: bit === '1' ? 1 : bit }],
  ],
  ['signed messages', signed, (bit) => [signOrder(bit, [0])]],
  ['the phase king', phaseKing({ traitors: 0, depth: 0 }), withTypes('Prefer', 'King')],
  ["Bracha's broadcast", bracha({ traitors: 0 }), withTypes('Initial', 'Echo', 'Ready')],
  ['the majority vote', system({ nodes: 3, role: majorityVoter(2), inputs: [0, 0, 1] }), withTypes('Vote')],
  ['a flawed attempt', system({ nodes: 3, role: king, inputs: [0, 0, 0] }), listOpinions],
])('the loyal nodes of %s treat a value that is no bit as silence', (name, protocol, tell) => {
  const silence = observe(protocol, 0, []);
  for (const value of INVALID)
    expect(observe(protocol, 0, tell(value)), JSON.stringify(value)).toEqual(silence);
  const valid = name === 'oral messages' ? [{ type: 'Orders', orders: '1' }] : tell(1);
  expect(observe(protocol, 0, valid)).not.toEqual(silence);
});

test('a signed order is ignored if a signer is repeated or is no general, or if the commander is not first', () => {
  const decide = (signers: number[]): unknown => {
    const byzantine = { 0: silent, 3: repeatMessages([signOrder(1, signers)]) };
    return run(system({ nodes: 4, role: signedGeneral(2, 2, 'symbolic'), faults: { byzantine } })).end
      .nodes[1]?.decided;
  };
  expect(decide([0, 3])).toBe(1);
  for (const signers of [[0, 3, 3], [0, 0, 3], [0, 4, 3], [0, -1, 3], [0, 0.5, 3], [3], [0], []])
    expect(decide(signers), signers.join()).toBe(0);
});

describe('signed orders other than bits', () => {
  test.each(['attack', 2, true])('reach the lieutenants of signedGeneral: %j', (order) => {
    const three = system({ nodes: 3, role: signedGeneral(1, 2, 'symbolic'), inputs: [order, null, null] });
    expect(run(three).end.nodes.map(({ decided }) => decided)).toEqual([order, order, order]);
  });

  test.each([1, 2])(
    'are obeyed in signedMessages if they are the values of a search with %i workers',
    { tags: ['build'] },
    (workers) => {
      const { properties } = fuzz(signed, {
        properties: [consistency, obedience, termination],
        faults: { byzantine: 1 },
        timing: 'synchronous',
        values: ['attack', 'retreat'],
        limits: { steps: 2_000 },
        workers,
      });
      expect(properties.map(({ verdict }) => verdict)).not.toContain('violated');
    },
  );

  test('are obeyed in signedMessages if they are the inputs of a search', () => {
    const three = signedMessages({ nodes: 3, traitors: 0, depth: 0, signatures: 'symbolic' });
    const obeys = sometimes('obeys', ({ nodes }) => nodes[1]?.decided === 'attack');
    const [found] = explore(three, {
      properties: [obeys],
      faults: { inputs: ['attack', null, null] },
    }).properties;
    expect(found?.run?.end.nodes[1]?.decided).toBe('attack');
  });
});
