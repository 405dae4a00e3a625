/** Maps each signature to the node that made it. */
export type Signers = ReadonlyMap<string, number>;

let signers: Map<string, number> | null = null;

/** Records a signature if a {@link withSigners} call is active. */
export function recordSignature(node: number, signature: string): void {
  signers?.set(signature, node);
}

/** Runs `work` and logs every signature made meanwhile. An adversary uses the log to avoid forging signatures. */
export function withSigners<Result>(work: (signers: Signers) => Result): Result {
  const before = signers;
  const noted = new Map<string, number>();
  signers = noted;
  try {
    return work(noted);
  } finally {
    signers = before;
  }
}
