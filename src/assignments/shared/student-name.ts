/** The checks that take a student's name to draw a per-student case. */
export const PER_STUDENT_CHECKS = ['chain', 'folded'] as const;

/** The text that a student replaces with their name. */
export const NAME_PLACEHOLDER = 'your name';
