import { send, setTimer } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import { checkInteger, checkNumber, checkOptionNames } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { checkTopology, type Topology } from '../topology.js';

/*
 * A sample computation for snapshots: a single token circulates and grants exclusive access. It is always at a node or
 * in transit. Token loss is a stable property, which a snapshot can detect.
 */

/** The state of a ring node: the number of passes remaining if it holds the token, and null otherwise. */
export interface TokenHolder {
  readonly token: number | null;
}

export interface Token {
  readonly type: 'Token';
  /** The number of passes remaining. */
  readonly left: number;
}

export interface TokenRingOptions {
  /** The channels. Each node passes the token on its first outgoing channel. */
  readonly topology: Topology;
  /** How long a node keeps it, in ms. */
  readonly hold: number;
  /** The total number of passes. */
  readonly passes: number;
}

/**
 * Creates the role of a token ring node. Node 0 starts with the token. Each node holds it for a while and passes it on.
 * After the last pass it stays where it is.
 *
 * @param options `topology`: the channels, of which each node uses its first; `hold`: the holding time in ms; `passes`:
 *   the total number of passes
 * @throws ArgumentError for a node without a channel, or a number out of range
 * @example
 * const ring = tokenRing({ topology: topology('ring', 3), hold: 2, passes: 4 });
 * const { end } = run(system({ nodes: 3, role: ring }));
 * end.nodes.map(({ state }) => (state as TokenHolder).token)   // [null, 0, null]
 */
export function tokenRing(options: TokenRingOptions): Role<TokenHolder, Token> {
  checkOptionNames('tokenRing', options, ['topology', 'hold', 'passes']);
  const { out } = checkTopology('tokenRing', options.topology);
  const hold = checkNumber('hold of tokenRing', options.hold, 0);
  const passes = checkInteger('passes of tokenRing', options.passes, 0);
  const stuck = out.findIndex((targets) => targets.length === 0);
  if (stuck >= 0)
    throw new ArgumentError(
      `Node ${stuck} has no outgoing channel, so tokenRing cannot pass the token on. Add one to the topology.`,
    );

  const take = (token: number) => (token > 0 ? ([{ token }, setTimer('pass on', hold)] as const) : { token });
  return role<TokenHolder, Token>({
    needs: { noDuplicates: 'a duplicate would create a second token' },
    start: ({ id }) => (id === 0 ? take(passes) : { token: null }),
    on: { Token: (_, { left }) => take(left) },
    timer: {
      'pass on': ({ token }, { id }) => [
        { token: null },
        send(out[id]?.[0] as number, { type: 'Token', left: (token as number) - 1 }),
      ],
    },
  });
}
