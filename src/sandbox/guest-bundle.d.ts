/** What runs in the box before a student's cells (`inside/`), bundled: made when the library is built. */
export const code: string;
