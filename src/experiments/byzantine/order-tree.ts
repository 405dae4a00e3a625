import type { Run } from '../../engines/simulate/run.js';
import type { OrdersMessage } from '../../protocols/byzantine/oral-messages.js';
import {
  COMMANDER,
  indexesFrom,
  lieutenants,
  type Path,
  pathsTo,
} from '../../protocols/byzantine/relay-paths.js';
import { formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';

/** What a lieutenant was told in a run of the generals. */
export interface ReceivedOrder {
  /** Who has passed it on, the commander first. */
  readonly path: Path;
  /** 0 where nothing was said. */
  readonly bit: number;
  readonly silent: boolean;
  /** Whether who said it last had heard otherwise; of the commander: whether it told others otherwise. */
  readonly lie: boolean;
}

/** A majority, of what was heard directly and of other majorities, or only something heard. */
export interface OrderSubtree {
  readonly told: ReceivedOrder;
  /** What is used of it in the end. */
  readonly bit: number;
  /** What others say about it, each folded in the same way. */
  readonly others: readonly OrderSubtree[];
}

/** The tree of relayed orders of one lieutenant, folded from its leaves to the commander's order. */
export function buildOrderTree(run: Run, lieutenant: number): OrderSubtree {
  const rounds = roundsOf(run);
  const vote = (path: Path): OrderSubtree => {
    const told = toldTo(run, rounds, path, lieutenant);
    const others =
      path.length === rounds.length
        ? []
        : lieutenants(run.nodes, lieutenant, ...path).map((teller) => vote([...path, teller]));
    const ones = others.reduce((sum, { bit }) => sum + bit, told.bit);
    return { told, others, bit: ones > (others.length + 1) / 2 ? 1 : 0 };
  };
  return vote([COMMANDER]);
}

/** When the messages of each round were sent. */
function roundsOf({ messages, system }: Run): readonly number[] {
  const times = messages.flatMap(({ message, sent }) => {
    if ((message as unknown as OrdersMessage).type === 'Orders') return [sent];
    throw new ArgumentError(
      `orderTree takes a run of the generals with oral messages, such as run(generals({ nodes: 4, depth: 1 })), but in this one of ${system} there is the message ${formatValue((message as unknown as OrdersMessage).type)}.`,
    );
  });
  if (times.length === 0)
    throw new ArgumentError('orderTree draws what was said in a run, but in this one nobody says anything.');
  return [...new Set(times)].sort((a, b) => a - b);
}

function toldTo(run: Run, rounds: readonly number[], path: Path, to: number): ReceivedOrder {
  const said = (way: Path, listener: number): number | null => {
    const from = way.at(-1) as number;
    const round = way.length - 1;
    const message = run.messages.find(
      (one) =>
        one.from === from && one.to === listener && one.sent === rounds[round] && one.receivedBy !== null,
    );
    if (message === undefined) return null;
    const paths = pathsTo(listener, run.nodes, round);
    const place = indexesFrom(listener, run.nodes, round, from).findIndex(
      (one) => (paths[one] as Path).join() === way.join(),
    );
    return Number((message.message as unknown as OrdersMessage).orders[place]);
  };
  const bit = said(path, to);
  const last = path.at(-1) as number;
  const truths =
    last === COMMANDER
      ? lieutenants(run.nodes, to).map((other) => said(path, other) ?? 0)
      : [said(path.slice(0, -1), last) ?? 0];
  const isLiar = run.byzantine.includes(last);
  return {
    path,
    bit: bit ?? 0,
    silent: bit === null,
    lie: isLiar && truths.some((truth) => truth !== (bit ?? 0)),
  };
}
