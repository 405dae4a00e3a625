/** The page of generals whose traitors one plays (`generals-page/`), bundled, and its style sheet: made when the library is built. */
export const esm: string;
export const css: string;
