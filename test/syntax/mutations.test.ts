import { describe, expect, test } from 'vitest';
import { isMutation } from '../../src/engines/closures/allowlist.node.js';
import { parseOuterState } from '../../src/engines/closures/mutated-variables.node.js';
import { compileCell } from '../../src/grading/runner/compile-cell.node.js';
import { findFreeVariables, type SyntaxNode } from '../../src/syntax/free-variables.js';
import { parseFunction } from '../../src/syntax/parse-function.js';

const toFunction = (statement: string): string => `() => { ${statement}; return list.length > 0; }`;

/** Each user of the analysis says whether a statement modifies the outer variable `list`. */
const USERS: Record<string, (statement: string) => boolean> = {
  'the grader': (statement) =>
    compileCell(statement).statements.some(({ mutations }) => mutations.some(({ name }) => name === 'list')),
  'the closure serializer': (statement) => {
    const tree = parseFunction(toFunction(statement), 'module')?.tree as SyntaxNode;
    return (findFreeVariables(tree).get('list') ?? []).some((reference) => isMutation([], reference));
  },
  'the warnings of explore': (statement) => parseOuterState(toFunction(statement)).includes('list'),
};

/** Runs a statement, and observes whether it has changed the list. */
function changesList(statement: string): boolean {
  const list = [3, 1, 2];
  new Function('list', statement)(list);
  return JSON.stringify(list) !== '[3,1,2]';
}

const STATEMENTS = [
  'list.sort()',
  'list.reverse()',
  'list.fill(0)',
  'list.copyWithin(0, 1)',
  'list.push(4)',
  'list.pop()',
  'list.shift()',
  'list.unshift(4)',
  'list.splice(0, 1)',
  'list?.sort()',
  'list[0] = 4',
  'list[0]++',
  'delete list[0]',
  'Object.assign(list, [4])',
  'list.toSorted()',
  'list.toReversed()',
  '[...list].sort()',
  'list.slice().reverse()',
  'Object.assign([], list)',
];

describe.each(Object.entries(USERS))('%s', (_, reportsWrite) => {
  test.each(STATEMENTS)(
    'reports a mutation if and only if the statement changes the list: %s',
    (statement) => {
      expect(reportsWrite(statement)).toBe(changesList(statement));
    },
  );
});
