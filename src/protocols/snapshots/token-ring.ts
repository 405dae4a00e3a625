import { send, setTimer } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import { checkInteger, checkNumber, checkOptionNames } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { checkTopology, type Topology } from '../topology.js';

/*
 * A token that goes round: whoever has it may use what only one may use at a time. There is one, at a node or under way. A
 * computation to take snapshots of: a token that is lost stays lost, and a snapshot shows it.
 */

/** A node: how often the token is to be passed on yet, where the node has it; else null. */
export interface TokenHolder {
  readonly token: number | null;
}

export interface Token {
  readonly type: 'Token';
  /** How often it is to be passed on yet. */
  readonly left: number;
}

export interface TokenRingOptions {
  /** Each node passes the token on through its first channel: in a ring, to the next. */
  readonly topology: Topology;
  /** How long a node keeps it, in ms. */
  readonly hold: number;
  /** How often it is passed on in all. */
  readonly passes: number;
}

/**
 * A token ring: node 0 has the token first; each keeps it for a time, and passes it on. Whoever has it when it has been
 * passed on often enough keeps it.
 *
 * @param options `topology`: the channels, of which each node uses its first; `hold`: ms; `passes`: how often it is
 *   passed on in all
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
  if (stuck >= 0) throw new ArgumentError(`In tokenRing, node ${stuck} has no channel to pass the token on.`);

  const take = (token: number) => (token > 0 ? ([{ token }, setTimer('pass on', hold)] as const) : { token });
  return role<TokenHolder, Token>({
    needs: { noDuplicates: 'a copy of the token is a second token' },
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
