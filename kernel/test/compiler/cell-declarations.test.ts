/** Types across cells: redeclared names, edited files and augmentations. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { expect, test } from 'vitest';
import { Client } from '../support/kernel-client.js';

/** A cell with its expected result or error, or a new text for `quorum.ts`. */
type Step = readonly [code: string, expected?: string | RegExp] | { readonly quorum: string };

const NAMES_AND_FILES: readonly Step[] = [
  ['let size = 3;'],
  ['size.toFixed(1)', "'3.0'"],
  ['size.length', /'length' does not exist/],
  // Names that are redeclared with another type.
  ["let size = 'three';"],
  ['size.length', '5'],
  ['interface Vote { by: number }\nconst vote: Vote = { by: 1 };'],
  ['interface Vote { yes: boolean }\nconst other: Vote = { yes: true };'],
  ['[vote.by, other.yes]', '[ 1, true ]'],
  ['vote.yes', /'yes' does not exist/],
  // The compiler escapes names that start with two underscores.
  ['const __s = 1, ___t = 2; class __C {}; const __c = new __C(); for (var __i = 0; __i < 3; __i++);'],
  ['class __C { x = 1 }'],
  ['[__s, ___t, __i, new __C().x]', '[ 1, 2, 3, 1 ]'],
  ['__c.x', /'x' does not exist/],
  // A parameter does not hide a type of the same name.
  ['type ballot = { by: number };\nconst copy = (ballot: ballot): ballot => ballot;'],
  ['type ballot = { yes: boolean };'],
  ['copy({ by: 2 }).by', '2'],
  ['enum Phase { One, Two }\nclass Box<T> { constructor(readonly value: T) {} }'],
  ['const box = new Box(Phase.Two);'],
  ['({ box }).box.value', '1'],
  ['{ const inner = 1; }'],
  ['inner', /Cannot find name 'inner'/],
  // A type from another file, first mentioned by a later cell.
  ["import { quorum } from './quorum';"],
  ['quorum().size', '2'],
  ['const first = quorum();'],
  ['first.size + 2', '4'],
  ['first.nodes', /'nodes' does not exist/],
  { quorum: 'export const quorum = () => ({ nodes: [0, 1] });' },
  ['quorum().size', /'size' does not exist/],
];

const AUGMENTATIONS: readonly Step[] = [
  ['declare global { var rounds: number }\nrounds = 2;', '2'],
  ['rounds + 1', '3'],
  ['rounds.length', /'length' does not exist/],
  ['declare global { interface Error { node?: number } }'],
  ['declare global { interface Error { round?: number } }'],
  ["declare global { var rounds: string }\nrounds = 'two';", "'two'"],
  ['interface Vote { by: number }\nconst vote: Vote = { by: 1 };'],
  ['interface Vote { yes: boolean }\nrounds.length', '3'],
  ['[rounds.length, new Error().node, new Error().round]', '[ 3, undefined, undefined ]'],
  ["import { quorum } from './quorum';\ndeclare module './types' { interface Quorum { leader?: number } }"],
  ['quorum().leader ?? 0', '0'],
  ['quorum().leader ?? 1', '1'],
];

test.concurrent.for([
  ['redeclare names and import edited files', NAMES_AND_FILES],
  ['augment the global scope or a module', AUGMENTATIONS],
] as const)('type-checks cells that %s', async ([, steps], { onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorumlab-checker-'));
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
  write('types.ts', 'export interface Quorum { size: number }');
  write(
    'quorum.ts',
    "import type { Quorum } from './types'; export const quorum = (): Quorum => ({ size: 2 });",
  );
  const kernel = await Client.start(folder);
  onTestFinished(async () => {
    await kernel.close();
    rmSync(folder, { recursive: true, force: true });
  });
  for (const step of steps) {
    if ('quorum' in step) {
      write('quorum.ts', step.quorum);
      continue;
    }
    const [code, expected] = step;
    const { reply, outputs } = await kernel.run(code);
    const error = stripVTControlCharacters((reply.traceback ?? []).join('\n'));
    if (expected instanceof RegExp) expect(error, code).toMatch(expected);
    else expect(error || outputs.at(-1)?.content.data['text/plain'], code).toBe(expected);
  }
});
