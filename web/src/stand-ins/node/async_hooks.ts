/**
 * A synchronous-only AsyncLocalStorage. The context is lost after an `await`, and the kernel then assumes the latest
 * cell.
 */
const all = new Set<AsyncLocalStorage<unknown>>();

export class AsyncLocalStorage<Store> {
  #store: Store | undefined;

  constructor() {
    all.add(this as AsyncLocalStorage<unknown>);
  }

  /** A function that runs another with all stores as they are now. */
  static snapshot(): <Result>(work: () => Result) => Result {
    const stores = [...all].map((one) => [one, one.#store] as const);
    return (work) =>
      stores.reduceRight(
        (inner, [one, store]) =>
          () =>
            one.run(store, inner),
        work,
      )();
  }

  getStore(): Store | undefined {
    return this.#store;
  }

  run<Result>(store: Store, work: () => Result): Result {
    const before = this.#store;
    this.#store = store;
    try {
      return work();
    } finally {
      this.#store = before;
    }
  }
}
