import { type Run, run } from '../../engines/simulate/run.js';
import type { System } from '../../model/system.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { AnswerError, describeResult } from './feedback.js';

/**
 * Runs a protocol in rounds without the messages that an answer names. Its nodes must send the same number of messages,
 * in the same order, whatever they receive.
 *
 * @param subject names the answer in errors
 * @param nameMessage returns the name of the message between two nodes in a round, such as 'AB1'
 * @throws AnswerError unless `lost` is an array of such names
 */
export function runWithout(
  protocol: System,
  lost: unknown,
  subject: string,
  nameMessage: (from: number, to: number, round: number) => string,
): Run {
  const names = run(protocol).messages.map(({ from, to, message }) =>
    nameMessage(from, to, (message as { readonly round: number }).round),
  );
  if (!Array.isArray(lost))
    throw new AnswerError(
      `${subject} must be an array of messages, such as ['${names[0]}'], but is ${describeResult(lost)}.`,
    );
  const unknown = lost.findIndex((name) => !names.includes(name));
  if (unknown !== -1)
    throw new AnswerError(
      `There is no message ${formatValue(lost[unknown])}. The messages are ${names.join(', ')}.`,
    );
  return run(protocol, { lose: names.flatMap((name, i) => (lost.includes(name) ? [i + 1] : [])) });
}
