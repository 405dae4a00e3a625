/** The checks that take a student's name, for a case of their own: see own-case.ts. */
export const PER_STUDENT_CHECKS = ['chain', 'folded'] as const;

/** Stands in the place of the name, until the student replaces it. */
export const NAME_PLACEHOLDER = 'your name';
