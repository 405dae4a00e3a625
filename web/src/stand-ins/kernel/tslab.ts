/** The compiler is in another worker. */
export const loadTslab = () => ({ onDisplay: () => {} });
export const typescriptVersion = '';
