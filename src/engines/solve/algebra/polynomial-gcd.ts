import { chargeWork } from '../work-limit.js';
import { divide, exponent, highestTerm, multiply, type Polynomial, unitTerm } from './polynomial.js';
import { greatestCommonDivisor } from './rational-number.js';

/**
 * Returns the greatest common divisor of two polynomials with integer coefficients, up to sign. Brown's modular
 * algorithm computes it modulo several primes, which keeps coefficients small, and combines the images.
 *
 * Source: W. S. Brown, "On Euclid's algorithm and the computation of polynomial greatest common divisors", Journal of
 * the ACM 18 (1971).
 *
 * @param unknown the highest index of an unknown that may occur
 */
export function polynomialGcd(a: Polynomial, b: Polynomial, unknown: number): Polynomial {
  if (a.terms.size === 0) return b;
  if (b.terms.size === 0) return a;
  const left = contentOf(a);
  const right = contentOf(b);
  const content = constant(greatestCommonDivisor(left, right));
  const x = dividedBy(a, left);
  const y = dividedBy(b, right);
  // The leading coefficient of the GCD divides this, so scaling each image to it makes the images consistent.
  const scale = greatestCommonDivisor(leading(x), leading(y));
  let highest = Infinity;
  let residues: Residues = { terms: new Map(), modulus: 1n };
  for (const prime of primes()) {
    const factor = Number(scale % BigInt(prime));
    if (factor === 0) continue;
    const image = modularGcd(modulo(x, prime), modulo(y, prime), unknown, prime);
    const top = highestTerm(image);
    if (top === 0) return content;
    // An unlucky prime gives too high a degree. The lowest degree is correct.
    if (top > highest) continue;
    if (top < highest) [highest, residues] = [top, { terms: new Map(), modulus: 1n }];
    const next = combineImage(residues, image, factor, prime);
    const isStable = next.terms === residues.terms;
    residues = next;
    if (!isStable) continue;
    const combined: Polynomial = { terms: residues.terms, denominator: 1n };
    const candidate = dividedBy(combined, contentOf(combined));
    if (divide(x, candidate) !== null && divide(y, candidate) !== null) return multiply(candidate, content);
  }
  throw new Error('unreachable: the supply of primes is exhausted');
}

/** Coefficients modulo `modulus`, as the residues nearest to 0. */
interface Residues {
  readonly terms: ReadonlyMap<number, bigint>;
  readonly modulus: bigint;
}

/** Adds the image for another prime by Chinese remaindering. Returns the same `terms` object if nothing changes. */
function combineImage({ terms, modulus }: Residues, image: Image, factor: number, prime: number): Residues {
  const by = inverse(Number(modulus % BigInt(prime)), prime);
  const next = new Map(terms);
  let isNew = false;
  for (const term of new Set([...terms.keys(), ...image.keys()])) {
    const before = terms.get(term) ?? 0n;
    const wanted = ((image.get(term) ?? 0) * factor) % prime;
    const missing = (wanted - remainder(before, prime) + prime) % prime;
    if (missing === 0) continue;
    isNew = true;
    const multiple = (missing * by) % prime;
    next.set(term, before + modulus * BigInt(multiple > prime / 2 ? multiple - prime : multiple));
  }
  return { terms: isNew ? next : terms, modulus: modulus * BigInt(prime) };
}

/** An upper bound on the primes, such that a product of two residues is exact in a float. */
const PRIME_BOUND = 2 ** 26;

/** Yields primes in descending order. */
function* primes(): Generator<number> {
  for (let value = PRIME_BOUND - 1; value > PRIME_BOUND / 2; value -= 2) if (isPrime(value)) yield value;
}

const primality = new Map<number, boolean>();

function isPrime(odd: number): boolean {
  let prime = primality.get(odd);
  if (prime === undefined) {
    prime = true;
    for (let by = 3; by * by <= odd && prime; by += 2) prime = odd % by !== 0;
    primality.set(odd, prime);
  }
  return prime;
}

function modulo({ terms }: Polynomial, prime: number): Image {
  const image = new Map<number, number>();
  for (const [term, value] of terms) {
    const rest = remainder(value, prime);
    if (rest !== 0) image.set(term, rest);
  }
  return image;
}

const remainder = (value: bigint, prime: number): number => (Number(value % BigInt(prime)) + prime) % prime;

const contentOf = ({ terms }: Polynomial): bigint => {
  let content = 0n;
  for (const value of terms.values()) {
    content = greatestCommonDivisor(value, content);
    if (content === 1n) break;
  }
  return content;
};

const leading = ({ terms }: Polynomial): bigint => terms.get(highestTerm(terms)) as bigint;
const constant = (number: bigint): Polynomial => ({ terms: new Map([[0, number]]), denominator: 1n });
const dividedBy = ({ terms, denominator }: Polynomial, by: bigint): Polynomial => ({
  terms: by === 1n ? terms : new Map(Array.from(terms, ([term, value]) => [term, value / by])),
  denominator,
});

/** A polynomial modulo a prime: its nonzero coefficients, by packed exponents. */
export type Image = ReadonlyMap<number, number>;

/**
 * Returns the monic greatest common divisor of two polynomials modulo a prime. With several unknowns, it evaluates the
 * last one at several points, recurses and interpolates (Brown's algorithm, as above).
 *
 * With a small probability the degree is too high, so the caller must check that the result is a divisor.
 *
 * @param a must not be zero
 * @param unknown the highest index of an unknown that may occur
 */
function modularGcd(a: Image, b: Image, unknown: number, prime: number): Image {
  chargeWork(2 * (a.size + b.size));
  if (unknown === 0) return joinParts(new Map([[0, univariateGcd(toDense(a), toDense(b), prime)]]), 0);
  const left = splitContent(splitByUnknown(a, unknown), prime);
  const right = splitContent(splitByUnknown(b, unknown), prime);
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
    const x = evaluateParts(left.parts, at, prime);
    const y = evaluateParts(right.parts, at, prime);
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

/*
 * Dense univariate polynomials modulo a prime below 2^26, so that a product of two residues is exact in a float.
 * Coefficients are in ascending order without trailing zeros, so the zero polynomial is the empty array.
 */

const inverse = (a: number, prime: number): number => power(a, prime - 2, prime);

function power(base: number, exponent: number, prime: number): number {
  let result = 1;
  for (let square = base, left = exponent; left > 0; left = Math.floor(left / 2)) {
    if (left % 2 === 1) result = (result * square) % prime;
    square = (square * square) % prime;
  }
  return result;
}

/** Returns the quotient and leaves the remainder in `a`. */
function divideInPlace(a: number[], b: readonly number[], prime: number): number[] {
  const by = inverse(b.at(-1) as number, prime);
  const quotient = new Array<number>(Math.max(a.length - b.length + 1, 0)).fill(0);
  chargeWork(8 + (quotient.length * b.length) / 4);
  while (a.length >= b.length) {
    const factor = ((a.at(-1) as number) * by) % prime;
    const shift = a.length - b.length;
    quotient[shift] = factor;
    for (const [i, coefficient] of b.entries()) {
      a[i + shift] = ((a[i + shift] as number) + (prime - factor) * coefficient) % prime;
    }
    trim(a);
  }
  return quotient;
}

const divideExactly = (a: readonly number[], b: readonly number[], prime: number): number[] =>
  divideInPlace([...a], b, prime);

/** Returns the monic greatest common divisor, by Euclid's algorithm. */
function univariateGcd(a: readonly number[], b: readonly number[], prime: number): number[] {
  let [longer, shorter] = a.length >= b.length ? [[...a], [...b]] : [[...b], [...a]];
  while (shorter.length > 0) {
    divideInPlace(longer, shorter, prime);
    [longer, shorter] = [shorter, longer];
  }
  const by = longer.length === 0 ? 0 : inverse(longer.at(-1) as number, prime);
  return longer.map((coefficient) => (coefficient * by) % prime);
}

function product(a: readonly number[], b: readonly number[], prime: number): number[] {
  if (a.length === 0 || b.length === 0) return [];
  const all = new Array<number>(a.length + b.length - 1).fill(0);
  for (const [i, x] of a.entries()) {
    for (const [j, y] of b.entries()) all[i + j] = ((all[i + j] as number) + x * y) % prime;
  }
  return all;
}

const valueAt = (a: readonly number[], at: number, prime: number): number =>
  a.reduceRight((all, coefficient) => (all * at + coefficient) % prime, 0);

/**
 * Returns a function that interpolates values at `points` by Newton's divided differences. The inverses depend only on
 * the points, so they are computed once.
 */
function createInterpolator(
  points: readonly number[],
  prime: number,
): (values: readonly number[]) => number[] {
  const inverses = points.map((point, i) =>
    points.slice(0, i).map((other) => inverse((point - other + prime) % prime, prime)),
  );
  return (values) => {
    chargeWork(points.length ** 2 / 4);
    const differences = [...values];
    for (let step = 1; step < points.length; step++) {
      for (let i = points.length - 1; i >= step; i--) {
        const above = ((differences[i] as number) - (differences[i - 1] as number) + prime) % prime;
        differences[i] = (above * (inverses[i]?.[i - step] as number)) % prime;
      }
    }
    // Horner's scheme, from the last difference to the first.
    const all = new Array<number>(points.length).fill(0);
    for (let i = points.length - 1; i >= 0; i--) {
      const negatedPoint = prime - (points[i] as number);
      for (let j = points.length - 1; j > 0; j--) {
        all[j] = ((all[j - 1] as number) + (all[j] as number) * negatedPoint) % prime;
      }
      all[0] = ((all[0] as number) * negatedPoint + (differences[i] as number)) % prime;
    }
    return trim(all);
  };
}

function trim(a: number[]): number[] {
  while (a.length > 0 && a.at(-1) === 0) a.pop();
  return a;
}
