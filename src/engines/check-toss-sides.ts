import { ArgumentError } from '../util/errors.js';

/** Each side is a branch of the search, so a larger toss is almost certainly unintended. */
const MAX_SIDES = 10_000;

/**
 * Rejects a toss that has too many sides to enumerate.
 *
 * @param reason why the engine cannot handle it, such as 'solve branches on every face of a toss'
 * @throws ArgumentError that names the node and the toss
 */
export function checkTossSides(
  reason: string,
  node: number,
  { name, sides }: { name: string; sides: number },
): void {
  if (sides <= MAX_SIDES) return;
  throw new ArgumentError(
    `${reason}, but node ${node} tosses ${name} with ${sides.toLocaleString('en')} sides. ` +
      `Use at most ${MAX_SIDES.toLocaleString('en')} sides, or use sample.`,
  );
}
