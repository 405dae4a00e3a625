/*
 * With symmetry reduction (`detect-symmetry.ts`), one final state of `solve` is the *representative* of all that differ
 * from it by a permutation of interchangeable nodes. These are equally likely, but an outcome may tell them apart. So
 * `../build-solutions.ts` asks here for the fraction of them that satisfy each outcome, its *share*. For example, if
 * one of the interchangeable nodes 1, 2 and 3 has decided, the share of "node 1 has decided" is 1/3.
 *
 * Nodes that agree on everything the outcomes read need not be permuted, so an outcome that reads no group member is
 * evaluated once. Proxies record what they read, and a node's *view* is the text of those parts of it.
 */
import type { End } from '../../../model/system.js';
import { type Rational, rational } from '../algebra/rational-number.js';
import { AsymmetryError } from '../errors.js';
import { chargeWork } from '../work-limit.js';
import { NO_NODE } from './anonymized-states.js';
import type { Groups } from './node-groups.js';

/** Evaluates named predicates on a final state. */
export type Classifier = (end: End) => { readonly [name: string]: boolean };

/** A fraction of final states for each outcome. */
export type Share = { readonly [name: string]: Rational };

/** The maximum number of permutations evaluated for one representative. */
const MAX_PERMUTATIONS = 20_000;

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

/** The property paths of a node that an outcome has read. */
export type Paths = Map<string, readonly string[]>;

/** The last segment of a path that records a read of an object's keys. */
const KEYS = '(keys)';

const record = (paths: Paths, path: readonly string[]): void => {
  paths.set(JSON.stringify(path), path);
};

/** Returns a proxy of `value` that records each read in `paths`. Repeated reads return the same object. */
function trackReads<Value>(value: Value, paths: Paths, path: readonly string[] = []): Value {
  if (path.length > 0) record(paths, path);
  if (typeof value !== 'object' || value === null) return value;
  const parts = new Map<string, unknown>();
  const part = (key: string, child: unknown): unknown => {
    if (!parts.has(key)) parts.set(key, trackReads(child, paths, [...path, key]));
    return parts.get(key);
  };
  // Proxy a copy, because a proxy of a frozen object must return the original property values.
  const copy = (Array.isArray(value) ? [...value] : { ...value }) as Value & object;
  return new Proxy(copy, {
    get(target, key, receiver) {
      const child: unknown = Reflect.get(target, key, receiver);
      // Array methods are not data. Their own reads go through this proxy.
      return typeof key === 'symbol' || typeof child === 'function' ? child : part(key, child);
    },
    has(target, key) {
      record(paths, [...path, KEYS]);
      return Reflect.has(target, key);
    },
    ownKeys(target) {
      record(paths, [...path, KEYS]);
      return Reflect.ownKeys(target);
    },
    getOwnPropertyDescriptor(target, key) {
      const own = Reflect.getOwnPropertyDescriptor(target, key);
      return own === undefined || typeof key === 'symbol' ? own : { ...own, value: part(key, own.value) };
    },
  });
}

/** Serializes `value` at `paths`, so that values that agree on those paths give equal strings. */
const serializePaths = (value: unknown, paths: Paths): string =>
  JSON.stringify(Array.from(paths.values(), (path) => readPath(value, path)));

function readPath(value: unknown, path: readonly string[]): unknown {
  let part = value;
  for (const key of path) {
    if (typeof part !== 'object' || part === null) return 'nothing';
    if (key === KEYS) return Object.keys(part);
    part = (part as { readonly [key: string]: unknown })[key];
  }
  if (part === undefined) return 'nothing';
  return typeof part === 'object' && part !== null ? { array: Array.isArray(part) } : { is: part };
}
