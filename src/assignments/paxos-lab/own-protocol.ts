import { run } from '../../engines/simulate/run.js';
import { type AnyRole, checkRole, normalizeStep } from '../../model/role.js';
import type { System } from '../../model/system.js';
import { startOfRound } from '../../protocols/paxos/paxos.js';
import { replicatedLog } from '../../protocols/paxos/replicated-log.js';
import { raftNode } from '../../protocols/raft/raft.js';
import { AnswerError, type Finding } from '../shared/feedback.js';

const listFields = (state: unknown): string =>
  Object.keys(state as object)
    .sort()
    .join();

/** Lists the objects in a value, at every depth. */
const listObjects = (value: unknown): object[] =>
  typeof value === 'object' && value !== null ? [value, ...Object.values(value).flatMap(listObjects)] : [];

const getInitialState = ({ start }: AnyRole): object =>
  normalizeStep(start({ id: 0, nodes: 3, input: null }))[0] as object;

/** The fields of the library's Paxos proposer, replicated log and Raft. Its acceptor is too small to be recognized. */
function listLibraryShapes(): string[] {
  const roles: AnyRole[] = [replicatedLog({ timeout: 1 }), raftNode()];
  return [startOfRound(1), ...roles.map(getInitialState)].map(listFields);
}

/** Whether a role has all the handlers and fields of the library's Raft, to which a store would have to add its own. */
function extendsRaft({ on = {} }: AnyRole, state: object): boolean {
  const raft: AnyRole = raftNode();
  const includes = (whole: object, part: object): boolean => Object.keys(part).every((key) => key in whole);
  return includes(on, raft.on ?? {}) && includes(state, getInitialState(raft));
}

/**
 * Checks that an answer is a role that handles the client's message, and does not contain one of the library's protocols.
 * Those are recognized by their state, which a wrapper or the sandbox leaves as it is, unlike the identity of a function.
 * A wrapper that re-encodes the state, or a copy with other names, is not recognized. A role with all the handler and field
 * names of the library's Raft, and further fields, may be the student's own, so it is 'not checked'.
 */
export function checkOwnProtocol(
  answer: AnyRole,
  type: string,
  build: (answer: AnyRole) => System,
): Finding | string {
  checkRole('Your answer', answer);
  if (answer.on?.[type] === undefined)
    throw new AnswerError(`Your role needs a handler for the client's message: on: { ${type}: … }.`);
  const shapes = listLibraryShapes();
  const { events } = run(build(answer), { limits: { events: 50 } });
  const states = events.flatMap(({ after }) => listObjects(after));
  if (states.some((state) => shapes.includes(listFields(state))))
    return "Your role contains the state of one of the library's protocols, which earns no points. Write the protocol yourself, with a state of your own.";
  // A student who follows the paper may choose the same names.
  if (states.some((state) => extendsRaft(answer, state)))
    return {
      verdict: 'not checked',
      message:
        "Your role has all the handler and field names of the library's Raft, so the check cannot tell whether it is your own. If it is, ask your teacher to review it.",
    };
  return { verdict: 'right', message: "Your role contains none of the library's protocols." };
}
