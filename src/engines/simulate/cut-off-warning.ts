/**
 * Formats the warning about trials that were cut off. Returns null if there were none.
 *
 * @param advice how the caller's user sets a time limit, such as 'until: 1000'
 */
export function formatCutOffWarning(
  { unfinished, trials }: { readonly unfinished: number; readonly trials: number },
  maxEvents: number,
  advice: string,
): string | null {
  if (unfinished === 0) return null;
  const number = (count: number) => count.toLocaleString('en-US');
  const which =
    unfinished === trials ? `All ${number(trials)}` : `${number(unfinished)} of ${number(trials)}`;
  return (
    `${which} trials were cut off after ${number(maxEvents)} events and evaluated in the state they had reached. ` +
    `Use ${advice} to evaluate every trial at 1,000 ms instead.`
  );
}
