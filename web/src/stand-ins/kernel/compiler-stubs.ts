/** What the handler asks the compiler: here the page asks it itself, in its other worker. */
const elsewhere = (): never => {
  throw new Error('The compiler is in another worker.');
};
export const checkCompleteness = elsewhere;
export const completionAt = elsewhere;
export const completeImport = elsewhere;
export const hoverAt = elsewhere;
export const suggestImports = elsewhere;
