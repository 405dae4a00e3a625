/* Compares an assignment's check with an oracle, on right answers and on their mutants. */
import * as library from 'quorumlab';
import seedrandom from 'seedrandom';
import { boundLoops, listMutants, toScript } from './mutate.ts';
import type { Subject } from './subject.ts';

export interface Candidate {
  readonly name: string;
  readonly code: string;
}

export interface Comparison {
  readonly name: string;
  /** 'right' and 'wrong' mean that both agree, and 'open' that one of them could not tell. */
  readonly outcome: 'right' | 'wrong' | 'open' | 'disagreement';
  /** What each of them said. */
  readonly explanation: string;
}

export const listDesigns = ({ designs }: Subject): Candidate[] =>
  Object.entries(designs).map(([name, cell]) => ({ name, code: toScript(cell) }));

/** Lists the designs' mutants in a fixed random order, so that any prefix is a sample. */
export function shuffleMutants(designs: readonly Candidate[]): Candidate[] {
  const random = seedrandom('mutants');
  return designs
    .flatMap((design) =>
      listMutants(design.code).map(({ change, code }) => ({
        name: `${design.name} ${change}`,
        code,
        rank: random(),
      })),
    )
    .sort((a, b) => a.rank - b.rank);
}

export function compareVerdicts(
  { id, argument = 'answer', oracle }: Subject,
  { name, code }: Candidate,
): Comparison {
  const evaluate = new Function(
    ...Object.keys(library),
    `'use strict'; { ${boundLoops(code)}\nreturn ${argument}; }`,
  ).bind(null, ...Object.values(library)) as () => never;
  let answer: never;
  try {
    answer = evaluate();
  } catch (error) {
    return { name, outcome: 'wrong', explanation: `The cell throws ${error}` };
  }
  const { verdict, message, caution } = library.check[id]!(answer);
  let truth: ReturnType<typeof oracle>;
  try {
    // A second copy, in case the check has changed the first.
    truth = oracle(evaluate());
  } catch (error) {
    truth = String(error);
  }
  const explanation = `Check: ${verdict}. ${message}\nOracle: ${truth}`;
  if (verdict === 'not checked' || truth === null) return { name, outcome: 'open', explanation };
  const isApproved = verdict === 'right' && caution === undefined;
  if (isApproved !== (truth === true)) return { name, outcome: 'disagreement', explanation };
  return { name, outcome: truth === true ? 'right' : 'wrong', explanation };
}
