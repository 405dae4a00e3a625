/** What remains of a removed check: its cell still compiles and runs, and the teacher marks the answer. */
import type { Value } from '../../model/values/value.js';
import type { Acceptor } from '../../protocols/paxos/paxos.js';
import { assignment } from '../authoring/assignment.js';
import type { Assignment } from '../authoring/definition.js';
import type { Finding } from '../shared/feedback.js';

/** Starts the feedback on such an answer, in a notebook and in the gradebook. */
export const CHECK_REMOVED = 'This assignment is from an earlier edition, and no longer has a check.';

// biome-ignore lint/suspicious/noExplicitAny: an answer that is written inside the call may leave its parameters untyped
type Handler = (...given: any[]) => unknown;
type Answer = Handler | { readonly [name: string]: Handler } | object;

const reportRemoval = (): Finding => ({
  verdict: 'not checked',
  message: `${CHECK_REMOVED} If you hand in an answer, your teacher marks it.`,
});

/** Defines an assignment that has only an id and points. Some cells pass the student's name after the answer. */
export const leaveToTeacher = (name: string, points: number): Assignment<Answer, [student?: string]> =>
  assignment<Answer, [student?: string]>({ name, points, checks: reportRemoval });

export const isLeftToTeacher = ({ checks }: { readonly checks: unknown }): boolean =>
  checks === reportRemoval;

/** The two handlers of a Paxos acceptor, which earlier editions of notebook 06 pass to `check.acceptor`. */
export interface AcceptorHandlers {
  readonly Collect: (me: Acceptor, message: { readonly round: number }, from: number) => unknown;
  readonly Begin: (
    me: Acceptor,
    message: { readonly round: number; readonly value: Value },
    from: number,
  ) => unknown;
}
