/** Never called on the site, where the page sends these requests directly to the compiler's worker. */
const unavailable = (): never => {
  throw new Error('Internal error: this request must be sent to the compiler worker.');
};
export const checkCompleteness = unavailable;
export const completionAt = unavailable;
export const completeImport = unavailable;
export const hoverAt = unavailable;
export const listMainCalls = unavailable;
export const suggestImports = unavailable;

export const loadTslab = () => ({ onDisplay: () => {} });
export const typescriptVersion = '';
