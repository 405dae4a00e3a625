import { expect, test } from 'vitest';
import { check } from '../../../src/index.js';

const SNAPSHOT = { balances: [20, 20, 20], channels: { AB: [], BA: [], BC: [], CB: [] } };
const withChannels = (changed: object) => ({ ...SNAPSHOT, channels: { ...SNAPSHOT.channels, ...changed } });

/** An answer of the right shape for each check that asks for an object. */
const ANSWERS = {
  recordedSnapshot: SNAPSHOT,
  breakEagerKings: { traitor: 'B', inputs: [0, 0, 1], says: [[1, 1, 0]] },
  ringAttack: { traitor: 'A', inputs: [0, 1], first: [1, 1], second: [1, 0] },
  oralTrace: { results: [0, 0, 0, 0, 0], decision: 0 },
  oralVotes: { attackVotes: [2, 2, 2, 2, 2], decision: 0 },
  splitSix: { order: 0, lies: [{ path: [0, 2], to: 3 }] },
};
type Name = keyof typeof ANSWERS;

function explainShape(name: Name, answer: unknown): string {
  const { verdict, message } = (check[name] as typeof check.ringAttack)(() => answer as never);
  expect(verdict).toBe('wrong shape');
  return message;
}

test.each(Object.keys(ANSWERS) as Name[])('%s names each field that is wrong or missing', (name) => {
  for (const field of Object.keys(ANSWERS[name])) {
    expect(explainShape(name, { ...ANSWERS[name], [field]: 'A0' })).toMatch(
      new RegExp(`^The field \`${field}\` must be .*, but is 'A0'`),
    );
    // A decision may be left open.
    if (field === 'decision') continue;
    expect(explainShape(name, { ...ANSWERS[name], [field]: undefined })).toContain(`\`${field}\` is missing`);
  }
});

test.each(Object.keys(ANSWERS) as Name[])('%s shows an example if the answer is no object', (name) => {
  expect(explainShape(name, undefined)).toMatch(/such as \{.*is a return missing/);
  expect(explainShape(name, Promise.resolve(ANSWERS[name]))).toContain('must not be async');
});

test.each([
  ['left out', { ...SNAPSHOT, channels: { BA: [1] } }, /`channels.AB` is missing.*\[\] for an empty channel/],
  ['a sum', withChannels({ CB: 8 }), /`channels.CB` must be a list.*but is 8/],
  ['unknown', withChannels({ AC: [] }), /no channel 'AC'/],
])('a channel of a snapshot is named if it is %s', (_, answer, message) => {
  expect(explainShape('recordedSnapshot', answer)).toMatch(message);
});

test('a short list is shown with its entries, and a long one by its length', () => {
  const explainFirst = (first: unknown) => explainShape('ringAttack', { ...ANSWERS.ringAttack, first });
  expect(explainFirst([1, '0'])).toContain("but is [1, '0']");
  expect(explainFirst([[1], undefined])).toContain('but is [[1], undefined]');
  expect(explainFirst(Array(100).fill(0))).toContain('but is an array of length 100');
});

test('a rule that returns an object of the wrong shape is shown with its fields', () => {
  const { message } = check.fastPath(() => ({ value: 0, decided: true }) as never);
  expect(message).toContain('but is { value: 0, decided: true }');
});
