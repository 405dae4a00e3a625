/** The answers of a student who copies, for the tests and the benchmark. */
import { checkBreak, checkRepair } from '../../../dist/assignments/problems/check-answers.js';
import { createBroadcastVariant } from '../../../dist/assignments/problems/families/consistent-broadcast.js';
import { createPaxosVariant } from '../../../dist/assignments/problems/families/paxos.js';
import { createCommitVariant } from '../../../dist/assignments/problems/families/two-phase-commit.js';
import type { ProblemFamily } from '../../../dist/assignments/problems/family.js';
import { compileSource, replaceWords } from '../../../dist/assignments/problems/generate.js';
import { loadRoles, type Problem, type SolvedProblem } from '../../../dist/assignments/problems/problem.js';
import { catchFinding } from '../../../dist/assignments/shared/feedback.js';

const findVocabulary = ({ vocabularies = [] }: ProblemFamily, source: string) =>
  vocabularies.find((words) => words.slice(0, 2).every((word) => source.includes(`'${word}'`))) ?? [];

export async function judgeSource(problem: Problem, source: string, showsRuns = true) {
  const roles = loadRoles({ ...problem, program: await compileSource(source) });
  return catchFinding(() => checkRepair(problem, roles, { showsRuns }));
}

/** Translates a classmate's key into the words of one's own problem. */
export const renameKey = (family: ProblemFamily, { key }: SolvedProblem, own: Problem) =>
  replaceWords(key, findVocabulary(family, key.repair), findVocabulary(family, own.source));

export const isBreak = (problem: Problem, script: readonly string[]): boolean =>
  checkBreak(problem, script).verdict === 'right';

/** Returns the protocol without optimizations, but with the nodes, the timers of the model and the words of a problem. */
export function writeTextbook(family: ProblemFamily, { nodes, source }: Problem): string {
  const setting = source.includes("'retry'")
    ? 'retries'
    : source.includes("'resend'")
      ? 'resends'
      : 'restarts';
  const create = {
    paxos: () =>
      createPaxosVariant({ quorums: `majority of ${nodes.length - 2}`, setting, fragile: 'A' } as never),
    commit: () =>
      createCommitVariant({
        participants: 'ABC'.slice(0, nodes.length - 1),
        fragile: 'A',
        impatient: /node\.id === (\w)/.exec(source)?.[1],
      } as never),
    broadcast: () => createBroadcastVariant({} as never),
  }[family.name as 'paxos'];
  return replaceWords(create().source, family.vocabularies?.[0] ?? [], findVocabulary(family, source));
}
