/** Returns the first value that occurs again later in the list. */
export function findRepeated(values: readonly string[]): string | undefined {
  return values.find((value, i) => values.includes(value, i + 1));
}
