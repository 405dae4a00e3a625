/* Times the checks of one notebook with right answers, and prints them as JSON. Arguments: the notebook, and a built clone. */
import { readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Cell, getSource } from '../../dist/jupyter/notebook.js';
import { buildCell as buildByzantineCell } from '../../test/assignments/byzantine-lab/answers.ts';
import { buildCell as buildPaxosCell } from '../../test/assignments/paxos-lab/answers.ts';
import { PER_SLOT } from '../../test/assignments/paxos-lab/compacting-designs.ts';
import { right } from '../../test/grading/correct-answers.ts';
import { answerCell } from '../stub-answers.ts';

export interface Timing {
  readonly check: string;
  readonly seconds: number;
  /** The verdict, the points and the messages, which count the states and steps of the searches. */
  readonly feedback: { readonly verdict: string };
}

const [file, clone] = process.argv.slice(2) as [string, string];
const quorumlab = await import(pathToFileURL(join(clone, 'dist', 'index.js')).href);
const only = new RegExp(process.env.ONLY ?? '');

/** Returns code that calls the check of a cell with a right answer. */
function writeAnswer(check: string, cell: Cell): string {
  const stub = getSource(cell);
  const call = stub.slice(stub.search(/^check\./m));
  if (call.includes('(myPaxos)')) return `${buildPaxosCell('classic-paxos')}\n${call}`;
  if (call.includes('(myStore)')) return `${buildPaxosCell('per-slot-store', PER_SLOT)}\n${call}`;
  if (check.startsWith('warmUp')) return `${buildByzantineCell('textbook')}\n${call}`;
  return right[check] ?? getSource(answerCell(cell, 'right'));
}

function timeCheck(check: string, code: string): Timing {
  let answer: unknown[] = [];
  const scope = { ...quorumlab, check: { [check]: (...given: unknown[]) => (answer = given) } };
  const body = stripTypeScriptTypes(code).replace(/^import [^;]*;/gm, '');
  new Function(...Object.keys(scope), `{${body}\n}`)(...Object.values(scope));
  const before = process.cpuUsage();
  const { verdict, points, message, details } = quorumlab.check[check](...answer);
  const { user, system } = process.cpuUsage(before);
  const feedback = { verdict, points, message, details };
  return { check, seconds: (user + system) / 1e6, feedback };
}

const cells: Cell[] = JSON.parse(readFileSync(file, 'utf8')).cells;
const timings = cells.flatMap((cell) => {
  const check = cell.cell_type === 'code' ? /^check\.(\w+)/m.exec(getSource(cell))?.[1] : undefined;
  // The theorems leave `survives` no right answer.
  if (check === undefined || check === 'survives' || !only.test(check)) return [];
  return timeCheck(check, writeAnswer(check, cell));
});
console.log(JSON.stringify(timings));
