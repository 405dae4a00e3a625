/* Shows a certificate as its content and its signers, whatever its shape. */
import { findStrings, isLeaf } from '../../engines/fuzz/timed/message-parts.js';
import type { Run, RunEvent } from '../../engines/results/run-record.js';
import { findSymbolicSigner, holdsSignature, isEd25519Signature } from '../../model/signature-formats.js';
import { watchSignatures } from '../../model/signature-log.js';
import { deepEqual, type Value } from '../../model/values/value.js';
import { listFieldsRoundFirst } from './describe-value.js';
import { repeatEvent } from './repeat-event.js';

/** A call of `isSignedBy`. */
export interface SignatureCheck {
  readonly signature: string;
  readonly isValid: boolean;
}

/** Who made each signature and on what text, as far as the handlers reveal it. An Ed25519 signature shows neither. */
export class SignatureIndex {
  readonly signers = new Map<string, number>();
  readonly texts = new Map<string, string>();
  /** The checks that each event makes, by its index. */
  readonly checks = new Map<number, SignatureCheck[]>();

  /** Repeats the events of the run, if it has signatures. */
  constructor(run: Run) {
    if (!run.messages.some(({ message }) => findStrings(message, holdsSignature).length > 0)) return;
    for (const event of run.events) {
      const checks: SignatureCheck[] = [];
      if (this.watch(() => repeatEvent(run, event), checks) !== null) this.checks.set(event.index, checks);
    }
  }

  /** Notes the signatures that the handlers in `work` make and verify. */
  watch<Result>(work: () => Result, checks: SignatureCheck[] = []): Result {
    return watchSignatures(
      {
        onSign: (node, signature) => this.signers.set(signature, node),
        onVerify: (node, text, signature, scheme) => {
          const isValid = scheme.isSignedBy(node, text, signature);
          if (isValid) {
            this.signers.set(signature, node);
            this.texts.set(signature, text);
          }
          checks.push({ signature, isValid });
          return isValid;
        },
      },
      work,
    );
  }

  /** Returns null for a signature that no loyal node made or verified, and undefined for any other value. */
  findSigner(value: Value | undefined): number | null | undefined {
    if (typeof value !== 'string') return undefined;
    const named = findSymbolicSigner(value);
    if (this.signers.has(value)) return this.signers.get(value);
    if (named === undefined) return isEd25519Signature(value) ? null : undefined;
    // Several signatures may be joined in one string.
    return this.listInside(value).length > 1 ? undefined : Number(named);
  }

  /** Lists the known signatures that are part of a longer string, the longest first. */
  listInside(text: string): string[] {
    const inside = holdsSignature(text) ? [...this.signers.keys()].filter((one) => text.includes(one)) : [];
    return inside
      .filter((one) => !inside.some((other) => other !== one && other.startsWith(one)))
      .sort((a, b) => b.length - a.length);
  }

  listChecks({ index }: RunEvent): readonly SignatureCheck[] | undefined {
    return this.checks.get(index);
  }
}

/** Returns a function that condenses the certificates in the messages and states of a run. */
export function createCondenser(run: Run, nameSigner: (node: number) => string): (value: Value) => Value {
  const index = new SignatureIndex(run);
  const name = (node: number | null): string => (node === null ? 'someone' : nameSigner(node));
  return (value) => condenseCertificates(value, index, (signers) => signers.map(name).join(' + '));
}

/** The usual names of a field that repeats who signed. */
const SIGNER_FIELD = /^(by|signer|signedBy|from|node|id|sender|voter|author|witness|replica)$/;

/** Whether a field of a condensed value is the one that names the signers of its record. */
export const isSignerField = (path: string, value: Value): boolean =>
  /(^|\.)signed$/.test(path) && typeof value === 'string' && value.startsWith('by ');

type Signers = readonly (number | null)[];

/** A part of a message, split into its signers and what remains. */
interface Signed {
  /** Undefined if the part has nothing but signatures. */
  readonly content: Value | undefined;
  readonly signers: Signers;
}

/**
 * Replaces the signatures in a value with words, so that `describeValue` prints `votes signed by nodes 0 and 2`, or
 * `(view 1, signed by node 2)`. Signers keep their order and their repetitions. A field that names the signer is left out
 * only if it names the true one.
 *
 * @param keepsEntries whether entries with the same content stay apart, so that two versions of a list can be compared
 */
export function condenseCertificates(
  value: Value,
  index: SignatureIndex,
  nameSigners: (signers: Signers) => string,
  keepsEntries = false,
): Value {
  const join = ({ content, signers }: Signed): Value => {
    if (signers.length === 0) return content as Value;
    if (content === undefined) return `signed by ${nameSigners(signers)}`;
    return { ...(content as object), signed: `by ${nameSigners(signers)}` };
  };
  const replaceInside = (text: string): string =>
    index.listInside(text).reduce((rest, one) => rest.replaceAll(one, () => `<${join(split(one))}>`), text);

  /** Entries that differ only in their signers become one. */
  const merge = (entries: readonly Signed[]): Signed | null => {
    const [first] = entries;
    const isUniform = entries.every(
      ({ content, signers }) => signers.length === 1 && deepEqual(content ?? null, first?.content ?? null),
    );
    return first && isUniform && !(keepsEntries && first.content !== undefined)
      ? { ...first, signers: entries.flatMap(({ signers }) => signers) }
      : null;
  };

  const splitList = (list: readonly Value[]): Signed => {
    const entries = list.map(split);
    const pair = list.length === 2 && list.find((item, i) => index.findSigner(item) === list[1 - i]);
    if (typeof pair === 'string') return split(pair);
    const merged = merge(entries);
    if (merged === null) return { content: entries.map(join), signers: [] };
    return { content: join(merged), signers: [] };
  };

  const splitRecord = (record: Value): Signed => {
    const fields = listFieldsRoundFirst(record).map(([name, part]) => ({ name, part, ...split(part) }));
    const isByNode = fields.every(({ name, signers }) => name === String(signers[0]));
    const merged = isByNode ? merge(fields) : null;
    if (merged !== null) return { content: join(merged), signers: [] };
    const seals = fields.filter(({ part }) => index.findSigner(part) !== undefined);
    const isSealed =
      seals.length === 1 && !/^\d+$/.test(seals[0]?.name ?? '') && !('signed' in (record as object));
    const signers = isSealed ? (seals[0]?.signers ?? []) : [];
    const kept = fields.filter(
      (field) =>
        !isSealed || !(field === seals[0] || (SIGNER_FIELD.test(field.name) && field.part === signers[0])),
    );
    const content = Object.fromEntries(kept.map((field) => [replaceInside(field.name), join(field)]));
    return { content: isSealed && kept.length === 0 ? undefined : content, signers };
  };

  function split(part: Value): Signed {
    const signer = index.findSigner(part);
    if (signer !== undefined) return { content: undefined, signers: [signer] };
    if (isLeaf(part)) return { content: typeof part === 'string' ? replaceInside(part) : part, signers: [] };
    return Array.isArray(part) ? splitList(part) : splitRecord(part);
  }
  return join(split(value));
}
