import type { WayOn } from '../../play/hint-search.js';
import type { Choice } from '../../play/next-choices.js';
import type { Stage } from '../../play/stage-view-model.js';

/** What the page says. */

export const HOW = 'Click what happens next: a message to deliver it, its × to lose it.';
export const LOOKING = 'Looking at all that can happen from here …';
export const TAPPED = 'Tap again to let it happen.';
export const EARLY =
  'Messages for this node are still in flight. Choose it again, and time is up before they arrive.';

export const KEYS = [
  ['↑ ↓', 'choose'],
  ['Enter', 'let it happen'],
  ['x', 'lose'],
  ['← →', 'back and forth'],
  ['w', 'ask'],
] as const;

/** What a button of a choice would do. */
export function wouldText(choice: Choice, button: 'go' | 'lose' | 'twice', names: readonly string[]): string {
  if (button === 'lose') return `${choice.label} from ${names[choice.from as number]} would be lost.`;
  if (button === 'twice') return `The network would make one more copy of ${choice.label}.`;
  return choice.move === null ? choice.tells : `Next: ${choice.tells}`;
}

export function endedText({ ended, moves }: Stage): string {
  if (!ended) return '';
  const since = ended.after < moves.length ? ` since move ${ended.after}` : '';
  return `${ended.kind === 'always' ? 'Broken' : 'Reached'}${since}: ${ended.name}`;
}

export function answerText({ moves, never, states }: WayOn): string {
  const looked = `${states.toLocaleString('en')} states looked at`;
  if (moves?.length === 0) return 'It has happened.';
  if (moves) {
    const more = moves.length === 1 ? 'one more move' : `${moves.length} more moves`;
    return `Yes, in ${more} at least (${looked}). → plays them, one by one.`;
  }
  return never
    ? `No: from here never, whatever happens (${looked}: all there are).`
    : `Not found (${looked}); there are more.`;
}

/** What a page without a kernel cannot ask of a run, since it stands in another cell. */
export function lostText(names: readonly string[]): string {
  if (names.length === 0) return '';
  const which = names.map((name) => `'${name}'`).join(', ');
  return `This page cannot tell whether the run has ended by ${which}: that uses something from another cell. Run the notebook for it.`;
}
