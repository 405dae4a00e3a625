/* Runs a scripted traitor and schedule against a model, to prove that a planted bug is real without any search. */

import type { Certificate, Run, RunMessage, System } from 'quorumlab';
import { machine, run, signingWith, system } from 'quorumlab';

// biome-ignore lint/suspicious/noExplicitAny: a traitor's messages need not match any type
export type Message = { type: string; [field: string]: any };
export type Inbox = { from: number; message: Message }[];

/** What the traitor sends at one time. It has no loyal signatures but those in its inbox. */
interface Move {
  readonly at: number;
  readonly to: readonly number[];
  readonly send: (self: number, inbox: Inbox) => Message[];
}

export interface Script {
  readonly traitor: number;
  readonly inputs?: readonly string[];
  readonly moves: readonly Move[];
  /**
   * Picks the messages between loyal nodes that the network holds back until after the run, as partial synchrony allows. All
   * others take 1 ms, and timers are exact. A script against liveness must hold back nothing.
   */
  readonly isHeld?: (message: Message, route: { from: number; to: number; at: number }) => boolean;
}

const RUN_MS = 24;
const { sign } = signingWith('symbolic');

/** Returns the vote that `votingWith` would cast. The fields of `value` must be in alphabetical order. */
export const signVote = (self: number, type: string, round: number, value: unknown = null): Message => ({
  type,
  round,
  value,
  signature: sign(self, JSON.stringify([type, round, value])),
});

/** Joins the traitor's own vote to the equal ones that it has received, whether or not they make a quorum. */
export function collectVotes(self: number, inbox: Inbox, round: number, value: unknown): Certificate {
  const votes = [...inbox, { from: self, message: signVote(self, 'Vote', round, value) }]
    .filter(({ message }) => message.type === 'Vote' && message.round === round)
    .filter(({ message }) => JSON.stringify(message.value) === JSON.stringify(value))
    .map(({ from, message }) => ({ signer: from, signature: message.signature }));
  return { step: 'Vote', round, value, votes };
}

export function runScript(model: System, { traitor, inputs, moves, isHeld }: Script): Run {
  const role = machine<{ inbox: Inbox }, Message>({
    state: () => ({ inbox: [] }),
    start(_, node) {
      for (const [index, { at }] of moves.entries()) node.setTimer(`move ${index}`, at);
    },
    timer: Object.fromEntries(
      moves.map(({ to, send }, index) => [
        `move ${index}`,
        (me, node) => {
          for (const message of send(node.id, me.inbox)) for (const one of to) node.send(one, message);
        },
      ]),
    ),
    on: Object.fromEntries(
      ['Vote', 'Timeout'].map((type) => [
        type,
        (me: { inbox: Inbox }, message: Message, from: number) => {
          me.inbox.push({ from, message });
        },
      ]),
    ),
  });
  const attacked = system({
    ...model,
    ...(inputs && { inputs }),
    faults: { byzantine: { [traitor]: role } },
  });
  const shouldHold = ({ from, to, message, sent }: RunMessage): boolean =>
    from !== to &&
    from !== traitor &&
    to !== traitor &&
    !!isHeld?.(message as Message, { from, to, at: sent });

  // `run` takes messages by number, and holding one back changes the numbers of those that are sent later.
  const lose: number[] = [];
  for (;;) {
    const result = run(attacked, { lose, until: RUN_MS });
    const missed = result.messages.filter((one) => shouldHold(one) && !lose.includes(one.number));
    if (missed.length === 0) return result;
    lose.push(...missed.filter(({ sent }) => sent === missed[0]?.sent).map(({ number }) => number));
  }
}

/** Lists the loyal nodes' decisions by id, with null for a node that has none. */
export const listDecisions = ({ end }: Run): unknown[] =>
  end.nodes.filter(({ byzantine }) => !byzantine).map(({ decided }) => decided ?? null);

/** Lists the copies of a value in which one part is missing or replaced by junk. */
function listCorruptions(value: unknown): unknown[] {
  const junk = [null, -1, 1e15, 'junk', [], {}];
  if (typeof value !== 'object' || value === null) return junk;
  if (Array.isArray(value))
    return [...junk, ...listCorruptions(value[0]).map((first) => [first, ...value.slice(1)])];
  const copies = Object.entries(value).flatMap(([key, part]) => [
    Object.fromEntries(Object.entries(value).filter(([other]) => other !== key)),
    ...listCorruptions(part).map((corrupt) => ({ ...value, [key]: corrupt })),
  ]);
  return [...junk, ...copies];
}

/** Returns a script whose traitor sends malformed copies of its messages instead, in a network that holds back nothing. */
export const corruptScript = (script: Script): Script => ({
  ...script,
  isHeld: () => false,
  moves: script.moves.map((move) => ({
    ...move,
    to: move.to.slice(0, 1),
    send: (self, inbox) =>
      move
        .send(self, inbox)
        .flatMap((message) =>
          (listCorruptions(message) as (Message | null)[]).filter(
            (copy): copy is Message => copy?.type === message.type,
          ),
        ),
  })),
});
