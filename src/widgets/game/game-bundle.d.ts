/** The page of a play (`page/`), bundled, and its style sheet: made when the library is built. */
export const esm: string;
export const css: string;
