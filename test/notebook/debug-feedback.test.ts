// @module-tag long
import { readFileSync } from 'node:fs';
import { parseHTML } from 'linkedom';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { assignment } from '../../src/assignments/authoring/assignment.js';
import { verify } from '../../src/assignments/authoring/verify.js';
import type { Feedback } from '../../src/assignments/shared/feedback.js';
import { always } from '../../src/engines/properties/properties.js';
import { displaySymbol } from '../../src/jupyter/display.js';
import { broadcast, send } from '../../src/model/actions.js';
import { machine } from '../../src/model/machine/machine.js';
import type { AnyRole } from '../../src/model/role.js';
import { type End, system } from '../../src/model/system.js';
import { check } from '../../src/notebook/check-assignments.js';
import { toDisplayable } from '../../src/notebook/display-feedback.js';

async function display(feedback: Feedback): Promise<{ body: HTMLElement; text: string }> {
  const bundle = await toDisplayable(feedback)[displaySymbol]();
  return {
    body: parseHTML(`<html><body>${bundle['text/html']}</body></html>`).document.body,
    text: bundle['text/plain'] as string,
  };
}

const calm = always(
  'calm',
  ({ nodes }: End<{ alarm?: unknown } | null>) => nodes[1]?.state?.alarm === undefined,
);
const staysCalm = assignment<(me: object) => unknown>({
  name: 'staysCalm',
  points: 1,
  checks: (Ask) => {
    const role: AnyRole = {
      start: ({ id }) => (id === 0 ? [{}, send(1, { type: 'Ask' })] : {}),
      on: { Ask },
    };
    return verify(system({ nodes: 2, role }), { properties: [calm] });
  },
});

afterEach(() => vi.restoreAllMocks());

test('an exception is shown with its line, its function and the run that led to it', async () => {
  function readPromise(slots: { promised: number }[]): number {
    return (slots[3] as { promised: number }).promised; // the faulty line
  }
  const lines = readFileSync(import.meta.filename, 'utf8').split('\n');
  const line = lines.findIndex((text) => text.endsWith('// the faulty line')) + 1;
  const feedback = staysCalm(() => ({ promised: readPromise([]) }));
  const place = /debug-feedback\.test\.ts, line (\d+), column \d+ in readPromise\n/.exec(
    feedback.location ?? '',
  );
  expect(Number(place?.[1])).toBe(line);
  expect(feedback.location?.split('\n')).toHaveLength(2);
  const { body, text } = await display(feedback);
  expect(body.querySelector('img')?.alt).toContain('a handler of node 1 fails at step 2');
  for (const shown of [body.textContent, text])
    expect(shown).toMatch(/in readPromise.*2\. node 1 receives Ask from node 0/s);
});

test("the stack trace of an exception in a machine() handler lists only the student's functions", () => {
  const readPromise = (slots: { promised: number }[]): number => (slots[3] as { promised: number }).promised;
  const broken = machine({ state: () => ({}), on: { Request: () => void readPromise([]) } });
  const functions = check
    .paxosBasic(broken)
    .location?.split('\n')
    .map((line) => line.split(' in ').at(-1));
  expect(functions).toEqual(['readPromise', 'Request']);
});

test('feedback on an invalid handler result has no source location', () => {
  expect(staysCalm(() => ({ alarm: undefined }))).not.toHaveProperty('location');
});

test('a counterexample shows the console output of each step, with HTML escaped', async () => {
  const spies = [vi.spyOn(console, 'log'), vi.spyOn(console, 'warn')];
  const { body, text } = await display(
    staysCalm(() => {
      console.log('<script>$x$</script>');
      return { alarm: true };
    }),
  );
  for (const shown of [body.querySelector('pre')?.textContent, text])
    expect(shown).toMatch(/2\. node 1 receives Ask from node 0\n +\| <script>\$x\$<\/script>/);
  expect(body.querySelector('script')).toBeNull();
  for (const spy of spies) expect(spy).not.toHaveBeenCalled();
});

test("feedback shows a node's long final state without truncating it", async () => {
  const { body, text } = await display(staysCalm(() => ({ alarm: Array(300).fill('a'), last: '<b>end' })));
  expect(body.querySelector('td details')?.textContent).toContain('"last": "<b>end"');
  expect(text).toContain('"last": "<b>end"');
});

test('feedback on a correct answer is one line, with the details of each check collapsed', async () => {
  const pass = (message: string) => () => ({ verdict: 'right', message }) as const;
  const two = assignment({
    name: 'two',
    points: 1,
    checks: { a: pass('In <3> states.'), b: pass('In 4 runs.') },
  });
  const { body, text } = await display(two(null));
  expect(text).toBe('✓ right (assignment two, 1 of 1 point). All 2 checks passed.');
  const items = [...body.querySelectorAll('details:not([open]) li')].map((item) => item.textContent);
  expect(items).toEqual(["'a': In <3> states.", "'b': In 4 runs."]);
});

describe('the hint that a handler must return its send actions', () => {
  const HINT = 'called but not returned';
  const drop = (me: object) => {
    broadcast({ type: 'Prepare' });
    return me;
  };
  const start = () => ({});

  test.each<[string, () => Feedback]>([
    ['a submitted role', () => check.paxosBasic({ start, on: { Request: drop } })],
    [
      "the student's server, even though clients sent messages",
      () => check.paxosStore({ start, on: { Call: drop } }),
    ],
    ['the role that a submitted function returns', () => check.reliableBroadcast(() => ({ start }))],
  ])('is shown if nothing was sent by %s', (_, ask) => {
    expect(ask().message).toContain(HINT);
  });

  test('is not shown for a role defined with machine()', () => {
    const idle = machine({ state: () => ({}), on: { Request() {} } });
    const { verdict, message } = check.paxosBasic(idle);
    expect([verdict, message.includes(HINT)]).toEqual(['wrong', false]);
  });

  test('is not shown if a message was sent', () => {
    const Request = (me: object) => [me, broadcast({ type: 'Prepare' })];
    expect(check.paxosBasic({ start, on: { Request } }).message).not.toContain(HINT);
  });
});
