/** Generated problems in a notebook: for practice, and the game of a homework. */
import { runChecks } from '../assignments/authoring/run-checks.js';
import { checkBreak, checkRepair } from '../assignments/problems/check-answers.js';
import { findFamily } from '../assignments/problems/families/index.js';
import { exampleFamily } from '../assignments/problems/families/two-phase-commit.js';
import { isProblemFamily, type ProblemFamily } from '../assignments/problems/family.js';
import { generateProblem } from '../assignments/problems/generate.js';
import {
  createSystem,
  getFaults,
  listNames,
  listRoleNames,
  loadRoles,
  type Problem,
  type ProblemKey,
  type Roles,
  runScript,
} from '../assignments/problems/problem.js';
import {
  describeModel,
  describeProblem,
  EXPLANATION_TASK,
  formatDifference,
  GOAL,
  listRequirements,
  REPAIR_TASK,
} from '../assignments/problems/problem-text.js';
import type { Finding } from '../assignments/shared/feedback.js';
import { consistency } from '../engines/properties/properties.js';
import type { Run } from '../engines/simulate/run.js';
import { type Displayable, displaySymbol, markdown } from '../jupyter/display.js';
import { getKernel } from '../jupyter/kernel-bridge.js';
import { checkInteger, formatValue } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { type Play, play } from '../widgets/game/play.js';
import { getLoadedCourse } from './check-assignments.js';
import { type DisplayableFeedback, toDisplayable } from './display-feedback.js';

/** A protocol with one fault. A cell displays its model, its source and the three tasks. */
export interface PracticeProblem extends Displayable {
  /** Pass it to `practiceProblem` to get this problem again. */
  readonly number: number;
  /** The protocol as TypeScript, to be copied into a cell and repaired. */
  readonly source: string;
  /** The names of the nodes, for scripts and diagrams. */
  readonly names: readonly string[];
  /** Starts a game of the protocol. The `script` of a won game is a break. */
  play(): Play;
  /** Checks that a script, in the notation of `scriptedRun`, makes the protocol violate agreement. */
  checkBreak(script: readonly string[]): DisplayableFeedback;
  /** Checks the repaired roles, such as `{ leader, acceptor }`, and shows a counterexample if there is one. */
  checkRepair(roles: Roles): DisplayableFeedback;
  /** Reveals a break, a repair and the explanation. `run` is the break, for `spaceTime`. */
  solution(): ProblemKey & Displayable & { readonly run: Run };
}

const RANDOM_NUMBERS = 100_000;

/**
 * Generates a variant of a protocol with one fault, for you to break, repair and explain. The model checker has verified
 * both the fault and a repair.
 *
 * @param family 'paxos', 'commit', 'broadcast', 'example' for that of notebook 10, or the result of `problemFamily`
 * @param number selects the problem. Default: a random one.
 * @throws ArgumentError for an unknown family, or one that cannot generate a problem
 * @example
 * const problem = await practiceProblem('commit', 1);
 * problem.checkBreak(['coordinator starts']).verdict      // 'wrong'
 * problem.checkBreak(problem.solution().script).verdict   // 'right'
 */
export async function practiceProblem(
  family: string | ProblemFamily,
  number: number = 1 + Math.floor(RANDOM_NUMBERS * Math.random()),
): Promise<PracticeProblem> {
  checkInteger('The number of practiceProblem()', number, 0);
  const { problem, key } = await generateProblem(resolveFamily(family), `practice ${number}`);
  return {
    number,
    source: problem.source,
    names: listNames(problem),
    play: () => playProblem(problem, { hints: true }),
    checkBreak: (script) => showFinding('break', () => checkBreak(problem, script)),
    checkRepair: (roles) => showFinding('repair', () => checkRepair(problem, roles, { showsRuns: true })),
    solution: () => ({
      ...key,
      run: runScript(problem, loadRoles(problem), key.script),
      ...markdown(formatSolution(problem, key)),
    }),
    [displaySymbol]: markdown(formatStatement(problem, number))[displaySymbol],
  };
}

/**
 * Starts a game of the protocol in your homework, as it was handed out. The `script` of a won game answers part (a).
 *
 * @throws ArgumentError unless the notebook's first code cell has loaded that homework
 * @example
 * const startGame = () => playHomework('homework-1');
 */
export function playHomework(name: string): Play {
  const problem = new Map(Object.entries(getLoadedCourse().problems ?? {})).get(name);
  if (problem) return playProblem(problem, { hints: false });
  throw new ArgumentError(
    `The homework ${formatValue(name)} is not loaded. Run the notebook's first code cell, or correct the name.`,
  );
}

function resolveFamily(family: string | ProblemFamily): ProblemFamily {
  if (isProblemFamily(family)) return family;
  return family === exampleFamily.name ? exampleFamily : findFamily(family);
}

const playProblem = (problem: Problem, { hints }: { readonly hints: boolean }): Play =>
  play(createSystem(problem, loadRoles(problem)), {
    names: listNames(problem),
    faults: getFaults(problem),
    // The result then uses the goal's word.
    properties: [{ ...consistency, name: 'agreement' }],
    goal: GOAL,
    hints,
  });

function showFinding(id: string, checks: () => Finding): DisplayableFeedback {
  const feedback = toDisplayable(runChecks({ id, name: id, points: 0, checks }, []));
  getKernel()?.displayOnce?.(feedback);
  return feedback;
}

const formatStatement = (
  problem: Problem,
  number: number,
): string => `**Problem ${number}.** ${describeProblem(problem)}

**System model.** ${describeModel(problem)}

~~~typescript
${problem.source}
~~~

**(a) Break it.** ${GOAL} Find such a run with \`play()\`, and pass its script to \`checkBreak\`.

**(b) Repair it.** Copy the code into a cell. ${REPAIR_TASK} Then call \`checkRepair({ ${listRoleNames(problem).join(', ')} })\`. The repair must have these features:

${listRequirements(problem)
  .map((text) => `- ${text}`)
  .join('\n')}

**(c) Explain it.** ${EXPLANATION_TASK} Then compare with \`solution()\`.`;

const formatSolution = (
  problem: Problem,
  key: ProblemKey,
): string => `**(a)** One break, in ${key.moves} moves:

~~~text
${key.script.join('\n')}
~~~

**(b)** One repair:

~~~diff
${formatDifference(problem.source, key.repair)}
~~~

**(c)** ${key.fault} ${key.effect}`;
