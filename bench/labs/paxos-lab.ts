/* Runs every solution and mistake of lab 1 through its checks, and each pair of solutions through the grader. */
import * as library from 'quorumlab';
import {
  buildCell,
  buildNotebook,
  evaluateCell,
  PAXOS_SOLUTIONS,
  STORE_SOLUTIONS,
  STORE_STAGES,
  type Stage,
  WARM_UPS,
} from '../../test/assignments/paxos-lab/answers.ts';
import { COMPACTING_DESIGNS } from '../../test/assignments/paxos-lab/compacting-designs.ts';
import { DESIGNS, type Design } from '../../test/assignments/paxos-lab/leader-mistakes.ts';
import { MISTAKES } from '../../test/assignments/paxos-lab/mistakes.ts';
import { gradeLab } from './grade-lab.ts';

function timeStage(stage: Stage, cell: string) {
  const before = process.cpuUsage();
  const { verdict, property, witness } = library.check[stage](evaluateCell(cell, library));
  const { user, system } = process.cpuUsage(before);
  return {
    stage,
    verdict,
    property,
    moves: witness?.moves.length,
    'CPU s': Number(((user + system) / 1e6).toFixed(1)),
  };
}

/** Returns the result of the first stage that does not pass, or else of the last. */
function findFailure([stage, ...later]: readonly Stage[], cell: string): ReturnType<typeof timeStage> {
  const result = timeStage(stage as Stage, cell);
  return result.verdict === 'right' && later.length > 0 ? findFailure(later, cell) : result;
}

const BEFORE_COMPACTION = STORE_STAGES.slice(0, -1);

/** Each design must pass. Each mistake must fail or go to the teacher as not checked, unless it is known to pass. */
function benchDesigns(designs: readonly Design[], stages: readonly Stage[]): void {
  for (const { name, solution, edits, mistakes, missed = [] } of designs) {
    const correct = stages.map((stage) => timeStage(stage, buildCell(solution, edits)));
    const results = Object.entries(mistakes).map(([mistake, more]) => ({
      mistake,
      ...findFailure(stages, buildCell(solution, [...edits, ...more])),
    }));
    const caught = results.filter(({ verdict }) => verdict === 'wrong');
    console.log(`${name}: ${caught.length} of ${results.length} mistakes fail.`);
    console.table([...correct, ...results], ['mistake', 'stage', 'verdict', 'property', 'moves', 'CPU s']);
    const isExpected = results.every(({ mistake, verdict }) =>
      missed.includes(mistake) ? verdict === 'right' : verdict === 'wrong' || verdict === 'not checked',
    );
    if (correct.some(({ verdict }) => verdict !== 'right') || !isExpected) process.exitCode = 1;
  }
}

export function benchPaxosLab(): void {
  const solutions = [
    ...PAXOS_SOLUTIONS.flatMap((name) =>
      WARM_UPS.map((stage) => ({ name, ...timeStage(stage, buildCell(name)) })),
    ),
    ...STORE_SOLUTIONS.flatMap((name) =>
      BEFORE_COMPACTION.map((stage) => ({ name, ...timeStage(stage, buildCell(name)) })),
    ),
  ];
  console.table(solutions, ['name', 'stage', 'verdict', 'CPU s']);
  const mistakes = MISTAKES.map(({ name, stage, property, solution, edits }) => {
    const result = timeStage(stage, buildCell(solution, edits));
    return { name, ...result, caught: result.property === property };
  });
  console.table(mistakes);
  if (solutions.some(({ verdict }) => verdict !== 'right') || mistakes.some(({ caught }) => !caught))
    process.exitCode = 1;
  benchDesigns(DESIGNS, BEFORE_COMPACTION);
  benchDesigns(COMPACTING_DESIGNS, STORE_STAGES.toReversed());
  for (const [i, { name, solution, edits }] of COMPACTING_DESIGNS.entries()) {
    const paxos = PAXOS_SOLUTIONS[i % PAXOS_SOLUTIONS.length] as (typeof PAXOS_SOLUTIONS)[number];
    console.log(`Grading ${paxos} and ${name}:`);
    gradeLab('lab-1-paxos.ipynb', buildNotebook(buildCell(paxos), buildCell(solution, edits)));
  }
}
