import { ANSWER_PLACEHOLDER } from '../../assignments/authoring/notebook-text.js';
import { nameParts } from '../../assignments/problems/homework.js';
import { listNames, listRoleNames, type Problem } from '../../assignments/problems/problem.js';
import {
  describeModel,
  describeProblem,
  EXPLANATION_TASK,
  GOAL,
  listRequirements,
  REPAIR_TASK,
} from '../../assignments/problems/problem-text.js';
import type { Cell, Notebook } from '../../jupyter/notebook.js';
import { applyPoints } from '../cells/apply-points.js';
import { addChecksCell } from '../cells/checks-cell.js';
import { type CourseChecks, listAssignments } from '../cells/find-assignments.js';
import { addIndividualCells } from './individual-cells.js';
import type { IssuedCopy } from './issue-store.node.js';

/** Stands in for a student's problem in the handout that the whole class has in common. */
const BLANK: Problem = {
  title: 'a protocol',
  source: '',
  program: '',
  model: '',
  nodes: [],
  values: [],
  features: [],
  tests: [],
};

const METADATA = {
  kernelspec: { display_name: 'TypeScript (Quorumlab)', language: 'typescript', name: 'quorumlab' },
  language_info: { name: 'typescript' },
};

const createText = (id: string, source: string): Cell => ({
  cell_type: 'markdown',
  id,
  metadata: {},
  source,
});

const createCode = (id: string, source: string): Cell => ({
  cell_type: 'code',
  id,
  metadata: {},
  source,
  outputs: [],
  execution_count: null,
});

/** Creates the notebook of a generated homework. It has the problem of `copy`, and nothing of its key. */
export function createHomeworkNotebook(name: string, course: CourseChecks, copy?: IssuedCopy): Notebook {
  const problem = copy?.solved?.problem ?? BLANK;
  const cells = listCells(name, problem);
  const notebook = applyPoints({ nbformat: 4, nbformat_minor: 5, metadata: METADATA, cells }, name, course);
  if (copy === undefined) return notebook;
  const { breakId, repairId } = nameParts(name);
  const checked = listAssignments(course).filter(({ id }) => id === breakId || id === repairId);
  const points = Object.fromEntries(checked.map(({ id, of }) => [id, of]));
  return addIndividualCells(
    addChecksCell(notebook, { program: '', points, problems: { [name]: problem } }, copy.code),
    copy,
  );
}

/** `applyPoints` fills in the points. */
function listCells(name: string, problem: Problem): Cell[] {
  const { breakId, repairId, explanationId, breakCheck } = nameParts(name);
  const requirements = listRequirements(problem).map((text) => `- ${text}`);
  return [
    createText(
      'title',
      `# ${name}: break and repair ${problem.title}

${describeProblem(problem)} Break it, repair it, and explain the fault. There are 0 points in all.`,
    ),
    createText(
      'protocol',
      `## The protocol

**System model.** ${describeModel(problem)}

~~~typescript
${problem.source}
~~~`,
    ),
    createText(
      'game-text',
      `## Break it

In this game you are the network, and you inject the faults. It always plays the protocol above.`,
    ),
    createCode(
      'game',
      `import { playHomework } from 'quorumlab';

const game = playHomework('${name}');
game;`,
    ),
    createCode(
      'game-script',
      `// Run this cell after you have played: it prints your moves as a script.
for (const line of game.script) console.log(\`  '\${line}',\`);`,
    ),
    createText(
      'break-task',
      `**${breakId} (0 points).** ${GOAL} Write the run as a script, or copy the lines that the cell above prints. The game itself is not graded.

${describeNotation(problem)}`,
    ),
    createCode(
      'break-answer',
      `import { check } from 'quorumlab';

const script: string[] = [
  // Your lines, each in quotes and followed by a comma.
];
check.${breakCheck}(script);`,
    ),
    createText('repair-heading', '## Repair it'),
    createText(
      'repair-task',
      `**${repairId} (0 points).** ${REPAIR_TASK} Edit the copy in the next cell. The repair must have these features:

${requirements.join('\n')}`,
    ),
    createCode('repair-answer', writeRepairCell(name, problem)),
    createText('explanation-heading', '## Explain it'),
    createText('explanation-task', `**${explanationId} (0 points).** ${EXPLANATION_TASK}`),
    createText('explanation-answer', `**Answer ${explanationId}.**\n\n${ANSWER_PLACEHOLDER}`),
  ];
}

export const writeRepairCell = (name: string, problem: Problem): string => `import { check } from 'quorumlab';
${problem.source}

check.${nameParts(name).repairCheck}({ ${listRoleNames(problem).join(', ')} });`;

function describeNotation(problem: Problem): string {
  const [sender, receiver] = listNames(problem);
  const { crash, byzantine } = problem.faults ?? {};
  return [
    '| Line | Event |',
    '| --- | --- |',
    `| \`${sender} -> ${receiver}: TYPE\` | A message of that type arrives. You can list several senders or receivers, with commas. A message that no line delivers is lost. |`,
    `| \`${sender} -> ${receiver}: TYPE VALUE\` | The same, with its first value, if several could be meant.${problem.notation ? ` ${problem.notation}` : ''}${byzantine ? ' A traitor sends whatever the line delivers.' : ''} |`,
    '| `NODE times out: TIMER` | A running timer fires. |',
    ...(crash ? ['| `NODE crashes`, `NODE recovers` | A crash, or a restart. |'] : []),
  ].join('\n');
}
