/** The signatures that have been made, and whose they are. */
export type Signers = ReadonlyMap<string, number>;

let signers: Map<string, number> | null = null;

/** Called for each signature that a node makes. */
export function recordSignature(node: number, signature: string): void {
  signers?.set(signature, node);
}

/** Runs `work`, for which all signatures made meanwhile are noted. An adversary must know them: it may not forge any. */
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
