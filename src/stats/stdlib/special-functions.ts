import stdlibErfinv from '@stdlib/math-base-special-erfinv';
import stdlibExp from '@stdlib/math-base-special-exp';
import stdlibLn from '@stdlib/math-base-special-ln';

// Unlike `Math.exp` and `Math.log`, these give bit-identical results on every platform. They are in one module because
// they share many dependencies.

export const exp: (x: number) => number = stdlibExp;

export const ln: (x: number) => number = stdlibLn;

/** The inverse of the error function. */
export const erfinv: (x: number) => number = stdlibErfinv;
