/** Small deterministic cells for property tests. */
import fc from 'fast-check';
import { compile } from './model-kernel.js';

export const FIRST_CELLS = [
  'let x = 1;\nlet y = 2;',
  'const a = [0];\nconst b = [5];',
  'const f = () => x;\nconst g = () => {};\nconst grow = (list) => { list.push(7); };',
];

/** In each template, N stands for a number's variable and L for a list's. */
const expand = (...templates: string[]): string[] =>
  templates.flatMap((one) => ['xa', 'xb', 'ya', 'yb'].map(([n, l]) => one.replace('N', n!).replace('L', l!)));
const PRINTS = expand('print(N);', 'print(L);', 'print(f());');
export const DECLARATIONS = expand(
  'let N = 3;',
  'let N = 1;',
  'let x = y + 1;',
  'const L = [N];',
  'const b = a;',
  'const b = a.map((one) => one + N);',
  'const f = () => N + L.length;',
  'let y = f();',
);
export const CHANGES = expand('N += 1;', 'L.push(N);', 'const g = () => { N += 2; };', 'g();', 'grow(L);');

export function attempt<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}

export const generateCell = (statements: string[]) =>
  fc
    .tuple(fc.array(fc.constantFrom(...statements), { maxLength: 2 }), fc.constantFrom('', ...PRINTS))
    .map((parts) => parts.flat().join('\n'))
    .filter((source) => attempt(() => compile(source)) !== undefined);
