/* Puts the nodes, values and times of one attack into words. */
import { findStrings, isLeaf } from '../../../engines/fuzz/timed/message-parts.js';
import type { Run } from '../../../engines/results/run-record.js';
import { holdsSignature } from '../../../model/signature-formats.js';
import type { Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import { formatList } from '../../../util/text/format-text.js';
import { resolveNodeNames } from '../../core/check-arguments.js';
import { condenseCertificates, SignatureIndex } from '../certificates.js';
import { describeMessage, describeNested, listFields } from '../describe-value.js';
import { formatTimes } from '../rounds.js';

const IDENTIFIER = /^[\p{L}_$<][^,.]*$/u;

const clarifyKey = (key: string): string => (IDENTIFIER.test(key) ? key : `[${key}]:`);

export class Wording {
  readonly signatures: SignatureIndex;
  private readonly names: readonly string[];
  private readonly hasNames: boolean;
  private readonly times: readonly string[];

  constructor(run: Run, times: readonly number[], names?: readonly string[]) {
    this.signatures = new SignatureIndex(run);
    this.names = resolveNodeNames(run.nodes, names);
    this.hasNames = names !== undefined;
    this.times = formatTimes(times);
  }

  /** `nodes 0 and 2`, in the given order and with any repetitions. Null stands for an unknown signer. */
  sequence(nodes: readonly (number | null)[]): string {
    if (!this.hasNames && nodes.length > 1 && !nodes.includes(null))
      return `nodes ${formatList(nodes.map(String))}`;
    return formatList(
      nodes.map((node) => (node === null ? 'someone' : (this.names[node] ?? `node ${node}`))),
    );
  }

  nodes(nodes: readonly number[]): string {
    return this.sequence([...new Set(nodes)].sort((a, b) => a - b));
  }

  /** The simulated time of a step, without its unit. */
  time(step: number): string {
    return this.times[step] ?? '0';
  }

  value(value: Value): string {
    return describeNested(this.simplify(value));
  }

  /** @param sender if it alone has signed the message, it is called 'the sender', so that like messages read alike */
  message(message: Value, sender?: number): string {
    const isSignedOnce = findStrings(message, holdsSignature).length === 1;
    return describeMessage(this.simplifyMessage(message, isSignedOnce ? sender : undefined));
  }

  simplifyMessage(message: Value, sender?: number): Value {
    const { type } = message as { readonly type: string };
    const simple = this.simplify(message, sender);
    // In `{ type: 'Report', report }`, the name of the field adds nothing.
    const inner = listFields(simple).length === 2 ? (simple as never)[type.toLowerCase()] : undefined;
    return { ...((listFields(inner).length > 0 ? inner : simple) as object), type };
  }

  /**
   * Like `simplify`, but a list keeps its entries, so that a change of state shows which one is new. A state that stores a
   * signature is not itself signed, so its fields are simplified one by one.
   */
  simplifyState(state: Value): Value {
    const fields = listFields(state).map(([name, value]) => [
      clarifyKey(name),
      this.simplify(value, undefined, true),
    ]);
    return fields.length > 0 ? Object.fromEntries(fields) : this.simplify(state, undefined, true);
  }

  /** Returns a value whose certificates are condensed, and whose keys cannot be misread in prose. */
  private simplify(value: Value, sender?: number, keepsEntries = false): Value {
    const clarify = (part: Value): Value => {
      if (isLeaf(part)) return part;
      if (Array.isArray(part)) return part.map(clarify);
      return Object.fromEntries(
        Object.entries(part).map(([key, inner]) => [clarifyKey(key), clarify(inner)]),
      );
    };
    return clarify(
      condenseCertificates(
        value,
        this.signatures,
        (signers) => (signers[0] === sender ? 'the sender' : this.sequence(signers)),
        keepsEntries,
      ),
    );
  }

  /**
   * Says what each node does, and names together those that do the same.
   *
   * @param describe returns a predicate for the given number of nodes, or '' to leave the node out
   */
  clauses(nodes: readonly number[], describe: (node: number, isPlural: boolean) => string): string[] {
    return [...groupBy(nodes, (node) => describe(node, false))].flatMap(([text, group]) =>
      text === '' ? [] : `${this.nodes(group)} ${describe(group[0] as number, group.length > 1)}`,
    );
  }
}

/** Formats a path of `diffStates` in simplified values: `heard[0,2]`. */
export const formatPath = (path: string): string => path.replace(/\.?(\[.*?\]):/g, '$1');

/** Joins phrases that may themselves contain 'and'. */
export const joinPhrases = (phrases: readonly string[]): string =>
  phrases.length < 2 ? phrases.join('') : `${phrases.slice(0, -1).join(', ')}, and ${phrases.at(-1)}`;
