// @module-tag long
import { parseHTML } from 'linkedom';
import { describe, expect, test } from 'vitest';
import { assignment } from '../../src/assignments/authoring/assignment.js';
import type { Feedback, Verdict } from '../../src/assignments/shared/feedback.js';
import { todo } from '../../src/assignments/shared/feedback.js';
import { always } from '../../src/engines/properties/properties.js';
import { run } from '../../src/engines/simulate/run.js';
import { judge } from '../../src/experiments/consensus/judge-candidates.js';
import { twoGenerals } from '../../src/experiments/two-generals.js';
import { renderGrade } from '../../src/grading/gradebook/html-page.js';
import type { Grade } from '../../src/grading/runner/grade.js';
import { displaySymbol, type MimeBundle } from '../../src/jupyter/display.js';
import { decide, send } from '../../src/model/actions.js';
import { check } from '../../src/notebook/check-assignments.js';
import { toDisplayable, VERDICT_TYPE } from '../../src/notebook/display-feedback.js';
import { ownBit } from '../../src/protocols/consensus/naive-protocols.js';

const createFeedback = (verdict: Verdict, message: string, more: Partial<Feedback> = {}): Feedback => ({
  id: 'acknowledge',
  assignment: '4.2',
  verdict,
  message,
  points: verdict === 'right' ? 3 : 0,
  of: 3,
  ...more,
});

const bundleOf = async (found: Feedback): Promise<MimeBundle> => await toDisplayable(found)[displaySymbol]();

const page = (bundle: MimeBundle) => parseHTML(`<html><body>${bundle['text/html']}</body></html>`).document;

describe('a verdict with several corrections', () => {
  const wrong = check.clusterPlan(() => ({ forCrashes: 8, forTraitors: 12, percent: 55 }));
  const corrections = ['forCrashes is not 8', 'forTraitors is not 12', 'percent is not 55'].map((start) =>
    expect.stringMatching(new RegExp(`^(• )?${start}\\.`)),
  );
  const listItems = (bundle: MimeBundle) =>
    [...page(bundle).querySelectorAll('li')].map(({ textContent }) => textContent);

  test("has each on its own line, in a cell's HTML and text", async () => {
    const bundle = await bundleOf(wrong);
    expect(listItems(bundle)).toEqual(corrections);
    expect(String(bundle['text/plain']).split('\n').slice(1)).toEqual(corrections);
  });

  test("has each on its own line in the grader's feedback", () => {
    expect(
      renderGrade(wrong as Grade)
        .split('<br>')
        .slice(1),
    ).toEqual(corrections);
  });

  test('names the unanswered parts above the list', () => {
    const { message } = check.clusterPlan(() => ({ forCrashes: 8, forTraitors: 12, percent: todo() }));
    expect(message.split('\n')).toEqual([
      expect.stringContaining('Not answered yet: percent.'),
      ...corrections.slice(0, 2),
    ]);
  });

  test("of a teacher's check keeps the credit above the list, and other lines verbatim below it", async () => {
    const twoFaults = assignment({
      name: 'twoFaults',
      points: 2,
      checks: {
        first: { points: 1, run: () => true },
        second: () => 'Two faults.\n• <one>\n• two\n  a trace',
      },
    });
    const bundle = await bundleOf(twoFaults(0));
    expect(String(bundle['text/plain']).split('\n')[0]).toContain('Two faults. You earn partial credit');
    expect(listItems(bundle)).toEqual(['<one>', 'two']);
    expect(page(bundle).querySelector('pre')?.textContent).toBe('  a trace');
  });
});

describe('the feedback display', () => {
  test.each<[Verdict, string, string]>([
    ['not started', '○', '0 of 3 points'],
    ['wrong shape', '✗', '0 of 3 points'],
    ['known mistake', '✗', '0 of 3 points'],
    ['wrong', '✗', '0 of 3 points'],
    ['right', '✓', '3 of 3 points'],
  ])('shows the verdict "%s" with a symbol and text, not by colour alone', async (verdict, mark, points) => {
    const bundle = await bundleOf(createFeedback(verdict, 'Because.'));
    expect(bundle['text/plain']).toBe(`${mark} ${verdict} (assignment 4.2, ${points}). Because.`);
    const { body } = page(bundle);
    expect(body.querySelector('strong')?.textContent).toBe(`${mark} ${verdict}`);
    expect(body.textContent).toContain(`(assignment 4.2, ${points})`);
    expect(body.textContent).toContain('Because.');
    expect(body.querySelector('img')).toBeNull();
  });

  test.each<Verdict>(['wrong', 'wrong shape', 'known mistake'])(
    'shows "%s" with some points as partly right, and stores the verdict',
    async (verdict) => {
      const bundle = await bundleOf(createFeedback(verdict, 'Because.', { points: 0.5 }));
      expect(bundle['text/plain']).toBe('○ partly right (assignment 4.2, 0.5 of 3 points). Because.');
      expect(page(bundle).querySelector('strong')?.textContent).toBe('○ partly right');
      expect(bundle).toMatchObject({ [VERDICT_TYPE]: { verdict, points: 0.5 } });
    },
  );

  test('escapes HTML in the message', async () => {
    const message = 'It is <img src=x onerror="alert(1)"> & more.';
    const bundle = await bundleOf(createFeedback('wrong shape', message));
    const { body } = page(bundle);
    expect(body.querySelector('img')).toBeNull();
    expect(body.textContent).toContain(message);
    expect(bundle['text/plain']).toContain(message);
  });

  test('embeds a run as an SVG image with alt text', async () => {
    const one = run(twoGenerals({ messages: 2 }), { lose: [2] });
    const bundle = await bundleOf(
      createFeedback('wrong', 'Look:', { run: one, names: ['"A" <the first>', 'B'] }),
    );
    const image = page(bundle).querySelector('img');
    const source = image?.getAttribute('src') ?? '';
    expect(source).toMatch(/^data:image\/svg\+xml;base64,/);
    const svg = Buffer.from(source.replace(/^[^,]*,/, ''), 'base64').toString('utf8');
    expect(svg).toMatch(/^<svg[\s\S]*<\/svg>\s*$/);
    const alt = image?.getAttribute('alt') ?? '';
    expect(alt).toContain('"A" <the first>');
    expect(alt).toMatch(/lost/);
    expect(bundle['text/plain']).toBe(`✗ wrong (assignment 4.2, 0 of 3 points). Look:\n${alt}`);
  });

  test('shows the table of property verdicts above the diagram of the run', async () => {
    const judged = judge({ 'own bit': ownBit });
    const one = judged.find(({ run }) => run !== null)?.run ?? null;
    const bundle = await bundleOf(createFeedback('known mistake', 'Look:', { judged, run: one }));
    const [matrix, picture] = [...page(bundle).querySelectorAll('img')].map((image) =>
      image.getAttribute('alt'),
    );
    expect(matrix).toMatch(/^Matrix of own bit/);
    expect(picture).toMatch(/^Space-time diagram/);
    expect(bundle['text/plain']).toContain(`Look:\n${matrix}\n${picture}`);
  });

  test('keeps the verdict, points and message readable as properties', () => {
    const found = toDisplayable(createFeedback('right', 'Yes.'));
    expect(found).toMatchObject({ verdict: 'right', points: 3, of: 3, message: 'Yes.' });
  });
});

test('each check reports a stub as not started, with its exercise number and maximum points', () => {
  const stub = () => todo();
  const role = { start: stub };
  const found = [
    check.candidate(role),
    check.allRecorded(stub),
    check.plan({ A: role, B: role }),
    check.oneValue(always('one value', stub)),
  ];
  expect(
    found.map(({ assignment, verdict, of: createFeedback }) => [assignment, verdict, createFeedback]),
  ).toEqual([
    ['3.3', 'not started', 5],
    ['1.2', 'not started', 2],
    ['4.1', 'not started', 5],
    ['7.1', 'not started', 3],
  ]);
});

test('a correct answer earns full points and is displayed as right', async () => {
  const found = [
    check.allRecorded((nodes, loss) => (1 - loss) ** (nodes * (nodes - 1))),
    check.plan({
      A: {
        start: () => [
          {},
          send(1, { type: 'Go' }),
          send(1, { type: 'Go' }),
          send(1, { type: 'Go' }),
          decide('attack'),
        ],
      },
      B: { start: () => ({}), on: { Go: (me: object) => [me, decide('attack')] } },
    }),
    check.oneValue(
      always('one value', ({ nodes }) => new Set(nodes.flatMap(({ decisions }) => decisions)).size < 2),
    ),
  ];
  expect(found.map(({ verdict }) => verdict)).toEqual(found.map(() => 'right'));
  expect(found.map(({ points }) => points)).toEqual([2, 5, 3]);
  for (const one of found) {
    const bundle = await one[displaySymbol]();
    expect(bundle['text/plain']).toMatch(/^✓ right/);
  }
  expect((await found[1]?.[displaySymbol]())?.['text/html']).toContain('<img alt=');
});
