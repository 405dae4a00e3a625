import { type Image, modularGcd } from './modular-gcd.js';
import { inverse } from './modular-polynomial.js';
import { divide, highestTerm, multiply, type Polynomial } from './polynomial.js';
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
  const [left, right] = [contentOf(a), contentOf(b)];
  const content = constant(greatestCommonDivisor(left, right));
  const [x, y] = [dividedBy(a, left), dividedBy(b, right)];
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
