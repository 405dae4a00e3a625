/**
 * Finds the strongly connected components of a directed graph. Each is sorted, and they are ordered by their smallest node.
 *
 * Source: R. Tarjan, "Depth-first search and linear graph algorithms", SIAM Journal on Computing 1 (1972).
 *
 * @param edges the successors of each node
 */
export function stronglyConnectedComponents(edges: readonly (readonly number[])[]): number[][] {
  const order = new Int32Array(edges.length).fill(-1);
  const lowest = new Int32Array(edges.length);
  const done = new Uint8Array(edges.length);
  const open: number[] = [];
  const found: number[][] = [];
  let count = 0;
  for (const root of edges.keys()) {
    if (order[root] !== -1) continue;
    // An explicit stack, since recursion would overflow on deep graphs.
    const calls: { readonly node: number; next: number }[] = [{ node: root, next: 0 }];
    order[root] = lowest[root] = count++;
    open.push(root);
    for (let call = calls.at(-1); call !== undefined; call = calls.at(-1)) {
      const { node } = call;
      const to = edges[node]?.[call.next++];
      if (to === undefined) {
        calls.pop();
        const above = calls.at(-1)?.node;
        if (above !== undefined) lowest[above] = Math.min(lowest[above] as number, lowest[node] as number);
        if (lowest[node] === order[node]) {
          const component = open.splice(open.lastIndexOf(node));
          for (const one of component) done[one] = 1;
          found.push(component.sort((a, b) => a - b));
        }
      } else if (order[to] === -1) {
        order[to] = lowest[to] = count++;
        open.push(to);
        calls.push({ node: to, next: 0 });
      } else if (done[to] === 0) {
        lowest[node] = Math.min(lowest[node] as number, order[to] as number);
      }
    }
  }
  return found.sort((a, b) => (a[0] as number) - (b[0] as number));
}
