/* Finds out whether the handlers of machines read their input, which a comparison such as `input === 'no'` does not show in a run. */

let watch: { isRead: boolean } | null = null;

/** Whether a handler of a machine reads its input while `work` runs. */
export function detectInputRead(work: () => void): boolean {
  const [outer, own] = [watch, { isRead: false }];
  watch = own;
  try {
    work();
  } finally {
    watch = outer;
  }
  return own.isRead;
}

/** Returns what a handler gets in place of `node`, which is `node` itself outside `detectInputRead`. */
export function observeInput<Node extends object>(node: Node): Node {
  const current = watch;
  if (current === null) return node;
  return new Proxy(node, {
    get(target, field) {
      current.isRead ||= field === 'input';
      return Reflect.get(target, field);
    },
  });
}
