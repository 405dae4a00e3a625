/**
 * The value that a program exports; see `serializeClosure`.
 *
 * @param placeOf where a module is that it names
 */
export async function importProgram(
  program: string,
  placeOf: (module: string) => string = (module) => import.meta.resolve(module),
): Promise<unknown> {
  // A module without a place of its own finds others by their address only.
  const placed = program.replace(
    /^(import .* from )'(.*)';$/gm,
    (_, before, module) => `${before}${JSON.stringify(placeOf(module))};`,
  );
  return (await import(`data:text/javascript,${encodeURIComponent(placed)}`)).default;
}
