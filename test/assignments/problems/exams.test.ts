// @module-tag long
import { describe, expect, test } from 'vitest';
import { designExam, narrowFamily } from '../../../dist/assignments/problems/exam-design.js';
import { BUILT_IN_FAMILIES, findFamily } from '../../../dist/assignments/problems/families/index.js';
import { generateProblem } from '../../../dist/assignments/problems/generate.js';
import { createPicker } from '../../../dist/assignments/shared/per-student-questions.js';
import { createKey, createSheet } from '../../../dist/grading/individual/exam/exam-pages.js';
import { createHomeworkNotebook } from '../../../dist/grading/individual/homework-notebook.js';
import { practiceProblem } from '../../../dist/index.js';
import { readPackedFile } from '../../support/releases.js';

function drawExamVariants(name: string) {
  const { variant, ideas, vocabularies = [] } = { ...findFamily(name), ...findFamily(name).exam };
  const pick = createPicker('variants');
  return { variants: Array.from({ length: 200 }, () => variant(pick)), ideas, vocabularies };
}

describe.each(BUILT_IN_FAMILIES)('an exam on $name', (family) => {
  const { variants, ideas, vocabularies } = drawExamVariants(family.name);

  // Paxos has the largest searches.
  const tags = family.name === 'paxos' ? ['release'] : [];
  test('has different sheets with the same fault, nodes and length of break, none of which lists features', {
    tags,
  }, async () => {
    const narrowed = narrowFamily(family, await designExam(family, 'final'));
    const [one, other] = [
      await generateProblem(narrowed, 'Ada', 1),
      await generateProblem(narrowed, 'Bob', 2),
    ];
    for (const [i, { problem }] of [one, other].entries())
      expect(problem.source).toContain(`'${vocabularies[i + 1]?.[0]}'`);
    expect(one.problem.source).not.toBe(other.problem.source);
    expect(narrowed.ideas.flatMap(({ edits }) => [edits])).toEqual([[expect.anything()]]);
    expect(one.key.moves).toBe(other.key.moves);
    expect(one.problem.nodes.length).toBe(other.problem.nodes.length);
    const sheet = JSON.stringify(createSheet('Ada', one.problem));
    expect(sheet.includes('Mark each timeout')).toBe(sheet.includes('on timeout'));
    expect([...one.problem.features, 'Validity', 'textbook'].filter((text) => sheet.includes(text))).toEqual(
      [],
    );
  });

  test('has only faults that fit one of its variants', () => {
    const unfit = ideas.filter(
      ({ edits, suits = () => true }) =>
        !variants.some(
          (one) => suits(one) && edits.some(([correct]) => one.source.split(correct).length === 2),
        ),
    );
    expect(unfit).toEqual([]);
  });

  test('has no fault that leaves a constant unused', () => {
    const sources = ideas.flatMap(({ edits }) =>
      edits.flatMap((edit) => variants.map(({ source }) => source.replace(...edit))),
    );
    const unused = [...new Set(sources)].flatMap((source) =>
      (source.match(/(?<=^const )[A-Z]+/gm) ?? []).filter((name) => source.split(name).length === 2),
    );
    expect([...new Set(unused)]).toEqual([]);
  });

  test('has no two labels that look alike in handwriting', () => {
    const pairs = vocabularies.flatMap((words) => words.flatMap((one) => words.map((other) => [one, other])));
    const alike = pairs.filter(
      ([one = '', other = '']) => one !== other && other.startsWith(one.slice(0, -1)) && one.length > 3,
    );
    expect(alike).toEqual([]);
  });
});

test('an exam on Paxos has majorities and both phases, as notebook 07 teaches', () => {
  for (const { source } of drawExamVariants('paxos').variants) {
    expect(source.match(/nodes.length > ACCEPTORS.length \/ 2/g)).toHaveLength(2);
    expect(source).not.toContain('propose(me, node, node.input)');
  }
});

test('a new exam on Paxos has no fault in selecting a report, but a stored design with one still yields sheets', async () => {
  const selection = drawExamVariants('paxos').ideas.filter(({ edits }) =>
    edits.join().includes('highestRound'),
  );
  expect(selection).toEqual([]);

  const paxos = findFamily('paxos');
  const ideas = paxos.ideas.filter(({ fault }) => fault.includes('each report'));
  const design = await designExam({ ...paxos, exam: { ...paxos.exam, ideas } }, 'final');
  const { key } = await generateProblem(narrowFamily(paxos, design), 'Eve', 0);
  expect(key).toMatchObject({ fault: ideas[0]?.fault, moves: design.moves });
});

test('the key of two-phase commit tells the marker to reject a commit without every vote', async () => {
  const { tasks } = await createKey('Ada', await generateProblem(findFamily('commit'), 'practice 4'));
  expect(tasks[1].items.join()).toMatch(/Reject .* while a vote is missing/);
});

test("a homework on Paxos says that a message's first value is its round, in the problem's own words", async () => {
  const solved = await generateProblem(findFamily('paxos'), 'notation');
  const copy = { label: 'Ada', recipient: { name: 'Ada' }, code: '0', solved };
  const notebook = createHomeworkNotebook('hw', { program: '', points: {}, problems: { hw: null } }, copy);
  const task = notebook.cells.find(({ id }) => id === 'break-task')?.source;
  const type = /is the round, as in `(\w+) 2`/.exec(String(task))?.[1];
  expect(solved.problem.source).toContain(`{ type: '${type}'; round: number; value: string }`);
});

const { practice } = readPackedFile<never>('303dc9c1', 'problems.json.gz');

test.each<{ family: string; number: number; source: string }>(practice as never)(
  'practice problem $number of $family has the protocol and the solution that it had in 303dc9c1',
  async ({ family, number, source, ...solution }) => {
    const problem = await practiceProblem(family, number);
    expect(problem.source).toBe(source);
    expect(problem.solution()).toMatchObject(solution);
  },
);
