import type { End } from '../../../model/system.js';
import { type Rational, rational } from '../algebra/rational-number.js';
import { AsymmetryError } from '../errors.js';
import { chargeWork } from '../work-limit.js';
import { NO_NODE } from './anonymized-states.js';
import type { Groups } from './node-groups.js';
import { type Paths, serializePaths, trackReads } from './read-tracking.js';

/** Evaluates named predicates on a final state. */
export type Classifier = (end: End) => { readonly [name: string]: boolean };

/** A fraction of final states for each outcome. */
export type Share = { readonly [name: string]: Rational };

/** The maximum number of permutations evaluated for one representative. */
const MAX_PERMUTATIONS = 20_000;

/**
 * Computes the fraction of a representative's final states that satisfy each outcome. These states are permutations of
 * each other, so they are equally likely.
 *
 * Nodes that agree on everything the outcomes read need not be permuted, so an outcome that reads no group member is
 * evaluated once.
 */
export function createShareCounter({ groups, of }: Groups, classify: Classifier): (end: End) => Share {
  const isMember = (node: number) => of[node] !== NO_NODE;
  /** The properties of a node that have been read so far. */
  const paths: Paths = new Map();
  const cache = new Map<string, Share>();

  /** @throws AsymmetryError if there are too many permutations */
  function computeShare(end: End): Share {
    for (;;) {
      const views = end.nodes.map((node, i) =>
        isMember(i) ? serializePaths(node, paths) : JSON.stringify(node),
      );
      const others = views.filter((_, node) => !isMember(node));
      const members = groups.map((group) => group.map((node) => views[node] as string).sort());
      const key = JSON.stringify([others, members]);
      const before = paths.size;
      const share = cache.get(key) ?? countPermutations(end, views, members);
      // Newly read properties may distinguish more nodes, so start again.
      if (paths.size > before) {
        cache.clear();
        continue;
      }
      cache.set(key, share);
      return share;
    }
  }

  /** Evaluates the outcomes on every distinguishable permutation. */
  function countPermutations(
    end: End,
    views: readonly string[],
    members: readonly (readonly string[])[],
  ): Share {
    const before = paths.size;
    const counts: { [name: string]: number } = {};
    const examples = new Map(end.nodes.map((node, i) => [views[i], node]));
    // Nodes that look equal are still different objects: an outcome may compare them with ===.
    const proxies = end.nodes.map(() => new Map<string, End['nodes'][number]>());
    const exampleAt = (place: number, view: string) => {
      const cached =
        proxies[place]?.get(view) ?? trackReads(examples.get(view) as End['nodes'][number], paths);
      proxies[place]?.set(view, cached);
      return cached;
    };
    const nodes = [...end.nodes];
    let ends = 0;
    for (const arranged of listPermutations(members)) {
      chargeWork(4 * nodes.length);
      for (const [g, group] of groups.entries()) {
        for (const [i, node] of group.entries()) {
          nodes[node] = exampleAt(node, arranged[g]?.[i] as string);
        }
      }
      for (const [name, holds] of Object.entries(classify({ nodes: [...nodes] }))) {
        counts[name] = (counts[name] ?? 0) + (holds ? 1 : 0);
      }
      if (paths.size > before) break;
      if (++ends > MAX_PERMUTATIONS) throw new AsymmetryError('a final state has too many permutations');
    }
    return Object.fromEntries(
      Object.entries(counts).map(([name, count]) => [
        name,
        rational(BigInt(count), BigInt(Math.max(ends, 1))),
      ]),
    );
  }

  return computeShare;
}

/** Yields every combination of the distinct permutations of the sorted `lists`. */
function* listPermutations(lists: readonly (readonly string[])[]): Generator<readonly (readonly string[])[]> {
  const [first, ...others] = lists;
  if (first === undefined) {
    yield [];
    return;
  }
  const order: string[] = [...first];
  do {
    for (const rest of listPermutations(others)) yield [order, ...rest];
  } while (nextPermutation(order));
}

/** Advances to the next lexicographic permutation in place. Returns false after the last. */
function nextPermutation(order: string[]): boolean {
  const at = order.findLastIndex((text, i) => text < (order[i + 1] ?? ''));
  if (at < 0) return false;
  const small = order[at] as string;
  const larger = order.findLastIndex((text) => text > small);
  order[at] = order[larger] as string;
  order[larger] = small;
  order.push(...order.splice(at + 1).reverse());
  return true;
}
