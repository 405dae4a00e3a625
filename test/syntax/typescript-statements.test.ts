import { expect, test } from 'vitest';
import { splitStatements } from '../../src/syntax/typescript-statements.js';

test('splitStatements keeps type annotations, and lists the names that each statement declares and uses', () => {
  const lines = [
    "import { role, type End } from 'quorumlab';",
    "import { run as simulate } from 'quorumlab';",
    "type Member = { votes: Votes; kind: 'size' };",
    // biome-ignore lint/suspicious/noTemplateCurlyInString: it is source code
    'const text = `first\nconst second ${size}`;',
    'const count = ({ nodes }: End<Member>, limit: typeof size) =>\nnodes.length < limit && isReady;',
    '[count, text];',
  ];
  expect(splitStatements(['// A comment.', ...lines].join('\n'))).toEqual([
    { text: lines[0], declares: ['role', 'End'], uses: [], importsFrom: 'quorumlab' },
    { text: lines[1], declares: ['simulate'], uses: [] },
    { text: lines[2], declares: ['Member'], uses: ['type', 'Member', 'Votes'] },
    { text: lines[3], declares: ['text'], uses: ['size'] },
    { text: lines[4], declares: ['count'], uses: ['isReady', 'End', 'Member', 'typeof', 'size'] },
    { text: lines[5], declares: [], uses: ['count', 'text'] },
  ]);
});

test('splitStatements treats every name in a statement with a syntax error as used', () => {
  expect(splitStatements('const a = 1;\nf(a, …)')).toMatchObject([{ declares: ['a'] }, { uses: ['f', 'a'] }]);
});

test.each([
  ['a comment before else', 'if (k) {\n  k = 2;\n}\n// No traitors.\nelse {\n  k = 0;\n}\nconst helper = 1;'],
  ['indented lines', '  let k = 1\n  const helper = 1;'],
  ['two statements on a line', 'let k = 1; const helper = 1;'],
])('splitStatements finds the declaration after %s', (_, source) => {
  expect(splitStatements(source).at(-1)).toMatchObject({ text: 'const helper = 1;', declares: ['helper'] });
});

test('the statements of two equal cells are equal, but can be told apart', () => {
  const [first, second] = ['const size = 3;', 'const size = 3;'].flatMap(splitStatements);
  expect(second).toEqual(first);
  expect(second).not.toBe(first);
});
