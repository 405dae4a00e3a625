import { type Image, modularGcd } from './modular-gcd.js';
import { inverse } from './modular-polynomial.js';
import { divide, highestTerm, multiply, type Polynomial } from './polynomial.js';
import { greatestCommonDivisor } from './rational-number.js';

/**
 * The greatest common divisor of two polynomials with whole coefficients, up to its sign. It is worked out modulo several
 * primes, where numbers stay short, and combined from these.
 *
 * Source: W. S. Brown, "On Euclid's algorithm and the computation of polynomial greatest common divisors", Journal of the ACM
 * 18 (1971).
 *
 * @param unknown the last of the unknowns that they may have
 */
export function polynomialGcd(a: Polynomial, b: Polynomial, unknown: number): Polynomial {
  if (a.terms.size === 0) return b;
  if (b.terms.size === 0) return a;
  const [left, right] = [contentOf(a), contentOf(b)];
  const content = constant(greatestCommonDivisor(left, right));
  const [x, y] = [dividedBy(a, left), dividedBy(b, right)];
  // The leading coefficient of the divisor divides this. So each image is scaled to it, and all belong to one polynomial.
  const scale = greatestCommonDivisor(leading(x), leading(y));
  let highest = Infinity;
  let found: Found = { terms: new Map(), modulus: 1n };
  for (const prime of primes()) {
    const factor = Number(scale % BigInt(prime));
    if (factor === 0) continue;
    const image = modularGcd(modulo(x, prime), modulo(y, prime), unknown, prime);
    const top = highestTerm(image);
    if (top === 0) return content;
    // For some primes the degree of the divisor is too high: the lowest degree is the right one.
    if (top > highest) continue;
    if (top < highest) [highest, found] = [top, { terms: new Map(), modulus: 1n }];
    const more = extended(found, image, factor, prime);
    if (more.terms !== found.terms) {
      found = more;
      continue;
    }
    const some: Polynomial = { terms: found.terms, denominator: 1n };
    const candidate = dividedBy(some, contentOf(some));
    if (divide(x, candidate) !== null && divide(y, candidate) !== null) return multiply(candidate, content);
    found = more;
  }
  throw new Error('unreachable: there are primes enough');
}

/** Coefficients, known up to multiples of the modulus: the ones nearest to 0. */
interface Found {
  readonly terms: ReadonlyMap<number, bigint>;
  readonly modulus: bigint;
}

/** Combines these with the image for another prime (Chinese remainders). Returns the same terms where nothing changes. */
function extended({ terms, modulus }: Found, image: Image, factor: number, prime: number): Found {
  const by = inverse(Number(modulus % BigInt(prime)), prime);
  const more = new Map(terms);
  let isNew = false;
  for (const term of new Set([...terms.keys(), ...image.keys()])) {
    const before = terms.get(term) ?? 0n;
    const wanted = ((image.get(term) ?? 0) * factor) % prime;
    const missing = (wanted - remainder(before, prime) + prime) % prime;
    if (missing === 0) continue;
    isNew = true;
    const often = (missing * by) % prime;
    more.set(term, before + modulus * BigInt(often > prime / 2 ? often - prime : often));
  }
  return { terms: isNew ? more : terms, modulus: modulus * BigInt(prime) };
}

/** Primes are below this: large, so that few are needed, but a product of two remainders is still exact in a float. */
const LARGEST = 2 ** 26;

/** Primes, the largest first. */
function* primes(): Generator<number> {
  for (let one = LARGEST - 1; one > LARGEST / 2; one -= 2) if (isPrime(one)) yield one;
}

const known = new Map<number, boolean>();

function isPrime(odd: number): boolean {
  let prime = known.get(odd);
  if (prime === undefined) {
    prime = true;
    for (let by = 3; by * by <= odd && prime; by += 2) prime = odd % by !== 0;
    known.set(odd, prime);
  }
  return prime;
}

function modulo({ terms }: Polynomial, prime: number): Image {
  const image = new Map<number, number>();
  for (const [term, one] of terms) {
    const rest = remainder(one, prime);
    if (rest !== 0) image.set(term, rest);
  }
  return image;
}

const remainder = (one: bigint, prime: number): number => (Number(one % BigInt(prime)) + prime) % prime;

const contentOf = ({ terms }: Polynomial): bigint => {
  let content = 0n;
  for (const one of terms.values()) {
    content = greatestCommonDivisor(one, content);
    if (content === 1n) break;
  }
  return content;
};

const leading = ({ terms }: Polynomial): bigint => terms.get(highestTerm(terms)) as bigint;
const constant = (number: bigint): Polynomial => ({ terms: new Map([[0, number]]), denominator: 1n });
const dividedBy = ({ terms, denominator }: Polynomial, by: bigint): Polynomial => ({
  terms: by === 1n ? terms : new Map(Array.from(terms, ([term, one]) => [term, one / by])),
  denominator,
});
