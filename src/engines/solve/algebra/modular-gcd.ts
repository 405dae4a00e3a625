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

/** A polynomial modulo a prime: its nonzero coefficients, by packed exponents. */
export type Image = ReadonlyMap<number, number>;

/**
 * Returns the monic greatest common divisor of two polynomials modulo a prime. With several unknowns, it evaluates the
 * last one at several points, recurses and interpolates (Brown's algorithm; see polynomial-gcd.ts).
 *
 * With a small probability the degree is too high, so the caller must check that the result is a divisor.
 *
 * @param a must not be zero
 * @param unknown the highest index of an unknown that may occur
 */
export function modularGcd(a: Image, b: Image, unknown: number, prime: number): Image {
  chargeWork(2 * (a.size + b.size));
  if (unknown === 0) return joinParts(new Map([[0, univariateGcd(toDense(a), toDense(b), prime)]]), 0);
  const [left, right] = [
    splitContent(splitByUnknown(a, unknown), prime),
    splitContent(splitByUnknown(b, unknown), prime),
  ];
  const shared = univariateGcd(left.content, right.content, prime);
  const scale = univariateGcd(left.highest, right.highest, prime);
  const pointsNeeded = scale.length + Math.min(left.length, right.length);
  let highest = Infinity;
  let points: number[] = [];
  let found: Image[] = [];
  for (let i = 1; points.length < pointsNeeded; i++) {
    const at = (i * SPREAD) % prime;
    const factor = valueAt(scale, at, prime);
    if (factor === 0) continue;
    const [x, y] = [evaluateParts(left.parts, at, prime), evaluateParts(right.parts, at, prime)];
    if (x.size === 0 || y.size === 0) continue;
    const image = modularGcd(x, y, unknown - 1, prime);
    const top = highestTerm(image);
    if (top === 0) return joinParts(new Map([[0, shared]]), unknown);
    // An unlucky point gives too high a degree. The lowest degree is correct.
    if (top > highest) continue;
    if (top < highest) [highest, points, found] = [top, [], []];
    points.push(at);
    found.push(new Map(Array.from(image, ([term, coefficient]) => [term, (coefficient * factor) % prime])));
  }
  const terms = new Set(found.flatMap((image) => [...image.keys()]));
  const interpolate = createInterpolator(points, prime);
  const interpolated = new Map(
    Array.from(terms, (term) => [term, interpolate(found.map((image) => image.get(term) ?? 0))]),
  );
  const { parts } = splitContent(interpolated, prime);
  const all = joinParts(
    new Map(Array.from(parts, ([term, coefficient]) => [term, product(coefficient, shared, prime)])),
    unknown,
  );
  const by = inverse(all.get(highestTerm(all)) as number, prime);
  return new Map(Array.from(all, ([term, coefficient]) => [term, (coefficient * by) % prime]));
}

/** The spacing of evaluation points. It avoids 0 and 1, where probabilities degenerate. */
const SPREAD = 7_654_321;

/** A polynomial in the other unknowns whose coefficients are dense polynomials in one unknown. */
type Parts = ReadonlyMap<number, readonly number[]>;

function splitByUnknown(image: Image, unknown: number): Parts {
  const parts = new Map<number, number[]>();
  for (const [term, coefficient] of image) {
    const power = exponent(term, unknown);
    const rest = term - power * unitTerm(unknown);
    const part = parts.get(rest) ?? [];
    parts.set(rest, part);
    while (part.length <= power) part.push(0);
    part[power] = coefficient;
  }
  return parts;
}

const toDense = (image: Image): readonly number[] => splitByUnknown(image, 0).get(0) ?? [];

function joinParts(parts: Parts, unknown: number): Image {
  const image = new Map<number, number>();
  for (const [rest, part] of parts) {
    for (const [power, coefficient] of part.entries())
      if (coefficient !== 0) image.set(rest + power * unitTerm(unknown), coefficient);
  }
  return image;
}

/** Splits a polynomial into its content and its primitive part. */
function splitContent(parts: Parts, prime: number) {
  let content: readonly number[] = [];
  for (const part of parts.values()) {
    content = univariateGcd(content, part, prime);
    if (content.length === 1) break;
  }
  const divided = new Map(Array.from(parts, ([term, part]) => [term, divideExactly(part, content, prime)]));
  return {
    content,
    parts: divided,
    highest: divided.get(highestTerm(divided)) as readonly number[],
    length: Math.max(...Array.from(divided.values(), (part) => part.length)),
  };
}

function evaluateParts(parts: Parts, at: number, prime: number): Image {
  const image = new Map<number, number>();
  for (const [term, part] of parts) {
    chargeWork(part.length / 4);
    const value = valueAt(part, at, prime);
    if (value !== 0) image.set(term, value);
  }
  return image;
}
