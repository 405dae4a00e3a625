/**
 * Thrown for an invalid argument or option. The message states what was given and what is allowed.
 *
 * @example
 * let message = '';
 * try {
 *   paxosRound({ loss: 1.2 });
 * } catch (error) {
 *   message = (error as ArgumentError).message;
 * }
 * message   // '`loss` of paxos-round must be a number from 0 to 1, but is 1.2.'
 */
export class ArgumentError extends Error {
  override readonly name = 'ArgumentError';
}

/** Refuses a call that does not say what it asks. In a check, that is the author's mistake, so the grader leaves the answer to the teacher. */
export class QuestionError extends ArgumentError {}

/**
 * Thrown when a handler breaks a rule of the model, for example by mutating its state. The message names the node and
 * the handler.
 *
 * @example
 * const impure = role<{ seen: Date }, never>({ start: () => ({ seen: new Date(0) }) });
 * let broken: ProtocolError | undefined;
 * try {
 *   run(system({ nodes: 1, role: impure }));
 * } catch (error) {
 *   broken = error as ProtocolError;
 * }
 * [broken?.node, broken?.handler]   // [0, 'start']
 */
export class ProtocolError extends Error {
  override readonly name = 'ProtocolError';
  readonly node: number;
  readonly handler: string;
  /** The message without the node and the handler. */
  readonly problem: string;

  constructor(node: number, handler: string, problem: string, options?: ErrorOptions) {
    super(`Node ${node}, ${handler}: ${problem}`, options);
    this.node = node;
    this.handler = handler;
    this.problem = problem;
  }
}
