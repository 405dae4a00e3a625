import type { Context } from '../../model/machine/machine.js';
import { canonicalJson } from '../../model/values/value.js';
import { listNodes } from '../../util/algorithms/collections.js';
import {
  checkBoolean,
  checkChoice,
  checkFunction,
  checkInteger,
  checkOptionNames,
  checkRecord,
  formatValue,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { type SignatureKind, signatureKinds, signingWith } from './signatures.js';

/* Signing, counting and verifying votes, as in PBFT and Tendermint. */

/** One node's signature on a vote. */
export interface VoteSignature {
  readonly signer: number;
  readonly signature: string;
}

/** The signatures of a quorum on equal votes. Whoever holds it can prove that these votes were cast. */
export interface Certificate<Value = unknown> {
  /** The type of the votes, such as 'Prevote'. */
  readonly step: string;
  readonly round: number;
  readonly value: Value;
  readonly votes: readonly VoteSignature[];
}

/** The messages of {@link votingWith}: a vote, whose type is its step, or a forwarded certificate. */
export type VotingMessage<Step extends string, Value> =
  | { readonly type: Step; readonly round: number; readonly value: Value; readonly signature: string }
  | { readonly type: 'Forward'; readonly certificate: Certificate<Value> };

/** The votes that a node has counted. It starts as `{}`, and only the handlers of {@link Voting.onQuorum} use it. */
export type VoteTally = { [statement: string]: VoteSignature[] | 'certified' };

/** The result of {@link votingWith}. */
export interface Voting<State, Message extends { readonly type: string }, Value> {
  /** Signs a vote, and sends it to every node, including this one. A vote without a `value` has the value null. */
  cast(
    vote: { readonly type: Message['type']; readonly round: number; readonly value?: Value },
    node: Context<Message, Value>,
  ): void;
  /**
   * Returns message handlers that count votes, for the `on` of a `machine`. When a node first has a quorum of equal votes, the
   * rule for their type gets the certificate. Invalid and repeated votes are ignored.
   *
   * @param options.forward whether a node also sends each such certificate to the others, who treat it as if they had received
   *   its votes. Give all rules in one call if you use it. Default: false.
   */
  onQuorum(
    rules: {
      readonly [Type in Message['type']]?: (
        me: State,
        certificate: Certificate<Value>,
        node: Context<Message, Value>,
      ) => void;
    },
    options?: { readonly forward?: boolean },
  ): {
    readonly [Type in Message['type']]?: (
      me: State,
      message: unknown,
      from: number,
      node: Context<Message, Value>,
    ) => void;
  };
  /** Whether `given` has the valid signatures of a quorum of `nodes` on its own step, round and value. It accepts any data. */
  isCertificate(given: unknown, nodes: number): given is Certificate<Value>;
}

type Statement = Omit<Certificate, 'votes'>;
type AnyNode = Context<{ readonly type: string; readonly [field: string]: unknown }>;
type Voter = { votes: VoteTally };
type Rule = (me: Voter, certificate: Certificate, node: AnyNode) => void;

/** Two quorums share a loyal node, and the loyal nodes form one, as long as fewer than a third are traitors. */
const countQuorum = (nodes: number): number => nodes - Math.floor((nodes - 1) / 3);

/** A traitor may omit a field, or give it any type. */
const isStatement = (given: Partial<Statement> | null | undefined): boolean =>
  typeof given?.step === 'string' && Number.isInteger(given.round) && given.value !== undefined;

/** A signature covers all three parts, so that a vote cannot be reused for anything else. */
const toText = ({ step, round, value }: Statement): string =>
  typeof value === 'object' && value !== null
    ? canonicalJson([step, round, value], 'the vote')
    : JSON.stringify([step, round, value]);

function getTally(me: Voter): VoteTally {
  if (typeof me.votes === 'object' && me.votes !== null && !Array.isArray(me.votes)) return me.votes;
  throw new ArgumentError(
    "onQuorum() counts votes in the node's state. Add `votes: {}` to the initial state.",
  );
}

/**
 * Returns functions that sign, count and verify the votes of a Byzantine protocol. A quorum is 2k + 1 of 3k + 1 nodes, and in
 * general all but the largest number below a third. The node's state needs a field `votes`, which starts as `{}`.
 *
 * @typeParam Value the type of the values on which nodes vote, and of their inputs
 * @param kind the kind of signatures, as for {@link signingWith}
 * @throws ArgumentError for any other `kind`
 * @example
 * type State = { votes: VoteTally };
 * type Message = VotingMessage<'Vote', string>;
 * const voting = votingWith<State, Message, string>('symbolic');
 * const voter = machine<State, Message, string>({
 *   state: () => ({ votes: {} }),
 *   start(me, node) {
 *     voting.cast({ type: 'Vote', round: 0, value: node.input }, node);
 *   },
 *   on: voting.onQuorum({ Vote: (me, certificate, node) => node.decide(certificate.value) }),
 * });
 * const { end } = run(system({ nodes: 4, role: voter, inputs: ['tea', 'tea', 'coffee', 'tea'] }));
 * end.nodes.map(({ decided }) => decided)   // ['tea', 'tea', 'tea', 'tea']
 */
export function votingWith<
  State extends { votes: VoteTally },
  Message extends { readonly type: string },
  Value,
>(kind: SignatureKind): Voting<State, Message, Value> {
  const { sign, isSignedBy } = signingWith(checkChoice('kind of votingWith', kind, signatureKinds));

  function cast(vote: { type: string; round: number; value?: unknown }, node: AnyNode): void {
    const { type, round, value = null } = vote;
    checkOptionNames('The vote of cast()', vote, ['type', 'round', 'value']);
    if (!Number.isInteger(round))
      throw new ArgumentError(`The \`round\` of a vote must be an integer, but is ${formatValue(round)}.`);
    node.toEveryone({ type, round, value, signature: sign(node.id, toText({ step: type, round, value })) });
  }

  /** Returns the certificate with one valid signature per signer and nothing else, or null if those are no quorum. */
  function verify(given: unknown, nodes: number): Certificate | null {
    const claimed = given as Certificate;
    if (!isStatement(claimed) || !Array.isArray(claimed.votes)) return null;
    const text = toText(claimed);
    const votes = listNodes(nodes).flatMap((signer) => {
      const vote = claimed.votes.find(
        (one) => one?.signer === signer && isSignedBy(signer, text, one.signature),
      );
      return vote === undefined ? [] : [{ signer, signature: vote.signature }];
    });
    const { step, round, value } = claimed;
    return votes.length >= countQuorum(nodes) ? { step, round, value, votes } : null;
  }

  function onQuorum(given: object, options: { forward?: boolean } = {}): object {
    const entries = Object.entries(
      checkRecord('The rules of onQuorum()', given, 'an object with a function for each type of vote'),
    );
    for (const [step, rule] of entries)
      checkFunction(
        `The rule ${step} of onQuorum()`,
        rule,
        'that takes the state, a certificate and the node',
      );
    checkOptionNames('onQuorum()', options, ['forward']);
    const forward = checkBoolean('forward of onQuorum()', options.forward ?? false);
    const rules = new Map(entries as [string, Rule][]);

    function accept(me: Voter, certificate: Certificate, node: AnyNode): void {
      me.votes[toText(certificate)] = 'certified';
      if (forward) node.broadcast({ type: 'Forward', certificate });
      rules.get(certificate.step)?.(me, certificate, node);
    }

    function countVote(
      me: Voter,
      { type, round, value, signature }: { type: string; round: number; value: unknown; signature: string },
      from: number,
      node: AnyNode,
    ): void {
      const statement = { step: type, round, value };
      if (!isStatement(statement)) return;
      const text = toText(statement);
      const earlier = getTally(me)[text] ?? [];
      if (earlier === 'certified' || earlier.some(({ signer }) => signer === from)) return;
      if (!isSignedBy(from, text, signature)) return;

      const votes = [...earlier, { signer: from, signature }].sort((a, b) => a.signer - b.signer);
      if (votes.length < countQuorum(node.nodes)) me.votes[text] = votes;
      else accept(me, { ...statement, votes }, node);
    }

    function receiveCertificate(
      me: Voter,
      { certificate }: { certificate: Certificate },
      _: number,
      node: AnyNode,
    ): void {
      if (!isStatement(certificate) || getTally(me)[toText(certificate)] === 'certified') return;
      const verified = verify(certificate, node.nodes);
      if (verified !== null) accept(me, verified, node);
    }

    const handlers = Object.fromEntries(entries.map(([step]) => [step, countVote]));
    return forward ? { ...handlers, Forward: receiveCertificate } : handlers;
  }

  const isCertificate = (given: unknown, nodes: number): boolean =>
    verify(given, checkInteger('nodes of isCertificate()', nodes, 1)) !== null;

  return { cast, onQuorum, isCertificate } as unknown as Voting<State, Message, Value>;
}
