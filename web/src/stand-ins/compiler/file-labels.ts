export const relativeLabel = (path: string): string => path;
