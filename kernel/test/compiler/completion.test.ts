/** Tab completion. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Client } from '../support/kernel-client.js';

let kernel: Client;
beforeAll(async () => {
  kernel = await Client.start();
  await kernel.run(`
    const votes = { yes: 1, 'not yet': 2 };
    function paint(colour: 'red' | 'rose') { return colour; }
    const newest = 3;`);
});
afterAll(() => kernel.close());

/** Returns the text after choosing `choice`, with the cursor at the |. */
async function complete(text: string, choice: string): Promise<string> {
  const at = text.indexOf('|');
  const code = text.replace('|', '');
  const { reply } = await kernel.ask('complete_request', { code, cursor_pos: at });
  expect(reply.matches).toContain(choice);
  return code.slice(0, reply.cursor_start) + choice + code.slice(reply.cursor_end);
}

test.each([
  ["paint('r|", 'red', "paint('red"],
  ["paint('r|')", 'rose', "paint('rose')"],
  ['paint("|")', 'red', 'paint("red")'],
  ['votes["y|', 'yes', 'votes["yes'],
  ["votes['not |']", 'not yet', "votes['not yet']"],
  // The typed prefix is itself a keyword.
  ['new|', 'newest', 'newest'],
  ['1 + new| + 1', 'newest', '1 + newest + 1'],
  [
    'class Box { #inside = 1; get() { return this.#in|; } }',
    '#inside',
    'class Box { #inside = 1; get() { return this.#inside; } }',
  ],
  ['votes.|', 'yes', 'votes.yes'],
])('tab completion replaces the prefix before the cursor (|) in %s', async (text, choice, completed) => {
  expect(await complete(text, choice)).toBe(completed);
});

async function listMatches(text: string): Promise<string[]> {
  const request = { code: text.replace('|', ''), cursor_pos: text.indexOf('|') };
  return (await kernel.ask('complete_request', request)).reply.matches;
}

test.each([
  ["import { | } from 'quorumlab';", ['machine', 'inRounds']],
  ["import {|} from 'quorumlab';", ['machine', 'inRounds']],
  ["1;\r\nimport {\r\n  machine,\r\n  |\r\n} from 'quorumlab';", ['inRounds', 'system']],
  ["import { ex|} from 'quorumlab';", ['exponential', 'explore', 'explain']],
  // `scriptedRun` is preferred, but only contains the prefix.
  ["import type { Run| } from 'quorumlab';", [expect.stringMatching(/^Run/)]],
])("an import lists the module's preferred names first in %j", async (text, first) => {
  expect((await listMatches(text)).slice(0, first.length)).toEqual(first);
});

test('an import lists each other name once, also if the module prefers none', async () => {
  const names = await listMatches("import { | } from 'quorumlab';");
  expect(names.indexOf('acceptor')).toBeGreaterThan(names.indexOf('myPoints'));
  expect(new Set(names).size).toBe(names.length);
  expect(await listMatches("import { | } from 'node:path';")).toContain('join');
});
