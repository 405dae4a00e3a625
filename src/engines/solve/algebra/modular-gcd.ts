import { chargeWork } from '../work-limit.js';
import {
  createInterpolator,
  divideExactly,
  inverse,
  product,
  univariateGcd,
  valueAt,
} from './modular-polynomial.js';
import { exponent, highestTerm, unitTerm } from './polynomial.js';

/** A polynomial modulo a prime: its coefficients by exponents. None is 0. */
export type Image = ReadonlyMap<number, number>;

/**
 * The greatest common divisor of two polynomials modulo a prime, with the leading coefficient 1. With several unknowns the
 * last one gets several values, and the results are interpolated.
 *
 * There is a small chance that the degree is too high: the caller has to check that the result is a divisor.
 *
 * Source: W. S. Brown, "On Euclid's algorithm and the computation of polynomial greatest common divisors", Journal of the ACM
 * 18 (1971).
 *
 * @param a not zero
 * @param unknown the last that they may have
 */
export function modularGcd(a: Image, b: Image, unknown: number, prime: number): Image {
  chargeWork(2 * (a.size + b.size));
  if (unknown === 0) return imageOf(new Map([[0, univariateGcd(along(a), along(b), prime)]]), 0);
  const [left, right] = [primitive(apart(a, unknown), prime), primitive(apart(b, unknown), prime)];
  const shared = univariateGcd(left.content, right.content, prime);
  const scale = univariateGcd(left.highest, right.highest, prime);
  const enough = scale.length + Math.min(left.length, right.length);
  let highest = Infinity;
  let points: number[] = [];
  let found: Image[] = [];
  for (let i = 1; points.length < enough; i++) {
    const at = (i * SPREAD) % prime;
    const factor = valueAt(scale, at, prime);
    if (factor === 0) continue;
    const [x, y] = [evaluated(left.parts, at, prime), evaluated(right.parts, at, prime)];
    if (x.size === 0 || y.size === 0) continue;
    const image = modularGcd(x, y, unknown - 1, prime);
    const top = highestTerm(image);
    if (top === 0) return imageOf(new Map([[0, shared]]), unknown);
    // At some points the degree of the divisor is too high: the lowest degree is the right one.
    if (top > highest) continue;
    if (top < highest) [highest, points, found] = [top, [], []];
    points.push(at);
    found.push(new Map(Array.from(image, ([term, one]) => [term, (one * factor) % prime])));
  }
  const terms = new Set(found.flatMap((image) => [...image.keys()]));
  const put = createInterpolator(points, prime);
  const whole = new Map(Array.from(terms, (term) => [term, put(found.map((image) => image.get(term) ?? 0))]));
  const { parts } = primitive(whole, prime);
  const all = imageOf(
    new Map(Array.from(parts, ([term, one]) => [term, product(one, shared, prime)])),
    unknown,
  );
  const by = inverse(all.get(highestTerm(all)) as number, prime);
  return new Map(Array.from(all, ([term, one]) => [term, (one * by) % prime]));
}

/** The points are far from each other, and not 0 or 1, at which probabilities are special. */
const SPREAD = 7_654_321;

/** The coefficients of the powers of the other unknowns: polynomials in this one. */
type Parts = ReadonlyMap<number, readonly number[]>;

function apart(image: Image, unknown: number): Parts {
  const parts = new Map<number, number[]>();
  for (const [term, one] of image) {
    const often = exponent(term, unknown);
    const rest = term - often * unitTerm(unknown);
    const part = parts.get(rest) ?? [];
    parts.set(rest, part);
    while (part.length <= often) part.push(0);
    part[often] = one;
  }
  return parts;
}

const along = (image: Image): readonly number[] => apart(image, 0).get(0) ?? [];

function imageOf(parts: Parts, unknown: number): Image {
  const image = new Map<number, number>();
  for (const [rest, part] of parts) {
    for (const [often, one] of part.entries())
      if (one !== 0) image.set(rest + often * unitTerm(unknown), one);
  }
  return image;
}

/** Divides all parts by their common divisor. */
function primitive(parts: Parts, prime: number) {
  let content: readonly number[] = [];
  for (const part of parts.values()) {
    content = univariateGcd(content, part, prime);
    if (content.length === 1) break;
  }
  const less = new Map(Array.from(parts, ([term, part]) => [term, divideExactly(part, content, prime)]));
  return {
    content,
    parts: less,
    highest: less.get(highestTerm(less)) as readonly number[],
    length: Math.max(...Array.from(less.values(), (part) => part.length)),
  };
}

function evaluated(parts: Parts, at: number, prime: number): Image {
  const image = new Map<number, number>();
  for (const [term, part] of parts) {
    chargeWork(part.length / 4);
    const value = valueAt(part, at, prime);
    if (value !== 0) image.set(term, value);
  }
  return image;
}
