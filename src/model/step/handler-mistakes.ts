/** The errors for a handler that breaks a rule while it runs. */

import { ProtocolError } from '../../util/arguments/errors.js';
import { formatThrown } from '../../util/arguments/user-values.js';
import { getSourceKind, type SourceKind, type SourceUse } from '../../util/side-effects/nondeterminism.js';
import { escapeControls } from '../../util/text/format-printed.js';

/** Thrown by library code that runs as part of a handler. Its message completes "Node 2, on Vote: …". */
export class HandlerMistake extends Error {
  override readonly name = 'HandlerMistake';
}

/** Describes what a handler threw. A mistake is recognized by its name, because it may come from the sandbox. */
export function describeHandlerFailure(error: unknown): string {
  if (error instanceof Error && error.name === 'HandlerMistake') return error.message;
  return `threw ${formatThrown(error).split(/\r?\n/).map(escapeControls).join('\n')}`;
}

const ADVICE: { readonly [Kind in SourceKind]: string } = {
  random:
    'A handler must not draw random numbers itself, because the engines replay its steps and try every outcome. ' +
    "For a random delay, call node.setTimer('retry', uniform(10, 20)). For a random choice, call node.flip('coin', 0.3) or " +
    "node.toss('die', 6), and continue in the handler toss: { coin(me, face, node) { … } }. In the pure style, return these actions. " +
    'A role from inRounds() has no coins: use machine(), or draw its inputs in the function that you give to compare(), ' +
    'as in () => system({ nodes: 2, role, inputs: [0, 1].map(() => Number(Math.random() < 0.5)) }).',
  clock:
    'A handler must not read the clock, because simulated time is not real time. ' +
    "To wait, call node.setTimer('retry', 10), and continue in the handler timer: { retry(me, node) { … } }. In the pure style, return " +
    'this action. To order events, keep a counter in the state. In inRounds(), count rounds instead.',
  timer:
    'A handler must not start a real timer, because simulated time is not real time. ' +
    "Call node.setTimer('retry', 10), and continue in the handler timer: { retry(me, node) { … } }. In the pure style, return this action. " +
    'In inRounds(), count rounds instead.',
};

const EXEMPTION =
  'If a call only touches this source, and its result is always the same, wrap it in runUnwatched(() => …).';

/** @param what what the handler does, such as "called Math.random()" */
export const describeNondeterminism = (what: string, kind: SourceKind): string =>
  `${what}. ${ADVICE[kind]} ${EXEMPTION}`;

export function createSourceError(node: number, handler: string, { path, origin }: SourceUse): ProtocolError {
  const call = path === 'Date' ? 'new Date()' : `${path.replace('node:', '')}()`;
  const problem = describeNondeterminism(`called ${call}`, getSourceKind(path));
  return new ProtocolError(node, handler, problem, { cause: origin });
}
