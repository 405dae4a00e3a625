import { send, setTimer } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import type { Value } from '../../model/values/value.js';
import { checkInteger, checkNumber, checkOptionNames } from '../../util/arguments/argument-checks.js';
import { Append, type AppendMessage } from './replicated-log.js';

export interface WritingOptions {
  /** The number of entries written by each node that has an input. */
  readonly entries: number;
  /** The time from one entry to the next, in ms. */
  readonly every: number;
}

/**
 * Creates a role that appends numbered copies of the node's input to the log, such as 'tea 0' and 'tea 1'. Combine it
 * with `replicatedLog` using `together`. A node whose input is null writes nothing.
 *
 * @throws ArgumentError for an unknown option, or a number out of range
 * @example
 * const member = together({ writer: writing({ entries: 2, every: 6 }), log: replicatedLog({ timeout: 6 }) });
 * const { end } = run(system({ nodes: 3, role: member, inputs: ['tea', null, null] }));
 * const { log } = end.nodes[2]?.state as { log: ReplicatedLog };
 * log.entries.map(({ command }) => command)   // ['tea 0', 'tea 1']
 */
export function writing(options: WritingOptions): Role<number, AppendMessage, Value> {
  checkOptionNames('writing()', options, ['entries', 'every']);
  const entries = checkInteger('entries of writing()', options.entries, 1);
  const every = checkNumber('every of writing()', options.every, 0);
  return role<number, AppendMessage, Value>({
    acceptsNullInput: true,
    start: ({ input }) => (input === null ? 0 : [0, setTimer('write', 0)]),
    timer: {
      write: (written, { id, input }) => [
        written + 1,
        send(id, Append(`${input} ${written}`)),
        ...(written + 1 < entries ? [setTimer('write', every)] : []),
      ],
    },
  });
}
