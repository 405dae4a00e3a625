import { ArgumentError } from '../util/errors.js';

/** The largest number of sides: each face is a branch, and more are surely a mistake. */
const MOST_FACES = 10_000;

/**
 * Refuses a toss with too many sides to try each face.
 *
 * @param does what an engine does with a toss, such as 'explore looks at every face of a toss'
 * @throws ArgumentError that names the node and the toss
 */
export function checkTossSides(
  does: string,
  node: number,
  { name, sides }: { name: string; sides: number },
): void {
  if (sides <= MOST_FACES) return;
  throw new ArgumentError(
    `${does}, and node ${node} tosses ${name} with ${sides.toLocaleString('en')} sides; ` +
      `it takes up to ${MOST_FACES.toLocaleString('en')}.`,
  );
}
