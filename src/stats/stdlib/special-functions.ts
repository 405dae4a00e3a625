import stdlibErfinv from '@stdlib/math-base-special-erfinv';
import stdlibExp from '@stdlib/math-base-special-exp';
import stdlibLn from '@stdlib/math-base-special-ln';

// The same to the last bit on every machine, as `Math.exp` and `Math.log` need not be. They stand together since they share much.

/** e to the power of `x`. */
export const exp: (x: number) => number = stdlibExp;

/** The natural logarithm of `x`. */
export const ln: (x: number) => number = stdlibLn;

/** The inverse of the error function. */
export const erfinv: (x: number) => number = stdlibErfinv;
