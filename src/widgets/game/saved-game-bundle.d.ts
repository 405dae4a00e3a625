/** The script of a play that needs no kernel (`page/saved.ts`), bundled: made when the library is built. */
export const script: string;
