/**
 * Says how many trials were cut off, and what that means for their rates; null where none was.
 *
 * @param advice what to write to have them judged at a time, such as 'until: 1000'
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
    `${which} trials were cut off after ${number(maxEvents)} events, and count with what they had reached; ` +
    `${advice} judges each at 1,000 ms.`
  );
}
